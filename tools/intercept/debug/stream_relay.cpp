// The simulator keeps the command's ends open too. It needs them to tell which file a thread waits for, and to know
// that a terminal has processed a key.
#include "tools/intercept/debug/stream_relay.hpp"

#include <algorithm>
#include <cerrno>
#include <climits>

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "tools/intercept/linux/io/epoll.hpp"
#include "tools/intercept/linux/net/socket.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

bool is_readable_now(int descriptor) {
  pollfd asked{descriptor, POLLIN, 0};
  return poll(&asked, 1, 0) > 0;
}

struct stat status_of_descriptor(int descriptor) {
  struct stat status {};
  fstat(descriptor, &status);
  return status;
}

/// The files for which a blocked thread waits, including the simulated members of an epoll instance.
std::vector<File*> awaited_files(const Thread& thread) {
  std::vector<File*> files;
  if (thread.state != Thread::State::blocked || thread.process->is_stopped) return files;
  for (const Wait::Watch& watch : thread.wait.files)
    if (watch.events != POLLOUT) files.push_back(watch.file.get());
  for (std::size_t i = 0; i < files.size(); ++i)
    if (const Epoll* const epoll = files[i]->as<Epoll>())
      for (File* const member : epoll->simulated_members()) files.push_back(member);
  return files;
}

/// Whether the host's part of an epoll instance watches the file; see proc_pid_fdinfo(5).
bool has_host_member(const Epoll& epoll, const struct stat& file) {
  constexpr unsigned minor_bits = 20;
  const std::string member =
      fmt::format(" ino:{:x} sdev:{:x}\n", file.st_ino, major(file.st_dev) << minor_bits | minor(file.st_dev));
  return content_of(fmt::format("/proc/self/fdinfo/{}", epoll.descriptor())).contains(member);
}

}  // namespace

TerminalSettings::TerminalSettings(const UserStreams& user)
    : terminal_(user.input.get()),
      is_terminal_(isatty(user.output.get()) == 1 && tcgetattr(terminal_, &settings_) == 0) {}

TerminalSettings::~TerminalSettings() {
  if (is_terminal_) tcsetattr(terminal_, TCSANOW, &settings_);
}

StreamRelay::StreamRelay(const UserStreams& user, const Sandbox& sandbox) : user_(user), settings_(user) {
  is_terminal_ = open_terminal(sandbox);
  if (!is_terminal_) {
    Sandbox::Pipe pipe = Sandbox::open_pipe();
    command_ends_[STDIN_FILENO] = std::move(pipe.read_end);
    input_ = std::move(pipe.write_end);
    open_outlet(STDOUT_FILENO, user.output);
  }
  if (!is_terminal_ || isatty(user.error.get()) != 1) open_outlet(STDERR_FILENO, user.error);
  fcntl(input_.get(), F_SETFL, O_NONBLOCK);
}

bool StreamRelay::open_terminal(const Sandbox& sandbox) {
  termios settings{};
  if (isatty(user_.output.get()) != 1 || tcgetattr(user_.input.get(), &settings) != 0) return false;
  constexpr int flags = O_RDWR | O_NOCTTY | O_CLOEXEC;
  const std::string root = fmt::format("/proc/{}/root", sandbox.init_process());
  Descriptor master(open((root + "/dev/ptmx").c_str(), flags));
  const int unlocked = 0;
  if (ioctl(master.get(), TIOCSPTLCK, &unlocked) != 0) return false;
  for (Descriptor& end : command_ends_) end = Descriptor(ioctl(master.get(), TIOCGPTPEER, flags));
  const int terminal = command_ends_[STDIN_FILENO].get();
  fchmod(terminal, 0666);  // the node may have another user
  tcsetattr(terminal, TCSANOW, &settings);
  input_ = Descriptor(fcntl(master.get(), F_DUPFD_CLOEXEC, 0));
  outlets_.push_back({std::move(master), user_.output.get()});
  pass_window_size();
  cfmakeraw(&settings);
  tcsetattr(user_.input.get(), TCSANOW, &settings);
  return true;
}

