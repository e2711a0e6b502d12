// Adds the host's files that a node uses to tools::input_log(). These functions do nothing unless that log is kept.
// Each `seen` is an absolute path in the node.
#pragma once

#include <string>

#include "tools/intercept/linux/fs/folders.hpp"
#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

void log_lookup(const Places& places, const Thread& thread, const std::string& seen);
void log_listing(const Places& places, const std::string& seen);
/// Logs what the kernel opens by itself to execute the file: a script's interpreter, and the dynamic loader.
void log_interpreters(const Places& places, const Thread& thread, std::string seen);
/// For a file of the host that the simulator reads on behalf of a node.
void log_host_file(const std::string& path);

}  // namespace orrery::programs
