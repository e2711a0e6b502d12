// One page of a lane panel while it is painted. Painters draw shapes at once and only ask for labels, which are placed
// when all shapes are known. A mark that is not revealed yet takes its space like any other, so nothing moves later.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/lanes/places.hpp"
#include "tools/render/diagrams/layout/label_space.hpp"

namespace orrery::diagrams::lane_engine {

/// The text of a mark, in need of a place.
struct Label {
  Mark mark{};
  TextLook look{};
  TraceTime time = 0;
  Index lane = none;
  bool is_blank = false;
  std::vector<Rect> targets{};                   ///< it goes next to one of these, the first if possible
  bool prefers_side = false;                     ///< left or right of the target, instead of above or below
  std::vector<std::pair<Point, Point>> lines{};  ///< of its own arrows, which it must not cover
};

struct Wall {
  double across = 0;
  Range along{};
};

/// Whether the mark is a role or a fact that the reader is asked to fill in.
[[nodiscard]] inline bool is_blank(const Mark& mark, const ViewOptions& options) {
  const Tone tone = mark.style.tone;
  return options.blank && (tone == Tone::role || tone == Tone::decision || tone == Tone::harm);
}

struct Sheet {
  const LanePanel& panel;
  const LanePlaces& places;
  const TimePlaces& times;
  const PanelArea& area;
  Orientation orientation;
  LabelSpace space;
  Canvas shapes{}, backings{}, symbols{}, texts{};  ///< from bottom to top: a label hides lines, but no symbol
  std::vector<Rect> disks{};                        ///< of numbers and violations, which no number may cover
  std::vector<std::pair<Rect, Color>> tints{};
  std::vector<Wall> walls{};
  std::vector<Label> labels{};
  std::vector<std::pair<Rect, std::string>> written{};

  [[nodiscard]] bool is_revealed(TraceTime time) const { return time <= area.options.reveal.value_or(kNever); }
  [[nodiscard]] bool is_revealed(TraceTime time, const Mark& mark) const {
    return is_revealed(time) && mark.entry <= area.options.entries_revealed;
  }
  /// The part of the page that is drawn.
  [[nodiscard]] Range shown() const { return {times.along.low, std::min(times.along.high, times.revealed)}; }
  [[nodiscard]] bool is_blank(const Mark& mark) const { return lane_engine::is_blank(mark, area.options); }
};

/// Tints, the time axis, the lanes with their names, and the walls of partitions.
void paint_frame(Sheet& sheet);
/// The lines of the points that concern all lanes.
void paint_rules(Sheet& sheet);
void paint_plots(Sheet& sheet);
void paint_bars(Sheet& sheet);
void paint_arrows(Sheet& sheet);
void paint_points(Sheet& sheet);

void paint_symbol(Canvas& canvas, Symbol symbol, Point center, const Color& color, const Theme& theme);

}  // namespace orrery::diagrams::lane_engine
