// The scenario of a test: a swarm in which each seed enables some of the faults. Protocols differ in their time
// scales, so each seed also chooses between frequent short faults and rare long ones.
#include <algorithm>
#include <array>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/scenario/json_document.hpp"
#include "sim/scenario/migration/old_keys.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/sdk/testing/definition.hpp"

namespace orrery::detail {
namespace {

using trace::Json;

struct DefaultFault {
  bool Faults::*kind;
  std::string_view json;
  std::string_view group = "all";  // that it selects from
};

// The ranges of the scenario's choices.
constexpr DurationRange latency_range{std::chrono::microseconds(200), std::chrono::milliseconds(10)};
constexpr DurationRange sync_range{std::chrono::microseconds(500), std::chrono::milliseconds(15)};

constexpr std::array<DefaultFault, 11> default_faults{{
    {&Faults::crashes, R"j({"id": "crash", "chance": 0.6, "crash": "1 of restarting",
        "every": {"pick": ["exp(15ms)", "exp(80ms)", "exp(500ms)"]},
        "for": {"pick": ["exp(2ms)", "exp(20ms)", "exp(200ms)"]}, "lose": {"pick": ["unsynced", "torn"]}})j",
     "restarting"},
    {&Faults::crashes, R"j({"id": "outage", "chance": 0.15, "crash": "restarting",
        "every": {"pick": ["exp(50ms)", "exp(700ms)"]}, "for": "exp(10ms)"})j",
     "restarting"},
    {&Faults::crashes, R"j({"id": "stop", "chance": 0.7, "crash": "1 of stopping", "permanent": true,
        "every": {"pick": ["exp(15ms)", "exp(150ms)", "exp(1s)"]}, "times": {"pick": [1, 2, 1000]}})j",
     "stopping"},
    {&Faults::pauses, R"j({"id": "pause", "chance": 0.4, "pause": "1 of unreliable",
        "every": {"pick": ["exp(50ms)", "exp(400ms)"]}, "for": {"pick": ["exp(30ms)", "exp(500ms)"]}})j",
     "unreliable"},
    {&Faults::partitions, R"j({"id": "partition", "chance": 0.4, "partition": {"pick": ["random", "one"]},
        "every": {"pick": ["exp(60ms)", "exp(600ms)"]}, "for": {"pick": ["exp(50ms)", "exp(500ms)"]}})j"},
    {&Faults::partitions, R"j({"id": "one_way", "chance": 0.2, "isolate": "1 of all",
        "direction": {"pick": ["in", "out"]}, "every": "exp(300ms)", "for": "exp(200ms)"})j"},
    {&Faults::loss,
     R"j({"id": "loss", "chance": 0.5, "drop": "all->all", "probability": {"pick": [0.02, 0.1, 0.3]}})j"},
    {&Faults::delays, R"j({"id": "delay", "chance": 0.5, "delay": "all->all", "probability": {"pick": [0.05, 0.3]},
        "by": {"pick": ["1ms..30ms", "1ms..500ms"]}})j"},
    {&Faults::duplicates, R"j({"id": "duplicate", "chance": 0.4, "duplicate": "all->all",
        "probability": {"pick": [0.02, 0.1]}, "by": {"pick": ["1ms..10ms", "1ms..500ms"]}})j"},
    {&Faults::clock_errors, R"j({"id": "drift", "chance": 0.3, "clock_drift": "all", "ppm": "-500..500"})j"},
    {&Faults::clock_errors, R"j({"id": "jump", "chance": 0.3, "clock_jump": "1 of all", "clock": "wall",
        "every": "exp(400ms)", "by": "-2s..2s"})j"},
}};

/// Besides the test's own groups: `unreliable` has the nodes that may crash or pause. If some of them never restart,
/// these are in `stopping`, and the others in `restarting`.
Json groups_of(const TestDefinition& test) {
  const std::vector<std::string>& names = test.topology.names();
  const std::vector<NodeId> reliable = test.reliable_nodes();
  const std::vector<NodeId> stopping = test.crash_stop_nodes();
  Json groups = Json::object();
  for (const auto& [group, nodes] : test.topology.groups())
    for (const NodeId node : nodes) {
      const bool is_keyword = group == "clients" || group == "servers";  // of scenarios, but natural names in C++
      if (names[node.value] != group && !is_keyword) groups[group].push_back(names[node.value]);
      if (std::ranges::count(reliable, node) > 0) continue;
      groups["unreliable"].push_back(names[node.value]);
      if (!stopping.empty())
        groups[std::ranges::count(stopping, node) > 0 ? "stopping" : "restarting"].push_back(names[node.value]);
    }
  return groups;
}

