// Flap damping: whoever changes too often is left out until it has been steady for a while. Each flap adds a penalty;
// it decays with a half-life; above one threshold the node is suppressed, below a lower one it is used again.
// source: RFC 2439 (BGP route flap damping), sections 4.2 and 4.4
#pragma once

#include <chrono>
#include <cstdint>

#include "algorithms/process/fields.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::monitoring {

/// The figures of merit are those that routers ship with; their half-life of 15 minutes is 15 seconds here, and the
/// longest suppression likewise four of them.
struct DampingOptions {
  std::uint32_t penalty = 1000;
  std::uint32_t suppress = 2000;  ///< 0: nobody is suppressed
  std::uint32_t reuse = 750;
  Duration half_life = std::chrono::seconds(15);
  Duration longest = std::chrono::seconds(60);
};

/// In thousandths of a point.
using Penalty = std::uint64_t;
inline constexpr Penalty whole_penalty = 1000;

/// What is left of it. Whole numbers; within 1e-4 of the true value. REQUIRES: elapsed >= 0, half_life > 0.
[[nodiscard]] Penalty decayed(Penalty penalty, Duration elapsed, Duration half_life);
/// No penalty grows above this: from here it takes `longest` to decay to `reuse` (RFC 2439, 4.2).
[[nodiscard]] Penalty ceiling_of(const DampingOptions& options);

struct Damping {
  Penalty penalty = 0;  ///< at `at`
  Monotonic at{};
  bool suppressed = false;
  Monotonic since{};  ///< suppressed: from then on
  ORRERY_DESCRIBE_AS("FlapDamping", Damping, penalty, at, suppressed, since);

  void decay(Monotonic now, const DampingOptions& options);
  /// The node has flapped. Returns whether that suppresses it.
  bool flap(Monotonic now, const DampingOptions& options);
};

}  // namespace orrery::monitoring
