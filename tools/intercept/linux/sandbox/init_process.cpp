// The command of a container must be PID 1. It gets a PID namespace of its own inside the sandbox's, which further
// commands join as with `docker exec`, and which a new one replaces when the command has ended.
#include "tools/intercept/linux/sandbox/init_process.hpp"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <grp.h>
#include <linux/capability.h>
#include <linux/close_range.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/intercept/linux/fs/without_mounts.hpp"
#include "tools/intercept/linux/sandbox/host_guard.hpp"
#include "tools/intercept/linux/sandbox/image_mounts.hpp"
#include "tools/intercept/linux/sandbox/node_mounts.hpp"
#include "tools/intercept/linux/sandbox/sdk_files.hpp"
#include "tools/intercept/linux/syscalls/filter.hpp"
#include "tools/intercept/linux/syscalls/resource_limits.hpp"

namespace orrery::programs {
namespace {

/// Waits for the simulator's permission to go on, and returns the line to execute. For an ExtraCommand this also
/// replaces the standard streams.
std::string receive_line(int socket, const Command& command) {
  PassedDescriptors passed{};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof passed)> control{};
  char byte = 0;
  iovec data{&byte, 1};
  msghdr message{nullptr, 0, &data, 1, control.data(), control.size(), 0};
  if (recvmsg(socket, &message, 0) != 1) _exit(ECHILD);
  if (message.msg_controllen == 0) return command.line;
  std::memcpy(passed.data(), control.data() + CMSG_LEN(0), sizeof passed);
  for (std::size_t i = 0; i <= STDERR_FILENO; ++i) dup2(passed.at(i), static_cast<int>(i));
  ioctl(STDIN_FILENO, TIOCSCTTY, 0);
  std::string line(static_cast<std::size_t>(lseek(passed.back(), 0, SEEK_END)), '\0');
  if (pread(passed.back(), line.data(), line.size(), 0) != std::ssize(line)) _exit(EIO);
  return line;
}

/// Leaves a program in an image the capabilities that Docker grants by default, without CAP_MKNOD.
void limit_container_capabilities() {
  constexpr std::array kept{CAP_AUDIT_WRITE,      CAP_CHOWN,   CAP_DAC_OVERRIDE, CAP_FOWNER, CAP_FSETID,  CAP_KILL,
                            CAP_NET_BIND_SERVICE, CAP_NET_RAW, CAP_SETFCAP,      CAP_SETGID, CAP_SETPCAP, CAP_SETUID,
                            CAP_SYS_CHROOT};
  for (int capability = 0; prctl(PR_CAPBSET_READ, capability, 0, 0, 0) >= 0; ++capability)
    if (std::ranges::count(kept, capability) == 0) prctl(PR_CAPBSET_DROP, capability, 0, 0, 0);
}

/// In the child of the init process. Any failure is reported as the exit status.
[[noreturn]] void become_command(const Sandbox& sandbox, const std::string& directory,
                                 std::vector<std::string> environment, int channel) {
  const Command& command = sandbox.command();
  setsid();
  for (int each = 1; each < NSIG; ++each) signal(each, SIG_DFL);
  sigset_t none{};
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  umask(022);
  const SeccompFilter filter(sandbox.is_isolated() ? std::span<const int>() : guarded_passed_calls());
  if (command.container) limit_container_capabilities();
  send_byte(channel, spawn_request);
  const std::string line = receive_line(channel, command);  // from here on it is traced
  const Invocation program = command.container
                                 ? Invocation(arguments_in_container(command, line), std::move(environment))
                                 : Invocation::of_shell(line, std::move(environment));
  apply_initial_limits();
  syscall(SYS_close_range, STDERR_FILENO + 1, ~0U, 0);
  const bool is_user =
      !command.user || command.user->user == geteuid() ||
      (setgroups(1, &command.user->group) == 0 && setgid(command.user->group) == 0 && setuid(command.user->user) == 0);
  if (!is_user) _exit(errno);
  if (chdir(directory.c_str()) != 0) _exit(exec_failure + errno);
  if (personality(ADDR_NO_RANDOMIZE) < 0 || prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
      prctl(PR_SET_TSC, PR_TSC_SIGSEGV, 0, 0, 0) != 0 || !filter.install())
    _exit(errno);
  _exit(exec_failure + program.exec());
}

[[noreturn]] void report_failure_and_exit(int channel, const std::string& message) {
  const std::string report = failure_report + message;
  static_cast<void>(send(channel, report.data(), report.size(), MSG_NOSIGNAL));
  _exit(0);
}

/// Makes the next child PID 1 of a new namespace.
bool begin_pid_namespace() {
  const Descriptor self(static_cast<int>(syscall(SYS_pidfd_open, getpid(), 0)));
  return setns(self.get(), CLONE_NEWPID) == 0 && unshare(CLONE_NEWPID) == 0;
}

/// Returns the path of the node's own directory.
std::string enter_root(const Sandbox& sandbox, int channel) {
  const Command& command = sandbox.command();
  if (!sandbox.has_own_root() && !command.container) return command.places.home.kept;
  if (!sandbox.has_own_root())
    report_failure_and_exit(channel,
                            "container images need mount and PID namespaces, which this user may not create. `orrery "
                            "doctor` says what to change");
  try {
    (command.container ? mount_image_root : mount_node_root)(command, sandbox.has(CLONE_NEWUSER));
  } catch (const NotAllowed& error) {
    report_failure_and_exit(channel, error.what());
  }
  return command.places.home.seen;
}

void serve_requests(const Sandbox& sandbox, const std::string& directory, const std::vector<std::string>& environment,
                    int requests, int channel) {
  const Command& command = sandbox.command();
  const bool nests = command.container && !command.container->has_init;
  // A nested PID 1 cannot exit until the commands beside it are reaped, so the kernel does that at once.
  signal(SIGCHLD, nests ? SIG_IGN : SIG_DFL);
  pid_t nested_init = 0;
  for (char request = 0; (request = receive_byte(requests)) == spawn_request || request == reap_request;) {
    if (request == reap_request) {
      while (waitpid(-1, nullptr, WNOHANG | __WALL) > 0) {
      }
      send_byte(requests, request);
      continue;
    }
    const bool is_first = nests && (nested_init == 0 || kill(nested_init, 0) != 0);
    if (is_first && !begin_pid_namespace())
      report_failure_and_exit(channel, fmt::format("cannot create a PID namespace: {}", std::strerror(errno)));
    const pid_t child = fork();
    if (child < 0) return;
    if (child == 0 && is_first) remount_proc();
    if (child == 0) become_command(sandbox, directory, environment, channel);
    if (is_first) nested_init = child;
  }
}

}  // namespace

