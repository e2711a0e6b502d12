// A backend's metrics: they follow its work, go to its monitors each interval, and at their limits it fails: with a
// full disk by errors, with all its memory gone by starting again.
#include <utility>

#include "algorithms/cluster/balancing/protocol/backend.hpp"
#include "algorithms/cluster/monitoring/protocol/facts.hpp"
#include "algorithms/process/boot_id.hpp"

namespace orrery::balancing {

void Backend::start_metrics(Context& context, const Durable& durable) {
  state.metrics.boot = pick_boot_id(context);
  for (const JournalRecord& record : durable.records)
    if (const auto* used = record.content.as<monitoring::DiskUsed>()) state.metrics.written = used->written;
  context.set_timer(measure_timer, config_->monitoring->options.monitor.interval);
  if (metering().disk.rotate > Duration(0)) context.set_timer(rotate_timer, metering().disk.rotate);
}

void Backend::note_busy(Context& context) {
  if (config_->metered) state.metrics.busy.note(state.busy, context.now());
}

Status Backend::finish_work() {
  if (!config_->metered) return Status::ok;
  if (state.metrics.disk_full(metering().disk)) return Status::error;
  state.metrics.served(metering().memory, metering().disk);
  return Status::ok;
}

void Backend::measure(Context& context) {
  const monitoring::Options& options_here = metering();
  const monitoring::Rules& rules = *config_->monitoring->rules;
  const std::uint64_t memory = state.away ? 0 : state.metrics.memory(held(), options_here.memory);
  const std::uint64_t queue = state.queue.size();
  const monitoring::Sample sample =
      rules.sample(state.metrics, options().concurrency, monitoring::share_of(memory, options_here.memory.limit),
                   options_here.disk, queue, context.now());
  context.observe(monitoring::Sampled{context.self(), sample.cpu, sample.memory, sample.disk, queue});
  if (rules.sends_report(state.away)) {
    const Message report = Message::of(monitoring::Report{state.metrics.boot, ++state.metrics.sequence, sample});
    for (const NodeId monitor : config_->monitoring->monitors) context.send_now(monitor, report);
  }
  if (options_here.disk.per_request > 0) {
    context.append(Message::of(monitoring::DiskUsed{state.metrics.written}));
    context.sync();
  }
  context.set_timer(measure_timer, config_->monitoring->options.monitor.interval);
}

bool Backend::runs_out(Context& context) {
  if (!config_->metered || state.metrics.memory(held(), metering().memory) < metering().memory.limit) return false;
  restart(context, false);
  return true;
}

void Backend::on(Context& context, NodeId, const monitoring::Recycle& recycle) {
  if (!state.away && recycle.boot == state.metrics.boot) restart(context, true);
}

void Backend::restart(Context& context, bool ordered) {
  context.observe(monitoring::Restarted{ordered, held()});
  for (const Send& reset : resets()) context.send_now(reset.to, reset.message);
  for (std::uint32_t server = 0; server < state.serving.size(); ++server)
    if (std::exchange(state.serving[server], Job{}) != Job{}) context.cancel_timer({server});
  state.busy = 0;
  note_busy(context);
  while (!state.queue.empty()) state.queue.drop_front(1);
  state.metrics.leaked = 0;
  // What it reports from now on is another life: its averages begin anew.
  ++state.metrics.boot;
  state.metrics.sequence = 0;
  state.away = true;
  context.set_timer(back_timer, metering().memory.restart);
}

}  // namespace orrery::balancing
