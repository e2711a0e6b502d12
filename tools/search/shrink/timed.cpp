// Every candidate is a scenario file. The ordinary loader rejects invalid ones, and a run shows whether it fails.
#include "tools/search/shrink/timed.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/digest.hpp"
#include "sim/language/text_values.hpp"
#include "sim/language/value_error.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/error.hpp"
#include "tools/search/executor/run_here.hpp"
#include "tools/search/shrink/draft.hpp"
#include "tools/search/shrink/schedule.hpp"

namespace orrery::tools {
namespace {

using Pointer = Json::json_pointer;

constexpr std::uint64_t seeds_for_a_start = 40;
constexpr std::uint64_t seeds_for_a_change = 6;
constexpr std::uint64_t quiet_tries = 60;
constexpr std::uint64_t least_events = 20'000;  // minimum event limit, however short the last run was

/// Members that are never removed.
constexpr std::array<std::string_view, 6> always_kept{"orrery", "name", "system", "mutants", "check", "expect"};
/// Kept for liveness failures. Without these, a deadline could be missed that was never promised, or for work that was
/// never requested.
constexpr std::array<std::string_view, 5> kept_for_eventually{"calm", "budget", "duration", "for", "workload"};
/// Removing these shortens the file but lengthens its run, which is too slow with unmodified binaries. A fault
/// without an end also buries the failure in retries.
constexpr std::array<std::string_view, 3> kept_for_programs{"until", "clients", "for"};

/// Each candidate is also tried with other seeds. If a change shifts the random choices, another seed may restore the
/// failure.
class Reduction {
 public:
  explicit Reduction(const Task& task) : task_(task), recorded_(task.recorded), out_of_time_(task.out_of_time) {
    best_.file = recorded_.document;
    best_.seed = recorded_.result.seed;
    best_.events = recorded_.result.events;
    for (const char* key : {"teach", "ask", "draw", "stop", "runs"}) best_.file.erase(key);
  }

  /// REQUIRES: `from` shows the wanted failure.
  Reduction(const Task& task, TimedScenario from)
      : task_(task),
        recorded_(task.recorded),
        out_of_time_(task.out_of_time),
        best_(std::move(from)),
        needs_mutants_(task.wanted.is_by_mutants()) {}

  [[nodiscard]] bool begin() {
    Json plain = best_.file;
    Schedule schedule(recorded_.document, recorded_.plan, task_.wanted.trials().progress(),
                      recorded_.failure.death.empty() ? 0 : recorded_.result.events);
    try {  // no rerun if it died before its first event
      if (recorded_.result.events > 0)
        rerun_here(recorded_.plan, task_.request, fingerprint_of(recorded_.result), &schedule);
    } catch (const sim::TrialCut&) {  // stopped before the event that kills the process
    }
    if (recorded_.document.contains("faults")) plain["faults"] = schedule.faults();
    needs_mutants_ = task_.wanted.is_by_mutants();
    if (take(plain, seeds_for_a_start) || take(best_.file, 1)) return true;
    if (!needs_mutants_) return false;
    needs_mutants_ = false;  // accept a result that also shows another bug; the report says so
    return take(plain, seeds_for_a_start) || take(best_.file, 1);
  }

  void run() {
    if (!needs_mutants_ && best_.file.contains("mutants")) {
      Json right = best_.file;
      right.erase("mutants");
      take(right);
    }
    judge_alone();
    for (bool again = true; again && !out_of_time_();) {
      const std::size_t before = best_.file.dump().size();
      end_sooner();
      for (const char* list : {"faults", "workload"}) remove_chunks(list);
      remove_members(Pointer(), 1);
      fewer_nodes();
      try_default_choices();
      remove_members(Pointer(), 4);
      simplify(Pointer());
      again = best_.file.dump().size() < before;
    }
  }

  [[nodiscard]] TimedScenario& best() { return best_; }

 private:
  /// If the file shows the wanted failure with a seed near the last one, makes it the best result and returns true.
  bool take(const Json& file, std::uint64_t seeds = seeds_for_a_change) {
    if (order_in(file) != order_in(recorded_.document)) return false;
    for (std::uint64_t i = 0; i < affordable(seeds) && !out_of_time_(); ++i) {
      const std::uint64_t seed = i == 0 ? best_.seed : i;
      const std::optional<std::uint64_t> events = failing_events(file, seed);
      if (!events && is_quiet(file)) return false;  // all seeds give the same run
      if (!events) continue;
      if (needs_mutants_) {
        Json right = file;
        right.erase("mutants");
        if (failing_events(right, seed)) return false;
      }
      best_.file = file;
      best_.seed = seed;
      best_.events = *events;
      return true;
    }
    return false;
  }

