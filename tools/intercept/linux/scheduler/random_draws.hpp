// Turns one seed into a series of random numbers, for choices that are too many to be the simulator's own.
#pragma once

#include <cstdint>

#include "algorithms/process/digest.hpp"

namespace orrery::programs {

struct RandomDraws {
  /// As with `model` 4. One mix() of successive ordinals gives only 16 of the 256 series of eight coin tosses.
  bool are_correlated = false;

  [[nodiscard]] std::uint64_t at(std::uint64_t seed, std::uint64_t ordinal) const {
    const std::uint64_t mixed = mix(seed, ordinal);
    return are_correlated ? mixed : mix(mixed, 0);
  }
};

}  // namespace orrery::programs
