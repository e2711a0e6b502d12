// The diagram of a part of a history: a lane for each client, a bar for each operation, and numbered points where
// operations took effect in a valid order. Invocations and results are evenly spaced, since only their order matters.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/render/diagrams/scene/options.hpp"

namespace orrery::diagrams {

struct HistoryPicture {
  /// Positions on the axis are column numbers from 0, or fractions between them.
  struct Bar {
    std::size_t lane = 0;
    double from = 0;
    std::optional<double> to;  ///< nullopt: it has not ended
    std::string text;
    bool wrong = false;           ///< no valid order includes it
    std::optional<double> point;  ///< where it took effect
    std::string state;            ///< of the object after that
  };
  /// A fault.
  struct Band {
    double from = 0;
    double to = 0;
    std::string text;
  };
  std::string title;
  std::string caption;
  std::vector<std::string> lanes;
  std::vector<Bar> bars;
  std::vector<Band> bands;
  std::vector<std::string> ticks;  ///< for each column, its time or its line in the file; may be empty
  std::vector<std::string> notes;  ///< the explanation below the lanes
};

/// DOT text for `neato -n2`.
[[nodiscard]] std::string history_window(const HistoryPicture& picture, ThemeName theme_name);

}  // namespace orrery::diagrams
