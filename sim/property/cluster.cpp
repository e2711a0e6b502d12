// A property that asks for a state which no node has would pass without checking anything, so that is an error.
#include "sim/property/cluster.hpp"

#include <fmt/format.h>

#include "algorithms/node/node_process.hpp"
#include "sim/property/checkers.hpp"
#include "sim/world/crash_context.hpp"

namespace orrery {

Duration Cluster::now() const {
  sim::crash_context->has_read_clock = true;
  return step_.now;
}
NodeId Cluster::observer() const {
  if (!has_observer_) throw EnsureFailure("a property calls observer() in a lambda that takes no observed value");
  return step_.node;
}
NodeId Cluster::id(std::string_view name) const { return topology_.id(name); }
const std::vector<NodeId>& Cluster::group(std::string_view name) const { return topology_.group(name); }

const void* Cluster::state_of(NodeId node, const detail::StateType* type) const {
  const detail::Behavior& behavior = topology_.member(node).behavior;
  if (behavior.initial.type() != type)
    throw EnsureFailure(
        fmt::format("a property asks for the state of {} with the wrong type", topology_.names()[node.value]));
  return detail::is_alive(step_.world, node) ? detail::state_of(step_.world.process(node), behavior) : nullptr;
}

std::vector<NodeId> Cluster::nodes_with(const detail::StateType* type) const {
  std::vector<NodeId> nodes;
  nodes.reserve(topology_.members().size());
  for (NodeId node{0}; node.value < topology_.members().size(); ++node.value)
    if (topology_.member(node).behavior.initial.type() == type) nodes.push_back(node);
  if (nodes.empty())
    throw EnsureFailure(
        fmt::format("a property calls states<{}>(), but no node has a state of that type", type->shape().type_name));
  return nodes;
}

}  // namespace orrery
