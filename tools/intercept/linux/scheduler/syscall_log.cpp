// A line is `NODE TIME THREAD name(arguments) = result`, followed by the path and the data of the call, if it has any.
#include "tools/intercept/linux/scheduler/syscall_log.hpp"

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <string>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/base/input/environment_variables.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/syscalls/table.hpp"

namespace orrery::programs {
namespace {

struct LoggedData {
  std::uint64_t address = 0;
  std::uint64_t size = 0;
};

/// The memory that a successful call has read or written.
LoggedData data_of(const SyscallRequest& request, std::uint64_t result) {
  const auto& arguments = request.arguments;
  switch (request.number) {
    case SYS_read:
    case SYS_write:
    case SYS_pread64:
    case SYS_pwrite64:
    case SYS_recvfrom:
    case SYS_sendto:
    case SYS_getdents64:
    case SYS_readlink:
      return {arguments[1], std::min(result, arguments[2])};
    case SYS_readlinkat:
      return {arguments[2], result};
    case SYS_getrandom:
    case SYS_getcwd:
      return {arguments[0], result};
    case SYS_stat:
    case SYS_lstat:
    case SYS_fstat:
      return {arguments[1], sizeof(struct stat)};
    case SYS_newfstatat:
      return {arguments[2], sizeof(struct stat)};
    case SYS_statx:
      return {arguments[4], sizeof(struct statx)};
    case SYS_statfs:
    case SYS_fstatfs:
      return {arguments[1], sizeof(struct statfs)};
    case SYS_epoll_wait:
    case SYS_epoll_pwait:
      return {arguments[1], result * sizeof(epoll_event)};
    case SYS_wait4:
      return {arguments[3], sizeof(rusage)};
    case SYS_prlimit64:
      return {arguments[3], sizeof(rlimit)};
    default:
      return {};
  }
}

std::uint64_t path_argument_of(const SyscallRequest& request) {
  switch (request.number) {
    case SYS_open:
    case SYS_stat:
    case SYS_lstat:
    case SYS_statfs:
    case SYS_access:
    case SYS_readlink:
    case SYS_mkdir:
    case SYS_unlink:
    case SYS_rename:
      return request.arguments[0];
    case SYS_openat:
    case SYS_newfstatat:
    case SYS_statx:
    case SYS_faccessat:
    case SYS_faccessat2:
    case SYS_readlinkat:
    case SYS_mkdirat:
    case SYS_unlinkat:
    case SYS_renameat:
      return request.arguments[1];
    default:
      return 0;
  }
}

std::string printable(std::string bytes) {
  std::ranges::replace_if(
      bytes, [](char each) { return each < ' ' || each > '~'; }, '.');
  return bytes;
}

std::string summary_of(const std::string& bytes) {
  constexpr std::size_t shown_max = 48;
  std::uint64_t hash = 0;
  for (const char each : bytes) hash = mix(hash, static_cast<unsigned char>(each));
  return fmt::format(" data {:08x} \"{}\"", hash & 0xffff'ffffU, printable(bytes.substr(0, shown_max)));
}

}  // namespace

SyscallLog::SyscallLog() {
  if (const char* const path = std::getenv(tools::syscall_log_variable))
    file_ = Descriptor(open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
}

void SyscallLog::record_boundary(const Kernel& kernel, Thread& thread) const {
  if (!is_on() || !thread.tracee.is_leaving_call()) return;
  const auto result = static_cast<std::int64_t>(thread.tracee.load_registers().rax);
  const SyscallRequest request = thread.tracee.request();
  // Whether a thread stops here after a successful execve() depends on whether CPUID is intercepted, which the first
  // execve() of a simulator finds out. The scheduler records that call at the stop that always precedes this one.
  if (result == 0 && (request.number == SYS_execve || request.number == SYS_execveat)) return;
  // A restart here is the watchdog's doing, and depends on real time.
  if (request.number >= 0 && !is_restart_code(result)) append(kernel, thread, request, result);
}

std::string SyscallLog::without_secrets(const tools::SecretMask& secrets, const Thread& thread,
                                        const SyscallRequest& request, const std::string& data) const {
  const std::uint64_t stream =
      mix(mix(static_cast<std::uint64_t>(thread.process->own_id), static_cast<std::uint64_t>(request.number)),
          request.arguments[0]);
  std::uint64_t& size = stream_sizes_[stream];
  return streams_.blanked(secrets, stream, std::exchange(size, size + data.size()), data);
}

void SyscallLog::append(const Kernel& kernel, const Thread& thread, const SyscallRequest& request,
                        std::int64_t result) const {
  const timespec now = to_timespec(kernel.clock.now);
  const auto& arguments = request.arguments;
  std::string line =
      fmt::format("{} {}.{:06} {} {}({:#x}, {:#x}, {:#x}) = ", kernel.surroundings.name, now.tv_sec, now.tv_nsec / 1000,
                  thread.own_id, name_of_syscall(request.number), arguments[0], arguments[1], arguments[2]);
  constexpr std::int64_t errno_max = 511;
  const char* const error = result < 0 && result >= -errno_max ? strerrorname_np(static_cast<int>(-result)) : nullptr;
  line += is_restart_code(result) ? "interrupted" : error != nullptr ? error : std::to_string(result);
  const tools::SecretMask& secrets = kernel.surroundings.secrets;
  if (const std::uint64_t path = path_argument_of(request); path != 0)
    line += fmt::format(" path \"{}\"", printable(secrets.masked(thread.memory().text(path))));
  const LoggedData data = result < 0 ? LoggedData{} : data_of(request, static_cast<std::uint64_t>(result));
  if (data.address != 0 && data.size != 0)
    line += summary_of(
        without_secrets(secrets, thread, request, thread.memory().bytes(data.address, data.size).value_or("")));
  line += '\n';
  static_cast<void>(!write(file_.get(), line.data(), line.size()));
}

}  // namespace orrery::programs
