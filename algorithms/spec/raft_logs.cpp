// Log Matching is checked by induction: an entry must equal the first one with its index and term, and follow an entry
// of the same term as that one did. One entry then stands for the whole log before it in the other rules.
#include "algorithms/spec/raft_logs.hpp"

#include <algorithm>
#include <vector>

namespace orrery::spec {
namespace {

/// Without a reported configuration, all servers but the learners vote.
RaftVoters voters_or_all(const std::optional<RaftVoters>& reported, const RaftServers& servers) {
  if (reported && !reported->current.empty()) return *reported;
  RaftVoters all;
  for (const auto& [node, server] : servers)
    if (!server.is_learner()) all.current.insert(server.id());
  return all;
}

/// The servers that have an entry, whether they are up or down. A voter that no node is any longer has lost its disk,
/// which is not the algorithm's fault, so its copy still counts.
struct EntryCopies {
  ServerIds ids;
  std::string text;

  EntryCopies(const RaftStep& step, const RaftVoters& voters, std::uint64_t index, HashedEntry entry) {
    ServerIds all = voters.current;
    all.insert(voters.old.begin(), voters.old.end());
    ServerIds gone = all;
    for (const auto& [node, server] : step.servers)
      if (gone.erase(server.id()) > 0 && server.has(index, entry)) ids.insert(server.id());
    const bool is_any_known = gone.size() < all.size();
    if (is_any_known) ids.merge(gone);
    text = fmt::format("only {} of {} voters{}", ids.size(), all.size(),
                       is_any_known ? "" : R"( (no server has a voter's ID: do the records lack "id"?))");
  }

