// What a diagram is about. For a failure that is the evidence and the faults. For any run it is what the author
// scripted (operations, faults and notes) and the changes of role that follow. The subject is always drawn. Messages
// are drawn to explain it, as far as there is room.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/sequence/event_graph.hpp"
#include "tools/render/diagrams/sequence/evidence.hpp"

namespace orrery::diagrams::sequence {

/// A client with more operations gets them from a workload generator.
inline constexpr std::size_t scripted_operations_max = 12;

struct Subject {
  EventSet events;    ///< includes the evidence
  Evidence evidence;  ///< empty if the window has no violation
  /// Groups of events that are drawn whole or not at all, the most useful first.
  std::vector<EventSet> explanations;
  std::size_t essential = 0;  ///< this many of them are worth another frame
  /// Other events of the same period, likewise. They are drawn faded.
  std::vector<EventSet> background;
  std::string outcome{};  ///< what became of the workload after the key events; may be empty
};

/// Only considers events that `options.from`, `to`, `nodes` and `only` allow. A long run with random faults has too
/// many key events: then the subject is the last ones before the violation, or else the first ones. Throws
/// std::invalid_argument as a view does.
[[nodiscard]] Subject subject_of(const EventGraph& graph, const ViewOptions& options);

}  // namespace orrery::diagrams::sequence
