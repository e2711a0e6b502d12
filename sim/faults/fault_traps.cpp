// The part of Faults for actions that wait for a system call. Their nodes are chosen when they are triggered, but the
// budget is consulted, and "for" begins to count, only when one of those nodes reaches the call.
#include <algorithm>
#include <utility>

#include "sim/faults/faults.hpp"
#include "sim/plan/syscall_trigger.hpp"

namespace orrery::sim {
namespace {

constexpr Site site_syscall("fault.syscall");

/// The keys of other machine faults are the numbers of their instances, which have 32 bits.
std::uint64_t key_of_trap(std::uint32_t trap) { return std::uint64_t{1} << 32U | trap; }

}  // namespace

void Faults::set_trap(World& world, Instance instance) {
  const Action& action = plan_->faults[instance.action];
  instance.trap = ++traps_set_;
  MachineFault trap{
      .kind = trap_kind, .id = action.id, .key = key_of_trap(instance.trap), .syscall = action.machine->syscall};
  if (action.every || trap.syscall.empty()) trap.seed = world.pick(site_syscall, action.key, full_range);
  for (const NodeId node : instance.nodes)
    if (NodeMachine* const machine = world.machine_of(node)) machine->begin_fault(trap);
  const std::uint32_t index = instance.action;
  trapping_.emplace(index, std::move(instance));
}

void remove_trap(World& world, std::uint32_t trap, NodeId node) {
  if (NodeMachine* const machine = world.machine_of(node)) machine->end_fault(key_of_trap(trap));
  world.wake_machine(node);
}

void Faults::cancel_trap(World& world, std::uint32_t index) {
  if (const auto entry = trapping_.extract(index))
    for (const NodeId node : entry.mapped().nodes) remove_trap(world, entry.mapped().trap, node);
}

void Faults::on_syscall_reached(World& world, std::uint32_t trap, NodeId node) {
  const auto found = std::ranges::find_if(trapping_, [&](const auto& each) { return each.second.trap == trap; });
  if (found == trapping_.end()) return;  // another of its nodes came first
  Instance instance = std::move(trapping_.extract(found).mapped());
  for (const NodeId other : instance.nodes)
    if (other != node) remove_trap(world, trap, other);
  const bool pauses_thread = fault_kind(plan_->faults[instance.action].verb).is(FaultKind::holds_thread);
  if (pauses_thread) {
    instance.nodes = {node};
    instance.units = 1;
  }
  if (!start_within_budget(world, std::move(instance)) || !pauses_thread) remove_trap(world, trap, node);
}

}  // namespace orrery::sim
