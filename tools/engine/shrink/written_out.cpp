// The passes that turn the clients' operations and the lost messages into explicit entries.
//
// With default choices, a different server leads and messages arrive at different times, so a run that is written out
// rarely fails unchanged. It is the center of a search: each guess renames nodes, shifts times and slows links, and
// costs one short run.
#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/digest.hpp"
#include "sim/language/identifiers.hpp"
#include "sim/scenario/error.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/shrink/fault_list.hpp"
#include "tools/engine/shrink/fault_model.hpp"
#include "tools/engine/shrink/passes.hpp"
#include "tools/engine/shrink/schedule.hpp"

namespace orrery::tools {
namespace {

using std::chrono::milliseconds;

constexpr std::uint64_t most_guesses = 20'000;
constexpr std::uint64_t few_guesses = 300;       // if only link and disk delays can be varied
constexpr std::uint64_t guesses_of_a_draw = 16;  // guesses before trying another seed's operations
constexpr std::size_t most_lines = 60;           // per workload, or for lost and duplicated messages
constexpr std::uint64_t guesses_of_a_job = 4 * guesses_of_a_draw;
constexpr std::size_t most_operations = 1'000;  // that are listed
constexpr std::size_t most_hits = 12;           // failing guesses that are minimized

/// The random faults and operations of one run.
struct Drawn {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  Json faults;
  std::map<std::string, Json> operations;
  Json mishaps;
};

/// Returns nullopt if the run kills its process.
std::optional<Drawn> drawn_by(const Json& file, std::uint64_t seed, const Task& task, const sim::RunLimits& limits) {
  std::optional<Drawn> drawn;
  sim::Trials& trials = task.acceptance.budget();
  static_cast<void>(trials.run([&] {
    try {
      const sim::Plan plan = plan_with_seed(*task.recorded.plan.system, file, seed);
      Schedule schedule(file, plan, trials.progress());
      static_cast<void>(run_here(plan, spec_of(plan, seed, limits), &schedule));
      drawn = Drawn{schedule.faults(), schedule.operations(), schedule.mishaps()};
    } catch (const scenario::BadScenario&) {  // this seed's values contradict each other
    } catch (const OptionError&) {
    }
  }));
  trials.charge(events_per_start(task.recorded.plan) + 2 * trials.progress().events);
  return drawn;
}

/// Replaces every name in the strings of `value` according to `names`.
void rename_in(Json& value, const std::map<std::string, std::string>& names) {
  if (value.is_structured())
    for (Json& part : value) rename_in(part, names);
  if (!value.is_string()) return;
  const std::string text = value.get<std::string>();
  std::string renamed;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string word(rest.substr(0, std::max<std::size_t>(sim::identifier_length(rest), 1)));
    const auto found = names.find(word);
    renamed += found == names.end() ? word : found->second;
    rest.remove_prefix(word.size());
  }
  value = renamed;
}

/// One variation of a run, with default choices. The same number gives the same variation.
class Guess {
 public:
  Guess(std::uint64_t number, const Json& frame, const sim::Plan& plan, const Recorded& original)
      : number_(number),
        file_(frame),
        plan_(plan),
        keeps_workloads_(original.eventual),
        keeps_nodes_(has_own_fault_model(original.plan)) {}

  [[nodiscard]] Json near(const Drawn& drawn) && {
    Json lines = drawn.faults;
    for (Json& line : lines) line.erase("probability");  // default choices would never select such a message
    shake(lines);
    if (!drawn.mishaps.empty() && below(4) != 0) append(lines, some_of(drawn.mishaps));
    append(lines, operations(drawn));
    for (const Json& line : faults_in(file_))
      if (line.contains("op")) lines.push_back(line);
    if (!keeps_nodes_) rename(lines);
    sort_by_start(lines);
    file_["faults"] = std::move(lines);
    for (const char* list : {"faults", "workload"})
      if (file_.contains(list) && file_[list].empty()) file_.erase(list);
    if (!keeps_nodes_) slow_down();
    return std::move(file_);
  }

