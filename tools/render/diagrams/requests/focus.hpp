// Chooses the few calls, among the thousands of a run, that explain its violation. A bug usually happens long before a
// check notices it, so the choice follows the evidence and not the clock:
//
// 1. If the evidence names identifiers that few calls mention, those calls are chosen.
// 2. Otherwise the most suspicious calls are chosen, together with the calls around them. A call is suspicious if a
//    fault hit it, or if it repeats a request that is normally made only once.
//
// The last call of the node that reported the violation is always chosen, and so are the faults near the chosen calls.
#pragma once

#include <cstddef>
#include <set>
#include <string>

#include "tools/render/diagrams/requests/calls.hpp"

namespace orrery::diagrams::requests {

struct Focus {
  std::set<std::size_t> messages;    ///< indices into Activity::messages
  std::set<std::size_t> comparison;  ///< those of them that belong to a normal call, which is shown for contrast
  std::set<std::size_t> faults;      ///< indices into RunModel::fault_spans
  Words identifiers;                 ///< from the evidence, if any call mentions them
  std::string reason;                ///< what was chosen, for the caption
};

/// Chooses at most `options.max_messages` messages among `options.nodes`. With `options.from` or `options.to`, these
/// are simply the first ones of that window. Throws std::invalid_argument for an unknown node or an empty window.
[[nodiscard]] Focus focus_of(const Activity& activity, const ViewOptions& options);

}  // namespace orrery::diagrams::requests
