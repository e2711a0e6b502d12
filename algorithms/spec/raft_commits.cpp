// A program need not report a commit index as soon as it changes. So a follower may be the first to report a commit,
// and an entry may be applied before any commit index covers it. The rules then ask whether a quorum has the entry.
#include "algorithms/spec/raft_commits.hpp"

#include <algorithm>
#include <utility>

namespace orrery::spec {
namespace {

RaftSupport copies_of(const RaftStep& step, const std::optional<RaftVoters>& voters, std::uint64_t index,
                      const LoggedEntry& entry) {
  return step.cluster.support(voters, [&](NodeId, const RaftServer& server) { return server.has(index, entry); });
}

/// The events in which servers got the entry, and the voters that lack it.
ViolationCitations citing_copies(const RaftStep& step, const RaftSupport& copies, std::uint64_t index,
                                 const LoggedEntry& entry) {
  ViolationCitations cites{.nodes = copies.lacking, .index = index};
  for (const auto& [node, server] : step.cluster.servers)
    if (const LoggedEntry* const own = server.entry_at(index); own != nullptr && own->matches(entry))
      cites.events.push_back(own->event);
  return cites;
}

/// Whether some leader can have committed this index, judging by the lengths of the logs.
bool may_be_committed(const RaftStep& step, std::uint64_t index) {
  if (index <= step.cluster.commit_max) return true;
  const auto reaches_it = [index](NodeId, const RaftServer& server) {
    return !server.keys().entries || server.last_index() >= index;
  };
  return std::ranges::any_of(step.cluster.servers, [&](const auto& each) {
    const RaftSupport logs = step.cluster.support(each.second.status().voters, reaches_it);
    return !logs.is_any_known || logs.meets_every_quorum();
  });
}

/// Half of an even number of voters meets every majority of them, and so is enough to commit, as with Ra's
/// `flexible_quorum`. That holds only while no other configuration can elect a leader: the voters must be committed,
/// and so must an entry of the leader's term, which overrides the changes of earlier leaders.
bool is_safe_on_half(const RaftStep& step, const RaftSupport& copies, const LoggedEntry& entry) {
  const std::uint64_t commit = step.before.commit;
  return copies.meets_every_quorum() && copies.voters.old.empty() && commit > 0 &&
         commit >= step.after().voters_index_max && step.server.term_at(commit).value_or(entry.term) == entry.term;
}

/// Whether a leader has put a snapshot of its own term after the end of its log, as hashicorp/raft does to restore a
/// backup. That compacts nothing, and is replicated like a new entry.
bool restores_backup(const RaftStep& step, std::uint64_t base) {
  return step.stayed_leader() && step.before.has_log && base > step.last_before && !step.server.log().contains(base) &&
         step.record.base_term && step.record.base_term == step.after().term;
}

/// A server that reports no `base` may have installed a snapshot unseen.
void check_commit_within_log(const RaftStep& step) {
  if (!step.record.commit || !step.after().has_log) return;
  const std::uint64_t commit = step.after().commit;
  const std::uint64_t last = step.server.last_index();
  step.check(RaftRule::applied_within_committed,
             commit <= last || (!step.server.keys().base && may_be_committed(step, commit)),
             {.events = {step.server.log_event()}, .index = commit, .reason = "commit"},
             "has the commit index {}, but its log ends at index {}", commit, last);
}

/// A state machine that is on disk, or restored from a snapshot, may be ahead of the server's own commit index.
void check_applied(const RaftStep& step) {
  if (!step.record.applied || !step.before.role) return;
  const RaftStatus& after = step.after();
  const std::uint64_t base = step.server.base();
  if (step.server.keys().base)
    step.check(RaftRule::monotonic_applied_index, after.applied >= step.before.applied || after.applied <= base,
               {.events = {step.before.events.applied}, .index = step.before.applied},
               "lowers its applied index from {} to {}", step.before.applied, after.applied);
  if (!step.server.keys().commit) return;
  const LoggedEntry* const entry = step.server.entry_at(after.applied);
  const bool is_committed = after.applied <= std::max({after.commit, base, step.cluster.commit_max}) ||
                            ((!step.record.commit || entry == nullptr) && may_be_committed(step, after.applied));
  step.check(RaftRule::applied_within_committed, is_committed,
             {.events = {after.events.commit, entry == nullptr ? 0 : entry->event}, .index = after.applied},
             "applies entry {}, which is not committed: its commit index is {}", after.applied, after.commit);
}

}  // namespace

void RaftCommits::check(const RaftStep& step) {
  if (!step.stayed_leader())
    former_voters_.erase(step.step.node);
  else if (step.before.voters != step.after().voters)
    former_voters_[step.step.node] = {step.before.voters, std::max(step.last_before + 1, step.server.last_index()) - 1};
  if (step.record.from) check_removed_entries(step);
  check_commit(step);
  if (step.server.is_leader() && !step.stayed_leader()) check_new_leader(step);
  check_snapshot(step);
  check_commit_within_log(step);
  check_applied(step);
  check_digest(step);
}

std::uint64_t RaftCommits::event_of(std::uint64_t index) const {
  const auto found = committed_.find(index);
  return found == committed_.end() ? 0 : found->second.event;
}

bool RaftCommits::is_in_log(const RaftServer& server, std::uint64_t index) const {
  const auto committed = committed_.find(index);
  const auto own = server.log().find(index);
  return committed != committed_.end() && own != server.log().end() && own->second.matches(committed->second.value);
}

void RaftCommits::check_removed_entries(const RaftStep& step) const {
  const std::uint64_t lowest = step.removed.empty() ? 0 : step.removed.front().first;
  if (step.before.commit > 0)
    step.check(RaftRule::committed_log_append_only, lowest == 0 || lowest > step.before.commit,
               {.events = {step.before.events.commit}, .index = lowest},
               "removes entry {} from its log, although its commit index was {}", lowest, step.before.commit);
  for (const auto& [index, entry] : step.removed) {
    const auto committed = committed_.find(index);
    if (committed == committed_.end() || !committed->second.value.matches(entry)) continue;
    const RaftSupport copies = copies_of(step, voters_, index, entry);
    step.check(RaftRule::quorum_log, copies.meets_every_quorum(),
               {.events = {entry.event, committed->second.event}, .index = index, .reason = "lost"},
               "loses entry {}, which {} had committed, and leaves it on {}", index, committed->second.node,
               copies.text());
  }
}

void RaftCommits::check_commit(const RaftStep& step) {
  const std::uint64_t commit = step.after().commit;
  if (step.record.commit)
    step.check(RaftRule::monotonic_commit_index, commit >= step.before.commit,
               {.events = {step.before.events.commit}, .index = step.before.commit},
               "lowers its commit index from {} to {}", step.before.commit, commit);
  std::uint64_t& compared = compared_[step.step.node];
  compared = std::min(compared, step.before.commit);
  if (!step.removed.empty()) compared = std::min(compared, step.removed.front().first - 1);
  // A leader's new snapshot is of its own log. A follower's may cover entries that it never committed.
  const std::uint64_t base = step.stayed_leader() ? step.base_before : step.server.base();
  const auto& log = step.server.log();
  auto newest = log.end();
  for (auto at = log.upper_bound(std::max(compared, base)); at != log.end() && at->first <= commit; ++at) {
    const auto& [index, entry] = *at;
    if (index > committed_index()) newest = at;
    const auto& first = committed_.try_emplace(index, step.first_report(entry)).first->second;
    step.check(RaftRule::state_machine_safety, first.value.matches(entry),
               {.events = {first.event, entry.event}, .index = index},
               "commits an entry of term {} at index {}, where {} committed another one, of term {}", entry.term, index,
               first.node, first.value.term);
    compared = index;
  }
  if (newest == log.end()) return;
  if (const std::optional<std::uint64_t> term = step.after().term) committed_in_[*term] = newest->first;
  if (!step.stayed_leader()) return check_followers_commit(step, newest->first, newest->second);
  check_leaders_commit(step, newest->first, newest->second);
  voters_ = step.after().voters;
}

void RaftCommits::check_leaders_commit(const RaftStep& step, std::uint64_t index, const LoggedEntry& entry) const {
  const RaftSupport copies = copies_of(step, step.after().voters, index, entry);
  if (const std::optional<std::uint64_t> term = step.after().term)
    step.check(RaftRule::never_commit_previous_terms, entry.term == *term || copies.voter_count == 1,
               {.events = {step.after().events.role, entry.event}, .index = index},
               "leads term {}, and commits entry {} of term {} by counting replicas", *term, index, entry.term);
  // If the record also changes the voters, either configuration may have committed the entry.
  bool is_safe = step.before.voters == step.after().voters ? copies.is_quorum() || is_safe_on_half(step, copies, entry)
                                                           : copies.meets_every_quorum();
  // Some libraries count an entry under the configuration that it was appended in.
  if (const auto former = former_voters_.find(step.step.node);
      !is_safe && former != former_voters_.end() && index <= former->second.last_index)
    is_safe = copies_of(step, former->second.voters, index, entry).is_quorum();
  if (is_safe) return step.pass(RaftRule::quorum_log);
  step.check(RaftRule::quorum_log, false, citing_copies(step, copies, index, entry), "commits entry {}, which is on {}",
             index, copies.text());
}

/// The leader that committed the entry may have used any server's configuration. A new cluster's first entries are
/// committed without a leader.
void RaftCommits::check_followers_commit(const RaftStep& step, std::uint64_t index, const LoggedEntry& entry) const {
  if (step.cluster.leaders.find(entry.term) == nullptr) return;
  const auto is_safe_with = [&](const std::optional<RaftVoters>& voters) {
    const RaftSupport copies = step.cluster.support(
        voters, [&](NodeId, const RaftServer& server) { return !server.keys().entries || server.has(index, entry); });
    return !copies.is_any_known || copies.meets_every_quorum();
  };
  const auto is_safe_for = [&](const auto& each) { return is_safe_with(each.second.status().voters); };
  if (is_safe_with(step.before.voters) || std::ranges::any_of(step.cluster.servers, is_safe_for))
    return step.pass(RaftRule::quorum_log);
  const RaftSupport copies = copies_of(step, step.after().voters, index, entry);
  ViolationCitations cites = citing_copies(step, copies, index, entry);
  cites.reason = "follower";
  step.check(RaftRule::quorum_log, false, std::move(cites), "commits entry {}, which is on {}", index, copies.text());
}

void RaftCommits::check_new_leader(const RaftStep& step) const {
  const std::optional<std::uint64_t> term = step.after().term;
  if (!term) return;
  std::uint64_t index = 0;
  for (auto at = committed_in_.begin(); at != committed_in_.lower_bound(*term); ++at)
    index = std::max(index, at->second);
  if (index == 0) return;
  const FirstReport<LoggedEntry>& committed = committed_.at(index);
  step.check(RaftRule::leader_completeness, step.server.has(index, committed.value),
             {.events = {committed.event}, .index = index}, "leads term {} without entry {}, which {} had committed",
             *term, index, committed.node);
}

void RaftCommits::check_snapshot(const RaftStep& step) {
  const std::uint64_t base = step.record.base.value_or(0);
  if (const auto found = committed_.find(base); step.record.base_term && found != committed_.end())
    step.check(RaftRule::snapshot_is_committed, found->second.value.term == *step.record.base_term,
               {.events = {found->second.event}, .index = base},
               "has a snapshot that ends with entry {} of term {}, but {} committed an entry of term {} there", base,
               *step.record.base_term, found->second.node, found->second.value.term);
  // A new cluster may start from a snapshot.
  if (base <= step.base_before || !step.before.role || !step.server.keys().commit || step.cluster.leaders.all().empty())
    return;
  if (restores_backup(step, base)) backups_.insert(base);
  step.check(RaftRule::snapshot_is_committed,
             base <= step.after().commit || backups_.contains(base) || may_be_committed(step, base),
             {.events = {step.after().events.commit, step.server.log_event()}, .index = base, .reason = "uncommitted"},
             "has a snapshot up to entry {}, which is not committed", base);
}

void RaftCommits::check_digest(const RaftStep& step) {
  const RaftStatus& after = step.after();
  if (!step.record.applied || !after.digest) return;
  const auto& first = digests_.try_emplace(after.applied, step.first_report(*after.digest)).first->second;
  step.check(RaftRule::state_machines_agree, first.value == *after.digest,
             {.events = {first.event}, .index = after.applied}, "has the state {} after entry {}, but {} had {}",
             *after.digest, after.applied, first.node, first.value);
}

void RaftCommits::recall(Remembered& memory) const {
  for (const auto& [index, first] : committed_)
    memory.note_values("committed", index, first.value.term, first.value.id);
  for (const auto& [index, first] : digests_) memory.note_values("digest", index, first.value);
  for (const auto& [node, former] : former_voters_)
    if (former.voters)
      memory.note_values("former voters", node, former.voters->current, former.voters->old, former.last_index);
  for (const std::uint64_t index : backups_) memory.note_values("backup", index);
  memory.note_values("committed in", committed_in_);
  if (voters_) memory.note_values("committing voters", voters_->current, voters_->old);
}

}  // namespace orrery::spec
