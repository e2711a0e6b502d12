// Finds a place for each label of a page, and writes it.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/lanes/sheet.hpp"

namespace orrery::diagrams::lane_engine {

struct LabelOutcome {
  std::size_t crowding = 0;  ///< labels that became callouts or were omitted
  std::vector<std::string> omitted{};  ///< the texts of required labels that found no place
};

/// Places and writes `sheet.labels`, those of less detail first.
[[nodiscard]] LabelOutcome place_labels(Sheet& sheet);

/// Writes a label whose place is known. Of a mark with a caption, that is only its number.
void write_label(Sheet& sheet, const Label& label, const TextBlock& text, const Rect& rect);

/// Hides the lines behind a text by repainting the page and its tints there.
void clear_behind(Sheet& sheet, const Rect& rect);
/// Writes the lines centered in `rect`, or from its left edge.
void write_lines(Canvas& canvas, const TextBlock& text, Rect rect, const Color& color, const Theme& theme,
                 Align align = Align::center);

/// The fill behind a highlighted text.
[[nodiscard]] Color highlight_color(const Theme& theme);

}  // namespace orrery::diagrams::lane_engine
