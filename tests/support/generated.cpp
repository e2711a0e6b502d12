// An option has an effect if a run changes when the option takes the value that it has in another generated scenario.
#include "tests/support/generated.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/plan/needs.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"

namespace orrery::generated {
namespace {

scenario::Scenario scenario_of(const System& system, const scenario::LoadOptions& options = {}) {
  const std::string text =
      fmt::format(R"({{"name": "x", "generate": "all", "system": {{"kind": "{}"}}}})", system.name);
  return scenario::load_scenarios("generated", text, std::vector{&system}, {}, options).at(0);
}

/// Nothing if the system refuses the options. The limit bounds the cost of options that do not fit each other.
std::optional<Digest> digest_of_run(const sim::Plan& plan, std::uint64_t seed) try {
  sim::RunLimits limits;
  limits.until_event = 20'000;
  return sim::run(plan, seed, nullptr, limits).digest;
} catch (const OptionError&) {
  return std::nullopt;
}

/// Sets the option in `system`, or if `kind` is not empty, for each node of that kind.
void set_option(sim::Plan& plan, const OptionSpec& option, std::string_view kind, const OptionValue& value) {
  if (kind.empty()) plan.system_setup.options[option.name] = value;
  for (const NodeId node : nodes_of_kind(plan.system_setup, kind))
    plan.system_setup.per_node[node][option.name] = value;
}

/// The values that options had in earlier scenarios.
class SeenValues {
 public:
  void add(const sim::Plan& plan) {
    for (const OptionSpec& option : plan.system->options)
      for (const OptionValue* value : sim::values_of(plan, option))
        if (!sim::contains(values_[option.name], *value)) values_[option.name].push_back(*value);
  }

  /// Whether the plan's run, which has this digest, changes with another value of the option.
  bool changes_run(sim::Plan plan, std::uint64_t seed, const std::optional<Digest>& digest, const OptionSpec& option,
                   std::string_view kind) {
    if (!change(plan, seed, option, kind)) return false;
    const std::optional<Digest> other = digest_of_run(plan, seed);
    return other && other != digest;
  }

  /// False if there is no other value, or the system refuses it.
  bool change(sim::Plan& plan, std::uint64_t seed, const OptionSpec& option, std::string_view kind) {
    std::vector<OptionValue> others = values_[option.name];
    std::erase(others, *sim::values_of(plan, option).front());
    if (others.empty() || (!kind.empty() && nodes_of_kind(plan.system_setup, kind).empty())) return false;
    const SystemSetup before = plan.system_setup;
    set_option(plan, option, kind, others[seed % others.size()]);
    try {
      plan.system->bind(plan.system_setup);
      return true;
    } catch (const OptionError&) {
      plan.system_setup = before;
      return false;
    }
  }

 private:
  std::map<std::string, std::vector<OptionValue>> values_;
};

using Setting = std::pair<const OptionSpec*, std::string>;  // with a kind of node, as for set_option()

std::string line_of(const Setting& setting) {
  return fmt::format("{} in {}\n", setting.first->name, setting.second.empty() ? "system" : setting.second);
}

std::vector<Setting> settings_with_warning(const sim::Plan& plan) {
  std::vector<std::string> kinds{"servers", "clients"};
  for (const AddedNodes& group : plan.system->added) kinds.push_back(group.name);
  std::vector<Setting> settings;
  for (const OptionSpec& option : plan.system->options) {
    if (!sim::has_what_it_needs(plan, option.needs, option.name)) settings.emplace_back(&option, "");
    for (const std::string& kind : kinds)
      if (!sim::has_word(option.nodes, kind)) settings.emplace_back(&option, kind);
  }
  return settings;
}

}  // namespace

std::string failures(const System& system, std::uint64_t seeds) {
  const scenario::Scenario generated = scenario_of(system);
  std::string lines;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed)
    if (const sim::RunResult run = sim::run(scenario::plan_of(generated, seed), seed); !run.as_expected)
      lines += fmt::format("seed {}: {}\n", seed, run.violation ? run.violation->claim : run.failure);
  return lines;
}

std::string violation(const System& system, const std::string& mutant, std::uint64_t seed) {
  scenario::LoadOptions options;
  options.mutants = {mutant};
  options.set = {{"seed", fmt::to_string(seed)}};
  if (std::ranges::count(system.bundles, "reference", &BundleSpec::name) > 0)
    options.set.emplace_back("check", R"(["!reference"])");
  const sim::RunResult run = sim::run(scenario_of(system, options).plan, seed);
  return run.violation ? run.violation->claim : "";
}

std::string options_without_effect(const System& system, std::uint64_t seeds_max) {
  std::vector<Setting> unproven;
  for (const OptionSpec& option : system.options) {
    if (sim::has_word(option.needs, "never")) continue;  // the loader reports it
    unproven.emplace_back(&option, "");
    for (const std::string_view kind : sim::words_in(option.nodes)) unproven.emplace_back(&option, kind);
  }
  const scenario::Scenario generated = scenario_of(system);
  SeenValues seen;
  for (std::uint64_t seed = 1; seed <= seeds_max && !unproven.empty(); ++seed) {
    const sim::Plan plan = scenario::plan_of(generated, seed);
    seen.add(plan);
    std::optional<Digest> digest;
    std::erase_if(unproven, [&](const Setting& each) {
      if (!sim::has_what_it_needs(plan, each.first->needs, each.first->name)) return false;
      if (!digest) digest = digest_of_run(plan, seed);
      return seen.changes_run(plan, seed, digest, *each.first, each.second);
    });
  }
  std::string lines;
  for (const Setting& each : unproven) lines += line_of(each);
  return lines;
}

std::string wrong_warnings(const System& system, std::uint64_t seeds) {
  const scenario::Scenario generated = scenario_of(system);
  SeenValues seen;
  std::set<std::string> wrong;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const sim::Plan plan = scenario::plan_of(generated, seed);
    seen.add(plan);
    const std::optional<Digest> digest = digest_of_run(plan, seed);
    const std::vector<Setting> settings = settings_with_warning(plan);
    sim::Plan with_all = plan;
    for (const auto& [option, kind] : settings) seen.change(with_all, seed, *option, kind);
    if (digest_of_run(with_all, seed) == digest) continue;
    for (const Setting& each : settings)
      if (!wrong.contains(line_of(each)) && seen.changes_run(plan, seed, digest, *each.first, each.second))
        wrong.insert(line_of(each));
  }
  return fmt::to_string(fmt::join(wrong, ""));
}

}  // namespace orrery::generated