 private:
  /// A random number below `count`. The first guess makes no changes, so it is the original run.
  [[nodiscard]] std::size_t below(std::size_t count) { return number_ == 0 ? 0 : mix(number_, ++draws_) % count; }
  template <class T, std::size_t count>
  [[nodiscard]] T one_of(const std::array<T, count>& values) {
    return values.at(below(count));
  }
  /// A random offset of up to `most` in either direction.
  [[nodiscard]] Duration within(Duration most) { return most / 500 * (static_cast<std::int64_t>(below(1001)) - 500); }
  static void append(Json& lines, const Json& more) { lines.insert(lines.end(), more.begin(), more.end()); }

  /// A contiguous range of the lines, usually the last ones, since the run ended when it failed.
  [[nodiscard]] Json some_of(const Json& lines) {
    if (lines.size() <= most_lines) return lines;
    const std::size_t after = below(2) == 0 ? 0 : below(lines.size() - most_lines);
    const auto end = lines.end() - static_cast<std::ptrdiff_t>(after);
    return Json::array_t(end - static_cast<std::ptrdiff_t>(most_lines), end);
  }

  /// Shifts the times of all lines together, and then of each line separately.
  void shake(Json& lines) {
    constexpr std::array<int, 6> distances{0, 3, 15, 60, 200, 600};  // milliseconds
    const Duration shift = within(milliseconds(one_of(distances)));
    const Duration most = milliseconds(one_of(distances));
    for (Json& line : lines) {
      if (const std::optional<Duration> at = duration_in(line, "at"))
        line["at"] = rounded(std::max(*at + shift + within(most), Duration(0)), 4);
      if (const std::optional<Duration> lasts = duration_in(line, "for"))
        line["for"] = rounded(*lasts + within(std::min(most, *lasts / 2)), 4);
    }
  }

  /// Each workload is either written out or kept as one entry whose clients repeat the same operation.
  [[nodiscard]] Json operations(const Drawn& drawn) {
    Json lines = Json::array();
    if (!file_.contains("workload")) return lines;
    Json kept = Json::array();
    for (Json workload : file_["workload"]) {
      const auto asked = drawn.operations.find(workload.value("kind", ""));
      if (asked == drawn.operations.end()) {
        kept.push_back(std::move(workload));
      } else if (keeps_workloads_ || below(8) >= (asked->second.size() > most_lines ? 2U : 7U)) {
        const std::string words = asked->second.at(below(asked->second.size()))["op"];
        if (below(2) != 0) workload["mix"] = {{words.substr(0, words.find(' ')), 1}};
        kept.push_back(std::move(workload));
      } else {
        append(lines, some_of(asked->second));
      }
    }
    file_["workload"] = std::move(kept);
    if (below(2) != 0) shake(lines);
    return lines;
  }

  /// Swaps the names of nodes within a group.
  void rename(Json& lines) {
    std::map<std::string, std::vector<std::string>> groups;
    for (const sim::NodeSetup& node : plan_.nodes)
      if (node.server || !node.group.empty()) groups[node.group].push_back(node.name);
    std::map<std::string, std::string> names;
    for (const auto& [group, nodes] : groups) {
      std::vector<std::string> others = nodes;
      // With default choices, the first node becomes the leader.
      for (std::size_t place = 0, changes = std::min(below(4), nodes.size()); place < changes; ++place)
        std::swap(others[place], others[below(others.size())]);
      for (std::size_t i = 0; i < nodes.size(); ++i) names[nodes[i]] = others[i];
    }
    rename_in(lines, names);
  }

  void slow_down() {
    constexpr std::array<const char*, 5> times{"1ms", "3ms", "10ms", "30ms", "100ms"};
    if (below(2) != 0) file_["network"]["latency"] = times.at(below(times.size() - 1));
    if (below(4) == 1) file_["disk"]["sync"] = one_of(times);
    if (below(3) != 1) return;
    const std::string& far = plan_.nodes[below(plan_.nodes.size())].name;
    if (below(3) == 0)
      file_["per_node"][far]["disk"]["sync"] = one_of(times);
    else
      file_["network"]["links"].push_back({{"link", fmt::format("{}<->all", far)}, {"latency", one_of(times)}});
  }

