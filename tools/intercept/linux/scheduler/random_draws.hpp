// Turns one seed into a series of random numbers, for choices that are too many to be the simulator's own.
#pragma once

#include <cstdint>

#include "algorithms/process/digest.hpp"

namespace orrery::programs {

/// One mix() of successive ordinals would give only 16 of the 256 series of eight coin tosses.
[[nodiscard]] inline std::uint64_t random_draw(std::uint64_t seed, std::uint64_t ordinal) {
  return mix(mix(seed, ordinal), 0);
}

}  // namespace orrery::programs
