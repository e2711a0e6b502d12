// The text of a mark, broken into lines and measured.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/layout/panel_area.hpp"

namespace orrery::diagrams::lane_engine {

/// What a label is written on.
enum class Backing : std::uint8_t { page, pill, note };

struct TextLook {
  Backing backing = Backing::page;
  bool is_bold = false;
  double size = label_size;
};

[[nodiscard]] TextLook look_of(const Mark& mark);
[[nodiscard]] TextLook look_of(const PointMark& point);

struct TextBlock {
  std::vector<std::string> lines{};
  TextLook look{};
  double width = 0, height = 0;  ///< with padding
};

/// Breaks `text` into lines for a block of at most `width` points. A long word makes the block wider, unless it is too
/// long for any label. An empty text has no lines and no size.
[[nodiscard]] TextBlock text_block(const std::string& text, TextLook look, double width);

}  // namespace orrery::diagrams::lane_engine
