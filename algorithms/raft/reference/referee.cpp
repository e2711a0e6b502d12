// Checks one step: the reference model handles the event, each actual effect is compared with the model in order, and
// then any expected effects that are missing are reported. The server's observable state must be the model's too.
#include "algorithms/raft/reference/referee.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/conformance/field_text.hpp"
#include "algorithms/kv/client.hpp"
#include "algorithms/raft/claims.hpp"
#include "algorithms/raft/mutants/mutated_server.hpp"
#include "algorithms/raft/reference/referee_fields.hpp"
#include "algorithms/raft/reference/referee_state.hpp"
#include "algorithms/raft/reference/reference_leader.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

namespace {

std::size_t mark_of(Rule rule) { return claim_count + static_cast<std::size_t>(rule); }

std::string evidence_of(const Step& step, const char* objection, const Message* done, const Message* owed) {
  std::string text = fmt::format("{} {}", step.world.name(step.node), objection);
  if (done != nullptr) text += ": " + conformance::text_of(*done, step.world);
  if (owed != nullptr && !owed->empty()) text += "; expected " + conformance::text_of(*owed, step.world);
  return text + "; on " + conformance::cause_text(step);
}

/// For a message that the model determines completely: its rule, and the evidence text if it is not sent as expected.
Ruling about(const Message& message) {
  if (message.as<AppendEntriesReply>() != nullptr)
    return {Rule::acknowledges_what_it_has, "does not send the AppendEntries reply that Raft requires for its log"};
  if (message.as<kv::Reply>() != nullptr)
    return {Rule::requests_are_served, "does not reject or redirect a request as expected"};
  if (message.as<InstallSnapshotReply>() != nullptr)
    return {Rule::snapshots_travel_whole, "does not reply to a snapshot chunk as expected"};
  if (message.as<RequestVoteReply>() != nullptr)
    return {Rule::votes_as_due, "does not reply to a RequestVote as expected"};
  if (message.as<PreVoteReply>() != nullptr) return {Rule::prevotes_as_due, "does not reply to a PreVote as expected"};
  return {Rule::stands_when_due, "does not request votes as expected"};
}

template <class M>
const M* sent_in(const Step& step) {
  for (const Effect& effect : step.effects)
    if (const auto* send = std::get_if<Send>(&effect); send != nullptr && send->message.as<M>() != nullptr)
      return send->message.as<M>();
  return nullptr;
}

}  // namespace

class Referee::Review {
 public:
  Review(Referee& referee, const Step& step, Followed& node, Verdicts& verdicts)
      : referee_(referee), step_(step), node_(node), server_(node.server), verdicts_(verdicts) {
    occasion_.now = step.now;
    occasion_.commit = server_.commit;
    occasion_.round = server_.office.round;
  }

  void start(const Config& config);
  void take_event();
  void take_effects(const State& state);

 private:
  [[nodiscard]] bool leads() const { return server_.role == reference::Role::leader; }
  [[nodiscard]] const reference::History& history() const { return *referee_.history_; }

  /// If its disk lost synced writes, or it was the last leader and delayed a commit, it may know more than the model.
  [[nodiscard]] bool may_know_more() const {
    return node_.in_doubt || (!leads() && server_.commit < server_.committable);
  }

  /// Records the ruling, and returns whether the action is allowed.
  bool rule(Ruling ruling, const Message* done = nullptr, const Message* owed = nullptr) {
    if (ruling.objection != nullptr) [[unlikely]] {
      object(ruling, done, owed);
      return false;
    }
    ++verdicts_.marks()[mark_of(ruling.rule)].checks;
    return true;
  }
  void object(Ruling ruling, const Message* done, const Message* owed);

