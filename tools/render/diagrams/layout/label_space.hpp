// Where labels may go. Rectangles that are taken stay taken, so no two labels overlap; among the free places of a
// label, the one that hides the least of the lines wins, and the earlier of two equal ones.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/render/diagrams/output/geometry.hpp"

namespace orrery::diagrams {

class LabelSpace {
 public:
  explicit LabelSpace(const Rect& page) : page_(page) {}

  // No label goes here.
  void block(const Rect& rect) { taken_.push_back(rect); }

  // Only labels that respect walls keep off.
  void wall(const Rect& rect) { walls_.push_back(rect); }

  // A line that a label hides only if no better place is free, and its end least of all.
  void line(Point a, Point b) { lines_.push_back({a, b}); }

  // Takes the best of the candidates; nothing if none is free. A label that must go somewhere is allowed on
  // walls and may hide most of a line; any other keeps off walls, off the ends of lines and leaves at least half of
  // each to be seen. O(candidates * everything placed).
  std::optional<Rect> place(const std::vector<Rect>& candidates, bool on_walls);

  // A label that is set apart from what it describes, and the callout line that joins the two.
  struct Callout {
    Rect rect;
    Point anchor;  // where the callout line begins
    Point end;     // where it meets the label
  };
  // The last resort when place() fails: takes a free place near one of the anchors whose callout line crosses no label.
  // It hides at most `lines_most` lines, and otherwise follows the rules for a label that keeps off walls.
  std::optional<Callout> place_callout(const std::vector<Point>& anchors, double width, double height,
                                       std::size_t lines_most);

 private:
  struct Segment {
    Point a, b;
  };

  struct Hiding {
    double points = 0;  // of lines
    int spoilt = 0;     // lines of which little or no end would be left
  };
  [[nodiscard]] Hiding hidden(const Rect& rect) const;

  Rect page_;
  std::vector<Rect> taken_, walls_;
  std::vector<Segment> lines_;
};

// How many points of the segment from a to b lie in the rectangle.
[[nodiscard]] double hidden_length(Point a, Point b, const Rect& rect);

}  // namespace orrery::diagrams
