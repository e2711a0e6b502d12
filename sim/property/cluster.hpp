// Cluster: what a property can see of the whole system, right after an event.
#pragma once

#include <functional>
#include <string_view>
#include <vector>

#include "algorithms/node/any_state.hpp"

namespace orrery {

struct Step;
namespace detail {
class Topology;
}

class Cluster {
 public:
  Cluster(const detail::Topology& topology, const Step& step, bool has_observer)
      : topology_(topology), step_(step), has_observer_(has_observer) {}

  /// The true time since the start of the run, which no node knows.
  [[nodiscard]] Duration now() const;
  /// The node that observed the lambda's value. Fails the run if the lambda takes none.
  [[nodiscard]] NodeId observer() const;
  [[nodiscard]] NodeId id(std::string_view name) const;
  [[nodiscard]] const std::vector<NodeId>& group(std::string_view name) const;

  /// Null while the node is down. If its state has another type, the run fails.
  template <class State>
  [[nodiscard]] const State* state(NodeId node) const {
    return static_cast<const State*>(state_of(node, detail::state_type<State>));
  }
  /// The states of this type, of the nodes that are not down. If no node of the test has this type, the run fails.
  template <class State>
  [[nodiscard]] std::vector<std::reference_wrapper<const State>> states() const {
    const std::vector<NodeId> nodes = nodes_with(detail::state_type<State>);
    std::vector<std::reference_wrapper<const State>> all;
    all.reserve(nodes.size());
    for (const NodeId each : nodes)
      if (const State* const one = state<State>(each)) all.emplace_back(*one);
    return all;
  }

 private:
  [[nodiscard]] const void* state_of(NodeId node, const detail::StateType* type) const;
  [[nodiscard]] std::vector<NodeId> nodes_with(const detail::StateType* type) const;

  const detail::Topology& topology_;
  const Step& step_;
  bool has_observer_;
};

}  // namespace orrery
