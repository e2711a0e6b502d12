// The liveness property cluster.recovers: when it is true, and how long a cluster may need to get there.
#pragma once

#include <bitset>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/cluster/balancing/protocol/options.hpp"
#include "algorithms/process/demand.hpp"

namespace orrery::balancing {

/// The outcomes of the last 100 operations.
struct RecentOutcomes {
  static constexpr std::uint32_t kept = 100;
  std::bitset<kept> succeeded;
  std::uint32_t count = 0;

  void add(bool has_succeeded) {
    (succeeded <<= 1)[0] = has_succeeded;
    if (count < kept) ++count;
  }
  [[nodiscard]] bool reach(std::uint64_t percent) const { return 100 * succeeded.count() >= percent * count; }
};

/// The service has recovered if enough recent operations succeeded. Under a light load, failures during a fault stay
/// recent for a long time, so it is also enough if the operations that began after the faults succeeded.
class Recovery {
 public:
  Recovery() = default;
  explicit Recovery(const ScenarioDelays& delays);

  void follow(const Step& step, const Config& config, Verdicts& verdicts);
  [[nodiscard]] std::string summary() const;

 private:
  struct Begun {
    OperationId id;
    std::optional<Outcome> outcome;
  };
  void count_since_faults(const Step& step);

  std::uint64_t percent_ = 90;  // that must succeed
  Duration request_interval_{};
  Demand demand_;
  RecentOutcomes all_;
  RecentOutcomes since_faults_;
  std::optional<Duration> last_fault_;
  std::vector<Begun> uncounted_;  // began after the last fault; in that order
};

[[nodiscard]] DeadlineTerms recovery_terms(const Config& config, const ScenarioDelays& delays);

}  // namespace orrery::balancing
