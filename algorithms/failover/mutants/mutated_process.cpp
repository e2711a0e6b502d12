// The seeded bugs that break no single rule. A wrapper changes what a correct process receives, remembers or emits.
#include <algorithm>
#include <utility>

#include "algorithms/failover/mutants/mutants.hpp"
#include "algorithms/failover/protocol/controller.hpp"
#include "algorithms/failover/protocol/log_monitor.hpp"
#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/failover/protocol/records.hpp"

namespace orrery::failover {
namespace {

/// Collects the effects of a handler, so that they can be changed before they reach the real context.
class HeldEffects final : private Picker {
 public:
  explicit HeldEffects(Context& real)
      : context(real.self(), {real.now(), real.wall()}, *this, effects, appended_),
        real_(real),
        appended_(real.appended()) {}

  template <class M>
  static const M* sent(const Effect& effect) {
    const auto* send = std::get_if<Send>(&effect);
    return send == nullptr ? nullptr : send->message.as<M>();
  }
  template <class M>
  void drop() {
    std::erase_if(effects, sent<M>);
  }
  template <class M, class Change>
  void change(const Change& apply) {
    for (Effect& effect : effects)
      if (const M* message = sent<M>(effect)) apply(std::get<Send>(effect), *message);
  }
  void release() {
    for (const Effect& effect : effects) {
      if (const auto* send = std::get_if<Send>(&effect)) real_.send_after(send->to, send->message, send->after);
      if (const auto* set = std::get_if<SetTimer>(&effect))
        set->work ? real_.work(set->timer, set->after) : real_.set_timer(set->timer, set->after);
      if (const auto* cancel = std::get_if<CancelTimer>(&effect)) real_.cancel_timer(cancel->timer);
      if (const auto* append = std::get_if<Append>(&effect)) real_.append(append->record);
      if (std::holds_alternative<Sync>(effect)) real_.sync();
      if (const auto* observe = std::get_if<Observe>(&effect)) real_.observe_message(observe->fact);
      if (const auto* halt = std::get_if<Halt>(&effect)) real_.halt(halt->reason);
    }
  }

  Effects effects;
  Context context;

 private:
  std::uint32_t pick(const Site& site, std::uint32_t count) override { return real_.pick(site, count); }
  Duration pick_duration(const Site& site, DurationRange range) override { return real_.pick(site, range); }
  Duration pick_duration(const Site& site, const Spread& spread) override { return real_.pick(site, spread); }
  std::uint32_t boot_number() override { return real_.boot_number(); }

  Context& real_;
  Lsn appended_;
};

/// Turns the rejection of a retried write into its cached result.
void answer_from_cache(const Node& node, HeldEffects& held) {
  const auto last = std::find_if(held.effects.rbegin(), held.effects.rend(), [](const Effect& effect) {
    return HeldEffects::sent<Answer>(effect) != nullptr || HeldEffects::sent<Outgoing>(effect) != nullptr;
  });
  if (last == held.effects.rend()) return;
  Message& message = std::get<Send>(*last).message;
  const auto* outgoing = message.as<Outgoing>();
  const Answer answer = *(outgoing != nullptr ? outgoing->answer : message).as<Answer>();
  const kv::Session* session = node.state.machine.sessions.find(answer.session);
  if (answer.status != AnswerStatus::not_primary || session == nullptr || session->serial != answer.serial) return;
  const Message done =
      Message::of(Answer{answer.session, answer.serial, AnswerStatus::done, session->result, no_node, answer.epoch});
  const Acknowledged fact{node.face().shard, answer.epoch, node.last_index(), held.context.self()};
  if (outgoing != nullptr) {
    message = Message::of(Outgoing{outgoing->to, fact.shard, fact.epoch, fact.index, done});
    return;
  }
  message = done;
  held.effects.insert(last.base() - 1, Observe{Message::of(fact)});
}

class MutatedProcess final : public Process {
 public:
  MutatedProcess(std::unique_ptr<Process> correct, Mutants<Mutant> mutants)
      : inner_(std::move(correct)), mutants_(mutants) {}

  void on_start(Context& context, const Durable& durable) override {
    Durable read = durable;
    for (JournalRecord& record : read.records)
      if (on(Mutant::epoch_forgotten) && record.content.as<EpochSeen>() != nullptr)
        record.content = Message::of(EpochSeen{});
    HeldEffects held(context);
    inner_->on_start(held.context, read);
    if (auto* controller = with<Controller>(Mutant::port_forgotten)) controller->state.ports.clear();
    if (auto* monitor = with<Monitor>(Mutant::vote_forgotten))
      for (ShardView& view : monitor->state.shards) {
        view.promised = view.config.epoch;
        view.voted_for = no_node;
      }
    finish(held);
  }
  void on_message(Context& context, NodeId from, const Message& message) override {
    const auto* reply = message.as<ShipReply>();
    if (const auto* node = with<Node>(Mutant::newer_epoch_ignored))
      if (reply != nullptr && reply->epoch > node->state.epoch) return;
    HeldEffects held(context);
    deliver(held, from, message);
    if (on(Mutant::failback_unready) && message.as<HandOver>() != nullptr) held.drop<Ship>();
    finish(held, message.as<kv::Request>() != nullptr);
  }
  void on_timer(Context& context, TimerId timer) override {
    HeldEffects held(context);
    inner_->on_timer(held.context, timer);
    if (with<Node>(Mutant::one_round_shipped) != nullptr && timer == Node::ship_timer)
      std::erase_if(held.effects, [](const Effect& effect) { return std::holds_alternative<SetTimer>(effect); });
    finish(held, timer == Node::service_timer);
  }
  void on_durable(Context& context, Lsn upto) override {
    HeldEffects held(context);
    inner_->on_durable(held.context, upto);
    finish(held);
  }

