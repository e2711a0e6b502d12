// Each event earns the most that a correct process can send because of it, so the budget holds with any network and any
// options. Replies are free, since each answers one request. So is a shipment with entries. The reference model bounds
// how often an entry is shipped, a timer fires and an election starts.
#include "algorithms/failover/invariants/budget.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "algorithms/failover/protocol/facts.hpp"
#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/process/seen_by_claims.hpp"

namespace orrery::failover {
namespace {

template <class... Types>
bool is_one_of(const Message& message) {
  return ((message.as<Types>() != nullptr) || ...);
}

std::uint64_t store_cost(const Message& message) {
  if (const auto* ship = message.as<Ship>()) return ship->entries.empty() ? 1 : 0;
  return is_one_of<NodeBeat, Hello, AskVote, Configure, Announce, FenceOrder>(message) ? 1 : 0;
}

std::uint64_t cost_with_clients(const Message& message) {
  return is_one_of<kv::Request, TransferOrder>(message) ? 1 : store_cost(message);
}

template <class Fact>
std::uint64_t facts_in(const Step& step) {
  return static_cast<std::uint64_t>(std::ranges::count_if(step.effects, [](const Effect& effect) {
    const auto* observe = std::get_if<Observe>(&effect);
    return observe != nullptr && observe->fact.as<Fact>() != nullptr;
  }));
}

std::uint64_t earned_by_node(const Step& step, const Config& config) {
  const std::uint64_t replicas = config.members[config.shard_of[step.node.value]].size() - 1;
  const std::uint64_t heartbeat = replicas + 2 * config.cast.monitors.size();  // with a proposed in-sync set
  const std::uint64_t on_takeover = facts_in<TookOver>(step) * heartbeat;
  if (step.kind == EventKind::timer) return on_takeover + heartbeat;
  if (step.kind == EventKind::start || delivered<Promote>(step) != nullptr) return on_takeover + heartbeat + replicas;
  if (step.kind != EventKind::deliver) return on_takeover;
  if (const auto* reply = step.message->as<ShipReply>()) return on_takeover + (reply->ok ? 0 : 1);
  return on_takeover + (is_one_of<kv::Request, HandOver>(*step.message) ? replicas : 0);
}

std::uint64_t earned_by_monitor(const Step& step, const Config& config) {
  const std::uint64_t others = config.cast.monitors.size() - 1;
  const std::uint64_t clients = config.cast.clients.size();
  const std::uint64_t shards = config.members.size();
  if (step.kind == EventKind::start) return shards * clients;
  const std::uint64_t failover = config.options_of(step.node).fence_attempts + others + (others + 1) * clients;
  const std::uint64_t broadcasts = facts_in<VacancyBelieved>(step) + facts_in<Voted>(step) +
                                   (step.kind == EventKind::timer ? 1 + shards : 0);  // Sentinel repeats AskVote
  return broadcasts * others + facts_in<Elected>(step) * failover;
}

}  // namespace

std::shared_ptr<const MessageBudget> store_budget(std::shared_ptr<const Config> config) {
  const auto allowed = [](const Activity& activity) { return activity.earned; };
  const auto earned = [config = std::move(config)](const Step& step) -> std::uint64_t {
    if (config->is_node(step.node)) return earned_by_node(step, *config);
    return has(config->cast.monitors, step.node) ? earned_by_monitor(step, *config) : 0;
  };
  return std::make_shared<const MessageBudget>(MessageBudget{message_budget_info, allowed, earned, store_cost});
}

std::shared_ptr<const MessageBudget> budget_with_clients(const std::shared_ptr<const Config>& config) {
  constexpr std::uint64_t requests_per_attempt = 5;  // it follows at most four redirects
  Duration retry = Duration::max();
  for (const NodeId client : config->cast.clients) retry = std::min(retry, config->options_of(client).client_retry);
  MessageBudget budget = *store_budget(config);
  budget.allowed = [retry](const Activity& activity) {
    return (activity.requests + activity.retries(retry)) * requests_per_attempt + activity.earned;
  };
  budget.cost = cost_with_clients;
  return std::make_shared<const MessageBudget>(std::move(budget));
}

}  // namespace orrery::failover
