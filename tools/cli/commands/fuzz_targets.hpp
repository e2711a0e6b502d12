// What `orrery fuzz` does with each of its targets. A file that is named is fuzzed as it is. A directory is a whole CI
// job, whose files were not all written for fuzzing, so each gets the role that suits it (sim::CampaignRole).
#pragma once

#include <string>

#include "tools/base/console/console.hpp"
#include "tools/engine/fuzz/fuzz.hpp"

namespace orrery::tools {

/// Loads the request's selection into its `scenarios` and `skipped`. `out` is the campaign's directory, or empty.
/// Throws BadInput.
void load_campaign(FuzzRequest& request, const std::string& out, Console& console);

}  // namespace orrery::tools
