// System calls that create, remove and rename directory entries. The power-failure model learns of each change before
// the kernel makes it, and timestamps are updated once it has succeeded.
#include <cerrno>
#include <cstdio>
#include <optional>
#include <string>

#include <fcntl.h>
#include <sys/syscall.h>

#include "tools/intercept/linux/fs/input_logging.hpp"
#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/proc/contents.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

/// The path starts at the node's root, which after chroot() is not the thread's.
Descriptor open_directory_of(const Kernel& kernel, const ResolvedPath& entry) {
  return open_as_seen_by(kernel.sandbox.init_process(), folder_of(entry.path) + "/");
}

void note_entry_changed(Kernel& kernel, const ResolvedPath& entry) {
  const Descriptor directory = open_directory_of(kernel, entry);
  if (directory.is_open()) kernel.disk.status.note_modified(host_status(directory.get()), kernel.clock.wall());
}

/// Call it before the change, while the file still has its name. Null if there is no such file.
FileTimes* times_of_entry(Kernel& kernel, const ResolvedPath& entry) {
  return entry.file.is_open() ? &kernel.disk.status.times(host_status(entry.file.get()), kernel.clock.wall()) : nullptr;
}

/// Sets the simulated owner of a new file. A setgid directory passes on its group.
void give_to_creator(Kernel& kernel, const Thread& thread, const ResolvedPath& entry, const HostStatus& file) {
  const Credentials& creator = thread.credentials;
  FileOwner& owner = kernel.disk.status.owner(file, creator);
  owner = {creator.user.file_system, creator.group.file_system};
  const Descriptor directory = open_directory_of(kernel, entry);
  const struct stat parent =
      kernel.disk.status.seen_by_node(host_status(directory.get()), kernel.clock.wall(), creator);
  if ((parent.st_mode & S_ISGID) == 0) return;
  owner.group = parent.st_gid;
  if (S_ISDIR(file.status.st_mode)) owner.permissions = (file.status.st_mode & ALLPERMS) | S_ISGID;
}

/// Executes a call that fills a vacant entry. `is_link`: with a file that exists already.
Answer create_entry(Kernel& kernel, Thread& thread, const PathArgument& argument, const ResolvedPath& entry,
                    bool is_link) {
  log_lookup(kernel.sandbox.places(), thread, entry.path);
  if (!entry.is_vacant()) return by_kernel();
  const std::string kept = kernel.disk.files.places().kept(entry.path);
  if (!kept.empty()) {
    if (const int error = kernel.disk.faults.write_error(kept, 1)) return fails(error);
    kernel.disk.files.will_create(kept);
  }
  const std::int64_t result = thread.execute();
  if (result < 0) return returns(result);
  note_entry_changed(kernel, entry);
  const ResolvedPath created = resolve(thread, argument);
  const HostStatus file = host_status(created.file.get());
  if (is_link) {
    kernel.disk.status.note_changed(file, kernel.clock.wall());
  } else {
    kernel.disk.status.note_created(file, kernel.clock.wall());
    give_to_creator(kernel, thread, entry, file);
  }
  return returns(result);
}

Answer create_entry(Kernel& kernel, Thread& thread, const PathArgument& argument, bool is_link = false) {
  return create_entry(kernel, thread, argument, resolve(thread, argument), is_link);
}

Answer open_for_writing(Kernel& kernel, Thread& thread, const PathArgument& argument, int flags) {
  const ResolvedPath entry = resolve(thread, argument);
  const std::string kept = kernel.disk.files.places().kept(entry.path);
  if (!entry.file.is_open()) {
    if ((flags & O_CREAT) == 0) return by_kernel();
    const Answer answer = create_entry(kernel, thread, argument, entry, false);
    kernel.disk.files.open_reader(kept);
    return answer;
  }
  const HostStatus file = host_status(entry.file.get());
  if (!S_ISREG(file.status.st_mode) || (flags & (O_CREAT | O_EXCL)) == (O_CREAT | O_EXCL)) return by_kernel();
  kernel.disk.files.open_reader(kept);
  return (flags & O_TRUNC) != 0 ? kernel.file_calls.resize(kernel, thread, file, kept, 0) : by_kernel();
}

}  // namespace

