// The words of monitoring. A sample is what a node measured of itself over one interval; a state is what a monitor
// makes of its samples. All metrics are ratios: of the servers, of the memory's limit, of the disk's size, and, for
// the queue, the number of requests that wait.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "algorithms/process/fields.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::monitoring {

enum class Metric : std::uint8_t {
  cpu,
  memory,
  disk,
  queue,
  reports,  ///< not measured: that they have ceased to come
};
/// Those that are measured; they come first.
inline constexpr std::array<Metric, 4> measured{Metric::cpu, Metric::memory, Metric::disk, Metric::queue};
constexpr std::size_t place_of(Metric metric) { return static_cast<std::size_t>(metric); }

enum class NodeState : std::uint8_t {
  healthy,
  degraded,     ///< a soft threshold was exceeded for the grace period: worth knowing, not worth acting on
  pressure,     ///< an enter threshold was reached
  unreachable,  ///< its reports have ceased
};
/// Whether a node in this state should get no work.
constexpr bool is_out(NodeState state) { return state == NodeState::pressure || state == NodeState::unreachable; }

struct Sample {
  Ratio cpu{};     ///< busy servers, over the whole interval
  Ratio memory{};  ///< of its limit, at the interval's end; likewise
  Ratio disk{};    ///< of its size
  Ratio queue{};   ///< requests that wait
  ORRERY_DESCRIBE_AS("NodeSample", Sample, cpu, memory, disk, queue);
  /// REQUIRES: the metric is measured.
  [[nodiscard]] constexpr Ratio operator[](Metric metric) const {
    if (metric == Metric::cpu) return cpu;
    if (metric == Metric::memory) return memory;
    return metric == Metric::disk ? disk : queue;
  }
};

}  // namespace orrery::monitoring
