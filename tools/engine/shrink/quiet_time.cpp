// The passes that make a late failure come early. Every attempt costs as much as its run, so they come before all
// others. They cut the quiet stretches, in which no fault starts or ends, out of the scenario's timeline.
//
// Random choices are keyed by time, so the run after a cut is a new sample that may miss the bug. Nor is it known how
// much quiet time the bug needs. Each length of cut therefore gets the same simulated time: the shortest runs are tried
// most often.
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/digest.hpp"
#include "tools/engine/shrink/fault_list.hpp"
#include "tools/engine/shrink/fault_model.hpp"
#include "tools/engine/shrink/passes.hpp"

namespace orrery::tools {
namespace {

constexpr Duration shortest_quiet = std::chrono::milliseconds(500);  // time for an election and a few operations
constexpr Duration round_cut = std::chrono::milliseconds(100);       // keeps the phase of most periodic timers
constexpr std::int64_t runs_for_samples = 40;  // all samples together last as long as this many uncut runs

struct Stretch {
  Duration begin{};
  Duration end{};
};

/// The bounds of a time that is fixed or uniform, as in `2s` or `2s..20s`.
std::optional<Stretch> bounds_in(const Json& entry, const char* key) {
  const Json value = entry.value(key, Json());
  if (!value.is_string()) return std::nullopt;
  const auto& text = value.get_ref<const std::string&>();
  const std::size_t dots = text.find("..");
  const Json ends{{"begin", text.substr(0, dots)}, {"end", dots == std::string::npos ? text : text.substr(dots + 2)}};
  const std::optional<Duration> begin = duration_in(ends, "begin");
  const std::optional<Duration> end = duration_in(ends, "end");
  return begin && end ? std::optional(Stretch{*begin, *end}) : std::nullopt;
}

/// Visits the faults, workloads, scripted operations and steps of a file.
void visit_timed_entries(Json& parent, const std::function<void(Json& entry)>& visit) {
  for (const char* list : {"faults", "workload", "ops", "steps"})
    for (std::size_t i = 0; i < length_of(parent, list); ++i)
      if (Json& entry = parent[list][i]; entry.is_object()) {
        visit(entry);
        visit_timed_entries(entry, visit);
      }
}

Json::json_pointer place_of_duration(const Json& file) {
  return Json::json_pointer(file.value("duration", Json()).is_object() ? "/duration/max" : "/duration");
}

std::optional<Duration> duration_of_file(const Json& file) {
  const Json::json_pointer place = place_of_duration(file);
  return duration_in(file.at(place.parent_pointer()), place.back());
}

/// The times at which an entry may start or end, and those at which the run and its recovery period begin.
std::vector<Stretch> busy_stretches(Json file) {
  std::vector<Stretch> busy(1);
  const auto add_instant = [&](Duration time) { busy.push_back({time, time}); };
  visit_timed_entries(file, [&](const Json& entry) {
    const char* const key = entry.contains("at") ? "at" : "from";
    const Stretch any_time{{}, Duration::max()};
    const Stretch start = entry.contains(key) ? bounds_in(entry, key).value_or(any_time) : Stretch();
    const std::optional<Duration> until = duration_in(entry, "until");
    busy.push_back({start.begin, entry.contains("every") ? until.value_or(Duration::max()) : start.end});
    if (until) add_instant(*until);
    if (const auto at = duration_in(entry, "at"), lasts = duration_in(entry, "for"); at && lasts)
      add_instant(*at + *lasts);
  });
  if (const std::optional<Duration> duration = duration_of_file(file))
    add_instant(*duration - duration_in(file, "recovery").value_or(Duration(0)));
  std::ranges::sort(busy, {}, &Stretch::begin);
  return busy;
}

/// The stretches between the busy ones. The last wait before a failure at `end` is what the failure takes, so it stays.
std::vector<Stretch> quiet_stretches(const Json& file, Duration end) {
  std::vector<Stretch> quiet;
  Duration reached{};
  for (const Stretch& busy : busy_stretches(file)) {
    if (reached < busy.begin && busy.begin <= end) quiet.push_back({reached, busy.begin});
    reached = std::max(reached, busy.end);
  }
  return quiet;
}

/// A timeline in which the longer quiet stretches end after about `kept`, and then wait for `extra`.
struct Timeline {
  std::vector<Stretch> quiet;
  Duration kept{};
  Duration extra{};

  /// Where a time of the original timeline is in this one.
  [[nodiscard]] Duration moved(Duration time) const {
    Duration result = time;
    for (const auto& [begin, end] : quiet) {
      const Duration cut = (end - begin - kept) / round_cut * round_cut - extra;
      if (cut > Duration(0)) result -= std::clamp(time - (end - cut), Duration(0), cut);
    }
    return result;
  }

