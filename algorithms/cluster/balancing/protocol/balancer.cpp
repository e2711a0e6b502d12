// The balancer's requests: each is taken, attempted at a backend as often as it may be, and answered once.
#include "algorithms/cluster/balancing/protocol/balancer.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "algorithms/process/boot_id.hpp"

namespace orrery::balancing {
namespace {

constexpr Site site_pick("cluster.pick");

class ContextDice final : public Dice {
 public:
  explicit ContextDice(Context& context) : context_(context) {}
  std::uint32_t below(std::uint32_t count) override { return context_.pick(site_pick, count); }

 private:
  Context& context_;
};

}  // namespace

Balancer::Balancer(std::shared_ptr<const Config> config, NodeId self)
    : config_(std::move(config)), options_(&config_->options_of(self)) {
  const BalancerOptions& own = options_->balancer;
  policy_ = {own.policy,   own.choices, own.bias, own.decay, own.load_factor, {own.max_fails, own.fail_timeout},
             config_->ring};
}

void Balancer::on_start(Context& context, const Durable& durable) {
  const JournalCut cut = inspect(durable);
  if (!cut.broken.empty()) return context.halt(cut.broken);
  const std::size_t count = config_->backends.size();
  state.policy = make_policy(policy_);
  state.hosts.all.resize(count);
  for (Slot slot = 0; slot < count; ++slot)
    state.hosts.all[slot].weight = config_->backend_options[slot].weight * whole_weight;
  state.watched.resize(count);
  for (Slot slot = 0; slot < count; ++slot) {
    state.watched[slot].pooled = !config_->backend_options[slot].standby;
    state.watched[slot].health.streak = options().health.initial_failures();
  }
  for (std::uint64_t i = 0; i < cut.usable; ++i)
    if (const auto* told = durable.records[i].content.as<Pooled>())
      state.watched[config_->slot_of[told->backend.value]].pooled = told->in;
  state.outliers.hosts.resize(count);
  // Attempts of an earlier boot may still be answered.
  state.first = {pick_boot_id(context)};
  choose_candidates(context);
  if (options().health.checks) begin_checks(context);
  if (options().trust.monitor()) context.set_timer(word_timer, options().monitoring.monitor.interval);
  if (options().outlier.interval > Duration::zero()) context.set_timer(sweep_timer, options().outlier.interval);
}

void Balancer::on_timer(Context& context, TimerId timer) {
  if (timer == timeout_timer) return time_out(context);
  if (timer == check_timer) return begin_checks(context);
  if (timer == check_end_timer) return end_checks(context);
  if (timer == word_timer) return expire_words(context);
  if (timer == reconnect_timer) return reconnect(context);
  sweep(context);
}

std::vector<Send> Balancer::resets() const {
  std::vector<Send> sends;
  const auto reset = [&](const Taken& request) {
    sends.push_back({request.client, Message::of(Response{request.serial, Status::connection_reset, 0, {}}), {}});
  };
  for (std::uint64_t i = 0; i < state.attempts.size(); ++i)
    if (state.attempts[i].live) reset(state.attempts[i].request);
  for (std::uint64_t i = 0; i < state.waiting.size(); ++i) reset(state.waiting[i]);
  return sends;
}

Message Balancer::refusal(const Message& message) const {
  const auto* request = message.as<Request>();
  return request != nullptr ? Message::of(Response{request->serial, Status::connection_refused, 0, {}}) : Message();
}

void Balancer::on(Context& context, NodeId from, const Request& request) {
  if (take_order(context, from, request)) return;
  Taken taken{from, request.serial, request.operation, request.key, request.command, {}, context.now()};
  if (rules().circuit_admits(state.hosts.active, options().circuit.requests))
    return dispatch(context, std::move(taken));
  if (state.waiting.size() < options().circuit.pending) return state.waiting.push_back(std::move(taken));
  refuse(context, taken, RefusalCause::circuit);
}

/// A request that still waits at the circuit breaker is forwarded all the same.
void Balancer::on(Context& context, NodeId from, const Cancel& cancel) {
  for (std::uint64_t i = 0; i < state.attempts.size(); ++i)
    if (const Attempt& each = state.attempts[i];
        each.live && each.request.client == from && each.request.serial == cancel.serial)
      return conclude(context, state.first + i, Status::canceled);
}

std::optional<Slot> Balancer::choose_backend(Context& context, const Taken& request) {
  if (state.hosts.candidates.empty()) return std::nullopt;
  ContextDice dice(context);
  const Occasion occasion{request.key, context.now()};
  if (!request.failed.empty() && options().retries_elsewhere()) {
    Hosts others = state.hosts;
    for (const Slot slot : rules().avoided(request.failed, options().retry)) std::erase(others.candidates, slot);
    if (!others.candidates.empty()) return pick(state.policy, policy_, others, occasion, dice, rules());
    if (options().retry.once_per_backend) return std::nullopt;
  }
  return pick(state.policy, policy_, state.hosts, occasion, dice, rules());
}

void Balancer::dispatch(Context& context, Taken request) {
  if (state.slow_starts > 0) let_weights_grow(context);
  const std::optional<Slot> picked = choose_backend(context, request);
  if (!picked) return refuse(context, request, RefusalCause::no_backend);
  const Slot slot = *picked;
  Host& host = state.hosts.all[slot];
  ++host.active;
  ++state.hosts.active;
  if (options().balancer.load == LoadSource::own) host.load = host.active;
  const bool retry = !request.failed.empty();
  if (retry) ++state.retries;
  const AttemptId attempt = state.first + state.attempts.size();
  context.observe(Dispatched{attempt, config_->backends[slot], host.active, host.weight, in_flight(), retry,
                             state.panic, state.available});
  context.send_now(config_->backends[slot],
                   Message::of(Serve{attempt, request.client, request.operation, request.key, request.command}));
  state.attempts.push_back({std::move(request), slot, context.now(), true});
  if (state.timing) return;
  state.timing = true;
  context.set_timer(timeout_timer, options().balancer.timeout);
}

void Balancer::on(Context& context, NodeId from, const Served& served) {
  const std::optional<AttemptId> attempt = rules().attempt_answered(state, config_->slot_of[from.value], served);
  if (!attempt) return;
  if (served.status != Status::connection_refused || !delays_retry(state.attempts[*attempt - state.first]))
    return conclude(context, *attempt, served.status, served.result);
  const Duration delay = options().retry.reconnect_delay;
  if (state.reconnects.empty()) context.set_timer(reconnect_timer, delay);
  state.reconnects.push_back({*attempt, context.now() + delay});
}

bool Balancer::delays_retry(const Attempt& attempt) const {
  const RetryOptions& retry = options().retry;
  return retry.reconnect_delay > Duration::zero() && state.hosts.candidates.size() <= 1 &&
         attempt.request.failed.size() + 1 < retry.most_attempts(state.watched.size());
}

void Balancer::reconnect(Context& context) {
  while (!state.reconnects.empty() && state.reconnects[0].due <= context.now()) {
    const AttemptId id = state.reconnects[0].attempt;
    state.reconnects.drop_front(1);
    if (id >= state.first && state.attempts[id - state.first].live) conclude(context, id, Status::connection_refused);
  }
  if (!state.reconnects.empty()) context.set_timer(reconnect_timer, state.reconnects[0].due - context.now());
}

void Balancer::conclude(Context& context, AttemptId id, Status status, const Message& result) {
  Attempt& attempt = state.attempts.write(id - state.first);
  attempt.live = false;
  Taken request = std::exchange(attempt.request, {});
  const Slot slot = attempt.slot;
  const Duration took = context.now() - attempt.begun;
  const bool has_failed = rules().is_failure(status, options().retry);
  const bool retry = !request.failed.empty();
  Host& host = state.hosts.all[slot];
  rules().release(state.hosts, slot, status);
  if (retry) --state.retries;
  if (options().balancer.load == LoadSource::own) host.load = host.active;
  const bool is_skipped = ended(state.policy, state.hosts, slot, !has_failed, took, context.now());
  context.observe(Concluded{id, config_->backends[slot], status, host.active, in_flight() + 1, retry, took});
  if (is_skipped) context.observe(Skipped{config_->backends[slot], status == Status::timeout});
  while (!state.attempts.empty() && !state.attempts[0].live) {
    state.attempts.drop_front(1);
    ++state.first;
  }
  if (status != Status::canceled &&
      state.outliers.note(slot, status == Status::ok, context.now(), options().outlier, rules()))
    tell_ejected(context, slot, EjectionCause::errors);
  if (has_failed) request.failed.push_back(slot);
  const bool will_retry = has_failed && may_retry(context, request);
  if (rules().answers_client(will_retry)) answer(context, request, status, slot + 1, result);
  if (will_retry) dispatch(context, std::move(request));
  let_in(context);  // a repeat that nobody could be asked for has left its place, too
}

bool Balancer::may_retry(Context& context, const Taken& request) const {
  const RetryOptions& retry = options().retry;
  if (request.failed.size() >= retry.most_attempts(state.watched.size())) return false;
  if (rules().budget_admits(state.retries, in_flight() + 1, retry) &&
      rules().circuit_admits(state.retries, options().circuit.retries))
    return true;
  context.observe(RetryRefused{state.retries});
  return false;
}

void Balancer::let_in(Context& context) {
  while (true) {
    give_up_waiting(context);
    if (state.waiting.empty() || state.hosts.active >= options().circuit.requests) return;
    const Taken next = state.waiting[0];
    state.waiting.drop_front(1);
    dispatch(context, next);
  }
}

void Balancer::give_up_waiting(Context& context) {
  // A queue that serves whoever has given up long ago never gets to those who have not.
  while (!state.waiting.empty() && context.now() - state.waiting[0].since >= options().balancer.timeout) {
    const Taken next = state.waiting[0];
    state.waiting.drop_front(1);
    refuse(context, next, RefusalCause::waited);
  }
}

void Balancer::answer(Context& context, const Taken& request, Status status, std::uint32_t backend,
                      const Message& result) {
  context.send_now(request.client, Message::of(Response{request.serial, status, backend, result}));
}

void Balancer::refuse(Context& context, const Taken& request, RefusalCause cause) {
  context.observe(Refused{cause, state.hosts.active, state.waiting.size()});
  answer(context, request, Status::refused, 0);
}

void Balancer::time_out(Context& context) {
  const Monotonic latest = context.now() - options().balancer.timeout;
  // Those that have ended leave the front, and what repeats an attempt goes to the back.
  while (!state.attempts.empty() && state.attempts[0].begun <= latest) conclude(context, state.first, Status::timeout);
  give_up_waiting(context);
  state.timing = !state.attempts.empty();  // as long as anybody waits, attempts are under way
  if (!state.timing) return;
  Monotonic first = state.attempts[0].begun;
  if (!state.waiting.empty()) first = std::min(first, state.waiting[0].since);
  context.set_timer(timeout_timer, first + options().balancer.timeout - context.now());
}

BalancerFace Balancer::face() const {
  const bool open =
      state.hosts.active >= options().circuit.requests && state.waiting.size() >= options().circuit.pending;
  return {state.panic ? BalancerRole::panicking : BalancerRole::balancing, state.available, state.down, state.ejected,
          open};
}

}  // namespace orrery::balancing
