// Splits text into lines, and lines into cells, with separators and quotes as in CSV files and lists.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::tools {

/// Removes the characters of `what` from both ends.
[[nodiscard]] std::string_view trimmed(std::string_view text, std::string_view what = " \t\n");

/// Whether the word is enclosed in single or double quotes.
[[nodiscard]] bool is_quoted(std::string_view word);

/// Removes the quotes of a JSON string or a CSV cell, in which "" is an escaped quote.
[[nodiscard]] std::string unquoted(std::string_view word);

/// Splits a line at the separators outside quotes, and trims the cells.
[[nodiscard]] std::vector<std::string_view> cells_of(std::string_view line, std::string_view separators);

/// The non-blank lines, without the `sep=;` line that spreadsheets write first.
[[nodiscard]] std::vector<std::string_view> lines_of(std::string_view text);

}  // namespace orrery::tools
