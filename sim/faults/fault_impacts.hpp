// Whether a fault changed what happened to a message, a write, or a node that takes part in the run. Only then is it
// evidence for a pass. The world counts such things anyway, or as they happen to a fault, so a fault only reads a
// counter when it starts and compares it later. Nothing here changes a run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/faults/fault_effects.hpp"

namespace orrery::sim {

class FaultImpacts {
 public:
  explicit FaultImpacts(std::size_t actions) : is_proven_(actions) {}

  /// Call just before a unit starts, and just before it ends.
  void on_start(const Injection& fault);
  void on_end(const Injection& fault);
  /// Whether any occurrence of this action of the plan has changed something so far.
  [[nodiscard]] bool has_impact(const World& world, const Plan& plan, std::size_t action) const;

  /// What has to happen for a fault to have an impact.
  enum class Sign : std::uint8_t {
    none,           ///< nothing more than that it fires
    node_talks,     ///< its node sends a message or is sent one, at any time of the run
    link_hit,       ///< its change to a link decides what happens to a message
    journal_read,   ///< its node reads its journal afterward
    files_hit,      ///< the file system of an unmodified binary applies it
    machine_hit,    ///< the kernel of an unmodified binary applies it
    message_lost,   ///< this and the following must happen while the fault lasts
    sync,           ///< its node syncs
    write_refused,  ///< its node finds its disk full
    workload_runs,  ///< time passes between the start and the end of its workload
  };
  /// A unit whose sign has not been seen yet.
  struct Watch {
    std::uint32_t action = 0;
    Sign sign{};
    NodeId node = no_node;
    std::uint32_t instance = 0;  ///< its number; 0 if the sign is the same for all instances
    std::uint64_t before = 0;    ///< the counter of the sign, when the unit started
  };

 private:
  /// Returns whether the action is proven, and then forgets its watches.
  bool prove(const Injection& fault);

  std::vector<bool> is_proven_;  // by action
  std::vector<Watch> watches_;
};

/// Why an action that started had no effect, such as "the cut lost no message". `found_live_target`: Faults::fired() is
/// above zero.
[[nodiscard]] std::string_view why_no_effect(const World& world, const Plan& plan, const Action& action,
                                             bool found_live_target);

}  // namespace orrery::sim
