// Chooses which of a node's runnable threads goes next. On a real machine any may, so this is a random choice that the
// search strategies can vary.
#pragma once

#include <cstdint>
#include <span>

#include "algorithms/process/choices.hpp"

namespace orrery::programs {

struct Thread;

enum class ThreadStrategy : std::uint8_t {
  in_turn,  ///< the one that has been runnable the longest
  random,
  /// The one with the highest priority, and sometimes one is delayed while time passes: PCT (Burckhardt, Kothari,
  /// Musuvathi, Nagarakatte, ASPLOS 2010), with new priorities every quarter of a second.
  pct
};

class ThreadOrder {
 public:
  /// `depth`: for pct, one more than the expected number of delayed threads among 24.
  ThreadOrder(ThreadStrategy strategy, std::uint32_t depth) : strategy_(strategy), depth_(depth) {}

  void begin_turn(Duration clock, Picker& random);
  /// REQUIRES: `runnable` is not empty.
  [[nodiscard]] Thread& choose(std::span<Thread* const> runnable);
  /// The earliest time at which a runnable thread may run.
  [[nodiscard]] Duration not_before(const Thread& thread) const;
  /// Whether a thread that wakes another may lose the processor to it.
  [[nodiscard]] bool preempts() const { return period_seed_ != 0; }

 private:
  ThreadStrategy strategy_;
  std::uint32_t depth_;
  Duration period_end_{};
  std::uint64_t period_seed_ = 0;  // 0, the default choice, means in turn
  std::uint64_t choices_ = 0;
};

}  // namespace orrery::programs
