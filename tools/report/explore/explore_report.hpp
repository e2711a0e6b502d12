// The result of model checking, with the bounds that it applies to, as text, as JSON and as a diagram.
#pragma once

#include <string>

#include "tools/base/console/console.hpp"
#include "tools/engine/explore/model_check.hpp"

namespace orrery::tools {

/// `120,000 states, depth 14, 31,000 queued; about 900,000 in total`.
[[nodiscard]] std::string progress_text(const SearchCounts& counts, explore::Order order);
void write_model_check(Console& console, const ModelCheck& result);
/// Notes on the seeds that `--at rare` could not search from.
void write_failing_seeds(Console& console, const ModelCheck& result);
/// `orrery.explore/1`.
[[nodiscard]] Json model_check_json(const ModelCheck& result);

/// Beside the file of the counterexample.
[[nodiscard]] std::string diagram_path(const ModelCheck& result);
/// Draws only the steps that the search found, not the run up to its starting point. REQUIRES: there is a
/// counterexample, which is of this system.
void draw_counterexample(const ModelCheck& result, const System& system);

}  // namespace orrery::tools
