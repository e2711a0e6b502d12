// The init process of a sandbox is an untraced copy of the simulator. It acts only on request, while the simulator
// waits.
#include "tools/intercept/sandbox/sandbox.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <grp.h>
#include <linux/close_range.h>
#include <poll.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/intercept/sandbox/node_mounts.hpp"
#include "tools/intercept/sandbox/sdk_files.hpp"
#include "tools/intercept/scheduler/tracee.hpp"
#include "tools/intercept/syscalls/filter.hpp"

namespace orrery::programs {
namespace {

constexpr char spawn_request = 's';
constexpr char reap_request = 'r';
constexpr char quit_request = 'q';

[[noreturn]] void fail_to_start() { throw NotAllowed(fmt::format("cannot start a program: {}", std::strerror(errno))); }

void send_byte(int socket, char byte) { static_cast<void>(send(socket, &byte, 1, MSG_NOSIGNAL)); }

/// Returns 0 if the other end is closed.
char receive_byte(int socket) {
  char byte = 0;
  while (recv(socket, &byte, 1, 0) < 0 && errno == EINTR) {
  }
  return byte;
}

/// Receives a byte, and returns the ID that its sender has in this PID namespace; 0 if the other end is closed.
pid_t receive_sender(int socket) {
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(ucred))> control{};
  char byte = 0;
  iovec data{&byte, 1};
  msghdr message{nullptr, 0, &data, 1, control.data(), control.size(), 0};
  ucred sender{};
  if (recvmsg(socket, &message, 0) == 1 && CMSG_FIRSTHDR(&message) != nullptr)
    std::memcpy(&sender, CMSG_DATA(CMSG_FIRSTHDR(&message)), sizeof sender);
  return sender.pid;
}

/// The descriptors of an ExtraCommand: its standard streams, and a file that holds its line.
using PassedDescriptors = std::array<int, 4>;

void send_descriptors(int socket, char byte, const PassedDescriptors& descriptors) {
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof descriptors)> control{};
  const cmsghdr header{CMSG_LEN(sizeof descriptors), SOL_SOCKET, SCM_RIGHTS};
  std::memcpy(control.data(), &header, sizeof header);
  std::memcpy(control.data() + CMSG_LEN(0), descriptors.data(), sizeof descriptors);
  iovec data{&byte, 1};
  const msghdr message{nullptr, 0, &data, 1, control.data(), control.size(), 0};
  if (sendmsg(socket, &message, MSG_NOSIGNAL) != 1) fail_to_start();
}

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

std::pair<Descriptor, Descriptor> open_channel() {
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) fail_to_start();
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

/// Like fork(), into as many new namespaces as are allowed.
pid_t fork_sandboxed(int& namespaces, const std::optional<UserIds>& user) {
  constexpr int essential = CLONE_NEWPID | CLONE_NEWNS;
  for (const int each :
       {all_namespaces, all_namespaces | CLONE_NEWUSER, essential, essential | CLONE_NEWUSER, CLONE_NEWPID, 0}) {
    namespaces = each;
    if (const pid_t process = fork_into(each, user); process >= 0) return process;
  }
  return -1;
}

/// The same on every machine that allows as much.
void set_limit(__rlimit_resource resource, rlim_t wanted, bool also_hard = false) {
  rlimit limit{};
  getrlimit(resource, &limit);
  limit.rlim_cur = std::min(limit.rlim_max, wanted);
  if (also_hard) limit.rlim_max = limit.rlim_cur;
  setrlimit(resource, &limit);
}

void set_limits() {
  set_limit(RLIMIT_AS, RLIM_INFINITY);  // the limit for a seed applies to the simulator
  set_limit(RLIMIT_STACK, rlim_t{8} << 20U);
  set_limit(RLIMIT_CORE, 0);
  set_limit(RLIMIT_NOFILE, 16'384, true);
  set_limit(RLIMIT_NPROC, 16'384, true);
  set_limit(RLIMIT_SIGPENDING, 16'384, true);
  set_limit(RLIMIT_MEMLOCK, rlim_t{8} << 20U, true);
}

void give_directory_to(const std::string& directory, const UserIds& user) {
  std::error_code failed;
  static_cast<void>(!lchown(directory.c_str(), user.user, user.group));
  for (const auto& entry : std::filesystem::recursive_directory_iterator(directory, failed))
    static_cast<void>(!lchown(entry.path().c_str(), user.user, user.group));
}

/// In the child of the init process. Any failure is reported as the exit status.
[[noreturn]] void become_command(const Command& command, const std::string& home, std::vector<std::string> environment,
                                 bool switches_user, int channel) {
  setsid();
  for (int each = 1; each < NSIG; ++each) signal(each, SIG_DFL);
  sigset_t none{};
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  umask(022);
  const SeccompFilter filter;
  send_byte(channel, spawn_request);
  const ShellCommand shell(receive_line(channel, command), std::move(environment));  // from here on it is traced
  set_limits();
  syscall(SYS_close_range, STDERR_FILENO + 1, ~0U, 0);
  const bool is_user = !switches_user || (setgroups(1, &command.user->group) == 0 && setgid(command.user->group) == 0 &&
                                          setuid(command.user->user) == 0);
  if (!is_user || chdir(home.c_str()) != 0 || personality(ADDR_NO_RANDOMIZE) < 0 ||
      prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || prctl(PR_SET_TSC, PR_TSC_SIGSEGV, 0, 0, 0) != 0 ||
      !filter.install())
    _exit(errno);
  shell.exec();
}

[[noreturn]] void run_init(const Command& command, int namespaces, const Sandbox::Pipes& pipes, int requests,
                           int channel) {
  const std::string home = (namespaces & CLONE_NEWNS) != 0 ? mount_node_root(command, (namespaces & CLONE_NEWUSER) != 0)
                                                           : command.places.home.kept;
  std::vector<std::string> environment = command.environment;
  environment.push_back("HOME=" + home);
  umask(022);
  for (std::string& each : create_sdk_files(home == command.places.home.seen ? "/run" : command.places.scratch()))
    environment.push_back(std::move(each));
  const bool switches_user = command.user && command.user->user != geteuid();
  // Descriptors 0 to 4 become the standard streams and the two channels. All others belong to the simulator.
  std::array kept{command.talks ? pipes.input.read_end.get() : open("/dev/null", O_RDWR),
                  (command.talks ? pipes.output : pipes.log).write_end.get(), pipes.log.write_end.get(), requests,
                  channel};
  for (int& each : kept) each = fcntl(each, F_DUPFD, static_cast<int>(kept.size()));
  for (std::size_t i = 0; i < kept.size(); ++i) dup2(kept.at(i), static_cast<int>(i));
  syscall(SYS_close_range, kept.size(), ~0U, 0);
  requests = 3;
  channel = 4;
  sigset_t all{};
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, nullptr);
  signal(SIGCHLD, SIG_DFL);
  prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0);  // in case it is not PID 1
  prctl(PR_SET_NAME, "init", 0, 0, 0);
  for (char request = 0; (request = receive_byte(requests)) == spawn_request || request == reap_request;) {
    if (request == spawn_request) {
      const pid_t child = fork();
      if (child == 0) become_command(command, home, environment, switches_user, channel);
      if (child < 0) break;
    } else {
      while (waitpid(-1, nullptr, WNOHANG | __WALL) > 0) {
      }
      send_byte(requests, request);
    }
  }
  _exit(0);
}

}  // namespace