Faults possible_faults(const TestDefinition& test) {
  Faults kinds = test.faults;
  if (test.topology.names().size() == 1) kinds.partitions = kinds.loss = kinds.delays = kinds.duplicates = false;
  return kinds;
}

Json faults_of_test(const TestDefinition& test, const Json& groups) {
  const Faults kinds = possible_faults(test);
  Json faults = Json::array();
  for (const DefaultFault& fault : default_faults) {
    const bool is_unsplit = fault.group == "restarting" && kinds.crash_stop.empty();
    const std::string group(is_unsplit ? "unreliable" : fault.group);
    if (kinds.*fault.kind && (group == "all" || groups.contains(group)))
      faults.push_back(scenario::parse_json(sim::replaced(std::string(fault.json), fault.group, group)));
  }
  return faults;
}

/// RFC 7396, and `"key+"` appends to a list as it does in scenario files.
void apply_patch(Json& scenario, const std::string& text) {
  scenario::ErrorList errors;
  const scenario::JsonValue written = scenario::migrated(scenario::read_json("scenario()", text), errors);
  errors.throw_if_any();
  const Json patch = scenario::parse_json(tools::formatted(written));
  if (!patch.is_object()) throw tools::BadInput("scenario(): expected a JSON object");
  for (const auto& [key, value] : patch.items()) {
    const std::string list = key.substr(0, key.size() - 1);
    if (key.ends_with('+') && value.is_array() && scenario.value(list, Json::array()).is_array())
      for (const Json& item : value) scenario[list].push_back(item);
    else
      scenario.merge_patch({{key, value}});
  }
}

}  // namespace

std::string scenario_of(const TestDefinition& definition) {
  Duration deadline{};
  for (const Property& property : definition.properties) deadline = std::max(deadline, property.within);
  for (const spec::RecordKind& each : definition.specifications)
    for (const ClaimInfo& rule : each.specification->properties()) deadline = std::max(deadline, rule.within);
  for (const auto& group : definition.built_in)
    for (const auto& checker : group->checkers(definition.topology))
      for (const ClaimInfo& claim : checker->claims()) deadline = std::max(deadline, claim.within);
  const Duration recovery = definition.latest_start() + deadline + std::chrono::milliseconds(500);
  const Json groups = groups_of(definition);
  Json scenario{
      {"orrery", 1},
      {"name", definition.title},
      {"duration", print_duration(definition.duration + recovery)},
      {"recovery", print_duration(recovery)},
      {"system", {{"kind", definition.id}}},
      {"groups", groups},
      {"network", {{"latency", {{"pick", {"1ms..3ms", "0.2ms..10ms"}}}}, {"ordered", !definition.faults.reordering}}},
      {"disk", {{"sync", {{"pick", {"0.5ms..2ms", "1ms..15ms"}}}}}},
      {"faults", faults_of_test(definition, groups)},
      {"budget", {{"nodes", definition.topology.names().size()}}}};
  for (const std::string& patch : definition.patches) apply_patch(scenario, patch);
  // In this form no run is shortened, and some seeds have a single fault.
  if (const Json length = scenario.value("duration", Json()); length.is_string())
    scenario["duration"] = {{"max", length}, {"faults", length}};
  return tools::formatted("scenario()", trace::line_of(scenario));
}

bool is_default_fault(std::string_view id) {
  static const auto ids = [] {
    std::set<std::string, std::less<>> all;
    for (const DefaultFault& each : default_faults)
      all.insert(scenario::parse_json(each.json).at("id").get<std::string>());
    return all;
  }();
  return ids.contains(id);
}

std::optional<FaultRules> fault_rules_of(const TestDefinition& definition) {
  constexpr std::array<std::string_view, 8> harmless{"about",   "check",   "check+", "draw",
                                                     "explore", "faults+", "name",   "strict"};
  for (const std::string& text : definition.patches) {
    const Json patch = scenario::parse_json(tools::formatted("scenario()", text));
    for (const auto& entry : patch.items())
      if (std::ranges::count(harmless, entry.key()) == 0) return std::nullopt;
  }
  const Faults kinds = possible_faults(definition);
  return FaultRules{.crashes = kinds.crashes,
                    .delays = kinds.delays,
                    .duplicates = kinds.duplicates,
                    .loss = kinds.loss,
                    .partitions = kinds.partitions,
                    .pauses = kinds.pauses,
                    .ordered = !kinds.reordering,
                    .latency = latency_range,
                    .sync = sync_range,
                    .period = definition.duration};
}

}  // namespace orrery::detail
