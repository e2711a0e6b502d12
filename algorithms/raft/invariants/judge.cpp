// Routes each event to the checkers. The order is roles, messages, effects, the log, commits, and liveness, so that the
// first invariant to be violated is the one closest to the cause.
#include "algorithms/raft/invariants/judge.hpp"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "algorithms/kv/client.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/precedence.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/flatten.hpp"
#include "algorithms/raft/invariants/appends.hpp"
#include "algorithms/raft/invariants/apply.hpp"
#include "algorithms/raft/invariants/commits.hpp"
#include "algorithms/raft/invariants/elections.hpp"
#include "algorithms/raft/invariants/leadership.hpp"
#include "algorithms/raft/invariants/liveness.hpp"
#include "algorithms/raft/invariants/logs.hpp"
#include "algorithms/raft/invariants/membership.hpp"
#include "algorithms/raft/invariants/operators.hpp"
#include "algorithms/raft/invariants/reachability.hpp"
#include "algorithms/raft/invariants/reads.hpp"
#include "algorithms/raft/invariants/replication.hpp"
#include "algorithms/raft/invariants/responses.hpp"
#include "algorithms/raft/invariants/restarts.hpp"
#include "algorithms/raft/invariants/votes.hpp"
#include "algorithms/raft/records.hpp"

namespace orrery::raft {

namespace {

/// The term of a message between servers. It is 0 for a client's message, and for a pre-vote, which only proposes one.
Term term_of(const Message& message) {
  if (const auto* append = message.as<AppendEntries>()) return append->term;
  if (const auto* append_reply = message.as<AppendEntriesReply>()) return append_reply->term;
  if (const auto* vote = message.as<RequestVote>()) return vote->term;
  if (const auto* vote_reply = message.as<RequestVoteReply>()) return vote_reply->term;
  if (const auto* pre_vote = message.as<PreVoteReply>(); pre_vote != nullptr && !pre_vote->vote_granted)
    return pre_vote->term;
  if (const auto* snapshot = message.as<InstallSnapshot>()) return snapshot->term;
  if (const auto* snapshot_reply = message.as<InstallSnapshotReply>()) return snapshot_reply->term;
  return {};
}

bool opens_session(const Step& step) {
  const auto* reply = step.message == nullptr ? nullptr : step.message->as<kv::Reply>();
  return reply != nullptr && reply->result.as<kv::SessionOpened>() != nullptr;
}

const Snapshot& snapshot_in(const Checkpoint& checkpoint) {
  return *checkpoint.state.as<SavedSnapshot>()->snapshot.as<Snapshot>();
}

/// All checkers as one value, which forks of a world share until their next event.
class Checkers {
 public:
  void configure(const Config& config) {
    liveness_.configure(config);
    ghost_.configurations.write().push_back({{}, founding_configuration(config.founders())});
    ghost_.in_logs.write().push_back({ghost_.configurations->front(), 0});
  }

