// The client's rules: when an attempt is given up, and whether another is allowed.
#include "algorithms/cluster/balancing/protocol/client.hpp"

#include <algorithm>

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
  state.pending.push_back(pending);
  ask(context, state.pending.back());
  arm(context);
}

void Client::ask(Context& context, Pending& pending) {
  pending.serial = ++state.serial;
  if (pending.identity == Serial{}) pending.identity = pending.serial;
  pending.backing_off = false;
  pending.due = context.now() + pending.timeout;
  const NodeId whom = pending.only != no_node ? pending.only : state.balancer;
  context.send_now(whom, Message::of(Request{pending.serial, pending.identity, pending.key, pending.command}));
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
    pending.serial = {};
  }
  return true;
}

void Client::on(Context& context, NodeId from, const Response& response) {
  if (from == state.balancer) state.trusted = state.serial;
  const auto found = std::find_if(state.pending.begin(), state.pending.end(),
                                  [&](const Pending& each) { return each.serial == response.serial; });
  if (found == state.pending.end()) return;  // given up meanwhile
  if (response.status == Status::ok || !ask_again(context, *found)) {
    const Pending ended = std::move(*found);
    state.pending.erase(found);
    if (response.status == Status::ok)
      context.finish(ended.operation, Outcome::ok,
                     ended.command.empty() ? Message::of(Fetched{response.backend}) : response.result);
    else
      context.finish(ended.operation, config_->rules->outcome_of_failure(ended.command.empty(), response.status));
  }
  arm(context);
}

void Client::on_timer(Context& context, TimerId) {
  state.armed.reset();
  const Monotonic now = context.now();
  // If every timeout counted, those of a dead balancer would drive the client from a working one back to it.
  const auto shows_silence = [&](const Pending& each) {
    return each.due <= now && !each.backing_off && each.serial > state.trusted;
  };
  if (std::ranges::any_of(state.pending, shows_silence)) next_balancer();
  std::vector<Pending> kept;
  for (Pending& pending : state.pending) {
    const bool goes_on = pending.due > now || pending.backing_off || ask_again(context, pending);
    if (goes_on && pending.due <= now) ask(context, pending);
    if (goes_on)
      kept.push_back(pending);
    else
      context.finish(pending.operation, Outcome::unknown);
  }
  state.pending = std::move(kept);
  arm(context);
}

/// The timer falls due with the first of them. A timer that is set for something that has ended is left as it is.
void Client::arm(Context& context) {
  if (state.pending.empty()) return;
  const auto first = std::min_element(state.pending.begin(), state.pending.end(),
                                      [](const Pending& a, const Pending& b) { return a.due < b.due; });
  if (state.armed && *state.armed <= first->due) return;
  state.armed = first->due;
  context.set_timer(due_timer, first->due - context.now());
}

void Client::next_balancer() {
  const auto& balancers = config_->balancers;
  const auto at = std::find(balancers.begin(), balancers.end(), state.balancer);
  state.balancer = at == balancers.end() || at + 1 == balancers.end() ? balancers.front() : *(at + 1);
  state.trusted = state.serial;
}

}  // namespace orrery::balancing
