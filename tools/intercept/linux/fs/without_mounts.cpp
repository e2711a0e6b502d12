// The thread itself looks each path up, with O_PATH, so symbolic links, /proc/self and /dev/fd mean exactly what they
// will mean to its call.
#include "tools/intercept/linux/fs/without_mounts.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <expected>
#include <filesystem>
#include <list>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include "sim/language/words.hpp"
#include "tools/intercept/linux/fs/path_calls.hpp"
#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

constexpr std::array<std::string_view, 3> shared_temporary_directories{"/tmp", "/var/tmp", "/dev/shm"};
/// Below the stack pointer: the red zone, and what a handler may borrow.
constexpr std::uint64_t stack_bytes_in_use = 1024;

/// What the thread finds at a path, as /proc shows it: a canonical path, or a name such as `pipe:[7]`. Or an errno.
std::expected<std::string, int> look_up_in_thread(Thread& thread, int directory, const std::string& path, int flags) {
  const auto name_of = [&](int descriptor) {
    return link_target(descriptor == AT_FDCWD ? fmt::format("/proc/{}/cwd", thread.id())
                                              : fmt::format("/proc/{}/fd/{}", thread.id(), descriptor));
  };
  std::string name;
  if (path.empty()) {
    name = name_of(directory);
  } else {
    const std::string text = path + '\0';
    const BorrowedMemory copy(thread.memory(), thread.tracee.registers().rsp - stack_bytes_in_use - text.size(), text);
    const std::int64_t file = thread.tracee.execute(
        {SYS_openat, {static_cast<std::uint64_t>(directory), copy.address(), static_cast<unsigned>(O_PATH | flags)}});
    if (file < 0) return std::unexpected(static_cast<int>(-file));
    name = name_of(static_cast<int>(file));
    thread.tracee.execute({SYS_close, {static_cast<std::uint64_t>(file)}});
  }
  if (name.empty()) return std::unexpected(EBADF);
  return name;
}

/// Devices that store nothing, and the settings of the node's own processes.
bool is_harmless_to_write(const Kernel& kernel, std::string_view path) {
  constexpr std::string_view devices = "/dev/full /dev/null /dev/ptmx /dev/random /dev/tty /dev/urandom /dev/zero";
  if (sim::has_word(devices, path) || is_within(path, "/dev/pts")) return true;
  return std::ranges::any_of(kernel.processes.processes(),
                             [&](const auto& each) { return is_within(path, fmt::format("/proc/{}", each->id)); });
}

/// The errno for adding or removing the last component of the path; 0 if its directory is the node's.
int entry_error(const Kernel& kernel, Thread& thread, const FileOperand& file) {
  std::filesystem::path entry = file.path;
  if (!entry.has_filename()) entry = entry.parent_path();
  const auto parent =
      look_up_in_thread(thread, file.directory, entry.has_parent_path() ? entry.parent_path() : ".", O_DIRECTORY);
  if (!parent) return parent.error();
  if (is_in_own_directory(kernel.sandbox.places(), *parent)) return 0;
  const bool exists = look_up_in_thread(thread, file.directory, entry, O_NOFOLLOW).has_value();
  if (file.effect == FileOperand::Effect::unlinks) return exists ? EROFS : ENOENT;
  return exists ? EEXIST : EROFS;
}

/// 0 if the call may have its effect on the file.
int host_change_error(const Kernel& kernel, Thread& thread, FileOperand file) {
  using enum FileOperand::Effect;
  if (file.effect == reads) return 0;
  if (file.effect == creates || file.effect == unlinks) return entry_error(kernel, thread, file);
  const auto found = look_up_in_thread(thread, file.directory, file.path, file.follows ? 0 : O_NOFOLLOW);
  if (found) {
    const bool is_anonymous = !found->starts_with('/') || found->starts_with("/memfd:");
    const bool is_allowed = is_anonymous || is_in_own_directory(kernel.sandbox.places(), *found) ||
                            (file.effect != changes && is_harmless_to_write(kernel, *found));
    return is_allowed ? 0 : EROFS;
  }
  if (file.effect != opens || found.error() != ENOENT) return found.error();
  const auto link = look_up_in_thread(thread, file.directory, file.path, O_NOFOLLOW);
  if (!link) return entry_error(kernel, thread, file);
  // open() creates the target of a dangling link. A cycle of links would have failed with ELOOP.
  file.path = std::filesystem::path(*link).parent_path() / link_target(*link);
  return host_change_error(kernel, thread, std::move(file));
}

