// effect_of() says what a kind of fault does to the world: its start, its end, and when it has an effect. What the
// machine or the file system of an unmodified binary receives in addition follows from its row in
// sim/plan/fault_kinds.cpp.
#include "sim/faults/fault_effects.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "sim/faults/message_faults.hpp"
#include "sim/faults/syscall_traps.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/plan/syscall_trigger.hpp"

namespace orrery::sim {
namespace {

constexpr Site site_ppm("fault.ppm");
constexpr Site site_by("fault.by");
constexpr Site site_record("fault.record");
constexpr Site site_machine("fault.machine");

/// Where the start of one unit of a fault (one target node, or all targets) keeps what its end needs to undo it.
std::uint64_t& handle_of(const Injection& fault) {
  fault.instance.handles.resize(fault.instance.units());
  return fault.instance.handles[fault.unit];
}

bool is_reapplied(const Injection& fault) { return fault.instance.states[fault.unit] == FaultInstance::Unit::active; }

/// If the node has restarted since the fault began, its state is no longer this fault's to undo.
bool is_same_boot(const Injection& fault) { return fault.world.node(fault.node).boot == handle_of(fault); }

// --- Starts and ends

void crash_node(const Injection& fault) {
  std::uint32_t& crashes = fault.crashes[fault.node.value];
  crashes = fault.world.node(fault.node).status == Status::crashed ? crashes + 1 : 1;
  fault.world.crash(fault.node, fault.action.lose);
  handle_of(fault) = fault.world.node(fault.node).boot;
}

void end_crash(const Injection& fault) {
  if (is_same_boot(fault) && --fault.crashes[fault.node.value] == 0) fault.world.restart(fault.node);
}

void note_if_down(const Injection& fault) {
  if (fault.world.node(fault.node).is_down()) fault.instance.missed.push_back(fault.node);
}

void pause_node(const Injection& fault) {
  fault.world.pause(fault.node);
  handle_of(fault) = fault.world.node(fault.node).boot;
}

void end_pause(const Injection& fault) {
  if (is_same_boot(fault)) fault.world.resume(fault.node);
}

/// The trap that started the fault holds the thread until now.
void resume_thread(const Injection& fault) { remove_trap(fault.world, fault.instance.trap, fault.node); }

void block_links(const Injection& fault, std::vector<Link> links) {
  LinkChange change;
  change.cut = true;
  handle_of(fault) = fault.world.change_network().lay(std::move(links), change, fault.instance.action);
}

void cut_links(const Injection& fault) { block_links(fault, fault.instance.targets.links); }

void isolate_node(const Injection& fault) {
  std::vector<Link> links;
  for (std::uint32_t i = 0; i < fault.world.node_count(); ++i) {
    if (NodeId{i} == fault.node) continue;
    if (fault.action.direction != Direction::out) links.push_back({{i}, fault.node});
    if (fault.action.direction != Direction::in) links.push_back({fault.node, {i}});
  }
  block_links(fault, std::move(links));
}

void degrade_links(const Injection& fault) {
  handle_of(fault) =
      fault.world.change_network().lay(fault.instance.targets.links, fault.action.change, fault.instance.action);
}

void restore_links(const Injection& fault) { fault.world.change_network().lift(handle_of(fault)); }

struct RecordRange {
  Lsn first{};
  std::uint64_t count = 0;
};

/// `checkpoint`: the checkpoint counts as the first record.
RecordRange durable_records(const Disk& disk, bool checkpoint) {
  const Lsn first = disk.base() + (checkpoint && disk.has_checkpoint() ? 0 : 1);
  return {first, std::min(disk.durable(), disk.appended()) + 1 - first};
}

/// Distinct durable records, chosen at random; fewer if there are no more.
std::vector<Lsn> some_records(const Injection& fault, std::uint32_t wanted, bool checkpoint = false) {
  const auto [first, count] = durable_records(fault.world.node(fault.node).disk, checkpoint);
  std::vector<std::uint64_t> chosen;  // in order, counted from the first
  std::vector<Lsn> records;
  for (std::uint32_t i = 0; i < std::min<std::uint64_t>(wanted, count); ++i) {
    std::uint64_t place =
        fault.world.pick(site_record, mix(fault.action.key, i), static_cast<std::uint32_t>(count - i));
    auto before = chosen.begin();
    for (; before != chosen.end() && *before <= place; ++before) ++place;  // of those that are left
    chosen.insert(before, place);
    records.push_back(first + place);
  }
  return records;
}

void rot_records(const Injection& fault) {
  for (const Lsn record : some_records(fault, fault.action.records, true)) fault.world.disk(fault.node).rot(record);
}

void lose_records(const Injection& fault) {
  for (const Lsn record : some_records(fault, fault.action.records)) fault.world.disk(fault.node).lose_write(record);
}

void misdirect_record(const Injection& fault) {
  const std::vector<Lsn> records = some_records(fault, 2);
  if (records.size() == 2) fault.world.disk(fault.node).misdirect(records[0], records[1]);
}

void fill_disk(const Injection& fault) { fault.world.disk(fault.node).full = true; }

void free_disk(const Injection& fault) { fault.world.disk(fault.node).full = false; }

void wipe_disk(const Injection& fault) {
  fault.world.disk(fault.node).wipe();
  fault.world.disk(fault.node).mark_damaged();
}

Duration draw_jump(const Injection& fault) {
  const Spread& by = fault.action.by;
  return by.at(by.is_fixed() ? 0 : fault.world.pick(site_by, mix(fault.action.key, fault.node.value), full_range));
}

void choose_jump(const Injection& fault) {
  fault.instance.handles.push_back(static_cast<std::uint64_t>(draw_jump(fault).count()));
}

/// The size has been chosen already if the fault's label reports it. A monotonic clock never goes back.
void jump_clock(const Injection& fault) {
  const std::vector<std::uint64_t>& chosen = fault.instance.handles;
  const Duration by =
      fault.unit < chosen.size() ? Duration(static_cast<std::int64_t>(chosen[fault.unit])) : draw_jump(fault);
  if (fault.action.clock != ClockKind::wall) fault.world.jump_monotonic(fault.node, std::max(by, Duration(0)));
  if (fault.action.clock != ClockKind::monotonic) fault.world.jump_wall(fault.node, by);
}

void drift_clock(const Injection& fault) {
  const IntegerRange& ppm = fault.action.ppm;
  const std::uint64_t key = mix(fault.action.key, fault.node.value);
  if (!is_reapplied(fault))
    handle_of(fault) =
        static_cast<std::uint64_t>(ppm.at(ppm.is_fixed() ? 0 : fault.world.pick(site_ppm, key, full_range)));
  fault.world.set_drift(fault.node, static_cast<std::int64_t>(handle_of(fault)));
}

void end_drift(const Injection& fault) {
  fault.world.set_drift(fault.node, fault.plan->nodes[fault.node.value].drift_ppm);
}

void pin_choice(const Injection& fault) {
  const Pin& pin = fault.action.pin;
  const auto node = static_cast<std::uint32_t>(Evaluator(fault.world, *fault.plan, fault.state).node_number(pin.node));
  fault.world.pin({node}, Site(pin.site), pin.ordinal, pin.to);
}

void set_load(const Injection& fault, std::optional<Duration> interval) {
  for (std::uint32_t i = 0; i < fault.plan->streams.size(); ++i)
    if (fault.plan->streams[i].workload == fault.action.workload) fault.world.set_pace(i, interval);
}

void change_load(const Injection& fault) { set_load(fault, fault.action.interval); }

void restore_load(const Injection& fault) { set_load(fault, std::nullopt); }

void begin_machine_fault(const Injection& fault, MachineFault planned) {
  NodeMachine* const machine = fault.world.machine_of(fault.node);
  if (machine == nullptr || planned.kind == trap_kind) return;  // a trap is set before its fault starts
  planned.key = fault.instance.number;
  planned.seed = fault.world.pick(site_machine, mix(fault.action.key, fault.node.value), full_range);
  planned.names = fault.instance.targets.peers;
  machine->begin_fault(planned);
}

void end_machine_fault(const Injection& fault) {
  if (NodeMachine* const machine = fault.world.machine_of(fault.node)) machine->end_fault(fault.instance.number);
  fault.world.wake_machine(fault.node);
}

// --- Whether a fault has an effect

/// A paused node counts, and so does one that is about to boot for the first time.
bool is_booted(const World& world, NodeId id) {
  const Node& node = world.node(id);
  return node.boot == 0 || node.status == Status::up || node.status == Status::paused;
}

/// A node stays booted while `terminate` keeps its program stopped.
bool is_alive(const World& world, NodeId id) {
  const NodeMachine* const machine = world.machine_of(id);
  return is_booted(world, id) && (machine == nullptr || !machine->is_terminated());
}

/// The files of an unmodified binary are not visible here, and are assumed to exist.
template <std::uint64_t wanted, bool checkpoint = false>
bool has_durable_records(const Injection& fault) {
  return fault.world.machine_of(fault.node) != nullptr ||
         durable_records(fault.world.node(fault.node).disk, checkpoint).count >= wanted;
}

bool changes_next_start(const Action& action) {
  return action.machine &&
         (!action.machine->command.empty() || !action.machine->image.empty() || action.machine->new_address);
}

bool hits_live_target(const Injection& fault) { return fault.node == no_node || is_alive(fault.world, fault.node); }

bool hits_live_link(const Injection& fault) {
  return std::ranges::any_of(fault.instance.targets.links, [&](Link link) {
    return is_alive(fault.world, link.from) && is_alive(fault.world, link.to);
  });
}

/// A second crash or pause of a node matters once it outlasts the first.
bool is_only_crash(const Injection& fault) { return is_same_boot(fault) && fault.crashes[fault.node.value] == 1; }

bool is_only_pause(const Injection& fault) {
  const Node& node = fault.world.node(fault.node);
  return is_same_boot(fault) && is_alive(fault.world, fault.node) && node.pauses == (node.blocked ? 2U : 1U);
}

/// A full disk may halt the node as that boots.
bool hits_live_or_halted_node(const Injection& fault) {
  return is_alive(fault.world, fault.node) || fault.world.node(fault.node).status == Status::halted;
}

bool has_any_records(const Injection& fault) {
  return has_durable_records<1, true>(fault) || fault.world.node(fault.node).disk.unsynced() > 0;
}

/// Only the wall clock survives a crash.
bool hits_running_clock(const Injection& fault) {
  return fault.action.clock != ClockKind::monotonic || is_alive(fault.world, fault.node);
}

bool hits_any_node(const Injection&) { return true; }

// --- The kinds of fault

/// Null stands for nothing to do.
struct FaultEffect {
  void (*start)(const Injection&) = nullptr;
  void (*end)(const Injection&) = nullptr;
  bool (*has_effect)(const Injection&) = hits_live_target;
  void (*prepare)(const Injection&) = nullptr;
};

template <RuleVerb verb>
constexpr FaultEffect message_effect{[](const Injection& fault) { start_message_fault(fault, verb); },
                                     [](const Injection& fault) { end_message_fault(fault, verb); }};

FaultEffect effect_of(Verb verb) {
  switch (verb) {
    case Verb::crash:
      return {crash_node, end_crash, is_only_crash};
    case Verb::restart:
      return {.start = [](const Injection& fault) { fault.world.restart(fault.node); },
              .has_effect = [](const Injection& fault) { return !is_booted(fault.world, fault.node); }};
    case Verb::pause:
      return {pause_node, end_pause, is_only_pause, note_if_down};
    case Verb::slow:
      return {[](const Injection& fault) { fault.world.set_slowness(fault.node, fault.action.factor); },
              [](const Injection& fault) { fault.world.set_slowness(fault.node, Node::normal_speed); }};
    case Verb::erring:
      return {[](const Injection& fault) { fault.world.set_erring(fault.node, fault.action.share); },
              [](const Injection& fault) { fault.world.set_erring(fault.node, 0); }};
    case Verb::replace:
      return {.start = [](const Injection& fault) { fault.world.replace(fault.node); }, .has_effect = hits_any_node};
    case Verb::partition:
    case Verb::cut:
      return {cut_links, restore_links, hits_live_link};
    case Verb::isolate:
      return {isolate_node, restore_links};
    case Verb::degrade:
      return {degrade_links, restore_links, hits_live_link};
    case Verb::drop:
      return message_effect<RuleVerb::drop>;
    case Verb::delay:
      return message_effect<RuleVerb::delay>;
    case Verb::duplicate:
      return message_effect<RuleVerb::duplicate>;
    case Verb::hold:
      return message_effect<RuleVerb::hold>;
    case Verb::disk_lie:
      return {[](const Injection& fault) { fault.world.disk(fault.node).lying = true; },
              [](const Injection& fault) { fault.world.disk(fault.node).lying = false; }};
    case Verb::disk_stall:
      return {[](const Injection& fault) { fault.world.stall_disk(fault.node); },
              [](const Injection& fault) { fault.world.unstall_disk(fault.node); }};
    case Verb::disk_slow:
      return {
          [](const Injection& fault) { fault.world.set_sync(fault.node, fault.action.sync); },
          [](const Injection& fault) { fault.world.set_sync(fault.node, fault.plan->nodes[fault.node.value].sync); }};
    case Verb::disk_rot:
      return {.start = rot_records, .has_effect = has_durable_records<1, true>};
    case Verb::disk_lose:
      return {.start = lose_records, .has_effect = has_durable_records<1>};
    case Verb::disk_misdirect:
      return {.start = misdirect_record, .has_effect = has_durable_records<2>};
    case Verb::disk_full:
      return {fill_disk, free_disk, hits_live_or_halted_node};
    case Verb::disk_error:
      return {fill_disk, free_disk};
    case Verb::disk_wipe:
      return {.start = wipe_disk, .has_effect = has_any_records};
    case Verb::clock_jump:
      return {.start = jump_clock, .has_effect = hits_running_clock, .prepare = choose_jump};
    case Verb::clock_drift:
      return {drift_clock, end_drift, hits_any_node};  // the wall clock runs while its node is down
    case Verb::pin:
      return {pin_choice};
    case Verb::load:
      return {change_load, restore_load};
    case Verb::op:
      return {[](const Injection& fault) { fault.scripts.open(fault.world, fault.action.script); }};
    case Verb::terminate:
      return {[](const Injection& fault) { fault.world.set_terminated(fault.node, true); },
              [](const Injection& fault) { fault.world.set_terminated(fault.node, false); },
              [](const Injection& fault) { return is_booted(fault.world, fault.node); }};
    case Verb::exec:
    case Verb::dns_slow:
    case Verb::dns_fail:
    case Verb::dns_stale:
    case Verb::tcp_reset:
    case Verb::tcp_truncate:
    case Verb::tcp_drop_idle:
      return {[](const Injection& fault) { fault.world.wake_machine(fault.node); }, end_machine_fault};
    case Verb::pause_thread:
      return {nullptr, resume_thread};
  }
  return {};
}

}  // namespace

void prepare_effect(const Injection& fault) {
  if (const auto prepare = effect_of(fault.action.verb).prepare) prepare(fault);
}

bool has_effect(const Injection& fault) {
  if (fault.action.lasts() && changes_next_start(fault.action)) return true;
  return effect_of(fault.action.verb).has_effect(fault);
}

void start_effect(const Injection& fault) {
  const Action& action = fault.action;
  if (action.machine) begin_machine_fault(fault, *action.machine);
  if (const auto start = effect_of(action.verb).start) start(fault);
  if (const std::optional<DiskFault::Kind> disk = fault_kind(action.verb).disk; disk && !is_reapplied(fault))
    fault.world.begin_disk_fault(fault.node,
                                 {*disk, action.key, action.path, action.sync, action.records, action.calls});
}

void end_effect(const Injection& fault) {
  if (const auto end = effect_of(fault.action.verb).end) end(fault);
  if (fault_kind(fault.action.verb).disk) fault.world.end_disk_fault(fault.node, fault.action.key);
}

}  // namespace orrery::sim
