// A legend is a row of samples, each with its meaning, that wraps like text.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/render/diagrams/layout/panel_area.hpp"

namespace orrery::diagrams {

inline constexpr double legend_sample_width = 18;

struct LegendEntry {
  std::string text;
  std::function<void(Canvas& canvas, Point left)> paint_sample;
};

/// Without entries, its height is zero.
[[nodiscard]] DrawnPanel draw_legend(const std::vector<LegendEntry>& entries, double width, const Theme& theme);

/// One entry for each distinct Mark::legend of the scene's visible marks, in their order. The theme must outlive them.
[[nodiscard]] std::vector<LegendEntry> legend_entries(Scene& scene, const Theme& theme);

}  // namespace orrery::diagrams