Sandbox::Pipe Sandbox::open_pipe() {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) fail_to_start();
  fchmod(ends[0], 0666);  // so that any user can open /dev/stdout
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

Sandbox::Sandbox(Command command) : command_(std::move(command)) {
  pipes_.log = open_pipe();
  if (command_.talks) {
    pipes_.input = open_pipe();
    pipes_.output = open_pipe();
    fcntl(pipes_.input.write_end.get(), F_SETFL, O_NONBLOCK);
  }
  rlimit files{};  // the simulator needs a descriptor for each of a node's, and for each file that is not synced
  getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
  if (command_.user && geteuid() == 0) give_directory_to(places().home.kept, *command_.user);

  auto [to_init, requests] = open_channel();
  auto [to_child, channel] = open_channel();
  const int on = 1;
  setsockopt(to_child.get(), SOL_SOCKET, SO_PASSCRED, &on, sizeof on);
  init_ = fork_sandboxed(namespaces_, command_.user);
  if (init_ < 0) fail_to_start();
  if (init_ == 0) run_init(command_, namespaces_, pipes_, requests.get(), channel.get());
  to_init_ = std::move(to_init);
  to_child_ = std::move(to_child);
}

Sandbox::~Sandbox() {
  send_byte(to_init_.get(), quit_request);
  while (waitpid(init_, nullptr, 0) < 0 && errno == EINTR) {
  }
}

pid_t Sandbox::fork_traced() {
  if (command_.user && command_.user->user != geteuid() && geteuid() != 0 && !has(CLONE_NEWUSER))
    throw NotAllowed("cannot run a node as another \"user\": that needs root or unprivileged user namespaces");
  send_byte(to_init_.get(), spawn_request);
  const pid_t child = receive_sender(to_child_.get());
  if (child == 0) throw NotAllowed("cannot start a program: its sandbox could not be set up");
  if (!Tracee::attach(child)) {
    const int error = errno;
    kill(child, SIGKILL);
    refuse(error);
  }
  return child;
}

pid_t Sandbox::spawn() {
  pollfd unread{pipes_.input.read_end.get(), POLLIN, 0};  // input that the last process left behind
  for (std::array<char, 4096> bytes{}; poll(&unread, 1, 0) > 0 && read(unread.fd, bytes.data(), bytes.size()) > 0;) {
  }
  const pid_t child = fork_traced();
  send_byte(to_child_.get(), spawn_request);
  return child;
}

pid_t Sandbox::spawn(const ExtraCommand& extra) {
  const Descriptor null(open("/dev/null", O_RDWR | O_CLOEXEC));
  const Descriptor line(memfd_create("line", MFD_CLOEXEC));
  if (::write(line.get(), extra.line.data(), extra.line.size()) != std::ssize(extra.line)) fail_to_start();
  PassedDescriptors passed{extra.streams[0], extra.streams[1], extra.streams[2], line.get()};
  std::ranges::replace(passed, -1, null.get());
  const pid_t child = fork_traced();
  send_descriptors(to_child_.get(), spawn_request, passed);
  return child;
}

void Sandbox::reap_orphans() {
  send_byte(to_init_.get(), reap_request);
  receive_byte(to_init_.get());
}

void Sandbox::refuse(int error) {
  throw NotAllowed(
      fmt::format("cannot intercept system calls with seccomp and ptrace: {}. In a container this needs --security-opt "
                  "seccomp=unconfined --cap-add SYS_PTRACE",
                  std::strerror(error)));
}

}  // namespace orrery::programs
