// Computing a failure's Nature takes a second run, so it is done only for runs that violate the same property.
#include "tools/engine/shrink/acceptance.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>

#include "algorithms/process/assertion_names.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/error.hpp"
#include "sim/shrink/best_run.hpp"
#include "tools/engine/executor/observer_list.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/shrink/act_steps.hpp"
#include "tools/engine/shrink/fault_list.hpp"
#include "tools/engine/shrink/fault_model.hpp"
#include "tools/engine/shrink/story.hpp"

namespace orrery::tools {
namespace {

/// Counts a run's steps, faults and operations in TrialProgress::step, where the number survives a crash.
class ActionCounter final : public sim::Observer {
 public:
  ActionCounter(const sim::Plan& plan, sim::TrialProgress& progress)
      : progress_(progress), mark_(progress), has_only_steps_(plan.steps_only) {
    progress_.step = plan.steps.size();
  }
  void on_event(const sim::World& world, const sim::Event& event) override { mark_.on_event(world, event); }
  void on_invoke(const sim::World&, NodeId, const Operation&) override { count(); }
  void on_fault(const sim::World&, const FaultNote& note) override {
    if (note.start && note.verb != "op") count();  // an operation is counted when it is invoked
  }

 private:
  void count() {
    if (!has_only_steps_) progress_.step = progress_.step + 1;
  }

