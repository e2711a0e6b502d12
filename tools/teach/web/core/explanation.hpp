// Explains in a few sentences why an event happened: what caused it, how long a timer had been running and what failed
// in that time, and which messages never arrived.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/teach/web/core/timeline.hpp"

namespace orrery::web {

struct Explanation {
  struct Line {
    Index happening = nowhere;  ///< where to look for it
    std::string text;
  };
  std::vector<Index> causes;  ///< the events to highlight
  /// The first line describes the event. Its causes and the messages lost since follow in chronological order.
  std::vector<Line> told;
};

/// The range that an explanation covers: causes since a start, effects up to an event, and losses up to a time that is
/// not before that event.
struct Scope {
  Duration since{};
  Index until = nowhere;
  Duration now{};
};

/// Explains why an event happened. REQUIRES: `happening` and `scope.until` are in the timeline's account, and
/// `scope.until` is not before `happening`.
[[nodiscard]] Explanation explain(Timeline& timeline, Index happening, const Scope& scope);

/// Why a node did not get the role that it tried for; `told` starts with the reason. Returns nullopt if it tried for
/// none or succeeded. REQUIRES: `scope.until` is in the timeline's account.
[[nodiscard]] std::optional<Explanation> explain_loss(Timeline& timeline, NodeId node, const Scope& scope);

/// The event that put a node in its current state: its last change of role or status, or else its last event.
[[nodiscard]] Index last_change_of(const Timeline& timeline, NodeId node, Index until);

}  // namespace orrery::web
