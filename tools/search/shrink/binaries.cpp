// An attempt with unmodified binaries takes seconds, so these passes choose theirs with care. Removing a fault leaves
// the run unchanged up to that fault, and changes all random choices after it. Late faults are therefore safe to
// remove. Without an early one, the rest is a new sample that may miss the bug, so it may as well be a short sample:
// the remaining faults move to the start of the load, and the load ends after them.
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/language/text_values.hpp"
#include "sim/language/words.hpp"
#include "tools/search/shrink/fault_list.hpp"
#include "tools/search/shrink/load_time.hpp"
#include "tools/search/shrink/passes.hpp"

namespace orrery::tools {
namespace {

constexpr Duration load_margin = std::chrono::seconds(1);  // of load before the first fault and after the last

/// Whether only the final checks show the failure, so that the load may end long before it.
bool fails_in_final_checks(const Recorded& recorded) {
  const std::optional<Duration> start = recorded.phases.final_start;
  return start && (!recorded.result.violation || recorded.result.violation->at >= *start);
}

/// The current faults, each with its own entry.
Json current_faults(const Reduction& reduction) {
  const Recorded& recorded = reduction.task().recorded;
  if (reduction.has_begun()) return written_out_faults(recorded, reduction.file().value("faults", Json::array()));
  const auto count = static_cast<std::ptrdiff_t>(faults_before_failure(recorded));
  return Json::array_t(recorded.fired.begin(), recorded.fired.begin() + count);
}

/// Tries the current file with these faults, and without load after `end`. A liveness failure needs its load.
bool take_with_load_until(Reduction& reduction, Json faults, Duration end) {
  const Recorded& recorded = reduction.task().recorded;
  const bool has_faults = !faults.empty();
  const Json file = with_faults(reduction.file(), std::move(faults));
  const ShorterLoad shorter = with_load_until(file, end, recorded.phases);
  if (recorded.eventual || (shorter.kills_drivers && !has_faults)) return reduction.take(file);
  return reduction.take(shorter.file, {.needs_faults = shorter.kills_drivers, .sooner = shorter.saved});
}

/// Tries these faults, which end `earlier` than the current ones, with as much load as the failure probably needs.
/// `end` is when they end.
bool take_faults(Reduction& reduction, Json faults, std::optional<Duration> end, Duration earlier = {}) {
  const Fell fell = reduction.current().fell;
  if (fails_in_final_checks(reduction.task().recorded))
    return end ? take_with_load_until(reduction, std::move(faults), *end + load_margin)
               : reduction.take(with_faults(reduction.file(), std::move(faults)));
  // A run that ends at its violation has no load to spare.
  if (fell.at == fell.ended)
    return reduction.take(with_faults(reduction.file(), std::move(faults)), {.sooner = earlier});
  return take_with_load_until(reduction, std::move(faults), fell.at - earlier + load_margin);
}

/// Tries the first faults of the original run.
bool take_first_faults(Reduction& reduction, std::size_t count) {
  const Recorded& recorded = reduction.task().recorded;
  const Json faults = first_faults(recorded, count);
  return take_faults(reduction, faults, end_of_faults(written_out_faults(recorded, faults)));
}

/// Tries these faults with the first one at `start`, if that makes them end earlier by at least `gain`.
bool take_moved(Reduction& reduction, const Json& faults, Duration start, Duration gap, Duration gain) {
  const std::optional<Duration> before = end_of_faults(faults);
  if (!before) return false;
  const Json moved = moved_earlier(faults, start, gap);
  const Duration after = end_of_faults(moved).value_or(*before);
  return *before - after >= gain && take_faults(reduction, moved, after, *before - after);
}

/// The faults, changed so that they are more likely to hit a request: they drop every message that they match.
Json dropping_all(Json faults) {
  for (Json& fault : faults)
    if (fault.contains("drop")) fault.erase("share");
  return faults;
}

/// The faults, moved by a fraction of a request's time.
Json slightly_later(Json faults) {
  for (Json& fault : faults)
    if (const std::optional<Duration> at = duration_in(fault, "at"))
      fault["at"] = print_duration(*at + std::chrono::milliseconds(2));
  return faults;
}

/// Tries other values of one of the kit's settings.
void take_kit_setting(Reduction& reduction, const char* name, const std::vector<std::string>& values) {
  const auto file_at = [&](std::size_t i) {
    Json file = reduction.file();
    file["system"]["environment"][name] = values[i];
    return file;
  };
  reduction.take_first(values.size(), file_at, {.fewer_events = true});
}

/// The places of the whole numbers in a command that stand alone or follow `=`.
std::vector<sim::Halving::Chunk> numbers_in(const std::string& command) {
  constexpr std::size_t digits_max = 9;
  std::vector<sim::Halving::Chunk> places;
  for (std::size_t begin = 1; begin < command.size(); ++begin) {
    if (!sim::is_digit(command[begin]) || (command[begin - 1] != ' ' && command[begin - 1] != '=')) continue;
    const std::size_t end = std::min(command.find_first_not_of("0123456789", begin), command.size());
    if (end - begin <= digits_max && (end == command.size() || command[end] == ' ')) places.push_back({begin, end});
  }
  return places;
}

std::uint64_t number_at(const std::string& command, sim::Halving::Chunk place) {
  return std::stoull(command.substr(place.begin, place.end - place.begin));
}

std::string with_number(const std::string& command, sim::Halving::Chunk place, std::uint64_t number) {
  return fmt::format("{}{}{}", command.substr(0, place.begin), number, command.substr(place.end));
}

/// For each number in a driver's command that looks like a count of requests, the file with a sixteenth of it.
std::vector<Json> with_few_requests(const Json& file) {
  constexpr std::uint64_t fraction = 16;
  constexpr std::uint64_t first_port = 1'024;
  std::vector<Json> files;
  const Json drivers = file["system"].value("drivers", Json::object());
  for (const auto& [name, value] : drivers.items()) {
    const std::string command = value.is_string() ? value.get<std::string>() : "";
    for (const sim::Halving::Chunk place : numbers_in(command))
      if (const std::uint64_t number = number_at(command, place); number >= 2 * fraction && number < first_port)
        files.emplace_back(file)["system"]["drivers"][name] = with_number(command, place, number / fraction);
  }
  return files;
}

/// Lowers one number of a driver's command. The number may be a port, or one that a check relies on, so the scenario
/// must still pass without its faults.
void lower_argument(Reduction& reduction, const std::string& driver, std::size_t index) {
  const std::string command = reduction.file()["system"]["drivers"][driver];
  const sim::Halving::Chunk place = numbers_in(command).at(index);
  const std::uint64_t number = number_at(command, place);
  std::vector<Json> files;
  for (const std::uint64_t lower : {number / 16, number / 4, number / 2}) {
    if (lower == 0) continue;
    files.push_back(reduction.file());
    files.back()["system"]["drivers"][driver] = with_number(command, place, lower);
  }
  reduction.take_first(files, {.fewer_events = true, .needs_faults = true});
}

Json with_round_times(Json file, int digits) {
  for (std::size_t i = 0; i < length_of(file, "faults"); ++i)
    for (const char* key : {"at", "for"})
      if (const std::optional<Duration> time = duration_in(file["faults"][i], key))
        file["faults"][i][key] = rounded(*time, digits);
  return file;
}

}  // namespace

/// Bisects the number of faults. A failure that showed during the load probably needs the last fault before it, so one
/// attempt usually settles that case.
void pass::remove_late_faults(Reduction& reduction) {
  const Recorded& recorded = reduction.task().recorded;
  std::size_t least = 0;                                // fewer faults than this pass
  std::size_t count = faults_before_failure(recorded);  // this many fail
  const bool is_during_faults =
      !fails_in_final_checks(recorded) && count > 0 &&
      reduction.current().fell.at <= end_of_faults(recorded.fired).value_or(Duration(0)) + 2 * load_margin;
  for (bool is_first = true; least < count && !reduction.is_over(); is_first = false) {
    std::size_t middle = least == 0 && count <= 2 ? 0 : (least + count) / 2;
    if (is_first && is_during_faults) middle = count - 1;
    if (take_first_faults(reduction, middle))
      count = middle;
    else
      least = middle + 1;
  }
}

/// After the late faults are gone, the last one is probably the cause, or one of two.
void pass::keep_last_faults(Reduction& reduction) {
  const Json faults = current_faults(reduction);
  const std::optional<Duration> load_start = reduction.task().recorded.phases.load_start;
  for (std::size_t count = 1; count <= 2 && count < faults.size(); ++count) {
    const Json last = Json::array_t(faults.end() - static_cast<std::ptrdiff_t>(count), faults.end());
    const Json likely = dropping_all(last);
    if (load_start && take_moved(reduction, likely, *load_start + load_margin, load_margin, load_margin)) return;
    if (take_faults(reduction, likely, end_of_faults(last))) return;
    if (count == 1 && take_faults(reduction, slightly_later(last), end_of_faults(last))) return;
  }
}

/// The faults may not repeat the run if a search strategy chose them, or if one waits for another.
void pass::keep_all_faults(Reduction& reduction) {
  const Recorded& recorded = reduction.task().recorded;
  if (take_first_faults(reduction, faults_before_failure(recorded))) return;
  const std::vector<Json> files{with_faults(reduction.file(), first_faults(recorded, recorded.fired.size())),
                                with_faults(reduction.file(), entries_that_fired(recorded)), reduction.file()};
  reduction.take_first(files);
}

void pass::remove_faults(Reduction& reduction) {
  const auto remove_entries = [&] {
    const std::size_t count = length_of(reduction.file(), "faults");
    if (count > 1) reduction.remove_from("faults", {.longest = (count + 1) / 2, .enough = 1});
  };
  remove_entries();
  const Json faults = current_faults(reduction);
  if (faults != reduction.file().value("faults", Json::array()) &&
      take_faults(reduction, faults, end_of_faults(faults)))
    remove_entries();
}

/// A fault must often hit a request at the right moment. Short runs are cheap enough to try many moments.
void pass::try_few_requests(Reduction& reduction) {
  constexpr std::size_t attempts = 12;
  constexpr Duration spacing = std::chrono::microseconds(3'300);
  const Recorded& recorded = reduction.task().recorded;
  const Json faults = current_faults(reduction);
  const std::vector<Json> files = with_few_requests(reduction.file());
  if (files.empty() || recorded.eventual || !recorded.phases.load_start || !end_of_faults(faults)) return;
  const auto file_at = [&](std::size_t i) {
    const Duration start = *recorded.phases.load_start + spacing * static_cast<std::int64_t>(1 + i / files.size());
    return with_faults(files[i % files.size()], moved_earlier(faults, start, load_margin));
  };
  reduction.take_first(attempts, file_at, {.fewer_events = true, .needs_faults = true});
}

void pass::shorten_load(Reduction& reduction) {
  using std::chrono::milliseconds;
  const Recorded& recorded = reduction.task().recorded;
  if (!recorded.phases.load_start) return;
  const Duration start = *recorded.phases.load_start;
  const Json faults = reduction.file().value("faults", Json::array());
  if (faults.empty()) {
    const Duration lasts = reduction.current().fell.at - start;
    for (const int part : {8, 3})
      if (take_with_load_until(reduction, faults, start + lasts / part)) return;
    return;
  }
  if (!end_of_faults(faults)) return;
  // The failure may need some state first, or a pause between two faults.
  const Duration halfway = (start + duration_in(faults.front(), "at").value_or(start)) / 2;
  if (!take_moved(reduction, faults, start + milliseconds(50), load_margin, milliseconds(500)) &&
      !take_moved(reduction, faults, start + load_margin, load_margin, load_margin))
    take_moved(reduction, faults, halfway, reduction.current().fell.at, load_margin);
  if (!fails_in_final_checks(recorded)) return;
  // The kit's load may end during the last fault. Other drivers are not killed before that fault has ended.
  const Json moved = reduction.file()["faults"];
  const std::optional<Duration> end = end_of_faults(moved);
  const std::optional<Duration> earliest = uses_driver_kit(reduction.file()) ? duration_in(moved.back(), "at") : end;
  if (!take_with_load_until(reduction, moved, earliest.value_or(start))) take_faults(reduction, moved, end);
}

void pass::lower_kit_load(Reduction& reduction) {
  if (!uses_driver_kit(reduction.file())) return;
  const Json names = reduction.file()["system"].value("environment", Json::object()).value("KIT_WORKLOADS", Json());
  const std::string list = names.is_string() ? names.get<std::string>() : "";
  std::vector<std::string> workloads;
  for (const std::string_view name : sim::words_in(list, ", ")) workloads.emplace_back(name);
  if (workloads.size() > 1) take_kit_setting(reduction, "KIT_WORKLOADS", workloads);
  constexpr std::int64_t default_clients = 3;
  std::vector<std::string> clients;
  for (int count = 1; count <= 2 && count < kit_setting(reduction.file(), "KIT_CLIENTS", default_clients); ++count)
    clients.push_back(fmt::format("{}", count));
  take_kit_setting(reduction, "KIT_CLIENTS", clients);
}

void pass::lower_driver_arguments(Reduction& reduction) {
  if (length_of(reduction.file(), "faults") == 0) return;
  const Json drivers = reduction.file()["system"].value("drivers", Json::object());
  for (const auto& [name, command] : drivers.items())
    for (std::size_t i = 0; command.is_string() && i < numbers_in(command.get<std::string>()).size(); ++i)
      lower_argument(reduction, name, i);
}

/// These changes rarely affect the run, so they are first tried together. Other times give other random choices, so a
/// run that has any gets only one such try.
void pass::tidy(Reduction& reduction) {
  const Json plain = with_early_end(reduction, with_one_check(reduction, reduction.file()));
  const std::vector<Json> files{with_round_times(plain, is_quiet(plain) ? 2 : 4), with_round_times(plain, 4), plain,
                                with_one_check(reduction, reduction.file())};
  reduction.take_first(std::span(files.begin(), std::ranges::find(files, reduction.file())));
}

}  // namespace orrery::tools
