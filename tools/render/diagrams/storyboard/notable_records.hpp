// Recognizes and describes the trace records that a storyboard may stop at.
#pragma once

#include <vector>

#include "tools/render/diagrams/storyboard/key_events.hpp"

namespace orrery::diagrams::storyboard {

// An event of one record for each fault, role change, vote, log change, labeled fact, operation and violation, in
// order. Under background load, successful operations and log appends are skipped. Times are not set. O(records).
[[nodiscard]] std::vector<KeyEvent> notable_records(const Recording& recording);

}  // namespace orrery::diagrams::storyboard
