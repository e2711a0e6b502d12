// The monitor's rules. A report changes what is known of one node; a round, each interval, sees who has been silent for
// too long and which hold times are over, and repeats to everybody how all stand.
#include "algorithms/cluster/monitoring/protocol/monitor.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "algorithms/process/boot_id.hpp"

namespace orrery::monitoring {
namespace {

/// The state that a node's gauges speak for, and the metric that does.
std::pair<NodeState, std::optional<Metric>> spoken_for(const View& view) {
  std::pair<NodeState, std::optional<Metric>> worst{NodeState::healthy, std::nullopt};
  for (const Metric metric : measured) {
    const Level level = view.watches[place_of(metric)].gauge.level;
    if (level == Level::hard) return {NodeState::pressure, metric};
    if (level == Level::soft && !worst.second) worst = {NodeState::degraded, metric};
  }
  return worst;
}

}  // namespace

void Monitor::on_start(Context& context, const Durable&) {
  state.boot = pick_boot_id(context);
  state.views.resize(config_->nodes.size());
  for (View& view : state.views) {
    view.watches.resize(measured.size());
    view.alarms.resize(enum_names<Metric>.size());
    view.heard = context.now();
    view.damping.at = context.now();
  }
  context.set_timer(round_timer, options().monitor.interval);
}

void Monitor::on(Context& context, NodeId from, const Report& report) {
  View& view = state.views[config_->slot_of[from.value]];
  const std::uint64_t boot = view.newest.number > 0 ? view.newest.boot : report.boot + 1;
  if (!rules().accepts(view.newest, report, context.now() - view.heard > options().monitor.longest_silence())) return;
  take(context, view, from, report, report.boot != boot);
  if (settle(context, view, from)) tell(context, view, from);
}

void Monitor::take(Context& context, View& view, NodeId node, const Report& report, bool booted) {
  view.heard = context.now();
  view.stale = false;
  for (const Metric metric : measured) {
    Watch& watch = view.watches[place_of(metric)];
    // A node that has booted is another one: its leaks are gone, and so is its work.
    if (booted) watch.average = {};
    rules().smooth(watch.average, report.sample[metric], options().monitor.weight);
    rules().update_level(watch.gauge, watch.average.value, context.now(), options().of(metric),
                         options().monitor.grace);
  }
  const auto average = [&](Metric metric) { return view.watches[place_of(metric)].average.value; };
  context.observe(
      Smoothed{node,
               report.boot,
               report.sequence,
               {average(Metric::cpu), average(Metric::memory), average(Metric::disk), average(Metric::queue)}});
}

bool Monitor::settle(Context& context, View& view, NodeId node) {
  const auto [spoken, metric] = spoken_for(view);
  const NodeState target = view.stale ? NodeState::unreachable : spoken;
  const Condition before = view.condition;
  // Of a node that has neither reported nor been silent for long enough nothing is known.
  const bool changed = (view.newest.number > 0 || view.stale) &&
                       rules().change_state(view.condition, target, context.now(), options().monitor.hold);
  if (changed) {
    if (view.stale)
      view.cause = Metric::reports;
    else if (metric)
      view.cause = *metric;
    context.observe(StateChanged{node, target, !before.known, view.cause});
  }
  for (const Metric each : measured) settle_alarm(context, view, node, each);
  settle_alarm(context, view, node, Metric::reports);
  bool told = changed;
  if (changed && rules().is_flap(before, target) && view.damping.flap(context.now(), options().damping))
    context.observe(Suppressed{node, view.damping.penalty / whole_penalty});
  const Monotonic since = view.damping.since;
  if (rules().end_suppression(view.damping, context.now(), options().damping)) {
    context.observe(Reused{node, view.damping.penalty / whole_penalty, context.now() - since});
    told = true;
  }
  return told;
}

void Monitor::settle_alarm(Context& context, View& view, NodeId node, Metric metric) {
  std::optional<Monotonic>& open = view.alarms[place_of(metric)];
  const bool due = metric == Metric::reports ? view.stale : view.watches[place_of(metric)].gauge.level == Level::hard;
  if (rules().opens_alarm(due, open.has_value())) {
    open = context.now();
    context.observe(AlarmOpened{node, metric});
  } else if (!due && open) {
    context.observe(AlarmClosed{node, metric, context.now() - *open});
    open.reset();
  }
}

void Monitor::on_timer(Context& context, TimerId) {
  for (std::size_t slot = 0; slot < state.views.size(); ++slot) {
    View& view = state.views[slot];
    const NodeId node = config_->nodes[slot];
    const Duration age = context.now() - view.heard;
    if (!view.stale && rules().is_stale(age, options().monitor.longest_silence())) {
      view.stale = true;
      context.observe(Stale{node, age});
    }
    (void)settle(context, view, node);
    if (view.condition.known) tell(context, view, node);
    recycle(context, view, node);
  }
  context.set_timer(round_timer, options().monitor.interval);
}

void Monitor::recycle(Context& context, View& view, NodeId node) {
  if (options().monitor.recycle == Duration(0)) return;
  const bool presses = !view.stale && view.condition.state == NodeState::pressure &&
                       view.watches[place_of(Metric::memory)].gauge.level == Level::hard;
  if (!presses) return view.pressed.reset();
  if (!view.pressed) view.pressed = context.now();
  if (context.now() - *view.pressed < options().monitor.recycle) return;
  view.pressed.reset();
  context.send_now(node, Message::of(Recycle{view.newest.boot}));
}

void Monitor::tell(Context& context, const View& view, NodeId node) {
  const bool out = is_out(view.condition.state) || view.damping.suppressed;
  const Message standing = Message::of(Standing{node, view.condition.state, out, state.boot, ++state.number});
  for (const NodeId listener : config_->listeners) context.send_now(listener, standing);
}

MonitorFace Monitor::face() const {
  MonitorFace face;
  for (const View& view : state.views) {
    if (view.condition.known) {
      const NodeState now = view.condition.state;
      ++(now == NodeState::healthy    ? face.healthy
         : now == NodeState::degraded ? face.degraded
         : now == NodeState::pressure ? face.pressure
                                      : face.unreachable);
    }
    face.suppressed += view.damping.suppressed ? 1U : 0U;
    face.alarms += static_cast<std::uint32_t>(
        std::count_if(view.alarms.begin(), view.alarms.end(), [](const auto& open) { return open.has_value(); }));
  }
  return face;
}

}  // namespace orrery::monitoring
