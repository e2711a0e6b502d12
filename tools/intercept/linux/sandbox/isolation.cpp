// Raw system calls are used where glibc has no wrapper, or one that needs a new stack.
#include "tools/intercept/linux/sandbox/isolation.hpp"

#include <cerrno>
#include <csignal>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace orrery::programs {
namespace {

void write_text(const char* path, const std::string& text) {
  const int file = open(path, O_WRONLY | O_CLOEXEC);
  if (file < 0) return;
  static_cast<void>(!::write(file, text.data(), text.size()));
  close(file);
}

/// Must be read before entering a user namespace, where the IDs are unmapped at first.
struct OwnIds {
  uid_t user = geteuid();
  gid_t group = getegid();

  void map_to(const std::optional<UserIds>& inside) const {
    write_text("/proc/self/setgroups", "deny");
    write_text("/proc/self/uid_map", fmt::format("{} {} 1", inside ? inside->user : user, user));
    write_text("/proc/self/gid_map", fmt::format("{} {} 1", inside ? inside->group : group, group));
  }
};

bool set_read_only(const std::string& path, bool read_only, unsigned flags) {
  mount_attr change{};
  (read_only ? change.attr_set : change.attr_clr) = MOUNT_ATTR_RDONLY;
  return syscall(SYS_mount_setattr, AT_FDCWD, path.c_str(), flags, &change, sizeof change) == 0;
}

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

}  // namespace

pid_t fork_into(int namespaces, const std::optional<UserIds>& inside) {
  const OwnIds ids;
  const auto process = static_cast<pid_t>(syscall(SYS_clone, namespaces | SIGCHLD, nullptr, nullptr, nullptr, nullptr));
  if (process != 0) return process;
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if ((namespaces & CLONE_NEWUSER) != 0) ids.map_to(inside);
  return 0;
}

bool unshare_mounts() {
  if (unshare(CLONE_NEWNS) == 0) return true;
  const OwnIds ids;
  if (unshare(CLONE_NEWUSER | CLONE_NEWNS) != 0) return false;
  ids.map_to(std::nullopt);
  return true;
}

bool make_mounts_private() { return mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0; }

bool make_read_only_except(const std::vector<std::string>& writable, const std::string& top) {
  bool done = set_read_only(top, true, AT_RECURSIVE);
  for (const std::string& path : writable) done = make_writable(path) && done;
  return done;
}

bool make_writable(const std::string& path) { return set_read_only(path, false, 0); }

void mount_proc(unsigned long flags) {
  mount("proc", "/proc", "proc", flags | MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr);
}

bool cover_with_tmpfs(const char* path, unsigned long flags) {
  return mount("none", path, "tmpfs", flags | MS_NOSUID | MS_NODEV, "size=1g,nr_inodes=100k") == 0 || errno == ENOENT;
}

Invocation::Invocation(std::string program, std::vector<std::string> arguments, std::vector<std::string> environment)
    : program_(std::move(program)),
      arguments_(std::move(arguments)),
      environment_(std::move(environment)),
      argument_pointers_(pointers_to(arguments_)),
      environment_pointers_(pointers_to(environment_)) {}

Invocation::Invocation(const std::vector<std::string>& arguments, std::vector<std::string> environment)
    : Invocation(arguments.front(), arguments, std::move(environment)) {}

Invocation Invocation::of_shell(const std::string& line, std::vector<std::string> environment) {
  return {"/bin/sh", {"sh", "-c", line}, std::move(environment)};
}

int Invocation::exec() const {
  environ = const_cast<char**>(environment_pointers_.data());
  execvp(program_.c_str(), argument_pointers_.data());
  return errno;
}

}  // namespace orrery::programs
