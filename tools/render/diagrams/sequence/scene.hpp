// The scene of a sequence diagram: what it shows, in order, without any position. Views build a scene, layout.hpp
// places it in frames, and painter.hpp draws a frame.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tools/render/diagrams/sequence/event_graph.hpp"

namespace orrery::diagrams::sequence {

enum class Emphasis : std::uint8_t { faded, normal, highlighted };

/// One message of an arrow, between two lanes.
struct Hop {
  std::size_t from = 0;
  std::size_t to = 0;
  Fate fate = Fate::delivered;
};

/// One label, with its arrow or mark.
struct Item {
  enum class Kind : std::uint8_t {
    request,
    reply,
    role,
    operation,
    fact,
    timer,
    fault,
    note,  ///< the author's words
    gap,   ///< says that time passes, or what is omitted
    violation
  };

  Kind kind = Kind::fact;
  TraceTime time = 0;
  std::string text{};
  std::string remark{};  ///< what went wrong with a message
  /// Set for an arrow. A broadcast is one arrow, and so are its equal replies.
  std::vector<Hop> hops{};
  Index lane = none;  ///< none for an arrow, and for what concerns all lanes
  Emphasis emphasis = Emphasis::normal;
  bool is_refusal = false;
  RoleStyle style = RoleStyle::other;  ///< of a role
  Index step = none;                   ///< items of one handler may share a row; for an arrow, the receiver's
  EventSet events{};                   ///< those that it stands for

  [[nodiscard]] bool is_across() const { return hops.empty() && lane == none; }
};

/// A state that lasts from one item to another.
struct Span {
  enum class Kind : std::uint8_t {
    role,
    down,
    paused,
    fault,  ///< any other fault of the lane, or of all if it has none
    wall    ///< a partition between the lane and the next
  };

  Kind kind = Kind::role;
  Index lane = none;
  Index first = none;  ///< an item; none: it began before the scene
  Index last = none;   ///< none: it outlasts the scene
  std::string text{};  ///< of a role
  RoleStyle style = RoleStyle::other;
};

struct Scene {
  std::vector<std::string> lanes{};
  std::vector<Item> items{};
  std::vector<Span> spans{};
  std::vector<std::string> marked_words{};  ///< highlighted wherever they occur
  TraceTime row_time = -1;                  ///< items at most this far apart may share a row
};

}  // namespace orrery::diagrams::sequence
