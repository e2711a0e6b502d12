// Slow preparation of a node's directory, such as `initdb`, which all runs of one orrery command share. The command
// runs alone in a simulated machine, with a fixed seed and clock. Its result is therefore the same whichever run needs
// it first, and every run starts from a copy.
#pragma once

#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

/// Creates the cache, so that the processes that are forked from now on share it. It is removed when this process ends,
/// because a later command may see other source files.
void open_preparation_cache(bool has_images);

/// Copies the prepared files into the node's directory `home`, after preparing them if no run has done so yet. Throws
/// tools::BadInput if the command fails.
void copy_prepared_files(const Config& config, NodeId node, const std::string& home);

}  // namespace orrery::programs
