// The scenarios in which `orrery recheck` looks for a saved failure. Each of them expects to pass.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "tools/engine/replay/origin.hpp"

namespace orrery::tools {

/// Drops an expected violation. Other expectations stay, because missing one can be the failure.
[[nodiscard]] scenario::Scenario expecting_pass(const scenario::Scenario& scenario);

/// The saved scenario with random choices from the seed, and with its faults earlier and later. All faults move
/// together, and the time for recovery never shrinks, so a correct program passes these as it passes the saved one.
[[nodiscard]] std::vector<scenario::Scenario> timing_variations(const scenario::Scenario& saved);

/// `saved` with each setting that differs between two versions of the original's "system". The others stay as the
/// shrinker left them. Throws scenario::BadScenario if they do not fit, as when a step names a node that is gone.
[[nodiscard]] scenario::Scenario with_changed_settings(const scenario::Scenario& saved, const trace::Json& earlier,
                                                       const trace::Json& now);

/// The original as its file is now, or else the manifest's copy, with the mutants of `saved` and the settings `set`.
/// Empty if there is neither. Milder faults would hide the bug, so if they have changed, a second version has those of
/// the copy. Throws BadInput and scenario::BadScenario.
[[nodiscard]] std::vector<scenario::Scenario> load_originals(const scenario::Scenario& saved,
                                                             const OriginalScenario& original,
                                                             const std::vector<std::string>& set,
                                                             const TargetLoader& load, std::set<std::string>& warnings);

}  // namespace orrery::tools
