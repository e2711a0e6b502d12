// The limit is counted in rounds of replication instead of time, so it applies to every command, also during faults and
// with any backlog. In a round, a quorum and the joining servers acknowledge all that the leader had at its start.
#include "algorithms/raft/invariants/operators.hpp"

#include <string>

#include <fmt/format.h>

#include "algorithms/raft/invariants/membership.hpp"

namespace orrery::raft {

void OperatorChecker::on_reply(const ServerEvent& event) {
  Leader& leader = leaders_[event.step.node];
  const std::uint32_t rank = event.config.rank_of(event.step.from);
  leader.replied.add(rank);
  const auto* reply = event.received<AppendEntriesReply>();
  if (reply != nullptr && reply->success && reply->match_index >= leader.target) leader.acknowledged.add(rank);
}

/// A joining server that has never replied does not excuse the leader from promoting the others.
bool OperatorChecker::is_round_complete(const ServerEvent& event, const Leader& leader, ServerSet joining) {
  if (event.step.now - leader.round_began < event.server.config().options.heartbeat / 2) return false;
  const ServerSet awaited = joining & leader.replied;
  if (!joining.empty() && (awaited.empty() || (awaited & leader.acknowledged) != awaited)) return false;
  ServerSet copies = leader.acknowledged;
  if (event.server.state.durable_index >= leader.target) copies.add(event.rank());
  return is_quorum(event.voters(), copies & able_to_vote(event, event.server.configuration()));
}

void OperatorChecker::on_heartbeat(const ServerEvent& event) {
  // A hosted library may append no no-op, and can commit nothing until a client writes.
  if (!is_open(event.step.node) || event.after.last_term != event.after.term) return;
  Leader& leader = leaders_[event.step.node];
  const auto& [index, configuration] = event.ghost.configuration_of(event.log(), event.after.last_index);
  std::string unfinished;
  ServerSet joining;
  if (const NodeId target = event.server.state.duties->transferee; target != no_node) {
    unfinished = fmt::format("the leadership transfer to {}", event.name(target));
  } else if (index > event.after.commit_index || configuration.joint() || !event.voters().incoming.has(event.rank())) {
    unfinished = fmt::format("the membership change at index {}", index.value);
  } else {
    for (const Member& member : configuration.members) {
      if (!member.joining) continue;
      joining.add(event.config.rank_of(member.server));
      unfinished += fmt::format("{} {}", unfinished.empty() ? "the promotion of" : ",", event.name(member.server));
    }
  }
  leader.is_open = !unfinished.empty();
  if (!leader.is_open) return;
  if (is_round_complete(event, leader, joining))
    leader = {true, leader.rounds + 1, event.step.now, event.after.last_index, {}, leader.replied};

  constexpr std::int64_t spare_rounds = 20;  // for buggify points, which delay commits and skip heartbeats
  const Options& options = event.server.config().options;
  const std::int64_t limit = std::int64_t{options.catch_up_rounds} * joining.count() +
                             2 * (options.election_timeout.max / options.heartbeat) + spare_rounds;
  event.check(Claim::commands_end, leader.rounds <= limit, [&] {
    return fmt::format("the leader has neither finished nor abandoned {} after {} rounds of replication", unfinished,
                       leader.rounds);
  });
}

}  // namespace orrery::raft
