// Places a scene in rows, and the rows in frames. Each item reserves the room for its label and its arrow, so no label
// overlaps another or is dropped, and a burst of events gets as much room as it has events. If time runs to the right,
// the rows are columns: positions are given across the lanes and along time.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "tools/render/diagrams/sequence/scene.hpp"

namespace orrery::diagrams::sequence {

inline constexpr double label_size = 9;
inline constexpr double small_size = 8.5;
inline constexpr double line_height = 10.5;
inline constexpr double label_padding = 3;

struct Area {
  Rect rect;  ///< for the lanes, with their names and the times
  Direction direction = Direction::down;
  double reserved = 0;  ///< the height that the last frame needs for something else

  [[nodiscard]] bool is_down() const { return direction == Direction::down; }
  [[nodiscard]] Point at(double across, double along) const {
    return is_down() ? Point{across, along} : Point{along, across};
  }
};

struct PlacedItem {
  Index item = none;
  std::vector<std::string> lines{};
  Rect box{};        ///< of the label
  double along = 0;  ///< of the arrow or mark
  bool starts_row = false;
};

struct SceneFrame {
  std::vector<PlacedItem> items{};
  double end = 0;  ///< along time
};

struct Layout {
  struct Place {
    std::size_t frame = 0;
    double along = 0;
  };

  Area area;
  std::vector<double> lanes{};                    ///< the position of each
  std::vector<std::vector<std::string>> names{};  ///< the lines of each lane's name
  std::vector<double> lane_widths{};
  double low = 0;  ///< the edges of the plot, across the lanes
  double high = 0;
  double begin = 0;                  ///< where the lanes start, along time
  std::vector<SceneFrame> frames{};  ///< at least one
  std::vector<Place> places{};       ///< by item
};

[[nodiscard]] bool is_bold(const Item& item);

/// How many lanes are legible in the area.
[[nodiscard]] std::size_t lanes_max(const Area& area);

/// Uses as few frames as possible, and breaks them at notes and pauses.
[[nodiscard]] Layout lay_out(const Scene& scene, const Area& area);

}  // namespace orrery::diagrams::sequence
