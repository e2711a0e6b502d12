// A handler runs with a context of its own. Its effects are then passed on, except where a mutant drops or alters one.
#include "algorithms/raft/mutants/mutated_server.hpp"

#include <algorithm>
#include <array>
#include <utility>
#include <variant>

#include "algorithms/raft/commands.hpp"
#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/actions.hpp"

namespace orrery::raft {
namespace {

constexpr std::array filtering_mutants{Mutant::ack_before_durable,
                                       Mutant::candidate_waits_forever,
                                       Mutant::catch_up_never_ends,
                                       Mutant::checkquorum_livelock,
                                       Mutant::empty_retry,
                                       Mutant::heartbeat_storm,
                                       Mutant::leader_keeps_election_timer,
                                       Mutant::leader_removes_itself_early,
                                       Mutant::leader_replaces_retried,
                                       Mutant::learner_campaigns,
                                       Mutant::no_timer_reset_on_grant,
                                       Mutant::prevote_low_term_ignored,
                                       Mutant::prevote_resets_contact,
                                       Mutant::prevote_term_not_learnt,
                                       Mutant::proposed_term_regress,
                                       Mutant::refusal_restarts_timer,
                                       Mutant::reply_term_inverted,
                                       Mutant::resend_storm,
                                       Mutant::retry_extends_transfer,
                                       Mutant::snapshot_boundary_ae,
                                       Mutant::stale_snapshot_image};

/// Filters the effects of one event, and passes its random choices through.
class EffectFilter final : public Picker {
 public:
  EffectFilter(Server& server, Context& context) : server_(server), context_(context) {}

  template <class Handler>
  void run(const Handler& handler) {
    Effects effects;
    Lsn appended = context_.appended();
    Context inner(context_.self(), {context_.now(), context_.wall()}, *this, effects, appended);
    const Message image = state_.snapshots->image;
    handler(inner);
    if (on(Mutant::stale_snapshot_image) && !image.empty()) state_.snapshots.write().image = image;
    for (const Effect& effect : effects) {
      std::visit([this](const auto& each) { this->pass(each); }, effect);
      if (is_leaving_ && std::holds_alternative<Sync>(effect)) {
        Actions{server_, context_}.step_down(state_.term);
        return context_.halt("it is no longer a member");
      }
      previous_ = std::get_if<Observe>(&effect);
    }
  }

  using Picker::pick_duration;
  std::uint32_t pick(const Site& site, std::uint32_t count) override { return context_.pick(site, count); }
  Duration pick_duration(const Site& site, DurationRange range) override { return context_.pick(site, range); }

 private:
  [[nodiscard]] bool on(Mutant mutant) const { return server_.config().mutants.on(mutant); }
  template <class Fact>
  [[nodiscard]] bool follows() const {
    return previous_ != nullptr && previous_->fact.as<Fact>() != nullptr;
  }
  [[nodiscard]] bool withholds_snapshot(NodeId follower) const {
    return on(Mutant::snapshot_boundary_ae) && state_.role == Role::leader &&
           state_.progress[server_.config().rank_of(follower)].next_index == state_.log.base_index;
  }
  [[nodiscard]] bool resets_timer_with(const Message& reply) const {
    if (const auto* vote = reply.as<RequestVoteReply>())
      return on(Mutant::refusal_restarts_timer) && !vote->vote_granted && state_.role != Role::leader;
    const auto* pre_vote = reply.as<PreVoteReply>();
    return on(Mutant::prevote_resets_contact) && pre_vote != nullptr && pre_vote->vote_granted;
  }

  void pass(const Send& send) {
    if (resets_timer_with(send.message)) context_.set_timer(Server::election_timer, state_.election_timeout);
    const auto* reply = send.message.as<AppendEntriesReply>();
    if (on(Mutant::ack_before_durable) && reply != nullptr && reply->success)
      return context_.send_now(send.to, send.message);
    const auto* request = send.message.as<AppendEntries>();
    if (on(Mutant::empty_retry) && request != nullptr && follows<ConflictBackup>()) {
      AppendEntries empty = *request;
      empty.entries.clear();
      return context_.send_now(send.to, std::move(empty));
    }
    if (const auto* chunk = send.message.as<InstallSnapshot>(); chunk != nullptr && withholds_snapshot(send.to)) {
      state_.progress[server_.config().rank_of(send.to)].mode = Progress::Mode::probe;
      return context_.send_now(
          send.to, AppendEntries{chunk->term, chunk->leader, state_.log.base_index - 1, {}, {}, {}, chunk->round});
    }
    context_.send_after(send.to, send.message, send.after);
  }
  void pass(const SetTimer& set) {
    if (on(Mutant::candidate_waits_forever) && follows<BecameCandidate>()) return;
    if (on(Mutant::no_timer_reset_on_grant) && follows<VoteGranted>()) return;
    context_.set_timer(set.timer, set.after);
  }
  void pass(const CancelTimer& cancel) {
    if (!on(Mutant::leader_keeps_election_timer) || !follows<BecameLeader>()) context_.cancel_timer(cancel.timer);
  }
  void pass(const Append& append) {
    context_.append(append.record);
    const auto* record = append.record.as<EntryAppended>();
    is_leaving_ = on(Mutant::leader_removes_itself_early) && state_.role == Role::leader && record != nullptr &&
                  record->entry.kind == EntryKind::configuration &&
                  !server_.configuration().votes(context_.self(), state_.replica);
  }
  void pass(const Observe& observe) {
    const auto* sent = observe.fact.as<SnapshotSent>();
    if (sent == nullptr || !withholds_snapshot(sent->to)) context_.observe_message(observe.fact);
  }
  void pass(const Sync&) { context_.sync(); }
  void pass(const Checkpoint& checkpoint) { context_.checkpoint(checkpoint.state, checkpoint.upto); }
  static void pass(const auto&) { ensure_failed("a running server has no other effects", "EffectFilter"); }

