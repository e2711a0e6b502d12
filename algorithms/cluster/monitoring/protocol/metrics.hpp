// What a simulated node measures of itself, from the work that it does: servers that are busy, requests that it holds,
// what it has leaked since it booted, and what it has written since its disk was new.
#pragma once

#include <chrono>
#include <cstdint>

#include "algorithms/cluster/monitoring/protocol/types.hpp"

namespace orrery::monitoring {

/// In KiB. At its limit the node is killed and starts again with nothing that it held, as a container is that runs out
/// of memory.
struct MemoryOptions {
  std::uint32_t limit = 1'048'576;
  std::uint32_t base = 131'072;
  std::uint32_t per_request = 1024;  ///< that it holds, served or waiting
  std::uint32_t leak = 0;            ///< for each request served
  Duration restart = std::chrono::seconds(2);
};
/// In KiB. A node with a full disk answers with errors.
struct DiskOptions {
  std::uint32_t size = 1'048'576;
  std::uint32_t per_request = 0;  ///< written for each request
  Duration rotate{};              ///< this often all that was written is removed; 0: never
};

/// Busy time, exactly: every change of how many are busy is noted, nothing is sampled at an instant.
struct BusyTime {
  Monotonic began{};  ///< the interval
  Monotonic changed{};
  std::uint32_t busy = 0;
  Duration sum{};  ///< over all servers, from `began` to `changed`
  ORRERY_DESCRIBE(BusyTime, began, changed, busy, sum);
  void note(std::uint32_t now_busy, Monotonic now);
  /// The share of the servers' time since the last take, which begins the next interval. REQUIRES: servers > 0, up to
  /// 256; the interval is below 2^53 ns.
  [[nodiscard]] Ratio take(std::uint32_t servers, Monotonic now);
};

struct NodeMetrics {
  BusyTime busy;
  std::uint64_t leaked = 0;   ///< KiB, since the node booted
  std::uint64_t written = 0;  ///< KiB, on the disk
  std::uint64_t sequence = 0;
  std::uint64_t boot = 0;  ///< id of this one
  ORRERY_DESCRIBE(NodeMetrics, busy, leaked, written, sequence, boot);
  /// In KiB, with so many requests held.
  [[nodiscard]] std::uint64_t memory(std::uint64_t held, const MemoryOptions& options) const;
  [[nodiscard]] bool disk_full(const DiskOptions& options) const {
    return options.per_request > 0 && written + options.per_request > options.size;
  }
  /// A request was served. REQUIRES: not disk_full().
  void served(const MemoryOptions& memory_options, const DiskOptions& disk_options);
};

/// Of `whole`, as a ratio. REQUIRES: whole > 0; part below 2^33.
[[nodiscard]] constexpr Ratio share_of(std::uint64_t part, std::uint64_t whole) {
  return {static_cast<std::int64_t>(part * 1'000'000'000 / whole)};
}

}  // namespace orrery::monitoring