  void move(Json& entry) const {
    if (const auto at = duration_in(entry, "at"), lasts = duration_in(entry, "for"); at && lasts)
      entry["for"] = print_duration(moved(*at + *lasts) - moved(*at));
    for (const char* key : {"at", "from", "until"})
      if (const std::optional<Stretch> time = bounds_in(entry, key))
        entry[key] = print_duration(moved(time->begin)) +
                     (time->end == time->begin ? "" : ".." + print_duration(moved(time->end)));
  }
};

/// One way to shorten a file, and the number of runs that have sampled it.
struct TimeCut {
  const Json* file;
  Timeline timeline;
  Duration length;  // of a run that fails at the same point as the original
  std::uint64_t samples = 0;

  [[nodiscard]] Duration cost_with_next_sample() const { return length * static_cast<std::int64_t>(samples + 1); }
};

/// The cuts that at least halve a run that ends at `end`.
std::vector<TimeCut> time_cuts_of(std::span<const Json> files, Duration end) {
  std::vector<TimeCut> cuts;
  for (const Json& file : files)
    for (Timeline timeline{quiet_stretches(file, end), shortest_quiet}; timeline.moved(end) < end / 2;
         timeline.kept *= 2)
      cuts.push_back({&file, timeline, timeline.moved(end)});
  return cuts;
}

/// The first sample keeps the seed and the phase. Every other one keeps the seed too, and so the first leader.
std::optional<Candidate> sample_cut(TimeCut& cut, const Candidate& from, const Task& task) {
  const std::uint64_t number = cut.samples++;
  if (number > 0) cut.timeline.extra = std::chrono::milliseconds(mix(number, 1) % 250);
  Json file = *cut.file;
  visit_timed_entries(file, [&](Json& entry) { cut.timeline.move(entry); });
  // Without mutants to turn off, Acceptance demands the whole duration for a liveness failure.
  if (const auto duration = duration_of_file(file);
      duration && (!task.recorded.eventual || task.acceptance.needs_mutants()))
    file[place_of_duration(file)] = print_duration(cut.timeline.moved(*duration));
  const Duration end = cut.timeline.moved(from.fell.ended);
  sim::RunLimits limits;
  limits.until_event = from.events() * 3 / 4;
  limits.until_time = end + end / 2;
  return task.acceptance.accept(file, from.seed + (number % 2 == 0 ? 0 : number), limits);
}

/// Samples the cuts of these variations of the candidate's file, until one fails.
std::optional<Candidate> first_failing_cut(std::span<const Json> files, const Candidate& from, const Task& task) {
  std::vector<TimeCut> cuts = time_cuts_of(files, from.fell.ended);
  for (Duration spent{}; !cuts.empty() && spent / runs_for_samples < from.fell.ended && !task.out_of_time();) {
    TimeCut& cut = *std::ranges::min_element(cuts, {}, &TimeCut::cost_with_next_sample);
    if (std::optional<Candidate> sooner = sample_cut(cut, from, task)) return sooner;
    spent += cut.length;
  }
  return std::nullopt;
}

/// The file without the properties that it defines itself, except the violated one. They may name entries of `faults`,
/// and those have no names once they are written out.
Json without_other_properties(Json file, const std::string& violated) {
  if (length_of(file, "check") == 0) return file;
  std::erase_if(file["check"].get_ref<Json::array_t&>(), [&](const Json& item) {
    return item.is_object() && !item.contains("property") && item.value("id", "") != violated;
  });
  return file;
}

/// The file with all of the faults, and with the last one, two, four and so on. Earlier faults stay if they last.
std::vector<Json> with_last_faults(const Json& file, const Json& faults) {
  std::vector<Json> files{with_faults(file, faults)};
  for (std::size_t count = 1; count < faults.size(); count *= 2) {
    const Duration first = start_of_fault(faults[faults.size() - count]);
    Json last = Json::array();
    for (const Json& fault : faults)
      if (const auto lasts = duration_in(fault, "for"); !lasts || start_of_fault(fault) + *lasts >= first)
        last.push_back(fault);
    if (Json fewer = with_faults(file, last); std::ranges::find(files, fewer) == files.end())
      files.push_back(std::move(fewer));
  }
  return files;
}

}  // namespace

bool has_time_to_cut(const Reduction& reduction) {
  return reduction.current().events() > long_run_events && !reduction.runs_are_slow() &&
         !is_list_of_steps(reduction.file()) && !has_own_fault_model(reduction.recorded().plan);
}

void pass::cut_quiet_time(Reduction& reduction) {
  if (auto sooner = first_failing_cut(std::span(&reduction.file(), 1), reduction.current(), reduction.task()))
    reduction.set_current(*std::move(sooner));
}

void pass::keep_last_faults(Reduction& reduction) {
  const Recorded& recorded = reduction.recorded();
  while (has_time_to_cut(reduction)) {
    const std::vector<Json> files =
        with_last_faults(without_other_properties(reduction.file(), recorded.failure.claim),
                         reduction.has_begun() ? faults_in(reduction.file()) : recorded.fired);
    std::optional<Candidate> sooner = first_failing_cut(files, reduction.current(), reduction.task());
    if (!sooner) return;
    reduction.set_current(*std::move(sooner));
  }
}

}  // namespace orrery::tools