  [[nodiscard]] bool are_quorum(const RaftVoters& voters) const {
    return voters.has_quorum([this](const std::string& id) { return ids.contains(id); });
  }
  [[nodiscard]] bool meet_every_quorum(const RaftVoters& voters) const {
    return !voters.has_quorum([this](const std::string& id) { return !ids.contains(id); });
  }
};

}  // namespace

void RaftLogs::check(const RaftStep& step) {
  if (step.record.from) {
    check_removed_entries(step);
    check_new_entries(step);
  }
  check_commit(step);
  if (step.server.is_leader() && !step.stayed_leader()) check_new_leader(step);
  check_state_machine(step);
}

bool RaftLogs::is_in_log(const RaftServer& server, std::uint64_t index) const {
  const auto committed = committed_.find(index);
  const auto own = server.log().find(index);
  return committed != committed_.end() && own != server.log().end() && own->second == committed->second.value;
}

void RaftLogs::check_new_entries(const RaftStep& step) {
  const auto& log = step.server.log();
  for (auto at = log.lower_bound(std::max(step.record.from.value_or(0), step.server.base() + 1)); at != log.end();
       ++at) {
    const auto& [index, entry] = *at;
    Written own{entry.id};
    if (const HashedEntry* const previous = step.server.entry_at(index - 1)) own.previous_term = previous->term;
    auto& first = written_.try_emplace({index, entry.term}, FirstReport<Written>{own, step.step.node, step.step.event})
                      .first->second;
    const ViolationCitations cites{.events = {first.event}, .index = index};
    step.check(RaftRule::log_matching, first.value.id == own.id, cites,
               "has another entry at index {} in term {} than {} had", index, entry.term, first.node);
    if (own.previous_term && first.value.previous_term)
      step.check(RaftRule::log_matching, own.previous_term == first.value.previous_term, cites,
                 "has entry {} of term {} after an entry of term {}, but {} had it after one of term {}", index,
                 entry.term, *own.previous_term, first.node, *first.value.previous_term);
  }
}

void RaftLogs::check_removed_entries(const RaftStep& step) const {
  const std::uint64_t lowest = step.removed.empty() ? 0 : step.removed.front().first;
  const std::uint64_t term = step.after().term.value_or(0);
  if (step.stayed_leader() && step.after().term)
    step.check(RaftRule::leader_append_only, lowest == 0, {.index = lowest},
               "removes entry {} from its log while it leads term {}", lowest, term);
  if (step.before.commit > 0)
    step.check(RaftRule::committed_log_append_only, lowest == 0 || lowest > step.before.commit, {.index = lowest},
               "removes entry {} from its log, although its commit index was {}", lowest, step.before.commit);
  for (const auto& [index, entry] : step.removed) {
    const auto committed = committed_.find(index);
    if (committed == committed_.end() || committed->second.value != entry) continue;
    const RaftVoters voters = voters_or_all(voters_, step.servers);
    const EntryCopies copies(step, voters, index, entry);
    step.check(RaftRule::quorum_log, copies.meet_every_quorum(voters),
               {.events = {committed->second.event}, .index = index, .reason = "lost"},
               "loses entry {}, which {} had committed, and leaves it on {}", index, committed->second.node,
               copies.text);
  }
}

void RaftLogs::check_commit(const RaftStep& step) {
  const std::uint64_t commit = step.after().commit;
  if (step.record.commit)
    step.check(RaftRule::monotonic_commit_index, commit >= step.before.commit, {.index = step.before.commit},
               "lowers its commit index from {} to {}", step.before.commit, commit);
  std::uint64_t& compared = compared_[step.step.node];
  compared = std::min(compared, step.before.commit);
  if (!step.removed.empty()) compared = std::min(compared, step.removed.front().first - 1);
  // A leader's new snapshot is of its own log. A follower's may cover entries that it never committed.
  const std::uint64_t base = step.stayed_leader() ? step.base_before : step.server.base();
  std::optional<std::pair<std::uint64_t, HashedEntry>> newest;
  const auto& log = step.server.log();
  for (auto at = log.upper_bound(std::max(compared, base)); at != log.end() && at->first <= commit; ++at) {
    const auto& [index, entry] = *at;
    const bool is_highest = index > committed_index();
    const auto& first =
        committed_.try_emplace(index, FirstReport<HashedEntry>{entry, step.step.node, step.step.event}).first->second;
    step.check(RaftRule::state_machine_safety, first.value == entry, {.events = {first.event}, .index = index},
               "commits an entry of term {} at index {}, where {} committed another one, of term {}", entry.term, index,
               first.node, first.value.term);
    if (is_highest) newest = *at;
    compared = index;
  }
  if (!newest) return;
  if (const std::optional<std::uint64_t> term = step.after().term) committed_in_[*term] = newest->first;
  if (!step.stayed_leader()) return;
  check_first_commit(step, newest->first, newest->second);
  voters_ = step.after().voters;
}

void RaftLogs::check_first_commit(const RaftStep& step, std::uint64_t index, HashedEntry entry) const {
  const RaftVoters voters = voters_or_all(step.after().voters, step.servers);
  const bool is_sole_voter = voters.current.size() == 1 && voters.old.empty();
  if (const std::optional<std::uint64_t> term = step.after().term)
    step.check(RaftRule::never_commit_previous_terms, entry.term == *term || is_sole_voter, {.index = index},
               "leads term {}, and commits entry {} of term {} by counting replicas", *term, index, entry.term);
  const EntryCopies copies(step, voters, index, entry);
  // If the record also changes the voters, either configuration may have committed the entry.
  const bool is_safe =
      step.before.voters == step.after().voters ? copies.are_quorum(voters) : copies.meet_every_quorum(voters);
  step.check(RaftRule::quorum_log, is_safe, {.index = index}, "commits entry {}, which is on {}", index, copies.text);
}

void RaftLogs::check_new_leader(const RaftStep& step) const {
  const std::optional<std::uint64_t> term = step.after().term;
  if (!term) return;
  std::uint64_t index = 0;
  for (auto at = committed_in_.begin(); at != committed_in_.lower_bound(*term); ++at)
    index = std::max(index, at->second);
  if (index == 0) return;
  const FirstReport<HashedEntry>& committed = committed_.at(index);
  step.check(RaftRule::leader_completeness, step.server.has(index, committed.value),
             {.events = {committed.event}, .index = index}, "leads term {} without entry {}, which {} had committed",
             *term, index, committed.node);
}

void RaftLogs::check_state_machine(const RaftStep& step) {
  const RaftRecord& record = step.record;
  if (const auto found = committed_.find(record.base.value_or(0)); record.base_term && found != committed_.end()) {
    const auto& [index, committed] = *found;
    step.check(RaftRule::snapshot_is_committed, committed.value.term == *record.base_term,
               {.events = {committed.event}, .index = index},
               "has a snapshot that ends with entry {} of term {}, but {} committed an entry of term {} there", index,
               *record.base_term, committed.node, committed.value.term);
  }
  if (!record.applied || !record.digest) return;
  const auto& first =
      digests_.try_emplace(*record.applied, FirstReport<std::string>{*record.digest, step.step.node, step.step.event})
          .first->second;
  step.check(RaftRule::state_machines_agree, first.value == *record.digest,
             {.events = {first.event}, .index = record.applied}, "has the state {} after entry {}, but {} had {}",
             *record.digest, *record.applied, first.node, first.value);
}

void RaftLogs::recall(Remembered& memory) const {
  for (const auto& [position, first] : written_)
    memory.note_values("written", position, first.value.id, first.value.previous_term);
  for (const auto& [index, first] : committed_)
    memory.note_values("committed", index, first.value.term, first.value.id);
  for (const auto& [index, first] : digests_) memory.note_values("digest", index, first.value);
  memory.note_values("committed in", committed_in_);
  if (voters_) memory.note_values("committing voters", voters_->current, voters_->old);
}

}  // namespace orrery::spec
