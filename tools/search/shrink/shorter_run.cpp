// A short scenario can still have a long run, in which most events are heartbeats while a timeout runs out. This pass
// changes the system's options, including those that the file leaves at their defaults, so that less happens.
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/search/shrink/passes.hpp"

namespace orrery::tools {
namespace {

/// Other values for an option. Whether a duration is a timeout or an interval is unknown, so it moves both ways.
std::vector<Json> other_values(const OptionSpec& option, const OptionValue& value) {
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

/// Takes the first other value of the option that shortens the run notably.
void change_option(Reduction& reduction, const OptionSpec& option, const orrery::OptionValues& current) {
  const auto written = current.find(option.name);
  const std::vector<Json> values = other_values(option, written == current.end() ? option.standard : written->second);
  const Json::json_pointer place("/system/" + sim::replaced(option.name, ".", "/"));
  const auto file_at = [&](std::size_t i) -> Json {
    Json file = reduction.file();
    if (file.contains(place.parent_pointer()) && !file[place.parent_pointer()].is_object()) return nullptr;
    file[place] = values[i];
    return file;
  };
  reduction.take_first(values.size(), file_at, {.seeds = 2, .events_percent = 85});
}

}  // namespace

void pass::shorten_run(Reduction& reduction) {
  const Recorded& recorded = reduction.task().recorded;
  // With slower timers a correct system would miss its deadline too. Only a run without the mutants would show that.
  if ((recorded.eventual && !reduction.needs_mutants()) || !recorded.failure.death.empty()) return;
  const auto is_done = [&] { return reduction.is_over() || reduction.current().is_short(); };
  const bool was_minimal = reduction.current().minimal;
  for (std::uint64_t before = ~std::uint64_t{0}; reduction.current().events() < before && !is_done();) {
    before = reduction.current().events();
    remove_nodes(reduction);
    const orrery::OptionValues current =
        plan_with_seed(*recorded.plan.system, reduction.file(), reduction.current().seed).system_setup.options;
    for (const OptionSpec& option : recorded.plan.system->options)
      if (!is_done()) change_option(reduction, option, current);
    if (is_list_of_steps(reduction.file())) continue;
    if (reduction.current().events() == before && !is_quiet(reduction.file())) continue;
    start_faults_earlier(reduction);
    lower_load(reduction);
    reduction.take(with_early_end(reduction, reduction.file()));
  }
  reduction.set_minimal(was_minimal);
}

}  // namespace orrery::tools
