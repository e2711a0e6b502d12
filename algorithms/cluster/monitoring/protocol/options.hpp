// The knobs of monitoring. Periods are the kubelet's, a tenth as long, where it has them: reports each second instead
// of ten, and so on.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "algorithms/cluster/monitoring/protocol/damping.hpp"
#include "algorithms/cluster/monitoring/protocol/hysteresis.hpp"
#include "algorithms/cluster/monitoring/protocol/metrics.hpp"
#include "algorithms/cluster/monitoring/protocol/rules.hpp"
#include "algorithms/process/options.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::monitoring {

struct MonitorOptions {
  Duration interval = std::chrono::seconds(1);  ///< kubelet: nodeStatusUpdateFrequency 10 s
  std::uint32_t stale = 4;                      ///< intervals; kubelet: node-monitor-grace-period 40 s
  Ratio weight{300'000'000};
  Duration hold = std::chrono::seconds(30);   ///< kubelet: eviction-pressure-transition-period 5 m
  Duration grace = std::chrono::seconds(10);  ///< kubelet: eviction-soft-grace-period, without a default there
  Duration recycle{};

  [[nodiscard]] Duration longest_silence() const { return interval * std::int64_t{stale}; }
};

struct Options {
  MonitorOptions monitor;
  DampingOptions damping;
  Thresholds cpu{{800'000'000}, {950'000'000}, {600'000'000}};
  Thresholds memory_at{{800'000'000}, {900'000'000}, {700'000'000}};  ///< kubelet: memory.available < 100Mi
  Thresholds disk_at{{850'000'000}, {900'000'000}, {800'000'000}};    ///< kubelet: nodefs 10 %, imagefs 15 % available
  Thresholds waiting{{50'000'000'000}, {200'000'000'000}, {20'000'000'000}};
  // of the nodes that are watched
  MemoryOptions memory;
  DiskOptions disk;

  /// REQUIRES: the metric is measured.
  [[nodiscard]] const Thresholds& of(Metric metric) const {
    if (metric == Metric::cpu) return cpu;
    if (metric == Metric::memory) return memory_at;
    return metric == Metric::disk ? disk_at : waiting;
  }
};

/// The options as users set them.
[[nodiscard]] std::span<const OptionSpec> option_specs();
/// Throws OptionError when the options contradict each other.
void check_options(const Options& options);

/// All that a monitor knows before it starts. Shared by all of a world; never changes.
struct Config {
  Options options;  ///< of the only monitor
  std::shared_ptr<const Rules> rules = std::make_shared<const Rules>();
  std::vector<NodeId> nodes;           ///< that are watched, by slot
  std::vector<std::uint32_t> slot_of;  ///< by node; no_slot: not watched
  std::vector<NodeId> listeners;       ///< who is told how they stand
  std::vector<NodeId> monitors;
  std::vector<std::uint32_t> monitor_of;  ///< place among the monitors, by node; no_slot: no monitor
  static constexpr std::uint32_t no_slot = 0xffff'ffff;
};

}  // namespace orrery::monitoring