  // Runs at almost every event, so the checkers are inlined into it, except on the paths marked `noinline`.
  ORRERY_FLATTEN void on_server_step(const Step& step, Verdicts& verdicts, const Config& config, const Server& server,
                                     const Face* after) {
    if (ghost_.nodes.empty()) [[unlikely]]
      ghost_.nodes.resize(step.world.node_count());
    NodeGhost& node = ghost_.nodes[step.node.value];
    // A follower's sync usually changes nothing that the invariants read.
    if (step.kind == EventKind::durable && !step.face_changed && step.effects.empty() && after->role != Role::leader &&
        node.started)
      return;
    const bool boots = step.kind == EventKind::start || !node.started;
    const Face* before = boots ? nullptr : step.before.get<Face>();
    const ServerEvent event{step, verdicts, config, server, before, *after, ghost_, node};

    // An invariant is checked again only if its inputs have changed.
    const bool changed = step.face_changed || before == nullptr;
    const auto differs = [&](const auto&... members) {
      return changed && (before == nullptr || ((before->*members != after->*members) || ...));
    };
    const bool moved = differs(&Face::role, &Face::term, &Face::leader);
    if (event.booted()) on_boot(event);
    const Term commit_term = node.commit_term;
    const Term last_term = node.last_term;
    const bool catching_up = liveness_.catching_up(step.node);

    if (moved || differs(&Face::voted_for)) on_role_change(event);
    if (step.kind == EventKind::deliver && step.message != nullptr) on_receive(event, *step.message);
    if (after->role == Role::leader || (before != nullptr && before->role == Role::leader))
      reads_.on_leader_event(event);
    if (after->role == Role::leader && leadership_.track_transfer(event)) operators_.restart(event);
    if (step.kind == EventKind::timer && after->role == Role::leader) replication_.on_heartbeat(event);
    const bool snapshot_deferred = on_effects(event);
    if (step.kind == EventKind::timer) on_timer(event);
    const bool log_changed =
        changed && (event.booted() || node.last_index != after->last_index || node.hash != after->log.hash);
    const bool rewritten = log_changed && on_log_change(event);
    if (moved || differs(&Face::commit_index, &Face::applied_index, &Face::last_index))
      commits_.check_commit_index(event);
    if (snapshot_deferred) check_snapshots(event);
    if (differs(&Face::applied_index)) applied_.on_applied(event);
    if (moved && before != nullptr && before->role != after->role) {
      if (before->role == Role::leader) ElectionChecker::check_step_down(event);
      if (after->role == Role::candidate || after->role == Role::pre_candidate) check_candidate_is_voter(event);
    }
    if (after->role == Role::leader) replication_.check_progress(event);

    const bool progressed = node.commit_term != commit_term || node.last_term != last_term ||
                            liveness_.catching_up(step.node) != catching_up;
    const bool affects_liveness =
        moved || differs(&Face::config) || progressed || rewritten || step.kind == EventKind::fault;
    if (affects_liveness) liveness_.check(event);
    if (affects_liveness || liveness_.needs_convergence_check(step.now)) liveness_.check_convergence(event);
  }

  void on_client_step(const Step& step, Verdicts& verdicts, const Config& config, const kv::Client& client) {
    if (opens_session(step)) responses_.on_session_opened(step.node, client.state.session);
    if (step.kind == EventKind::arrival) responses_.on_invoke(step.event, client, config, applied_);
    for (const Effect& effect : step.effects) {
      const auto* finish = std::get_if<Finish>(&effect);
      if (finish == nullptr) continue;
      if (finish->outcome == Outcome::unknown) verdicts.reach(Claim::outcome_unknown, true);
      if (finish->outcome == Outcome::ok) responses_.on_success(client, applied_);
      applied_.on_finish(step, verdicts, client, finish->outcome == Outcome::fail);
    }
  }

  [[nodiscard]] CitedEvidence obstacle(Claim claim, const Config& config, const WorldView& world) const {
    return liveness_.obstacle(claim, ghost_, config, world);
  }

  // Omits state that only reachability and liveness properties use, and state that duplicates a server's own as long as
  // no invariant is violated.
  void recall(const GhostNotes& notes, const Config& config) const {
    elections_.recall(notes, ghost_, config);
    votes_.recall(notes, ghost_);
    logs_.recall(notes);
    notes.add(GhostNotes::committed, ghost_.committed_hash(ghost_.committed_index()), responses_.answered());
    commits_.recall(notes);
    applied_.recall(notes);
    responses_.recall(notes);
  }

 private:
  [[gnu::noinline]] void on_boot(const ServerEvent& event) {
    elections_.on_boot(event);
    votes_.on_boot(event);
    leadership_.on_boot(event);
    operators_.on_boot(event);
    replication_.on_boot(event);
    logs_.on_boot(event);
    commits_.on_boot(event);
    liveness_.on_boot(event);
    reachability_.on_boot(event);
    appends_.on_boot(event);
    reads_.on_boot(event);
    restarts_.on_boot(event);
    if (event.is_new_replica()) event.node = {.replica = event.server.state.replica};
    event.node.started = true;
    event.node.commit_index = {};
    event.node.commit_term = {};
  }

