// Decides which unsynced changes survive a power failure. Changes are numbered in the order in which they were made.
// This file makes the random choice for each one; the file system's rules then add dependencies between them.
#pragma once

#include <cstdint>

#include "tools/intercept/linux/scheduler/random_draws.hpp"

namespace orrery::programs {

/// The file system whose rules a disk follows; see tools/docs/how-to/simulate-power-failures.md.
enum class FileSystemKind : std::uint8_t {
  ext4,     ///< with data=ordered
  xfs,      ///< as ext4, but appended data may have holes, and a rename does not wait for data
  posix,    ///< guarantees only what POSIX requires
  durable,  ///< every write is durable immediately
};

using ChangeNumber = std::uint64_t;

/// The number of bytes that a disk writes atomically.
inline constexpr std::uint64_t sector_size = 512;

struct Survival {
  enum class Manner : std::uint8_t { nothing, prefix, scattered };
  Manner manner{};
  ChangeNumber cut = 0;  ///< for Manner::prefix: the first change that is lost
  bool tears = false;    ///< whether a write may be torn (survive in part)
  std::uint64_t luck = 0;

  [[nodiscard]] bool keeps(ChangeNumber change) const {
    return manner == Manner::prefix ? change < cut : manner == Manner::scattered && random_draw(luck, change) % 2 == 0;
  }
  /// Whether one sector of a write survives. `sector` is its index among the `count` sectors that the write touched.
  [[nodiscard]] bool keeps(ChangeNumber change, std::uint64_t sector, std::uint64_t count) const {
    if (!tears || count == 1) return keeps(change);
    if (manner == Manner::scattered) return random_draw(mix(luck, change), sector) % 2 == 0;
    return manner == Manner::prefix && (change < cut || (change == cut && sector <= luck % (count - 1)));
  }
  /// Whether the file size set by a write survives, regardless of whether the write's data does.
  [[nodiscard]] bool keeps_size(ChangeNumber change) const {
    return manner == Manner::scattered && random_draw(~luck, change) % 2 == 0;
  }
};

}  // namespace orrery::programs
