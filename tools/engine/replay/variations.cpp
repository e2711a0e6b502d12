// The file of the original is preferred to its copy, because a fix may be a change to a command line in it.
#include "tools/engine/replay/variations.hpp"

#include <algorithm>
#include <array>
#include <chrono>

#include <fmt/format.h>

#include "sim/language/text_values.hpp"
#include "sim/language/value_error.hpp"
#include "sim/scenario/error.hpp"
#include "tools/base/input/shipped.hpp"
#include "tools/engine/replay/migration/saved_failures.hpp"
#include "tools/engine/shrink/fault_model.hpp"

namespace orrery::tools {
namespace {

/// From one more round trip up to a much slower start.
constexpr std::array fault_shifts_ms{5, -5, 15, 40, -40, 100, 250, -250, 500, 1000, 2000};

/// Returns false, and changes nothing, unless the value is one time that does not become negative.
bool shift_time(trace::Json& object, const char* key, Duration by) try {
  if (!object.contains(key) || !object[key].is_string()) return false;
  const Duration shifted = sim::parse_duration(object[key].get<std::string>()) + by;
  if (shifted >= Duration(0)) object[key] = sim::text_of(shifted);
  return shifted >= Duration(0);
} catch (const sim::ValueError&) {  // a range, which the seed varies anyway
  return false;
}

/// Returns false unless every fault could be moved.
bool shift_faults(trace::Json& file, Duration by) {
  trace::Json& faults = file["faults"];
  if (!faults.is_array() || faults.empty()) return false;
  for (trace::Json& fault : faults) {
    if (!shift_time(fault, "at", by)) return false;
    shift_time(fault, "until", by);
  }
  const Duration more = std::max(by, Duration(0));
  return shift_time(file, "duration", more) || (file.contains("duration") && shift_time(file["duration"], "max", more));
}

bool can_be_loaded_again(const Target& target) {
  std::error_code failed;
  return generated_system(target.file) ||
         (!target.file.empty() && !target.file.starts_with("/dev/") && is_regular_file(located(target.file), failed));
}

/// The file with the faults, the load and the duration of its earlier copy.
trace::Json with_earlier_faults(trace::Json file, const trace::Json& copy) {
  for (const char* const key : {"faults", "budget", "workload", "duration", "recovery", "stop", "network", "disk",
                                "clock", "randomness", "buggify"})
    if (copy.contains(key))
      file[key] = copy[key];
    else
      file.erase(key);
  return file;
}

}  // namespace

scenario::Scenario expecting_pass(const scenario::Scenario& scenario) {
  if (scenario.plan.expect.kind == sim::Expectation::Kind::pass) return scenario;
  trace::Json file = scenario_json(scenario);
  for (const std::string& entry : scenario.plan.implied_checks) file["check"].push_back(entry);
  file["expect"] = "pass";
  return scenario_from(file, scenario);
}

std::vector<scenario::Scenario> timing_variations(const scenario::Scenario& saved) {
  trace::Json file = scenario_json(expecting_pass(saved));
  file.erase("randomness");
  std::vector<scenario::Scenario> variations{scenario_from(file, saved)};
  if (has_own_fault_model(saved.plan)) return variations;  // it may rule out faults at other times
  for (const int shift : fault_shifts_ms)
    if (trace::Json shifted = file; shift_faults(shifted, std::chrono::milliseconds(shift)))
      variations.push_back(scenario_from(shifted, saved));
  return variations;
}

scenario::Scenario with_changed_settings(const scenario::Scenario& saved, const trace::Json& earlier,
                                         const trace::Json& now) {
  trace::Json file = scenario_json(saved);
  for (const auto& each : earlier.items())
    if (!now.contains(each.key())) file["system"].erase(each.key());
  for (const auto& each : now.items())
    if (earlier.value(each.key(), trace::Json()) != each.value()) file["system"][each.key()] = each.value();
  return scenario_from(file, saved);
}

std::vector<scenario::Scenario> load_originals(const scenario::Scenario& saved, const OriginalScenario& original,
                                               const std::vector<std::string>& set, const TargetLoader& load,
                                               std::set<std::string>& warnings) {
  if (is_own_original(saved)) return {expecting_pass(saved)};
  trace::Json file;
  if (can_be_loaded_again(original.target))
    for (const scenario::Scenario& each : load(original.target, original.overrides))
      if (label_of(each.plan) == original.label && each.system == saved.system &&
          each.document.root.find("origin") == nullptr)
        file = scenario_json(each);
  if (file.is_null() && original.copy.is_object()) {
    warnings.insert(
        fmt::format("{} is missing from this directory or has other variants, so its copy in the manifest was used",
                    original.label));
    file = original.copy;
  }
  if (!file.is_object()) return {};
  restore_overrides(saved, file);
  file["mutants"] = saved.plan.mutants;
  if (saved.plan.mutants.empty() && set.empty()) file.erase("mutants");  // `--set mutants=null` needs the key
  const auto version_of = [&](const trace::Json& json) {
    return expecting_pass(scenario_from(json, saved, load_options({}, {set, {}, {}, {}, {}})));
  };
  std::vector<scenario::Scenario> versions{version_of(file)};
  const trace::Json earlier = original.copy.is_object() ? with_earlier_faults(file, original.copy) : file;
  try {
    if (earlier != file) versions.push_back(version_of(earlier));
  } catch (const scenario::BadScenario&) {
    warnings.insert(fmt::format("the faults that found the failure no longer fit {}, so the bug may be harder to find",
                                original.label));
  }
  return versions;
}

}  // namespace orrery::tools
