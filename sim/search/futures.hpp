// Finds the event that made a failure likely (`orrery why`). From a point in the failing run, the simulation is rerun
// many times with new random choices; each rerun is called a "future". Scheduled faults are kept, as are the operations
// and faults of a scripted scenario. The decisive event is the one at which the fraction of reruns that violate the
// same property rises most.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "algorithms/process/digest.hpp"
#include "sim/plan/plan.hpp"
#include "sim/world/observer.hpp"

namespace orrery::sim {

/// A point in the failing run: just after an event, or before the first.
struct DecidedMoment {
  std::uint64_t event = 0;  ///< the number of events so far
  Duration at{};
  std::string what;                 ///< a description of the event; empty: the start
  std::optional<std::size_t> step;  ///< the index of the plan's step that contains the event
  std::uint32_t failed = 0;         ///< reruns that violated the same property
  bool follows_gap = false;         ///< other events lie between the previous point and this one
};

struct Decision {
  std::string claim;                   ///< the violated property; empty: the code under test crashed
  std::string evidence;                ///< of the failure
  std::uint32_t futures = 0;           ///< the number of reruns from each point
  std::vector<DecidedMoment> moments;  ///< in order; the last is the failure itself
  std::size_t turning = 0;             ///< the point whose event raised the failure rate most
  std::size_t before = 0;              ///< the point before that event
  Digest digest{};                     ///< of the failing run
  std::uint64_t events = 0;            ///< of the failing run
};

/// Thrown by decided() when repeating the failing run gives a different run.
struct RerunDiffers : std::runtime_error {
  /// The state of a run after the same number of steps.
  struct Progress {
    Digest digest;
    std::uint64_t events = 0;
    bool operator==(const Progress&) const = default;
  };
  RerunDiffers(Progress of_first, Progress of_again)
      : std::runtime_error("two runs with the same seed differ"), first(of_first), again(of_again) {}

  Progress first;
  Progress again;
};

struct FutureLimits {
  std::uint32_t futures = 100;       ///< reruns from each point; fewer for a long run
  std::uint32_t moments = 48;        ///< the maximum number of points examined
  std::uint64_t events = 4'000'000;  ///< approximate limit for all reruns together
  bool (*interrupted)() = nullptr;   ///< polled; true: return what is known so far
};

/// Examines evenly spaced points in the run of `seed`, then refines where the failure rate rises. Returns nullopt if
/// the run neither violates a property nor crashes. The result is deterministic.
[[nodiscard]] std::optional<Decision> decided(const Plan& plan, std::uint64_t seed, const FutureLimits& limits = {});

}  // namespace orrery::sim
