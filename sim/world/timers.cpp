#include "sim/world/timers.hpp"

#include "algorithms/process/ensure.hpp"

namespace orrery::sim {

void Timers::reset(NodeId node, std::uint32_t boot) {
  slots_.clear();
  node_ = node;
  boot_ = boot;
}

void Timers::set(const PartContext& context, const NodeClock& clock, TimerId timer, Duration after) {
  ENSURE(after >= Duration(0));
  auto slot = slots_.begin();
  while (slot != slots_.end() && slot->timer != timer) ++slot;
  if (slot == slots_.end()) slot = slots_.insert(slot, TimerSlot{timer});
  slot->armed = true;
  slot->set_in = context.event_number;
  slot->local = clock.reading(context.now) + after;
  slot->due = clock.true_time(slot->local, context.now);
  if (slot->due < slot->queued_at) enqueue(context.queue, *slot);
}

void Timers::cancel(TimerId timer) {
  for (TimerSlot& slot : slots_)
    if (slot.timer == timer) slot.armed = false;
}

void Timers::retime(const PartContext& context, const NodeClock& clock) {
  for (TimerSlot& slot : slots_) {
    if (!slot.armed) continue;
    const Duration due = clock.true_time(slot.local, context.now);
    if (due == context.now && slot.due < context.now) continue;  // still overdue: it keeps its place among the others
    slot.due = due;
    if (slot.due < slot.queued_at) enqueue(context.queue, slot);
  }
}

TimerId Timers::fire(const Event& entry) {
  TimerSlot& slot = slot_for(entry);
  slot.armed = false;
  slot.queued_at = Duration::max();
  return slot.timer;
}

void Timers::skip_first_entry(EventQueue& queue) {
  TimerSlot& slot = slot_for(queue.top());
  if (slot.armed) {
    slot.queued_at = slot.due;
    queue.postpone_top(slot.due);
  } else {
    slot.queued_at = Duration::max();
    queue.pop();
  }
}

void Timers::enqueue(EventQueue& queue, TimerSlot& slot) {
  if (slot.queued_at != Duration::max()) ++slot.stamp;
  slot.queued_at = slot.due;
  const auto index = static_cast<std::uint64_t>(&slot - slots_.data());
  queue.push(slot.due, {.kind = EventKind::timer, .node = node_, .boot = boot_, .argument = index << 32U | slot.stamp});
}

}  // namespace orrery::sim
