// Explains a violation by the events that it cites, and the faults and harm that involve their nodes. These are the key
// events that its diagram shows.
#pragma once

#include "tools/teach/web/core/explanation.hpp"

namespace orrery::web {

/// Simulates the run again. REQUIRES: it has ended in a violation.
[[nodiscard]] Explanation explain_violation(const Timeline& timeline);

}  // namespace orrery::web
