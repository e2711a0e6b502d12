// One check for each namespace that may be missing. What belongs to the host fails as if it did not exist.
#include "tools/intercept/linux/sandbox/host_guard.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include <fmt/format.h>
#include <sys/ipc.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#include "tools/intercept/linux/fs/without_mounts.hpp"
#include "tools/intercept/linux/net/addresses.hpp"
#include "tools/intercept/linux/net/socket.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

/// 0 if the descriptor is no pidfd.
pid_t process_of_pidfd(const Thread& thread, int descriptor) {
  constexpr std::string_view field = "\nPid:\t";
  const std::string text = content_of(fmt::format("/proc/{}/fdinfo/{}", thread.id(), descriptor));
  const std::size_t at = text.find(field);
  return at == std::string::npos ? 0 : std::stoi(text.substr(at + field.size()));
}

/// REQUIRES: the node has no PID namespace, so that its PIDs are the host's.
bool targets_host_process(const Kernel& kernel, const Thread& thread) {
  const pid_t target = thread.int_argument(0);
  const auto is_in_group = [target](const auto& process) { return getpgid(process->id) == -target; };
  switch (thread.number()) {
    case SYS_kill:
      if (thread.int_argument(1) == 0 || target == 0 || target == -1) return false;  // sys_kill() refuses -1
      if (target < 0) return std::ranges::none_of(kernel.processes.processes(), is_in_group);
      [[fallthrough]];
    case SYS_tkill:
    case SYS_tgkill:
    case SYS_rt_sigqueueinfo:
    case SYS_rt_tgsigqueueinfo:
    case SYS_process_vm_writev:
      return kernel.processes.find(target) == nullptr;
    case SYS_pidfd_send_signal:
      return kernel.processes.find(process_of_pidfd(thread, target)) == nullptr;
    default:
      return false;
  }
}

std::optional<IpcObjects::Kind> kind_of_ipc_call(int number) {
  switch (number) {
    case SYS_shmget:
    case SYS_shmat:
    case SYS_shmctl:
      return IpcObjects::Kind::memory;
    case SYS_semget:
    case SYS_semop:
    case SYS_semtimedop:
    case SYS_semctl:
      return IpcObjects::Kind::semaphores;
    case SYS_msgget:
    case SYS_msgsnd:
    case SYS_msgrcv:
    case SYS_msgctl:
      return IpcObjects::Kind::queue;
    default:
      return std::nullopt;
  }
}

/// Nothing if the call may proceed. A key that the host uses fails like another user's, so programs try the next.
std::optional<Answer> guard_ipc(IpcObjects& own, Thread& thread) {
  const int number = thread.number();
  if (number == SYS_mq_open || number == SYS_mq_unlink) return fails(ENOSYS);
  const std::optional<IpcObjects::Kind> kind = kind_of_ipc_call(number);
  if (!kind) return std::nullopt;
  if (number != SYS_shmget && number != SYS_semget && number != SYS_msgget)
    return own.contains(*kind, thread.int_argument(0)) ? std::nullopt : std::optional(fails(EINVAL));
  if (const key_t key = thread.int_argument(0); key != IPC_PRIVATE)
    if (const long existing = syscall(number, key, 0, 0);
        existing >= 0 && !own.contains(*kind, static_cast<int>(existing)))
      return fails(EACCES);
  const std::int64_t id = thread.execute();
  if (id >= 0) own.add(*kind, static_cast<int>(id));
  return returns(id);
}

/// Nothing if the call may proceed. A node connects only to the abstract Unix addresses that it has bound.
std::optional<Answer> guard_abstract_socket(IpcObjects& own, Thread& thread) {
  constexpr std::size_t name_offset = offsetof(sockaddr_un, sun_path);
  if (thread.number() != SYS_bind && thread.number() != SYS_connect) return std::nullopt;
  std::string address;
  if (load_address(thread.memory(), thread.argument(1), static_cast<std::uint32_t>(thread.argument(2)), address) != 0 ||
      address.size() <= name_offset || family_of(address) != AF_UNIX || address[name_offset] != '\0')
    return std::nullopt;
  if (thread.number() == SYS_connect)
    return own.has_socket(address) ? std::nullopt : std::optional(fails(ECONNREFUSED));
  const std::int64_t result = thread.execute();
  if (result == 0) own.add_socket(address);
  return returns(result);
}

}  // namespace

std::span<const int> guarded_passed_calls() {
  static constexpr std::array calls{
      SYS_fremovexattr,      SYS_fsetxattr,   SYS_lremovexattr, SYS_lsetxattr, SYS_mq_open, SYS_mq_unlink, SYS_msgget,
      SYS_process_vm_writev, SYS_removexattr, SYS_semget,       SYS_setxattr,  SYS_shmat,   SYS_shmget};
  return calls;
}

Answer handle_guarded(Kernel& kernel, Thread& thread, SyscallHandler& handler) {
  Sandbox& sandbox = kernel.sandbox;
  if (!sandbox.has(CLONE_NEWPID) && targets_host_process(kernel, thread)) return fails(ESRCH);
  if (!sandbox.has(CLONE_NEWIPC))
    if (const std::optional<Answer> answer = guard_ipc(sandbox.ipc_objects(), thread)) return *answer;
  if (!sandbox.has(CLONE_NEWNET))
    if (const std::optional<Answer> answer = guard_abstract_socket(sandbox.ipc_objects(), thread)) return *answer;
  return sandbox.has_own_root() ? handler(kernel, thread) : handle_without_mounts(kernel, thread, handler);
}

}  // namespace orrery::programs
