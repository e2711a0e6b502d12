// The quorum arithmetic of the checkers, which must not share a bug with the protocol's.
#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <span>

#include "algorithms/store/protocol/layout.hpp"

namespace orrery::store {

/// Whether `counts` is true of more than half of the replicas.
template <class Counts>
[[nodiscard]] bool has_majority(std::span<const Identity> replicas, Counts counts) {
  return 2 * std::ranges::count_if(replicas, counts) > std::ssize(replicas);
}

/// The replicas of an older configuration from which `taker` needs the segment. There are none if it does not hold the
/// segment in the newest configuration, or if that has the same replicas.
[[nodiscard]] inline std::span<const Identity> givers_of(const Layout& layout, std::uint32_t older, Segment segment,
                                                         Identity taker) {
  const auto before = layout.replicas(older, segment);
  const auto after = layout.replicas(layout.newest(), segment);
  if (!std::ranges::contains(after, taker) || std::ranges::is_permutation(before, after)) return {};
  return before;
}

}  // namespace orrery::store
