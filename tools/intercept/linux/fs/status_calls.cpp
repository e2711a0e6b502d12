// System calls that report or set the metadata of a file. The kernel executes most of them, so that errors
// are right, and the simulator then replaces whatever would reveal the host.
#include <algorithm>
#include <array>
#include <chrono>
#include <climits>
#include <string>

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>
#include <utime.h>

#include "tools/intercept/linux/fs/host_owners.hpp"
#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/io/runtime_buffers.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

bool follows_links(std::uint64_t at_flags) { return (at_flags & AT_SYMLINK_NOFOLLOW) == 0; }

/// The fields that FileStatus needs.
struct stat from_statx(const struct statx& extended) {
  struct stat status {};
  status.st_dev = makedev(extended.stx_dev_major, extended.stx_dev_minor);
  status.st_ino = extended.stx_ino;
  status.st_mode = extended.stx_mode;
  status.st_uid = extended.stx_uid;
  status.st_gid = extended.stx_gid;
  status.st_nlink = extended.stx_nlink;
  status.st_size = static_cast<off_t>(extended.stx_size);
  status.st_blksize = extended.stx_blksize;
  status.st_blocks = static_cast<blkcnt_t>(extended.stx_blocks);
  return status;
}

/// Fields that only some kernels or file systems fill in stay 0.
struct statx to_statx(const struct statx& host, const struct stat& status, const FileTimes& times) {
  const auto timestamp = [](const timespec& time) {
    return statx_timestamp{time.tv_sec, static_cast<std::uint32_t>(time.tv_nsec), 0};
  };
  struct statx extended {};
  extended.stx_mask = STATX_BASIC_STATS | STATX_BTIME | STATX_MNT_ID;
  extended.stx_blksize = static_cast<std::uint32_t>(status.st_blksize);
  extended.stx_attributes = host.stx_attributes & STATX_ATTR_MOUNT_ROOT;
  extended.stx_attributes_mask = STATX_ATTR_MOUNT_ROOT;
  extended.stx_nlink = static_cast<std::uint32_t>(status.st_nlink);
  extended.stx_uid = status.st_uid;
  extended.stx_gid = status.st_gid;
  extended.stx_mode = static_cast<std::uint16_t>(status.st_mode);
  extended.stx_ino = status.st_ino;
  extended.stx_size = static_cast<std::uint64_t>(status.st_size);
  extended.stx_blocks = static_cast<std::uint64_t>(status.st_blocks);
  extended.stx_atime = timestamp(times.accessed);
  extended.stx_btime = timestamp(times.born);
  extended.stx_ctime = timestamp(times.changed);
  extended.stx_mtime = timestamp(status.st_mtim);
  extended.stx_rdev_major = host.stx_rdev_major;
  extended.stx_rdev_minor = host.stx_rdev_minor;
  extended.stx_dev_major = major(status.st_dev);
  extended.stx_dev_minor = minor(status.st_dev);
  extended.stx_mnt_id = status.st_dev;
  return extended;
}

/// An empty file system. `disk_size`: 0 if the scenario sets none.
struct statfs simulated_statfs(const struct statfs& host, bool is_own_disk, std::uint64_t disk_size) {
  constexpr std::uint64_t default_disk_size = std::uint64_t{256} << 30U;
  constexpr std::uint64_t tmpfs_size = std::uint64_t{2} << 30U;
  constexpr std::uint64_t inode_count = 1 << 24;
  constexpr long flags_are_valid = 0x20;  // ST_VALID
  struct statfs system {};
  system.f_type = host.f_type;
  system.f_bsize = system.f_frsize = disk_block_size;
  system.f_namelen = NAME_MAX;
  system.f_flags = flags_are_valid | (host.f_flags & ST_RDONLY);
  if (host.f_blocks == 0 && !is_own_disk) return system;  // proc, pipefs and the like
  std::uint64_t size = tmpfs_size;
  if (is_own_disk || host.f_type != TMPFS_MAGIC) {
    system.f_type = EXT4_SUPER_MAGIC;
    size = is_own_disk && disk_size != 0 ? disk_size : default_disk_size;
  }
  system.f_blocks = system.f_bfree = system.f_bavail = size / disk_block_size;
  system.f_files = system.f_ffree = inode_count;
  return system;
}

