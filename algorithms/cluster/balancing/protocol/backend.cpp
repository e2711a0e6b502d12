// The backend's rules: first come, first served; what was begun is finished, whether anybody still waits for it or not.
#include "algorithms/cluster/balancing/protocol/backend.hpp"

#include <algorithm>
#include <utility>

namespace orrery::balancing {
namespace {

constexpr Site site_service("cluster.service_time");
constexpr Site site_error("cluster.error");
constexpr std::uint32_t backend_billion = 1'000'000'000;

Message failure_of(const Job& job, Status status) {
  return job.check != 0 ? Message::of(Unhealthy{job.check, status}) : Message::of(Served{job.attempt, status, {}});
}

}  // namespace

Duration while_cold(Duration takes, Duration since, const WarmUpOptions& warm_up) {
  if (since >= warm_up.time) return takes;
  const std::int64_t left_per_mille = (warm_up.time - since) / std::max(warm_up.time / 1000, Duration(1));
  const std::int64_t millionths =
      (std::int64_t{warm_up.factor} - 1) * std::min<std::int64_t>(left_per_mille, 1000) * 1000;
  // takes * millionths / 10^6, without a product that does not fit
  constexpr std::int64_t million = 1'000'000;
  const std::int64_t whole = takes.count() / million;
  if (whole > Spread::kLongest.count() / std::max<std::int64_t>(millionths, 1)) return takes + Spread::kLongest;
  return takes + Duration(whole * millionths + takes.count() % million * millionths / million);
}

void Backend::on_start(Context& context, const Durable& durable) {
  state.serving.resize(options().concurrency);
  if (config_->metered) start_metrics(context, durable);
  if (config_->store) state.caller.start(context, *config_->store);
}

std::vector<Send> Backend::resets() const {
  std::vector<Send> sends;
  const auto reset = [&](const Job& job) {
    if (job.balancer != no_node) sends.push_back({job.balancer, failure_of(job, Status::connection_reset), {}});
  };
  std::ranges::for_each(state.serving, reset);
  for (std::uint64_t i = 0; i < state.queue.size(); ++i) reset(state.queue[i]);
  return sends;
}

Message Backend::refusal(const Message& message) const {
  if (const auto* check = message.as<Check>()) return Message::of(Unhealthy{check->round, Status::connection_refused});
  const auto* serve = message.as<Serve>();
  return serve != nullptr ? Message::of(Served{serve->attempt, Status::connection_refused, {}}) : Message();
}

bool Backend::errs(Context& context, ErrorTarget target) const {
  const ErrorOptions& errors = options().errors;
  if (errors.share.parts_per_billion == 0) return false;
  if (errors.affects != target && errors.affects != ErrorTarget::both) return false;
  const Duration since = context.now().time_since_epoch();
  if (since < errors.from || since >= errors.until) return false;
  return context.pick(site_error, backend_billion) >=
         backend_billion - static_cast<std::uint32_t>(errors.share.parts_per_billion);
}

void Backend::on(Context& context, NodeId from, const Serve& serve) {
  if (state.away) return context.send_now(from, refusal(Message::of(serve)));
  if (errs(context, ErrorTarget::requests))
    return context.send_now(from, Message::of(Served{serve.attempt, Status::error, {}}));
  if (config_->metered && state.metrics.disk_full(metering().disk))
    return context.send_now(from, Message::of(Served{serve.attempt, Status::error, {}}));
  if (take(context, {from, serve.attempt, 0, serve.client, serve.operation, serve.command, 0})) return;
  config_->rules->reject(context, state, from, serve.attempt);
}

bool Backend::take(Context& context, Job job) {
  if (state.busy < options().concurrency) {
    const auto free = std::find_if(state.serving.begin(), state.serving.end(),
                                   [](const Job& each) { return each.balancer == no_node; });
    begin(context, static_cast<std::uint32_t>(free - state.serving.begin()), std::move(job));
    (void)runs_out(context);
    return true;
  }
  if (state.queue.size() >= options().queue) return false;
  state.queue.push_back(std::move(job));
  (void)runs_out(context);
  return true;
}

void Backend::on(Context& context, NodeId from, const Check& check) {
  if (state.away) return context.send_now(from, refusal(Message::of(check)));
  if (errs(context, ErrorTarget::checks)) return context.send_now(from, Unhealthy{check.round, Status::error});
  if (!options().health.through_queue) return report(context, from, check.round);
  (void)take(context, {from, {}, check.round, no_node, {}, {}, 0});  // one that finds the queue full is not answered
}

void Backend::report(Context& context, NodeId balancer, std::uint64_t round) {
  context.send_now(balancer, Message::of(Healthy{round, state.busy + state.queue.size()}));
}

void Backend::begin(Context& context, std::uint32_t server, Job job) {
  state.serving[server] = std::move(job);
  ++state.busy;
  note_busy(context);
  const Duration takes = context.pick(site_service, options().service_time);
  context.work({server}, while_cold(takes, context.now() - state.started, options().warm_up));
}

void Backend::on_timer(Context& context, TimerId timer) {
  if (timer == measure_timer) return measure(context);
  if (timer == rotate_timer) {
    state.metrics.written = 0;
    return context.set_timer(rotate_timer, metering().disk.rotate);
  }
  if (timer == back_timer) {
    state.away = false;
    state.started = context.now();
    return;
  }
  if (timer == call_timer) return wake_caller(context);
  if (!state.serving[timer.value].command.empty()) return call_store(context, timer.value);
  end(context, timer.value, Status::ok, {});
}

void Backend::end(Context& context, std::uint32_t server, Status status, const Message& result) {
  const Job done = std::exchange(state.serving[server], Job{});
  --state.busy;
  note_busy(context);
  if (done.check != 0) {
    report(context, done.balancer, done.check);
  } else {
    const Status written = finish_work();
    context.send_now(done.balancer, Message::of(Served{done.attempt, status == Status::ok ? written : status, result}));
  }
  if (runs_out(context) || state.queue.empty()) return;
  Job next = state.queue[0];
  state.queue.drop_front(1);
  begin(context, server, std::move(next));
}

BackendFace Backend::face() const {
  const std::uint64_t queued = state.queue.size();
  if (state.busy == 0) return {BackendRole::idle, 0, queued};
  const bool full = state.busy >= state.serving.size() && queued >= options().queue;
  return {full ? BackendRole::full : BackendRole::serving, state.busy, queued};
}

}  // namespace orrery::balancing
