// What every sandbox is made of: Linux namespaces, mounts, and a shell. A node (sandbox.hpp) and a lab submission
// (confinement.hpp) differ only in which of these they ask for. Functions that return false leave the reason in errno.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <sched.h>
#include <sys/types.h>

namespace orrery::programs {

/// Processes, mounts, network and IPC. When the first process of a PID namespace ends, the kernel kills the others.
inline constexpr int all_namespaces = CLONE_NEWPID | CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWIPC;

struct UserIds {
  uid_t user = 0;
  gid_t group = 0;
};

/// Like fork(), but into new namespaces. The child dies with this process. With CLONE_NEWUSER it has the IDs `inside`,
/// by default the same as outside.
[[nodiscard]] pid_t fork_into(int namespaces, const std::optional<UserIds>& inside = std::nullopt);
/// Moves this process into a new mount namespace, and into a new user namespace if it lacks the right to do so.
[[nodiscard]] bool unshare_mounts();

/// From now on, mounts of this namespace reach no other.
[[nodiscard]] bool make_mounts_private();
/// Makes every mount at and below `top` read-only, except those at `writable`.
bool make_read_only_except(const std::vector<std::string>& writable, const std::string& top = "/");
/// Only the mount at `path`, not those below it.
bool make_writable(const std::string& path);
/// Mounts a /proc that shows this PID namespace.
void mount_proc(unsigned long flags = 0);
/// Hides a directory under an empty one. A directory that does not exist counts as hidden.
[[nodiscard]] bool cover_with_tmpfs(const char* path, unsigned long flags);

/// The arguments of a program. They are built ahead, because memory limits and the system-call filter come before
/// exec().
class Invocation {
 public:
  Invocation(const std::vector<std::string>& arguments, std::vector<std::string> environment);
  Invocation(const Invocation&) = delete;
  Invocation& operator=(const Invocation&) = delete;

  /// Runs `sh -c line`.
  [[nodiscard]] static Invocation of_shell(const std::string& line, std::vector<std::string> environment);

  /// Replaces this process with the program, which is looked up in the PATH of its own environment. Returns an errno if
  /// that fails. Allocates nothing.
  [[nodiscard]] int exec() const;

 private:
  Invocation(std::string program, std::vector<std::string> arguments, std::vector<std::string> environment);

  std::string program_;
  std::vector<std::string> arguments_;
  std::vector<std::string> environment_;
  std::vector<char*> argument_pointers_;
  std::vector<char*> environment_pointers_;
};

}  // namespace orrery::programs
