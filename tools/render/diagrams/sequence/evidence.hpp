// Finds the events that a violation's evidence is about. A checker writes its evidence as a sentence, such as "version
// 1 of key k147 was acknowledged, but n3 lacks it", and the nodes, keys and numbers in it select the events. So this
// works for any checker, and for traces of any age.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/sequence/event_graph.hpp"

namespace orrery::diagrams::sequence {

struct Evidence {
  /// The violation, the handler in which it happened with its trigger and its effects, the last operations on the keys
  /// that it names, and the last changes of the nodes that it names.
  EventSet events;
  std::vector<Index> nodes;       ///< those that it names
  std::vector<std::string> keys;  ///< the arguments of operations that it names
  /// Earlier facts, messages and changes of state of those nodes, the most useful first.
  std::vector<Index> history;
  std::string prose;  ///< the property's title and the sentence, in lower case and without printed values

  /// How many of these words the prose has, in any inflection.
  [[nodiscard]] int count_named(const std::string& words) const;
};

[[nodiscard]] Evidence evidence_of(const EventGraph& graph, Index violation);

}  // namespace orrery::diagrams::sequence
