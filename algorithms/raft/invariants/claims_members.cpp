// Claims about members, snapshots and leases, and the rare things that some run of a campaign must reach.
#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/invariants/judge.hpp"

namespace orrery::raft {

void RaftJudge::judge_change(const Moment& moment, LogIndex index) const {
  const Log& log = moment.server.state.log;
  const LogIndex before = moment.ghost.configuration_of(log, index - 1).index;
  const LogIndex committed = std::clamp(moment.after.commit_index, log.base_index, log.last_index());
  const bool settled_before = before <= committed;
  const bool established = log.term_at(committed) == moment.after.term;
  moment.check(Claim::config_safety, settled_before && established, [&] {
    return settled_before
               ? std::string("the server starts a membership change before an entry of its term is committed")
               : fmt::format("the server starts a membership change before the change at index {} is committed",
                             before.value);
  });
}

void RaftJudge::judge_configuration(const Moment& moment) const {
  const Membership& own = *moment.server.state.membership;
  const Log& log = moment.server.state.log;
  const ConfigurationAt& newest = moment.ghost.configuration_of(log, log.last_index());
  const bool same = own.configurations.back() == newest && own.voters == voters_of(newest.configuration, *config_);
  moment.check(Claim::configuration_of_log, same, [&] {
    if (own.configurations.back() == newest)
      return fmt::format(
          "the server uses a set of {} voters that differs from the latest configuration in its log, at index {}",
          own.voters.all().count(), newest.index.value);
    return fmt::format("the server uses the configuration at index {}, but the latest one in its log is at index {}",
                       own.configurations.back().index.value, newest.index.value);
  });
}

void RaftJudge::judge_snapshots(const Moment& moment) const {
  for (const Effect& effect : moment.step.effects)
    if (const auto* checkpoint = std::get_if<Checkpoint>(&effect))
      judge_snapshot(moment, *checkpoint->state.as<SavedSnapshot>()->snapshot.as<Snapshot>());
}

void RaftJudge::judge_snapshot(const Moment& moment, const Snapshot& snapshot) const {
  const Ghost& ghost = moment.ghost;
  const LogIndex index = snapshot.last_index;
  const bool committed = index <= ghost.committed_index() && ghost.committed_hash(index) == snapshot.last_hash;
  auto configuration = ghost.configurations->end() - 1;
  while (configuration->index > index) --configuration;
  const bool kept =
      moment.server.state.log.base_index != index || moment.server.state.log.base_hash == snapshot.last_hash;
  moment.check(Claim::snapshot_is_committed, committed && kept && *configuration == snapshot.configuration, [&] {
    return fmt::format(
        "a snapshot up to index {} has {}", index.value,
        committed ? "a configuration other than the one committed at that index" : "uncommitted entries");
  });
}

namespace {

/// Whether the leader has heard nothing for two heartbeats of a member that is up: nothing gets through.
bool misses_a_member(const auto& moment) {
  const State& state = moment.server.state;
  const Config& config = moment.server.config();
  for (std::uint32_t rank = 0; rank < state.progress.size(); ++rank) {
    const NodeId node = config.servers[rank];
    const bool silent = state.membership->members.has(rank) && state.progress[rank].unanswered >= 2;
    if (silent && node != moment.step.node && moment.step.world.up(node)) return true;
  }
  return false;
}

}  // namespace

void RaftJudge::judge_fact(const Moment& moment, const Message& fact) {
  NodeGhost& node = moment.node;
  if (const auto* backup = fact.as<ConflictBackup>()) {
    moment.reach(Claim::conflict_backup_over_terms,
                 backup->conflict_term > Term{} && backup->from_term != backup->to_term);
  } else if (const auto* granted = fact.as<VoteGranted>()) {
    std::tie(node.granted_term, node.granted_to) = std::tuple(granted->term, granted->candidate);
  } else if (fact.as<DuplicateSuppressed>() != nullptr) {
    moment.reach(Claim::retried_applied_once, true);
  } else if (fact.as<RequestExpired>() != nullptr) {
    moment.reach(Claim::session_expired, true);
  } else if (fact.as<TornTailCut>() != nullptr) {
    moment.reach(Claim::torn_tail_cut, true);
  } else if (fact.as<PreVoteRefused>() != nullptr) {
    moment.reach(Claim::prevote_refused, true);
  } else if (fact.as<QuorumLost>() != nullptr) {
    moment.reach(Claim::quorum_lost, true);
  } else if (fact.as<TransferBegan>() != nullptr) {
    moment.reach(Claim::transfer_while_cut_off, misses_a_member(moment));
  } else if (fact.as<TransferAborted>() != nullptr) {
    moment.reach(Claim::transfer_aborted, true);
  } else if (fact.as<LeaderRemoved>() != nullptr) {
    moment.reach(Claim::leader_removed_itself, true);
  } else if (fact.as<ConfigurationRolledBack>() != nullptr) {
    moment.reach(Claim::configuration_rolled_back, true);
  } else if (const auto* promoted = fact.as<LearnerPromoted>()) {
    moment.ghost.nodes[promoted->server.value].promoted = true;
    const auto* server = moment.step.world.process(promoted->server).as<Server>();
    moment.reach(Claim::replica_replaced, server != nullptr && server->state.replica != founding_replica);
  } else if (const auto* resumed = fact.as<SnapshotResumed>()) {
    node.resumed = resumed->index;
  } else if (const auto* installed = fact.as<SnapshotInstalled>()) {
    moment.reach(Claim::snapshot_resumed, node.resumed == installed->index);
    moment.reach(Claim::snapshot_while_joint, installed->joint);
  } else if (const auto* served = fact.as<ReadServed>()) {
    moment.reach(Claim::read_after_failover, served->term > moment.ghost.leaders->front().term);
  } else if (const auto* missed = fact.as<LeaseMissed>()) {
    moment.reach(Claim::lease_missed, missed->ran_out);
  }
}

/// Of what can't happen where a feature is off nothing is claimed.
void RaftJudge::note_unreached(const Moment& moment) const {
  const Options& options = config_->options;
  const bool snapshots = options.snapshot_every > 0;
  const bool changes = moment.ghost.configurations->size() > 1;
  const auto possible = [&](Claim claim) {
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
  };
  for (auto claim = static_cast<std::size_t>(Claim::two_leaders); claim < claim_count; ++claim)
    if (possible(static_cast<Claim>(claim))) moment.reach(static_cast<Claim>(claim), false);
  if (moment.node.promoted && moment.step.now > Duration(0)) moment.reach(Claim::promoted_then_crashed, true);
}

}  // namespace orrery::raft
