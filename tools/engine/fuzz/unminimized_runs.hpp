// Saves unminimized runs of a campaign: each failure as soon as it is found, so that a CI job which is killed keeps it,
// and one run for each doubt that a single seed can show.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::tools {

/// REQUIRES: the record has a failure. Returns its ID, after which the files are named.
std::string save_found_failure(const std::filesystem::path& directory, const scenario::Scenario& scenario,
                               const campaign::SeedRecord& record);

/// Removes those files once the report has its own. `ids`: from save_found_failure(); the report knows the earlier
/// ones.
void remove_superseded_failures(const std::filesystem::path& directory, std::set<std::string> ids,
                                const campaign::Report& report);

/// Also names the files in the report.
void save_undecided_runs(const std::filesystem::path& directory, const std::vector<scenario::Scenario>& scenarios,
                         campaign::Report& report);

}  // namespace orrery::tools
