// Ends a run of variable length once the system has recovered: the recovery period has begun, every workload has
// started, and no liveness property is still waiting. The run then goes on for Plan::after_recovery, because a lost
// write or a split brain often shows only when the nodes work together again, and until its clients are served.
#pragma once

#include "sim/driver/recovery_watch.hpp"
#include "sim/driver/written_claims.hpp"
#include "sim/plan/plan.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

class EarlyEnd {
 public:
  /// REQUIRES: the plan outlives this.
  explicit EarlyEnd(const Plan& plan);

  /// Call after every event. Returns whether the run should end now.
  [[nodiscard]] bool is_due(const World& world, const WrittenClaims& written, const RecoveryWatch& recovery,
                            const Faults& faults) {
    return world.now() >= next_check_ && !world.stopped() && check(world, written) &&
           !awaits_service(world, recovery, faults);
  }
  /// Whether a liveness property would have been violated without the grace period.
  [[nodiscard]] bool needed_grace() const { return needed_grace_; }

 private:
  [[nodiscard]] bool check(const World& world, const WrittenClaims& written);
  [[nodiscard]] bool awaits_service(const World& world, const RecoveryWatch& recovery, const Faults& faults);
  [[nodiscard]] bool is_overdue(const World& world, const WrittenClaims& written) const;

  const Plan* plan_;
  Duration next_check_ = Duration::max();
  bool has_recovered_ = false;
  bool needed_grace_ = false;
};

}  // namespace orrery::sim
