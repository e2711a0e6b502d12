// The table of fault kinds. The loader, the schema, the reference manual, the fault injector and the shrinker all read
// it. Code that treats several kinds alike asks for a trait.
//
// A new kind needs an enumerator of Verb in action.hpp, a row in fault_kinds.cpp, its start and end in
// sim/faults/fault_effects.cpp, and its sign in fault_impacts.cpp there. The build fails until all four exist.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "algorithms/process/node_machine.hpp"
#include "sim/plan/action.hpp"

namespace orrery::sim {

/// What the value of a verb selects, such as the nodes in `"crash": "n1"`.
enum class FaultTarget : std::uint8_t { nodes, link, messages, partition, pin, workload, operation };

/// What a fault uses of the fault budget.
enum class BudgetUse : std::uint8_t {
  none,
  nodes,           ///< its nodes count as faulty
  blocking_nodes,  ///< likewise, but only if a sync blocks the whole process
  links,           ///< the nodes that it separates from a majority count as faulty
  clocks,          ///< it adds to the skew between wall clocks
};

struct FaultKind {
  enum Trait : std::uint16_t {
    instant = 1U << 0U,         ///< it has no end, and so no `for` or `until`
    benign = 1U << 1U,          ///< it controls the run and breaks nothing
    after_boot = 1U << 2U,      ///< without a trigger it starts after the nodes have booted, not before
    overrides = 1U << 3U,       ///< it replaces a setting, so an overlapping fault applies again when it ends
    until_reboot = 1U << 4U,    ///< a restart of its node ends it
    holds_thread = 1U << 5U,    ///< it always starts at a system call, and the calling thread waits for its end
    simulator_only = 1U << 6U,  ///< a live run cannot inject it
    random_effect = 1U << 7U,   ///< its time and targets do not determine its effect, so the shrinker keeps its entry
    kept_as_step = 1U << 8U,    ///< no order of events has the same effect, so the shrinker makes it a step
    stops_node = 1U << 9U,      ///< its nodes do nothing while it lasts
    isolates_node = 1U << 10U,  ///< it blocks the links of its nodes, in the action's `direction`
    stresses = 1U << 11U,       ///< it is benign, but evidence for a pass like a fault
    persists = 1U << 12U,       ///< it is instant, but operations that begin later still meet what it did
  };

  Verb verb{};
  FaultTarget target = FaultTarget::nodes;
  std::string_view parameters{};  ///< separated by spaces
  std::string_view required{};    ///< the parameter that must be given, if any
  BudgetUse budget = BudgetUse::none;
  unsigned traits = 0;
  std::optional<DiskFault::Kind> disk{};        ///< what the file system of an unmodified binary receives
  std::optional<MachineFault::Kind> machine{};  ///< what its machine receives
  std::string_view help;

  [[nodiscard]] constexpr bool is(Trait trait) const { return (traits & trait) != 0; }
};

/// In the order of Verb.
[[nodiscard]] std::span<const FaultKind> fault_kinds();
[[nodiscard]] const FaultKind& fault_kind(Verb verb);
/// Returns null if no verb has this name.
[[nodiscard]] const FaultKind* find_fault_kind(std::string_view name);

[[nodiscard]] inline bool breaks_something(const Action& action) {
  return !fault_kind(action.verb).is(FaultKind::benign);
}
/// Whether the action is evidence for a pass, if it has an effect.
[[nodiscard]] inline bool counts_as_fault(const Action& action) {
  return breaks_something(action) || fault_kind(action.verb).is(FaultKind::stresses);
}

}  // namespace orrery::sim
