// A reproduction command has only the options that differ from their defaults.
#include "tools/engine/executor/run_spec.hpp"

#include <utility>

#include <fmt/format.h>

#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/moment.hpp"
#include "tools/base/input/strategy_words.hpp"

namespace orrery::tools {

RunSpec spec_of(const sim::Plan& plan, Overrides overrides) {
  overrides.seed.reset();
  return {{plan.variant.empty() ? plan.file : plan.file + "#" + plan.variant, plan.sweep, std::move(overrides)},
          plan.seed};
}

RunSpec spec_of(const sim::Plan& plan, std::uint64_t seed, const sim::RunLimits& limits) {
  return spec_of(plan, {}, {seed, {}}, limits);
}

RunSpec spec_of(const sim::Plan& plan, const sim::Strategy& strategy, const sim::Attempt& attempt,
                const sim::RunLimits& limits) {
  RunSpec spec = spec_of(plan);
  spec.seed = attempt.seed;
  spec.strategy = strategy;
  spec.mutations = attempt.mutations;
  spec.limits = limits;
  return spec;
}

sim::RunLimits limits_until(const std::string& until) {
  sim::RunLimits limits;
  if (until.empty()) return limits;
  const Moment moment = moment_of("--until", until);
  limits.until_event = moment.event;
  limits.until_time = moment.time;
  return limits;
}

std::vector<std::string> override_words(const Overrides& overrides) {
  std::vector<std::string> words;
  const auto add = [&](const char* option, const std::vector<std::string>& values) {
    for (const std::string& value : values) words.insert(words.end(), {option, value});
  };
  add("--set", overrides.set);
  add("--sweep", overrides.sweep);
  add("--mutant", overrides.mutants);
  add("--fault", overrides.faults);
  return words;
}

std::string reproduction_command(const RunSpec& spec, std::optional<std::uint32_t> runs) {
  std::string command = fmt::format("{} run {} {}", program_name(), shell_target(spec.source.target),
                                    runs ? fmt::format("--runs {}", *runs) : fmt::format("--seed {}", spec.seed));
  for (const std::string& word : override_words(spec.source.overrides)) command += " " + shell_word(word);
  if (!spec.source.sweep_point.empty()) command += " -k " + shell_word(fmt::format("[{}]", spec.source.sweep_point));
  if (spec.limits.until_event) command += fmt::format(" --until {}", *spec.limits.until_event);
  if (spec.limits.until_time) command += " --until " + print_duration(*spec.limits.until_time);
  if (spec.limits.events != sim::RunLimits().events) command += fmt::format(" --events {}", spec.limits.events);
  if (spec.picks || !spec.mutations.empty())
    return command + " --picks " + shell_word(spec.picks_file.empty() ? "FILE" : spec.picks_file);
  // Without mutations, a run of a guided search is an ordinary run.
  return spec.strategy.kind == sim::StrategyKind::guided ? command : command + strategy_options(spec.strategy);
}

}  // namespace orrery::tools
