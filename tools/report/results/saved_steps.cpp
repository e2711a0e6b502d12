// A line has the keys of the file without JSON's punctuation, so a reader finds each line there again.
#include "tools/report/results/saved_steps.hpp"

#include <cstddef>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/plain_text.hpp"

namespace orrery::tools {
namespace {

constexpr std::size_t saved_steps_max = 12;

std::string line_of_action(const nlohmann::ordered_json& action) {
  std::vector<std::string> parts;
  for (const auto& [key, value] : action.items())
    if (key != "id" && key != "//")
      parts.push_back(fmt::format("{} {}", key, value.is_string() ? value.get<std::string>() : value.dump()));
  // Without "lose", a crash drops what is not synced.
  const bool is_power_failure = action.contains("crash") && !action.contains("lose");
  return fmt::format("{}{}", fmt::join(parts, ", "), is_power_failure ? " (power failure)" : "");
}

void add_action_lines(std::vector<std::string>& lines, const nlohmann::ordered_json& parent, const char* key) {
  if (const auto actions = parent.find(key); actions != parent.end())
    for (const auto& action : *actions) lines.push_back(line_of_action(action));
}

}  // namespace

std::vector<std::string> saved_steps(const std::filesystem::path& file) {
  const auto saved = scenario::guarded_json(read_plain(file).text);
  std::vector<std::string> lines;
  if (const auto workloads = saved.find("workload"); workloads != saved.end())
    for (const auto& workload : *workloads) add_action_lines(lines, workload, "ops");
  add_action_lines(lines, saved, "faults");
  add_action_lines(lines, saved, "steps");
  if (lines.size() <= saved_steps_max) return lines;
  const std::size_t omitted = lines.size() - (saved_steps_max - 1);
  lines.resize(saved_steps_max - 1);
  lines.push_back(fmt::format("and {} in the file", counted(omitted, "more step")));
  return lines;
}

std::vector<std::string> saved_key_events(std::string_view scenario_text) {
  const auto saved = scenario::guarded_json(scenario_text);
  std::vector<std::string> lines;
  if (saved.contains("origin") && saved["origin"].contains("key_events"))
    for (const auto& line : saved["origin"]["key_events"])
      if (line.is_string()) lines.push_back(line.get<std::string>());
  return lines;
}

}  // namespace orrery::tools
