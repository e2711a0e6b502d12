// The passes for a scenario that keeps its clock. Its fault schedule is reduced to the few faults that fired, at round
// times. Then members of the file are removed one by one, as long as some seed still fails in the same way.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/digest.hpp"
#include "sim/language/words.hpp"
#include "tools/engine/shrink/fault_list.hpp"
#include "tools/engine/shrink/fault_model.hpp"
#include "tools/engine/shrink/passes.hpp"

namespace orrery::tools {
namespace {

using Pointer = Json::json_pointer;

/// Members that are never removed.
constexpr std::array<std::string_view, 6> always_kept{"orrery", "name", "system", "mutants", "check", "expect"};
/// Kept for liveness failures. Without these, a deadline could be missed that was never promised, or for work that was
/// never requested.
constexpr std::array<std::string_view, 6> kept_for_eventually{"recovery", "budget", "duration",
                                                              "grace",    "for",    "workload"};

bool is_kept(const Reduction& reduction, const Pointer& path, std::string_view key) {
  if (path.empty() && sim::contains(always_kept, key)) return true;
  if (key == "kind" || key == "at" || key == "randomness") return true;
  // With its default, a size such as that of a log may be reached only by a load that could otherwise be cut.
  if (path == Pointer("/system") && reduction.current().actions() > 2 * few_steps &&
      reduction.file()["system"][std::string(key)].is_number_integer())
    return true;
  return reduction.recorded().eventual && sim::contains(kept_for_eventually, key);
}

/// Whether the budget may run out among the members and values of the file. Most of those remove no action, so the load
/// must not wait for them.
bool may_not_finish(const Reduction& reduction) {
  constexpr std::uint64_t runs_needed = 2'500;
  return reduction.current().events() > reduction.budget().events() / runs_needed;
}

/// Removes every member that the failure does not need, down to the given depth.
void remove_members(Reduction& reduction, const Pointer& path, int depth) {
  if (depth == 0 || reduction.is_over()) return;
  std::vector<std::string> keys;
  const Json at = reduction.file()[path];
  if (at.is_object())
    for (const auto& [key, value] : at.items()) keys.push_back(key);
  else
    for (std::size_t i = at.size(); at.is_array() && i > 0; --i) keys.push_back(fmt::format("{}", i - 1));
  for (const std::string& key : keys) {
    const Pointer member = path / key;
    if (!at.is_object() || !is_kept(reduction, path, key)) {
      Json file = reduction.file();
      Json& parent = file[path];
      if (parent.is_array())
        parent.erase(std::stoul(key));
      else
        parent.erase(key);
      // The default of an option, such as a timeout, may make the run much longer.
      const Demands demands{.events_percent = path.to_string().starts_with("/system") ? 125U : 0U};
      if (!parent.empty() && reduction.take(file, demands)) continue;
    }
    if (key != "mutants" && key != "check" && key != "expect" && reduction.file()[member].is_structured())
      remove_members(reduction, member, depth - 1);
  }
}

/// Rounds times and lowers numbers, as long as the failure remains.
void simplify_values(Reduction& reduction, const Pointer& path) {
  static constexpr std::array<std::string_view, 5> with_values{"system", "faults", "workload", "network", "disk"};
  const Json at = reduction.file()[path];
  if (at.is_array())
    for (std::size_t i = 0; i < at.size(); ++i) simplify_values(reduction, path / i);
  if (!at.is_object()) return;
  for (const auto& [key, value] : at.items()) {
    if (path.empty() && !sim::contains(with_values, key)) continue;
    simplify_values(reduction, path / key);
    std::vector<Json> simpler;
    if (const auto time = duration_in(at, key))
      for (const int digits : {1, 2}) simpler.emplace_back(rounded(*time, digits));
    if (value.is_number_integer() && key != "nodes")
      for (int number = 1; number <= 3 && number < value.get<std::int64_t>(); ++number) simpler.emplace_back(number);
    simpler.erase(std::find(simpler.begin(), simpler.end(), value), simpler.end());
    const Pointer member = path / key;
    reduction.take_first(simpler.size(), [&](std::size_t i) {
      Json file = reduction.file();
      file[member] = simpler[i];
      return file;
    });
  }
}

/// The file without the faults and operations that would start after its run has failed.
Json without_late_entries(const Reduction& reduction) {
  Json kept = Json::array();
  for (const Json& entry : faults_in(reduction.file()))
    if (duration_in(entry, "at").value_or(Duration(0)) <= reduction.current().fell.ended) kept.push_back(entry);
  return kept.size() < length_of(reduction.file(), "faults") ? with_faults(reduction.file(), kept) : Json();
}

/// By how much to shorten an idle time. With default choices timers repeat at round intervals, so a round shift may
/// keep the phase that the failure needs.
std::vector<Duration> shifts_within(Duration idle, const Reduction& reduction) {
  constexpr std::int64_t round_shifts = 10;
  const Duration unit = std::chrono::milliseconds(reduction.runs_are_slow() ? 250 : 50);
  if (idle < 2 * unit) return {};
  std::vector<Duration> shifts{idle / 2 / unit * unit};
  const std::int64_t most = reduction.runs_are_slow() || !is_quiet(reduction.file()) ? 0 : idle / (2 * unit);
  for (std::int64_t count = most; count > 0 && count > most - round_shifts; --count) shifts.push_back(count * 2 * unit);
  return shifts;
}

/// The whole number of operations per second of a workload; 0 if it has no such rate.
std::uint64_t rate_per_second(const Json& workload) {
  const Json rate = workload.value("rate", Json());
  if (!rate.is_string()) return 0;
  const std::string text = rate.get<std::string>();
  return text.ends_with("/s") ? sim::number_in<std::uint64_t>(text.substr(0, text.size() - 2)).value_or(0) : 0;
}

/// Shortens the idle time before each entry, and moves the later entries with it.
void start_faults_earlier(Reduction& reduction) {
  // A program that generates its own load does all its work wherever the faults are; see shorten_load().
  if (reduction.runs_are_slow() && !reduction.file().contains("workload")) return;
  const auto take_earlier = [&](std::size_t first) {
    const Json faults = reduction.file()["faults"];
    const std::optional<Duration> start = duration_in(faults[first], "at");
    const std::optional<Duration> previous = first == 0 ? Duration(0) : duration_in(faults[first - 1], "at");
    if (!start || !previous) return false;
    const std::vector<Duration> shifts = shifts_within(*start - *previous, reduction);
    const auto shifted = [&](std::size_t shift) {
      return with_faults(reduction.file(), moved_earlier(faults, shifts[shift], first));
    };
    return reduction.take_first(shifts.size(), shifted, {.fewer_events = true}).has_value();
  };
  for (std::size_t i = 0; i < length_of(reduction.file(), "faults");)
    if (!take_earlier(i)) ++i;
}

}  // namespace

Json with_early_end(const Reduction& reduction, Json file) {
  constexpr Duration unit = std::chrono::milliseconds(100);
  if (reduction.recorded().eventual) return file;
  Duration end = reduction.current().fell.at;
  if (reduction.runs_are_slow()) {
    // With other seeds the failure may come a little later. Unmodified binaries are not run with enough seeds to tell.
    const Duration healed = end_of_faults(faults_in(file)).value_or(end);
    end =
        std::max(end + end / 2 + std::chrono::seconds(1), healed + duration_in(file, "recovery").value_or(Duration(0)));
    if (end + unit >= duration_in(file, "duration")) return file;
  } else {
    file.erase("recovery");
  }
  file["duration"] = print_duration((end / unit + 1) * unit);
  return file;
}

void pass::simplify(Reduction& reduction) {
  if (!reduction.has_begun() && !reduction.begin()) return;
  reduction.take(without_mutants(reduction.file()));
  reduction.take(with_one_check(reduction.file(), reduction.recorded().failure.claim));
  for (bool again = true; again && !reduction.is_over();) {
    const std::size_t before = reduction.file().dump().size();
    reduction.take(without_late_entries(reduction), {.seeds = 1});
    reduction.take(with_early_end(reduction, reduction.file()));
    for (const char* list : {"faults", "workload"})
      reduction.remove_from(list, {.longest = length_of(reduction.file(), list), .backwards = true});
    if (may_not_finish(reduction)) lower_load(reduction);
    remove_members(reduction, Pointer(), 1);
    remove_nodes(reduction);
    use_default_choices(reduction);
    // Lower sizes make more entries unnecessary, and a long list is too costly to simplify entry by entry.
    if (length_of(reduction.file(), "faults") > 2 * few_steps) {
      simplify_values(reduction, Pointer("/system"));
      if (reduction.file().dump().size() < before) continue;
    }
    remove_members(reduction, Pointer(), 4);
    simplify_values(reduction, Pointer());
    again = reduction.file().dump().size() < before;
  }
  lower_load(reduction);
  reduction.take(with_early_end(reduction, reduction.file()));
  reduction.set_minimal(!reduction.is_over());
}

/// No run may grow, since the budget could end before it has shrunk again.
void pass::remove_in_bulk(Reduction& reduction) {
  reduction.return_within_input();
  if (!reduction.has_begun() && !reduction.begin()) return;
  const std::size_t faults = length_of(reduction.file(), "faults");
  reduction.remove_from("faults", {.longest = faults});
  if (length_of(reduction.file(), "faults") < faults) keep_last_faults(reduction);
  lower_load(reduction);
}

/// The faults that name a removed server go with it.
void pass::remove_nodes(Reduction& reduction) {
  const std::uint64_t by_default = reduction.runs_are_slow() ? 0 : reduction.recorded().plan.system->default_nodes;
  const Json nodes = reduction.file()["system"].value("nodes", Json(by_default));
  if (!nodes.is_number_unsigned() || nodes <= reduction.task().acceptance.servers_min()) return;
  reduction.take_first(nodes.get<std::size_t>() - 1, [&](std::size_t i) {
    Json file = reduction.file();
    file["system"]["nodes"] = i + 1;
    Json faults = Json::array();
    for (const Json& fault : faults_in(file)) {
      bool named = false;
      for (std::size_t gone = i + 2; gone <= nodes.get<std::size_t>(); ++gone)
        named = named || fault.dump().contains(fmt::format("n{}", gone));
      if (!named) faults.push_back(fault);
    }
    return with_faults(std::move(file), std::move(faults));
  });
}

void pass::lower_load(Reduction& reduction) {
  reduction.remove_from("workload", {.longest = length_of(reduction.file(), "workload")});
  for (std::size_t i = 0; i < length_of(reduction.file(), "workload"); ++i) {
    const auto with = [&](const char* key, const Json& value) {
      Json file = reduction.file();
      file["workload"][i][key] = value;
      return file;
    };
    while (const std::uint64_t rate = rate_per_second(reduction.file()["workload"][i])) {
      std::vector<Json> slower;
      for (const std::uint64_t lower : {rate / 8, rate / 2})
        if (lower > 0) slower.push_back(with("rate", fmt::format("{}/s", lower)));
      if (!reduction.take_first(slower, {.fewer_actions = true})) break;
    }
    const Json clients = reduction.file()["workload"][i].value("clients", Json());
    std::vector<Json> fewer;
    for (int count = 1; clients.is_number_integer() && count <= 2 && count < clients.get<int>(); ++count)
      fewer.push_back(with("clients", count));
    reduction.take_first(fewer);
  }
  start_faults_earlier(reduction);
}

/// Nearby fault times are tried to make up for the lost randomness.
void pass::use_default_choices(Reduction& reduction) {
  if (is_quiet(reduction.file())) return;
  // With default choices, a random interval would be as short as possible.
  if (reduction.runs_are_slow() && reduction.file().contains("faults") && !end_of_faults(reduction.file()["faults"]))
    return;
  Json quiet = reduction.file();
  quiet["randomness"] = "quiet";
  for (const char* key : {"network", "buggify"}) quiet.erase(key);
  if (const Json order = order_in(reduction.file()); !order.empty()) quiet["network"] = order;
  // Servers get few tries, so they stay as close as possible to the run that failed.
  const bool keeps_network = reduction.runs_are_slow() || has_own_fault_model(reduction.recorded().plan);
  if (keeps_network && reduction.file().contains("network")) quiet["network"] = reduction.file()["network"];
  const std::size_t faults = length_of(quiet, "faults");
  const auto shifted = [&](std::size_t i) {
    Json file = quiet;
    for (std::size_t k = 0; k < faults; ++k) {
      Json& fault = file["faults"][k];
      if (fault.contains("drop")) fault.erase("probability");  // default choices would never select such a message
      if (i == 0) continue;
      for (const char* key : {"at", "for"}) {
        const std::optional<Duration> time = duration_in(fault, key);
        const int percent = static_cast<int>(mix(mix(i, k), static_cast<std::uint64_t>(*key)) % 41) - 20;
        if (time) fault[key] = rounded(*time + *time / 100 * percent, 2);
      }
    }
    return file;
  };
  reduction.take_first(faults == 0 || reduction.runs_are_slow() ? 1 : 60, shifted);
}

}  // namespace orrery::tools