/// The file type that mknod() is asked for; 0 for any other call.
mode_t type_of_new_node(const Thread& thread) {
  if (thread.number() != SYS_mknod && thread.number() != SYS_mknodat) return 0;
  return static_cast<mode_t>(thread.argument(thread.number() == SYS_mknod ? 1 : 2)) & S_IFMT;
}

/// Where the file is in a private directory; empty if it is in none.
std::string private_path_of(const Kernel& kernel, const Thread& thread, const FileOperand& file) {
  if (file.path.empty()) return {};
  const std::string path =
      std::filesystem::path(absolute_path(thread, file.directory, file.path)).lexically_normal().string();
  for (const std::string_view directory : shared_temporary_directories) {
    if (!is_within(path, directory)) continue;
    std::error_code failed;
    const std::filesystem::path top = path.substr(0, path.find('/', directory.size() + 1));
    return exists(symlink_status(top, failed)) ? "" : kernel.sandbox.places().scratch() + path;
  }
  return {};
}

/// The new paths lie below the thread's stack for the duration of the call.
Answer handle_with_paths(Kernel& kernel, Thread& thread, SyscallHandler& handler,
                         const std::vector<FileOperand>& files) {
  const SyscallRequest original = thread.call.request;
  auto& arguments = thread.call.request.arguments;
  std::list<BorrowedMemory> copies;
  std::uint64_t address = thread.tracee.registers().rsp - stack_bytes_in_use;
  for (const FileOperand& file : files) {
    std::string bytes = file.path + '\0';
    if (original.number == SYS_bind || original.number == SYS_connect) {
      bytes.insert(0, bytes_of(sa_family_t{AF_UNIX}));
      arguments[2] = bytes.size();
    }
    address -= bytes.size();
    arguments.at(file.index.value()) = copies.emplace_back(thread.memory(), address, bytes).address();
  }
  Answer answer = handler(kernel, thread);
  if (answer.kind == Answer::Kind::kernel) {
    const std::int64_t result = thread.tracee.execute_without_blocking(thread.call.request);
    answer = would_block(result) ? fails(ENXIO) : returns(result);  // a FIFO whose other end is not open
  }
  thread.call.request = original;
  return answer;
}

}  // namespace

std::string create_private_directories(const Places& places) {
  for (const std::string_view directory : shared_temporary_directories) {
    std::error_code failed;
    const std::string path = places.scratch().append(directory);
    std::filesystem::create_directories(path, failed);
    chmod(path.c_str(), 01777);
  }
  return places.scratch() + "/tmp";
}

bool is_in_own_directory(const Places& places, std::string_view path) {
  return is_within(path, places.home.kept) || is_within(path, places.scratch());
}

Answer handle_without_mounts(Kernel& kernel, Thread& thread, SyscallHandler& handler) {
  if (const mode_t type = type_of_new_node(thread); type == S_IFBLK || type == S_IFCHR) return fails(EPERM);
  std::vector<FileOperand> redirected;
  for (FileOperand& file : file_operands(thread)) {
    if (std::string path = private_path_of(kernel, thread, file); !path.empty()) {
      file.path = std::move(path);
      redirected.push_back(file);
    }
    const int error = host_change_error(kernel, thread, file);
    if (error == EROFS)
      return kernel.refuse(thread, name_of_syscall(thread.number()) + " (on the host's files)", error);
    if (error != 0) return fails(error);
  }
  return redirected.empty() ? handler(kernel, thread) : handle_with_paths(kernel, thread, handler, redirected);
}

}  // namespace orrery::programs