  void take_message(const Message& message);
  void take_disks_answer();
  void note_leader(Term term) {
    if (term != server_.term) return;
    node_.heard_at = step_.now;
    node_.owes_lease = true;
  }
  [[nodiscard]] bool was_just_now() const {
    return !node_.hasty && step_.now - node_.heard_at < server_.options().election_timeout.min / 2;
  }
  [[nodiscard]] bool must_hear_leader() const;
  [[nodiscard]] bool may_hear_leader() const;
  [[nodiscard]] bool hears_leader(const PreVote& question);
  void take(const Send& send);
  void take_due(const Send& send);
  void take(const Append& append);
  void take(const Checkpoint& checkpoint);
  void take(const SetTimer& set);
  void take(const CancelTimer& cancel);
  void settle_duty();
  void settle_choices();
  void report_departure(const StateDifference& difference);

  Referee& referee_;
  const Step& step_;
  Followed& node_;
  reference::Server& server_;
  Verdicts& verdicts_;
  reference::Duty duty_;  // expectations are cleared as they are met
  reference::Occasion occasion_;
  const AppendEntries* allowed_ = nullptr;  // the last one checked: it may go to several followers
  std::uint64_t canvassed_ = 0;             // a bit per server index
  Lsn synced_{};
  bool wrote_ = false;
  bool restarted_ = false;
  bool elected_ = false;
};

void Referee::Review::object(Ruling ruling, const Message* done, const Message* owed) {
  if (!std::exchange(referee_.follows_, false)) return;
  verdicts_.check(mark_of(ruling.rule), may_know_more(), step_.node,
                  [&] { return evidence_of(step_, ruling.objection, done, owed); });
}

// The event -----------------------------------------------------------------------------------------------------------

void Referee::Review::start(const Config& config) {
  const Lsn kept = step_.world.truly_durable(step_.node);
  if (server_.config == nullptr && kept == Lsn{1}) node_.journal.append(Message::of(ReplicaBegun{founding_replica}));
  Followed fresh;
  fresh.journal = node_.journal;
  fresh.hasty = node_.hasty;
  fresh.first_read = node_.first_read;
  fresh.heard_at = step_.now;
  node_ = fresh;
  server_.config = &config;
  server_.self = step_.node;
  server_.counts_late = referee_.armed(static_cast<std::size_t>(Rare::late_commit));
  server_.skips = referee_.armed(static_cast<std::size_t>(Rare::skipped_heartbeat));
  Configuration founders;
  for (const NodeId each : config.founders()) founders.members.push_back({each, founding_replica, true});
  std::sort(founders.members.begin(), founders.members.end(),
            [](const Member& a, const Member& b) { return a.server < b.server; });
  server_.configurations.write().push_back({{}, std::move(founders)});
  referee_.follows_ = node_.journal.keep(kept) && node_.journal.replay(server_);
  node_.written = {server_.term, server_.vote};
  node_.owes_lease = server_.term > Term{};
  node_.halted = !step_.effects.empty() && std::holds_alternative<Halt>(step_.effects.back());
  duty_.restarts_timer = true;
}

inline void Referee::Review::take_event() {
  const bool led = leads();
  const Term term = server_.term;
  if (step_.message != nullptr) {
    take_message(*step_.message);
  } else if (step_.kind == EventKind::durable) {
    take_disks_answer();
  } else if (step_.kind == EventKind::timer) {
    const bool on_time = step_.now + server_.options().heartbeat / 10 >= node_.due;
    node_.hasty = node_.hasty || !on_time;
    node_.election_timer = node_.heartbeat_timer = false;
    if (led)
      reference::on_heartbeat(server_, on_time, occasion_);
    else
      reference::on_election_timeout(server_, duty_);
  }
  if (led) {
    node_.heard_at = step_.now;
    node_.owes_lease = false;
  }
  if (!leads()) return;
  elected_ = !led || server_.term != term;
  while (history().last_index() < std::min(server_.committable, server_.last_index()) &&
         history().last_index() >= server_.base)
    referee_.history_.write().extend(server_.at(history().last_index() + 1).entry, server_.options().sessions_max);
}