  /// The role, the term, the leader or the vote has changed.
  [[gnu::noinline]] void on_role_change(const ServerEvent& event) {
    if (!event.booted()) ElectionChecker::check_transition(event);
    ReachabilityChecker::on_role_change(event);
    liveness_.on_role_change(event);
    const std::uint64_t stood = event.node.role_event;
    if (event.booted() || event.before->role != event.after.role || event.before->term != event.after.term ||
        event.before->voted_for != event.after.voted_for)
      event.node.role_event = event.step.event;
    event.node.role = event.after.role;
    event.node.term = event.after.term;
    event.node.leader = event.after.leader;
    if (event.after.role != Role::leader || event.stayed_leader()) return;
    elections_.on_elected(event, event.own(stood));
    leadership_.on_elected(event);
    operators_.restart(event);
    replication_.on_elected(event);
    appends_.on_elected(event);
    reads_.on_elected(event);
    commits_.check_new_leader(event);
    logs_.on_elected(event);
    ReachabilityChecker::on_elected(event);
  }

  void on_receive(const ServerEvent& event, const Message& message) {
    if (const auto* request = message.as<PreVote>()) return votes_.check_pre_vote(event, *request);
    if (const auto* request = message.as<RequestVote>()) {
      if (VoteChecker::may_ignore(event, *request)) return votes_.check_ignored(event, *request);
      return ElectionChecker::check_term_received(event, request->term);
    }
    if (const auto* order = message.as<TimeoutNow>()) return ElectionChecker::check_timeout_now(event, *order);
    if (const auto* request = message.as<kv::Request>()) {
      return leadership_.on_request(event, *request, applied_);
    }
    const Term term = term_of(message);
    if (term == Term{}) return;
    if (message.as<AppendEntries>() != nullptr || message.as<InstallSnapshot>() != nullptr) {
      if (term < event.after.term) ElectionChecker::check_reply_to_stale_leader(event, term);
      if (term == event.after.term) {
        votes_.on_leader_contact(event);
        reads_.on_leader_contact(event);
      }
    } else if (term == event.after.term && event.after.role == Role::leader) {
      leadership_.on_reply(event);
      if (replication_.on_reply(event)) appends_.on_replica_changed(event);
      if (operators_.is_open(event.step.node)) operators_.on_reply(event);
    }
    if (const auto* vote = message.as<RequestVoteReply>()) {
      votes_.on_vote_received(event, *vote);
      elections_.on_vote_received(event, *vote);
    }
    ElectionChecker::check_term_received(event, term);
  }

  /// Returns whether a snapshot can be checked only after this event's commits are recorded.
  bool on_effects(const ServerEvent& event) {
    bool deferred = false;
    for (const Effect& effect : event.step.effects) {
      if (const auto* send = std::get_if<Send>(&effect)) {
        on_send(event, *send);
      } else if (const auto* append = std::get_if<Append>(&effect)) {
        on_append(event, *append);
      } else if (const auto* checkpoint = std::get_if<Checkpoint>(&effect)) {
        const Snapshot& snapshot = snapshot_in(*checkpoint);
        if (const auto* request = event.received<InstallSnapshot>()) {
          CommitChecker::check_installed(event, *request, snapshot);
          restarts_.on_snapshot_installed(event, snapshot.last_index);
        }
        if (snapshot.last_index > event.ghost.committed_index())
          deferred = true;
        else
          CommitChecker::check_snapshot(event, snapshot);
      } else if (const auto* observe = std::get_if<Observe>(&effect)) {
        reachability_.on_fact(event, observe->fact);
      } else if (std::holds_alternative<Halt>(effect) && !event.booted() && event.after.role == Role::follower) {
        check_retirement(event, "stops");
      }
    }
    return deferred;
  }

