// Only a leader's successive configurations are compared: a follower may receive several changes in one message.
#include "algorithms/spec/raft_leaders.hpp"

#include <algorithm>

#include <fmt/ranges.h>

namespace orrery::spec {
namespace {

std::string voters_text(const RaftVoters& voters) {
  const std::string current = fmt::format("[{}]", fmt::join(voters.current, ", "));
  return voters.old.empty() ? current : fmt::format("{} and [{}]", current, fmt::join(voters.old, ", "));
}

}  // namespace

void RaftLeaders::check(const RaftStep& step) {
  const RaftStatus& after = step.after();
  // A member that is removed and added again starts afresh.
  if (!step.stayed_leader() || step.before.voters != after.voters) followers_.erase(step.step.node);
  if (!step.server.is_leader()) return;
  if (after.term) elected_.check(step.step, *after.term, step.verdicts, RaftRule::election_safety);
  check_vote(step);
  check_configuration(step);
  check_followers(step, followers_[step.step.node]);
}

void RaftLeaders::check_vote(const RaftStep& step) {
  const std::optional<std::string>& vote = step.after().vote;
  if (!vote) return;
  const auto other = std::ranges::find_if(
      step.servers, [&](const auto& each) { return each.first != step.step.node && each.second.id() == *vote; });
  const bool is_for_other = other != step.servers.end();
  step.check(RaftRule::leader_never_votes, !is_for_other, {}, "is the leader, but has voted for {}",
             is_for_other ? other->first : no_node);
}

void RaftLeaders::check_configuration(const RaftStep& step) {
  const std::optional<RaftVoters>& before = step.before.voters;
  const std::optional<RaftVoters>& after = step.after().voters;
  if (!step.stayed_leader() || !step.after().term || !before || !after || *before == *after) return;
  step.check(RaftRule::config_safety, before->overlaps(*after), {},
             "changes the voters from {} to {}, whose quorums need not overlap", voters_text(*before),
             voters_text(*after));
}

/// A leader may forget what it knows of a follower, for example when it reconnects. Its indexes are then 0.
void RaftLeaders::check_followers(const RaftStep& step, Followers& followers) {
  const RaftStatus& after = step.after();
  for (const auto& [id, index] : step.record.match) {
    if (id == step.server.id()) continue;
    const std::uint64_t before = std::exchange(followers.match[id], index);
    if (after.term)
      step.check(RaftRule::monotonic_match_index, index >= before || index == 0, {.index = before},
                 "lowers the match index of {} from {} to {}", id, before, index);
  }
  for (const auto& [id, index] : step.record.next) followers.next[id] = index;
  for (const auto& [id, match] : followers.match)
    if (const auto next = followers.next.find(id); next != followers.next.end() && next->second != 0)
      step.check(RaftRule::next_above_match, next->second > match, {.index = match},
                 "has the next index {} for {}, whose match index is {}", next->second, id, match);
}

void RaftLeaders::recall(Remembered& memory) const {
  for (const LeaderByTerm::Elected& each : elected_.all()) memory.note_values("elected", each.term, each.node);
  for (const auto& [node, followers] : followers_)
    memory.note_values("followers", node, followers.match, followers.next);
}

}  // namespace orrery::spec
