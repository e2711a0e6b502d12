// Deduplicates the facts of a replicated table, because every leader that applies a command emits them again.
#pragma once

#include <cstdint>

#include "algorithms/process/claim.hpp"

namespace orrery::locking {

struct News {
  std::uint64_t command = 0;  ///< the last command that was reported
  std::uint64_t event = 0;    ///< the event that reported it

  /// Whether this is the first event to report the command. Remembers the command.
  [[nodiscard]] bool take(const Step& step, std::uint64_t told) {
    if (told < command || (told == command && step.event != event)) return false;
    command = told;
    event = step.event;
    return true;
  }
};

}  // namespace orrery::locking