void StreamRelay::open_outlet(std::size_t stream, const Descriptor& to) {
  if (stream == STDERR_FILENO && !is_terminal_) {
    // After 2>&1 both share a pipe, which keeps their order.
    const struct stat error = status_of_descriptor(to.get());
    const struct stat output = status_of_descriptor(user_.output.get());
    if (error.st_dev == output.st_dev && error.st_ino == output.st_ino) {
      command_ends_[stream] = Descriptor(fcntl(command_ends_[STDOUT_FILENO].get(), F_DUPFD_CLOEXEC, 0));
      return;
    }
  }
  Sandbox::Pipe pipe = Sandbox::open_pipe();
  command_ends_.at(stream) = std::move(pipe.write_end);
  outlets_.push_back({std::move(pipe.read_end), to.get()});
}

std::array<int, 3> StreamRelay::command_streams() const {
  return {command_ends_[0].get(), command_ends_[1].get(), command_ends_[2].get()};
}

bool StreamRelay::is_awaited_by(const Thread& thread) const {
  const struct stat input = status_of_descriptor(command_ends_[STDIN_FILENO].get());
  return std::ranges::any_of(awaited_files(thread), [&](File* file) {
    if (const Epoll* const epoll = file->as<Epoll>()) return has_host_member(*epoll, input);
    const HostFile* const host = file->as<HostFile>();
    if (host == nullptr) return false;
    const struct stat status = status_of_descriptor(host->descriptor());
    const bool is_dev_tty = S_ISCHR(status.st_mode) && status.st_rdev == makedev(5, 0);
    return (is_terminal_ && is_dev_tty) || (status.st_dev == input.st_dev && status.st_ino == input.st_ino);
  });
}

bool waits_for_socket(const Thread& thread) {
  return std::ranges::any_of(awaited_files(thread), [](File* file) { return file->as<Socket>() != nullptr; });
}

bool StreamRelay::pass_output() {
  bool has_changed = false;
  std::array<char, PIPE_BUF> bytes{};
  for (Outlet& outlet : outlets_)
    while (is_readable_now(outlet.from.get())) {
      const ssize_t count = ::read(outlet.from.get(), bytes.data(), bytes.size());
      if (count <= 0) break;
      has_changed = true;
      // If the user's reader is gone, the command gets SIGPIPE.
      if (!write_fully(outlet.to, {bytes.data(), static_cast<std::size_t>(count)})) outlet.from = Descriptor();
    }
  return has_changed;
}

bool StreamRelay::pass_window_size() {
  winsize window{};
  if (ioctl(user_.output.get(), TIOCGWINSZ, &window) != 0) return false;
  if (window.ws_row == window_.ws_row && window.ws_col == window_.ws_col) return false;
  window_ = window;
  return ioctl(input_.get(), TIOCSWINSZ, &window) == 0;
}

bool StreamRelay::pass_input() {
  if (has_input_ended()) return false;
  if (is_terminal_ && pass_window_size()) return true;
  if (unsent_.empty()) {
    if (user_.input.is_open() && !is_readable_now(user_.input.get())) return false;
    std::array<char, PIPE_BUF> bytes{};
    const ssize_t count = ::read(user_.input.get(), bytes.data(), bytes.size());
    if (count < 0 && (errno == EINTR || errno == EAGAIN)) return false;
    if (count <= 0) {
      input_ = Descriptor();
      if (is_terminal_) outlets_.front().from = Descriptor();  // hangs up
      return true;
    }
    unsent_.assign(bytes.data(), static_cast<std::size_t>(count));
  }
  const ssize_t written = ::write(input_.get(), unsent_.data(), unsent_.size());
  if (written <= 0) return false;
  is_line_sent_ = is_line_sent_ || unsent_.find_first_of("\r\n") < static_cast<std::size_t>(written);
  unsent_.erase(0, static_cast<std::size_t>(written));
  is_readable_now(command_ends_[STDIN_FILENO].get());  // waits for the terminal, which may send a signal
  return true;
}

void StreamRelay::wait() const {
  constexpr int until_window_check_ms = 100;
  std::vector<pollfd> asked{{has_input_ended() || !unsent_.empty() ? -1 : user_.input.get(), POLLIN, 0}};
  for (const Outlet& outlet : outlets_) asked.push_back({outlet.from.get(), POLLIN, 0});
  poll(asked.data(), asked.size(), until_window_check_ms);
}

}  // namespace orrery::programs
