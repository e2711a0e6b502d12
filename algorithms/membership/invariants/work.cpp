// Time pays for the periodic messages. A node that starts or joins may send its first ones at once.
#include "algorithms/membership/invariants/work.hpp"

#include <cstdint>

#include "algorithms/membership/protocol/messages.hpp"

namespace orrery::membership {
namespace {

std::uint64_t cost_for_swim(const Message& message) {
  return message.as<Ping>() != nullptr || message.as<PingReq>() != nullptr || message.as<Gossip>() != nullptr ? 1 : 0;
}

}  // namespace

std::shared_ptr<const MessageBudget> swim_budget(const std::shared_ptr<const SwimConfig>& config) {
  const auto allowed = [config](const Activity& activity) {
    std::uint64_t sum = activity.earned;
    for (const SwimOptions& own : config->options) {
      sum += activity.ticks(own.period) * (1 + own.indirect);
      if (own.gossip_interval > Duration(0)) sum += activity.ticks(own.gossip_interval) * own.gossip_nodes;
    }
    return sum;
  };
  const auto earned = [config](const Step& step) -> std::uint64_t {
    const SwimOptions& own = config->options[step.node.value];
    const std::uint64_t first = 1 + own.indirect + own.gossip_nodes;
    if (step.kind == EventKind::start) return first;
    if (step.message == nullptr) return 0;
    if (const auto* order = step.message->as<Order>()) return order->join ? first : config->most_members;
    return step.message->as<PingReq>() != nullptr ? 1 : 0;
  };
  return std::make_shared<const MessageBudget>(MessageBudget{swim_work_claim, allowed, earned, cost_for_swim});
}

std::shared_ptr<const MessageBudget> heartbeat_budget(const std::shared_ptr<const HeartbeatConfig>& config) {
  const auto allowed = [config](const Activity& activity) {
    std::uint64_t beats = activity.boots;
    for (const HeartbeatOptions& own : config->options) beats += activity.ticks(own.interval);
    return beats * (config->servers.size() - 1);
  };
  return std::make_shared<const MessageBudget>(MessageBudget{heartbeat_work_claim, allowed});
}

}  // namespace orrery::membership
