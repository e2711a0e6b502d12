// Paints rows as a sequence diagram: a lane for each node that takes part, clients to the left of their servers.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "tools/render/diagrams/requests/rows.hpp"

namespace orrery::diagrams::requests {

/// The nodes that the rows mention, in the order of their lanes.
[[nodiscard]] std::vector<std::size_t> lanes_of(const std::vector<Row>& rows, const Story& story);

/// The width that a page needs for this many lanes, in points.
[[nodiscard]] double width_for(std::size_t lanes);

/// Breaks text into lines of at most `width` points, at spaces where possible. Unlike wrap_text(), it loses nothing of
/// a long word, such as compact JSON.
[[nodiscard]] std::vector<std::string> broken_lines(std::string_view text, double width, double size);

struct RowsPage {
  const Story& story;
  const Theme& theme;
  const Words& identifiers;  ///< highlighted wherever they occur
  double width = 0;
  double top = 0;
};

/// Returns the y below the last row. Appends every text that it places to `labels`.
double paint_rows(Canvas& canvas, const std::vector<Row>& rows, const RowsPage& page, std::vector<PlacedLabel>& labels);

}  // namespace orrery::diagrams::requests
