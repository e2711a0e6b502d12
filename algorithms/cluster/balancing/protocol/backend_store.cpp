// A backend in front of a store. The store knows each operation by its client and number, however often balancers and
// backends ask for it: what is tried twice takes effect once.
#include <algorithm>

#include "algorithms/cluster/balancing/protocol/backend.hpp"

namespace orrery::balancing {

void Backend::call_store(Context& context, std::uint32_t server) {
  Job& job = state.serving[server];
  if (!config_->store) return end(context, server, Status::error, {});
  job.call = ++state.calls;
  failover::CallRequest request;
  request.call = job.call;
  request.command = job.command;
  request.timeout = std::min(config_->options_of(job.balancer).balancer.timeout,
                             config_->store->options_of(context.self()).client_timeout);
  config_->rules->identify(request, job.client, job.operation);
  state.caller.begin(context, *config_->store, request);
  arm_caller(context);
}

void Backend::end_call(Context& context, const failover::Ended& ended) {
  // A backend that has started again has forgotten for whom it called.
  const auto server =
      std::find_if(state.serving.begin(), state.serving.end(), [&](const Job& job) { return job.call == ended.call; });
  if (server == state.serving.end()) return;
  const Status status = ended.outcome == Outcome::ok ? Status::ok : Status::error;
  end(context, static_cast<std::uint32_t>(server - state.serving.begin()), status, ended.result);
}

void Backend::on(Context& context, NodeId from, const failover::Answer& answer) {
  if (const auto ended = state.caller.take(context, *config_->store, from, answer)) end_call(context, *ended);
  arm_caller(context);
}

void Backend::on(Context& context, NodeId, const failover::Announce& announce) { state.caller.take(context, announce); }

void Backend::wake_caller(Context& context) {
  state.armed.reset();
  std::vector<std::uint64_t> again;
  for (const failover::Ended& ended : state.caller.wake(context, *config_->store, again)) end_call(context, ended);
  arm_caller(context);
}

void Backend::arm_caller(Context& context) {
  const Monotonic due = state.caller.due();
  if (due == Monotonic::max() || (state.armed && *state.armed <= due)) return;
  state.armed = due;
  context.set_timer(call_timer, std::max(Duration(0), due - context.now()));
}

}  // namespace orrery::balancing