  [[nodiscard]] bool runs_are_slow() const { return !recorded_.backend().reruns_are_cheap(); }
  [[nodiscard]] bool runs_binaries() const { return recorded_.backend().runs_binaries; }
  /// Reduces the number of tries for unmodified binaries, whose runs take a thousand times as long.
  [[nodiscard]] std::uint64_t affordable(std::uint64_t tries) const {
    return runs_are_slow() ? (tries + 5) / 6 : tries;
  }

  /// Returns nullopt if the run does not show the wanted failure.
  std::optional<std::uint64_t> failing_events(const Json& file, std::uint64_t seed) {
    ++best_.tries;
    const std::optional<Fell> fell = task_.wanted.in(file, seed, most_events_of(best_));
    if (!fell) return std::nullopt;
    violated_at_ = fell->at;
    return fell->events;
  }

  /// Checks only the violated property.
  void judge_alone() {
    Recorded alone = recorded_;
    alone.document = best_.file;
    if (recorded_.failure.claim.empty()) return;
    tools::judge_alone(alone);
    take(alone.document);
  }

  /// Ends the run soon after the violation.
  void end_sooner() {
    if (recorded_.eventual || !failing_events(best_.file, best_.seed)) return;
    Json file = best_.file;
    file.erase("calm");
    const auto unit = std::chrono::milliseconds(100);
    // With other seeds the failure may come a little later. Unmodified binaries are not run with enough seeds to tell.
    const Duration end = runs_are_slow() ? violated_at_ + std::chrono::seconds(1) : violated_at_;
    file["duration"] = print_duration((end / unit + 1) * unit);
    if (runs_are_slow() && duration_in(file, "duration") >= duration_in(best_.file, "duration")) return;
    if (file["duration"] != best_.file.value("duration", "")) take(file);
  }

  /// Tries to remove chunks of the list, halving the chunk size each round.
  void remove_chunks(const char* list) {
    if (!best_.file.contains(list) || !best_.file[list].is_array()) return;
    for (std::size_t size = best_.file[list].size(); size >= 1; size /= 2)
      for (std::size_t at = best_.file[list].size(); at > 0 && !out_of_time_();) {
        at = at > size ? at - size : 0;
        Json file = best_.file;
        Json& items = file[list];
        if (at >= items.size()) continue;
        items.erase(items.begin() + static_cast<std::ptrdiff_t>(at),
                    items.begin() + static_cast<std::ptrdiff_t>(std::min(at + size, items.size())));
        if (items.empty() && recorded_.eventual && is_kept(Pointer(), list)) continue;
        if (items.empty()) file.erase(list);
        if (take(file) && !best_.file.contains(list)) return;
      }
  }

  [[nodiscard]] bool is_kept(const Pointer& path, std::string_view key) const {
    const auto among = [&](const auto& keys) { return sim::contains(keys, key); };
    if (path.empty() && among(always_kept)) return true;
    if (key == "kind" || key == "at" || key == "luck") return true;
    if (runs_binaries() && among(kept_for_programs)) return true;
    return recorded_.eventual && among(kept_for_eventually);
  }

  /// Removes every member that the failure does not need, down to the given depth.
  void remove_members(const Pointer& path, int depth) {
    if (depth == 0 || out_of_time_()) return;
    std::vector<std::string> keys;
    const Json at = best_.file[path];
    if (at.is_object())
      for (const auto& [key, value] : at.items()) keys.push_back(key);
    else
      for (std::size_t i = at.size(); at.is_array() && i > 0; --i) keys.push_back(fmt::format("{}", i - 1));
    for (const std::string& key : keys) {
      const Pointer member = path / key;
      const bool stays = at.is_object() && is_kept(path, key);
      if (!stays) {
        Json file = best_.file;
        Json& parent = file[path];
        if (parent.is_array())
          parent.erase(std::stoul(key));
        else
          parent.erase(key);
        if (!parent.empty() && take(file)) continue;
      }
      if (key == "system" && runs_binaries()) continue;  // a different program would be a different failure
      if (key != "mutants" && key != "check" && key != "expect" && best_.file[member].is_structured())
        remove_members(member, depth - 1);
    }
  }

  /// Removes servers, along with the faults that name them.
  void fewer_nodes() {
    const Json nodes = best_.file["system"].value("nodes", Json());
    if (!nodes.is_number_integer()) return;
    for (int count = 1; count < nodes.get<int>() && !out_of_time_(); ++count) {
      Json file = best_.file;
      file["system"]["nodes"] = count;
      if (file.contains("faults")) {
        Json faults = Json::array();
        for (const Json& fault : file["faults"]) {
          bool named = false;
          for (int gone = count + 1; gone <= nodes.get<int>(); ++gone)
            named = named || fault.dump().find(fmt::format("n{}", gone)) != std::string::npos;
          if (!named) faults.push_back(fault);
        }
        file["faults"] = std::move(faults);
        if (file["faults"].empty()) file.erase("faults");
      }
      if (take(file)) return;
    }
  }

