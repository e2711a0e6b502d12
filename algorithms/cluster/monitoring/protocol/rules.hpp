// The decisions that the promises of monitoring depend on, each with its reason. Rules are virtual only so that a test
// can replace one with a bug.
#pragma once

#include <cstdint>

#include "algorithms/cluster/monitoring/protocol/damping.hpp"
#include "algorithms/cluster/monitoring/protocol/heard.hpp"
#include "algorithms/cluster/monitoring/protocol/hysteresis.hpp"
#include "algorithms/cluster/monitoring/protocol/metrics.hpp"
#include "algorithms/cluster/monitoring/protocol/smoothing.hpp"

namespace orrery::monitoring {

class Rules {
 public:
  virtual ~Rules() = default;

  /// CPU use is averaged over the interval: at one instant, a worker is either busy or idle.
  [[nodiscard]] virtual Sample sample(NodeMetrics& metrics, std::uint32_t workers, Ratio memory,
                                      const DiskOptions& disk, std::uint64_t queued, Monotonic now) const {
    return {metrics.busy.take(workers, now),
            memory,
            share_of(metrics.written, disk.size),
            {static_cast<std::int64_t>(queued) * 1'000'000'000}};
  }
  /// A node that is restarting uses no resources, so its reports would look healthy.
  [[nodiscard]] virtual bool sends_report(bool is_restarting) const { return !is_restarting; }

  /// A report that was overtaken would undo a newer one.
  [[nodiscard]] virtual bool accepts(Newest& newest, const Report& report, bool after_silence) const {
    if (after_silence) newest.forget_other_boots();
    return newest.note(report.boot, report.sequence);
  }
  /// The first sample is the average.
  virtual void smooth(Average& average, Ratio value, Ratio weight) const {
    average.value = average.begun ? smoothed(average.value, value, weight) : value;
    average.begun = true;
  }
  /// A level ends only below a lower threshold, so a value that hovers at a threshold changes nothing.
  virtual void update_level(Gauge& gauge, Ratio value, Monotonic now, const Thresholds& at, Duration grace) const {
    if (value >= at.soft && !gauge.above) gauge.since = now;
    gauge.above = value >= at.soft;
    if (value < at.leave)
      gauge.level = Level::normal;
    else if (value >= at.enter)
      gauge.level = Level::hard;
    else if (gauge.level == Level::normal && gauge.above && now - gauge.since >= grace)
      gauge.level = Level::soft;
  }
  /// A dead node cannot report that it is dead.
  [[nodiscard]] virtual bool is_stale(Duration age, Duration limit) const { return age > limit; }
  /// A state lasts at least `hold`, but a silent node is unreachable at once. Returns whether the state is new.
  virtual bool change_state(Condition& condition, NodeState target, Monotonic now, Duration hold) const {
    if (condition.known && target == condition.state) return false;
    if (condition.known && target != NodeState::unreachable && now - condition.since < hold) return false;
    condition = {true, target, now};
    return true;
  }
  /// One incident raises one alarm.
  [[nodiscard]] virtual bool opens_alarm(bool is_due, bool is_open) const { return is_due && !is_open; }
  /// Only a node that was in use can flap.
  [[nodiscard]] virtual bool is_flap(const Condition& before, NodeState after) const {
    return before.known && !is_out(before.state) && is_out(after);
  }
  /// A node is used again once its penalty has decayed (RFC 2439). Returns whether that happens now.
  virtual bool end_suppression(Damping& damping, Monotonic now, const DampingOptions& options) const {
    if (!damping.suppressed ||
        decayed(damping.penalty, now - damping.at, options.half_life) >= options.reuse * whole_penalty)
      return false;
    damping.decay(now, options);
    damping.suppressed = false;
    return true;
  }

  /// A monitor that has died must not keep a node excluded.
  [[nodiscard]] virtual bool exclusion_expires(const Heard& status, Monotonic now, Duration limit) const {
    return status.out && now - status.at > limit;
  }
};

}  // namespace orrery::monitoring