  void on_send(const ServerEvent& event, const Send& send) {
    if (const Term term = term_of(send.message); term != Term{}) ElectionChecker::check_term_sent(event, term);
    if (const auto* append = send.message.as<AppendEntries>()) {
      if (send.to == event.step.from) ReplicationChecker::check_retry(event, *append);
      if (!append->entries.empty()) replication_.check_resend(event, send.to, *append);
      if (append->entries.size() > 1) ReplicationChecker::check_size(event, *append);
    } else if (const auto* append_reply = send.message.as<AppendEntriesReply>()) {
      if (append_reply->success) ReplicationChecker::check_acknowledgment(event, append_reply->match_index, send.after);
    } else if (const auto* vote_reply = send.message.as<RequestVoteReply>()) {
      if (!vote_reply->vote_granted) return votes_.check_denial(event, *vote_reply);
      VoteChecker::check_grant(event);
      votes_.on_vote_sent(event, vote_reply->term, send.to, send.after);
    } else if (const auto* vote = send.message.as<RequestVote>()) {
      votes_.on_vote_sent(event, vote->term, event.step.node, send.after);
      VoteChecker::check_candidacy(event, *vote);
    } else if (const auto* installed = send.message.as<InstallSnapshotReply>()) {
      if (installed->installed)
        ReplicationChecker::check_snapshot_acknowledgment(event, installed->last_index, send.after);
    } else if (const auto* reply = send.message.as<kv::Reply>()) {
      if (reply->status == kv::Status::ok) responses_.on_response(event, *reply, applied_, reads_);
      appends_.on_answer(event, send.to);
    } else if (const auto* chunk = send.message.as<InstallSnapshot>()) {
      replication_.check_resend(event, send.to, *chunk);
    } else if (send.message.as<TimeoutNow>() != nullptr) {
      reads_.on_timeout_now_sent(event);
    }
  }

  void on_append(const ServerEvent& event, const Append& append) {
    reachability_.on_append(event, append.lsn);
    restarts_.on_append(event, append.lsn);
    if (const auto* ballot = append.record.as<Ballot>()) votes_.on_ballot_written(event, *ballot, append.lsn);
    const auto* record = append.record.as<EntryAppended>();
    if (record != nullptr && event.after.role == Role::leader) appends_.on_append(event, *record);
    if (record == nullptr || record->entry.kind != EntryKind::configuration) return;
    const Log& log = event.log();
    if (record->index >= log.base_index && record->index <= log.last_index())
      ghost_.learn_configuration(record->index, *record->entry.command.as<Configuration>(), log.hash_at(record->index),
                                 event.now());
    if (event.after.role != Role::leader || event.forced()) return;
    check_membership_change(event, record->index);
    leadership_.reset_quorum_timeout(event);
    operators_.restart(event);
  }

  [[gnu::noinline]] void on_timer(const ServerEvent& event) {
    if (event.stayed_leader()) {
      leadership_.on_heartbeat(event);
      return operators_.on_heartbeat(event);
    }
    if (event.booted() || event.before->role != Role::follower || event.after.role != Role::follower) return;
    if (event.sets_election_timer()) check_retirement(event, "does not start an election");
  }

  /// Returns whether entries were lost or replaced.
  bool on_log_change(const ServerEvent& event) {
    liveness_.on_log_change(event);
    const bool rewritten = logs_.on_log_change(event);
    if (rewritten && !event.booted()) event.reach(Claim::entry_overwritten, true);
    if (ghost_.in_logs->size() > 1) check_configuration_in_use(event);
    commits_.on_log_change(event, rewritten);
    return rewritten;
  }

