// Calm: claims that come true eventually are judged from when the last fault that ends has ended, so a plan whose
// faults never end, or end too late for a claim's bound, would judge nothing and pass. That is told here, not a vacuous
// pass.
#include <algorithm>

#include <fmt/format.h>

#include "sim/plan/backend.hpp"
#include "sim/scenario/binding.hpp"

namespace orrery::scenario {
namespace {

Duration at_least(const std::optional<Spread>& spread) {
  const bool bounded = spread && (spread->is_fixed() || spread->kind() == Spread::Kind::uniform);
  return bounded ? spread->first() : Duration(0);
}

bool never_ends(const sim::Action& action) {
  return action.every && !action.times && !action.until_time && !action.chance;
}

/// The earliest time at which the action may be over for good; what can't be known counts as soon.
Duration earliest_end(const sim::Action& action) {
  if (action.verb == sim::Verb::pin || action.chance) return Duration(0);
  Duration last = action.from + at_least(action.at) + at_least(action.after);
  if (action.every) last = action.from + at_least(action.every) * action.times.value_or(1);
  if (action.until_time) last = std::max(last, *action.until_time);
  return last + at_least(action.lasting);
}

/// The claims that this run judges and that come true eventually.
std::vector<std::string> eventual_claims(const Binding& binding) {
  std::vector<std::string> names;
  for (const Binding::KnownClaim& claim : binding.claims) {
    const bool ignored = std::ranges::any_of(
        binding.plan.claims, [&](const sim::ClaimSetup& setup) { return setup.name == claim.name && setup.ignored; });
    // Most programs print no state records. For those that do, the run reports an undecided property.
    if (claim.kind == ClaimKind::eventually && !ignored && !claim.needs_records) names.push_back(claim.name);
  }
  for (const sim::WrittenClaim& claim : binding.plan.written_claims)
    if (claim.has_bound()) names.push_back(claim.id);
  return names;
}

void check_faults_end(const Binding& binding) {
  const sim::Plan& plan = binding.plan;
  const bool judges_safety_only =
      plan.budget.kind == sim::Budget::Kind::none || plan.expect.kind == sim::Expectation::Kind::violates;
  if (plan.calm > Duration(0) || judges_safety_only) return;
  const std::vector<std::string> claims = eventual_claims(binding);
  if (claims.empty()) return;
  for (std::size_t i = 0; i < plan.faults.size(); ++i)
    if (never_ends(plan.faults[i]))
      return binding.read.fail(
          *given(given(binding.root, "faults")->items[i], "every"),
          fmt::format("this fault never ends, so {} would never be checked: give the scenario a recovery period "
                      "(\"recovery\"), give the fault \"times\", or remove the property",
                      claims.front()));
}

/// Only the calm ends it.
bool lasts_until_calm(const sim::Action& action) {
  return action.lasts() && !action.has_end() && !action.stays && !action.chance;
}

/// A fault without an end that leaves a claim too little of the calm: it may be meant to stay.
void caution_of_calm(const Binding& binding, const JsonValue& bound, Duration within) {
  const sim::Plan& plan = binding.plan;
  const auto fault = std::ranges::find_if(plan.faults, lasts_until_calm);
  if (plan.calm <= Duration(0) || plan.steps_only || within < plan.calm || fault == plan.faults.end()) return;
  binding.read.warn(bound.error(
      fmt::format("this property can never be violated: the fault \"{}\" lasts until the recovery period "
                  "(\"recovery\") begins, and that period, {}, is not longer than the property's time limit. "
                  "To check the property while the fault is active, give the fault \"permanent\": true",
                  fault->id, sim::text_of(plan.calm))));
}

void check_bounds(const Binding& binding) {
  const sim::Plan& plan = binding.plan;
  if (plan.duration == Duration::max()) return;
  Duration quiet{};
  for (const sim::Action& action : plan.faults)
    quiet = std::max(quiet, never_ends(action) ? plan.duration : earliest_end(action));
  quiet = std::min(quiet, plan.duration - plan.calm);
  for (const auto& [value, bound] : binding.bounds) {
    if (plan.budget.kind == sim::Budget::Kind::none && !sim::backend_of(binding.system).runs_binaries)
      binding.read.fail(
          *value, "with \"budget\": \"none\", only invariants are checked, so this property can never be violated");
    else if (bound >= plan.duration - quiet)
      binding.read.fail(
          *value, fmt::format("this property can never be violated: the faults end at {} or later and the run ends at "
                              "{}; expected less than {}, or a longer \"recovery\"",
                              sim::text_of(quiet), sim::text_of(plan.duration), sim::text_of(plan.duration - quiet)));
    else
      caution_of_calm(binding, *value, bound);
  }
}

}  // namespace

void check_calm(const Binding& binding) {
  check_faults_end(binding);
  check_bounds(binding);
}

}  // namespace orrery::scenario
