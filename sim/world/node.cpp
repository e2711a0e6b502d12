#include "sim/world/node.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace orrery::sim {
namespace {

constexpr Site site_sync("disk.sync");

}  // namespace

// --- Booting and going down

void Node::start(Duration now, std::unique_ptr<Process> fresh) {
  process = Cloned<Process>(std::move(fresh));
  status = Status::up;
  timers.reset(id, ++boot);
  clock.boot(now);
  ++counts.journal_reads;
}

std::string Node::crash_disk(const PartContext& context, Lose lose) {
  const std::uint64_t at_risk = lose == Lose::unsynced || lose == Lose::torn ? disk.unsynced() : 0;
  std::uint32_t survivors = 0;
  if (at_risk > 0) {
    const std::uint32_t count = static_cast<std::uint32_t>(at_risk) + 1;
    survivors = context.choices.choose(site_survivors, {id.value, 0, context.now}, count);
    context.listener.on_choice(id, site_survivors, count, survivors);
  }
  std::string description(name_of(lose));
  // A user who makes a disk lie expects a loss, and should see where chance has prevented it.
  if (survivors > 0 && disk.told() > disk.durable())
    description += fmt::format(": the disk kept {} of {} unsynced records", survivors, at_risk);
  else if (survivors < at_risk)
    description += fmt::format(": the disk lost {} of {} unsynced records", at_risk - survivors, at_risk);
  disk.crash(lose, survivors);
  return description;
}

std::vector<Event> Node::go_down(Status new_status, std::string_view why) {
  status = new_status;
  halted_for = status == Status::halted ? why : std::string_view();
  timers.reset(id, ++boot);
  held.clear();
  pauses = 0;
  stalled_upto = {};
  blocked = false;
  disk.forget_answers();
  return std::exchange(parked, {});
}

// --- Events that cannot be handled now

void Node::defer(const PartContext& context, Event&& event) {
  if (event.kind == EventKind::durable && (blocked || !is_suspended())) {
    ++counts.syncs;
    disk.park_answer();
    stall_sync(context, {event.argument});
  } else {
    parked.push_back(std::move(event));
  }
}

void Node::pause(const PartContext& context, std::string_view why) {
  if (is_down()) return;
  ++pauses;
  if (status == Status::paused) return;
  status = Status::paused;
  if (machine != nullptr) machine->set_paused(true);
  context.listener.on_status(id, status, why);
}

void Node::resume(const PartContext& context) {
  if (status != Status::paused || --pauses > 0) return;
  if (!is_suspended()) wake_machine(context);
  if (machine != nullptr) machine->set_paused(false);
  status = Status::up;
  context.listener.on_status(id, status, "resume");
  requeue_parked(context);
}

/// Events that are due by now must follow the parked ones, so they are queued again as well. Under a scheduler some are
/// overdue, and would overtake the parked ones if they kept their time. The exception is the sync that a blocked
/// process has waited for.
void Node::requeue_parked(const PartContext& context) {
  const Duration now = context.now;
  std::vector<std::pair<Duration, EventId>> due;
  context.queue.for_each([&](Duration at, EventId event_id, const Event& event) {
    if (at > now || event.node != id || event.kind == EventKind::fault) return;
    if (blocked && event.kind == EventKind::durable) return;
    due.emplace_back(std::min(due_time(event, at).value_or(now), now), event_id);
  });
  std::sort(due.begin(), due.end());
  for (const auto& [at, event_id] : due) parked.push_back(context.queue.take(event_id).event);
  for (Event& event : std::exchange(parked, {})) {
    if (event.kind == EventKind::timer && timers.is_current(event)) timers.note_moved(event, now);
    context.queue.push(now, std::move(event));
  }
}

// --- Syncs

void Node::request_sync(const PartContext& context, Lsn upto) {
  if (upto <= disk.requested() && !disk.checkpoint_pending()) return;
  ++counts.syncs;
  disk.request(upto);
  if (disk.stalls > 0) return stall_sync(context, upto);
  if (disk.lying) return schedule_sync(context.queue, upto, context.now);
  Duration latency = sync.usual();
  if (!sync.is_fixed()) {
    const std::uint32_t repetition = context.choices.next_in_scope(site_sync.id, id.value, 0);
    latency = sync.at(context.choices.choose(site_sync, {id.value, 0, context.now, repetition}, full_range));
  }
  schedule_sync(context.queue, upto, context.now + slowed(latency));
}

/// The sync completes at `at`, or later: syncs complete in order.
void Node::schedule_sync(EventQueue& queue, Lsn upto, Duration at) {
  const NodeId liar = disk.lying ? id : no_node;
  queue.push(disk.expect_answer(at), {EventKind::durable, id, liar, boot, upto.value});
}

std::optional<Lsn> Node::complete_sync(const Event& event) {
  const bool is_honest = event.from == no_node;  // see schedule_sync()
  return disk.complete({event.argument}, is_honest);
}

/// The sync waits for the stall to end, and so does the process if its disk blocks.
void Node::stall_sync(const PartContext& context, Lsn upto) {
  stalled_upto = std::max(stalled_upto, upto);
  if (!disk.blocks || blocked) return;
  blocked = true;
  pause(context, "disk");
}

void Node::unstall_disk(const PartContext& context) {
  ENSURE(disk.stalls > 0);
  if (--disk.stalls > 0) return;
  if (stalled_upto != Lsn{}) schedule_sync(context.queue, std::exchange(stalled_upto, Lsn{}), context.now);
  if (!blocked) return;
  resume(context);
  blocked = false;
}

void Node::make_ideal(const PartContext& context) {
  while (disk.stalls > 0) unstall_disk(context);
  while (status == Status::paused) resume(context);
  slowness = normal_speed;
  erring = 0;
  sync = Spread::fixed(Duration(0));
}

// --- The clock

void Node::set_drift(const PartContext& context, std::int64_t ppm) {
  clock.set_drift(ppm, context.now);
  timers.retime(context, clock);
}

void Node::jump_monotonic(const PartContext& context, Duration by) {
  clock.jump_monotonic(by, context.now);
  timers.retime(context, clock);
}

void Node::jump_wall(const PartContext& context, Duration by) {
  clock.jump_wall(by);
  wake_machine(context);
}

// --- The machine

void Node::wake_machine(const PartContext& context) {
  if (machine != nullptr && !is_down()) timers.set(context, clock, NodeMachine::disk_answers, Duration(0));
}

void Node::set_terminated(const PartContext& context, bool terminated) {
  if (machine != nullptr) machine->set_terminated(terminated);
  wake_machine(context);
}

void Node::begin_disk_fault(const DiskFault& fault, Picker& picker) {
  if (machine == nullptr) return;
  using Kind = DiskFault::Kind;
  if (fault.kind == Kind::rot || fault.kind == Kind::lose || fault.kind == Kind::misdirect) disk.mark_damaged();
  machine->begin(fault, picker);
}

void Node::end_disk_fault(const PartContext& context, std::uint64_t key) {
  if (machine != nullptr) machine->end(key);
  wake_machine(context);
}

}  // namespace orrery::sim
