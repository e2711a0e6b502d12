// Resolves the descriptors and paths in a program's system calls. A node has its own mounts, so paths are looked up
// from the root of the calling thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include <fcntl.h>

#include "tools/intercept/linux/fs/file_status.hpp"
#include "tools/intercept/linux/io/descriptor.hpp"
#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

/// A file as a system call names it.
struct PathArgument {
  int directory = AT_FDCWD;  ///< a descriptor of the program
  std::uint64_t path = 0;    ///< an address; if it is 0 or the path is empty, `directory` itself is meant
  bool follows = true;       ///< a symbolic link in the last component
};

/// The path in argument `index`. `is_at`: that argument is a directory, and the path follows it, as in openat().
[[nodiscard]] PathArgument path_argument(const Thread& thread, std::size_t index, bool is_at, bool follows);

/// From the thread's root directory, which chroot() may have moved below the node's.
[[nodiscard]] std::string absolute_path(const Thread& thread, int directory, const std::string& path);

/// A directory entry, which need not exist. Its descriptors are the simulator's, opened with O_PATH.
struct ResolvedPath {
  std::string path{};  ///< absolute, in the node; empty if the lookup failed
  Descriptor file{};   ///< not open if there is no such entry

  [[nodiscard]] bool is_vacant() const { return !path.empty() && !file.is_open(); }
};

/// Fails for paths through /proc/self and the links in /proc/PID/fd.
[[nodiscard]] ResolvedPath resolve(const Thread& thread, const PathArgument& argument);
/// Opens with O_PATH what a path means to the thread.
[[nodiscard]] Descriptor open_as_seen_by(const Thread& thread, const std::string& path);
/// Likewise for an absolute path, and any process of the host.
[[nodiscard]] Descriptor open_as_seen_by(pid_t process, const std::string& path);
/// The path in the node of a file that the simulator has open; empty if it has none, or has been unlinked.
[[nodiscard]] std::string path_in_node(int descriptor);

/// Of a file that the simulator has open. The result is valid while `descriptor` is.
[[nodiscard]] HostStatus host_status(int descriptor);
/// Wraps what the kernel has reported about an argument. The result is valid during the thread's call.
[[nodiscard]] HostStatus host_status(const Thread& thread, const PathArgument& argument, const struct stat& status);
/// Executes stat() in the thread, which works for every path. Nothing if it fails.
[[nodiscard]] std::optional<HostStatus> stat_in_thread(Thread& thread, const PathArgument& argument);

}  // namespace orrery::programs