/// The access and modification times that a call of the utime() family asks for.
std::array<timespec, 2> requested_times(const Thread& thread, std::uint64_t at) {
  const Memory& memory = thread.memory();
  if (thread.number() == SYS_utimensat) {
    if (const auto times = memory.get<std::array<timespec, 2>>(at)) return *times;
  } else if (thread.number() == SYS_utime) {
    if (const auto times = memory.get<utimbuf>(at)) return {{{times->actime, 0}, {times->modtime, 0}}};
  } else if (const auto times = memory.get<std::array<timeval, 2>>(at)) {
    const auto [accessed, modified] = *times;
    return {{{accessed.tv_sec, accessed.tv_usec * 1000}, {modified.tv_sec, modified.tv_usec * 1000}}};
  }
  return {{{0, UTIME_NOW}, {0, UTIME_NOW}}};
}

/// Executes a call that changes metadata. Returns the file's times, with the new ctime, if the call succeeded.
FileTimes* change_metadata(Kernel& kernel, Thread& thread, const PathArgument& target, std::int64_t& result) {
  const std::optional<HostStatus> file = stat_in_thread(thread, target);  // before overlayfs copies it up
  FileTimes* const times = file ? &kernel.disk.status.times(*file, kernel.clock.wall()) : nullptr;
  result = thread.execute();
  if (result != 0 || times == nullptr) return nullptr;
  times->changed = to_timespec(kernel.clock.wall());
  return times;
}

Answer set_attribute(Kernel& kernel, Thread& thread, const PathArgument& target) {
  std::int64_t result = 0;
  change_metadata(kernel, thread, target, result);
  return returns(result);
}

/// The host's file stays as it is, which also spares overlayfs from copying it up.
Answer change_simulated_owner(Kernel& kernel, Thread& thread, const PathArgument& target, std::size_t user_index) {
  const std::optional<HostStatus> file = stat_in_thread(thread, target);
  const Place* const place = file ? kernel.sandbox.places().place_of(file->path()) : nullptr;
  if (!file) {
    SyscallRequest probe = thread.call.request;  // for the right errno
    probe.arguments.at(user_index) = probe.arguments.at(user_index + 1) = IdSet::unchanged;
    return returns(thread.tracee.execute(probe));
  }
  if (place != nullptr && place->is_read_only) return fails(EROFS);
  const Credentials& own = thread.credentials;
  FileOwner& owner = kernel.disk.status.owner(*file, own);
  const auto or_else = [&](std::size_t index, std::uint32_t old) {
    const auto id = static_cast<std::uint32_t>(thread.argument(index));
    return id == IdSet::unchanged ? old : id;
  };
  const uid_t user = or_else(user_index, owner.user);
  const gid_t group = or_else(user_index + 1, owner.group);
  const bool is_owners_right =
      owner.user == own.user.file_system && user == owner.user && (group == owner.group || own.is_in_group(group));
  if (!own.is_privileged() && !is_owners_right) return fails(EPERM);
  owner.user = user;
  owner.group = group;
  kernel.disk.status.note_changed(*file, kernel.clock.wall());
  return returns(0);
}

struct stat status_for(Kernel& kernel, const Thread& thread, const HostStatus& file) {
  struct stat status = kernel.disk.status.seen_by_node(file, kernel.clock.wall(), thread.credentials);
  if (!thread.process->is_build_tool || !S_ISREG(status.st_mode)) return status;
  const Places& places = kernel.sandbox.places();
  const std::string path = file.path();
  struct stat real {};
  const bool is_unchanged = status.st_mtim.tv_sec <= to_timespec(first_day).tv_sec && status.st_mtim.tv_nsec == 0;
  if (!is_unchanged || !is_checked_out(places, path) || lstat(places.original(path).c_str(), &real) != 0) return status;
  // The order stays, and all of them are older than what the node builds.
  constexpr std::chrono::seconds age = std::chrono::years(30);
  status.st_mtim = {std::max<time_t>(real.st_mtim.tv_sec - age.count(), 1), real.st_mtim.tv_nsec};
  return status;
}

