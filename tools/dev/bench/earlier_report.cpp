// Reads the report of an earlier benchmark run and compares measurements with it.
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/scenario/guarded_json.hpp"
#include "tools/dev/bench/bench.hpp"

namespace orrery::bench {

std::string short_number(double value) {
  if (value >= 1'000'000) return fmt::format("{:.2f} M", value / 1'000'000);
  if (value >= 10'000) return fmt::format("{:.1f} k", value / 1'000);
  if (value >= 1'000) return fmt::format("{:.0f}", value);
  return fmt::format("{:.3g}", value);
}

std::optional<EarlierReport> read_report(std::string_view text) {
  const nlohmann::ordered_json json = scenario::guarded_json(text);
  if (!json.is_object() || json.value("schema", "") != "orrery.bench/1") return std::nullopt;
  EarlierReport report;
  if (const auto build = json.find("build"); build != json.end() && build->is_string()) report.build = *build;
  const auto figures = json.find("figures");
  if (figures == json.end() || !figures->is_array()) return std::nullopt;
  for (const nlohmann::ordered_json& figure : *figures) {
    if (!figure.is_object()) return std::nullopt;
    const auto name = figure.find("name");
    const auto value = figure.find("value");
    if (name == figure.end() || !name->is_string() || value == figure.end() || !value->is_number()) return std::nullopt;
    report.values[*name] = *value;
  }
  return report;
}

std::string compared(double now, double before) {
  if (before == 0) return fmt::format("was {}", short_number(before));
  return fmt::format("was {}, now {:.2f} times that", short_number(before), now / before);
}

}  // namespace orrery::bench
