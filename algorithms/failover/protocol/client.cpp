// Operations go in, their outcomes come out; one timer serves all calls that wait.
#include "algorithms/failover/protocol/client.hpp"

#include <algorithm>

namespace orrery::failover {

void Client::on_start(Context& context, const Durable&) { state.caller.start(context, *config_); }

void Client::on_operation(Context& context, const Operation& operation) {
  if (operation.command.as<MakePrimary>() != nullptr)
    state.orders.begin(context, *config_, operation);
  else
    state.caller.begin(context, *config_,
                       {operation.id.value, operation.command, operation.timeout, operation.to, operation.retry});
  arm(context);
}

void Client::on(Context& context, NodeId from, const Answer& answer) {
  if (const std::optional<Ended> ended = state.caller.take(context, *config_, from, answer))
    context.finish({ended->call}, ended->outcome, ended->result);
  arm(context);
}

void Client::on(Context& context, NodeId, const Announce& announce) { state.caller.take(context, announce); }

void Client::on(Context& context, NodeId, const TransferDone& done) { state.orders.take(context, done); }

void Client::on_timer(Context& context, TimerId) {
  state.armed.reset();
  std::vector<std::uint64_t> again;
  for (const Ended& ended : state.caller.wake(context, *config_, again))
    context.finish({ended.call}, ended.outcome, ended.result);
  for (const std::uint64_t call : again) context.ask_again({call});
  state.orders.wake(context, *config_);
  arm(context);
}

void Client::arm(Context& context) {
  const Monotonic due = std::min(state.caller.due(), state.orders.due());
  if (due == Monotonic::max() || (state.armed && *state.armed <= due)) return;
  state.armed = due;
  context.set_timer(due_timer, std::max(Duration(0), due - context.now()));
}

}  // namespace orrery::failover
