// Which node holds which keys: a hash ring, and a bar for the load of each node. Placement without a ring, such as
// modulo hashing, has only the bars. Positions on the ring are fractions of a turn, clockwise from the top.
#pragma once

#include <cstdint>
#include <vector>

#include "tools/render/diagrams/scene/mark.hpp"

namespace orrery::diagrams {

struct RingPanel {
  struct Arc {
    Mark mark;  ///< its text, the owner's name, appears once if the texts of the tokens do not fit
    double from = 0, turns = 0;
  };
  struct Position {
    Mark mark;
    double at = 0;
    bool is_hollow = false;  ///< a token that was removed, or that a walk skips
  };
  /// Clockwise from a key to its replicas. `stops` are the tokens on the way.
  struct Walk {
    Position key;
    std::vector<Position> stops{};
  };
  struct Segment {
    Mark mark;
    std::uint64_t keys = 0;
    bool is_pale = false;
  };
  /// Segments from left to right. All bars of the loads have the same scale.
  using Bar = std::vector<Segment>;
  struct Load {
    Mark name;
    Mark count{};  ///< the text after the bar
    Bar bar{};
    Bar before{};  ///< a thin bar above it
  };

  std::vector<Arc> arcs{};
  std::vector<Arc> previous_arcs{};  ///< thin, outside the ring: the old owners of the ranges that moved
  /// These three are in clockwise order. Only tokens and moved keys show their text, and only if all of them fit.
  std::vector<Position> tokens{}, keys{}, moved_keys{};
  std::vector<Walk> walks{};
  /// Beside the ring. The key of a walk or a token may have the number of one.
  std::vector<Mark> captions{};
  std::vector<Mark> summary{};  ///< lines of text; without captions, the first is large
  Bar total{};                  ///< below them, at full width: what became of all keys
  Mark loads_title{};
  std::vector<Load> loads{};  ///< if space is short, those whose names have the highest `detail` are omitted
};

inline void visit_marks(RingPanel& panel, const MarkVisitor& visit) {
  const auto visit_all = [&](auto& list) {
    for (auto& each : list) visit(each.mark);
  };
  for (auto* arcs : {&panel.arcs, &panel.previous_arcs}) visit_all(*arcs);
  for (auto* positions : {&panel.tokens, &panel.keys, &panel.moved_keys}) visit_all(*positions);
  for (RingPanel::Walk& walk : panel.walks) {
    visit(walk.key.mark);
    visit_all(walk.stops);
  }
  for (auto* lines : {&panel.captions, &panel.summary})
    for (Mark& line : *lines) visit(line);
  visit_all(panel.total);
  visit(panel.loads_title);
  for (RingPanel::Load& load : panel.loads) {
    visit(load.name);
    visit(load.count);
    visit_all(load.bar);
    visit_all(load.before);
  }
}

}  // namespace orrery::diagrams
