// Newest: whether something numbered is newer than all that came before it, from a sender that may boot anew. Boots
// have ids without order, for a wall clock may be set back: one that was seen and is over comes no more.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "algorithms/process/fields.hpp"

namespace orrery::monitoring {

struct Newest {
  std::uint64_t boot = 0;
  std::uint64_t number = 0;         ///< 0: nothing came yet
  std::vector<std::uint64_t> over;  ///< boots before, the latest last
  ORRERY_DESCRIBE(Newest, boot, number, over);
  /// So many boots that are over are remembered.
  static constexpr std::size_t remembered = 8;

  /// For when the current boot has gone silent. It may have been a delayed message of an earlier boot that had not been
  /// seen, and then the boot that it displaced is the live one.
  void forget_other_boots() { over.clear(); }

  /// Returns whether it is newer, and remembers it then. REQUIRES: numbers of a boot begin at 1.
  bool note(std::uint64_t its_boot, std::uint64_t its_number) {
    if (number > 0 && its_boot == boot) {
      if (its_number <= number) return false;
      number = its_number;
      return true;
    }
    if (std::find(over.begin(), over.end(), its_boot) != over.end()) return false;
    if (number > 0) over.push_back(boot);
    if (over.size() > remembered) over.erase(over.begin());
    boot = its_boot;
    number = its_number;
    return true;
  }
};

}  // namespace orrery::monitoring