inline void Referee::Review::take_message(const Message& message) {
  using reference::on;
  const NodeId from = step_.from;
  if (const auto* entries = message.as<AppendEntries>()) {
    on(server_, *entries, duty_);
    occasion_.applies = server_.commit > occasion_.commit;
    note_leader(entries->term);
  } else if (const auto* acknowledgement = message.as<AppendEntriesReply>()) {
    on(server_, from, *acknowledgement, occasion_, duty_);
  } else if (const auto* request = message.as<kv::Request>()) {
    on(server_, *request, occasion_, duty_);
  } else if (const auto* read = message.as<ReadIndex>()) {
    on(server_, from, *read, occasion_);
  } else if (const auto* index = message.as<ReadIndexReply>()) {
    on(server_, *index, occasion_);
  } else if (const auto* piece = message.as<InstallSnapshot>()) {
    on(server_, *piece, duty_);
    note_leader(piece->term);
  } else if (const auto* receipt = message.as<InstallSnapshotReply>()) {
    on(server_, from, *receipt, occasion_, duty_);
  } else if (const auto* candidacy = message.as<RequestVote>()) {
    on(server_, *candidacy, must_hear_leader() || (may_hear_leader() && sent_in<RequestVoteReply>(step_) == nullptr),
       duty_);
  } else if (const auto* vote = message.as<RequestVoteReply>()) {
    on(server_, from, *vote, duty_);
  } else if (const auto* question = message.as<PreVote>()) {
    on(server_, *question, hears_leader(*question), duty_);
  } else if (const auto* pre_vote = message.as<PreVoteReply>()) {
    on(server_, from, *pre_vote, duty_);
  } else if (const auto* order = message.as<TimeoutNow>()) {
    on(server_, *order, duty_);
  }
}

inline void Referee::Review::take_disks_answer() {
  SeenJournal& journal = node_.journal;
  const Lsn durable = step_.world.truly_durable(step_.node);
  node_.in_doubt = durable == journal.durable();
  if (node_.in_doubt ? !journal.may_answer_again() : durable < journal.durable() || durable > journal.appended()) {
    referee_.follows_ = false;
    return;
  }
  if (!node_.in_doubt) journal.on_durable(durable);
  if (!journal.writes_checkpoint()) server_.installing = false;
  if (node_.written_at <= durable) reference::on_ballot_durable(server_, duty_);
  if (leads()) reference::on_durable(server_, durable);
}

/// §6.4.1: leases rest on clocks that do not jump.
bool Referee::Review::must_hear_leader() const {
  return leads() || (server_.options().reads == Reads::lease && node_.owes_lease && was_just_now());
}

/// The server's clock is not known here, so within wide bounds its behavior decides whether it still hears its leader.
bool Referee::Review::may_hear_leader() const {
  const Options& options = server_.options();
  return (server_.leader != no_node || options.reads == Reads::lease) &&
         step_.now - node_.heard_at <= 2 * options.election_timeout.max;
}

/// A clock jump can make a server forget a leader that it has just heard from, but not three times in a row.
bool Referee::Review::hears_leader(const PreVote& question) {
  const auto* reply = sent_in<PreVoteReply>(step_);
  const bool refuses = reply != nullptr && !reply->vote_granted;
  const bool has_just_spoken = server_.leader != no_node && server_.leader != question.candidate && was_just_now();
  if (has_just_spoken && refuses) node_.forgot = 0;
  if (has_just_spoken && !refuses && std::exchange(node_.forgot_at, node_.heard_at) != node_.heard_at) ++node_.forgot;
  return must_hear_leader() || (may_hear_leader() && refuses) || (has_just_spoken && node_.forgot >= 3);
}

// Its effects ---------------------------------------------------------------------------------------------------------

