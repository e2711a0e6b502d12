#include "tools/report/results/measurement_csv.hpp"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/decimal.hpp"
#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/output/destination.hpp"

namespace orrery::tools {
namespace {

/// A spreadsheet evaluates a cell that begins like a formula even if it is quoted. An apostrophe makes it text.
std::string text_cell(std::string text) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  const bool is_number = text.size() > 1 && text.find_first_not_of("0123456789.", 1) == std::string::npos;
  if (first != std::string::npos && std::string_view("=+-@").contains(text[first]) &&
      !(is_number && text.front() == '-'))
    text.insert(0, "'");
  if (text.find_first_of("\",;\t\r\n") == std::string::npos) return text;
  return '"' + sim::replaced(std::move(text), "\"", "\"\"") + '"';
}

std::string figure_cell(std::optional<std::int64_t> figure, sim::Unit unit) {
  if (!figure) return "";
  sim::Decimal number{*figure, unit == sim::Unit::time ? 9U : unit == sim::Unit::share ? 6U : 0U};
  for (; number.decimals > 0 && number.mantissa % 10 == 0; --number.decimals) number.mantissa /= 10;
  return sim::text_of(number);
}

std::string limits_state(const MeasuredRow& row) {
  for (const Limit::State state : {Limit::State::missed, Limit::State::unchecked, Limit::State::met})
    for (const Limit& limit : row.measurements.limits)
      if (limit.check(row.is_partial).state == state) return word_of(state);
  return "";
}

void add_line(std::string& text, const std::vector<std::string>& cells) {
  text += fmt::format("{}\r\n", fmt::join(cells, ","));
}

}  // namespace

void check_csv_path(const std::string& path) {
  if (path.ends_with(".json"))
    throw BadInput(fmt::format("--csv {}: expected a file that does not end in .json", path));
  check_output(path, OutputKind::csv);
}

std::string csv_of(std::span<const MeasuredRow> rows) {
  const std::vector<std::string> paths = swept_paths_of(rows);
  std::vector<std::string> names;
  for (const MeasuredRow& row : rows)
    for (const MainMeasurement& each : row.measurements.main)
      if (!sim::contains(names, each.name)) names.push_back(each.name);

  std::vector<std::string> cells{"file", "scenario", "variant"};
  for (const std::string& path : paths) cells.push_back(text_cell(path));
  cells.insert(cells.end(), {"verdict", "runs", "limits"});
  for (const std::string& name : names)
    for (const char* const figure : {".count", ".p50", ".p99", ".max", ".unfinished"})
      cells.push_back(text_cell(name + figure));
  for (const std::string& name : names)
    for (const char* const column : {".open", ".never_began", ".lower_bounds"})
      cells.push_back(text_cell(name + column));
  std::string text;
  add_line(text, cells);

  for (const MeasuredRow& row : rows) {
    cells = {text_cell(row.file), text_cell(row.scenario), text_cell(row.variant)};
    for (const std::string& path : paths) cells.push_back(text_cell(row.setting(path).value_or("")));
    cells.insert(cells.end(), {word_of(row.verdict), std::to_string(row.runs), limits_state(row)});
    std::vector<std::string> last_cells;
    for (const std::string& name : names) {
      const auto found = std::ranges::find(row.measurements.main, name, &MainMeasurement::name);
      const MainMeasurement each = found == row.measurements.main.end() ? MainMeasurement() : *found;
      cells.push_back(std::to_string(each.samples.size()));
      for (const auto figure : {each.samples.median(), each.samples.p99(), each.samples.max()})
        cells.push_back(figure_cell(figure, each.unit));
      cells.push_back(std::to_string(each.unfinished.size()));
      last_cells.insert(last_cells.end(), {std::to_string(each.open), std::to_string(each.not_begun),
                                           fmt::format("{}", fmt::join(each.lower_bounds(), " "))});
    }
    cells.insert(cells.end(), last_cells.begin(), last_cells.end());
    add_line(text, cells);
  }
  // Without a byte order mark, Excel reads the file as Windows-1252.
  const bool is_ascii = std::ranges::all_of(text, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
  return is_ascii ? text : "\xEF\xBB\xBF" + text;
}

}  // namespace orrery::tools
