// Lays out and paints the nodes of a frame. They stand in two rows that face each other. Each node has its own column
// for captions on the outer side, and messages stay between the rows, so neither can cover the other. The sides of a
// partition are blocks of columns with a wall between them.
#pragma once

#include <cstddef>
#include <map>
#include <span>
#include <vector>

#include "tools/render/diagrams/storyboard/snapshot.hpp"

namespace orrery::diagrams::storyboard {

inline constexpr double kNodeRadius = 17;
inline constexpr double kColumnWidthMin = 62;
inline constexpr double kTextLine = 11;  // the height of a line of small text

using Sides = std::vector<std::vector<std::size_t>>;

// The nodes, grouped by the side of the partition that they are on. A single group if there is no partition, or if
// walls would misrepresent it: it is one-way, its groups overlap, or it leaves a server connected to both sides.
[[nodiscard]] Sides sides_of(const Story& story, const Cluster& cluster, const std::vector<std::size_t>& nodes);

// The number of columns that the sides need.
[[nodiscard]] std::size_t columns_of(const Sides& sides);

struct Seat {
  Point center;
  double width = 0;  // of its column
  bool is_upper = false;
};

struct Stage {
  Rect area;
  std::map<std::size_t, Seat> seats;  // by node
  std::vector<double> walls;          // the x between each two sides
  double upper = 0, lower = 0;        // the y of the rows
};

// Leaves room for the captions of all `frames`, so that nodes do not move between them. The stage extends below `area`
// if that is too low.
[[nodiscard]] Stage lay_out_stage(const Story& story, const Sides& sides, std::span<const Snapshot> frames,
                                  const Rect& area);

// Paints the walls, the nodes and their captions. `timer_max` is the time that the longest arc around a node stands
// for.
void paint_nodes(Canvas& canvas, const Theme& theme, const Story& story, const Stage& stage, const Snapshot& frame,
                 TraceTime timer_max);

void paint_cross(Canvas& canvas, Point center, double radius, const LineStyle& style);

}  // namespace orrery::diagrams::storyboard