inline void Referee::Review::take_effects(const State& state) {
  // A wrong belief about what is replicated is the cause of the effects that follow from it.
  if (leads())
    if (const auto difference = difference_in_replication(state, server_, elected_, step_)) [[unlikely]]
      report_departure(*difference);
  for (const Effect& effect : step_.effects) {
    if (!referee_.follows_) return;
    switch (effect.index()) {
      case effect_index<Send>:
        take(*std::get_if<Send>(&effect));
        break;
      case effect_index<Append>:
        take(*std::get_if<Append>(&effect));
        break;
      case effect_index<Checkpoint>:
        take(*std::get_if<Checkpoint>(&effect));
        break;
      case effect_index<SetTimer>:
        take(*std::get_if<SetTimer>(&effect));
        break;
      case effect_index<CancelTimer>:
        take(*std::get_if<CancelTimer>(&effect));
        break;
      case effect_index<Sync>:
        synced_ = std::get_if<Sync>(&effect)->upto;
        break;
      case effect_index<Halt>:
        rule({Rule::starts_from_its_journal, "halts after startup"});
        break;
      default:
        break;
    }
  }
  if (referee_.follows_) settle_duty();
  const Face& face = *step_.after.get<Face>();
  const bool matches = matches_model(face, server_);
  if (!matches) [[unlikely]]
    report_departure(difference_from_model(face, server_, elected_, step_.world));
  if (may_load_snapshot(step_)) [[unlikely]]
    if (const auto difference = difference_from_snapshot(state, server_, step_)) report_departure(*difference);
  if (referee_.follows_) settle_choices();
  if (!referee_.follows_ || !matches) return;
  const ExpectedFields expected{server_, history(), occasion_, node_.journal.durable(), node_.written_at, elected_};
  if (const auto difference = difference_in_fields(state, expected, step_, verdicts_.marks().subspan(claim_count)))
    report_departure(*difference);
}

inline void Referee::Review::take(const Send& send) {
  const Message& message = send.message;
  if (const auto* entries = message.as<AppendEntries>()) {
    const bool known = entries == allowed_ && send.to != server_.self && server_.member(send.to) != nullptr;
    if (!known && !(rule(reference::may_send(server_, send.to, *entries), &message) &&
                    rule(reference::may_tell_commit(server_, entries->leader_commit), &message)))
      return;
    allowed_ = entries;
    rule(reference::may_feed(server_, send.to, *entries, step_.now), &message);
  } else if (const auto* reply = message.as<kv::Reply>();
             reply != nullptr && (reply->status == kv::Status::ok || duty_.answer.empty())) {
    rule(reference::may_send(server_, send.to, *reply, occasion_, history()), &message);
  } else if (const auto* question = message.as<ReadIndex>()) {
    const bool first = node_.last_read == 0;
    const bool is_new = first ? question->read != node_.first_read : question->read > node_.last_read;
    if (first) node_.first_read = question->read;
    node_.last_read = question->read;
    rule(allowed_if(is_new, Rule::reads_are_confirmed, "reuses the id of another read in a ReadIndex request"),
         &message);
    rule(reference::may_send(server_, send.to, *question, occasion_), &message);
  } else if (const auto* index = message.as<ReadIndexReply>()) {
    rule(reference::may_send(server_, send.to, *index), &message);
  } else if (const auto* piece = message.as<InstallSnapshot>()) {
    rule(reference::may_send(server_, send.to, *piece, step_.now), &message);
  } else if (const auto* order = message.as<TimeoutNow>()) {
    rule(reference::may_send(server_, send.to, *order), &message);
  } else {
    take_due(send);
  }
}

inline void Referee::Review::take_due(const Send& send) {
  const Message& message = send.message;
  const Ruling wrong = about(message);
  if (wrong.rule == Rule::stands_when_due) {
    if (duty_.canvass.empty()) {
      rule({wrong.rule,
            "starts an election although it is not a voter, or without a timeout, a current pre-vote quorum or a "
            "TimeoutNow"},
           &message);
      return;
    }
    rule(allowed_if(message == duty_.canvass, wrong.rule, wrong.objection), &message, &duty_.canvass);
    canvassed_ |= std::uint64_t{1} << server_.config->rank_of(send.to) % 64U;
  } else {
    const auto* reply = message.as<kv::Reply>();
    const NodeId asker = reply != nullptr ? reply->session.client : step_.from;
    rule(allowed_if(send.to == asker && message == duty_.answer, wrong.rule, wrong.objection), &message, &duty_.answer);
    duty_.answer = {};
    occasion_.served = true;
  }
  const bool promises = wrong.rule != Rule::requests_are_served && wrong.rule != Rule::prevotes_as_due &&
                        message.as<PreVote>() == nullptr;
  if (!promises) return;
  rule(allowed_if(std::max(send.after, node_.journal.durable()) >= node_.journal.appended(), Rule::waits_for_its_disk,
                  "sends a message before its writes are on disk"),
       &message);
  synced_ = std::max(synced_, send.after);
}

