// The events that explain the key events: the evidence of a violation, and while there is room the direct causes of the
// rest. A diagram draws these and no others, so it is as sparse as its subject allows.
#pragma once

#include <map>
#include <span>

#include "tools/render/events/key_events.hpp"

namespace orrery::diagrams {

/// For each event, the rank of its group. Rank 0 is essential. Each later group is whole or absent.
using Explanations = std::map<Index, std::size_t>;

struct ExplanationLimits {
  TimeSpan window{};
  std::size_t labels = 0;         ///< together with those of the key events; the evidence of a violation may exceed it
  bool wants_background = false;  ///< whatever else is new in the window fills the remaining room
};

[[nodiscard]] Explanations explanations_of(const EventGraph& graph, std::span<const KeyEvent> keys,
                                           const ExplanationLimits& limits);

/// Equal messages of one broadcast, or equal replies to one, have the same number here, as they share a label.
[[nodiscard]] Index round_number(const EventGraph& graph, Index event);

}  // namespace orrery::diagrams
