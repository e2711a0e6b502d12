// The search takes only the system and the properties from the scenario. Its faults follow from the system's rules.
#include "tools/engine/shrink/branched_seed.hpp"

#include <optional>
#include <utility>

#include <fmt/format.h>

#include "sim/search/branching.hpp"
#include "sim/shrink/act_replay.hpp"
#include "sim/world/fatal_milestone.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/engine/executor/start_world.hpp"
#include "tools/engine/executor/supervised_search.hpp"
#include "tools/engine/shrink/act_steps.hpp"

namespace orrery::tools {
namespace {

std::optional<FaultRules> fault_rules_of(const sim::Plan& plan) {
  return plan.system->server_names.empty() ? std::nullopt : plan.system->bind(plan.system_setup).fault_rules;
}

sim::Plan plan_without_faults(const Json& original, const sim::Plan& plan, const FaultRules& rules) {
  const auto range = [](DurationRange each) {
    return fmt::format("{}..{}", print_duration(each.min), print_duration(each.max));
  };
  Json file = file_of_acts(original, plan, rules, {});
  for (const char* key : {"pace", "luck", "steps"}) file.erase(key);
  file["duration"] = "1000h";
  file["network"]["latency"] = range(rules.latency);
  file["disk"]["sync"] = range(rules.sync);
  return scenario::load("branching.json", file.dump(), std::span(&plan.system, 1)).front();
}

/// Replays the acts to find the positions of their messages.
Json file_of_failure(const Json& original, const sim::Plan& plan, const FaultRules& rules,
                     const std::vector<explore::Act>& recorded) {
  const std::span<const explore::Act> boots = std::span(recorded).first(plan.nodes.size());
  std::vector<explore::Act> acts;
  std::ranges::copy_if(boots, std::back_inserter(acts), [](const explore::Act& boot) { return !boot.picks.empty(); });
  sim::ActReplay replay(boot_for_acts(original, plan, rules)(acts), rules, {});
  try {
    for (const explore::Act& act : std::span(recorded).subspan(boots.size())) {
      if (&act == &recorded.back() && sim::is_at_fatal_milestone()) replay.stop_at(replay.taken().size());
      replay.take(act, {});
    }
  } catch (const EnsureFailure&) {  // the failure that is being written
  }
  acts.insert(acts.end(), replay.taken().begin(), replay.taken().end());
  return file_of_acts(original, plan, rules, acts);
}

}  // namespace

bool can_branch(const scenario::Scenario& scenario) {
  const std::optional<FaultRules> rules = fault_rules_of(scenario.plan);
  return rules && scenario.plan.written_claims.empty() && (rules->crashes || rules->delays || rules->can_lose());
}

BranchedSeed branch_from_seed(const scenario::Scenario& scenario, std::uint64_t seed) {
  const auto search = [&] {
    const FaultRules rules = fault_rules_of(scenario.plan).value();
    const Json original = Json::parse(formatted(scenario::resolved(scenario)));
    const sim::Plan plan = plan_without_faults(original, scenario.plan, rules);
    const sim::Branched found =
        sim::branching_search([&](sim::Observer* observer) { return start_world(plan, seed, observer); }, rules, seed);
    const Json file = found.failure ? file_of_failure(original, plan, rules, *found.failure) : Json();
    return trace::line_of(Json::array({found.events, found.evidence, file}));
  };
  const Json result = Json::parse(supervised_search(search, event_limits()));
  return {result[0].get<std::uint64_t>(), result[1].get<std::string>(),
          result[2].is_null() ? "" : formatted("found.json", result[2].dump())};
}

}  // namespace orrery::tools
