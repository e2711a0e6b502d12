// With namespaces, the root is a new one that has only the visible paths. Nodes get their PID and network namespaces
// from their Sandbox; a build gets them here.
#include "tools/intercept/linux/sandbox/confinement.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <utility>
#include <vector>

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
#include "tools/intercept/linux/sandbox/kernel_mounts.hpp"
#include "tools/intercept/linux/sandbox/landlock.hpp"
#include "tools/intercept/linux/sandbox/mount_tree.hpp"

namespace orrery::programs {
namespace {

namespace fs = std::filesystem;

constexpr const char* submission_path = "/mnt";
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

void require_confined(bool is_done) {
  if (!is_done) throw tools::BadInput(refusal("cannot sandbox the submission"));
}

/// A scenario can refer to environment variables, so the grading process must not keep the grader's.
void reset_environment(const fs::path& home, const fs::path& temporary) {
  const char* const path = std::getenv("PATH");
  const std::array<std::pair<const char*, std::string>, 5> kept{{{"PATH", path == nullptr ? "/usr/bin:/bin" : path},
                                                                 {"HOME", home},
                                                                 {"LANG", "C.UTF-8"},
                                                                 {"RUSTUP_HOME", rustup_home()},
                                                                 {"TMPDIR", temporary}}};
  clearenv();
  for (const auto& [name, value] : kept) setenv(name, value.c_str(), 1);
}

bool mount_visible_paths(MountTree& tree, const VisiblePaths& rules) {
  return std::ranges::all_of(rules, [&tree](const auto& rule) {
    const auto& [path, visibility] = rule;
    std::error_code failed;
    if (visibility == PathVisibility::hidden)
      return is_directory(path, failed) ? cover_with_tmpfs(tree.at(path).c_str(), 0) : tree.cover(path, "/dev/null");
    if (!is_symlink(path, failed)) return tree.bind(path, path);
    tree.add_link(path, read_symlink(path, failed));
    return true;
  });
}

LandlockRuleset ruleset_for_writing(const fs::path& submission, const fs::path& temporary) {
  LandlockRuleset ruleset;
  for (const char* const path :
       {submission.c_str(), temporary.c_str(), "/dev/full", "/dev/null", "/dev/random", "/dev/urandom", "/dev/zero"})
    ruleset.allow(path, LandlockRuleset::Access::read_write);
  return ruleset;
}

/// Landlock has no exceptions, so a directory with something hidden in it is allowed entry by entry.
void allow_visible_path(LandlockRuleset& ruleset, const VisiblePaths& rules, const fs::path& path) {
  std::error_code failed;
  if (is_symlink(path, failed)) return;
  const auto next = rules.upper_bound(path);
  if (next == rules.end() || !is_within(next->first.native(), path.native()))
    return ruleset.allow(path, LandlockRuleset::Access::read);
  for (const fs::directory_entry& entry : fs::directory_iterator(path, failed))
    if (!rules.contains(entry.path())) allow_visible_path(ruleset, rules, entry.path());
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

Confinement::Kind Confinement::available() {
  if (has_fixed_paths()) return Kind::namespaces;
  return LandlockRuleset::is_available() ? Kind::landlock : Kind::none;
}

Confinement::Confinement(const fs::path& submission, VisiblePaths visible)
    : submission_(fs::canonical(submission)), visible_(std::move(visible)) {}

void Confinement::enter() const {
  const bool has_namespaces = kind_ == Kind::namespaces;
  const fs::path directory = has_namespaces ? submission_path : submission_;
  reset_environment(directory / "build", has_namespaces ? "/tmp" : temporary_);
  if (has_namespaces) enter_namespace();
  if (kind_ == Kind::landlock) enter_landlock();
  fs::current_path(directory);
  drop_capabilities();
}

void Confinement::enter_namespace() const {
  require_confined(unshare_mounts() && make_mounts_private());
  // A clone of its mount, attached last, is writable exactly if the original is.
  const tools::Descriptor own(static_cast<int>(
      syscall(SYS_open_tree, AT_FDCWD, submission_.c_str(), OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | AT_RECURSIVE)));
  require_confined(own && mount("tmpfs", temporary_.c_str(), "tmpfs", MS_NOSUID, "mode=755") == 0);
  MountTree tree(temporary_);
  for (const char* const directory : {"/run", "/tmp", "/var"}) require_confined(add_tmpfs(tree, directory, 01777));
  add_devices(tree);
  tree.add_directory(submission_path);
  require_confined(tree.bind("/proc", "/proc", MountTree::Access::writable) &&  // for /proc/PID/mem of the nodes
                   mount_visible_paths(tree, visible_) && tree.enter() &&
                   syscall(SYS_move_mount, own.number(), "", AT_FDCWD, submission_path, MOVE_MOUNT_F_EMPTY_PATH) == 0);
}

void Confinement::enter_landlock() const {
  LandlockRuleset ruleset = ruleset_for_writing(submission_, temporary_);
  for (const auto& [path, visibility] : visible_)
    if (visibility == PathVisibility::visible) allow_visible_path(ruleset, visible_, path);
  ruleset.allow("/proc", LandlockRuleset::Access::read_write);  // for /proc/PID/mem of the nodes
  require_confined(ruleset.enforce());
}

void Confinement::become_build(const std::string& command, int output) const {
  setsid();
  dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
  dup2(output, STDOUT_FILENO);
  dup2(output, STDERR_FILENO);
  syscall(SYS_close_range, STDERR_FILENO + 1, ~0U, 0);
  // The build must neither write to /proc, nor inspect the grading process, whose memory has the tests.
  if (kind_ == Kind::namespaces) {
    mount_proc(MS_RDONLY);
    make_read_only_except({}, "/proc");  // the host's, if a container allows no new one
  } else if (kind_ == Kind::landlock) {
    LandlockRuleset ruleset = ruleset_for_writing(submission_, temporary_);
    ruleset.allow("/", LandlockRuleset::Access::read);  // the first ruleset still applies
    if (!ruleset.enforce()) _exit(127);
  }
  std::vector<std::string> environment;
  for (char** variable = environ; *variable != nullptr; ++variable) environment.emplace_back(*variable);
  const Invocation shell = Invocation::of_shell(command, std::move(environment));
  // Limits come last: under a sanitizer this process already exceeds them, and could no longer allocate.
  const rlimit memory{memory_to_build, memory_to_build};
  const rlimit file{largest_file, largest_file};
  setrlimit(RLIMIT_DATA, &memory);
  setrlimit(RLIMIT_FSIZE, &file);
  static_cast<void>(shell.exec());
  _exit(127);
}

std::string Confinement::run_build(const std::string& command) const {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) throw tools::BadInput(refusal("cannot start the build"));
  const tools::Descriptor output(ends[0]);
  tools::Descriptor written(ends[1]);
  const pid_t process = fork_into(kind_ == Kind::namespaces ? all_namespaces : 0);
  if (process < 0) throw tools::BadInput(refusal("cannot start the build"));
  if (process == 0) become_build(command, written.number());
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
