// Stops a run shortly before this machine runs out of something. A program must never see that error: it is no fault of
// the scenario, and what the program makes of it is no verdict.
#pragma once

#include <string>

namespace orrery::programs {

/// Throws tools::BadInput unless the file system of `directory` has a little room left.
void require_host_space(const std::string& directory);
/// Throws tools::BadInput unless the simulator can open a few more descriptors.
void require_host_descriptors();

}  // namespace orrery::programs
