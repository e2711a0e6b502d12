// Budget: how large the runs are that a search goes through. Messages and syncs come in any order and as late as they
// like for nothing; all else that may be chosen is counted.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "algorithms/process/message.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::explore {

/// What is counted. `timers`: those that begin no new term.
enum class Cost : std::uint8_t { timers, crashes, restarts, wipes, drops, partitions, duplicates };
inline constexpr std::size_t cost_count = 7;

/// A count up to 255 of each cost, in one word.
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

/// An operation that its client may be asked for, once it has ended those before.
struct Ask {
  NodeId client;
  Message command;
};

struct Budget {
  Costs most{};
  std::uint64_t terms = 0;  ///< by how much the highest rank of a face (System::rank_field) may rise
  std::vector<Ask> asks{};
  bool instant_disks = false;  ///< a sync is answered before anything else happens
};

}  // namespace orrery::explore
