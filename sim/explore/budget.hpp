// Budget: the bounds of a model checking run. Reordering and delaying messages and syncs is free. Every other decision,
// such as a crash or a timer, counts against a limit.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "algorithms/process/message.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::explore {

/// The kinds of decision that are limited. `timers` counts only timers that do not start a new term.
enum class Cost : std::uint8_t { timers, crashes, restarts, wipes, drops, partitions, duplicates };
inline constexpr std::size_t cost_count = 7;

/// One counter (up to 255) per Cost, packed into one word.
class Costs {
 public:
  [[nodiscard]] constexpr std::uint8_t of(Cost cost) const { return static_cast<std::uint8_t>(word_ >> shift(cost)); }
  [[nodiscard]] constexpr Costs with(Cost cost, std::uint8_t count) const {
    Costs other;
    other.word_ = (word_ & ~(std::uint64_t{0xff} << shift(cost))) | std::uint64_t{count} << shift(cost);
    return other;
  }
  /// REQUIRES: of(cost) < 255.
  [[nodiscard]] constexpr Costs with_one_more(Cost cost) const {
    return with(cost, static_cast<std::uint8_t>(of(cost) + 1));
  }
  /// Whether no count is greater than the other's.
  [[nodiscard]] constexpr bool is_within(Costs other) const {
    for (unsigned i = 0; i < cost_count; ++i)
      if (of(static_cast<Cost>(i)) > other.of(static_cast<Cost>(i))) return false;
    return true;
  }
  [[nodiscard]] constexpr std::uint64_t word() const { return word_; }

 private:
  static constexpr unsigned shift(Cost cost) { return 8 * static_cast<unsigned>(cost); }
  std::uint64_t word_ = 0;
};

/// An operation that its client may invoke once its earlier operations have completed.
struct Ask {
  NodeId client;
  Message command;
};

struct Budget {
  Costs most{};
  std::uint64_t terms = 0;  ///< how far the highest term (System::rank_field) may rise
  std::vector<Ask> asks{};
  bool instant_disks = false;    ///< a sync completes before anything else happens
  bool finds_deadlocks = false;  ///< a run that ends while a liveness property has never been true fails
  Duration latest{};             ///< random walks may let time pass between events, up to this time
};

}  // namespace orrery::explore
