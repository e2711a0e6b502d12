// A replaced path is placed below the thread's stack for the duration of the call.
#include "tools/intercept/linux/fs/lookups.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

#include <sys/syscall.h>

#include "tools/base/input/run_inputs.hpp"
#include "tools/intercept/linux/fs/command_links.hpp"
#include "tools/intercept/linux/fs/input_logging.hpp"
#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/sandbox/sdk_files.hpp"
#include "tools/intercept/linux/sandbox/sdk_library.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"

namespace orrery::programs {
namespace {

std::optional<std::size_t> index_of_looked_up_path(int call) {
  constexpr std::array plain{SYS_access, SYS_chdir, SYS_chmod,  SYS_chown,    SYS_creat,  SYS_execve,   SYS_lchown,
                             SYS_link,   SYS_lstat, SYS_mkdir,  SYS_mknod,    SYS_open,   SYS_readlink, SYS_rename,
                             SYS_rmdir,  SYS_stat,  SYS_statfs, SYS_truncate, SYS_unlink, SYS_utime,    SYS_utimes};
  constexpr std::array after_directory{SYS_execveat,   SYS_faccessat, SYS_faccessat2, SYS_fchmodat,
                                       SYS_fchownat,   SYS_linkat,    SYS_mkdirat,    SYS_mknodat,
                                       SYS_newfstatat, SYS_openat,    SYS_readlinkat, SYS_renameat,
                                       SYS_renameat2,  SYS_statx,     SYS_unlinkat,   SYS_utimensat};
  if (std::ranges::find(plain, call) != plain.end()) return 0;
  return std::ranges::find(after_directory, call) != after_directory.end() ? std::optional<std::size_t>(1)
                                                                           : std::nullopt;
}

Answer redirect_to_sdk_library(Kernel& kernel, Thread& thread, SyscallHandler& handler, std::size_t index) {
  std::string path = std::string("/run").append(sdk_library_file);
  if (!open_as_seen_by(thread, path).is_open()) path = kernel.sandbox.places().scratch().append(sdk_library_file);
  path += '\0';
  constexpr std::uint64_t in_use = 512;  // the red zone, and what the handler may borrow
  const BorrowedMemory copy(thread.memory(), thread.tracee.registers().rsp - in_use - path.size(), path);
  const std::uint64_t original = std::exchange(thread.call.request.arguments.at(index), copy.address());
  Answer answer = handler(kernel, thread);
  if (answer.kind == Answer::Kind::kernel) answer = returns(thread.execute());
  thread.call.request.arguments.at(index) = original;
  return answer;
}

}  // namespace

Answer handle_after_lookup(Kernel& kernel, Thread& thread, SyscallHandler& handler) {
  const std::optional<std::size_t> index = index_of_looked_up_path(thread.number());
  if (!index) return handler(kernel, thread);
  const PathArgument argument = path_argument(thread, 0, *index == 1, true);
  const std::string path = thread.memory().text(argument.path);
  const bool is_exec = thread.number() == SYS_execve || thread.number() == SYS_execveat;
  if (path == voidstar_path && !is_exec) return redirect_to_sdk_library(kernel, thread, handler, *index);
  const Places& places = kernel.sandbox.places();
  if (!places.image && path.size() > fixed_commands_path.size() && is_within(path, fixed_commands_path))
    provide_command(kernel.sandbox, path.substr(fixed_commands_path.size() + 1));
  if (tools::input_log() && !path.empty()) {
    const std::string absolute = absolute_path(thread, argument.directory, path);
    log_lookup(places, thread, absolute);
    if (is_exec) log_interpreters(places, thread, absolute);
  }
  return handler(kernel, thread);
}

}  // namespace orrery::programs
