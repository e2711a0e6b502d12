// Connects a system's Phases to the faults and the world. A component of the fault injector.
#pragma once

#include "algorithms/process/phases.hpp"
#include "sim/faults/faults.hpp"

namespace orrery::sim {

/// Does nothing for a system without phases.
class PhaseFollower {
 public:
  /// Call before Faults::begin().
  void begin(World& world, const Plan& plan, Faults& faults);
  [[nodiscard]] bool is_active() const { return phases_ != nullptr; }
  /// Call after every event. Returns true when the final checks have ended.
  [[nodiscard]] bool after(World& world, const Plan& plan, Faults& faults);
  /// The run has reached its end. May set the world's violation.
  static void settle(World& world, const Plan& plan);

 private:
  Phases* phases_ = nullptr;  // owned by the world's parts; null unless they are active
  std::optional<Duration> recovery_end_;
  Duration alarm_ = Duration::max();
};

}  // namespace orrery::sim
