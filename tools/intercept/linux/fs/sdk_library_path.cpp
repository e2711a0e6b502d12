// The other path is placed below the thread's stack for the duration of the call.
#include "tools/intercept/linux/fs/sdk_library_path.hpp"

#include <array>
#include <string>
#include <utility>

#include <sys/syscall.h>

#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/sandbox/sdk_files.hpp"
#include "tools/intercept/linux/sandbox/sdk_library.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"

namespace orrery::programs {
namespace {

std::optional<std::size_t> index_of_looked_up_path(int call) {
  switch (call) {
    case SYS_open:
    case SYS_stat:
    case SYS_lstat:
    case SYS_access:
    case SYS_readlink:
      return 0;
    case SYS_openat:
    case SYS_newfstatat:
    case SYS_statx:
    case SYS_faccessat:
    case SYS_faccessat2:
    case SYS_readlinkat:
      return 1;
    default:
      return std::nullopt;
  }
}

}  // namespace

std::optional<Answer> redirect_to_sdk_library(Kernel& kernel, Thread& thread, SyscallHandler& handler) {
  const std::optional<std::size_t> index = index_of_looked_up_path(thread.number());
  if (!index) return std::nullopt;
  const auto given = thread.memory().get<std::array<char, voidstar_path.size() + 1>>(thread.argument(*index));
  if (!given || given->back() != '\0' || given->data() != voidstar_path) return std::nullopt;

  std::string path = std::string("/run").append(sdk_library_file);
  if (!open_as_seen_by(thread, path).is_open()) path = kernel.sandbox.places().scratch().append(sdk_library_file);
  path += '\0';
  constexpr std::uint64_t in_use = 512;  // the red zone, and what the handler may borrow
  const BorrowedMemory copy(thread.memory(), thread.tracee.registers().rsp - in_use - path.size(), path);
  const std::uint64_t original = std::exchange(thread.call.request.arguments.at(*index), copy.address());
  Answer answer = handler(kernel, thread);
  if (answer.kind == Answer::Kind::kernel) answer = returns(thread.execute());
  thread.call.request.arguments.at(*index) = original;
  return answer;
}

}  // namespace orrery::programs
