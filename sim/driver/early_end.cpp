// No event is scheduled for the end, so a run that ends early is a prefix of the one that does not.
#include "sim/driver/early_end.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>

namespace orrery::sim {
namespace {

using State = Recovery::State;

Duration start_of_last_workload(const Plan& plan) {
  Duration last{};
  for (const StreamSetup& stream : plan.streams) last = std::max(last, stream.from);
  for (const Script& script : plan.scripts) {
    std::optional<Duration> start;  // a script without times is background load
    for (const ScriptedOperation& operation : script.operations) {
      if (operation.at) start = operation.at->upper();
      if (start && operation.after) *start += operation.after->upper();
      last = std::max(last, start.value_or(last));
    }
  }
  return last;
}

/// Whether the plan waits for something other than liveness properties.
bool needs_whole_recovery(const Plan& plan) {
  const auto is_awaited = [](const ScriptedOperation& each) { return each.when || !each.expect.empty(); };
  const Expectation& expect = plan.expect;
  return !plan.steps.empty() || !plan.questions.empty() || !expect.operations.empty() || !expect.statistics.empty() ||
         !expect.state.empty() || std::ranges::any_of(plan.scripts, [&](const Script& each) {
           return std::ranges::any_of(each.operations, is_awaited);
         });
}

Duration end_without_grace(const Plan& plan) { return plan.duration - plan.grace; }

}  // namespace

EarlyEnd::EarlyEnd(const Plan& plan) : plan_(&plan) {
  if (plan.after_recovery || plan.grace > Duration(0)) next_check_ = plan.duration - plan.calm;
}

bool EarlyEnd::check(const World& world, const WrittenClaims& written) {
  const bool checks_liveness = plan_->budget.kind != Budget::Kind::none;
  if (checks_liveness && world.quiet_since() > world.now()) return false;
  if (checks_liveness && (world.awaits_liveness() || written.awaits_liveness(world))) {
    has_recovered_ = false;
    needed_grace_ = needed_grace_ || (plan_->grace > Duration(0) && is_overdue(world, written));
  } else if (has_recovered_) {
    return true;
  } else {
    has_recovered_ = true;
    next_check_ = end_without_grace(*plan_);
    if (plan_->after_recovery && !needs_whole_recovery(*plan_))
      next_check_ =
          std::min(next_check_, std::max(world.now(), start_of_last_workload(*plan_)) + *plan_->after_recovery);
  }
  return false;
}

bool EarlyEnd::awaits_service(const World& world, const RecoveryWatch& recovery, const Faults& faults) {
  if (world.quiet_since() > world.now()) return false;
  const auto goes_on = [&](const StreamSetup& each) { return each.until > world.now(); };
  const bool may_get_samples = recovery.have_faults_begun() && world.now() < end_without_grace(*plan_) &&
                               (plan_->streams.empty() || std::ranges::any_of(plan_->streams, goes_on));
  const auto is_open = [&](const ServiceReport& each) {
    const State state = each.recovery.state;
    const bool is_suspected = each.is_promised && (state == State::starved || state == State::unclear);
    const bool lacks_samples = is_suspected || (each.requests > 0 && state == State::too_few_samples);
    const bool is_hopeless = each.recovery.is_outage() || state == State::dropped;
    return (each.recovery.may_change && (each.is_promised || !is_hopeless)) || (lacks_samples && may_get_samples);
  };
  if (std::ranges::none_of(recovery.reports(world, faults), is_open)) return false;
  next_check_ =
      world.now() + std::max<Duration>((world.now() - world.quiet_since()) / 4, std::chrono::milliseconds(100));
  return true;
}

bool EarlyEnd::is_overdue(const World& world, const WrittenClaims& written) const {
  const Duration waited =
      world.now() - world.quiet().deadlines_start() + plan_->grace;  // the plan's limits include the grace
  for (std::size_t i = 0; i < plan_->written_claims.size(); ++i) {
    const WrittenClaim& claim = plan_->written_claims[i];
    if (claim.kind == WrittenClaim::Kind::eventually && waited > claim.within && !written.states()[i].holds)
      return true;
  }
  return std::ranges::any_of(plan_->claims, [&](const ClaimSetup& claim) {
    const auto is_open = [&](const ClaimReport& each) { return each.info.name == claim.name && !each.holds; };
    return !claim.ignored && claim.within && waited > *claim.within && std::ranges::any_of(world.claims(), is_open);
  });
}

}  // namespace orrery::sim