  std::uint64_t number_;
  std::uint64_t draws_ = 0;
  Json file_;
  const sim::Plan& plan_;
  bool keeps_workloads_;
  bool keeps_nodes_;  // they run different code, and some must not fail
};

/// Extends the file's duration, because events may happen at different times than in the original run.
Json with_extra_duration(Json file, const Task& task) {
  const std::optional<Duration> duration = duration_in(file, "duration");
  if (duration && !task.recorded.eventual && !has_own_fault_model(task.recorded.plan))
    file["duration"] = rounded(*duration + std::chrono::seconds(1), 2);
  return file;
}

}  // namespace

void pass::list_operations(Reduction& reduction) {
  const Task& task = reduction.task();
  const Candidate& from = reduction.current();
  if (task.recorded.eventual || !from.file.contains("workload") || from.actions() > most_operations) return;
  if (reduction.is_over()) return;
  const std::optional<Drawn> drawn = drawn_by(from.file, from.seed, task, reduction.limits());
  if (!drawn || drawn->operations.empty()) return;
  Json file = from.file;
  Json lines = faults_in(file);
  for (const auto& [kind, operations] : drawn->operations)
    lines.insert(lines.end(), operations.begin(), operations.end());
  sort_by_start(lines);
  file["faults"] = std::move(lines);
  Json kept = Json::array();
  for (const Json& workload : file["workload"])
    if (!drawn->operations.contains(workload.value("kind", ""))) kept.push_back(workload);
  file["workload"] = std::move(kept);
  if (file["workload"].empty()) file.erase("workload");
  if (!reduction.take(file)) return;
  if (reduction.runs_are_slow())
    reduction.remove_from("faults", {.longest = length_of(file, "faults") / 2});
  else
    simplify(reduction);
}

void pass::guess_default_run(Reduction& reduction) {
  const Task& task = reduction.task();
  const Candidate from = reduction.current();
  if (!task.recorded.failure.death.empty() || reduction.is_over()) return;
  if (from.needs_no_seed() && from.actions() <= few_steps) return;
  const sim::RunLimits limits = reduction.limits();
  const Json lucky = with_extra_duration(from.file, task);
  const std::optional<Drawn> failing = drawn_by(from.file, from.seed, task, limits);
  if (!failing) return;
  const sim::Plan plan = plan_with_seed(*task.recorded.plan.system, from.file, from.seed);
  Json frame = lucky;
  frame["randomness"] = "quiet";
  for (const char* key : {"seed", "buggify"}) frame.erase(key);
  const auto first_hit = [&](std::uint64_t job) -> std::optional<Candidate> {
    std::optional<Drawn> other;
    for (std::uint64_t number = job * guesses_of_a_job; number < (job + 1) * guesses_of_a_job; ++number) {
      if (reduction.budget().is_out_of_time()) break;
      if (number % guesses_of_a_draw == 1) other = drawn_by(lucky, from.seed + number, task, limits);
      const Json file = Guess(number, frame, plan, task.recorded).near(number % 2 == 1 && other ? *other : *failing);
      if (std::optional<Candidate> hit = reduction.attempt(file, {})) return hit;
    }
    return std::nullopt;
  };
  const bool has_lines =
      length_of(from.file, "faults") + length_of(from.file, "workload") + failing->mishaps.size() > 0;
  const std::uint64_t jobs = (has_lines ? most_guesses : few_guesses) / guesses_of_a_job + 1;
  std::optional<Candidate> best;
  for (std::uint64_t next = 0, hits = 0; hits < most_hits && !(best && best->is_good()); ++hits) {
    std::optional<Candidate> hit;
    const std::uint64_t first = next;
    const auto take = [&](std::size_t, Json result) {
      ++next;
      hit = read_candidate(std::move(result));
      return hit.has_value();
    };
    reduction.budget().run_in_order({.count = jobs - first,
                                     .are_long = true,
                                     .work = [&](std::size_t job) { return json_of(first_hit(first + job)); },
                                     .take = take,
                                     .is_over = task.out_of_time});
    if (!hit) break;
    Reduction of_hit(task.recorded, task.request, task.acceptance, reduction.input());
    of_hit.stop_when(task.out_of_time);
    of_hit.set_current(*std::move(hit));
    simplify(of_hit);
    if (of_hit.current().actions() > few_steps) list_operations(of_hit);
    reduction.offer(of_hit.current());
    if (!best || is_better(of_hit.current(), *best)) best = of_hit.current();
  }
  if (best && is_better(*best, from)) reduction.set_current(*std::move(best));
}

}  // namespace orrery::tools
