// The host's /proc gives the path of each descriptor as its process sees it, and the root directory of that process.
#include "tools/intercept/linux/fs/seen_paths.hpp"

#include <cerrno>
#include <utility>

#include <fmt/format.h>
#include <linux/openat2.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

std::string descriptor_link(const Thread& thread, int descriptor) {
  return descriptor == AT_FDCWD ? fmt::format("/proc/{}/cwd", thread.id())
                                : fmt::format("/proc/{}/fd/{}", thread.id(), descriptor);
}

Descriptor open_root(pid_t process) {
  return Descriptor(open(fmt::format("/proc/{}/root", process).c_str(), O_PATH | O_CLOEXEC));
}

Descriptor open_from(const Descriptor& root, const std::string& path, int flags) {
  const open_how how{static_cast<unsigned>(O_PATH | O_CLOEXEC | flags), 0, RESOLVE_IN_ROOT};
  // The kernel gives up if anything on the host is renamed or mounted meanwhile.
  long file = -1;
  while ((file = syscall(SYS_openat2, root.get(), path.c_str(), &how, sizeof how)) < 0 && errno == EAGAIN) {
  }
  return Descriptor(static_cast<int>(file));
}

ResolvedPath resolved(Descriptor file) { return {path_in_node(file.get()), std::move(file)}; }

}  // namespace

std::string absolute_path(const Thread& thread, int directory, const std::string& path) {
  if (path.starts_with('/')) return path;
  std::string base = link_target(descriptor_link(thread, directory));
  if (thread.process->has_changed_root)
    if (const std::string root = link_target(fmt::format("/proc/{}/root", thread.id())); is_within(base, root))
      base.erase(0, root.size());
  return base + "/" + path;
}

PathArgument path_argument(const Thread& thread, std::size_t index, bool is_at, bool follows) {
  return {is_at ? thread.int_argument(index) : AT_FDCWD, thread.argument(is_at ? index + 1 : index), follows};
}

std::string path_in_node(int descriptor) {
  std::string path = link_target(fmt::format("/proc/self/fd/{}", descriptor));
  if (!path.starts_with('/') || path.ends_with(" (deleted)")) path.clear();
  return path;
}

Descriptor open_as_seen_by(const Thread& thread, const std::string& path) {
  return open_as_seen_by(thread.id(), absolute_path(thread, AT_FDCWD, path));
}

Descriptor open_as_seen_by(pid_t process, const std::string& path) { return open_from(open_root(process), path, 0); }

ResolvedPath resolve(const Thread& thread, const PathArgument& argument) {
  std::string path = argument.path == 0 ? std::string() : thread.memory().text(argument.path);
  if (path.empty())
    return resolved(Descriptor(open(descriptor_link(thread, argument.directory).c_str(), O_PATH | O_CLOEXEC)));
  path = absolute_path(thread, argument.directory, path);
  while (path.size() > 1 && path.ends_with('/')) path.pop_back();
  const Descriptor root = open_root(thread.id());
  if (Descriptor file = open_from(root, path, argument.follows ? 0 : O_NOFOLLOW); file.is_open())
    return resolved(std::move(file));
  if (errno != ENOENT || (argument.follows && open_from(root, path, O_NOFOLLOW).is_open())) return {};
  const std::size_t slash = path.rfind('/');
  const Descriptor directory = open_from(root, path.substr(0, slash + 1), O_DIRECTORY);
  if (!directory.is_open()) return {};
  const std::string parent = path_in_node(directory.get());
  return {(parent == "/" ? "" : parent) + path.substr(slash)};
}

HostStatus host_status(int descriptor) {
  HostStatus file{.path = [descriptor] { return path_in_node(descriptor); }};
  fstat(descriptor, &file.status);
  return file;
}

HostStatus host_status(const Thread& thread, const PathArgument& argument, const struct stat& status) {
  return {status, [&thread, argument] { return resolve(thread, argument).path; }};
}

std::optional<HostStatus> stat_in_thread(Thread& thread, const PathArgument& argument) {
  constexpr std::uint64_t red_zone = 128;  // below the stack pointer; the path may lie in it
  const std::uint64_t at = thread.tracee.registers().rsp - red_zone - sizeof(struct stat);
  const BorrowedMemory buffer(thread.memory(), at, std::string(sizeof(struct stat), '\0'));
  const auto directory = static_cast<std::uint64_t>(argument.directory);
  const std::uint64_t flags = AT_EMPTY_PATH | (argument.follows ? 0U : AT_SYMLINK_NOFOLLOW);
  const SyscallRequest request = argument.path == 0
                                     ? SyscallRequest{SYS_fstat, {directory, at}}
                                     : SyscallRequest{SYS_newfstatat, {directory, argument.path, at, flags}};
  const auto status = thread.tracee.execute(request) == 0 ? thread.memory().get<struct stat>(at) : std::nullopt;
  return status ? std::optional(host_status(thread, argument, *status)) : std::nullopt;
}

}  // namespace orrery::programs
