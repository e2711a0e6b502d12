// Claims about logs and what leaders believe of them. An entry is compared when it first stands in a log: from the end
// back to one that is known with the same prefix hash, below which all is known.
#include <algorithm>
#include <span>
#include <variant>

#include <fmt/format.h>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/invariants/judge.hpp"

namespace orrery::raft {

bool RaftJudge::judge_log(const Moment& moment) {
  NodeGhost& node = moment.node;
  const Face& after = moment.after;
  const Log& log = moment.server.state.log;

  // What a snapshot came for in place of entries is judged as that.
  const bool grew = node.last_index < log.base_index ||
                    (log.last_index() >= node.last_index && log.hash_at(node.last_index) == node.hash);
  if (moment.went_on_leading())
    moment.check(Claim::leader_append_only, grew, [&] {
      return fmt::format("the leader's log ended at index {} and has since lost or changed entries",
                         node.last_index.value);
    });
  judge_log_change(moment);
  if (!moment.booted() && !grew) moment.reach(Claim::entry_overwritten, true);
  judge_entries(moment);
  node.learned = node.learned || after.last_index > node.last_index;
  node.last_index = after.last_index;
  node.last_term = after.last_term;
  node.hash = after.log.hash;
  judge_reach(moment);
  if (moment.ghost.in_logs->size() > 1) judge_configuration(moment);

  const LogIndex known_commit = moment.booted() ? LogIndex{} : moment.before->commit_index;
  if (!moment.booted())
    moment.check(Claim::committed_log_append_only, grew || moment.ghost.agrees(log, known_commit), [&] {
      return fmt::format("the server's log lost committed entries up to index {}", known_commit.value);
    });
  if (!grew || node.held < moment.ghost.committed_index()) node.held = moment.ghost.held_by(log);
  judge_up_to_date(moment, moment.step.node);
  if (!grew || moment.booted()) judge_copies(moment);
  return !grew;
}

// A leader's log changes when it is elected and when a client asks; a follower's when its leader's entries come.
void RaftJudge::judge_log_change(const Moment& moment) const {
  if (moment.booted()) return;
  const Message* message = moment.step.message;
  const auto* append = message == nullptr ? nullptr : message->as<AppendEntries>();
  const auto* snapshot = message == nullptr ? nullptr : message->as<InstallSnapshot>();
  const Role role = moment.after.role;
  const bool led = (append != nullptr && append->term == moment.after.term) ||
                   (snapshot != nullptr && snapshot->term == moment.after.term);
  // One that is removed steps down in the event in which it hears that this is committed.
  const bool permitted = role == Role::leader || (role == Role::follower && led);
  moment.check(Claim::permitted_log_changes, permitted,
               [&] { return fmt::format("the log of a {} changed without a message from its leader", name_of(role)); });
}

void RaftJudge::judge_entries(const Moment& moment) {
  Ghost& ghost = moment.ghost;
  const Log& log = moment.server.state.log;
  LogIndex known = log.last_index();
  bool matches = true;
  while (known > log.base_index) {
    const auto hash = ghost.known_hash(known, log.term_at(known));
    if (hash) {
      matches = *hash == log.hash_at(known);
      break;
    }
    --known.value;
  }
  moment.check(Claim::log_matching, matches, [&] {
    return fmt::format("the server's log up to index {} (term {}) differs from another log that has the same entry",
                       known.value, log.term_at(known).value);
  });
  bool ordered =
      log.last_term() <= moment.after.term && (known == log.base_index || log.term_at(known - 1) <= log.term_at(known));
  for (LogIndex index = known + 1; index <= log.last_index(); ++index) {
    ordered = ordered && log.term_at(index - 1) <= log.term_at(index);
    ghost.learn(index, log.term_at(index), log.hash_at(index));
  }
  moment.check(Claim::mono_log, ordered, [&] {
    return fmt::format("the terms in the log decrease from index {} on, or exceed the server's current term {}",
                       known.value, moment.after.term.value);
  });
}

// Who has entries of a term has them from its leader, who appends them and takes none back while it leads.
void RaftJudge::judge_reach(const Moment& moment) {
  const Term term = moment.after.last_term;
  const NodeId leader = moment.ghost.leader_of(term);
  if (leader == no_node) return;  // a log that a scenario began with
  NodeGhost& leads = moment.ghost.nodes[leader.value];
  if (leads.role != Role::leader || leads.term != term) return;
  if (leader != moment.step.node) leads.copied = std::max(leads.copied, moment.after.last_index);
  moment.check(Claim::leader_has_its_term, leads.copied <= leads.last_index, [&] {
    return fmt::format("a log has entries of term {} up to index {}, but the log of that term's leader {} ends at {}",
                       term.value, leads.copied.value, moment.step.world.name(leader), leads.last_index.value);
  });
}

void RaftJudge::judge_size(const Moment& moment, const AppendEntries& append) const {
  const Options& limits = moment.server.config().options;
  std::uint64_t bytes = 0;
  if (limits.max_bytes_per_append > 0)
    for (const Entry& entry : append.entries) bytes += size_of(entry);
  moment.check(Claim::append_within_limits,
               append.entries.size() <= limits.max_entries_per_append &&
                   (limits.max_bytes_per_append == 0 || bytes <= limits.max_bytes_per_append),
               [&] {
                 return fmt::format("one AppendEntries has {} entries and {} bytes, which exceeds the configured limit",
                                    append.entries.size(), bytes);
               });
}

void RaftJudge::judge_acknowledgement(const Moment& moment, LogIndex match, Lsn after) const {
  const Log& log = moment.server.state.log;
  const auto kept = [&](Lsn lsn) { return lsn <= after || lsn <= moment.step.world.truly_durable(moment.step.node); };
  const bool on_disk = match <= log.base_index || (match <= log.last_index() && kept(log.at(match).lsn));
  moment.check(Claim::persisted_before_promise, on_disk, [&] {
    return fmt::format("the server acknowledges entries up to index {} before they are on disk", match.value);
  });
}

void RaftJudge::judge_followers(const Moment& moment) {
  const State& state = moment.server.state;
  const std::uint32_t self = config_->rank_of(moment.step.node);
  const std::size_t count = servers();
  const auto remembered = std::span(moment.ghost.match_index).subspan(self * count);
  const std::span<const LogIndex> matches(state.match_index);
  const std::span<const Progress> progress(state.progress);
  const bool continues = moment.went_on_leading();
  bool above = true;
  bool grows = true;
  for (std::size_t rank = 0; rank < count; ++rank) {
    const std::uint64_t match = matches[rank].value;
    if (progress[rank].next_index.value <= match && rank != self) [[unlikely]]
      above = false;
    if (match == remembered[rank].value) [[likely]]
      continue;
    grows = grows && (!continues || match > remembered[rank].value);
    remembered[rank].value = match;
  }
  // Of a server that lost its disk nothing may match any more.
  if (!grows && moment.step.kind == EventKind::deliver) [[unlikely]]
    grows = moment.ghost.nodes[moment.step.from.value].replica > founding_replica;
  moment.check(Claim::next_above_match, above,
               [] { return std::string("a follower's next_index is not greater than its match_index"); });
  if (continues)
    moment.check(Claim::monotonic_match_index, grows, [] { return std::string("a follower's match_index decreased"); });
}

void RaftJudge::judge_retry(const Moment& moment, const AppendEntries& request) const {
  const Message* message = moment.step.message;
  const auto* answer = message == nullptr ? nullptr : message->as<AppendEntriesReply>();
  if (answer == nullptr || answer->success) return;
  const std::span<const Effect> effects = moment.step.effects;
  const bool heeded = std::any_of(effects.begin(), effects.end(), [](const Effect& effect) {
    const auto* observe = std::get_if<Observe>(&effect);
    return observe != nullptr && observe->fact.as<ConflictBackup>() != nullptr;
  });
  if (!heeded) return;  // it came late, and what is sent now has other reasons
  if (request.prev_log_index >= moment.after.last_index) return;  // nothing is left to bring
  moment.check(Claim::retry_not_empty, !request.entries.empty(), [&] {
    return fmt::format(
        "after a rejection, {} is sent an empty AppendEntries after index {} although the log ends at {}",
        moment.step.world.name(moment.step.from), request.prev_log_index.value, moment.after.last_index.value);
  });
}

// Of what was committed in a term, the last entry bears that term. Comparing with a follower's log instead would be
// wrong: a follower that is catching up may know entries as committed while its log still ends with an older term than
// a dead branch.
void RaftJudge::judge_up_to_date(const Moment& moment, NodeId voter) const {
  const NodeGhost& node = moment.ghost.nodes[voter.value];
  const auto& committed_in = *moment.ghost.committed_in;
  auto point = committed_in.end();
  while (point != committed_in.begin() &&
         !is_up_to_date(node.last_term, node.last_index, (point - 1)->term, (point - 1)->index))
    --point;
  const LogIndex must_have = point == committed_in.begin() ? LogIndex{} : (point - 1)->index;
  moment.check(Claim::more_up_to_date_correct, node.held >= must_have, [&] {
    return fmt::format(
        "the log of {} ends with term {} but lacks entries that were committed up to index {} in term {}",
        moment.step.world.name(voter), node.last_term.value, must_have.value, (point - 1)->term.value);
  });
}

}  // namespace orrery::raft
