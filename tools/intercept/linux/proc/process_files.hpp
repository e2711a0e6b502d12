// The files in /proc/PID and /proc/PID/task/TID of a node.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <sys/types.h>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

struct ProcessFile {
  pid_t id = 0;           ///< in the node's PID namespace
  bool is_task = false;   ///< it describes one thread, not the whole process
  std::string_view name;  ///< such as "stat" or "fdinfo/3"
  int descriptor = -1;    ///< the simulator's duplicate of the program's
};

/// Returns as proc_content() does. A file that is not modeled is empty.
[[nodiscard]] std::optional<std::string> process_file_content(const Kernel& kernel, const Thread& reader,
                                                              const ProcessFile& file);

}  // namespace orrery::programs
