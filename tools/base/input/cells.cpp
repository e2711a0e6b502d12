// A quote is special only at the start of a cell, so the one in `it's` is an ordinary character.
#include "tools/base/input/cells.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "sim/language/words.hpp"

namespace orrery::tools {

std::string_view trimmed(std::string_view text, std::string_view what) { return sim::trimmed(text, what); }

bool is_quoted(std::string_view word) {
  return word.size() > 1 && (word.front() == '"' || word.front() == '\'') && word.front() == word.back();
}

std::string unquoted(std::string_view word) {
  if (!is_quoted(word)) return std::string(word);
  if (word.front() == '"')
    if (const auto json = nlohmann::json::parse(word, nullptr, false); json.is_string()) return json.get<std::string>();
  std::string text;
  for (std::size_t at = 1; at + 1 < word.size(); ++at) {
    text.push_back(word[at]);
    if (word[at] == word.front() && word[at + 1] == word[at]) ++at;
  }
  return text;
}

std::vector<std::string_view> cells_of(std::string_view line, std::string_view separators) {
  std::vector<std::string_view> cells;
  std::size_t begin = 0;
  char quote = '\0';
  for (std::size_t at = 0; at <= line.size(); ++at) {
    const bool over = at == line.size();
    if (!over && quote != '\0') {
      if (line[at] == quote) quote = '\0';
    } else if (!over && (line[at] == '"' || line[at] == '\'') && trimmed(line.substr(begin, at - begin)).empty()) {
      quote = line[at];
    } else if (over || separators.contains(line[at])) {
      cells.push_back(trimmed(line.substr(begin, at - begin)));
      begin = at + 1;
    }
  }
  return cells;
}

std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  for (const std::string_view line : sim::parts_of(text, '\n'))
    if (!trimmed(line).empty()) lines.push_back(line);
  if (!lines.empty() && lines.front().size() == 5 && lines.front().starts_with("sep=")) lines.erase(lines.begin());
  return lines;
}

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
