// A monitor: it takes what nodes report, smooths it, and says how each stands: to balancers by message, at each change
// and each interval; to people by alarms, one for each node and metric. It never trusts silence.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "algorithms/cluster/monitoring/protocol/facts.hpp"
#include "algorithms/cluster/monitoring/protocol/messages.hpp"
#include "algorithms/cluster/monitoring/protocol/newest.hpp"
#include "algorithms/cluster/monitoring/protocol/options.hpp"
#include "algorithms/cluster/monitoring/protocol/smoothing.hpp"
#include "algorithms/process/process.hpp"

namespace orrery::monitoring {

enum class MonitorRole : std::uint8_t { monitoring };

struct MonitorFace {
  MonitorRole role{};
  std::uint32_t healthy = 0;  ///< nodes
  std::uint32_t degraded = 0;
  std::uint32_t pressure = 0;
  std::uint32_t unreachable = 0;  ///< and known to be
  std::uint32_t suppressed = 0;
  std::uint32_t alarms = 0;  ///< open
  ORRERY_DESCRIBE(MonitorFace, role, healthy, degraded, pressure, unreachable, suppressed, alarms);
};

/// What is known of one metric of one node.
struct Watch {
  Average average;
  Gauge gauge;
  ORRERY_DESCRIBE_AS("MetricWatch", Watch, average, gauge);
};

/// A node, as its monitor sees it.
struct View {
  Newest newest;      ///< report
  Monotonic heard{};  ///< it came; before the first: the monitor's own boot
  bool stale = false;
  std::vector<Watch> watches;  ///< by measured metric
  Condition condition;
  Metric cause{};  ///< of the state, as StateChanged has it
  Damping damping;
  std::vector<std::optional<Monotonic>> alarms;  ///< by metric: open since
  std::optional<Monotonic> pressed;              ///< its memory is under pressure since, and it was not told to recycle
  ORRERY_DESCRIBE_AS("NodeView", View, newest, heard, stale, watches, condition, cause, damping, alarms, pressed);
};

struct MonitorState {
  std::uint64_t boot = 0;    ///< id of this one
  std::uint64_t number = 0;  ///< of the last Standing
  std::vector<View> views;   ///< by slot
  ORRERY_DESCRIBE(MonitorState, boot, number, views);
};

class Monitor final : public ProcessOf<Monitor, MonitorWire> {
 public:
  static constexpr TimerId round_timer{0};

  /// REQUIRES: config is not null.
  explicit Monitor(std::shared_ptr<const Config> config) : config_(std::move(config)) {}

  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  void on(Context& context, NodeId from, const Report& report);

  [[nodiscard]] MonitorFace face() const;

  MonitorState state;

 private:
  [[nodiscard]] const Rules& rules() const { return *config_->rules; }
  [[nodiscard]] const Options& options() const { return config_->options; }

  void take(Context& context, View& view, NodeId node, const Report& report, bool booted);
  /// Applies what is known of a node to its state, alarms and damping; returns whether balancers should hear of it.
  bool settle(Context& context, View& view, NodeId node);
  void settle_alarm(Context& context, View& view, NodeId node, Metric metric);
  void recycle(Context& context, View& view, NodeId node);
  void tell(Context& context, const View& view, NodeId node);

  std::shared_ptr<const Config> config_;
};

}  // namespace orrery::monitoring