  Server& server_;
  State& state_ = server_.state;
  Context& context_;
  const Observe* previous_ = nullptr;  // null if the previous effect was no fact
  bool is_leaving_ = false;
};

void delete_uncommitted_copy(const Actions& server, const kv::Request& request) {
  State& state = server.state;
  const kv::Session* const session = state.machine.sessions.find(request.session);
  const bool was_applied = session != nullptr && request.serial <= session->serial;
  if (state.role != Role::leader || state.duties->transferee != no_node || was_applied) return;
  for (LogIndex index = state.commit_index + 1; index <= state.log.last_index(); ++index) {
    const auto* const logged = state.log.at(index).entry.command.as<kv::Request>();
    if (logged == nullptr || *logged != request) continue;
    server.truncate_from(index);
    for (Progress& progress : state.progress) progress.next_index = std::min(progress.next_index, index);
  }
}

void forget_entries_in_flight(State& state, std::uint32_t rank, const AppendEntriesReply& acknowledgment) {
  Progress& progress = state.progress[rank];
  if (progress.mode == Progress::Mode::replicate)
    progress.next_index = std::max(state.match_index[rank], acknowledgment.match_index) + 1;
}

class MutatedServer final : public Process {
 public:
  MutatedServer(std::shared_ptr<const Config> config, NodeId self) : server_(std::move(config), self) {}

  void on_message(Context& context, NodeId from, const Message& message) override {
    const Actions server{server_, context};
    if (const auto* entries = message.as<AppendEntries>(); entries != nullptr && on(Mutant::proposed_term_regress))
      if (entries->term < server.state.term && server.state.role != Role::leader) server.step_down(entries->term);
    const auto* const request = message.as<kv::Request>();
    if (request != nullptr && on(Mutant::leader_replaces_retried)) delete_uncommitted_copy(server, *request);
    if (request != nullptr && on(Mutant::retry_extends_transfer) &&
        request->command.as<TransferLeadership>() != nullptr)
      server.state.duties.write().transfer_until = context.now() + server_.config().options.election_timeout.max;
    const auto* const reply = message.as<AppendEntriesReply>();
    const bool is_acknowledgment =
        reply != nullptr && reply->success && reply->term == server.state.term && server.state.role == Role::leader;
    if (is_acknowledgment && on(Mutant::resend_storm))
      forget_entries_in_flight(server.state, server_.config().rank_of(from), *reply);
    if (is_acknowledgment && on(Mutant::heartbeat_storm)) server_.on_timer(context, Server::heartbeat_timer);
    if (on(Mutant::catch_up_never_ends)) server.state.duties.write().joining = no_node;
    if (ignores(message)) return;
    EffectFilter(server_, context).run([&](Context& inner) { server_.on_message(inner, from, message); });
  }
  void on_timer(Context& context, TimerId timer) override {
    EffectFilter(server_, context).run([&](Context& inner) {
      if (on(Mutant::learner_campaigns) && timer == Server::election_timer) return Actions{server_, inner}.campaign();
      server_.on_timer(inner, timer);
    });
  }
  void on_durable(Context& context, Lsn upto) override {
    EffectFilter(server_, context).run([&](Context& inner) { server_.on_durable(inner, upto); });
  }

  void on_start(Context& context, const Durable& durable) override { server_.on_start(context, durable); }
  bool show(FaceBox& face) const override { return server_.show(face); }
  [[nodiscard]] std::unique_ptr<Process> clone() const override { return std::make_unique<MutatedServer>(*this); }
  bool digest(DigestSink& sink) const override { return server_.digest(sink); }
  bool visit_with(Visitor& visitor) const override { return server_.visit_with(visitor); }
  [[nodiscard]] const void* tag() const override { return &Process::tag_of<MutatedServer>; }
  [[nodiscard]] const Process* core() const override { return &server_; }

 private:
  [[nodiscard]] bool on(Mutant mutant) const { return server_.config().mutants.on(mutant); }

  [[nodiscard]] bool ignores(const Message& message) const {
    const Term term = server_.state.term;
    if (const auto* request = message.as<AppendEntries>())
      return on(Mutant::checkquorum_livelock) && request->term < term;
    if (const auto* request = message.as<PreVote>())
      return on(Mutant::prevote_low_term_ignored) && request->term <= term;
    if (const auto* reply = message.as<PreVoteReply>())
      return on(Mutant::prevote_term_not_learnt) && !reply->vote_granted;
    const auto is_newer = [term](const auto* reply) { return reply != nullptr && reply->term > term; };
    return on(Mutant::reply_term_inverted) &&
           (is_newer(message.as<RequestVoteReply>()) || is_newer(message.as<AppendEntriesReply>()) ||
            is_newer(message.as<InstallSnapshotReply>()));
  }

  Server server_;
};

}  // namespace

std::unique_ptr<Process> make_server(std::shared_ptr<const Config> config, NodeId self) {
  if (std::ranges::any_of(filtering_mutants, [&](Mutant each) { return config->mutants.on(each); }))
    return std::make_unique<MutatedServer>(std::move(config), self);
  return std::make_unique<Server>(std::move(config), self);
}

bool runs_server(const Process& process) {
  return process.as<Server>() == &process || process.as<MutatedServer>() == &process;
}

}  // namespace orrery::raft
