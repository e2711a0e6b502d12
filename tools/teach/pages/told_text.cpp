// Two or more spaces separate the columns of the text. They are shown side by side, or stacked on a phone.
#include "tools/teach/pages/told_text.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/console/encodings.hpp"
#include "tools/render/html/html.hpp"

namespace orrery::tools {
namespace {

constexpr std::string_view kHeadingMark = "-- ";
constexpr std::string_view kLegendMark = "(->";

/// Splits a line into actor, action and result. The last two may be empty.
std::array<std::string_view, 3> columns_of(std::string_view line) {
  std::array<std::string_view, 3> columns;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const std::size_t gap = i + 1 < columns.size() ? line.find("  ") : std::string_view::npos;
    columns.at(i) = line.substr(0, gap);
    line.remove_prefix(std::min(line.find_first_not_of(' ', std::min(gap, line.size())), line.size()));
    if (gap == std::string_view::npos) break;
  }
  return columns;
}

bool is_turn(std::string_view line) {
  return !line.empty() && line.front() != ' ' && !line.starts_with(kHeadingMark) && !columns_of(line)[1].empty();
}

std::string with_arrows(std::string_view text) { return sim::replaced(escape_xml(text), "-&gt;", "\xE2\x86\x92"); }

std::string turn_html(std::string_view line) {
  const auto [who, what, came] = columns_of(line);
  return fmt::format("<li><b>{}</b> <span>{}</span> <span>{}</span></li>\n", escape_xml(who), with_arrows(what),
                     with_arrows(came));
}

}  // namespace

std::string told_html(std::string_view text) {
  const std::vector<std::string_view> lines = sim::parts_of(text, '\n');
  const auto first = std::find_if(lines.begin(), lines.end(), [](std::string_view line) {
    return line.starts_with(kHeadingMark) || is_turn(line);
  });
  if (first == lines.end()) return fmt::format("<pre>{}</pre>\n", escape_xml(text));
  std::string html;
  const auto legend =
      std::find_if(lines.begin(), first, [](std::string_view line) { return line.starts_with(kLegendMark); });
  if (legend != first) {
    html += "<p class=\"muted\">";
    for (auto line = legend; line != first && !line->empty(); ++line) html += with_arrows(*line) + "\n";
    html += "</p>\n";
  }
  bool in_list = false;
  const auto in = [&](bool wanted) {
    if (wanted != in_list) html += wanted ? "<ul class=\"turns\">\n" : "</ul>\n";
    in_list = wanted;
  };
  for (auto line = first; line != lines.end(); ++line) {
    if (line->empty()) continue;
    in(!line->starts_with(kHeadingMark));
    html += in_list ? turn_html(*line) : fmt::format("<h3>{}</h3>\n", escape_xml(line->substr(kHeadingMark.size())));
  }
  in(false);
  return html;
}

}  // namespace orrery::tools
