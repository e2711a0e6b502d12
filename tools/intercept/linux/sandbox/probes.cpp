// A process can neither remove a seccomp filter nor leave a namespace, and a container's filter may kill it for trying.
// So each probe runs in a child, which reports through a pipe.
#include "tools/intercept/linux/sandbox/probes.hpp"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <functional>
#include <string_view>

#include <asm/prctl.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <linux/filter.h>
#include <linux/openat2.h>
#include <linux/seccomp.h>
#include <sys/mount.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/intercept/linux/io/descriptor.hpp"
#include "tools/intercept/linux/sandbox/isolation.hpp"
#include "tools/intercept/linux/scheduler/tracee.hpp"

namespace orrery::programs::probes {
namespace {

std::string failure_of(std::string_view call) {
  const int error = errno;
  return fmt::format("{}: {}", call, std::strerror(error));
}

std::string probe_in_child(int namespaces, const std::function<std::string()>& probe) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return failure_of("pipe");
  const Descriptor report(ends[0]);
  Descriptor child_end(ends[1]);
  const pid_t child = fork_into(namespaces, UserIds{});
  if (child < 0) return failure_of("clone");
  if (child == 0) {
    write_fully(child_end.get(), probe());
    _exit(0);
  }
  child_end = Descriptor();
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  if (WIFSIGNALED(status)) return fmt::format("the probe was killed by SIG{}", sigabbrev_np(WTERMSIG(status)));
  std::array<char, 512> text{};
  return ::read(report.get(), text.data(), text.size() - 1) < 0 ? failure_of("read") : text.data();
}

/// Nothing that the probe mounts reaches the host.
std::string probe_with_mounts(int namespaces, const std::function<std::string()>& probe) {
  return probe_in_child(namespaces | CLONE_NEWNS,
                        [&] { return make_mounts_private() ? probe() : failure_of("mount"); });
}

std::string access_process(pid_t process, int descriptor) {
  if (!Tracee::attach(process)) return failure_of("ptrace");
  if (!Descriptor(open(fmt::format("/proc/{}/mem", process).c_str(), O_RDWR | O_CLOEXEC)).is_open())
    return failure_of("opening /proc/PID/mem");
  const Descriptor handle(static_cast<int>(syscall(SYS_pidfd_open, process, 0)));
  if (!handle.is_open()) return failure_of("pidfd_open");
  const Descriptor copy(static_cast<int>(syscall(SYS_pidfd_getfd, handle.get(), descriptor, 0)));
  return copy.is_open() ? "" : failure_of("pidfd_getfd");
}

}  // namespace

std::string try_ptrace() {
  return probe_in_child(0, [] {
    const Descriptor inherited(open("/", O_RDONLY | O_CLOEXEC));
    const pid_t tracee = fork_into(0);
    if (tracee < 0) return failure_of("clone");
    if (tracee == 0) _exit(pause());
    std::string failure = access_process(tracee, inherited.get());
    kill(tracee, SIGKILL);
    for (int status = 0; waitpid(tracee, &status, 0) == tracee && WIFSTOPPED(status);)
      ptrace(PTRACE_CONT, tracee, 0, 0);
    return failure;
  });
}

std::string try_seccomp() {
  return probe_in_child(0, []() -> std::string {
    // Docker's default profile is what usually forbids this one.
    if (personality(ADDR_NO_RANDOMIZE) < 0) return failure_of("personality");
    // The sandbox's own filter would make every intercepted call fail without a tracer, even the report.
    sock_filter allow_all = BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
    const sock_fprog program{1, &allow_all};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return failure_of("prctl");
    return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, 0, &program) == 0 ? "" : failure_of("seccomp");
  });
}

std::string try_recent_system_calls() {
  return probe_in_child(0, []() -> std::string {
    const open_how how{O_PATH, 0, RESOLVE_IN_ROOT};
    const long file = syscall(SYS_openat2, AT_FDCWD, ".", &how, sizeof how);
    if (file < 0 && errno != EACCES) return failure_of("openat2");
    return syscall(SYS_close_range, ~0U, ~0U, 0) == 0 ? "" : failure_of("close_range");
  });
}

std::string try_cpuid_faulting() {
  return probe_in_child(0, []() -> std::string {
    if (syscall(SYS_arch_prctl, ARCH_SET_CPUID, 0) != 0) return failure_of("arch_prctl");
    syscall(SYS_arch_prctl, ARCH_SET_CPUID, 1);
    return "";
  });
}

std::string try_mounting(int namespaces) {
  return probe_with_mounts(namespaces, []() -> std::string {
    if (!cover_with_tmpfs("/dev", 0)) return failure_of("mounting a tmpfs");
    if (syscall(SYS_open_tree, AT_FDCWD, "/dev", OPEN_TREE_CLONE) < 0) return failure_of("open_tree");
    if (!make_read_only_except({})) return failure_of("mount_setattr");
    // NOLINTNEXTLINE(clang-analyzer-unix.Chroot): the process ends here
    return chroot("/dev") == 0 ? "" : failure_of("chroot");
  });
}

std::string try_nested_pid_namespace(int namespaces) {
  return probe_in_child(namespaces, [] {
    const Descriptor self(static_cast<int>(syscall(SYS_pidfd_open, getpid(), 0)));
    if (setns(self.get(), CLONE_NEWPID) != 0) return failure_of("setns");
    if (unshare(CLONE_NEWPID) != 0) return failure_of("unshare");
    return probe_in_child(0, [] { return std::string(); });
  });
}

std::string try_fresh_proc(int namespaces) {
  return probe_with_mounts(namespaces, [] {
    return mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr) == 0 ? "" : failure_of("mount");
  });
}

std::string try_overlay(int namespaces, const std::string& scratch) {
  return probe_with_mounts(namespaces, [&]() -> std::string {
    umask(022);
    if (chdir(scratch.c_str()) != 0) return failure_of("chdir");
    for (const char* const name : {"lower", "lower/directory", "upper", "work", "merged"})
      if (mkdir(name, S_IRWXU) != 0) return failure_of("mkdir");
    const std::string options = fmt::format("lowerdir=lower,upperdir=upper,workdir=work{}",
                                            (namespaces & CLONE_NEWUSER) != 0 ? ",userxattr" : "");
    if (mount("overlay", "merged", "overlay", 0, options.c_str()) != 0) return failure_of("mount");
    return rmdir("merged/directory") == 0 ? "" : failure_of("removing a directory of the lower layer");
  });
}

}  // namespace orrery::programs::probes
