// Who may be picked: health checks and ejections make the list of candidates, panic overrides both, and whoever comes
// back begins with a small weight.
#include <algorithm>
#include <string>
#include <utility>

#include "algorithms/cluster/balancing/protocol/balancer.hpp"

namespace orrery::balancing {

bool Balancer::up(Slot slot) const {
  const Watched& watched = state.watched[slot];
  return (watched.health.up || !options().trust.checks()) && (!watched.word.out || !options().trust.monitor());
}

bool Balancer::available(Slot slot) const {
  return state.watched[slot].pooled && rules().is_usable(up(slot), state.outliers.hosts[slot].ejected);
}

void Balancer::choose_candidates(Context& context) {
  Hosts& hosts = state.hosts;
  std::vector<Slot> chosen;
  state.down = state.ejected = 0;
  std::vector<Slot> pool = rules().pool(state);
  for (const Slot slot : pool) {
    if (available(slot)) chosen.push_back(slot);
    state.down += up(slot) ? 0U : 1U;
    state.ejected += state.outliers.hosts[slot].ejected ? 1U : 0U;
  }
  state.available = static_cast<std::uint32_t>(chosen.size());
  const bool panic = rules().panics(chosen.size(), pool.size(), options().balancer.panic);
  if (panic != state.panic) context.observe(PanicChanged{panic, chosen.size()});
  state.panic = panic;
  if (panic) chosen = std::move(pool);
  if (chosen == hosts.candidates) return;
  hosts.candidates = std::move(chosen);
  hosts.settle();
}

/// Who leaves gets nothing new, and ends what it has; who joins begins as one that comes back.
bool Balancer::take_order(Context& context, NodeId from, const Request& request) {
  const auto* join = request.command.as<JoinPool>();
  const auto* leave = request.command.as<LeavePool>();
  if (join == nullptr && leave == nullptr) return false;
  const std::string& name = join != nullptr ? join->backend : leave->backend;
  const auto found = std::find(config_->names.begin(), config_->names.end(), name);
  if (found == config_->names.end()) {
    context.send_now(from, Message::of(Response{request.serial, Status::error, 0, {}}));
    return true;
  }
  const auto slot = static_cast<Slot>(found - config_->names.begin());
  const bool changes = state.watched[slot].pooled != (join != nullptr);
  if (changes) {
    const bool was_available = available(slot);
    state.watched[slot].pooled = join != nullptr;
    context.append(Message::of(Pooled{config_->backends[slot], join != nullptr}));
    if (!was_available && available(slot)) came_back(context, slot);
    choose_candidates(context);
  }
  rules().confirm_command(context, from, request.serial, changes);
  return true;
}

std::ranges::iota_view<Slot, Slot> Balancer::slots_in(std::uint64_t round) const {
  const auto count = static_cast<Slot>(state.watched.size());
  if (!options().health.spread) return std::views::iota(Slot{0}, count);
  const auto slot = static_cast<Slot>((round - 1) % count);
  return std::views::iota(slot, slot + 1);
}

void Balancer::begin_checks(Context& context) {
  const HealthOptions& health = options().health;
  const std::int64_t rounds_per_interval = health.spread ? std::ssize(state.watched) : 1;
  // Both timers are due if the timeout equals the interval.
  if (std::cmp_equal(state.round - state.ended, rounds_per_interval)) end_checks(context);
  ++state.round;
  for (const Slot slot : slots_in(state.round)) {
    Watched& watched = state.watched[slot];
    const bool skips_round = health.wait_after_timeout && watched.round > 0 && !watched.answered;
    watched.round = state.round;
    watched.checked = context.now();
    watched.answered = skips_round;  // nothing is awaited from it
    if (!skips_round) context.send_now(config_->backends[slot], Message::of(Check{state.round}));
  }
  set_check_end_timer(context);
  context.set_timer(check_timer, std::max(health.interval / rounds_per_interval, Duration(1)));
}

void Balancer::set_check_end_timer(Context& context) const {
  if (state.ended == state.round) return;
  const Monotonic due = state.watched[slots_in(state.ended + 1).front()].checked + options().health.time_limit();
  context.set_timer(check_end_timer, std::max(due - context.now(), Duration::zero()));
}

bool Balancer::accept_reply(const Context& context, Slot slot, std::uint64_t round) {
  Watched& watched = state.watched[slot];
  if (!rules().answers_check(round, watched.round) || watched.answered) return false;
  watched.answered =
      rules().is_in_time(watched.round > state.ended, context.now() - watched.checked, options().health.time_limit());
  return watched.answered;
}

void Balancer::on(Context& context, NodeId from, const Healthy& healthy) {
  const Slot slot = config_->slot_of[from.value];
  if (!accept_reply(context, slot, healthy.round)) return;
  if (options().balancer.load == LoadSource::reported) state.hosts.all[slot].load = healthy.load;
  note_check(context, slot, Status::ok);
}

void Balancer::on(Context& context, NodeId from, const Unhealthy& unhealthy) {
  const Slot slot = config_->slot_of[from.value];
  if (accept_reply(context, slot, unhealthy.round)) note_check(context, slot, unhealthy.status);
  if (rules().repeats_failed_check()) context.send_now(from, Message::of(Check{unhealthy.round}));
}

void Balancer::end_checks(Context& context) {
  for (const Slot slot : slots_in(++state.ended))
    if (!state.watched[slot].answered) note_check(context, slot, Status::timeout);
  set_check_end_timer(context);
}

void Balancer::note_check(Context& context, Slot slot, Status status) {
  const bool good = status == Status::ok;
  context.observe(Checked{config_->backends[slot], good, context.now() - state.watched[slot].checked});
  Health& health = state.watched[slot].health;
  const bool was_available = available(slot);
  const bool changed = health.note(good, options().health, rules());
  if (changed) context.observe(HealthChanged{config_->backends[slot], health.up, status == Status::timeout});
  const bool readmitted = good && state.outliers.note_check(slot, options().outlier, rules());
  if (readmitted) context.observe(Readmitted{config_->backends[slot]});
  if (!changed && !readmitted) return;
  if (!was_available && available(slot)) came_back(context, slot);
  choose_candidates(context);
}

void Balancer::on(Context& context, NodeId, const monitoring::Standing& standing) {
  if (!options().trust.monitor()) return;
  const Slot slot = config_->slot_of[standing.node.value];
  const bool was_available = available(slot);
  if (state.watched[slot].word.note(standing, context.now(), options().monitoring.monitor.longest_silence()))
    change_word(context, slot, was_available, false);
}

void Balancer::expire_words(Context& context) {
  const monitoring::MonitorOptions& monitor = options().monitoring.monitor;
  for (Slot slot = 0; slot < state.watched.size(); ++slot) {
    monitoring::Heard& status = state.watched[slot].word;
    if (!config_->monitoring->rules->exclusion_expires(status, context.now(), monitor.longest_silence())) continue;
    status.out = false;
    change_word(context, slot, false, true);
  }
  context.set_timer(word_timer, monitor.interval);
}

void Balancer::change_word(Context& context, Slot slot, bool was_available, bool expired) {
  context.observe(WordChanged{config_->backends[slot], state.watched[slot].word.out, expired});
  if (!was_available && available(slot)) came_back(context, slot);
  choose_candidates(context);
}

void Balancer::tell_ejected(Context& context, Slot slot, EjectionCause cause) {
  context.observe(Ejected{config_->backends[slot], cause, state.outliers.hosts[slot].times});
  choose_candidates(context);
}

void Balancer::sweep(Context& context) {
  context.observe(Swept{state.ejected});
  for (const Ejection& change : state.outliers.sweep(context.now(), options().outlier, rules()))
    if (change.ejected)
      tell_ejected(context, change.slot, change.cause);
    else
      readmit(context, change.slot);
  context.set_timer(sweep_timer, options().outlier.interval);
}

void Balancer::readmit(Context& context, Slot slot) {
  context.observe(Readmitted{config_->backends[slot]});
  if (available(slot)) came_back(context, slot);
  choose_candidates(context);
}

void Balancer::came_back(Context& context, Slot slot) {
  if (!rules().starts_slowly(options().slow_start.window)) return;
  state.slow_starts += state.watched[slot].back ? 0U : 1U;
  state.watched[slot].back = context.now();
}

void Balancer::let_weights_grow(Context& context) {
  const SlowStartOptions& slow = options().slow_start;
  for (Slot slot = 0; slot < state.watched.size(); ++slot) {
    Watched& watched = state.watched[slot];
    if (!watched.back) continue;
    const Duration since = context.now() - *watched.back;
    const std::uint32_t whole = config_->backend_options[slot].weight * whole_weight;
    state.hosts.all[slot].weight = slow_start_weight(whole, since, slow.window, slow.least);
    if (since < slow.window) continue;
    watched.back.reset();
    --state.slow_starts;
  }
  state.hosts.settle(state.slow_starts > 0);
}

}  // namespace orrery::balancing
