// The seeded bugs that override a rule. mutated_server.cpp has the others; mutants.cpp says where each was reported.
#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "algorithms/raft/protocol/rule_set.hpp"

namespace orrery::raft {
namespace {

template <class Rules>
class Mutated : public Rules {
 public:
  explicit Mutated(const Config& config) : mutants_(config.mutants) {}

 protected:
  using Correct = Rules;
  [[nodiscard]] bool on(Mutant mutant) const { return mutants_.on(mutant); }

 private:
  Mutants<Mutant, mutants_max> mutants_;
};

bool votes_in_newest_configuration(const State& state, NodeId self) {
  return state.membership->configurations.back().configuration.votes(self, state.replica);
}

struct MutatedElection final : Mutated<ElectionRules> {
  using Mutated::Mutated;

  void persist_term_and_vote(State& state, Context& context) const override {
    if (!on(Mutant::vote_not_durable)) Correct::persist_term_and_vote(state, context);
  }
  bool resets_timer_after(Role before, const Options& options) const override {
    if (on(Mutant::no_timer_after_leading) && before == Role::leader) return false;
    return Correct::resets_timer_after(before, options);
  }
  RequestVote vote_request(const Actions& candidate, bool is_transfer) const override {
    if (on(Mutant::candidate_appends)) candidate.append({candidate.state.term, EntryKind::noop, {}});
    RequestVote request = Correct::vote_request(candidate, is_transfer);
    if (on(Mutant::candidate_asks_ahead)) ++request.term;
    return request;
  }
  bool is_vote_available(const State& state, NodeId self, NodeId candidate) const override {
    if (on(Mutant::learner_refuses_vote) && !votes_in_newest_configuration(state, self)) return false;
    if (on(Mutant::leader_grants) && state.role != Role::follower) return true;
    return Correct::is_vote_available(state, self, candidate);
  }
  bool is_candidate_up_to_date(const Log& log, const RequestVote& request) const override {
    if (on(Mutant::longer_log_wins) && request.last_log_index > log.last_index()) return true;
    return on(Mutant::no_uptodate_check) || Correct::is_candidate_up_to_date(log, request);
  }
  bool counts_vote(const State& state, const RequestVoteReply& reply) const override {
    RequestVoteReply seen = reply;
    if (on(Mutant::stale_vote_count)) seen.term = std::max(seen.term, state.term);
    return Correct::counts_vote(state, seen);
  }
  void record_vote(State& state, const Config& config, NodeId voter) const override {
    if (on(Mutant::duplicate_vote_count))  // as with a counter, a duplicate counts as another server's vote
      while (state.votes.has(config.rank_of(voter)) && voter != state.voted_for)
        voter = config.servers[(config.rank_of(voter) + 1) % config.servers.size()];
    Correct::record_vote(state, config, voter);
  }
  bool has_won(const Voters& voters, ServerSet votes) const override {
    return Correct::has_won(on(Mutant::union_quorum) ? Voters{voters.all(), {}} : voters, votes);
  }
  void initialize_leader(State& state, const Config& config) const override {
    Correct::initialize_leader(state, config);
    const auto* const snapshot = state.snapshots->last.as<Snapshot>();
    if (on(Mutant::snapshot_loses_data) && snapshot != nullptr) state.machine = snapshot->machine;
  }
  Campaign campaign_for(const Options& options, bool is_transfer) const override {
    return Correct::campaign_for(options, is_transfer && !on(Mutant::transfer_blocked));
  }
  void begin_pre_vote(State& state) const override {
    const NodeId leader = state.leader;
    Correct::begin_pre_vote(state);
    if (on(Mutant::leader_id_kept)) state.leader = leader;
    if (on(Mutant::prevote_clears_vote)) state.voted_for = no_node;
  }
  bool defends_leader(const State& state, const Options& options, Monotonic now, NodeId candidate) const override {
    if (on(Mutant::prevote_despite_leader)) return state.role == Role::leader;
    if (on(Mutant::prevote_rejects_old_leader)) return is_leader_active(state, options, now);
    return Correct::defends_leader(state, options, now, candidate);
  }
  bool is_pre_candidate_up_to_date(const Log& log, const PreVote& request) const override {
    return on(Mutant::prevote_no_log_check) || Correct::is_pre_candidate_up_to_date(log, request);
  }
  bool counts_pre_vote(const State& state, const PreVoteReply& reply) const override {
    if (on(Mutant::stale_prevote_count) && state.role == Role::pre_candidate) return reply.vote_granted;
    if (on(Mutant::prevote_reply_as_vote) && state.role == Role::candidate)
      return reply.vote_granted && reply.term == state.term;
    return Correct::counts_pre_vote(state, reply);
  }
  bool is_leader_active(const State& state, const Options& options, Monotonic now) const override {
    return on(Mutant::leader_id_kept) ? state.leader != no_node : Correct::is_leader_active(state, options, now);
  }
  bool ignores_candidate(const State& state, const Options& options, Monotonic now,
                         const RequestVote& request) const override {
    return !on(Mutant::removed_server_disrupts) && Correct::ignores_candidate(state, options, now, request);
  }
  bool is_quorum_check_due(const State& state, const Options& options, Monotonic now) const override {
    return !on(Mutant::check_quorum_ignored) && Correct::is_quorum_check_due(state, options, now);
  }
  bool has_active_quorum(const Voters& voters, ServerSet answered, std::uint32_t leader) const override {
    return on(Mutant::quorum_without_itself) ? is_quorum(voters, answered)
                                             : Correct::has_active_quorum(voters, answered, leader);
  }
};

struct MutatedReplication final : Mutated<ReplicationRules> {
  using Mutated::Mutated;