/// open, openat and creat.
Answer sys_open(Kernel& kernel, Thread& thread) {
  const bool is_at = thread.number() == SYS_openat;
  const int flags = thread.number() == SYS_creat ? O_WRONLY | O_CREAT | O_TRUNC : thread.int_argument(is_at ? 2 : 1);
  const PathArgument argument = path_argument(thread, 0, is_at, (flags & O_NOFOLLOW) == 0);
  if ((flags & (O_PATH | O_DIRECTORY)) != 0) return by_kernel();
  if ((flags & O_ACCMODE) == O_RDONLY) {
    const std::string path = thread.memory().text(argument.path);
    if (const std::optional<std::string> content = substitute_content(kernel, thread, path))
      return returns(FileRegistry::install_copy(thread, path.substr(path.rfind('/') + 1), *content, flags));
  }
  return (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) == O_RDONLY ? by_kernel()
                                                               : open_for_writing(kernel, thread, argument, flags);
}

/// Supported only in a container image, where root and an ordinary user get the same result.
Answer sys_chroot(Kernel& kernel, Thread& thread) {
  if (!kernel.sandbox.places().image) return kernel.unsupported(thread, "chroot", ENOSYS);
  if (!thread.credentials.is_privileged()) return fails(EPERM);
  thread.process->has_changed_root = true;
  return by_kernel();
}

/// mkdir, mknod and their *at() forms.
Answer sys_make_node(Kernel& kernel, Thread& thread) {
  const bool is_at = thread.number() == SYS_mkdirat || thread.number() == SYS_mknodat;
  return create_entry(kernel, thread, path_argument(thread, 0, is_at, false));
}

/// symlink and symlinkat.
Answer sys_symlink(Kernel& kernel, Thread& thread) {
  return create_entry(kernel, thread, path_argument(thread, 1, thread.number() == SYS_symlinkat, false));
}

/// link and linkat.
Answer sys_link(Kernel& kernel, Thread& thread) {
  const bool is_at = thread.number() == SYS_linkat;
  return create_entry(kernel, thread, path_argument(thread, is_at ? 2 : 1, is_at, false), true);
}

/// unlink, unlinkat and rmdir.
Answer sys_unlink(Kernel& kernel, Thread& thread) {
  const ResolvedPath entry = resolve(thread, path_argument(thread, 0, thread.number() == SYS_unlinkat, false));
  kernel.file_calls.forget_paths();
  FileTimes* const times = times_of_entry(kernel, entry);
  if (times == nullptr) return by_kernel();
  if (const std::string kept = kernel.disk.files.places().kept(entry.path); !kept.empty()) {
    if (const int error = kernel.disk.faults.write_error(kept, 0)) return fails(error);
    kernel.disk.files.will_remove(kept);
  }
  const std::int64_t result = thread.execute();
  if (result != 0) return returns(result);
  times->changed = to_timespec(kernel.clock.wall());
  note_entry_changed(kernel, entry);
  return returns(0);
}

/// rename, renameat and renameat2.
Answer sys_rename(Kernel& kernel, Thread& thread) {
  const bool is_at = thread.number() != SYS_rename;
  const int flags = thread.number() == SYS_renameat2 ? thread.int_argument(4) : 0;
  if ((flags & RENAME_WHITEOUT) != 0) return fails(EINVAL);
  const ResolvedPath from = resolve(thread, path_argument(thread, 0, is_at, false));
  const ResolvedPath to = resolve(thread, path_argument(thread, is_at ? 2 : 1, is_at, false));
  log_lookup(kernel.sandbox.places(), thread, to.path);
  kernel.file_calls.forget_paths();
  FileTimes* const times = times_of_entry(kernel, from);
  if (times == nullptr) return by_kernel();
  FileSystem& files = kernel.disk.files;
  const std::string kept_from = files.places().kept(from.path);
  const std::string kept_to = files.places().kept(to.path);
  if (!kept_from.empty() && !kept_to.empty()) {
    if (const int error = kernel.disk.faults.write_error(kept_to, 0)) return fails(error);
    if ((flags & RENAME_EXCHANGE) != 0)
      files.will_exchange(kept_from, kept_to);
    else
      files.will_rename(kept_from, kept_to);
  }
  const std::int64_t result = thread.execute();
  if (result != 0) return returns(result);
  times->changed = to_timespec(kernel.clock.wall());
  note_entry_changed(kernel, from);
  note_entry_changed(kernel, to);
  return returns(0);
}

}  // namespace orrery::programs
