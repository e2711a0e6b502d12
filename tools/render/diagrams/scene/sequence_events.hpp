// Chooses the events of a sequence diagram: the key events that carry the story, and while there is room their direct
// causes, the other key events, and the rounds that explain them. Each gets a brief explanation before any gets a full
// one.
#pragma once

#include <map>
#include <set>

#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams {

struct SequenceEvents {
  /// For each event, the Mark::detail of every group that has it, so a group is whole even if an earlier one is
  /// omitted.
  std::map<Index, std::set<std::size_t>> details{};
  std::set<Index> bystanders{};  ///< nodes, such as monitors, whose decisions are not required
  /// For an event that also stands for another, such as a result whose label repeats that of its invocation.
  std::map<Index, Index> absorbed{};
  EventSet unlabeled{};   ///< invocations whose request has the same label
  std::size_t pages = 1;  ///< as LanePanel::pages
};

[[nodiscard]] SequenceEvents sequence_events(const ViewInput& input);

}  // namespace orrery::diagrams