  bool is_consistent(const Log& log, const AppendEntries& request) const override {
    return (on(Mutant::prev0_append) && request.prev_log_index == LogIndex{}) || Correct::is_consistent(log, request);
  }
  void store_entries(const Actions& follower, const AppendEntries& request) const override {
    const Log& log = follower.state.log;
    const LogIndex last_new = last_new_index(request);
    if (on(Mutant::truncate_on_stale_ae) && log.last_index() > request.prev_log_index)
      follower.truncate_from(request.prev_log_index + 1);
    std::vector<Entry> tail;
    if (on(Mutant::conflict_in_place) && log.last_index() > last_new)
      tail = Correct::batch_after(log, last_new, log.last_index() - last_new);
    Correct::store_entries(follower, request);
    if (log.last_index() == last_new)
      for (Entry& entry : tail) follower.append(std::move(entry));
    if (on(Mutant::tail_cut_without_conflict) && last_new >= follower.state.commit_index && last_new < log.last_index())
      follower.truncate_from(last_new + 1);
  }
  LogIndex durable_after_truncation(LogIndex durable, LogIndex first_deleted) const override {
    return on(Mutant::async_ack_aba) ? durable : Correct::durable_after_truncation(durable, first_deleted);
  }
  LogIndex committed_by(const Log& log, const AppendEntries& request) const override {
    return on(Mutant::commit_past_verified) ? std::min(request.leader_commit, log.last_index())
                                            : Correct::committed_by(log, request);
  }
  void commit_and_apply(const Actions& follower, const AppendEntries& request) const override {
    const LogIndex committed = committed_by(follower.state.log, request);
    const bool is_applied = committed <= follower.state.applied_index;
    if (on(Mutant::commit_regress)) follower.state.commit_index = committed;
    Correct::commit_and_apply(follower, request);
    if (on(Mutant::apply_before_commit) && is_applied) follower.apply_committed();
  }
  LogIndex last_index_to_apply(const State& state) const override {
    return on(Mutant::apply_before_commit) ? state.log.last_index() : Correct::last_index_to_apply(state);
  }
  LogIndex index_to_acknowledge(const Log& log, const AppendEntries& request) const override {
    return on(Mutant::ack_too_much) ? log.last_index() : Correct::index_to_acknowledge(log, request);
  }
  ServerSet heartbeat_receivers(const Membership& membership) const override {
    return on(Mutant::learners_get_no_heartbeat) ? membership.voters.all() : Correct::heartbeat_receivers(membership);
  }
  std::vector<Entry> batch_after(const Log& log, LogIndex prev, std::uint64_t count) const override {
    std::vector<Entry> entries = Correct::batch_after(log, prev, count);
    if (on(Mutant::gap_in_batch) && count > 0 && prev + count < log.last_index())
      entries.back() = log.at(prev + count + 1).entry;
    return entries;
  }
  LogIndex next_match_index(LogIndex match, LogIndex acknowledged) const override {
    return on(Mutant::match_index_regress) ? acknowledged : Correct::next_match_index(match, acknowledged);
  }
  LogIndex match_index_of_new_replica(LogIndex match) const override {
    return on(Mutant::match_index_survives_wipe) ? match : Correct::match_index_of_new_replica(match);
  }
  bool is_stale_rejection(const Progress& progress, LogIndex match, LogIndex rejected) const override {
    return !on(Mutant::next_index_unclamped) && Correct::is_stale_rejection(progress, match, rejected);
  }
  LogIndex next_index_after_rejection(LogIndex match, LogIndex hint) const override {
    return on(Mutant::next_index_unclamped) ? hint : Correct::next_index_after_rejection(match, hint);
  }
  LogIndex own_match_index(const State& state) const override {
    return on(Mutant::ack_before_durable) ? state.log.last_index() : Correct::own_match_index(state);
  }
  bool may_commit(const State& state, LogIndex index) const override {
    if (on(Mutant::commit_loop_breaks) && !Correct::may_commit(state, state.commit_index + 1)) return false;
    return on(Mutant::commit_old_term) || Correct::may_commit(state, index);
  }
};

struct MutatedStorage final : Mutated<StorageRules> {
  using Mutated::Mutated;