void send_byte(int socket, char byte) { static_cast<void>(send(socket, &byte, 1, MSG_NOSIGNAL)); }

char receive_byte(int socket) {
  char byte = 0;
  while (recv(socket, &byte, 1, 0) < 0 && errno == EINTR) {
  }
  return byte;
}

std::vector<std::string> arguments_in_container(const Command& command, const std::string& line) {
  return line.empty() ? command.container->arguments : arguments_for_line(*command.container, line);
}

void run_init(const Sandbox& sandbox, int requests, int channel) {
  const Command& command = sandbox.command();
  const Sandbox::Pipes& pipes = sandbox.pipes();
  const std::string home = enter_root(sandbox, channel);
  std::vector<std::string> environment = command.environment;
  const auto add_default = [&environment](const std::string& assignment, const std::string& value) {
    if (std::ranges::none_of(environment, [&](const std::string& each) { return each.starts_with(assignment); }))
      environment.push_back(assignment + value);
  };
  add_default("HOME=", home);
  umask(022);
  if (!sandbox.has_own_root()) add_default("TMPDIR=", create_private_directories(command.places));
  for (std::string& each : create_sdk_files(sandbox.has_own_root() ? "/run" : command.places.scratch()))
    environment.push_back(std::move(each));
  // Descriptors 0 to 4 become the standard streams and the two channels. All others belong to the simulator.
  std::array kept{command.talks ? pipes.input.read_end.get() : open("/dev/null", O_RDWR),
                  (command.talks ? pipes.output : pipes.log).write_end.get(), pipes.log.write_end.get(), requests,
                  channel};
  for (int& each : kept) each = fcntl(each, F_DUPFD, static_cast<int>(kept.size()));
  for (std::size_t i = 0; i < kept.size(); ++i) dup2(kept.at(i), static_cast<int>(i));
  syscall(SYS_close_range, kept.size(), ~0U, 0);
  sigset_t all{};
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, nullptr);
  prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0);  // in case it is not PID 1
  prctl(PR_SET_NAME, "init", 0, 0, 0);
  serve_requests(sandbox, command.container ? command.container->working_directory : home, environment, 3, 4);
  _exit(0);
}

}  // namespace orrery::programs
