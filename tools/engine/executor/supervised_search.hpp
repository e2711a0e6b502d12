// Runs a search that executes the code under test directly, such as the model checker, in a child process. If that code
// crashes, exits or never returns, the search is repeated and stopped just before (sim/world/fatal_milestone.hpp), so
// that it can report the run.
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "tools/engine/executor/supervision.hpp"

namespace orrery::tools {

/// Limits under which one event that takes this long is an endless loop, and stdout is captured.
[[nodiscard]] ProcessLimits event_limits(std::chrono::milliseconds time = std::chrono::seconds(3));
/// For running again what has already killed a search. An endless loop needs no long wait this time.
[[nodiscard]] inline ProcessLimits limits_after_death() { return event_limits(std::chrono::milliseconds(400)); }

/// Returns what `search` returns. Rethrows its exceptions. Throws BadInput if the code under test ends the process
/// before the search has begun, and Nondeterminism if it does not do so at the same point again. REQUIRES: `search` is
/// deterministic.
[[nodiscard]] std::string supervised_search(const std::function<std::string()>& search, const ProcessLimits& limits);

}  // namespace orrery::tools
