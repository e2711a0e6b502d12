// chown() only reads, because owners are simulated. Calls that the table of system calls refuses are left out.
#include "tools/intercept/linux/fs/path_calls.hpp"

#include <utility>

#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>

#include "tools/intercept/linux/net/addresses.hpp"
#include "tools/intercept/linux/net/socket.hpp"

namespace orrery::programs {
namespace {

constexpr int fchmodat2_number = 452;  // older headers lack it

FileOperand with_open_flags(FileOperand file, int flags) {
  using enum FileOperand::Effect;
  const bool is_exclusive = (flags & (O_CREAT | O_EXCL)) == (O_CREAT | O_EXCL);
  file.follows = (flags & O_NOFOLLOW) == 0;
  if ((flags & O_PATH) != 0 || (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) == O_RDONLY)
    file.effect = reads;
  else
    file.effect = is_exclusive ? creates : (flags & O_CREAT) != 0 ? opens : writes;
  return file;
}

std::vector<FileOperand> socket_operand(const Thread& thread, FileOperand::Effect effect) {
  constexpr std::size_t path_offset = offsetof(sockaddr_un, sun_path);
  std::string address;
  if (load_address(thread.memory(), thread.argument(1), static_cast<std::uint32_t>(thread.argument(2)), address) != 0 ||
      address.size() <= path_offset || family_of(address) != AF_UNIX || address[path_offset] == '\0')
    return {};
  return {{effect, AT_FDCWD, address.c_str() + path_offset, true, 1}};
}

}  // namespace

std::vector<FileOperand> file_operands(const Thread& thread) {
  using enum FileOperand::Effect;
  const auto path = [&](FileOperand::Effect effect, std::size_t index, bool follows = true) {
    return FileOperand{effect, AT_FDCWD, thread.memory().text(thread.argument(index)), follows, index};
  };
  const auto path_at = [&](FileOperand::Effect effect, std::size_t index, bool follows = true) {
    FileOperand file = path(effect, index + 1, follows);
    file.directory = thread.int_argument(index);
    return file;
  };
  const auto has_flag = [&](std::size_t index, int flag) { return (thread.int_argument(index) & flag) != 0; };
  switch (thread.number()) {
    case SYS_access:
    case SYS_chdir:
    case SYS_chown:
    case SYS_lchown:
    case SYS_lstat:
    case SYS_readlink:
    case SYS_stat:
    case SYS_statfs:
      return {path(reads, 0)};
    case SYS_faccessat:
    case SYS_faccessat2:
    case SYS_fchownat:
    case SYS_newfstatat:
    case SYS_readlinkat:
    case SYS_statx:
      return {path_at(reads, 0)};
    case SYS_open:
      return {with_open_flags(path(reads, 0), thread.int_argument(1))};
    case SYS_openat:
      return {with_open_flags(path_at(reads, 0), thread.int_argument(2))};
    case SYS_creat:
      return {path(opens, 0)};
    case SYS_chmod:
    case SYS_removexattr:
    case SYS_setxattr:
    case SYS_truncate:
    case SYS_utime:
    case SYS_utimes:
      return {path(changes, 0)};
    case SYS_lremovexattr:
    case SYS_lsetxattr:
      return {path(changes, 0, false)};
    case SYS_fchmodat:
    case SYS_futimesat:
      return {path_at(changes, 0)};
    case fchmodat2_number:
    case SYS_utimensat:
      return {path_at(changes, 0, !has_flag(3, AT_SYMLINK_NOFOLLOW))};
    case SYS_fchmod:
    case SYS_fremovexattr:
    case SYS_fsetxattr:
      return {{changes, thread.int_argument(0)}};
    case SYS_ioctl:  // as chattr shows, a request that passes data in needs no descriptor that is open for writing
      if ((_IOC_DIR(thread.argument(1)) & _IOC_WRITE) == 0) return {};
      return {{writes, thread.int_argument(0)}};
    case SYS_mkdir:
    case SYS_mknod:
      return {path(creates, 0)};
    case SYS_mkdirat:
    case SYS_mknodat:
      return {path_at(creates, 0)};
    case SYS_symlink:
      return {path(creates, 1)};
    case SYS_symlinkat:
      return {path_at(creates, 1)};
    case SYS_link:
      return {path(changes, 0, false), path(creates, 1)};
    case SYS_linkat:
      return {path_at(changes, 0, has_flag(4, AT_SYMLINK_FOLLOW)), path_at(creates, 2)};
    case SYS_rmdir:
    case SYS_unlink:
      return {path(unlinks, 0)};
    case SYS_unlinkat:
      return {path_at(unlinks, 0)};
    case SYS_rename:
      return {path(unlinks, 0), path(unlinks, 1)};
    case SYS_renameat:
    case SYS_renameat2:
      return {path_at(unlinks, 0), path_at(unlinks, 2)};
    case SYS_bind:
      return socket_operand(thread, creates);
    case SYS_connect:
      return socket_operand(thread, reads);  // see is_host_unix_address()
    default:
      return {};
  }
}

}  // namespace orrery::programs