  static void check_snapshots(const ServerEvent& event) {
    for (const Effect& effect : event.step.effects)
      if (const auto* checkpoint = std::get_if<Checkpoint>(&effect))
        CommitChecker::check_snapshot(event, snapshot_in(*checkpoint));
  }

  Ghost ghost_;
  ElectionChecker elections_;
  VoteChecker votes_;
  LeadershipChecker leadership_;
  OperatorChecker operators_;
  ReplicationChecker replication_;
  AppendChecker appends_;
  ReadChecker reads_;
  RestartChecker restarts_;
  LogChecker logs_;
  CommitChecker commits_;
  ApplyChecker applied_;
  ResponseChecker responses_;
  LivenessChecker liveness_;
  ReachabilityChecker reachability_;
};

class RaftJudge final : public LivenessCitingJudge {
 public:
  RaftJudge(std::shared_ptr<const Config> config, Referee referee)
      : config_(std::move(config)),
        claims_(referee.follows() ? claims_and_rules() : claim_infos()),
        referee_(std::move(referee)) {
    checkers_.write().configure(*config_);
  }

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return claims_; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<RaftJudge>(*this); }
  [[nodiscard]] bool concerns(const Step& step) const override {
    return step.after.get<Face>() != nullptr || referee_.follows() || changes_operation(step);
  }

  [[nodiscard]] DeadlineTerms deadline_terms(std::size_t claim, const ScenarioDelays& delays) const override {
    return liveness_terms(static_cast<Claim>(claim), config_->options, delays);
  }

  void judge(const Step& step, Verdicts& verdicts) override {
    const bool was_violated = verdicts.broken().has_value();
    const Face* after = step.after.get<Face>();
    const Server* server = step.process.as<Server>();
    if (after != nullptr && server != nullptr)
      checkers_.write().on_server_step(step, verdicts, *config_, *server, after);
    else if (const auto* client = changes_operation(step) ? step.process.as<kv::Client>() : nullptr)
      checkers_.write().on_client_step(step, verdicts, *config_, *client);
    if (!referee_.follows()) return;
    if (verdicts.broken() && !was_violated) [[unlikely]]
      return look_for_cause(step, server, verdicts);
    referee_.judge(step, server, verdicts);
  }

  [[nodiscard]] CitedEvidence obstacle(std::size_t claim, const WorldView& world) const override {
    return checkers_->obstacle(static_cast<Claim>(claim), *config_, world);
  }

  bool recall(Remembered& memory) const override {
    const GhostNotes notes{memory};
    checkers_->recall(notes, *config_);
    notes.add(GhostNotes::reference, referee_.follows());  // the model's servers duplicate the real ones
    return true;
  }

 private:
  /// Whether a client's operation begins, ends or moves to a new session.
  static bool changes_operation(const Step& step) {
    if (step.kind == EventKind::arrival || opens_session(step)) return true;
    return std::any_of(step.effects.begin(), step.effects.end(),
                       [](const Effect& effect) { return std::holds_alternative<Finish>(effect); });
  }

  /// Runs the reference model in an event that has already violated an invariant.
  void look_for_cause(const Step& step, const Server* server, Verdicts& verdicts) {
    Verdicts rules({verdicts.marks().begin(), verdicts.marks().end()});
    referee_.judge(step, server, rules);
    const auto& first = verdicts.broken();
    const auto& later = rules.broken();
    if (first && later && takes_precedence(claims_[later->claim], claims_[first->claim]))
      verdicts = std::move(rules);
    else
      std::ranges::copy(rules.marks(), verdicts.marks().begin());
  }

  std::shared_ptr<const Config> config_;
  std::span<const ClaimInfo> claims_;  // includes the reference model's rules if the model was on at the start
  Cow<Checkers> checkers_;
  Referee referee_;
};

}  // namespace

std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config, Referee referee) {
  return std::make_unique<RaftJudge>(std::move(config), std::move(referee));
}

std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config) {
  return make_judge(std::move(config), Referee());
}

}  // namespace orrery::raft
