// The versions of the binaries in a run. A saved run records them, because other versions give a different run.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/load.hpp"

namespace orrery::tools {

/// The programs and files that the plan's command lines name, each as `NAME: VERSION`. Known servers report their
/// version, and anything else gets a digest of its bytes. Container images are listed as `image NAME: DIGEST`. Empty if
/// the plan runs no unmodified binaries.
[[nodiscard]] std::vector<std::string> program_versions(const sim::Plan& plan);

/// A message if the versions in `origin.programs` differ from the installed ones; otherwise empty.
[[nodiscard]] std::string other_versions(const scenario::Scenario& scenario);

}  // namespace orrery::tools
