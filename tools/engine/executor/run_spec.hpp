// RunSpec: everything that identifies one run. It can be printed as the command that reproduces the run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "sim/search/strategy.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/input/loading.hpp"

namespace orrery::tools {

/// Which scenario, as a command line names it.
struct ScenarioSource {
  std::string target{};       ///< `FILE` or `FILE#variant`
  std::string sweep_point{};  ///< empty if it is not part of a sweep
  Overrides overrides{};      ///< without a seed: that is RunSpec::seed
};

struct RunSpec {
  ScenarioSource source{};
  std::uint64_t seed = 1;
  sim::Strategy strategy{};
  // Random choices that do not come from the seed:
  std::vector<sim::Mutation> mutations{};  ///< changes that a guided search made to the fault schedule
  std::optional<sim::FaultPicks> picks{};  ///< a recorded fault schedule; replaces `strategy` and `mutations`
  std::string picks_file{};                ///< the file that has the schedule, for the reproduction command
  sim::RunLimits limits{};
};

/// The run of a plan with its own seed.
[[nodiscard]] RunSpec spec_of(const sim::Plan& plan, Overrides overrides = {});
/// The run of a plan with another seed.
[[nodiscard]] RunSpec spec_of(const sim::Plan& plan, std::uint64_t seed, const sim::RunLimits& limits = {});
/// The run of a plan as a search strategy makes it.
[[nodiscard]] RunSpec spec_of(const sim::Plan& plan, const sim::Strategy& strategy, const sim::Attempt& attempt,
                              const sim::RunLimits& limits = {});

/// The limits of `--until EVENT|TIME`; no limit if `until` is empty. Throws BadInput.
[[nodiscard]] sim::RunLimits limits_until(const std::string& until);

/// The arguments that set the overrides, other than the seed.
[[nodiscard]] std::vector<std::string> override_words(const Overrides& overrides);

/// `orrery run ...`. Mutations have no option of their own: write picks_of() to `picks_file`, or the command has the
/// placeholder FILE. With `runs`, the command makes the first so many runs of the scenario instead of this one.
[[nodiscard]] std::string reproduction_command(const RunSpec& spec, std::optional<std::uint32_t> runs = {});

}  // namespace orrery::tools