  bool recover(const Actions& server, const Durable& durable, const JournalCut& cut) const override {
    if (on(Mutant::torn_tail_halts)) return server.replay(durable, cut.usable) && !cut.torn;
    return Correct::recover(server, durable, cut);
  }
  ReplicaId identity_for_empty_disk(std::uint64_t boot_id) const override {
    return on(Mutant::lost_disk_votes) ? founding_replica : Correct::identity_for_empty_disk(boot_id);
  }
  std::uint64_t recovered_size(const Options& options, const Entry& entry) const override {
    return on(Mutant::sizes_forgotten) ? 0 : Correct::recovered_size(options, entry);
  }
  Snapshot take_snapshot(const State& state) const override {
    Snapshot snapshot = Correct::take_snapshot(state);
    if (on(Mutant::uncommitted_config_in_snapshot)) snapshot.configuration = state.membership->configurations.back();
    if (on(Mutant::snapshot_without_sessions)) snapshot.machine.sessions = {};
    return snapshot;
  }
  bool is_obsolete(const State& state, const InstallSnapshot& request) const override {
    return !on(Mutant::stale_snapshot_installed) && Correct::is_obsolete(state, request);
  }
  bool is_next_chunk(std::uint64_t received, std::uint64_t offset) const override {
    return on(Mutant::piece_taken_twice) ? offset <= received : Correct::is_next_chunk(received, offset);
  }
  bool answers_last_chunk(const Progress& progress, const InstallSnapshotReply& reply) const override {
    return on(Mutant::chunk_storm) || Correct::answers_last_chunk(progress, reply);
  }
  Term term_after(const InstallSnapshot& request) const override {
    return on(Mutant::term_from_snapshot) ? request.last_term : Correct::term_after(request);
  }
  bool keeps_later_entries(const Log& log, const InstallSnapshot& request) const override {
    return on(Mutant::conflicting_suffix_kept) ? request.last_index <= log.last_index()
                                               : Correct::keeps_later_entries(log, request);
  }
};

struct MutatedMembership final : Mutated<MembershipRules> {
  using Mutated::Mutated;

