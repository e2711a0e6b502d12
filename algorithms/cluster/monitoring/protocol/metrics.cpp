// The integral of busy servers over time, and sums of what requests cost.
#include "algorithms/cluster/monitoring/protocol/metrics.hpp"

#include <algorithm>

namespace orrery::monitoring {

void BusyTime::note(std::uint32_t now_busy, Monotonic now) {
  sum += (now - changed) * std::int64_t{busy};
  changed = now;
  busy = now_busy;
}

Ratio BusyTime::take(std::uint32_t servers, Monotonic now) {
  note(busy, now);
  const std::int64_t all = (now - began).count() * std::int64_t{servers};
  // In microseconds the product stays below 2^63 for intervals of up to an hour.
  const std::int64_t share = all < 1000 ? 0 : (sum.count() / 1000) * 1'000'000 / (all / 1000) * 1000;
  began = now;
  sum = Duration(0);
  return {std::min<std::int64_t>(share, 1'000'000'000)};
}

std::uint64_t NodeMetrics::memory(std::uint64_t held, const MemoryOptions& options) const {
  return options.base + held * options.per_request + leaked;
}

void NodeMetrics::served(const MemoryOptions& memory_options, const DiskOptions& disk_options) {
  leaked += memory_options.leak;
  written += disk_options.per_request;
}

}  // namespace orrery::monitoring