inline void Referee::Review::take(const Append& append) {
  const Message& record = append.record;
  node_.journal.append(record);
  wrote_ = true;
  if (const auto* appended = record.as<EntryAppended>()) {
    const LogIndex index = appended->index;
    const bool is_due = index == duty_.stores && index <= server_.last_index();
    const Rule concerned =
        server_.role == reference::Role::follower ? Rule::stores_what_it_is_sent : Rule::leads_when_elected;
    Ruling ruling = allowed_if(
        is_due && server_.at(index).entry == appended->entry, concerned,
        concerned == Rule::leads_when_elected
            ? "appends the first entry of its term without being elected by a quorum, or that entry is not a no-op"
            : "writes an entry that its leader did not send for that index");
    if (duty_.cuts > LogIndex{})
      ruling = {Rule::cuts_only_conflicts, "does not truncate its log at a conflicting entry"};
    else if (leads() && !elected_ && index == server_.last_index() + 1)
      ruling = reference::may_append(server_, appended->entry, occasion_);
    if (!rule(ruling, &record)) return;
    server_.log.write(index - server_.base - 1).lsn = append.lsn;
    if (is_due) duty_.stores = index == server_.last_index() ? LogIndex{reference::never} : index + 1;
  } else if (const auto* ballot = record.as<Ballot>()) {
    node_.written = *ballot;
    node_.written_at = append.lsn;
  } else if (const auto* truncated = record.as<LogTruncated>()) {
    rule(allowed_if(truncated->from == std::exchange(duty_.cuts, {}), Rule::cuts_only_conflicts,
                    "truncates its log at an entry that does not conflict with its leader's"),
         &record);
  } else {
    const auto* begun = record.as<ReplicaBegun>();
    const bool is_new = begun != nullptr && server_.replica == ReplicaId{} && begun->replica > founding_replica;
    if (rule(
            allowed_if(is_new, Rule::starts_from_its_journal,
                       "writes an unexpected record: only a server with an empty disk may take a new replica identity"),
            &record))
      server_.replica = begun->replica;  // NOLINT(*.NonNullParamChecker)
  }
}

void Referee::Review::take(const Checkpoint& checkpoint) {
  const auto* saved = checkpoint.state.as<SavedSnapshot>();
  const Snapshot* snapshot = saved == nullptr ? nullptr : saved->snapshot.as<Snapshot>();
  const bool is_own =
      snapshot != nullptr && saved->replica == server_.replica && saved->ballot == Ballot{server_.term, server_.vote};
  if (!rule(allowed_if(is_own, Rule::snapshots_its_state,
                       "saves a snapshot without its replica identity, term and vote")))
    return;
  node_.journal.write(checkpoint);
  const InstallSnapshot* piece = std::exchange(duty_.installs, nullptr);
  if (piece == nullptr) {
    if (step_.message != nullptr && step_.message->as<InstallSnapshot>() != nullptr)
      rule({Rule::snapshots_travel_whole, "installs a snapshot that is incomplete or older than its commit index"});
    else
      rule(reference::may_save(server_, saved->snapshot, checkpoint.upto, history()));  // NOLINT(*.NonNullParamChecker)
    return;
  }
  const auto* sent = referee_.servers_[step_.from.value]->server.snapshot.as<Snapshot>();
  // NOLINTNEXTLINE(*.CallAndMessage)
  const bool is_that = snapshot->last_index == piece->last_index && snapshot->last_term == piece->last_term &&
                       (sent == nullptr || sent->last_index != piece->last_index || *sent == *snapshot);
  if (!rule(allowed_if(is_that, Rule::snapshots_travel_whole,
                       "installs a different snapshot from the one that it was sent")))
    return;
  const Lsn replaced = server_.installing ? node_.journal.appended() : server_.at(piece->last_index).lsn;
  rule(allowed_if(
      checkpoint.upto == replaced, Rule::cuts_only_conflicts,
      server_.installing ? "keeps entries that conflict with a snapshot" : "discards entries that follow a snapshot"));
  reference::compact(server_, saved->snapshot, 0);
}

