// What every kind of panel gets and returns when it is laid out, and how the style of a mark becomes colors.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/render/diagrams/output/figure.hpp"
#include "tools/render/diagrams/scene/scene.hpp"

namespace orrery::diagrams {

inline constexpr double label_size = 9;
inline constexpr double label_line = 10.5;  ///< the height of a line of that size
inline constexpr double entry_size = 11;    ///< of a numbered text
inline constexpr double number_size = 12;   ///< of the disk around a number
inline constexpr double number_width = 15;  ///< before such a text

struct PanelArea {
  double width = 0, height = 0;
  double reserved = 0;  ///< of the height, on the panel's last page
  const Theme& theme;
  const ViewOptions& options;

  /// A slide should be filled. On paper, a panel takes only the height that it needs.
  [[nodiscard]] bool is_slide() const { return options.size == PageSize::slide; }
};

/// One page of a panel, drawn from (0, 0). If it exceeds its area, the page grows, or a slide is scaled down.
struct DrawnPanel {
  Canvas canvas{};
  double width = 0, height = 0;
  std::string alt{};  ///< sentences for screen readers
  std::optional<TimeSpan> window{};
  std::size_t crowding = 0;  ///< labels that became callouts or were omitted
};

/// Each is defined in the directory that lays out its kind of panel, and returns at least one page.
[[nodiscard]] std::vector<DrawnPanel> draw_panel(const LanePanel& panel, const PanelArea& area);
[[nodiscard]] std::vector<DrawnPanel> draw_panel(const GridPanel& panel, const PanelArea& area);
[[nodiscard]] std::vector<DrawnPanel> draw_panel(const RingPanel& panel, const PanelArea& area);
[[nodiscard]] std::vector<DrawnPanel> draw_panel(const ClusterPanel& panel, const PanelArea& area);
[[nodiscard]] std::vector<DrawnPanel> draw_panel(const GraphPanel& panel, const PanelArea& area);
[[nodiscard]] std::vector<DrawnPanel> draw_panel(const ChartPanel& panel, const PanelArea& area);

struct Paint {
  BoxStyle box;
  Color line;
  Color text;         ///< on the page
  Color text_inside;  ///< on the box
};
[[nodiscard]] Paint paint_of(Style style, const Theme& theme);

/// The number of an entry, in a disk of this color.
void paint_number(Canvas& canvas, Point center, std::size_t number, const Color& color, const Theme& theme);
/// The number of a mark whose caption stands in the margin. Its SVG class is "number".
void paint_event_number(Canvas& canvas, Point center, const Mark& mark, const Theme& theme);

/// The SVG classes of a mark, for Canvas::set_classes(): "arrow r12 r15" stands for the records 12 and 15.
[[nodiscard]] std::string classes_of(std::string_view kind, const Mark& mark);

}  // namespace orrery::diagrams
