// Ends a run of variable length once the system has recovered: the recovery period has begun, every workload has
// started, and no liveness property is still waiting. The run then goes on for Plan::after_recovery, because a lost
// write or a split brain often shows only when the nodes work together again.
#pragma once

#include "sim/faults/written_claims.hpp"
#include "sim/plan/plan.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

class EarlyEnd {
 public:
  /// REQUIRES: the plan outlives this.
  explicit EarlyEnd(const Plan& plan);

  /// Call after every event. May stop the world.
  void after(World& world, const WrittenClaims& written) {
    if (world.now() >= next_check_) check(world, written);
  }
  /// Whether a liveness property would have been violated without the grace period.
  [[nodiscard]] bool needed_grace() const { return needed_grace_; }

 private:
  void check(World& world, const WrittenClaims& written);
  [[nodiscard]] bool is_overdue(const World& world, const WrittenClaims& written) const;

  const Plan* plan_;
  Duration next_check_ = Duration::max();
  bool has_recovered_ = false;
  bool needed_grace_ = false;
};

}  // namespace orrery::sim
