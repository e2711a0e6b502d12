// The client's rules: when an attempt is given up, and whether another is allowed.
#include "algorithms/cluster/balancing/protocol/client.hpp"

#include <algorithm>
#include <vector>

#include "algorithms/process/boot_id.hpp"

namespace orrery::balancing {

void Client::on_start(Context& context, const Durable&) {
  state.serial = {pick_boot_id(context)};
  state.balancer = first_;
}

void Client::on_operation(Context& context, const Operation& operation) {
  if (operation.retry.budget) state.asked.note_request(context.now());
  Pending pending;
  pending.operation = operation.id;
  if (const auto* fetch = operation.command.as<Fetch>()) {
    pending.key = fetch->key;
  } else {
    pending.key = operation.command.hash();
    pending.command = operation.command;
  }
  pending.timeout =
      operation.timeout > Duration::zero() ? operation.timeout : config_->options_of(context.self()).client_timeout;
  pending.attempts_max = std::max<std::uint32_t>(operation.retry.attempts, 1);
  pending.backoff = operation.retry.backoff;
  pending.budget = operation.retry.budget;
  pending.only = operation.to;
  ask(context, pending);
  remember(std::move(pending));
  arm(context);
}

void Client::remember(Pending pending) {
  const Serial serial = pending.serial;
  state.dues.emplace_hint(state.dues.end(), pending.due, serial);
  state.pending.emplace_hint(state.pending.end(), serial, std::move(pending));
}

Pending Client::take(Serial serial) {
  Pending pending = std::move(state.pending.extract(serial).mapped());
  state.dues.erase({pending.due, serial});
  return pending;
}

void Client::ask(Context& context, Pending& pending) {
  pending.serial = ++state.serial;
  if (pending.identity == Serial{}) pending.identity = pending.serial;
  pending.backing_off = false;
  pending.due = context.now() + pending.timeout;
  pending.asked = pending.only != no_node ? pending.only : state.balancer;
  context.send_now(pending.asked, Message::of(Request{pending.serial, pending.identity, pending.key, pending.command}));
}

bool Client::ask_again(Context& context, Pending& pending) {
  if (pending.attempts >= pending.attempts_max) return false;
  if (!state.asked.allows(context.now(), pending.budget)) return false;
  ++pending.attempts;
  if (pending.budget) state.asked.note_retry(context.now());
  context.ask_again(pending.operation);
  if (pending.backoff == Duration::zero()) {
    ask(context, pending);
  } else {
    pending.backing_off = true;
    pending.due = context.now() + pending.backoff;
  }
  return true;
}

void Client::on(Context& context, NodeId from, const Response& response) {
  const bool is_dead = response.backend == 0 &&
                       (response.status == Status::connection_refused || response.status == Status::connection_reset);
  if (from == state.balancer && !is_dead) state.trusted = state.serial;
  if (from == state.balancer && is_dead) next_balancer();
  const auto found = state.pending.find(response.serial);
  if (found == state.pending.end() || found->second.backing_off) return;  // given up meanwhile
  Pending pending = take(response.serial);
  if (response.status == Status::ok)
    context.finish(pending.operation, Outcome::ok,
                   pending.command.empty() ? Message::of(Fetched{response.backend}) : response.result);
  else if (ask_again(context, pending))
    remember(std::move(pending));
  else
    context.finish(pending.operation, config_->rules->outcome_of_failure(pending.command.empty(), response.status));
  arm(context);
}

void Client::on_timer(Context& context, TimerId) {
  state.armed.reset();
  const Monotonic now = context.now();
  std::vector<Pending> due;
  while (!state.dues.empty() && state.dues.begin()->first <= now) due.push_back(take(state.dues.begin()->second));
  std::ranges::sort(due, {}, &Pending::identity);  // the order in which they began
  // If every timeout counted, those of a dead balancer would drive the client from a working one back to it.
  const auto shows_silence = [&](const Pending& each) { return !each.backing_off && each.serial > state.trusted; };
  if (std::ranges::any_of(due, shows_silence)) next_balancer();
  for (Pending& pending : due) {
    if (!pending.backing_off && config_->options_of(pending.asked).balancer.cancel)
      context.send_now(pending.asked, Cancel{pending.serial});
    const bool goes_on = pending.backing_off || ask_again(context, pending);
    if (goes_on && pending.due <= now) ask(context, pending);
    if (goes_on)
      remember(std::move(pending));
    else
      context.finish(pending.operation, Outcome::unknown);
  }
  arm(context);
}

/// The timer falls due with the first of them. A timer that is set for something that has ended is left as it is.
void Client::arm(Context& context) {
  if (state.dues.empty()) return;
  const Monotonic first = state.dues.begin()->first;
  if (state.armed && *state.armed <= first) return;
  state.armed = first;
  context.set_timer(due_timer, first - context.now());
}

void Client::next_balancer() {
  const auto& balancers = config_->balancers;
  const auto at = std::find(balancers.begin(), balancers.end(), state.balancer);
  state.balancer = at == balancers.end() || at + 1 == balancers.end() ? balancers.front() : *(at + 1);
  state.trusted = state.serial;
}

}  // namespace orrery::balancing
