// Turns a choice of events into a scene. A message is drawn when it arrives, so each lane shows what its node received
// in the order in which it did. A message that was on its way for long says when it was sent.
#pragma once

#include <cstddef>
#include <vector>

#include "tools/render/diagrams/sequence/details.hpp"
#include "tools/render/diagrams/sequence/scene.hpp"
#include "tools/render/diagrams/sequence/subject.hpp"

namespace orrery::diagrams::sequence {

class SceneBuilder {
 public:
  /// If more than `lanes_max` nodes take part, the least involved share the last lane. REQUIRES: the arguments outlive
  /// the builder.
  SceneBuilder(const EventGraph& graph, const Subject& subject, std::size_t lanes_max);

  /// Every one of `events` is in some item. Those that are not in `foreground` are faded.
  [[nodiscard]] Scene build(const EventSet& events, const EventSet& foreground);

 private:
  const EventGraph& graph_;
  const Subject& subject_;
  Details details_;
  std::size_t lanes_max_;
  TraceTime latency_;
  std::vector<Index> state_changes_;  // all roles, statuses and faults
};

}  // namespace orrery::diagrams::sequence