/// fstat() on the simulator's duplicate of the descriptor, which saves a second stop. Nothing for any other call.
std::optional<HostStatus> stat_of_duplicate(Kernel& kernel, const Thread& thread) {
  const bool names_descriptor =
      thread.number() == SYS_fstat || (thread.number() == SYS_newfstatat && thread.int_argument(3) == AT_EMPTY_PATH &&
                                       thread.memory().get<char>(thread.argument(1)) == '\0');
  const std::shared_ptr<File> file =
      names_descriptor ? kernel.files.find(kernel, thread, thread.int_argument(0)) : nullptr;
  const HostFile* const host = file ? file->as<HostFile>() : nullptr;
  if (host == nullptr) return std::nullopt;
  HostStatus found = host_status(host->descriptor());
  if (found.status.st_dev == 0) return std::nullopt;  // it has failed
  return found;
}

}  // namespace

/// stat, lstat, fstat and newfstatat.
Answer sys_stat(Kernel& kernel, Thread& thread) {
  const bool is_at = thread.number() == SYS_newfstatat;
  const bool follows = is_at ? follows_links(thread.argument(3)) : thread.number() != SYS_lstat;
  const PathArgument target =
      thread.number() == SYS_fstat ? PathArgument{thread.int_argument(0)} : path_argument(thread, 0, is_at, follows);
  const std::uint64_t buffer = thread.argument(is_at ? 2 : 1);
  if (const std::optional<HostStatus> file = stat_of_duplicate(kernel, thread)) {
    request_line_buffering(kernel, thread);
    const struct stat status = status_for(kernel, thread, *file);
    return thread.memory().put(buffer, status) ? returns(0) : fails(EFAULT);
  }
  const std::int64_t result = thread.execute();
  if (const auto host = result == 0 ? thread.memory().get<struct stat>(buffer) : std::nullopt)
    thread.memory().put(buffer, status_for(kernel, thread, host_status(thread, target, *host)));
  return returns(result);
}

Answer sys_statx(Kernel& kernel, Thread& thread) {
  SyscallRequest request = thread.call.request;
  request.arguments[3] |= STATX_BASIC_STATS;
  const std::int64_t result = thread.tracee.execute(request);
  const auto host = result == 0 ? thread.memory().get<struct statx>(thread.argument(4)) : std::nullopt;
  if (!host) return returns(result);
  const PathArgument target = path_argument(thread, 0, true, follows_links(thread.argument(2)));
  const HostStatus file = host_status(thread, target, from_statx(*host));
  const struct stat status = status_for(kernel, thread, file);
  thread.memory().put(thread.argument(4), to_statx(*host, status, kernel.disk.status.times(file, kernel.clock.wall())));
  return returns(0);
}

/// access, faccessat, faccessat2 and chdir. They are intercepted only for lookups.hpp.
Answer sys_access(Kernel&, Thread&) { return by_kernel(); }

/// statfs and fstatfs.
Answer sys_statfs(Kernel& kernel, Thread& thread) {
  const std::optional<HostStatus> file =
      stat_in_thread(thread, thread.number() == SYS_fstatfs ? PathArgument{thread.int_argument(0)}
                                                            : path_argument(thread, 0, false, true));
  const bool is_own_disk = file && major(kernel.disk.status.identify(*file).device) == disk_major;
  const std::int64_t result = thread.execute();
  if (const auto host = result == 0 ? thread.memory().get<struct statfs>(thread.argument(1)) : std::nullopt)
    thread.memory().put(thread.argument(1), simulated_statfs(*host, is_own_disk, kernel.disk.faults.size()));
  return returns(result);
}

