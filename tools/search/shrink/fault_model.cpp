// A kind of fault is allowed if the scenario lists it, whether or not the failing seed enabled it.
#include "tools/search/shrink/fault_model.hpp"

#include <algorithm>
#include <array>

#include "tools/search/shrink/candidate.hpp"
#include "tools/search/shrink/fault_list.hpp"

namespace orrery::tools {
namespace {

bool any_entry_has(const Json& entries, const char* verb) {
  return std::ranges::any_of(entries, [&](const Json& entry) { return entry.contains(verb); });
}

bool is_before_recovery(Duration time, const Recorded& original) {
  return time <= original.plan.duration - original.plan.calm;
}

}  // namespace

bool has_own_fault_model(const Recorded& original) { return !original.plan.system->server_names.empty(); }

bool fault_model_allows_steps(const Recorded& original) {
  if (!has_own_fault_model(original) || is_list_of_steps(original.document)) return true;
  const Json faults = faults_in(original.document);
  return any_entry_has(faults, "delay") && any_entry_has(faults, "pause") && !original.eventual &&
         is_before_recovery(original.fell.at, original) &&
         original.plan.system->bind(original.plan.system_setup).reliable.empty();
}

bool is_within_fault_model(const Json& file, Duration fails_at, const Recorded& original) {
  if (!has_own_fault_model(original) || is_list_of_steps(original.document)) return true;
  if (!is_list_of_steps(file))
    return std::ranges::all_of(std::array{"network", "disk", "per_node"}, [&](const char* key) {
      return file.value(key, Json()) == original.document.value(key, Json());
    });
  const auto adds = [&](const char* verb) {
    return any_entry_has(file.value("steps", Json::array()), verb) &&
           !any_entry_has(faults_in(original.document), verb);
  };
  return is_before_recovery(fails_at, original) && !adds("crash") && !adds("drop") && !adds("duplicate");
}

}  // namespace orrery::tools
