// Whether a duration is a timeout or an interval is unknown, so it moves both ways. Counts only go down.
#include "tools/search/shrink/option_changes.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "sim/language/words.hpp"

namespace orrery::tools {

std::vector<Json> other_values(const OptionSpec& option, const orrery::OptionValues& current) {
  const auto written = current.find(option.name);
  const OptionValue& value = written == current.end() ? option.standard : written->second;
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
  const Json::json_pointer place("/system/" + sim::replaced(option.name, ".", "/"));
  if (file.contains(place.parent_pointer()) && !file[place.parent_pointer()].is_object()) return nullptr;
  file[place] = std::move(value);
  return file;
}

bool may_change_timing(const Reduction& reduction) {
  const Recorded& recorded = reduction.task().recorded;
  // With slower timers a correct system would miss its deadline too. Only a run without the mutants would show that.
  return (!recorded.eventual || reduction.needs_mutants()) && recorded.failure.death.empty();
}

}  // namespace orrery::tools
