// The other passes make one change at a time, and keep it only if the result is smaller. They get stuck where two
// things must change together, such as a timeout and the time of a fault. This pass walks at random among the files
// that still fail, with up to three changes in each step, and keeps the smallest that it meets.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/digest.hpp"
#include "tools/engine/shrink/fault_list.hpp"
#include "tools/engine/shrink/passes.hpp"

namespace orrery::tools {
namespace {

constexpr std::uint64_t attempts_without_gain = 1'000;
constexpr std::uint64_t events_per_action = 25;  // how the two measures of size are weighed
constexpr std::uint64_t uphill_percent = 110;    // the walk may be this far above the best size

/// Equal for all candidates that are short enough.
std::uint64_t weight_of(const Candidate& candidate) {
  return events_per_action * std::max<std::uint64_t>(candidate.actions(), few_steps) +
         std::max(candidate.events(), events_to_read);
}

/// Values that may shorten a run, the boldest first. A duration may be a timeout or an interval, so it moves both ways.
std::vector<Json> other_values(const OptionSpec& option, const sim::Plan& current) {
  const OptionValue& value = value_of(option, current);
  const auto scaled = [](Duration time, std::int64_t percent) { return rounded(time / 100 * percent, 2); };
  std::vector<Json> values;
  for (const std::int64_t percent : {10, 1'000, 400, 50, 200}) {
    if (const auto* const time = std::get_if<Duration>(&value);
        time != nullptr && *time >= std::chrono::milliseconds(1))
      if (*time <= std::chrono::hours(1)) values.emplace_back(scaled(*time, percent));
    if (const auto* const range = std::get_if<DurationRange>(&value); range != nullptr && range->min > Duration(0))
      if (range->max <= std::chrono::hours(1))
        values.emplace_back(fmt::format("{}..{}", scaled(range->min, percent), scaled(range->max, percent)));
  }
  if (const auto* const count = std::get_if<std::int64_t>(&value); count != nullptr && option.name != "nodes")
    for (std::int64_t lower = std::max<std::int64_t>(option.min, 1); lower < *count && lower <= 3; ++lower)
      values.emplace_back(lower);
  return values;
}

Json with_option(Json file, const OptionSpec& option, Json value) {
  const Json::json_pointer place = place_of(option);
  if (file.contains(place.parent_pointer()) && !file[place.parent_pointer()].is_object()) return nullptr;
  file[place] = std::move(value);
  return file;
}

bool may_change_timing(const Reduction& reduction) {
  const Recorded& recorded = reduction.recorded();
  // With slower timers a correct system would miss its deadline too. Only a run without the mutants would show that.
  return (!recorded.eventual || reduction.task().acceptance.needs_mutants()) && recorded.failure.death.empty();
}

/// Takes the first other value of the option that shortens the run notably.
void change_option(Reduction& reduction, const OptionSpec& option, const sim::Plan& current) {
  const std::vector<Json> values = other_values(option, current);
  const auto file_at = [&](std::size_t i) { return with_option(reduction.file(), option, values[i]); };
  reduction.take_first(values.size(), file_at, {.seeds = 2, .events_percent = 85});
}

/// One step of the walk. The same number gives the same changes.
class RandomChanges {
 public:
  /// `plan` was loaded from the candidate's file.
  RandomChanges(std::uint64_t number, const Candidate& from, const sim::Plan& plan)
      : number_(number), file_(from.file), failure_time_(from.fell.at), plan_(plan) {}

  [[nodiscard]] Json file() && {
    for (const char* list : {"faults", "workload"})
      if (file_.contains(list)) fix_random_times(file_[list]);
    for (std::size_t count = 1 + below(3); count > 0; --count) change();
    if (length_of(file_, "faults") > 1) sort_by_start(file_["faults"]);
    return std::move(file_);
  }

 private:
  [[nodiscard]] std::size_t below(std::size_t count) { return mix(number_, ++draws_) % count; }
  /// A random time from 0 up to `most`.
  [[nodiscard]] Duration up_to(Duration most) { return most / 100 * static_cast<std::int64_t>(below(101)); }
  [[nodiscard]] Duration any_distance() {
    constexpr std::array<int, 4> distances{10, 40, 200, 1'000};
    return up_to(std::chrono::milliseconds(distances.at(below(distances.size()))));
  }
  [[nodiscard]] const char* list_name() const { return is_list_of_steps(file_) ? "steps" : "faults"; }

  void change() {
    const std::size_t entries = length_of(file_, list_name());
    const std::size_t kind = below(entries == 0 ? 6 : entries > few_steps ? 16 : 11);
    if (kind < 3) return change_option();
    if (kind == 3) return reset_option();
    if (kind == 4) return remove_node();
    if (kind == 5) return change_latency();
    Json& list = file_[list_name()];
    const std::size_t entry = below(entries);
    if (kind < 8) return change_time(list[entry]);
    if (kind < 10) return move_earlier(list, entry);
    list.erase(entry);
    if (list.empty()) file_.erase(list_name());
  }

  /// Gives most entries that start at a random time a fixed one, before the failure.
  void fix_random_times(Json& entries) {
    if (!entries.is_array()) return;
    for (Json& entry : entries) {
      if (!entry.is_object()) continue;
      if (entry.contains("ops")) fix_random_times(entry["ops"]);
      const bool is_random = entry.contains("every") || (entry.contains("at") && !duration_in(entry, "at"));
      if (!is_random || below(4) == 0) continue;
      entry.erase("every");
      const Duration before = below(2) == 0 ? any_distance() : up_to(failure_time_);
      entry["at"] = rounded(std::max(failure_time_ - before, Duration(0)), 4);
    }
  }

  void change_option() {
    const std::vector<OptionSpec>& options = plan_.system->options;
    // Many options have no other values.
    for (std::size_t tries = 0; tries < options.size(); ++tries) {
      const OptionSpec& option = options[below(options.size())];
      const std::vector<Json> values = other_values(option, plan_);
      if (values.empty()) continue;
      Json changed = with_option(file_, option, values[below(values.size())]);
      if (!changed.is_null()) file_ = std::move(changed);
      return;
    }
  }

  void reset_option() {
    Json& system = file_["system"];
    const std::string key = std::next(system.begin(), static_cast<std::ptrdiff_t>(below(system.size()))).key();
    if (key != "kind") system.erase(key);
  }

  void remove_node() {
    std::vector<std::pair<std::string, std::size_t>> groups{{"nodes", plan_.system_setup.servers.size()}};
    for (const auto& [name, nodes] : plan_.system_setup.added) groups.emplace_back(name, nodes.size());
    const auto& [name, count] = groups[below(groups.size())];
    if (count > 1) file_["system"][name] = 1 + below(count - 1);
  }

  void change_latency() {
    constexpr std::array<const char*, 6> latencies{"1ms", "3ms", "10ms", "30ms", "60ms", "100ms"};
    if (!is_list_of_steps(file_)) file_["network"]["latency"] = latencies.at(below(latencies.size()));
  }

  void change_time(Json& entry) {
    const char* const key = entry.contains("for") && below(2) == 0 ? "for" : entry.contains("run") ? "run" : "at";
    const std::optional<Duration> time = duration_in(entry, key);
    if (!time) return;
    const Duration by = below(2) == 0 ? any_distance() : up_to(*time);
    entry[key] = rounded(below(2) == 0 ? *time + by : std::max(*time - by, Duration(0)), 3);
  }

  /// Moves the entry and all later ones.
  void move_earlier(Json& entries, std::size_t first) {
    const Duration by = up_to(duration_in(entries[first], "at").value_or(Duration(0)));
    for (std::size_t i = first; i < entries.size(); ++i)
      if (const std::optional<Duration> at = duration_in(entries[i], "at"))
        entries[i]["at"] = rounded(std::max(*at - by, Duration(0)), 4);
  }

  std::uint64_t number_;
  std::uint64_t draws_ = 0;
  Json file_;
  Duration failure_time_;
  const sim::Plan& plan_;
};

/// The current candidate with default choices, and with time for a failure that comes later. It has not been run.
Candidate start_of_step(const Reduction& reduction) {
  Candidate start = reduction.current();
  start.file["randomness"] = "quiet";
  for (const char* key : {"seed", "buggify"}) start.file.erase(key);
  if (!reduction.recorded().eventual && start.file.contains("duration") && !start.file.contains("recovery"))
    start.file["duration"] = rounded(2 * start.fell.at + std::chrono::milliseconds(200), 2);
  return start;
}

void walk_at_random(Reduction& reduction) {
  const Recorded& recorded = reduction.recorded();
  const auto plan_now = [&] {
    return plan_with_seed(*recorded.plan.system, reduction.file(), reduction.current().seed);
  };
  const std::uint64_t salt = name_hash(trace::line_of(reduction.file()));
  sim::Plan plan = plan_now();
  Candidate best = reduction.current();
  for (std::uint64_t number = 0, last_gain = 0; number - last_gain < attempts_without_gain; ++number) {
    if (reduction.is_over() || best.is_ideal()) break;
    // Any file that needs no seed is a gain over one that does.
    const std::uint64_t events = std::max(reduction.current().events(), events_to_read);
    const std::uint64_t events_max = events * (best.needs_no_seed() ? uphill_percent : 200);
    const std::optional<Candidate> next =
        reduction.attempt(RandomChanges(mix(salt, number), start_of_step(reduction), plan).file(),
                          {.events_percent = events_max / std::max<std::uint64_t>(reduction.current().events(), 1)});
    if (!next || (best.needs_no_seed() && 100 * weight_of(*next) > uphill_percent * weight_of(best))) continue;
    if (!best.needs_no_seed() || weight_of(*next) < weight_of(best)) {
      best = *next;
      last_gain = number;
    }
    reduction.set_current(*next);
    reduction.budget().charge(events_per_load);
    plan = plan_now();
  }
  reduction.set_current(std::move(best));
}

}  // namespace

void pass::shorten_run(Reduction& reduction) {
  const Recorded& recorded = reduction.recorded();
  if (!may_change_timing(reduction)) return;
  const auto is_done = [&] { return reduction.is_over() || reduction.current().is_short(); };
  const bool was_minimal = reduction.current().minimal;
  for (std::uint64_t before = ~std::uint64_t{0}; reduction.current().events() < before && !is_done();) {
    before = reduction.current().events();
    remove_nodes(reduction);
    const sim::Plan current = plan_with_seed(*recorded.plan.system, reduction.file(), reduction.current().seed);
    for (const OptionSpec& option : recorded.plan.system->options)
      if (!is_done()) change_option(reduction, option, current);
    if (is_list_of_steps(reduction.file())) continue;
    if (reduction.current().events() == before && !is_quiet(reduction.file())) continue;
    lower_load(reduction);
    reduction.take(with_early_end(reduction, reduction.file()));
  }
  reduction.set_minimal(was_minimal);
}

/// The walk adds options that the failure does not need, so what it finds is simplified.
void pass::change_at_random(Reduction& reduction) {
  if (!may_change_timing(reduction)) return;
  if (const std::optional<Candidate>& best = reduction.best()) reduction.set_current(*best);
  const Json before = reduction.file();
  walk_at_random(reduction);
  if (reduction.file() == before || is_list_of_steps(reduction.file())) return;
  reduction.stop_when(reduction.budget().part(60));
  reduction.limit_events(std::max(reduction.current().events(), events_to_read));
  simplify(reduction);
  reduction.limit_events(~std::uint64_t{0});
}

}  // namespace orrery::tools
