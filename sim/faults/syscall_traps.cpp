#include "sim/faults/syscall_traps.hpp"

#include <algorithm>
#include <utility>

#include "sim/plan/syscall_trigger.hpp"

namespace orrery::sim {
namespace {

constexpr Site site_syscall("fault.syscall");

/// The keys of other machine faults are the numbers of their instances, which have 32 bits.
std::uint64_t key_of_trap(std::uint32_t trap) { return std::uint64_t{1} << 32U | trap; }

}  // namespace

void SyscallTraps::set(World& world, const Action& action, FaultInstance instance) {
  instance.trap = ++last_trap_;
  MachineFault trap{
      .kind = trap_kind, .id = action.id, .key = key_of_trap(instance.trap), .syscall = action.machine->syscall};
  if (action.every || trap.syscall.empty()) trap.seed = world.pick(site_syscall, action.key, full_range);
  for (const NodeId node : instance.targets.nodes)
    if (NodeMachine* const machine = world.machine_of(node)) machine->begin_fault(trap);
  const std::uint32_t index = instance.action;
  waiting_.emplace(index, std::move(instance));
}

void SyscallTraps::cancel(World& world, std::uint32_t action) {
  if (const auto entry = waiting_.extract(action))
    for (const NodeId node : entry.mapped().targets.nodes) remove_trap(world, entry.mapped().trap, node);
}

std::optional<FaultInstance> SyscallTraps::spring(World& world, std::uint32_t trap, NodeId node) {
  const auto found = std::ranges::find_if(waiting_, [&](const auto& each) { return each.second.trap == trap; });
  if (found == waiting_.end()) return std::nullopt;
  FaultInstance instance = std::move(waiting_.extract(found).mapped());
  for (const NodeId other : instance.targets.nodes)
    if (other != node) remove_trap(world, trap, other);
  return instance;
}

void remove_trap(World& world, std::uint32_t trap, NodeId node) {
  if (NodeMachine* const machine = world.machine_of(node)) machine->end_fault(key_of_trap(trap));
  world.wake_machine(node);
}

}  // namespace orrery::sim