  bool show(FaceBox& face) const override { return inner_->show(face); }
  [[nodiscard]] std::unique_ptr<Process> clone() const override {
    return std::make_unique<MutatedProcess>(inner_->clone(), mutants_);
  }
  bool digest(DigestSink& sink) const override { return inner_->digest(sink); }
  bool visit_with(Visitor& visitor) const override { return inner_->visit_with(visitor); }
  [[nodiscard]] const void* tag() const override { return &tag_of<MutatedProcess>; }
  [[nodiscard]] const Process* core() const override { return inner_.get(); }

 private:
  [[nodiscard]] bool on(Mutant mutant) const { return mutants_.on(mutant); }
  /// The process, if it is a P and the mutant is on.
  template <class P>
  [[nodiscard]] P* with(Mutant mutant) {
    return on(mutant) && inner_->tag() == &tag_of<P> ? static_cast<P*>(inner_.get()) : nullptr;
  }

  void deliver(HeldEffects& held, NodeId from, Message message) {
    if (const auto* vote = message.as<Vote>(); vote != nullptr && on(Mutant::refusal_counted))
      message = Message::of(Vote{vote->shard, vote->epoch, true, vote->promised, vote->config});
    auto* const node = message.as<Ship>() != nullptr ? with<Node>(Mutant::cut_not_undone) : nullptr;
    auto keys = node != nullptr ? std::optional(node->state.machine) : std::nullopt;
    const auto* controller = with<Controller>(Mutant::fence_reported_at_once);
    const auto works = controller != nullptr ? controller->state.works : std::vector<Work>();
    inner_->on_message(held.context, from, message);
    if (keys) {
      for (const Effect& effect : held.effects)
        if (const auto* append = std::get_if<Append>(&effect))
          if (const auto* logged = append->record.as<EntryLogged>();
              logged != nullptr && !logged->entry.request.empty())
            keys->apply(*logged->entry.request.as<kv::Request>());
      node->state.machine = *keys;
    }
    if (controller != nullptr && controller->state.works != works) {
      const FenceOrder& order = controller->state.works.back().order;
      held.effects.insert(held.effects.begin(),
                          Send{from, Message::of(FenceReport{order.of, order.epoch}), held.context.appended()});
    }
  }

  void finish(HeldEffects& held, bool served_request = false) {
    if (const auto* node = with<Node>(Mutant::repeats_answered_by_all); node != nullptr && served_request)
      answer_from_cache(*node, held);
    if (auto* node = with<Node>(Mutant::in_sync_shrunk_alone); node != nullptr && node->state.proposed) {
      node->state.config = *node->state.proposed;
      node->state.proposed.reset();
      node->on_durable(held.context, node->state.durable);  // commits what the new set has
      held.drop<Configure>();
    }
    if (const auto* node = with<Node>(Mutant::beat_tells_unsynced))
      held.change<NodeBeat>([&](Send& send, NodeBeat beat) {
        beat.last_index = node->last_index();
        send.message = Message::of(beat);
      });
    if (on(Mutant::confirms_before_disk))
      held.change<ShipReply>([](Send& send, const ShipReply& reply) { send.after = reply.ok ? Lsn{} : send.after; });
    if (on(Mutant::votes_before_disk)) held.change<Vote>([](Send& send, const Vote&) { send.after = {}; });
    if (on(Mutant::stale_route_kept)) held.drop<Announce>();
    held.release();
  }

  std::unique_ptr<Process> inner_;
  Mutants<Mutant> mutants_;
};

std::unique_ptr<Process> correct_process(const std::shared_ptr<const Config>& config, NodeId node) {
  if (config->is_node(node)) return std::make_unique<Node>(config, node);
  if (has(config->cast.monitors, node)) return make_monitor(config, node);
  if (has(config->cast.controllers, node)) return std::make_unique<Controller>(config);
  return nullptr;
}

}  // namespace

std::unique_ptr<Process> make_process(const std::shared_ptr<const Config>& config, NodeId node) {
  std::unique_ptr<Process> process = correct_process(config, node);
  if (process == nullptr || config->mutants == 0) return process;
  return std::make_unique<MutatedProcess>(std::move(process), Mutants<Mutant>(config->mutants));
}

}  // namespace orrery::failover
