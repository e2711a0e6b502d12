// The one rule by which the shrinker accepts a file. Any system fails if enough is taken from it, so failing in the
// same way is not enough: the file must also pass once the bug is fixed.
//
// If seeded bugs cause the failure, the fixed program is at hand, and the file must pass without them. Otherwise the
// file may demand no more of the system than the original did. It passes without its faults if the original does, stays
// within the fault budget (see Nature), and keeps the time for recovery. Passes know nothing of this: they only
// propose.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>

#include "sim/explore/move.hpp"
#include "sim/run/run.hpp"
#include "tools/engine/shrink/budget.hpp"
#include "tools/engine/shrink/candidate.hpp"
#include "tools/engine/shrink/recorded.hpp"

namespace orrery::tools {

[[nodiscard]] Json without_mutants(Json file);

/// The file's plan for this seed, which may also determine clocks and sizes. Throws BadScenario and OptionError.
[[nodiscard]] sim::Plan plan_with_seed(const System& system, Json file, std::uint64_t seed);

class Acceptance {
 public:
  /// Repeats the original run without its mutants or its faults, to learn what it needs. The last two arguments must
  /// outlive this object.
  Acceptance(const ShrinkRequest& request, const Recorded& original, Budget& budget);

  [[nodiscard]] bool needs_mutants() const { return cause_ == Cause::mutants; }
  [[nodiscard]] std::uint32_t servers_min() const { return servers_min_; }
  [[nodiscard]] Budget& budget() const { return budget_; }
  /// The limits beyond which a variation of this run counts as passing.
  [[nodiscard]] sim::RunLimits limits_near(const Fell& run) const;

  /// Runs the file, and returns it if the rule accepts it. It was made from `parent`, which may save the control run.
  [[nodiscard]] std::optional<Candidate> accept(const Json& file, std::uint64_t seed, const sim::RunLimits& limits,
                                                const Candidate* parent = nullptr) const;
  /// The rule for acts that are not a file yet. `fixed` is the plan without mutants, if the failure needs them.
  [[nodiscard]] bool accepts(const sim::Plan& plan, const std::optional<sim::Plan>& fixed, std::uint64_t seed,
                             std::span<const explore::Act> acts) const;
  /// The last test of a result that needs mutants: without them it passes, when run to its very end.
  [[nodiscard]] bool is_regression_test(const Candidate& result) const;

  /// How far the run gets before it shows the original failure; nullopt if it does not. This alone accepts nothing.
  [[nodiscard]] std::optional<Fell> failure_in(const Json& file, std::uint64_t seed,
                                               const sim::RunLimits& limits) const;
  /// The same for another seed of the request's scenario.
  [[nodiscard]] std::optional<Fell> failure_in(const ShrinkRequest& request, std::uint64_t seed,
                                               const sim::RunLimits& limits) const;

 private:
  enum class Cause : std::uint8_t { unknown, mutants, faults };
  struct Outcome {
    sim::Failure failure;
    std::optional<Fell> fell;  ///< if that is the original failure
    bool has_passed = false;
  };

  [[nodiscard]] Outcome run(const std::function<sim::Plan()>& make_plan, const RunSpec& spec) const;
  [[nodiscard]] Outcome run_file(const Json& file, const RunSpec& spec) const;
  /// The file without the cause of the failure.
  [[nodiscard]] Json control_of(Json file) const;
  [[nodiscard]] bool fails_with_other_seeds(const Json& control) const;
  [[nodiscard]] sim::RunLimits control_limits(const Fell& run) const;
  /// If a single mutant is the cause, any violation of the property counts, however it arises.
  [[nodiscard]] bool compares_natures() const { return !needs_mutants() || original_.plan.mutants.size() > 1; }

  const Recorded& original_;
  Budget& budget_;
  std::uint32_t servers_min_;
  Cause cause_ = Cause::unknown;
  sim::Failure other_bug_;  // how the original fails without that cause; usually empty
};

}  // namespace orrery::tools
