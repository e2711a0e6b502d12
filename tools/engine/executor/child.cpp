// Only waitpid() says that the child has ended: processes that it has forked may keep its socket open.
#include "tools/engine/executor/child.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <sstream>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/engine/executor/event_time_limit.hpp"
#include "tools/engine/executor/instrumentation.hpp"
#include "tools/engine/executor/last_words.hpp"

namespace orrery::tools {

std::chrono::nanoseconds cpu_time_of(pid_t process) {
  clockid_t clock{};
  timespec time{};
  if (clock_getcpuclockid(process, &clock) != 0 || clock_gettime(clock, &time) != 0) return {};
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

namespace {

/// Includes descendants, such as unmodified binaries, that still run or have been waited for.
std::chrono::nanoseconds cpu_time_with_descendants(pid_t process) {
  constexpr int fields_before_cutime = 13;  // after the command name; see proc_pid_stat(5)
  std::string status;
  std::getline(std::ifstream(fmt::format("/proc/{}/stat", process)), status, '\0');
  std::istringstream fields(status.substr(status.rfind(')') + 1));
  std::string skipped;
  for (int i = 0; i < fields_before_cutime; ++i) fields >> skipped;
  std::int64_t user_ticks = 0;
  std::int64_t system_ticks = 0;
  fields >> user_ticks >> system_ticks;
  const std::chrono::nanoseconds tick = std::chrono::nanoseconds(std::chrono::seconds(1)) / sysconf(_SC_CLK_TCK);
  std::chrono::nanoseconds time = cpu_time_of(process) + (user_ticks + system_ticks) * tick;
  std::error_code gone;
  for (std::filesystem::directory_iterator thread(fmt::format("/proc/{}/task", process), gone), end; thread != end;
       thread.increment(gone)) {
    std::ifstream children(thread->path() / "children");
    for (pid_t child = 0; children >> child;) time += cpu_time_with_descendants(child);
  }
  return time;
}

}  // namespace

Child::Child(ProcessLimits limits, const Body& body) : limits_(std::move(limits)) {
  state_->time_limit_ns = limits_.time.count();
  std::array<int, 2> ends{-1, -1};
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
    throw std::system_error(errno, std::generic_category(), "cannot start a process: socketpair");
  socket_.emplace(ends[0]);
  const Descriptor childs_end(ends[1]);
  std::fflush(nullptr);  // otherwise both processes would print the buffered output
  std::cout.flush();
  const pid_t parent = getpid();
  pid_ = fork();
  if (pid_ < 0) throw std::system_error(errno, std::generic_category(), "cannot start a process: fork");
  if (pid_ > 0) return;
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent) _exit(1);
  socket_.reset();
  ChildChannel channel(*state_, childs_end.number(), output_, limits_);
  try {
    body(channel);
  } catch (...) {
    channel.fail();
  }
  channel.finish();
}

Child::~Child() {
  if (campaign::counts_coverage() && task() == 0) {  // an idle worker gets a second to write its counters
    shutdown(socket_->number(), SHUT_RDWR);
    for (int i = 0; i < 200 && !has_exited(); ++i) poll(nullptr, 0, 5);
  }
  if (wait_status_) return;
  kill(pid_, SIGKILL);
  while (waitpid(pid_, nullptr, 0) < 0 && errno == EINTR) {
  }
}

bool Child::request(std::string_view bytes) {
  output_begin_ = output_.size();
  const auto header = message_header('r', bytes.size());
  return send_fully(socket_->number(), std::string(header.data(), header.size()).append(bytes));
}

void Child::resume() {
  if (std::exchange(is_waiting_, false)) static_cast<void>(request({}));  // if it is gone, update() finds that out
}

bool Child::has_exited() {
  int status = 0;
  if (!wait_status_ && waitpid(pid_, &status, WNOHANG) != 0) wait_status_ = status;
  return wait_status_.has_value();
}

bool Child::update(const Receive& receive) {
  const bool exited = has_exited();
  if (!exited) {
    read_socket(receive);
    enforce_time_limits();
    return true;
  }
  while (read_socket(receive)) {
  }
  if (const std::uint64_t queued = state_->queued; received_ < queued)
    add_received({state_->queue.data() + (received_ - state_->flushed), queued - received_}, receive);
  return false;
}

bool Child::read_socket(const Receive& receive) {
  std::array<char, std::size_t{64} << 10U> buffer;
  const ssize_t got = socket_closed_ ? 0 : recv(socket_->number(), buffer.data(), buffer.size(), MSG_DONTWAIT);
  socket_closed_ = got == 0 || (got < 0 && errno != EAGAIN && errno != EINTR);
  pass_on_output();  // what was printed before a message is passed on before it
  if (got > 0) add_received({buffer.data(), static_cast<std::size_t>(got)}, receive);
  return got > 0;
}

void Child::add_received(std::string_view bytes, const Receive& receive) {
  received_ += bytes.size();
  partial_message_.append(bytes);
  std::string_view rest = partial_message_;
  while (rest.size() >= message_header_bytes) {
    std::uint64_t length = 0;
    std::memcpy(&length, rest.data() + 1, sizeof length);
    if (rest.size() - message_header_bytes < length) break;
    const std::string_view message = rest.substr(message_header_bytes, length);
    if (rest.front() == exception_message)
      thrown_ = decode_exception(message);
    else if (rest.front() == waiting_message)
      is_waiting_ = true;
    else
      receive(rest.front(), message);
    rest.remove_prefix(message_header_bytes + length);
  }
  partial_message_.erase(0, partial_message_.size() - rest.size());
}

void Child::pass_on_output() {
  const std::uint64_t end = output_.size();
  if (limits_.on_output && end > output_passed_on_) limits_.on_output(output_.between(output_passed_on_, end));
  output_passed_on_ = end;
  output_.discard_before(std::min<std::uint64_t>(end, state_->output_read));
}

bool Child::Stopwatch::has_reached(std::chrono::nanoseconds limit,
                                   const std::function<std::chrono::nanoseconds()>& cpu_time) const {
  constexpr int sleeping_factor = 10;
  const Clock::duration passed = Clock::now() - started;
  return passed >= limit && (passed / sleeping_factor >= limit || cpu_time() - cpu_time_then >= limit);
}

bool Child::is_task_late() {
  constexpr Duration progress_min = std::chrono::seconds(1);  // a busy loop can advance the time too, but in tiny steps
  const std::chrono::nanoseconds limit = time_limit();
  if (limit.count() <= 0) return false;
  const Duration simulated_time = state_->at.now;
  simulated_time_then_ = std::min(simulated_time_then_, simulated_time);  // a new run may have begun
  const bool has_progressed = limits_.times_events
                                  ? has_left_event_
                                  : limits_.allows_slow_runs && simulated_time - simulated_time_then_ >= progress_min;
  // Servers may take long to start, while no simulated time passes.
  const auto cpu_time = [this] {
    return limits_.allows_slow_runs || limits_.times_events ? cpu_time_of(pid_) : cpu_time_with_descendants(pid_);
  };
  if (const std::uint64_t running = task(); running != timed_task_ || has_progressed) {
    simulated_time_then_ = simulated_time;
    timed_task_ = running;
    task_watch_ = {Clock::now(), cpu_time()};
  }
  return timed_task_ != 0 && task_watch_.has_reached(limit, cpu_time);
}

bool Child::is_event_late() {
  const std::chrono::nanoseconds limit = EventTimeLimit::current();
  if (limit.count() <= 0) return false;
  const auto cpu_time = [this] { return cpu_time_of(pid_); };
  if (has_left_event_ || task() == 0) event_watch_ = {Clock::now(), cpu_time()};
  return event_watch_.has_reached(limit, cpu_time);
}

void Child::enforce_time_limits() {
  constexpr std::chrono::seconds time_to_record_stack{2};
  if (!exceeded_limit_) {
    const std::uint64_t event = mix(mix(state_->at.event, state_->at.milestones), task());
    has_left_event_ =
        std::exchange(event_then_, event) != event || state_->at.doing == sim::CrashContext::Doing::nothing;
    if (is_task_late())
      exceeded_limit_ = time_limit();
    else if (is_event_late())
      exceeded_limit_ = EventTimeLimit::current();
    else
      return;
    kill_at_ = Clock::now();
    if (limits_.shows_stack && !campaign::has_sanitizer()) {
      kill(pid_, SIGABRT);  // see CrashStack
      kill_at_ += time_to_record_stack;
    }
  }
  if (Clock::now() >= kill_at_) kill(pid_, SIGKILL);
}

void Child::wait(std::chrono::microseconds timeout) { wait_for_any(std::array{this}, timeout); }

std::vector<bool> Child::wait_for_any(std::span<Child* const> children, std::chrono::microseconds timeout) {
  constexpr std::chrono::microseconds until_exit{200};  // a process closes its socket just before waitpid() sees it
  std::vector<pollfd> sockets;
  sockets.reserve(children.size());
  for (const Child* child : children) {
    sockets.push_back({child->socket_closed_ ? -1 : child->socket_->number(), POLLIN, 0});
    if (child->socket_closed_) timeout = std::min(timeout, until_exit);
  }
  const timespec time{timeout.count() / 1'000'000, timeout.count() % 1'000'000 * 1000};
  ppoll(sockets.data(), sockets.size(), &time, nullptr);
  std::vector<bool> active;
  active.reserve(sockets.size());
  for (const pollfd& each : sockets) active.push_back(each.fd < 0 || each.revents != 0);
  return active;
}

std::string Child::cause_of_death() const {
  if (exceeded_limit_)
    return fmt::format("took longer than {:g} s", std::chrono::duration<double>(*exceeded_limit_).count());
  if (state_->end == ChildState::End::out_of_memory) return "out of memory";
  return thrown_ ? thrown_->how : campaign::death_of(wait_status_.value_or(0));
}

std::optional<Death> Child::death() const {
  if (state_->end == ChildState::End::finished) return std::nullopt;
  return Death{cause_of_death(), campaign::readable_words(output_.tail_after(output_begin_)),
               output_.tail_after(state_->output_read), state_->at};
}

bool Child::was_killed_from_outside() const {
  const int status = wait_status_.value_or(0);
  return !exceeded_limit_ && WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL;
}

void Child::adopt(pid_t successor) {
  pid_ = successor;
  wait_status_.reset();
  thrown_.reset();
  exceeded_limit_.reset();
  timed_task_ = 0;
  output_begin_ = output_.size();
  state_->task = 0;
  state_->end = ChildState::End::none;
  state_->at = {};
  // The process that replaces the dead child continues the stream after the last complete message.
  received_ -= std::exchange(partial_message_, {}).size();
  state_->flushed = received_;
  state_->queued = received_;
}

}  // namespace orrery::tools
