// The first server to commit an index records it in the ghost state. Every other server is compared with that.
#include "algorithms/raft/invariants/commits.hpp"

#include <algorithm>
#include <cstdint>

#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/raft/invariants/membership.hpp"
#include "algorithms/raft/records.hpp"

namespace orrery::raft {

void CommitChecker::check_new_leader(const ServerEvent& event) const {
  const Term term = event.after.term;
  // Find the highest index that was committed in a lower term.
  const auto& committed_in = *committed_in_;
  auto last = committed_in.end();
  while (last != committed_in.begin() && (last - 1)->term >= term) --last;
  const LogIndex must_have = last == committed_in.begin() ? LogIndex{} : (last - 1)->index;
  event.check_citing(
      Claim::leader_completeness, must_have == LogIndex{} || event.ghost.agrees(event.log(), must_have),
      [&] { return Causes{event.ghost.commit_of(must_have)}; },
      "the leader of term {} lacks entries that were committed up to index {}", term, must_have);
}

void CommitChecker::on_log_change(const ServerEvent& event, bool rewritten) {
  LogIndex& held = held_[event.step.node];
  const Log& log = event.log();
  const LogIndex known_commit = event.booted() ? LogIndex{} : event.before->commit_index;
  if (!event.booted())
    event.check_citing(
        Claim::committed_log_append_only, !rewritten || event.ghost.agrees(log, known_commit),
        [&] { return Causes{event.own(event.node.commit_event)}; },
        "the server's log lost committed entries up to index {}", known_commit);
  if (rewritten || held < event.ghost.committed_index()) held = event.ghost.held_by(log);
  check_up_to_date(event, event.step.node);
  if (rewritten || event.booted()) check_copies(event);
}

void CommitChecker::check_commit_index(const ServerEvent& event) {
  NodeGhost& node = event.node;
  const Face& after = event.after;
  const Log& log = event.log();
  if (!event.booted())
    event.check_citing(
        Claim::monotonic_commit_index, after.commit_index >= event.before->commit_index,
        [&] { return Causes{event.own(node.commit_event)}; }, "the server's commit index decreased to {} from {}",
        after.commit_index, event.before->commit_index);
  event.check(Claim::applied_within_committed,
              after.applied_index <= after.commit_index && after.commit_index <= after.last_index,
              "expected applied <= committed <= last in the log, but the server has last applied index {}, "
              "commit index {}, last log index {}",
              after.applied_index, after.commit_index, after.last_index);
  if (after.commit_index == node.commit_index) return;
  const LogIndex commit = std::min(after.commit_index, after.last_index);
  node.commit_index = after.commit_index;
  node.commit_term = log.term_at(commit);
  node.commit_event = event.step.event;
  if (event.stayed_leader())
    event.check_citing(
        Claim::never_commit_previous_terms, node.commit_term == after.term,
        [&] { return Causes{event.ghost.election_in(after.term)}; },
        "the leader of term {} committed index {} of term {} by counting replicas", after.term, commit,
        node.commit_term);
  const LogIndex shared = std::min(commit, event.ghost.committed_index());
  event.check_citing(
      Claim::log_inv, shared < log.base_index || log.hash_at(shared) == event.ghost.committed_hash(shared),
      [&] { return Causes{event.ghost.commit_of(event.ghost.held_by(log) + 1)}; },
      "the server's committed prefix up to {} differs from another server's", shared);
  if (commit > shared) extend_committed(event, commit);
}

void CommitChecker::check_snapshot(const ServerEvent& event, const Snapshot& snapshot) {
  const Ghost& ghost = event.ghost;
  const LogIndex index = snapshot.last_index;
  const bool committed = index <= ghost.committed_index() && ghost.committed_hash(index) == snapshot.last_hash;
  auto configuration = ghost.configurations->end() - 1;
  while (configuration->index > index) --configuration;
  const bool kept = event.log().base_index != index || event.log().base_hash == snapshot.last_hash;
  event.check(Claim::snapshot_is_committed, committed && kept && *configuration == snapshot.configuration, [&] {
    return cited(event.step.world, event.citing({ghost.commit_of(index)}, index), "a snapshot up to index {} has {}",
                 index.value,
                 committed ? "a configuration other than the one committed at that index" : "uncommitted entries");
  });
}

void CommitChecker::check_installed(const ServerEvent& event, const InstallSnapshot& request,
                                    const Snapshot& snapshot) {
  event.check(Claim::snapshot_is_committed,
              snapshot.last_index == request.last_index && snapshot.last_term == request.last_term,
              "{} sent a snapshot up to index {} of term {}, but its contents are those up to index {} of term {}",
              event.step.from, request.last_index, request.last_term, snapshot.last_index, snapshot.last_term);
}

void CommitChecker::recall(const GhostNotes& notes) const {
  for (const CommittedIn& each : *committed_in_) notes.add(GhostNotes::committed, each.term, each.index);
}

void CommitChecker::extend_committed(const ServerEvent& event, LogIndex upto) {
  Ghost& ghost = event.ghost;
  const Log& log = event.log();
  for (LogIndex index = ghost.committed_index() + 1; index <= upto; ++index) {
    ghost.committed.push_back({log.hash_at(index), event.now()});
    if (const auto* configuration = log.at(index).entry.command.as<Configuration>())
      ghost.configurations.write().push_back({index, *configuration});
  }
  auto& committed_in = committed_in_.write();
  if (committed_in.empty() || committed_in.back().term < event.after.term)
    committed_in.push_back({event.after.term, upto});
  else
    committed_in.back().index = upto;

  for (const NodeId voter : event.config.servers) {
    const NodeGhost& other = ghost.nodes[voter.value];
    if (!other.started) continue;
    if (const auto* server = event.step.world.process(voter).as<Server>())
      held_[voter] = ghost.held_by(server->state.log);
    if (other.role == Role::leader && other.term > event.after.term)
      event.check_citing(
          Claim::leader_completeness, held_[voter] >= upto, [&] { return Causes{ghost.election_in(other.term)}; },
          "leader {} of term {} lacks index {}, committed in term {}", voter, other.term, upto, event.after.term);
    check_up_to_date(event, voter);
  }
  check_copies(event);
}

void CommitChecker::check_copies(const ServerEvent& event) const {
  const Ghost& ghost = event.ghost;
  const LogIndex committed = ghost.committed_index();
  if (committed == LogIndex{}) return;
  ServerSet held;
  ServerSet durable;
  for (std::uint32_t rank = 0; rank < event.server_count(); ++rank) {
    const NodeId node = event.config.servers[rank];
    if (!ghost.nodes[node.value].started || held_[node] < committed) continue;
    held.add(rank);
    const auto* server = event.step.world.process(node).as<Server>();
    if (server == nullptr || server->state.log.last_index() < committed) continue;
    const bool kept = committed <= server->state.log.base_index ||
                      server->state.log.at(committed).lsn <= event.step.world.truly_durable(node);
    if (kept) durable.add(rank);
  }
  const Configuration& configuration = ghost.configurations->back().configuration;
  const ServerSet able = able_to_vote(event, configuration);
  const Voters voters = voters_of(configuration, event.config);
  const auto without = [&](ServerSet having) { return ServerSet{able.bits & ~having.bits}; };
  event.check(Claim::quorum_log, !is_quorum(voters, without(held)), [&] {
    return cited(event.step.world, event.citing({ghost.commit_of(committed)}, committed),
                 "index {} is committed, but only {} of {} servers have it, so some quorum lacks it", committed.value,
                 (voters.all() & held).count(), voters.all().count());
  });
  event.check(Claim::committed_is_durable, !is_quorum(voters, without(durable)), [&] {
    return cited(event.step.world, event.citing({ghost.commit_of(committed)}, committed),
                 "index {} is committed, but is on only {} of {} disks", committed.value,
                 (voters.all() & durable).count(), voters.all().count());
  });
}

void CommitChecker::check_up_to_date(const ServerEvent& event, NodeId voter) const {
  // The last entry committed in a term has that term. Comparing with a follower's log instead would be wrong: one that
  // is catching up may know that entries are committed while its log ends with an older term than a dead branch.
  const NodeGhost& node = event.ghost.nodes[voter.value];
  const auto& committed_in = *committed_in_;
  auto point = committed_in.end();
  while (point != committed_in.begin() &&
         !is_up_to_date(node.last_term, node.last_index, (point - 1)->term, (point - 1)->index))
    --point;
  const LogIndex must_have = point == committed_in.begin() ? LogIndex{} : (point - 1)->index;
  event.check(Claim::more_up_to_date_correct, held_[voter] >= must_have, [&] {
    return cited(event.step.world, event.citing({event.ghost.commit_of(must_have), {node.log_event, voter}}, must_have),
                 "the log of {} ends with term {} but lacks entries that were committed up to index {} in term {}",
                 voter, node.last_term.value, must_have.value, (point - 1)->term.value);
  });
}

}  // namespace orrery::raft