  void roll_back(Membership& membership, Context& context, LogIndex first_deleted) const override {
    if (!on(Mutant::config_not_rolled_back)) Correct::roll_back(membership, context, first_deleted);
  }
  bool is_eligible(const State& state, NodeId self) const override {
    return on(Mutant::premature_retirement) ? votes_in_newest_configuration(state, self)
                                            : Correct::is_eligible(state, self);
  }
  bool is_last_change_committed(const State& state) const override {
    const ConfigurationAt& newest = state.membership->configurations.back();
    if (on(Mutant::joint_never_left) && newest.configuration.joint() && newest.index < state.term_begins) return false;
    return on(Mutant::two_pending) || Correct::is_last_change_committed(state);
  }
  bool has_committed_in_term(const State& state) const override {
    return on(Mutant::change_before_noop) || Correct::has_committed_in_term(state);
  }
  bool has_caught_up(const Duties& duties, const Options& options, Monotonic now, NodeId learner) const override {
    return on(Mutant::promoted_at_once) || Correct::has_caught_up(duties, options, now, learner);
  }
  bool may_transfer_to(const Voters& voters, std::uint32_t rank) const override {
    return on(Mutant::learner_campaigns) || Correct::may_transfer_to(voters, rank);
  }
  bool is_ready_to_take_over(const State& state, std::uint32_t rank) const override {
    return on(Mutant::transfer_to_who_lags) || Correct::is_ready_to_take_over(state, rank);
  }
  bool is_transfer_overdue(const Duties& duties, Monotonic now) const override {
    return !on(Mutant::transfer_never_ends) && Correct::is_transfer_overdue(duties, now);
  }
};

struct MutatedClients final : Mutated<ClientRules> {
  using Mutated::Mutated;

  bool was_applied(const kv::Session& session, const kv::Request& request) const override {
    return !on(Mutant::duplicate_apply) && Correct::was_applied(session, request);
  }
  bool is_pending(const State& state, const kv::Request& request) const override {
    return !on(Mutant::retry_storm) && !on(Mutant::duplicate_apply) && Correct::is_pending(state, request);
  }
  kv::Machine::Mode apply_mode() const override {
    return on(Mutant::duplicate_apply) ? kv::Machine::Mode::repeatedly : Correct::apply_mode();
  }
  bool repeats_reply(const kv::Session& session, const kv::Request& request) const override {
    if (on(Mutant::retry_not_answered)) return false;
    return on(Mutant::old_request_answered) || Correct::repeats_reply(session, request);
  }
  void abandon_leader_duties(const Actions& leader) const override {
    Correct::abandon_leader_duties(leader);
    if (!on(Mutant::fail_reported_but_committed)) return;
    const State& state = leader.state;
    for (LogIndex index = state.commit_index + 1; index <= state.log.last_index(); ++index)
      if (const auto* const request = state.log.at(index).entry.command.as<kv::Request>())
        leader.answer({request->session, request->serial}, kv::Status::rejected);
  }
  Reads read_method(Role role, const Options& options) const override {
    if (on(Mutant::read_without_quorum) && role == Role::leader && options.reads == Reads::log) return Reads::local;
    return Correct::read_method(role, options);
  }
  LogIndex read_index(const State& state) const override {
    return on(Mutant::readindex_before_noop) ? state.commit_index : Correct::read_index(state);
  }
  bool applies_to(const ReadIndexReply& reply, const PendingRead& read) const override {
    return on(Mutant::read_index_for_all) || Correct::applies_to(reply, read);
  }
  bool needs_next_round(const State& state) const override {
    return !on(Mutant::next_round_forgotten) && Correct::needs_next_round(state);
  }
  Monotonic lease_start(Monotonic sent, Monotonic answered) const override {
    return on(Mutant::lease_from_receive) ? answered : Correct::lease_start(sent, answered);
  }
  bool has_lease(const Duties& duties, Duration election_timeout, Ratio drift_bound, Monotonic now) const override {
    if (on(Mutant::lease_from_receive)) return duties.confirmed > 0 && now - duties.lease_from < election_timeout;
    return Correct::has_lease(duties, election_timeout, drift_bound, now);
  }
};

bool has_any_mutant(const Config& config) {
  for (std::size_t i = 0; i < mutants_max; ++i)
    if (config.mutants.on(static_cast<Mutant>(i))) return true;
  return false;
}

}  // namespace

std::shared_ptr<const RuleSet> rules_for(const Config& config) {
  static const auto correct = std::make_shared<const RuleSet>();
  if (!has_any_mutant(config)) return correct;
  return std::make_shared<const RuleSet>(
      RuleSet{std::make_unique<MutatedElection>(config), std::make_unique<MutatedReplication>(config),
              std::make_unique<MutatedStorage>(config), std::make_unique<MutatedMembership>(config),
              std::make_unique<MutatedClients>(config)});
}

}  // namespace orrery::raft
