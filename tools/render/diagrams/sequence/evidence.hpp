// Finds the events that a violation's evidence is about. A checker writes its evidence as a sentence, in which it can
// name events by number ("event 42") or by time ("at 1.2s"). The nodes, keys and numbers in the sentence select more,
// so that any checker gets a useful diagram, and so does a trace of any age.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/sequence/event_graph.hpp"

namespace orrery::diagrams::sequence {

struct Evidence {
  /// The violation, the handler in which it happened with its trigger and its effects, the last operations on the keys
  /// that it names, and the last changes of the nodes that it names.
  EventSet events;
  Index last = none;              ///< the violation or, if the checker noticed it late, the event that it is about
  bool is_about_clients = false;  ///< it names a client or an operation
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
