// The generated contents of a node's /proc, and of the files in /etc that name the node and its peers.
//
// /proc is closed by default: a node reads the kernel's own content only from the few files that are known to be the
// same in every run. The files that programs commonly need are generated, and all others are empty.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

/// `path`: below /proc. `file`: the simulator's descriptor for it. Returns nothing if the kernel is to answer the read,
/// because its content is the same in every run or because the read fails.
[[nodiscard]] std::optional<std::string> proc_content(Kernel& kernel, Thread& reader, std::string_view path, int file);

/// What a program reads in place of the host's file at an absolute path; nothing if it reads the host's.
[[nodiscard]] std::optional<std::string> substitute_content(const Kernel& kernel, const Thread& thread,
                                                            const std::string& path);

}  // namespace orrery::programs
