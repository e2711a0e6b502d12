// A message counts as queued only after its bytes are in place. If the child dies in the middle of a flush, the parent
// tells from the offsets which bytes it has already received.
#include "tools/engine/executor/child_channel.hpp"

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <iostream>
#include <new>

#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "tools/base/console/interrupt.hpp"
#include "tools/engine/executor/instrumentation.hpp"
#include "tools/engine/executor/thrown.hpp"

namespace orrery::tools {
namespace {

ChildChannel* own_channel = nullptr;  // null unless this process is a supervised child

bool receive_fully(int socket, char* into, std::size_t size) {
  while (size > 0) {
    const ssize_t got = recv(socket, into, size, 0);
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) return false;
    into += got;
    size -= static_cast<std::size_t>(got);
  }
  return true;
}

/// A terminal or a batch system signals the whole process group; normally the parent decides what happens then.
void set_termination_signals(bool handles_them) {
  for (const int number : ending_signals) {
    struct sigaction inherited {};
    sigaction(number, nullptr, &inherited);
    std::signal(number, handles_them && inherited.sa_handler != SIG_IGN ? SIG_DFL : SIG_IGN);
  }
}

/// In bytes; 0 if /proc is not mounted.
std::uint64_t address_space_in_use() {
  std::uint64_t pages = 0;
  std::ifstream("/proc/self/statm") >> pages;
  return pages * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
}

/// Sanitizers report fatal signals themselves, and reserve more address space than any limit allows.
void set_crash_behavior_and_memory(const ProcessLimits& limits) {
  if (campaign::has_sanitizer()) return;
  for (const int fatal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT}) std::signal(fatal, SIG_DFL);
  const rlimit no_core{0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
  rlimit limit{};
  if (limits.memory == 0 || getrlimit(RLIMIT_AS, &limit) != 0) return;
  // The hard limit stays, for binaries that this process starts.
  limit.rlim_cur = limits.memory + (limits.memory_is_extra ? address_space_in_use() : 0);
  setrlimit(RLIMIT_AS, &limit);
}

void flush_standard_streams() {
  std::fflush(stdout);
  std::cout.flush();
}

}  // namespace

std::array<char, message_header_bytes> message_header(char kind, std::uint64_t length) {
  std::array<char, message_header_bytes> header{kind};
  std::memcpy(header.data() + 1, &length, sizeof length);
  return header;
}

bool send_fully(int socket, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t sent = ::send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno == EINTR) continue;
    if (sent <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(sent));
  }
  return true;
}

ChildChannel::ChildChannel(ChildState& state, int socket, const CapturedOutput& output, const ProcessLimits& limits)
    : state_(state), socket_(socket), output_(output) {
  own_channel = this;
  sim::crash_context = &state.at;
  set_termination_signals(limits.forwards_signals);
  set_crash_behavior_and_memory(limits);
  dup2(output.descriptor(), STDERR_FILENO);
  if (limits.captures_stdout) dup2(output.descriptor(), STDOUT_FILENO);
}

void ChildChannel::send_or_exit(std::string_view bytes) const {
  if (!send_fully(socket_, bytes)) _exit(1);
}

void ChildChannel::send(char kind, std::string_view bytes) {
  const auto header = message_header(kind, bytes.size());
  const std::uint64_t size = header.size() + bytes.size();
  if (state_.queued - state_.flushed + size > state_.queue.size()) flush();
  const std::uint64_t end = state_.queued + size;
  if (size > state_.queue.size()) {
    send_or_exit({header.data(), header.size()});
    send_or_exit(bytes);
    state_.flushed = end;
  } else {
    char* const free_space = state_.queue.data() + (state_.queued - state_.flushed);
    std::memcpy(free_space, header.data(), header.size());
    bytes.copy(free_space + header.size(), bytes.size());
  }
  state_.queued.store(end, std::memory_order_release);
}

void ChildChannel::flush() {
  send_or_exit({state_.queue.data(), state_.queued - state_.flushed});
  state_.flushed = state_.queued.load();
}

void ChildChannel::wait_for_parent() {
  end_task();
  state_.at = {};
  flush_standard_streams();
  send(waiting_message, {});
  flush();
  if (!next_request()) finish();
  begin_task();
}

std::optional<std::string> ChildChannel::next_request() const {
  std::array<char, message_header_bytes> header{};
  if (!receive_fully(socket_, header.data(), header.size())) return std::nullopt;
  std::uint64_t length = 0;
  std::memcpy(&length, header.data() + 1, sizeof length);
  std::string request(length, '\0');
  if (!receive_fully(socket_, request.data(), request.size())) return std::nullopt;
  return request;
}

std::string ChildChannel::read_output() {
  flush_standard_streams();
  const std::uint64_t begin = state_.output_read;
  if (begin == ChildState::not_reading) dup2(output_.descriptor(), STDOUT_FILENO);
  const std::uint64_t end = output_.size();
  std::string text = output_.between(begin, end);
  state_.output_read = end;
  return text;
}

std::string ChildChannel::look_at_output() {
  const std::uint64_t begin = std::exchange(output_seen_, output_.size());
  return output_.between(begin, output_seen_);
}

void ChildChannel::finish() {
  set_task(0);
  flush_standard_streams();
  campaign::write_coverage();
  state_.end = ChildState::End::finished;
  _exit(0);
}

void ChildChannel::fail() {
  try {
    throw;
  } catch (const std::bad_alloc&) {
    state_.end = ChildState::End::out_of_memory;
  } catch (...) {
    send(exception_message, encode_current_exception());
  }
  flush_standard_streams();
  campaign::write_coverage();
  _exit(1);
}

std::string output_since_last_look() { return own_channel == nullptr ? std::string() : own_channel->look_at_output(); }

void restart_time_limit() {
  if (own_channel != nullptr && own_channel->has_task()) own_channel->begin_task();
}

std::string new_output() { return own_channel == nullptr ? std::string() : own_channel->read_output(); }

}  // namespace orrery::tools
