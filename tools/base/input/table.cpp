// The separator is the first of tab, semicolon and comma that gives every line the same number of cells.
#include "tools/base/input/table.hpp"

#include <algorithm>

#include "sim/language/words.hpp"
#include "tools/base/input/cells.hpp"

namespace orrery::tools {

bool is_number(std::string_view cell) {
  std::string digits(cell);
  if (const std::size_t comma = digits.find(','); comma != std::string::npos) digits[comma] = '.';
  return sim::number_in<double>(digits).has_value();
}

bool Table::has_numbers(std::size_t column) const {
  return rows.size() > 1 &&
         std::all_of(rows.begin() + 1, rows.end(), [&](const auto& row) { return is_number(row[column]); });
}

bool Table::is_empty(std::size_t column) const {
  return std::ranges::all_of(rows, [&](const auto& row) { return row[column].empty(); });
}

bool Table::is_called(std::size_t column, const std::vector<std::string_view>& words) const {
  return sim::contains(words, sim::lower_case(rows.front()[column]));
}

std::size_t Table::column_called(const std::vector<std::string_view>& words) const {
  std::size_t column = 0;
  while (column < columns() && !is_called(column, words)) ++column;
  return column;
}

Table table_of(const std::vector<std::string_view>& lines) {
  if (lines.size() < 2) return {};
  for (const char separator : {'\t', ';', ','}) {
    const std::string_view one(&separator, 1);
    const std::size_t columns = cells_of(lines.front(), one).size();
    if (columns < 2) continue;
    Table table{separator, {}};
    const bool all = std::ranges::all_of(lines, [&](std::string_view line) {
      const std::vector<std::string_view> cells = cells_of(line, one);
      if (cells.size() != columns) return false;
      if (std::ranges::all_of(cells, [](std::string_view cell) { return cell.empty(); })) return true;
      std::vector<std::string>& row = table.rows.emplace_back();
      for (const std::string_view cell : cells) row.push_back(unquoted(cell));
      return true;
    });
    if (all) return table;
  }
  return {};
}

std::vector<std::string_view> from_heading(std::vector<std::string_view> lines,
                                           const std::vector<std::string_view>& words) {
  constexpr std::size_t most_above = 5;
  for (std::size_t i = 0; i < std::min(lines.size(), most_above + 1); ++i) {
    const std::vector<std::string_view> cells = cells_of(lines[i], "\t;,");
    const bool named = std::ranges::any_of(
        cells, [&](std::string_view cell) { return sim::contains(words, sim::lower_case(unquoted(cell))); });
    if (cells.size() < 2 || !named) continue;
    lines.erase(lines.begin(), lines.begin() + static_cast<std::ptrdiff_t>(i));
    break;
  }
  return lines;
}

}  // namespace orrery::tools
