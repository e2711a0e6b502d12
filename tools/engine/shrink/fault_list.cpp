// A fault's random choices are keyed by its entry's id and by the time. Ids are unique, so the faults of a recurring
// entry lose those choices when they are written out.
#include "tools/engine/shrink/fault_list.hpp"

#include <algorithm>
#include <utility>

#include "sim/scenario/vocabulary.hpp"
#include "tools/engine/shrink/candidate.hpp"

namespace orrery::tools {
namespace {

/// Whether the written-out fault may have another effect than it had in the run.
bool loses_random_choices(const Json& fault) {
  if (fault.contains("clock_jump") && (fault["clock_jump"].is_array() || fault.value("clock", "wall") != "wall"))
    return true;
  return fault.contains("syscall") || kind_of_entry(fault).is(sim::FaultKind::random_effect);
}

bool has_same_id(const Json& a, const Json& b) { return a.contains("id") && a["id"] == b.value("id", Json()); }

}  // namespace

Json faults_in(const Json& file) { return file.value("faults", Json::array()); }

const sim::FaultKind& kind_of_entry(const Json& entry) {
  // `duplicate` is also a parameter of `degrade`, which comes first in the table.
  for (const sim::FaultKind& kind : sim::fault_kinds())
    if (entry.contains(scenario::verb_key(kind.verb))) return kind;
  return sim::fault_kind(sim::Verb::op);
}

Duration start_of_fault(const Json& fault) { return duration_in(fault, "at").value_or(Duration(0)); }

std::size_t faults_before_failure(const Recorded& recorded) {
  const auto is_before = [&](const Json& fault) {
    return recorded.phases.fault_origin + start_of_fault(fault) <= recorded.fell.at;
  };
  return static_cast<std::size_t>(std::count_if(recorded.fired.begin(), recorded.fired.end(), is_before));
}

Json first_faults(const Recorded& recorded, std::size_t count) {
  Json faults = Json::array();
  for (std::size_t i = 0; i < count; ++i) {
    Json entry = recorded.fired_by[i];
    const bool has_fixed_effect = !loses_random_choices(recorded.fired[i]) && !entry.contains("stagger");
    if (has_fixed_effect || !entry.contains("id")) {
      faults.push_back(recorded.fired[i]);
      continue;
    }
    entry.erase("chance");
    std::uint64_t times = 1;
    const auto is_same = [&](const Json& each) { return has_same_id(each, entry); };
    if (const auto earlier = std::find_if(faults.begin(), faults.end(), is_same); earlier != faults.end()) {
      times += earlier->value("times", std::uint64_t{1});
      faults.erase(earlier);
    }
    if (entry.contains("every") || entry.contains("when")) entry["times"] = times;
    faults.push_back(std::move(entry));
  }
  return faults;
}

Json written_out_faults(const Recorded& recorded, const Json& faults) {
  Json lines = Json::array();
  for (const Json& entry : faults) {
    if (!entry.contains("id")) lines.push_back(entry);
    std::uint64_t left = entry.value("times", ~std::uint64_t{0});
    for (std::size_t i = 0; i < recorded.fired.size() && left > 0; ++i) {
      if (!has_same_id(entry, recorded.fired_by[i])) continue;
      lines.push_back(recorded.fired[i]);
      --left;
    }
  }
  sort_by_start(lines);
  return lines;
}

std::optional<Duration> end_of_faults(const Json& faults) {
  std::optional<Duration> end;
  for (const Json& fault : faults) {
    const std::optional<Duration> at = duration_in(fault, "at");
    if (!at) return std::nullopt;
    end = std::max(end.value_or(*at), *at + duration_in(fault, "for").value_or(Duration(0)));
  }
  return end;
}

Json moved_earlier(Json faults, Duration by, std::size_t first) {
  for (std::size_t i = first; i < faults.size() && by != Duration(0); ++i)
    if (const std::optional<Duration> at = duration_in(faults[i], "at"))
      faults[i]["at"] = print_duration(std::max(*at - by, Duration(0)));
  return faults;
}

void sort_by_start(Json& lines) {
  std::stable_sort(lines.begin(), lines.end(),
                   [&](const Json& a, const Json& b) { return start_of_fault(a) < start_of_fault(b); });
}

Json with_faults(Json file, Json faults) {
  if (faults.empty())
    file.erase("faults");
  else
    file["faults"] = std::move(faults);
  return file;
}

}  // namespace orrery::tools
