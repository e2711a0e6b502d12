// Each event earns the most that a correct server can send because of it, so the budget holds with any network and any
// options. Replies and forwarded reads are free, since each answers one request. So is an AppendEntries with entries:
// `raft.appends_for_a_reason` bounds the entries, and `raft.resends_for_a_reason` how often each is sent.
#include "algorithms/raft/invariants/budget.hpp"

#include <algorithm>
#include <variant>

#include "algorithms/raft/server.hpp"

namespace orrery::raft {
namespace {

std::uint64_t budget_cost(const Message& message) {
  if (const auto* append = message.as<AppendEntries>()) return append->entries.empty() ? 1 : 0;
  const bool is_request = message.as<kv::Request>() != nullptr || message.as<RequestVote>() != nullptr ||
                          message.as<PreVote>() != nullptr || message.as<InstallSnapshot>() != nullptr;
  return is_request ? 1 : 0;
}

bool keeps_heartbeat_interval(const Step& step) {
  const Duration interval = step.process.as<Server>()->config().options.heartbeat;
  return std::ranges::none_of(step.effects, [&](const Effect& effect) {
    const auto* set = std::get_if<SetTimer>(&effect);
    return set != nullptr && set->timer == Server::heartbeat_timer && set->after < interval;
  });
}

// In broadcasts, which are one message to each other server. Each entry may take one, to announce its commit.
constexpr std::uint64_t broadcasts_per_campaign = 3;  // pre-votes, votes and the no-op
constexpr std::uint64_t broadcasts_per_request = 3;  // a round that confirms it, and two entries of a membership change
constexpr std::uint64_t broadcasts_per_heartbeat = 2;  // itself, and a membership change that the leader starts
constexpr std::uint64_t broadcasts_per_boot = 2;       // to demote and promote a server that has lost its disk

std::uint64_t earned_by_server(const Step& step, std::uint64_t peers) {
  const Face* const face = step.after.get<Face>();
  if (face == nullptr) return 0;
  if (step.kind == EventKind::start) return broadcasts_per_boot * peers;
  if (step.kind == EventKind::timer) {
    if (step.inputs.timer == Server::election_timer) return broadcasts_per_campaign * peers;
    return keeps_heartbeat_interval(step) ? broadcasts_per_heartbeat * peers : 0;
  }
  if (step.message == nullptr) return 0;
  const Message& message = *step.message;
  if (face->role != Role::leader) return message.as<TimeoutNow>() != nullptr ? broadcasts_per_campaign * peers : 0;
  if (const auto* reply = message.as<AppendEntriesReply>()) return reply->success ? 0 : 1;  // a snapshot's first chunk
  if (message.as<kv::Request>() != nullptr) return broadcasts_per_request * peers;
  if (message.as<ReadIndex>() != nullptr) return peers;
  return message.as<InstallSnapshotReply>() != nullptr ? 1 : 0;
}

}  // namespace

std::shared_ptr<const MessageBudget> message_budget(std::uint64_t servers, Duration client_retry) {
  // An attempt follows at most one redirect for each server, and is repeated once it has opened a session.
  const auto allowed = [=](const Activity& activity) {
    return (activity.requests + activity.retries(client_retry)) * (servers + 2) + activity.earned;
  };
  const auto earned = [=](const Step& step) { return earned_by_server(step, servers - 1); };
  return std::make_shared<const MessageBudget>(MessageBudget{message_budget_info, allowed, earned, budget_cost});
}

}  // namespace orrery::raft
