// The order is the same as in World: the handler runs, the sends that were waiting for now-durable records go out, and
// then the handler's effects are applied one by one.
#include "tools/real/host/hosted.hpp"

#include <algorithm>
#include <variant>

namespace orrery::host {

std::uint32_t Hosted::pick(const Site& site, std::uint32_t count) {
  const std::uint32_t answer = luck_.below(count);
  if (told_ != nullptr) told_->picks.push_back({site.id, answer});
  return answer;
}

void Hosted::take(sim::RealEvent& event, bool tells, const Operation* operation) {
  told_ = tells ? &event : nullptr;
  effects_.clear();
  if (event.kind == EventKind::start) appended_ = durable_ = event.upto + event.records.size();
  Context context(id_, {event.now, event.wall}, *this, effects_, appended_);
  run(event, context, operation);
  face_changed_ = process_->show(face_);
  if (tells) event.digest = sim::digest_of(effects_, face_);
  if (event.kind == EventKind::durable)
    for (const Send& held : std::exchange(held_, {})) send(held);
  for (const Effect& effect : effects_)
    if (!halted_) apply(effect, event.now);
  told_ = nullptr;
}

void Hosted::replace(std::unique_ptr<Process> process) {
  process_ = std::move(process);
  timers_.clear();
  held_.clear();
  checkpoint_ = {};
}

void Hosted::run(const sim::RealEvent& event, Context& context, const Operation* operation) {
  if (event.kind == EventKind::deliver) {
    process_->on_message(context, event.from, event.message);
  } else if (event.kind == EventKind::durable) {
    durable_ = std::max(durable_, event.upto);
    process_->on_durable(context, event.upto);
    if (event.checkpointed) process_->on_checkpoint(context, checkpoint_);
  } else if (event.kind == EventKind::timer) {
    cancel({event.timer});
    process_->on_timer(context, {event.timer});
  } else if (event.kind == EventKind::arrival) {
    ENSURE(operation != nullptr);
    process_->on_operation(context, *operation);
  } else {
    process_->on_start(context, sim::durable_of(event));
  }
}

void Hosted::apply(const Effect& effect, Monotonic now) {
  static_assert(std::variant_size_v<Effect> == 10, "each effect has its place below; AskAgain is only counted");
  if (const auto* sent = std::get_if<Send>(&effect)) {
    send(*sent);
  } else if (const auto* set = std::get_if<SetTimer>(&effect)) {
    cancel(set->timer);
    const Duration after =
        set->work ? set->after / 1000 * slowness_ + set->after % 1000 * slowness_ / 1000 : set->after;
    timers_.push_back({now + std::min(after, Monotonic::max() - now), set->timer});
  } else if (const auto* cancelled = std::get_if<CancelTimer>(&effect)) {
    cancel(cancelled->timer);
  } else if (const auto* appended = std::get_if<Append>(&effect)) {
    surroundings_.append(id_, appended->record);
  } else if (const auto* sync = std::get_if<Sync>(&effect)) {
    if (sync->upto > durable_) surroundings_.sync(id_, sync->upto);
  } else if (const auto* checkpoint = std::get_if<Checkpoint>(&effect)) {
    checkpoint_ = checkpoint->upto;
    surroundings_.checkpoint(id_, *checkpoint);
  } else if (const auto* observed = std::get_if<Observe>(&effect)) {
    surroundings_.observe(id_, observed->fact);
  } else if (const auto* finish = std::get_if<Finish>(&effect)) {
    surroundings_.finish(id_, *finish);
  } else if (const auto* halt = std::get_if<Halt>(&effect)) {
    halted_ = halt->reason;
  }
}

void Hosted::send(const Send& send) {
  if (send.after > durable_) {
    held_.push_back(send);
    return surroundings_.sync(id_, send.after);
  }
  const sim::Envelope envelope{id_, send.to, send.message};
  if (told_ != nullptr) told_->sent.push_back(envelope);
  surroundings_.transmit(envelope);
}

void Hosted::cancel(TimerId timer) {
  std::erase_if(timers_, [&](const Timer& each) { return each.id == timer; });
}

std::optional<Hosted::Timer> Hosted::first_timer() const {
  const auto first = std::ranges::min_element(timers_, {}, &Timer::due);
  return first == timers_.end() ? std::nullopt : std::optional(*first);
}

}  // namespace orrery::host
