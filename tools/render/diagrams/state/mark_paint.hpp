// What the layouts of tables and rings share: the pale form of a style, and the text that a mark shows.
#pragma once

#include <string>

#include "tools/render/diagrams/layout/panel_area.hpp"

namespace orrery::diagrams {

/// A light tint inside an outline of the full color.
[[nodiscard]] inline Paint pale_paint_of(Style style, const Theme& theme) {
  const Paint full = paint_of(style, theme);
  return {{full.line + "26", full.line, 0.9}, full.line, full.text, theme.ink};
}

[[nodiscard]] inline const std::string& mark_text(const Mark& mark, bool is_short) {
  static const std::string hidden;
  if (mark.is_hidden) return hidden;
  return is_short && !mark.short_text.empty() ? mark.short_text : mark.text;
}

}  // namespace orrery::diagrams
