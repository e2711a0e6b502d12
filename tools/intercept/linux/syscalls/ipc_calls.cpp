// System V and POSIX IPC. The objects are the host kernel's, in the node's IPC namespace; only waiting is simulated.
#include <cerrno>

#include <sys/ipc.h>
#include <sys/msg.h>
#include <sys/sem.h>
#include <sys/shm.h>
#include <sys/syscall.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

/// Executes a call without its timeout. If it would block, waits until `deadline` and then fails with `timeout_error`.
Answer try_ipc(Kernel& kernel, Thread& thread, const SyscallRequest& request, const Deadline& deadline,
               int timeout_error, Wait::OnSignal on_signal) {
  const std::int64_t result = thread.tracee.execute_without_blocking(request);
  if (!would_block(result)) {
    if (result >= 0) kernel.scheduler.wake_all(Resource::ipc);
    const bool was_removed = result == -EINVAL && thread.call.is_retry;
    return was_removed ? fails(EIDRM) : returns(result);
  }
  if (kernel.clock.has_passed(deadline)) return fails(timeout_error);
  return thread.block({.on_signal = on_signal, .deadline = deadline, .resource = Resource::ipc});
}

/// The host's clock has set these times. They are reported as the start of the simulation.
template <class Status, class... Fields>
void hide_times(const Thread& thread, std::uint64_t address, Fields... fields) {
  std::optional<Status> status = thread.memory().get<Status>(address);
  if (!status) return;
  for (auto field : {fields...})
    if ((*status).*field != 0) (*status).*field = to_timespec(first_day).tv_sec;
  thread.memory().put(address, *status);
}

}  // namespace

Answer sys_semop(Kernel& kernel, Thread& thread) {
  const auto timeout = thread.memory().get<timespec>(thread.number() == SYS_semtimedop ? thread.argument(3) : 0);
  if (timeout && !is_valid(*timeout)) return fails(EINVAL);
  return try_ipc(kernel, thread, {SYS_semop, thread.call.request.arguments},
                 thread.deadline_after(kernel.clock, timeout ? to_duration(*timeout) : forever), EAGAIN,
                 Wait::OnSignal::fail);
}

/// msgsnd, msgrcv, mq_timedsend and mq_timedreceive.
Answer sys_message_queue(Kernel& kernel, Thread& thread) {
  SyscallRequest request = thread.call.request;
  if (request.number == SYS_msgsnd || request.number == SYS_msgrcv)
    return try_ipc(kernel, thread, request, {}, 0, Wait::OnSignal::fail);
  const auto until = thread.memory().get<timespec>(std::exchange(request.arguments[4], 0));
  if (until && !is_valid(*until)) return fails(EINVAL);
  return try_ipc(kernel, thread, request, {until ? to_duration(*until) : forever, true}, ETIMEDOUT,
                 Wait::OnSignal::restart);
}

/// semctl, msgctl and shmctl.
Answer sys_ipc_control(Kernel& kernel, Thread& thread) {
  const std::int64_t result = thread.execute();
  kernel.scheduler.wake_all(Resource::ipc);
  const bool is_semctl = thread.number() == SYS_semctl;
  if (result < 0 || thread.int_argument(is_semctl ? 2 : 1) != IPC_STAT) return returns(result);
  if (is_semctl)
    hide_times<semid_ds>(thread, thread.argument(3), &semid_ds::sem_otime, &semid_ds::sem_ctime);
  else if (thread.number() == SYS_msgctl)
    hide_times<msqid_ds>(thread, thread.argument(2), &msqid_ds::msg_stime, &msqid_ds::msg_rtime, &msqid_ds::msg_ctime);
  else
    hide_times<shmid_ds>(thread, thread.argument(2), &shmid_ds::shm_atime, &shmid_ds::shm_dtime, &shmid_ds::shm_ctime);
  return returns(result);
}

}  // namespace orrery::programs
