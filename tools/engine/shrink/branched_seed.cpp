// The search takes only the system, its properties and its clients from the scenario. The faults follow from the rules.
#include "tools/engine/shrink/branched_seed.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/scenario/guarded_json.hpp"
#include "sim/search/branching.hpp"
#include "sim/shrink/act_replay.hpp"
#include "sim/world/fatal_milestone.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/engine/executor/start_world.hpp"
#include "tools/engine/executor/supervised_search.hpp"
#include "tools/engine/shrink/act_steps.hpp"
#include "tools/engine/shrink/fault_model.hpp"
#include "tools/engine/shrink/recorded.hpp"
#include "tools/engine/shrink/search_inputs.hpp"

namespace orrery::tools {
namespace {

/// The properties that a scenario defines itself may refer to its faults and workloads, which the search has not.
Json checks_of_system(const Json& document) {
  Json checks = Json::array();
  for (const Json& item : document.value("check", Json::array()))
    if (!item.is_object() || item.contains("property")) checks.push_back(item);
  return checks;
}

/// Those that a step can express, for each stream in turn.
std::vector<sim::ClientOperation> operations_for_search(const sim::Plan& plan, std::uint64_t seed) {
  constexpr std::uint64_t count = 256;
  std::vector<sim::ClientOperation> operations;
  for (std::uint64_t i = 0; i < count && !plan.streams.empty(); ++i) {
    const sim::StreamSetup& stream = plan.streams[i % plan.streams.size()];
    Message command = generated_operation(stream, mix(seed, i), i);
    if (operation_line(*plan.system, command)) operations.push_back({stream.client, std::move(command)});
  }
  return operations;
}

/// The scenario that a failure's steps are added to. It has all clients, so that each keeps its number.
Json file_without_steps(const Json& original, const sim::Plan& plan, const sim::SearchSpace& space) {
  Json file = file_for_rules(original, plan, space.rules);
  if (file.contains("check")) file["check"] = checks_of_system(original);
  if (space.operations.empty()) return file;
  const std::string operation = operation_line(*plan.system, space.operations.front().command).value();
  for (const NodeId client : plan.system_setup.clients)
    file["workload"].push_back(idle_client(plan.nodes[client.value].name, operation));
  file["check"].push_back("!unchecked.operation");
  return file;
}

sim::Plan loaded(const Json& file, const System* system) {
  return scenario::load("branching.json", file.dump(), std::span(&system, 1)).front();
}

/// The same scenario with a running clock and random choices.
sim::Plan plan_for_search(Json file, const System* system, const FaultRules& rules) {
  const auto range = [](DurationRange each) {
    return fmt::format("{}..{}", print_duration(each.min), print_duration(each.max));
  };
  for (const char* key : {"pace", "randomness"}) file.erase(key);
  file["duration"] = "1000h";
  file["network"]["latency"] = range(rules.latency);
  file["disk"]["sync"] = range(rules.sync);
  return loaded(file, system);
}

/// Replays the acts to find the positions of their messages.
Json file_of_failure(const Json& empty, const sim::Plan& searched, const FaultRules& rules,
                     std::span<const explore::Act> recorded) {
  const std::span<const explore::Act> boots = recorded.first(searched.nodes.size());
  std::vector<explore::Act> acts;
  std::ranges::copy_if(boots, std::back_inserter(acts), [](const explore::Act& boot) { return !boot.picks.empty(); });
  sim::ActReplay replay(world_after_boots(loaded(with_acts(empty, searched, {}), searched.system), 1, acts), rules);
  try {
    for (const explore::Act& act : recorded.subspan(boots.size())) {
      if (&act == &recorded.back() && sim::is_at_fatal_milestone()) replay.set_limits({.fatal = replay.taken().size()});
      replay.take(act);
    }
  } catch (const EnsureFailure&) {  // the failure that is being written
  }
  acts.insert(acts.end(), replay.taken().begin(), replay.taken().end());
  return with_acts(empty, searched, acts);
}

}  // namespace

bool can_branch(const scenario::Scenario& scenario) {
  const sim::Plan& plan = scenario.plan;
  const std::optional<FaultRules> rules = fault_rules_of(plan);
  if (!rules || !(rules->crashes || rules->delays || rules->can_lose())) return false;
  if (plan.written_claims.empty()) return true;
  return !has_own_fault_model(plan) && !checks_of_system(document_of(scenario, plan.seed)).empty();
}

BranchedSeed branch_from_seed(const scenario::Scenario& scenario, std::uint64_t seed) {
  const auto search = [&] {
    const sim::Plan original = scenario::plan_of(scenario, seed);
    const sim::SearchSpace space{fault_rules_of(original).value(), operations_for_search(original, seed)};
    const Json empty = file_without_steps(document_of(scenario, seed), original, space);
    const sim::Plan plan = plan_for_search(empty, original.system, space.rules);
    const sim::Branched found =
        sim::branching_search([&](sim::Observer* observer) { return start_world(plan, seed, observer); }, space, seed);
    const Json file = found.failure ? file_of_failure(empty, plan, space.rules, *found.failure) : Json();
    return trace::line_of(Json::array({found.events, found.evidence, file}));
  };
  const Json result = scenario::parse_json(supervised_search(search, event_limits()));
  return {result[0].get<std::uint64_t>(), result[1].get<std::string>(),
          result[2].is_null() ? "" : formatted("found.json", result[2].dump())};
}

}  // namespace orrery::tools
