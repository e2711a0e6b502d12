// The only place in tools/ that calls the simulator's functions for a whole run.
#include "tools/engine/executor/run_here.hpp"

#include <utility>

#include "tools/engine/executor/nondeterminism.hpp"

namespace orrery::tools {

sim::Attempted run_here(const sim::Plan& plan, const RunSpec& spec, sim::Observer* observer) {
  if (spec.picks) return {sim::run_picks(plan, *spec.picks, spec.limits, observer)};
  return sim::run_attempt(spec.strategy, plan, {spec.seed, spec.mutations}, spec.limits, observer);
}

sim::RunResult run_with_choices(const sim::Plan& plan, const sim::RunLimits& limits,
                                std::shared_ptr<const sim::ChoiceSource> choices) {
  return sim::run(plan, plan.seed, nullptr, limits, {std::move(choices)});
}

sim::RunResult rerun_here(const sim::Plan& plan, const RunSpec& spec, const Fingerprint& first,
                          sim::Observer* observer) {
  sim::RunResult again = run_here(plan, spec, observer).result;
  if (!again.interrupted && fingerprint_of(again) != first)
    throw_nondeterminism(plan, spec, first, fingerprint_of(again));
  return again;
}

sim::FaultPicks record_picks(const sim::Plan& plan, const RunSpec& spec, const std::optional<Fingerprint>& first) {
  RunSpec recorded = spec;
  recorded.picks = sim::picks_of(plan, {spec.seed, spec.mutations}, spec.limits);
  if (first) rerun_here(plan, recorded, *first);
  return *std::move(recorded.picks);
}

}  // namespace orrery::tools
