// A cut depends on the ordinal of the turn within its connection, and not on the time or on other connections.
#include "tools/intercept/linux/net/segmenter.hpp"

#include <algorithm>
#include <numeric>

#include "algorithms/process/digest.hpp"
#include "tools/intercept/linux/scheduler/random_draws.hpp"

namespace orrery::programs {

std::size_t Segmenter::first_part(std::span<const std::size_t> write_sizes) {
  const auto sum_of = [](std::span<const std::size_t> sizes) {
    return std::accumulate(sizes.begin(), sizes.end(), std::size_t{0});
  };
  if (!seed_ || write_sizes.empty()) return sum_of(write_sizes);
  const std::uint64_t random = random_draw(*seed_, ++turns_);
  // The write is chosen first, so that a small header is cut off as often as a large body is cut.
  const std::size_t write = random % write_sizes.size();
  const std::size_t size = write_sizes[write];
  const std::size_t segments = (size + ethernet_mss - 1) / ethernet_mss;
  const std::size_t segments_before_cut = 1 + mix(random, write) % segments;
  return sum_of(write_sizes.first(write)) + std::min(segments_before_cut * ethernet_mss, size);
}

}  // namespace orrery::programs
