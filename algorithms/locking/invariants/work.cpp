// Each bound uses the shortest timer that any node has. Replies are free, since each duplicated request causes one.
#include "algorithms/locking/invariants/work.hpp"

#include <algorithm>
#include <functional>

#include "algorithms/kv/wire.hpp"
#include "algorithms/locking/commands.hpp"
#include "algorithms/locking/protocol/lease/lease_client.hpp"
#include "algorithms/locking/protocol/messages.hpp"

namespace orrery::locking {
namespace {

template <class Config, class Option>
Duration shortest_of(const NodeConfigs<Config>& configs, Option option) {
  Duration value = Duration::max();
  for (const auto& config : configs) value = std::min(value, std::invoke(option, config->options));
  return value;
}

std::uint64_t cost_for_leases(const Message& message) {
  const bool is_reply =
      message.as<LeaseReply>() != nullptr || message.as<WriteReply>() != nullptr || message.as<Replicated>() != nullptr;
  return is_reply ? 0 : 1;
}

std::uint64_t cost_for_service(const Message& message) {
  return message.as<kv::Request>() != nullptr || message.as<Write>() != nullptr ? 1 : 0;
}

}  // namespace

std::shared_ptr<const MessageBudget> lease_budget(const NodeConfigs<LeaseConfig>& configs, std::uint64_t clients) {
  using O = LeaseOptions;
  const std::uint64_t servers = configs.front()->servers.size();
  const std::uint64_t asked = configs.front()->independent ? servers : 1;
  const std::uint64_t replicas = servers - asked;
  const Duration retry =
      shortest_of(configs, [](const O& each) { return std::min(each.retry_delay, each.per_node_timeout); });
  const Duration renew =
      shortest_of(configs, [](const O& each) { return each.renew > Duration(0) ? each.renew : Duration::max(); });
  const Duration heartbeat = shortest_of(configs, &O::heartbeat);
  const Duration failover = shortest_of(configs, &O::failover_after);
  const auto allowed = [=](const Activity& activity) {
    // An attempt is a request and its undoing. Every server may take itself for the primary.
    const std::uint64_t attempts = activity.requests + activity.retries(retry);
    const std::uint64_t snapshots = activity.boots + servers * (activity.ticks(heartbeat) + activity.ticks(failover));
    return asked * (2 * attempts + clients * activity.ticks(renew)) + replicas * snapshots + activity.earned;
  };
  const auto earned = [=](const Step& step) -> std::uint64_t {
    if (step.kind == EventKind::timer) {
      // Time pays for the renewal of one lock per client.
      const auto* client = step.after.get<LeaseClientFace>();
      const bool renews_more = client != nullptr && client->held > 1 && step.inputs.timer == LeaseClient::renew_timer;
      return renews_more ? asked * (client->held - 1) : 0;
    }
    if (step.message == nullptr || replicas == 0) return 0;
    if (const auto* reply = step.message->as<LeaseReply>()) return reply->status == LeaseStatus::elsewhere ? 1 : 0;
    // A request that a server executes.
    const auto is_change = [](const Effect& effect) {
      const auto* send = std::get_if<Send>(&effect);
      return send != nullptr && send->message.as<Replicate>() != nullptr;
    };
    const bool is_request = step.message->as<SetNx>() != nullptr || step.message->as<Extend>() != nullptr ||
                            step.message->as<Free>() != nullptr;
    return is_request && std::ranges::any_of(step.effects, is_change) ? replicas : 0;
  };
  return std::make_shared<const MessageBudget>(MessageBudget{work_claim, allowed, earned, cost_for_leases});
}

std::shared_ptr<const MessageBudget> service_budget(const NodeConfigs<LockConfig>& configs, LockService service,
                                                    std::uint64_t clients) {
  const Duration retry = shortest_of(configs, [](const LockOptions& each) { return each.raft.client_retry; });
  const Duration renew = shortest_of(configs, &LockOptions::renew);
  const Duration session = shortest_of(configs, believed_of);
  // An attempt opens a session, requests the lock and withdraws. With keys, it also creates and lists them, and its
  // start and its end each wake every other client, which looks again and waits again.
  const std::uint64_t attempt = service == LockService::table ? 3 : 6 + 4 * clients;
  const auto allowed = [=](const Activity& activity) {
    // An operation begins anew when it loses its session. A keepalive is repeated if its reply is too late to count.
    return activity.requests + activity.retries(retry) + attempt * activity.retries(session) +
           clients * (activity.ticks(renew) + activity.ticks(session)) + activity.earned;
  };
  const auto earned = [=](const Step& step) -> std::uint64_t {
    if (step.kind == EventKind::arrival) {
      const Message& command = step.inputs.operation->command;
      const bool acquires =
          command.as<Hold>() == nullptr && command.as<WriteTo>() == nullptr && command.as<Release>() == nullptr;
      return acquires ? attempt : 0;
    }
    const auto* reply = step.message == nullptr ? nullptr : step.message->as<kv::Reply>();
    return reply != nullptr && reply->status == kv::Status::not_leader ? 1 : 0;
  };
  return std::make_shared<const MessageBudget>(MessageBudget{work_claim, allowed, earned, cost_for_service});
}

}  // namespace orrery::locking
