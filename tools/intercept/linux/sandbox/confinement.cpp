// Confinement is a mount namespace, inside a user namespace if the caller is not root. Nodes get their PID and network
// namespaces from their Sandbox; a build gets them here.
#include "tools/intercept/linux/sandbox/confinement.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <cstring>

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/capability.h>
#include <poll.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"
#include "tools/intercept/linux/sandbox/isolation.hpp"

namespace orrery::programs {
namespace {

namespace fs = std::filesystem;

constexpr const char* submission_path = "/mnt";
/// /run holds the host's sockets. /var is covered whole, because a node's overlay on it would not show mounts below it.
constexpr std::array scratch{"/tmp", "/dev/shm", "/run", "/var"};
constexpr std::chrono::minutes time_to_build{10};
constexpr rlim_t memory_to_build = rlim_t{4} << 30U;
constexpr rlim_t largest_file = rlim_t{1} << 30U;
constexpr std::size_t build_output_bytes_max = 4000;

std::string refusal(const char* what) { return fmt::format("{}: {}", what, std::strerror(errno)); }

/// This process keeps its capabilities. A program that it starts has at most CAP_DAC_OVERRIDE, to write the
/// submission's files whoever owns them.
void drop_capabilities() {
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  for (int capability = 0; prctl(PR_CAPBSET_READ, capability, 0, 0, 0) >= 0; ++capability)
    if (capability != CAP_DAC_OVERRIDE) prctl(PR_CAPBSET_DROP, capability, 0, 0, 0);
}

std::vector<std::string> environment_of_build() {
  const auto own = [](const char* name, const std::string& otherwise) {
    const char* const value = std::getenv(name);
    return value == nullptr ? otherwise : std::string(value);
  };
  return {"PATH=" + own("PATH", "/usr/bin:/bin"), "HOME=" + (fs::current_path() / "build").string(), "LANG=C.UTF-8",
          "RUSTUP_HOME=" + own("RUSTUP_HOME", own("HOME", "") + "/.rustup")};
}

[[noreturn]] void become_build(const std::string& command, int output, bool is_confined) {
  setsid();
  dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
  dup2(output, STDOUT_FILENO);
  dup2(output, STDERR_FILENO);
  syscall(SYS_close_range, STDERR_FILENO + 1, ~0U, 0);
  if (is_confined) mount_proc(MS_RDONLY);
  const Invocation shell = Invocation::of_shell(command, environment_of_build());
  // Limits come last: under a sanitizer this process already exceeds them, and could no longer allocate.
  const rlimit memory{memory_to_build, memory_to_build};
  const rlimit file{largest_file, largest_file};
  setrlimit(RLIMIT_DATA, &memory);
  setrlimit(RLIMIT_FSIZE, &file);
  static_cast<void>(shell.exec());
  _exit(127);
}

/// Keeps the start of the output. Returns whether the pipe was closed before the time limit.
bool read_to_end(int pipe, std::string& printed) {
  const auto end = std::chrono::steady_clock::now() + time_to_build;
  std::array<char, 4096> part{};
  while (std::chrono::steady_clock::now() < end) {
    pollfd asked{pipe, POLLIN, 0};
    if (poll(&asked, 1, 1000) <= 0) continue;
    const ssize_t got = read(pipe, part.data(), part.size());
    if (got == 0) return true;
    if (got > 0)
      printed.append(part.data(), std::min(static_cast<std::size_t>(got), build_output_bytes_max - printed.size()));
  }
  return false;
}

}  // namespace

std::string confine(const fs::path& submission, const std::vector<fs::path>& hidden) {
  std::vector<fs::path> covered;
  covered.reserve(hidden.size());
  for (const fs::path& directory : hidden) covered.push_back(fs::canonical(directory));
  if (!unshare_mounts()) return refusal("cannot create a mount namespace");
  if (!make_mounts_private()) return refusal("cannot make the mounts private");
  // The submission may lie in a directory that gets covered, so its mount is cloned first.
  const tools::Descriptor own(static_cast<int>(
      syscall(SYS_open_tree, AT_FDCWD, submission.c_str(), OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | AT_RECURSIVE)));
  if (!own || !fs::is_directory(submission_path)) return refusal("cannot mount the submission at /mnt");
  // A failure from here on would leave a partial sandbox, so it is fatal.
  bool is_complete = make_read_only_except({"/proc"});  // for /proc/PID/mem of the nodes
  for (const fs::path& directory : covered) is_complete = is_complete && cover_with_tmpfs(directory.c_str(), MS_RDONLY);
  for (const char* directory : scratch) is_complete = is_complete && cover_with_tmpfs(directory, 0);
  if (!is_complete ||
      syscall(SYS_move_mount, own.number(), "", AT_FDCWD, submission_path, MOVE_MOUNT_F_EMPTY_PATH) != 0 ||
      chdir(submission_path) != 0)
    throw tools::BadInput(refusal("cannot sandbox the submission"));
  unsetenv("TMPDIR");
  drop_capabilities();
  return {};
}

std::string run_build(const std::string& command, bool is_confined) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) throw tools::BadInput(refusal("cannot start the build"));
  const tools::Descriptor output(ends[0]);
  tools::Descriptor written(ends[1]);
  const pid_t process = fork_into(is_confined ? all_namespaces : 0);
  if (process < 0) throw tools::BadInput(refusal("cannot start the build"));
  if (process == 0) become_build(command, written.number(), is_confined);
  static_cast<void>(written.close());
  std::string printed;
  const bool is_in_time = read_to_end(output.number(), printed);
  int status = 0;
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(is_in_time ? 10 : 0);
  while (waitpid(process, &status, WNOHANG) == 0) {  // it may have closed its output and still be running
    if (std::chrono::steady_clock::now() >= end) kill(-process, SIGKILL);
    poll(nullptr, 0, 2);
  }
  kill(-process, SIGKILL);
  if (!is_in_time) return fmt::format("`{}` took longer than {} minutes", command, time_to_build.count());
  if (WIFEXITED(status) && WEXITSTATUS(status) == 0) return {};
  return fmt::format("`{}` failed\n{}", command, printed);
}

}  // namespace orrery::programs
