// Chooses where a TCP stream is cut into segments, so that a program which expects a whole message from one read fails
// as it would on Linux. Linux can begin a new segment after each write, and after each MSS within a write. Of those
// places the seed takes at most one in what a connection sends in a turn: one cut shows a framing bug, and each further
// one would cost events.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

namespace orrery::programs {

/// The payload of a full segment with an MTU of 1,500 bytes and TCP timestamps.
inline constexpr std::size_t ethernet_mss = 1'448;

/// For one direction of one connection.
class Segmenter {
 public:
  /// Never cuts.
  Segmenter() = default;
  explicit Segmenter(std::uint64_t seed) : seed_(seed) {}

  /// `write_sizes`: of the writes in one turn, none of them 0. Returns how many of their bytes are sent first, before
  /// the rest. That is all of them if there is no cut.
  [[nodiscard]] std::size_t first_part(std::span<const std::size_t> write_sizes);

 private:
  std::optional<std::uint64_t> seed_;
  std::uint64_t turns_ = 0;
};

}  // namespace orrery::programs
