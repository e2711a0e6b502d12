// An attempt with unmodified binaries takes seconds, so these passes choose theirs with care. Removing a fault leaves
// the run unchanged up to that fault, and changes all random choices after it. Late faults are therefore safe to
// remove. Without an early one, the rest is a new sample that may miss the bug, so it may as well be a short sample:
// the remaining faults move to the start of the load, and the load ends after them.
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "tools/engine/shrink/fault_list.hpp"
#include "tools/engine/shrink/load.hpp"
#include "tools/engine/shrink/passes.hpp"

namespace orrery::tools {
namespace {

constexpr Duration load_margin = std::chrono::seconds(1);  // of load before the first fault and after the last
constexpr Duration part_of_request = std::chrono::microseconds(3'300);

/// Whether only the final checks show the failure, so that the load may end long before it.
bool fails_in_final_checks(const Recorded& recorded) {
  return recorded.phases.final_start && recorded.fell.at >= *recorded.phases.final_start;
}

/// The current faults, each with its own entry.
Json current_faults(const Reduction& reduction) {
  const Recorded& recorded = reduction.recorded();
  if (reduction.has_begun()) return written_out_faults(recorded, faults_in(reduction.file()));
  const auto count = static_cast<std::ptrdiff_t>(faults_before_failure(recorded));
  return Json::array_t(recorded.fired.begin(), recorded.fired.begin() + count);
}

/// Tries these faults, moved `earlier`, with as much load as the failure probably needs.
bool take_faults(Reduction& reduction, const Json& faults, Duration earlier = {}) {
  const Recorded& recorded = reduction.recorded();
  const Json file = with_faults(reduction.file(), moved_earlier(faults, earlier));
  const Fell& fell = reduction.current().fell;
  std::optional<Duration> end = end_of_faults(written_out_faults(recorded, faults));
  if (end) *end += recorded.phases.fault_origin;
  // A run that ends at its violation has no load to spare, and a liveness failure needs its load.
  if (!fails_in_final_checks(recorded)) end = fell.at < fell.ended ? std::optional(fell.at) : std::nullopt;
  if (!end || recorded.eventual) return reduction.take(file);
  return reduction.take(with_load_until(file, *end - earlier + load_margin, recorded.phases));
}

/// For how long the load runs before the first of these faults; 0 if that is not known.
Duration load_before(const Recorded& recorded, const Json& faults) {
  if (!recorded.phases.load_start || !end_of_faults(faults)) return {};
  return recorded.phases.fault_origin + start_of_fault(faults.front()) - *recorded.phases.load_start;
}

/// Bisects the number of faults. A failure that showed during the load probably needs the last fault before it, so one
/// attempt usually settles that case.
void remove_late_faults(Reduction& reduction) {
  const Recorded& recorded = reduction.recorded();
  std::size_t least = 0;                                // fewer faults than this pass
  std::size_t count = faults_before_failure(recorded);  // this many fail
  const bool is_during_faults =
      !fails_in_final_checks(recorded) && recorded.fell.at - recorded.phases.fault_origin <=
                                              end_of_faults(recorded.fired).value_or(Duration(0)) + 2 * load_margin;
  for (bool is_first = true; least < count && !reduction.is_over(); is_first = false) {
    std::size_t middle = least == 0 && count <= 2 ? 0 : (least + count) / 2;
    if (is_first && is_during_faults) middle = count - 1;
    if (take_faults(reduction, first_faults(recorded, middle)))
      count = middle;
    else
      least = middle + 1;
  }
}

Json with_round_times(Json file, int digits) {
  constexpr int exact_enough = 4;  // a fault that lasts notably longer could outlast a timeout
  for (std::size_t i = 0; i < length_of(file, "faults"); ++i)
    for (const auto& [key, kept] : {std::pair("at", digits), std::pair("for", exact_enough)})
      if (const std::optional<Duration> time = duration_in(file["faults"][i], key))
        file["faults"][i][key] = rounded(*time, kept);
  return file;
}

}  // namespace

/// After the late faults are gone, the last one is probably the cause, or one of two.
void pass::bisect_faults(Reduction& reduction) {
  remove_late_faults(reduction);
  const Json faults = current_faults(reduction);
  for (std::size_t count = 1; count <= 2 && count < faults.size(); ++count) {
    const Json last = Json::array_t(faults.end() - static_cast<std::ptrdiff_t>(count), faults.end());
    const Duration idle = load_before(reduction.recorded(), last) - load_margin;
    if (idle >= load_margin && take_faults(reduction, last, idle)) return;
    if (take_faults(reduction, last) || (count == 1 && take_faults(reduction, last, -part_of_request))) return;
  }
}

void pass::remove_faults(Reduction& reduction) {
  const Recorded& recorded = reduction.recorded();
  // Listed faults may not repeat the run if a search strategy chose them, or if one waits for another.
  if (!reduction.has_begun() && !take_faults(reduction, first_faults(recorded, faults_before_failure(recorded))) &&
      !reduction.take(with_faults(reduction.file(), first_faults(recorded, recorded.fired.size()))) &&
      !reduction.take(reduction.file()))
    return;
  const auto remove_entries = [&] {
    reduction.remove_from("faults", {.longest = (length_of(reduction.file(), "faults") + 1) / 2, .enough = 1});
  };
  remove_entries();
  const Json faults = current_faults(reduction);
  if (faults != faults_in(reduction.file()) && take_faults(reduction, faults)) remove_entries();
}

void pass::shorten_load(Reduction& reduction) {
  constexpr Duration first_requests = std::chrono::milliseconds(50);
  const PhaseTimes& phases = reduction.recorded().phases;
  const Json faults = faults_in(reduction.file());
  if (faults.empty() && phases.load_start && !reduction.recorded().eventual) {
    const Duration lasts = reduction.current().fell.at - *phases.load_start;
    for (const int part : {8, 3})
      if (reduction.take(with_load_until(reduction.file(), *phases.load_start + lasts / part, phases))) return;
  }
  // The failure may need some state first.
  const Duration idle = load_before(reduction.recorded(), faults);
  for (const Duration earlier : {idle - first_requests, idle - load_margin, idle / 2})
    if (earlier >= load_margin / 2 && take_faults(reduction, faults, earlier)) return;
  take_faults(reduction, faults);
}

/// A fault must often hit a request at the right moment. The shortest runs are cheap enough to try many moments.
void pass::lower_variables(Reduction& reduction) {
  constexpr int moments = 12;
  for (const LowerValues& each : lower_values(reduction.file())) {
    const Json faults = faults_in(reduction.file());
    const Duration idle = load_before(reduction.recorded(), faults);
    std::vector<Json> files;
    for (const std::string& value : each.values) {
      files.emplace_back(reduction.file())[each.variable] = value;
      if (files.size() > 1 || !each.is_long_count || idle <= Duration(0)) continue;
      for (int i = 1; i <= moments; ++i)
        files.push_back(with_faults(files.front(), moved_earlier(faults, idle - i * part_of_request)));
    }
    reduction.take_first(files, {.fewer_events = true});
  }
}

/// These changes rarely affect the run, so they are first tried together.
void pass::tidy(Reduction& reduction) {
  if (reduction.return_within_input()) remove_faults(reduction);
  const Json checked = with_one_check(reduction.file(), reduction.recorded().failure.claim);
  const Json plain = with_early_end(reduction, checked);
  const std::vector<Json> files{with_round_times(plain, is_quiet(plain) ? 2 : 4), with_round_times(plain, 4),
                                with_round_times(checked, 4), plain, checked};
  reduction.take_first(std::span(files.begin(), std::ranges::find(files, reduction.file())));
  reduction.set_minimal(!reduction.is_over());
  if (reduction.has_begun()) reduction.offer_current();
}

}  // namespace orrery::tools
