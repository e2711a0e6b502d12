// Most of the situations are recognized by the facts that servers report.
#include "algorithms/raft/invariants/reachability.hpp"

#include <cstddef>
#include <cstdint>

#include "algorithms/raft/facts.hpp"

namespace orrery::raft {

namespace {

/// Whether a live member has left two of the leader's heartbeats unanswered.
bool misses_a_member(const ServerEvent& event) {
  const State& state = event.server.state;
  const Config& config = event.server.config();
  for (std::uint32_t rank = 0; rank < state.progress.size(); ++rank) {
    const NodeId node = config.servers[rank];
    const bool silent = state.membership->members.has(rank) && state.progress[rank].unanswered >= 2;
    if (silent && node != event.step.node && event.step.world.up(node)) return true;
  }
  return false;
}

/// A property counts as not reached only if the feature that it needs is in use.
bool feature_is_in_use(const ServerEvent& event, Claim claim) {
  const Options& options = event.config.options;
  const bool snapshots = options.snapshot_every > 0;
  const bool changes = event.ghost.configurations->size() > 1;
  switch (claim) {
    case Claim::prevote_refused:
      return options.pre_vote;
    case Claim::quorum_lost:
      return options.check_quorum;
    case Claim::transfer_aborted:
    case Claim::transfer_while_cut_off:
    case Claim::leader_removed_itself:
    case Claim::configuration_rolled_back:
    case Claim::promoted_then_crashed:
    case Claim::replica_replaced:
      return changes;
    case Claim::snapshot_resumed:
      return snapshots;
    case Claim::snapshot_while_joint:
      return snapshots && changes;
    case Claim::read_after_failover:
      return options.reads == Reads::read_index || options.reads == Reads::lease;
    case Claim::lease_missed:
      return options.reads == Reads::lease;
    case Claim::session_expired:
      return options.sessions_max > 0;
    default:
      return true;
  }
}

}  // namespace

void ReachabilityChecker::on_boot(const ServerEvent& event) {
  nodes_.on_boot(event);
  Node& node = nodes_[event.step.node];
  for (auto claim = static_cast<std::size_t>(Claim::two_leaders);
       claim <= static_cast<std::size_t>(Claim::session_expired); ++claim)
    if (feature_is_in_use(event, static_cast<Claim>(claim))) event.reach(static_cast<Claim>(claim), false);
  if (node.promoted && event.step.now > Duration(0)) event.reach(Claim::promoted_then_crashed, true);
  const bool keeps_vote = event.after.term > node.granted_term ||
                          (event.after.term == node.granted_term && event.after.voted_for == node.granted_to);
  event.reach(Claim::vote_granted_and_lost, node.granted_to != no_node && !keeps_vote);
  event.reach(Claim::crash_between_append_and_sync, node.appended > event.server.state.durable);
  node.granted_term = {};
  node.granted_to = no_node;
  node.appended = event.server.state.durable;
}

void ReachabilityChecker::on_role_change(const ServerEvent& event) {
  if (!event.booted() && event.before->role == Role::leader && event.after.role != Role::leader)
    event.reach(Claim::deposed_with_uncommitted, event.before->last_index > event.before->commit_index);
}

void ReachabilityChecker::on_elected(const ServerEvent& event) {
  std::uint32_t leaders = 0;
  for (const NodeId voter : event.config.servers)
    leaders += event.ghost.nodes[voter.value].role == Role::leader && event.step.world.up(voter) ? 1U : 0U;
  event.reach(Claim::two_leaders, leaders >= 2);
}

void ReachabilityChecker::on_fact(const ServerEvent& event, const Message& fact) {
  Node& node = nodes_[event.step.node];
  if (const auto* backup = fact.as<ConflictBackup>()) {
    event.reach(Claim::conflict_backup_over_terms,
                backup->conflict_term > Term{} && backup->from_term != backup->to_term);
  } else if (const auto* granted = fact.as<VoteGranted>()) {
    node.granted_term = granted->term;
    node.granted_to = granted->candidate;
  } else if (fact.as<DuplicateSuppressed>() != nullptr) {
    event.reach(Claim::retried_applied_once, true);
  } else if (fact.as<RequestExpired>() != nullptr) {
    event.reach(Claim::session_expired, true);
  } else if (fact.as<TornTailCut>() != nullptr) {
    event.reach(Claim::torn_tail_cut, true);
  } else if (fact.as<PreVoteRefused>() != nullptr) {
    event.reach(Claim::prevote_refused, true);
  } else if (fact.as<QuorumLost>() != nullptr) {
    event.reach(Claim::quorum_lost, true);
  } else if (fact.as<TransferBegan>() != nullptr) {
    event.reach(Claim::transfer_while_cut_off, misses_a_member(event));
  } else if (fact.as<TransferAborted>() != nullptr) {
    event.reach(Claim::transfer_aborted, true);
  } else if (fact.as<LeaderRemoved>() != nullptr) {
    event.reach(Claim::leader_removed_itself, true);
  } else if (fact.as<ConfigurationRolledBack>() != nullptr) {
    event.reach(Claim::configuration_rolled_back, true);
  } else if (const auto* promoted = fact.as<LearnerPromoted>()) {
    nodes_[promoted->server].promoted = true;
    const auto* server = event.step.world.process(promoted->server).as<Server>();
    event.reach(Claim::replica_replaced, server != nullptr && server->state.replica != founding_replica);
  } else if (const auto* resumed = fact.as<SnapshotResumed>()) {
    node.resumed = resumed->index;
  } else if (const auto* installed = fact.as<SnapshotInstalled>()) {
    event.reach(Claim::snapshot_resumed, node.resumed == installed->index);
    event.reach(Claim::snapshot_while_joint, installed->joint);
  } else if (const auto* served = fact.as<ReadServed>()) {
    event.reach(Claim::read_after_failover, served->term.value > event.ghost.leaders.all().front().term);
  } else if (const auto* missed = fact.as<LeaseMissed>()) {
    event.reach(Claim::lease_missed, missed->ran_out);
  }
}

}  // namespace orrery::raft