inline void Referee::Review::take(const SetTimer& set) {
  const Options& options = server_.options();
  node_.due = step_.now + set.after;
  if (set.timer == Server::heartbeat_timer) {
    node_.heartbeat_timer = true;
    if (!leads())
      rule({Rule::leads_when_elected, "becomes leader without the votes of a quorum in its term"});
    else
      rule(allowed_if(set.after == options.heartbeat && (occasion_.heartbeat || elected_), Rule::keeps_its_timers,
                      "sets its heartbeat timer to something other than one interval after the last heartbeat"));
    return;
  }
  node_.election_timer = restarted_ = true;
  const bool early = referee_.armed(static_cast<std::size_t>(Rare::early_election)) && options.reads != Reads::lease;
  const Duration least = early ? options.election_timeout.min / 8 : options.election_timeout.min;
  rule(allowed_if(set.after >= least && set.after <= options.election_timeout.max, Rule::keeps_its_timers,
                  "sets its election timer to a value outside the election timeout range"));
}

void Referee::Review::take(const CancelTimer& cancel) {
  if (cancel.timer == Server::election_timer) {
    node_.election_timer = false;
    return;
  }
  node_.heartbeat_timer = false;
  if (leads() && !elected_) rule(reference::may_step_down(server_, occasion_, duty_));
}

// What is left --------------------------------------------------------------------------------------------------------

inline void Referee::Review::settle_duty() {
  const Ballot due{server_.term, server_.vote};
  if (node_.written != due) {
    const Message written = Message::of(node_.written);
    const Message owed = Message::of(due);
    rule({Rule::writes_term_and_vote, "has the wrong term or vote in its write-ahead log"}, &written, &owed);
  } else if (wrote_) {
    rule({Rule::writes_term_and_vote});
  }
  if (server_.replica == ReplicaId{})
    rule({Rule::starts_from_its_journal, "starts on an empty disk without taking a new replica identity"});
  if (duty_.cuts > LogIndex{}) rule({Rule::cuts_only_conflicts, "does not truncate its log at a conflicting entry"});
  if (duty_.stores.value != reference::never)
    rule(elected_ ? Ruling{Rule::leads_when_elected, "is elected but does not begin its term with a no-op"}
                  : Ruling{Rule::stores_what_it_is_sent,
                           "does not write to its log all the entries that it received and did not yet have"});
  if (duty_.installs != nullptr)
    rule({Rule::snapshots_travel_whole, "does not install a snapshot that it has received completely"});
  if (!duty_.answer.empty()) rule(about(duty_.answer), nullptr, &duty_.answer);
  if (!duty_.canvass.empty()) {
    std::uint64_t voters = 0;
    for (const Member& each : server_.members())
      if ((each.voter || each.outgoing) && each.server != server_.self)
        voters |= std::uint64_t{1} << server_.config->rank_of(each.server) % 64U;
    rule(
        allowed_if(canvassed_ == voters, Rule::stands_when_due, "does not request votes from exactly the other voters"),
        nullptr, &duty_.canvass);
  }
  if (wrote_ && server_.role >= reference::Role::candidate)
    rule(
        allowed_if(synced_ == node_.journal.appended(), Rule::waits_for_its_disk, "does not sync what it has written"));
  if (node_.heartbeat_timer != leads() || node_.election_timer == leads())
    rule({Rule::keeps_its_timers,
          leads() ? "is the leader, so its heartbeat timer should be running and its election timer stopped"
                  : "is not the leader, so its election timer should be running and its heartbeat timer stopped"});
  if (restarted_ != duty_.restarts_timer && !leads())
    rule({Rule::keeps_its_timers,
          restarted_ ? "resets its election timer without a reason" : "does not reset its election timer"});
}

