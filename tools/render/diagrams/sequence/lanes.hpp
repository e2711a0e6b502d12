// The lanes of a scene, and the states that they show.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "tools/render/diagrams/sequence/scene.hpp"
#include "tools/render/diagrams/sequence/subject.hpp"

namespace orrery::diagrams::sequence {

struct Lanes {
  std::vector<std::string> names{};
  std::vector<Index> nodes{};    ///< by lane, except for a shared one, which is last
  std::vector<Index> of_node{};  ///< none for a node that takes no part

  [[nodiscard]] bool has_own(std::size_t node) const { return of_node[node] < nodes.size(); }
};

/// A lane for each node that the events involve or the evidence names, in the order of the trace.
[[nodiscard]] Lanes lanes_for(const EventGraph& graph, const Subject& subject, const EventSet& events,
                              std::size_t lanes_max);

/// The roles, statuses and faults in force at each item, including those whose start is not drawn. `changes`: all
/// events of these kinds.
[[nodiscard]] std::vector<Span> spans_of(const EventGraph& graph, const std::vector<Index>& changes, const Lanes& lanes,
                                         const std::vector<Item>& items);

}  // namespace orrery::diagrams::sequence