/// readlink and readlinkat. Links in /proc such as "pipe:[4711]" contain the inode number of their target.
Answer sys_readlink(Kernel& kernel, Thread& thread) {
  const bool is_at = thread.number() == SYS_readlinkat;
  const std::uint64_t buffer = thread.argument(is_at ? 2 : 1);
  const std::int64_t result = thread.execute();
  if (result <= 0) return returns(result);
  const std::string text = thread.memory().bytes(buffer, static_cast<std::size_t>(result)).value_or("");
  const std::size_t bracket = text.find(":[");
  if (bracket == std::string::npos) return returns(result);
  const std::optional<HostStatus> target = stat_in_thread(thread, path_argument(thread, 0, is_at, true));
  const auto link_to = [&](ino_t inode) { return fmt::format("{}:[{}]", text.substr(0, bracket), inode); };
  if (!target || !link_to(target->status.st_ino).starts_with(text)) return returns(result);
  std::string link = link_to(kernel.disk.inodes.number_of(target->status.st_dev, target->status.st_ino));
  link = link.substr(0, static_cast<std::size_t>(thread.int_argument(is_at ? 3 : 2)));
  const std::int64_t size = std::ssize(link);
  if (link.size() < text.size()) link.resize(text.size());  // erases the rest of the host's number
  thread.memory().write(buffer, link.data(), link.size());
  return returns(size);
}

/// utime, utimes, futimesat and utimensat.
Answer sys_utime(Kernel& kernel, Thread& thread) {
  const bool is_at = thread.number() == SYS_futimesat || thread.number() == SYS_utimensat;
  const bool follows = thread.number() != SYS_utimensat || follows_links(thread.argument(3));
  const auto [accessed, modified] = requested_times(thread, thread.argument(is_at ? 2 : 1));
  if (accessed.tv_nsec == UTIME_OMIT && modified.tv_nsec == UTIME_OMIT) return by_kernel();
  std::int64_t result = 0;
  if (FileTimes* const times = change_metadata(kernel, thread, path_argument(thread, 0, is_at, follows), result)) {
    if (accessed.tv_nsec != UTIME_OMIT) times->accessed = accessed.tv_nsec == UTIME_NOW ? times->changed : accessed;
    if (modified.tv_nsec != UTIME_OMIT) times->modified = modified.tv_nsec == UTIME_NOW ? times->changed : modified;
  }
  return returns(result);
}

/// chmod, fchmod, fchmodat and fchmodat2.
Answer sys_chmod(Kernel& kernel, Thread& thread) {
  const bool is_at = thread.number() != SYS_chmod && thread.number() != SYS_fchmod;
  const PathArgument target =
      thread.number() == SYS_fchmod ? PathArgument{thread.int_argument(0)} : path_argument(thread, 0, is_at, true);
  const std::optional<HostStatus> file = stat_in_thread(thread, target);
  if (!file) return set_attribute(kernel, thread, target);
  FileOwner& owner = kernel.disk.status.owner(*file, thread.credentials);
  if (kernel.sandbox.command().user) {  // the kernel enforces that user's permissions
    const Answer answer = set_attribute(kernel, thread, target);
    if (answer.value == 0) owner.permissions.reset();
    return answer;
  }
  if (!thread.credentials.is_privileged() && owner.user != thread.credentials.user.file_system) return fails(EPERM);
  // The simulator must remain able to roll the host's file back, also when it is not root.
  std::uint64_t& mode = thread.call.request.arguments.at(is_at ? 2 : 1);
  const std::uint64_t wanted = mode;
  mode = (mode & ~std::uint64_t{S_ISUID | S_ISGID}) | (S_ISDIR(file->status.st_mode) ? S_IRWXU : S_IRUSR | S_IWUSR);
  const Answer answer = set_attribute(kernel, thread, target);
  mode = wanted;
  if (answer.value == 0) owner.permissions = static_cast<mode_t>(wanted & ALLPERMS);
  return answer;
}

/// chown, lchown, fchown and fchownat.
Answer sys_chown(Kernel& kernel, Thread& thread) {
  const bool is_at = thread.number() == SYS_fchownat;
  const bool follows = is_at ? follows_links(thread.argument(4)) : thread.number() == SYS_chown;
  const PathArgument target =
      thread.number() == SYS_fchown ? PathArgument{thread.int_argument(0)} : path_argument(thread, 0, is_at, follows);
  return change_simulated_owner(kernel, thread, target, is_at ? 2 : 1);
}

}  // namespace orrery::programs
