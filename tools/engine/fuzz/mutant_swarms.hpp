// Chooses the swarm tests in which a mutant is looked for, so that `orrery mutants` and the web page search the same
// scenarios.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "algorithms/process/system.hpp"
#include "sim/scenario/load.hpp"

namespace orrery::tools {

/// The swarm tests among `files`, by system, in the order in which they are tried. Of each directory, these are
/// *-chaos.json and chaos-SYSTEM.json, which test its parts, and then chaos-full.json or else chaos.json.
[[nodiscard]] std::map<std::string, std::vector<std::string>> swarm_files(std::vector<std::string> files,
                                                                          const scenario::ReadFile& read);

/// Whether one of the scenarios has what the mutant needs, and checks the property that it violates.
[[nodiscard]] bool can_detect(std::span<const scenario::Scenario> scenarios, const MutantSpec& mutant);

}  // namespace orrery::tools