  sim::TrialProgress& progress_;
  sim::TrialMark mark_;
  bool has_only_steps_;
};

bool have_same(const Json& a, const Json& b, std::string_view keys) {
  return std::ranges::all_of(sim::words_in(keys, " "), [&](std::string_view key) {
    return a.value(std::string(key), Json()) == b.value(std::string(key), Json());
  });
}

/// Other parameters could make a fault harsher: a power failure for a kill, or the loss of all messages for some.
bool is_original_fault(const Json& fault, const Recorded& original) {
  const sim::FaultKind& kind = kind_of_entry(fault);
  const auto is_same = [&](const Json& other) {
    return &kind_of_entry(other) == &kind && have_same(fault, other, kind.parameters);
  };
  return kind.is(sim::FaultKind::benign) || std::ranges::any_of(original.fired, is_same) ||
         std::ranges::any_of(faults_in(original.document), is_same);
}

/// An earlier end could kill a job, or come before a deadline or an assertion.
bool may_end_earlier(const Recorded& original) {
  if (original.eventual) return false;
  const bool has_jobs =
      std::ranges::any_of(original.plan.nodes, [](const sim::NodeSetup& node) { return !node.group.empty(); });
  return declared(original.document, "duration") == true || !(has_jobs || is_assertion(original.failure.claim));
}

/// Whether the system has no harsher faults to recover from than in the original, and as much time for it. An invariant
/// of a C++ system must hold at any time, but any check of an unmodified binary may hide a timeout.
bool keeps_recovery(const Json& file, const Recorded& original) {
  if (is_list_of_steps(file) ||
      !(original.eventual || original.backend().runs_binaries || has_own_fault_model(original.plan)))
    return true;
  return have_same(file, original.document,
                   may_end_earlier(original) ? "recovery budget" : "recovery budget duration") &&
         std::ranges::all_of(faults_in(file), [&](const Json& fault) { return is_original_fault(fault, original); });
}

/// Other systems tell their nodes who the servers are. A program may have their names built in.
std::uint32_t fewest_servers(const Recorded& original) {
  const Json least = declared(original.document, "nodes");
  const std::uint32_t all = servers_of(original.plan);
  return std::min(all, least.is_number()                          ? least.get<std::uint32_t>()
                       : original.plan.system->name == "programs" ? all
                                                                  : 1);
}

}  // namespace

sim::Plan plan_with_seed(const System& system, Json file, std::uint64_t seed) {
  file["seed"] = seed;
  return scenario::load("small.json", file.dump(), std::array{&system}).front();
}

Json without_mutants(Json file) {
  file.erase("mutants");
  return file;
}

Acceptance::Acceptance(const ShrinkRequest& request, const Recorded& original, Budget& budget)
    : original_(original), budget_(budget), servers_min_(fewest_servers(original)) {
  RunSpec spec = static_cast<const RunSpec&>(request);
  spec.limits = control_limits(original.fell);
  for (const Cause cause : {Cause::mutants, Cause::faults}) {
    cause_ = cause;
    const Json control = control_of(original.document);
    if (control == original.document) continue;
    const Outcome outcome = run_file(control, spec);
    other_bug_ = outcome.failure;
    if (!outcome.fell && (needs_mutants() || !fails_with_other_seeds(control))) return;
  }
  cause_ = Cause::unknown;
}

/// A race that needs no fault may still miss with one seed, because the faults had changed its timing.
bool Acceptance::fails_with_other_seeds(const Json& control) const {
  const std::uint64_t seeds = original_.backend().reruns_are_cheap() && !is_quiet(control) ? 6 : 0;
  const std::function<bool()> is_over = budget_.part(5);
  for (std::uint64_t i = 1; i <= seeds && !is_over(); ++i)
    if (failure_in(control, original_.result.seed + i, limits_near(original_.fell))) return true;
  return false;
}

Json Acceptance::control_of(Json file) const {
  if (needs_mutants()) return without_mutants(std::move(file));
  Json load = Json::array();
  for (const Json& entry : faults_in(file))
    if (const sim::FaultKind& kind = kind_of_entry(entry);
        kind.is(sim::FaultKind::benign) && kind.target != sim::FaultTarget::nodes)
      load.push_back(entry);
  return with_faults(std::move(file), std::move(load));
}

sim::RunLimits Acceptance::limits_near(const Fell& run) const {
  constexpr std::uint64_t short_run = 20'000;
  sim::RunLimits limits;
  if (original_.failure.death == hang) return limits;
  limits.until_event = std::max(4 * run.size.events, short_run);
  if (budget_.is_costly(run.size.events)) limits.until_event = run.size.events * 3 / 2;
  if (original_.backend().reruns_are_cheap()) return limits;
  // An idle server costs time too. With fewer faults a failure rarely comes much later.
  limits.until_event = 2 * run.size.events + 100;
  limits.until_time = run.ended + run.ended / 4 + std::chrono::seconds(2);
  return limits;
}

sim::RunLimits Acceptance::control_limits(const Fell& run) const {
  const bool has_final_checks = original_.plan.overtime > Duration(0);
  return has_final_checks ? sim::RunLimits() : limits_near(run);
}

std::optional<Candidate> Acceptance::accept(const Json& file, std::uint64_t seed, const sim::RunLimits& limits,
                                            const Candidate* parent) const {
  if (!needs_mutants() && !keeps_recovery(file, original_)) return std::nullopt;
  // Steps have no faults to leave out: a message that none of them delivers is lost.
  const bool has_control = needs_mutants() || (cause_ == Cause::faults && !is_list_of_steps(file));
  const Json control = has_control ? control_of(file) : Json();
  std::optional<Fell> fell = control == file ? std::nullopt : failure_in(file, seed, limits);
  if (!fell || !is_within_fault_model(file, original_)) return std::nullopt;
  if (has_control && (parent == nullptr || parent->seed != seed || control_of(parent->file) != control)) {
    const Outcome outcome = run_file(control, {.seed = seed, .limits = control_limits(*fell)});
    if (outcome.fell || (outcome.failure != sim::Failure() && outcome.failure != other_bug_)) return std::nullopt;
  }
  return Candidate{file, seed, *std::move(fell)};
}

bool Acceptance::accepts(const sim::Plan& plan, const std::optional<sim::Plan>& fixed, std::uint64_t seed,
                         std::span<const explore::Act> acts) const {
  const sim::Failure& failure = original_.failure;
  const auto fails = [&](const sim::Plan& each, bool compares) {
    bool is_same = false;
    const std::string* const death = budget_.run([&] {
      NatureObserver observer(each);
      sim::ActReplay replay(world_after_boots(each, seed, sim::boots_in(acts), compares ? &observer : nullptr));
      if (compares) replay.watch(&observer);
      try {
        for (const explore::Act& act : acts) replay.take(act);
        is_same = failure.is_shown_by(replay.world()) &&
                  (!compares || is_alike(failure.claim, original_.nature, observer.nature()));
      } catch (const EnsureFailure& thrown) {
        is_same = failure.is_shown_by(thrown);
      }
    });
    budget_.charge(events_per_load / 4 + 2 * acts.size());
    return death == nullptr ? is_same : *death == failure.death;
  };
  return (failure.claim.empty() || fails(plan, compares_natures())) && !(fixed && fails(*fixed, false));
}

bool Acceptance::is_regression_test(const Candidate& result) const {
  if (!needs_mutants() || other_bug_ != sim::Failure()) return true;
  Json fixed = without_mutants(result.file);
  fixed["expect"] = "pass";
  const auto as_saved = [&] {
    sim::Plan plan = plan_with_seed(*original_.plan.system, fixed, result.seed);
    plan.is_minimized = plan.is_saved_failure = true;
    return plan;
  };
  return run(as_saved, {.seed = result.seed}).has_passed;
}

Acceptance::Outcome Acceptance::run(const std::function<sim::Plan()>& make_plan, const RunSpec& spec) const {
  Outcome outcome;
  std::uint64_t events = events_per_load;
  sim::TrialProgress& progress = budget_.progress();
  const std::string* const death = budget_.run([&] {
    try {
      const sim::Plan plan = make_plan();
      if (servers_of(plan) < servers_min_) return;
      ActionCounter counter(plan, progress);
      NatureObserver observer(plan);
      ObserverList observers;
      observers.add(counter);
      const bool looks_at_once = !original_.backend().reruns_are_cheap();
      if (looks_at_once) observers.add(observer);
      SummarizedRun run = looks_at_once ? run_with_summary(plan, spec, observers, progress)
                                        : SummarizedRun{run_here(plan, spec, observers.observer()).result, {}};
      const sim::RunResult& result = run.result;
      events = events_per_start(plan) + result.events;
      outcome = {failure_of(result), std::nullopt, result.outcome == sim::RunOutcome::pass};
      if (result.cut_short || outcome.failure != original_.failure) return;
      // Within a test's fault rules, every violation of the property is a real bug.
      if (result.violation && compares_natures() && !(plan.steps_only && has_own_fault_model(plan))) {
        if (!looks_at_once) events += rerun_here(plan, spec, fingerprint_of(result), &observer).events;
        if (!is_alike(outcome.failure.claim, original_.nature, observer.nature(result.remarks.signature))) return;
      }
      const Duration at = result.violation ? result.violation->at : result.simulated;
      outcome.fell = Fell{{progress.step, result.events}, at, result.simulated, std::move(run.summary)};
    } catch (const scenario::BadScenario&) {  // an invalid scenario does not count as failing
    } catch (const OptionError&) {
    }
  });
  budget_.charge(events);
  if (death == nullptr) return outcome;
  outcome.failure.death = *death;
  if (outcome.failure == original_.failure)
    outcome.fell = Fell{{progress.step, progress.events}, Duration(progress.now), Duration(progress.now)};
  return outcome;
}

Acceptance::Outcome Acceptance::run_file(const Json& file, const RunSpec& spec) const {
  return run([&] { return plan_with_seed(*original_.plan.system, file, spec.seed); }, spec);
}

std::optional<Fell> Acceptance::failure_in(const Json& file, std::uint64_t seed, const sim::RunLimits& limits) const {
  return run_file(file, {.seed = seed, .limits = limits}).fell;
}

std::optional<Fell> Acceptance::failure_in(const ShrinkRequest& request, std::uint64_t seed,
                                           const sim::RunLimits& limits) const {
  const RunSpec spec{.seed = seed, .strategy = request.strategy, .limits = limits};
  return run([&] { return scenario::plan_of(*request.scenario, seed); }, spec).fell;
}

}  // namespace orrery::tools
