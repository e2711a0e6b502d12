// A kind of fault is allowed if the scenario lists it, whether or not the failing seed enabled it.
#include "tools/engine/shrink/fault_model.hpp"

#include <algorithm>
#include <array>

#include "tools/engine/shrink/candidate.hpp"
#include "tools/engine/shrink/fault_list.hpp"

namespace orrery::tools {
namespace {

/// Whether the entry limits when its faults start, how often, or how long they last.
bool has_bounded_timing(const Json& entry) {
  const auto has = [&](const char* key) { return entry.contains(key); };
  const auto is_exponential = [&](const char* key) { return entry.at(key).dump().starts_with("\"exp("); };
  if (std::ranges::any_of(std::array{"at", "when", "after", "from", "until", "times", "stagger"}, has)) return true;
  if (!has("every")) return has("for");
  return !is_exponential("every") || (has("for") && !is_exponential("for"));
}

/// If the original bounds a kind of fault, its entries may be removed but not changed.
bool keeps_bounds(const Json& fault, const Json& original_entries) {
  const auto bounds_it = [&](const Json& entry) {
    return &kind_of_entry(entry) == &kind_of_entry(fault) && has_bounded_timing(entry);
  };
  return std::ranges::none_of(original_entries, bounds_it) ||
         std::ranges::any_of(original_entries, [&](const Json& entry) { return entry == fault; });
}

}  // namespace

bool has_own_fault_model(const sim::Plan& plan) { return !plan.system->server_names.empty(); }

bool has_fixed_faults(const Recorded& original) {
  return has_own_fault_model(original.plan) && !is_list_of_steps(original.document);
}

bool is_within_fault_model(const Json& file, const Recorded& original) {
  if (!has_fixed_faults(original)) return true;
  const auto is_kept = [&](const char* key) { return file.value(key, Json()) == original.document.value(key, Json()); };
  const Json entries = faults_in(original.document);
  return !is_list_of_steps(file) &&
         std::ranges::all_of(std::array{"network", "disk", "per_node", "duration"}, is_kept) &&
         std::ranges::all_of(faults_in(file), [&](const Json& fault) { return keeps_bounds(fault, entries); });
}

}  // namespace orrery::tools
