// A call that certainly does not block is simply passed on. Any other is tried with execute_without_blocking(), which
// also yields the kernel's own errors for a descriptor of the wrong kind.
#include "tools/intercept/linux/io/host_file.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/scheduler/signal_delivery.hpp"

namespace orrery::programs {

HostFile::HostFile(Descriptor duplicate, const struct stat& status)
    : duplicate_(std::move(duplicate)),
      type_(status.st_mode & S_IFMT),
      is_terminal_(type_ == S_IFCHR && isatty(descriptor()) == 1) {}

std::uint32_t HostFile::events(Kernel& kernel, Thread&) {
  if (std::exchange(polled_at_, kernel.host_changes) == kernel.host_changes) return events_;
  pollfd asked{descriptor(), POLLIN | POLLOUT | POLLPRI | POLLRDHUP | POLLRDNORM | POLLWRNORM, 0};
  while (poll(&asked, 1, 0) < 0 && errno == EINTR) {
  }
  events_ = static_cast<std::uint16_t>(asked.revents);
  return events_;
}

/// Data passes through a pseudo-terminal in a kernel worker thread. poll() waits for that, but epoll does not.
bool HostFile::suits_host_epoll(std::uint32_t events) const { return !is_terminal_ || (events & EPOLLET) != 0; }

std::string HostFile::description() const {
  if (type_ == S_IFIFO) return "a pipe";
  return type_ == S_IFSOCK ? "a Unix socket" : link_target(fmt::format("/proc/self/fd/{}", descriptor()));
}

bool HostFile::is_nonblocking() const { return (fcntl(descriptor(), F_GETFL) & O_NONBLOCK) != 0; }

bool HostFile::is_stream_socket() const {
  int kind = 0;
  socklen_t size = sizeof kind;
  return getsockopt(descriptor(), SOL_SOCKET, SO_TYPE, &kind, &size) == 0 && kind == SOCK_STREAM;
}

Duration HostFile::timeout(std::uint32_t wanted) const {
  timeval limit{};
  socklen_t size = sizeof limit;
  if (type_ == S_IFSOCK)
    getsockopt(descriptor(), SOL_SOCKET, wanted == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO, &limit, &size);
  return to_duration(limit) == Duration(0) ? forever : to_duration(limit);
}

Answer HostFile::execute_or_wait(Kernel& kernel, Thread& thread, std::uint32_t wanted) {
  const std::int64_t result = thread.tracee.execute_without_blocking(thread.call.request);
  return would_block(result) ? wait_for(kernel, thread, wanted, timeout(wanted)) : returns(result);
}

Answer HostFile::transfer_all(Kernel& kernel, Thread& thread, const Transfer& transfer, std::uint32_t wanted) {
  std::uint64_t& progress = thread.call.progress;
  do {
    SyscallRequest request = thread.call.request;
    if (progress > 0) {
      const Transfer::Buffer rest = transfer.buffer_at(progress);
      const int number = type_ != S_IFSOCK ? SYS_write : wanted == POLLIN ? SYS_recvfrom : SYS_sendto;
      request = {number, {thread.argument(0), rest.address, rest.size, static_cast<unsigned>(transfer.message_flags)}};
    }
    const std::int64_t result = thread.tracee.execute_without_blocking(request);
    if (would_block(result)) return wait_for(kernel, thread, wanted, timeout(wanted));
    if (result <= 0 && progress == 0) return returns(result);
    if (result <= 0) break;
    progress += static_cast<std::uint64_t>(result);
  } while (progress < transfer.size());
  return returns(static_cast<std::int64_t>(progress));
}

Answer HostFile::read(Kernel& kernel, Thread& thread, const Transfer& transfer) {
  if (type_ == S_IFREG) return kernel.file_calls.read(thread, *this, transfer);
  if (type_ == S_IFDIR || (transfer.message_flags & MSG_DONTWAIT) != 0) return by_kernel();
  const bool wants_all = (transfer.message_flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL;
  if (wants_all && !is_nonblocking() && is_stream_socket()) return transfer_all(kernel, thread, transfer, POLLIN);
  if ((events(kernel, thread) & POLLIN) == 0)
    return is_nonblocking() ? by_kernel() : execute_or_wait(kernel, thread, POLLIN);
  // A long read of /dev/zero is cut short if the watchdog pauses it, which it never does during execute().
  return type_ == S_IFCHR && !is_terminal_ ? returns(thread.execute()) : by_kernel();
}

Answer HostFile::write(Kernel& kernel, Thread& thread, const Transfer& transfer) {
  if (type_ == S_IFREG) return kernel.file_calls.write(kernel, thread, *this, transfer);
  if (type_ == S_IFDIR || (transfer.message_flags & MSG_DONTWAIT) != 0 || is_nonblocking()) return by_kernel();
  if (type_ != S_IFCHR) return transfer_all(kernel, thread, transfer, POLLOUT);
  const bool is_full = is_terminal_ && (events(kernel, thread) & (POLLOUT | POLLHUP)) == 0;
  return is_full ? wait_for(kernel, thread, POLLOUT) : by_kernel();
}

SignalFile::SignalFile(Descriptor duplicate, const struct stat& status) : HostFile(std::move(duplicate), status) {
  reload_mask();
}

void SignalFile::reload_mask() {
  constexpr std::string_view field = "sigmask:";
  const std::string info = content_of(fmt::format("/proc/self/fdinfo/{}", descriptor()));
  if (const std::size_t at = info.find(field); at != std::string::npos)
    mask_ = std::strtoull(info.c_str() + at + field.size(), nullptr, 16);
}

std::uint32_t SignalFile::events(Kernel&, Thread& thread) {
  return (pending_signals(thread) & mask_) != 0 ? POLLIN : 0;
}

Answer RandomDevice::read(Kernel& kernel, Thread& thread, const Transfer& transfer) {
  constexpr std::uint64_t read_max = (std::uint64_t{32} << 20U) - 1;  // as in random(4)
  if (transfer.is_socket_call) return by_kernel();
  const std::string bytes = kernel.random_bytes(*thread.process, std::min(transfer.size(), read_max));
  return transfer.scatter(thread.memory(), 0, bytes) ? returns(std::ssize(bytes)) : fails(EFAULT);
}

Answer RandomDevice::write(Kernel&, Thread&, const Transfer& transfer) {
  return transfer.is_socket_call ? by_kernel() : returns(static_cast<std::int64_t>(transfer.size()));
}

}  // namespace orrery::programs
