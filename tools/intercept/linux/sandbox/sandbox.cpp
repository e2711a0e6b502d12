// The simulator's side of a sandbox. The other side is init_process.cpp.
#include "tools/intercept/linux/sandbox/sandbox.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"
#include "tools/intercept/linux/sandbox/init_process.hpp"
#include "tools/intercept/linux/sandbox/interpreters.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/scheduler/tracee.hpp"

namespace orrery::programs {
namespace {

[[noreturn]] void fail_to_start() { throw NotAllowed(fmt::format("cannot start a program: {}", std::strerror(errno))); }

[[noreturn]] void refuse_interception(int error) {
  throw NotAllowed(
      fmt::format("cannot intercept system calls with seccomp and ptrace: {}. In a container this needs --security-opt "
                  "seccomp=unconfined --cap-add SYS_PTRACE",
                  std::strerror(error)));
}

/// Waits for a child of the init process, and returns the ID that it has in this PID namespace. Throws NotAllowed.
pid_t receive_child(int socket) {
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(ucred))> control{};
  std::array<char, 4096> text{};
  iovec data{text.data(), text.size() - 1};
  msghdr message{nullptr, 0, &data, 1, control.data(), control.size(), 0};
  if (recvmsg(socket, &message, 0) <= 0 || CMSG_FIRSTHDR(&message) == nullptr)
    throw NotAllowed("cannot start a program: its sandbox could not be set up");
  if (text.front() == failure_report) throw NotAllowed(&text[1]);
  ucred sender{};
  std::memcpy(&sender, CMSG_DATA(CMSG_FIRSTHDR(&message)), sizeof sender);
  return sender.pid;
}

void send_descriptors(int socket, char byte, const PassedDescriptors& descriptors) {
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof descriptors)> control{};
  const cmsghdr header{CMSG_LEN(sizeof descriptors), SOL_SOCKET, SCM_RIGHTS};
  std::memcpy(control.data(), &header, sizeof header);
  std::memcpy(control.data() + CMSG_LEN(0), descriptors.data(), sizeof descriptors);
  iovec data{&byte, 1};
  const msghdr message{nullptr, 0, &data, 1, control.data(), control.size(), 0};
  if (sendmsg(socket, &message, MSG_NOSIGNAL) != 1) fail_to_start();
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

void give_directory_to(const std::string& directory, const UserIds& user) {
  std::error_code failed;
  static_cast<void>(!lchown(directory.c_str(), user.user, user.group));
  for (const auto& entry : std::filesystem::recursive_directory_iterator(directory, failed))
    static_cast<void>(!lchown(entry.path().c_str(), user.user, user.group));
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
  init_ = fork_sandboxed(
      namespaces_, command_.container ? UserIds{} : command_.user.value_or(UserIds{default_user_id, default_user_id}));
  if (init_ < 0) fail_to_start();
  if (init_ == 0) run_init(*this, requests.get(), channel.get());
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
  const pid_t child = receive_child(to_child_.get());
  note_node_root(init_);
  if (!Tracee::attach(child)) {
    const int error = errno;
    kill(child, SIGKILL);
    refuse_interception(error);
  }
  return child;
}

pid_t Sandbox::spawn() {
  pollfd unread{pipes_.input.read_end.get(), POLLIN, 0};  // input that the last process left behind
  for (std::array<char, 4096> bytes{}; poll(&unread, 1, 0) > 0 && read(unread.fd, bytes.data(), bytes.size()) > 0;) {
  }
  if (command_.container) last_program_ = arguments_in_container(command_, command_.line).front();
  const pid_t child = fork_traced();
  send_byte(to_child_.get(), spawn_request);
  return child;
}

pid_t Sandbox::spawn(const ExtraCommand& extra) {
  if (command_.container) last_program_ = arguments_in_container(command_, extra.line).front();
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

void Sandbox::report_failed_start(int status) const {
  if (status < exec_failure) refuse_interception(status);
  const int error = status - exec_failure;
  if (!command_.container) throw NotAllowed(fmt::format("cannot execute /bin/sh: {}", std::strerror(error)));
  const std::string missing = error == ENOENT ? explain_missing_interpreter(command_, last_program_) : "";
  throw tools::BadInput(fmt::format("{}: cannot execute {} in its image: {}", command_.host_name, last_program_,
                                    missing.empty() ? std::strerror(error) : missing));
}

}  // namespace orrery::programs
