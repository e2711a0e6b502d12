// Fault verbs: what each does when it begins, and how it is undone.
#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/visit.hpp"
#include "sim/faults/faults.hpp"
#include "sim/language/text_values.hpp"
#include "sim/language/words.hpp"

namespace orrery::sim {
namespace {

constexpr Site site_ppm("fault.ppm");
constexpr Site site_by("fault.by");
constexpr Site site_record("fault.record");
constexpr Site site_machine("fault.machine");

/// Different durable records, chosen by luck; fewer if there are no more.
std::vector<Lsn> some_records(World& world, NodeId node, std::uint64_t key, std::uint32_t wanted,
                              bool checkpoint = false) {
  const Disk& disk = world.node(node).disk;
  const Lsn first = disk.base() + (checkpoint && disk.has_checkpoint() ? 0 : 1);
  const std::uint64_t count = std::min(disk.durable(), disk.appended()) + 1 - first;
  std::vector<std::uint64_t> chosen;  // in order, counted from the first
  std::vector<Lsn> records;
  for (std::uint32_t i = 0; i < std::min<std::uint64_t>(wanted, count); ++i) {
    std::uint64_t place = world.pick(site_record, mix(key, i), static_cast<std::uint32_t>(count - i));
    auto before = chosen.begin();
    for (; before != chosen.end() && *before <= place; ++before) ++place;  // of those that are left
    chosen.insert(before, place);
    records.push_back(first + place);
  }
  return records;
}

/// "+230 ms": as exact as a reader needs it.
std::string jump_text(Duration by) {
  const char* sign = by < Duration(0) ? "-" : "+";
  if (by < Duration(0)) by = -by;
  constexpr std::int64_t ms = 1'000'000;
  return sign + (by.count() < ms ? print_duration(by) : fmt::format("{} ms", by.count() / ms));
}

/// What the action is for a machine; nothing: it is not about disks.
std::optional<DiskFault> disk_fault_of(const Action& action) {
  constexpr std::array<std::pair<Verb, DiskFault::Kind>, 9> kinds{{{Verb::disk_lie, DiskFault::Kind::lie},
                                                                   {Verb::disk_stall, DiskFault::Kind::stall},
                                                                   {Verb::disk_slow, DiskFault::Kind::slow},
                                                                   {Verb::disk_full, DiskFault::Kind::full},
                                                                   {Verb::disk_error, DiskFault::Kind::error},
                                                                   {Verb::disk_rot, DiskFault::Kind::rot},
                                                                   {Verb::disk_lose, DiskFault::Kind::lose},
                                                                   {Verb::disk_misdirect, DiskFault::Kind::misdirect},
                                                                   {Verb::disk_wipe, DiskFault::Kind::wipe}}};
  for (const auto& [verb, kind] : kinds)
    if (verb == action.verb) return DiskFault{kind, action.key, action.path, action.sync, action.records, action.calls};
  return std::nullopt;
}

/// The end of an action's label.
std::string details_of(const MachineFault& fault) {
  constexpr std::size_t command_max = 40;
  switch (fault.kind) {
    case MachineFault::Kind::exec: {
      std::size_t size = std::min(fault.command.find('\n'), command_max);
      if (size >= fault.command.size()) return ": " + fault.command;
      while (size > 0 && (fault.command[size] & 0xc0) == 0x80) --size;  // not within a UTF-8 sequence
      return fmt::format(": {}...", fault.command.substr(0, size));
    }
    case MachineFault::Kind::restart:
      return fmt::format("{}{}{}{}", fault.rolling ? ", rolling" : "", fault.command.empty() ? "" : ", new command",
                         fault.image.empty() ? "" : ", new image", fault.new_address ? ", new address" : "");
    case MachineFault::Kind::dns_slow:
      return " by " + sim::text_of(fault.delay);
    case MachineFault::Kind::dns_fail:
      return fmt::format(" ({})", name_of(fault.error));
    default:
      return {};
  }
}

LinkChange cut() {
  LinkChange change;
  change.cut = true;
  return change;
}

}  // namespace

void Faults::lay(World& world, Instance& instance, std::vector<Link> links, const LinkChange& change) {
  instance.handles.push_back(world.change_network().lay(std::move(links), change));
}

void Faults::add_rule(World& world, Instance& instance, const Action& action) {
  MessageRule rule;
  rule.verb = action.verb == Verb::delay       ? RuleVerb::delay
              : action.verb == Verb::duplicate ? RuleVerb::duplicate
              : action.verb == Verb::hold      ? RuleVerb::hold
                                               : RuleVerb::drop;
  if (action.messages.pattern) {
    const auto& pattern = *action.messages.pattern;
    if (pattern.ordinals) {
      rule.first = pattern.ordinals->first;
      rule.last = pattern.ordinals->last ? *pattern.ordinals->last : ~std::uint64_t{0};
    }
    // Names in the pattern are bound now, so that the rule needs no world.
    std::vector<std::pair<std::string, std::int64_t>> numbers;
    for (std::uint32_t i = 0; i < plan_->nodes.size(); ++i) numbers.emplace_back(plan_->nodes[i].name, i);
    for (const auto& [name, nodes] : state_.bound)
      if (nodes.size() == 1) numbers.emplace_back(name, nodes.front().value);
    rule.matches = [plan = plan_, &pattern, numbers = std::move(numbers)](const Message& message) {
      return sim::matches(message, pattern, [&](std::string_view name) {
        const auto found = std::ranges::find_if(numbers, [&](const auto& each) { return each.first == name; });
        return found == numbers.end() ? std::int64_t{-1} : found->second;
      });
    };
  }
  if (action.messages.link) {
    rule.links.resize(std::size_t{world.node_count()} * world.node_count());
    for (const Link link : instance.links)
      rule.links[std::size_t{link.from.value} * world.node_count() + link.to.value] = true;
  }
  rule.share = action.share;
  rule.by = action.by;
  instance.handles.push_back(world.change_network().add_rule(std::move(rule)));
}

void Faults::begin_machine_fault(World& world, const Instance& instance, NodeId node) const {
  const Action& action = plan_->faults[instance.action];
  NodeMachine* const machine = world.machine_of(node);
  if (machine == nullptr || action.machine->kind == MachineFault::Kind::pause_thread) return;  // see set_trap()
  MachineFault fault = *action.machine;
  fault.key = instance.number;
  fault.seed = world.pick(site_machine, mix(action.key, node.value), full_range);
  fault.names = instance.names;
  machine->begin_fault(fault);
}

void Faults::isolate(World& world, Instance& instance, std::uint32_t unit) const {
  const Direction direction = plan_->faults[instance.action].direction;
  const NodeId node = instance.nodes[unit];
  std::vector<Link> links;
  for (std::uint32_t i = 0; i < world.node_count(); ++i) {
    if (NodeId{i} == node) continue;
    if (direction != Direction::out) links.push_back({{i}, node});
    if (direction != Direction::in) links.push_back({node, {i}});
  }
  instance.handles.resize(instance.units);
  instance.handles[unit] = world.change_network().lay(std::move(links), cut());
}

void Faults::harm_disk(World& world, NodeId node, const Action& action) {
  switch (action.verb) {
    case Verb::disk_lie:
      world.disk(node).lying = true;
      break;
    case Verb::disk_stall:
      world.stall_disk(node);
      break;
    case Verb::disk_slow:
      world.set_sync(node, action.sync);
      break;
    case Verb::disk_rot:
      for (const Lsn record : some_records(world, node, action.key, action.records, true)) world.disk(node).rot(record);
      break;
    case Verb::disk_lose:
      for (const Lsn record : some_records(world, node, action.key, action.records))
        world.disk(node).lose_write(record);
      break;
    case Verb::disk_misdirect: {
      const std::vector<Lsn> records = some_records(world, node, action.key, 2);
      if (records.size() == 2) world.disk(node).misdirect(records[0], records[1]);
      break;
    }
    case Verb::disk_full:
    case Verb::disk_error:  // which counts against the budget as that does
      world.disk(node).full = true;
      break;
    default:
      world.disk(node).wipe();
      world.disk(node).mark_damaged();
      break;
  }
}

Duration Faults::draw_jump(World& world, const Action& action, NodeId node) {
  return action.by.at(action.by.is_fixed() ? 0 : world.pick(site_by, mix(action.key, node.value), full_range));
}

/// Where it was told how far, that is how far.
void Faults::jump_clock(World& world, const Instance& instance, std::uint32_t unit) const {
  const Action& action = plan_->faults[instance.action];
  const NodeId node = instance.nodes[unit];
  const Duration by = unit < instance.handles.size() ? Duration(static_cast<std::int64_t>(instance.handles[unit]))
                                                     : draw_jump(world, action, node);
  if (action.clock == ClockKind::wall)
    world.jump_wall(node, by);
  else
    world.jump_monotonic(node, std::max(by, Duration(0)));  // which never goes back
  if (action.clock == ClockKind::both) world.jump_wall(node, by);
}

/// Drawn once: where it holds again it is the same.
void Faults::drift_clock(World& world, Instance& instance, std::uint32_t unit) const {
  const Action& action = plan_->faults[instance.action];
  const NodeId node = instance.nodes[unit];
  instance.handles.resize(instance.units);
  std::uint64_t& drift = instance.handles[unit];
  if (instance.states[unit] != Instance::Unit::active)
    drift = static_cast<std::uint64_t>(
        action.ppm.at(action.ppm.is_fixed() ? 0 : world.pick(site_ppm, mix(action.key, node.value), full_range)));
  world.set_drift(node, static_cast<std::int64_t>(drift));
}

void Faults::apply(World& world, Instance& instance, std::uint32_t unit) {
  const Action& action = plan_->faults[instance.action];
  const NodeId node = instance.nodes.empty() ? no_node : instance.nodes[unit];
  const auto remember_boot = [&] {
    instance.handles.resize(instance.units);
    instance.handles[unit] = world.node(node).boot;
  };
  if (action.machine) begin_machine_fault(world, instance, node);
  switch (action.verb) {
    case Verb::crash:
      if (world.node(node).status != Status::crashed) down_[node.value] = 0;  // whoever booted it: nothing holds it
      ++down_[node.value];
      world.crash(node, action.lose);
      remember_boot();
      break;
    case Verb::restart:
      world.restart(node);
      break;
    case Verb::pause:
      world.pause(node);
      remember_boot();
      break;
    case Verb::terminate:
      world.set_terminated(node, true);
      break;
    case Verb::exec:
    case Verb::dns_slow:
    case Verb::dns_fail:
    case Verb::dns_stale:
      world.wake_machine(node);
      break;
    case Verb::pause_thread:  // its trap holds the thread already
      break;
    case Verb::slow:
      world.set_slowness(node, action.factor);
      break;
    case Verb::erring:
      world.set_erring(node, action.share);
      break;
    case Verb::replace:
      world.replace(node);
      break;
    case Verb::isolate:
      isolate(world, instance, unit);
      break;
    case Verb::partition:
    case Verb::cut:
      lay(world, instance, instance.links, cut());
      break;
    case Verb::degrade:
      lay(world, instance, instance.links, action.change);
      break;
    case Verb::drop:
    case Verb::delay:
    case Verb::duplicate:
    case Verb::hold:
      if (action.is_step)
        act_in_flight(world, instance, action);
      else
        add_rule(world, instance, action);
      break;
    case Verb::disk_lie:
    case Verb::disk_stall:
    case Verb::disk_slow:
    case Verb::disk_rot:
    case Verb::disk_lose:
    case Verb::disk_misdirect:
    case Verb::disk_full:
    case Verb::disk_wipe:
    case Verb::disk_error:
      harm_disk(world, node, action);
      if (instance.states[unit] != Instance::Unit::active) world.begin_disk_fault(node, *disk_fault_of(action));
      break;
    case Verb::clock_jump:
      jump_clock(world, instance, unit);
      break;
    case Verb::clock_drift:
      drift_clock(world, instance, unit);
      break;
    case Verb::pin: {
      const Evaluator evaluator(world, *plan_, state_);
      const auto number = static_cast<std::uint32_t>(evaluator.node_number(action.pin.node));
      world.pin({number}, Site(action.pin.site), action.pin.ordinal, action.pin.to);
      break;
    }
    case Verb::load:
      set_load(world, action.workload, action.interval);
      break;
    case Verb::op:
      scripts_.open(world, action.script);
      break;
  }
}

void Faults::undo(World& world, Instance& instance, std::uint32_t unit) {
  const Action& action = plan_->faults[instance.action];
  const NodeId node = instance.nodes.empty() ? no_node : instance.nodes[unit];
  // A crash or a boot in the meantime ended what this action did: what holds the node now is not its to undo.
  const auto same_boot = [&] { return world.node(node).boot == instance.handles[unit]; };
  switch (action.verb) {
    case Verb::crash:
      if (same_boot() && --down_[node.value] == 0) world.restart(node);
      break;
    case Verb::pause:
      if (same_boot()) world.resume(node);
      break;
    case Verb::terminate:
      world.set_terminated(node, false);
      break;
    case Verb::pause_thread:
      remove_trap(world, instance.trap, node);
      break;
    case Verb::dns_slow:
    case Verb::dns_fail:
    case Verb::dns_stale:
      if (NodeMachine* const machine = world.machine_of(node)) machine->end_fault(instance.number);
      world.wake_machine(node);
      break;
    case Verb::slow:
      world.set_slowness(node, 1000);
      break;
    case Verb::erring:
      world.set_erring(node, 0);
      break;
    case Verb::isolate:
      if (unit < instance.handles.size()) world.change_network().lift(instance.handles[unit]);
      break;
    case Verb::partition:
    case Verb::cut:
    case Verb::degrade:
      world.change_network().lift(instance.handles.front());
      break;
    case Verb::hold:
      world.release(instance.handles.front());
      [[fallthrough]];
    case Verb::drop:
    case Verb::delay:
    case Verb::duplicate:
      if (const MessageRule* rule = world.network().rule(instance.handles.front()))
        acted_[instance.action] += rule->acted;
      world.change_network().remove_rule(instance.handles.front());
      break;
    case Verb::disk_lie:
      world.disk(node).lying = false;
      break;
    case Verb::disk_stall:
      world.unstall_disk(node);
      break;
    case Verb::disk_slow:
      world.set_sync(node, plan_->nodes[node.value].sync);
      break;
    case Verb::disk_full:
    case Verb::disk_error:
      world.disk(node).full = false;
      break;
    case Verb::clock_drift:
      world.set_drift(node, plan_->nodes[node.value].drift_ppm);
      break;
    case Verb::load:
      set_load(world, action.workload, std::nullopt);
      break;
    case Verb::restart:
    case Verb::replace:
    case Verb::disk_rot:
    case Verb::disk_lose:
    case Verb::disk_misdirect:
    case Verb::disk_wipe:
    case Verb::clock_jump:
    case Verb::pin:
    case Verb::op:
    case Verb::exec:
      break;
  }
  if (disk_fault_of(action)) world.end_disk_fault(node, action.key);
}

void Faults::set_load(World& world, std::string_view workload, std::optional<Duration> interval) const {
  for (std::uint32_t i = 0; i < plan_->streams.size(); ++i)
    if (plan_->streams[i].workload == workload) world.set_pace(i, interval);
}

void Faults::reapply(World& world, const Instance& ended, std::uint32_t unit) {
  const Action& action = plan_->faults[ended.action];
  const Verb verb = action.verb;
  const bool overwrites = verb == Verb::slow || verb == Verb::erring || verb == Verb::disk_slow ||
                          verb == Verb::disk_lie || verb == Verb::disk_full || verb == Verb::clock_drift ||
                          verb == Verb::load || verb == Verb::disk_error;
  if (!overwrites) return;
  for (auto at = instances_.rbegin(); at != instances_.rend(); ++at) {
    Instance& other = at->second;
    if (plan_->faults[other.action].verb != verb || plan_->faults[other.action].workload != action.workload) continue;
    for (std::uint32_t i = 0; i < other.units; ++i)
      if ((other.nodes.empty() || other.nodes[i] == ended.nodes[unit]) && other.states[i] == Instance::Unit::active)
        return apply(world, other, i);
  }
}

std::uint64_t Faults::fired(const World& world, std::size_t action) const {
  switch (plan_->faults[action].verb) {
    case Verb::drop:
    case Verb::delay:
    case Verb::duplicate:
    case Verb::hold:
      break;
    default:
      return actions_[action].fired;
  }
  std::uint64_t acted = acted_[action];
  for (const auto& [number, instance] : instances_)
    if (instance.action == action && !instance.over && !instance.handles.empty())
      if (const MessageRule* rule = world.network().rule(instance.handles.front())) acted += rule->acted;
  return acted;
}

/// The sides that an action parts: of a partition as bound, of an isolated node and of a cut as its links say.
std::vector<std::vector<NodeId>> Faults::sides(const World& world, const Instance& instance) const {
  const Action& action = plan_->faults[instance.action];
  std::vector<std::vector<NodeId>> groups = instance.groups;
  if (action.verb == Verb::isolate) {
    for (const NodeId node : instance.nodes) groups.push_back({node});
    std::vector<NodeId> rest;
    for (std::uint32_t i = 0; i < world.node_count(); ++i)
      if (!contains(instance.nodes, NodeId{i})) rest.push_back({i});
    if (!rest.empty()) groups.push_back(std::move(rest));
    // What it sends arrives nowhere, or nothing arrives there: read from the sender on.
    if (action.direction == Direction::in) std::ranges::reverse(groups);
  }
  if (action.verb == Verb::cut && !instance.links.empty()) {
    groups.assign(2, {});
    for (auto link = instance.links.begin(); link != instance.links.end(); ++link) {
      const bool is_way_back =
          action.link.both_ways && std::find(instance.links.begin(), link, Link{link->to, link->from}) != link;
      if (is_way_back) continue;
      const auto is_in = [&](std::size_t side, NodeId node) { return contains(groups[side], node); };
      // Of a cut both ways a pair may come with its second side first.
      const bool turned = action.link.both_ways && (is_in(1, link->from) || is_in(0, link->to));
      groups[0].push_back(turned ? link->to : link->from);
      groups[1].push_back(turned ? link->from : link->to);
    }
    for (auto& group : groups) {
      std::ranges::sort(group);
      group.erase(std::unique(group.begin(), group.end()), group.end());
    }
  }
  return groups;
}

/// What an action is about and how much of it, as it was written: "drop n1->*", "clock_jump n3 +230 ms".
std::string Faults::label_of(const World& world, const Instance& instance,
                             const std::vector<std::vector<NodeId>>& groups) const {
  const Action& action = plan_->faults[instance.action];
  if (!action.note.empty()) return action.note;
  std::string label(name_of(action.verb));
  const auto list = [&](const std::vector<NodeId>& nodes) {
    for (const NodeId node : nodes) label += fmt::format(" {}", world.name(node));
  };
  list(instance.nodes);
  for (std::size_t i = 0; instance.nodes.empty() && i < groups.size(); ++i) {
    if (i > 0) label += action.verb == Verb::cut && !action.link.both_ways ? " ->" : " |";
    list(groups[i]);
  }
  switch (action.verb) {
    case Verb::isolate:
      if (action.direction != Direction::both) label += fmt::format(" ({})", name_of(action.direction));
      break;
    case Verb::drop:
    case Verb::delay:
    case Verb::duplicate:
    case Verb::hold:
      if (const std::string messages = text_of(action.messages); !messages.empty()) label += " " + messages;
      if (action.share != billion)
        label += fmt::format(", {:g} %", static_cast<double>(action.share) / (billion / 100.0));
      if (action.verb == Verb::delay) label += " by " + text_of(action.by);
      break;
    case Verb::degrade:
      label += " " + text_of(action.link);
      break;
    case Verb::disk_slow:
      label += " " + text_of(action.sync);
      break;
    case Verb::clock_jump:
      if (instance.handles.size() < instance.units) {
        label += " by " + text_of(action.by);
      } else {
        for (std::uint32_t unit = 0; unit < instance.units; ++unit)
          label += (unit == 0 ? " " : ", ") + jump_text(Duration(static_cast<std::int64_t>(instance.handles[unit])));
      }
      break;
    case Verb::clock_drift:
      label += action.ppm.is_fixed() ? fmt::format(" {:+} ppm", action.ppm.lo)
                                     : fmt::format(" {}..{} ppm", action.ppm.lo, action.ppm.hi);
      break;
    case Verb::slow:
      label += fmt::format(" x{:g}", static_cast<double>(action.factor) / 1000.0);
      break;
    case Verb::load:
      label += " " + action.workload;
      break;
    case Verb::op:
      label += " " + plan_->scripts[action.script].operations.front().text;
      break;
    case Verb::disk_error:
      label += fmt::format(" ({})", name_of(action.calls));
      break;
    default:
      break;
  }
  if (!instance.names.empty()) label += " of";
  list(instance.names);
  if (action.machine && !action.machine->syscall.empty()) label += " after " + action.machine->syscall;
  if (action.machine) label += details_of(*action.machine);
  return action.path.empty() ? label : label + " " + action.path;
}

/// Tells the observer, in words.
void Faults::note(World& world, const Instance& instance, bool start) const {
  if (world.observer() == nullptr) return;
  const Action& action = plan_->faults[instance.action];
  const std::vector<std::vector<NodeId>> groups = sides(world, instance);
  const std::string_view verb = name_of(action.verb);
  const std::string label = label_of(world, instance, groups);
  const bool one_way = (action.verb == Verb::cut && !action.link.both_ways) ||
                       (action.verb == Verb::isolate && action.direction != Direction::both);
  world.observer()->on_fault(world, {action.id, verb, start, instance.nodes, groups, label, !action.lasts(), one_way});
}

}  // namespace orrery::sim