inline void Referee::Review::settle_choices() {
  if (!server_.reads.empty()) rule(reference::owes_reads(server_, occasion_));
  if (occasion_.request != nullptr) rule(reference::owes_service(server_, occasion_, history()));
  if (!leads()) return;
  if (occasion_.peer != no_node || occasion_.heartbeat || occasion_.request != nullptr)
    rule(reference::owes_followers(server_, occasion_));
  if (server_.commit > occasion_.commit && server_.commit <= history().last_index())
    rule(reference::owes_answers(server_, occasion_, history()));
  if (occasion_.acknowledges) rule(reference::owes_members(server_, occasion_));
}

/// The model goes on unless a violation ends the run, so that the other rules are still checked.
void Referee::Review::report_departure(const StateDifference& difference) {
  if (!may_know_more() && !verdicts_.marks()[mark_of(difference.rule)].ignored)
    object({difference.rule, difference.how.c_str()}, nullptr, nullptr);
}

// The referee ---------------------------------------------------------------------------------------------------------

void Referee::judge(const Step& step, const Server* server, Verdicts& verdicts) {
  if (server == nullptr) return judge_client(step, verdicts);
  if (step.kind == EventKind::start) [[unlikely]] {
    follows_ = runs_server(step.process) && server->config().machine.as<kv::Store>() != nullptr;
    server_count_ = server->config().servers.size();
    servers_.resize(step.world.node_count());
    if (!follows_) return;
  }
  Followed& node = servers_[step.node.value].write();
  if (step.kind == EventKind::fault) [[unlikely]] {
    if (std::exchange(node.halted, false))
      verdicts.check(mark_of(Rule::starts_from_its_journal), step.world.parted(step.node, step.node), step.node,
                     [] { return std::string("halts at startup although its disk is not damaged"); });
    return;
  }
  if (step.kind != EventKind::start && step.inputs.appended != node.journal.appended()) [[unlikely]] {
    follows_ = false;  // the disk was wiped
    return;
  }
  Review review(*this, step, node, verdicts);
  if (step.kind == EventKind::start) [[unlikely]] {
    node.journal.on_restart(server->state.applied_index);
    review.start(server->config());
    if (node.halted) return;
    ++verdicts.marks()[mark_of(Rule::starts_from_its_journal)].checks;
  } else {
    review.take_event();
  }
  review.take_effects(server->state);
}

void Referee::judge_client(const Step& step, Verdicts& verdicts) {
  if (step.process.as<kv::Client>() == nullptr || step.kind == EventKind::fault) return;
  std::vector<reference::Client>& clients = clients_.write();
  if (clients.size() <= step.node.value) clients.resize(step.node.value + 1);
  reference::Client& client = clients[step.node.value];
  if (step.kind == EventKind::start) return reference::on_start(client);
  reference::Deed deed;
  for (const Effect& effect : step.effects) {
    if (const auto* send = std::get_if<Send>(&effect)) deed.sent = send;
    if (const auto* finish = std::get_if<Finish>(&effect)) deed.finished = finish;
    deed.sets_timer = deed.sets_timer || std::holds_alternative<SetTimer>(effect);
  }
  if (deed.sent != nullptr) deed.request = deed.sent->message.as<kv::Request>();
  const kv::Reply* reply = step.message == nullptr ? nullptr : step.message->as<kv::Reply>();
  const bool strays = armed(rare_path_list.size() + static_cast<std::size_t>(kv::Rare::wrong_server));
  const Ruling ruling = reply != nullptr ? reference::on_reply(client, step.from, *reply, deed, server_count_, strays)
                        : step.kind == EventKind::arrival ? reference::on_operation(client, deed)
                                                          : reference::on_timer(client, deed, server_count_);
  follows_ = ruling.objection == nullptr;
  verdicts.check(mark_of(ruling.rule), follows_, step.node, [&] {
    return evidence_of(step, ruling.objection, deed.sent == nullptr ? nullptr : &deed.sent->message, nullptr);
  });
}

}  // namespace orrery::raft
