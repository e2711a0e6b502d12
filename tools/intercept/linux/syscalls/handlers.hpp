// The handlers of modeled system calls, grouped by the file that defines them. A handler may be called several times
// for one call: whenever the thread wakes after the handler has blocked it.
#pragma once

#include "tools/intercept/linux/syscalls/table.hpp"

namespace orrery::programs {

// descriptor_calls.cpp
SyscallHandler sys_read, sys_write, sys_close, sys_fcntl, sys_flock, sys_ioctl, sys_sendfile, sys_splice;
// futex.cpp
SyscallHandler sys_futex;
// ipc_calls.cpp
SyscallHandler sys_semop, sys_message_queue, sys_ipc_control;
// machine_calls.cpp
SyscallHandler sys_clock_getres, sys_rlimit, sys_getrandom, sys_getcpu, sys_sched_getaffinity, sys_sysinfo, sys_uname,
    sys_getpriority, sys_setpriority, sys_sched_rr_get_interval, sys_succeed, sys_absent;
// poll_calls.cpp
SyscallHandler sys_poll, sys_select, sys_epoll_ctl, sys_epoll_wait;
// process_calls.cpp
SyscallHandler sys_clone, sys_execve, sys_exit, sys_wait, sys_set_tid_address, sys_sched_yield, sys_getpid, sys_prctl;
// signal_calls.cpp
SyscallHandler sys_kill, sys_tkill, sys_rt_sigaction, sys_sigsuspend, sys_rt_sigtimedwait, sys_signalfd;
// socket_calls.cpp
SyscallHandler sys_socket, sys_bind, sys_listen, sys_connect, sys_accept, sys_shutdown, sys_socket_name, sys_setsockopt,
    sys_getsockopt, sys_sendmmsg, sys_recvmmsg;
// time_calls.cpp
SyscallHandler sys_clock_gettime, sys_gettimeofday, sys_time, sys_times, sys_getrusage, sys_nanosleep, sys_adjtimex;
// timer_calls.cpp
SyscallHandler sys_timerfd_create, sys_timerfd_time, sys_timer_create, sys_timer_control, sys_itimer, sys_alarm;
// ../containers/credential_calls.cpp
SyscallHandler sys_get_id, sys_get_ids, sys_set_ids, sys_set_file_system_id, sys_getgroups, sys_setgroups, sys_capget;
// ../fs/data_calls.cpp
SyscallHandler sys_truncate, sys_ftruncate, sys_fallocate, sys_copy_file_range, sys_mmap, sys_msync, sys_fsync,
    sys_sync;
// ../fs/directory_calls.cpp
SyscallHandler sys_getdents;
// ../fs/name_calls.cpp
SyscallHandler sys_open, sys_chroot, sys_make_node, sys_symlink, sys_link, sys_unlink, sys_rename;
// ../fs/status_calls.cpp
SyscallHandler sys_stat, sys_statx, sys_access, sys_statfs, sys_readlink, sys_utime, sys_chmod, sys_chown;

}  // namespace orrery::programs
