// Tables with a header row, as spreadsheets save them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::tools {

/// Lines that have the same number of cells with a common separator. Quotes are removed and empty rows are dropped. A
/// single line, or lines without a common separator, are not a table.
struct Table {
  char separator = ',';
  std::vector<std::vector<std::string>> rows;

  [[nodiscard]] std::size_t columns() const { return rows.empty() ? 0 : rows.front().size(); }
  /// Whether all cells below the first row are numbers, with a decimal point or comma.
  [[nodiscard]] bool has_numbers(std::size_t column) const;
  /// Whether the column is empty, as when every line ends in a separator.
  [[nodiscard]] bool is_empty(std::size_t column) const;
  /// Whether the column's header is one of these words, ignoring case.
  [[nodiscard]] bool is_called(std::size_t column, const std::vector<std::string_view>& words) const;
  /// The first column with such a header, or columns() if there is none.
  [[nodiscard]] std::size_t column_called(const std::vector<std::string_view>& words) const;
};
[[nodiscard]] Table table_of(const std::vector<std::string_view>& lines);

/// Drops any title above the header row, which is the first line with several cells of which one is among these words.
/// Returns all lines if none of the first few is such a row.
[[nodiscard]] std::vector<std::string_view> from_heading(std::vector<std::string_view> lines,
                                                         const std::vector<std::string_view>& words);

/// A number with a point or, as some countries write it, a comma.
[[nodiscard]] bool is_number(std::string_view cell);

}  // namespace orrery::tools
