// Applies the definition of recovery to the services of a run. A component of the fault injector, which knows when the
// faults began and ended. It reads the records only now and then, at growing intervals, so the cost of an operation
// stays constant.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "algorithms/process/service.hpp"
#include "sim/faults/faults.hpp"

namespace orrery::sim {

/// Where one service stands.
struct ServiceReport {
  std::string_view property;  ///< may be empty
  bool has_own_condition = false;
  std::size_t requests = 0;
  bool is_promised = true;  ///< if not, the figures say why
  Recovery recovery{};
  const DoubtSpec* suspicion = nullptr;  ///< if the finding is only that
  Duration limit{};
};

class RecoveryWatch {
 public:
  /// Call after each event of the fault injector.
  void follow(const World& world, const Faults& faults);
  /// Call after every event. May set the world's violation.
  void after(World& world, const Faults& faults) {
    if (world.now() >= next_check_) check(world, faults, false);
  }
  /// The run has reached its end. May set the world's violation.
  void settle(World& world, const Faults& faults) { check(world, faults, true); }

  [[nodiscard]] bool have_faults_begun() const { return faults_began_ != Duration::max(); }
  /// Of the services whose properties are checked. While faults are active, each has too few samples.
  [[nodiscard]] std::vector<ServiceReport> reports(const World& world, const Faults& faults) const;

 private:
  void check(World& world, const Faults& faults, bool is_final);

  Duration faults_began_ = Duration::max();
  std::uint32_t quiet_number_ = 0;
  Duration next_check_ = std::chrono::seconds(1);
  std::vector<ServiceReport> suspected_;  // clear drops that were only suspicions; they count even if they end
};

}  // namespace orrery::sim