  /// Switches to default choices, so that every seed gives the same run. Nearby fault times are tried to make up for
  /// the lost randomness.
  void try_default_choices() {
    if (is_quiet(best_.file)) return;
    for (std::uint64_t i = 0; i < affordable(quiet_tries) && !out_of_time_(); ++i) {
      Json file = best_.file;
      file["luck"] = "quiet";
      for (const char* key : {"network", "rare_paths"}) file.erase(key);
      if (const Json order = order_in(best_.file); !order.empty()) file["network"] = order;
      if (file.contains("faults") && i > 0)
        for (std::size_t k = 0; k < file["faults"].size(); ++k) {
          Json& fault = file["faults"][k];
          for (const char* key : {"at", "for"})
            if (const std::optional<Duration> time = duration_in(fault, key))
              fault[key] = rounded(
                  *time + *time / 100 * (static_cast<int>(mix(mix(i, k), static_cast<std::uint64_t>(*key)) % 41) - 20),
                  2);
        }
      if (take(file, 1)) return;
      if (!file.contains("faults")) return;
    }
  }

  /// Rounds times and lowers numbers, as long as the failure remains.
  void simplify(const Pointer& path) {
    const Json at = best_.file[path];
    if (at.is_object()) {
      for (const auto& [key, value] : at.items()) {
        if (path.empty() && key != "system" && key != "faults" && key != "workload" && key != "network" &&
            key != "disk")
          continue;
        if (key == "system" && runs_binaries()) continue;
        if (value.is_structured()) {
          simplify(path / key);
          continue;
        }
        std::vector<Json> simpler;
        if (const auto time = duration_in(at, key))
          for (const int digits : {1, 2}) simpler.emplace_back(rounded(*time, digits));
        if (value.is_number_integer() && key != "nodes")
          for (int number = 1; number <= 3 && number < value.get<std::int64_t>(); ++number)
            simpler.emplace_back(number);
        for (const Json& each : simpler) {
          if (each == value || out_of_time_()) continue;
          Json file = best_.file;
          file[path / key] = each;
          if (take(file)) break;
        }
      }
    } else if (at.is_array()) {
      for (std::size_t i = 0; i < at.size(); ++i)
        if (at[i].is_structured()) simplify(path / i);
    }
  }

  const Task& task_;
  const Recorded& recorded_;
  const std::function<bool()>& out_of_time_;
  TimedScenario best_;
  Duration violated_at_{};
  bool needs_mutants_ = false;  // the original run does not fail without them
};

}  // namespace

std::optional<TimedScenario> shorten_in_time(const Task& task) {
  Reduction reduction(task);
  if (!reduction.begin()) return std::nullopt;
  reduction.run();
  return std::move(reduction.best());
}

TimedScenario shorten_in_time(const TimedScenario& scenario, const Task& task) {
  Reduction reduction(task, scenario);
  reduction.run();
  return std::move(reduction.best());
}

std::optional<Duration> duration_in(const Json& object, const std::string& key) {
  const auto found = object.find(key);
  if (found == object.end() || !found->is_string()) return std::nullopt;
  try {
    return sim::parse_duration(found->get<std::string>());
  } catch (const sim::ValueError&) {
    return std::nullopt;
  }
}

bool is_quiet(const Json& file) { return file.value("luck", "") == "quiet"; }

std::uint64_t most_events_of(const TimedScenario& scenario) { return std::max(scenario.events * 4, least_events); }

std::string rounded(Duration time, int digits) {
  std::int64_t unit = 1;
  std::int64_t most = 1;
  for (int i = 0; i < digits; ++i) most *= 10;
  while (time.count() / unit >= most) unit *= 10;
  return print_duration(Duration((time.count() + unit / 2) / unit * unit));
}

std::uint64_t actions_in(const Json& file) {
  std::uint64_t count = 0;
  for (const char* list : {"faults", "workload"}) count += file.contains(list) ? file[list].size() : 0;
  return count;
}

std::uint32_t nodes_in(const System& system, const Json& file) {
  return static_cast<std::uint32_t>(plan_with_seed(system, file, 1).nodes.size());
}

std::uint64_t seeds_that_fail(const TimedScenario& scenario, const Wanted& wanted, std::uint64_t count) {
  if (is_quiet(scenario.file)) return wanted.in(scenario.file, 1, most_events_of(scenario)) ? count : 0;
  std::uint64_t fail = 0;
  for (std::uint64_t seed = 1; seed <= count; ++seed)
    fail += wanted.in(scenario.file, seed, most_events_of(scenario)) ? 1U : 0U;
  return fail;
}

std::uint64_t seeds_that_fail_right(const TimedScenario& scenario, const Wanted& wanted, std::uint64_t count) {
  TimedScenario right = scenario;
  return right.file.erase("mutants") == 0 ? 0 : seeds_that_fail(right, wanted, count);
}

}  // namespace orrery::tools
