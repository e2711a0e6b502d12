// A call that has already transferred bytes returns their number, and leaves an error for the next call.
#include "tools/intercept/linux/net/socket.hpp"

#include <algorithm>
#include <csignal>
#include <cstddef>

#include <poll.h>
#include <sys/socket.h>

#include "tools/intercept/linux/net/control_messages.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/signal_delivery.hpp"

namespace orrery::programs {
namespace {

/// Fills in the results of recvmsg() other than the data and the address.
void store_message_header(const Memory& memory, const Transfer& transfer, std::string control, int flags) {
  if (truncate_control(control, transfer.control.address == 0 ? 0 : transfer.control.size)) flags |= MSG_CTRUNC;
  if (!control.empty() && !memory.write(transfer.control.address, control.data(), control.size())) control.clear();
  memory.put(transfer.header_at + offsetof(msghdr, msg_controllen), control.size());
  memory.put(transfer.header_at + offsetof(msghdr, msg_flags), flags);
}

/// Returns 0 or an errno.
int load_envelope(const Memory& memory, const Transfer& transfer, Socket::Envelope& envelope) {
  constexpr std::uint64_t control_size_max = 20'480;  // net.core.optmem_max
  envelope.is_urgent = (transfer.message_flags & MSG_OOB) != 0;
  if (transfer.control.size > control_size_max) return ENOBUFS;
  if (transfer.control.size > 0) {
    envelope.control.resize(transfer.control.size);
    if (!memory.read(transfer.control.address, envelope.control.data(), envelope.control.size())) return EFAULT;
  }
  return transfer.peer_at == 0 ? 0 : load_address(memory, transfer.peer_at, transfer.peer_size, envelope.to);
}

}  // namespace

int load_address(const Memory& memory, std::uint64_t at, std::uint64_t size, std::string& address) {
  if (size > sizeof(sockaddr_storage)) return EINVAL;
  address.resize(size);
  return memory.read(at, address.data(), size) ? 0 : EFAULT;
}

int store_address(const Memory& memory, std::uint64_t at, std::uint64_t size_at, std::string_view address) {
  const std::optional<int> capacity = memory.get<int>(size_at);
  if (!capacity) return EFAULT;
  if (*capacity < 0) return EINVAL;
  if (!memory.write(at, address.data(), std::min(static_cast<std::size_t>(*capacity), address.size()))) return EFAULT;
  memory.put(size_at, static_cast<socklen_t>(address.size()));
  return 0;
}

bool Socket::may_block(int message_flags) const { return !is_nonblocking && (message_flags & MSG_DONTWAIT) == 0; }

Answer Socket::wait_until(Kernel& kernel, Thread& thread, std::uint32_t wanted, int message_flags) {
  if (may_block(message_flags))
    return wait_for(kernel, thread, wanted, options_.timeout(wanted == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO));
  return thread.call.progress > 0 ? returns(static_cast<std::int64_t>(thread.call.progress)) : fails(EAGAIN);
}

Answer Socket::fail_send(Kernel& kernel, Thread& thread, int error, int message_flags) const {
  if (error == EPIPE && type_ == SOCK_STREAM && (message_flags & MSG_NOSIGNAL) == 0) {
    siginfo_t info{};
    info.si_signo = SIGPIPE;
    info.si_code = SI_QUEUE;
    send_signal(kernel, *thread.process, &thread, info);
    thread.has_priority = false;  // it is running
  }
  return fails(error);
}

int Socket::receive_into(Thread& thread, const Transfer& transfer, Received& received) {
  const int flags = transfer.message_flags;
  const bool is_stream = type_ == SOCK_STREAM;
  const bool peeks = (flags & MSG_PEEK) != 0;
  const bool wants_error = (flags & MSG_ERRQUEUE) != 0;
  const bool wants_urgent = is_stream && (flags & MSG_OOB) != 0;
  const std::uint64_t wanted = transfer.size();
  std::uint64_t enough = 0;
  if (is_stream && !peeks && !wants_urgent && may_block(flags))
    enough = (flags & MSG_WAITALL) != 0 ? wanted : std::min(wanted, low_watermark_);

  std::uint64_t& progress = thread.call.progress;
  do {
    if (progress > 0 && (is_at_mark() || (error_ != 0 && bytes_to_read() == 0))) break;
    if (const int error = wants_error    ? receive_error(wanted, received)
                          : wants_urgent ? receive_urgent(wanted, peeks, received)
                                         : receive(wanted - progress, peeks, received))
      return error;
    const bool discards = is_stream && (flags & MSG_TRUNC) != 0;
    if (!discards && !transfer.scatter(thread.memory(), progress, received.bytes)) return EFAULT;
    progress += received.bytes.size();
  } while (progress < enough && !received.bytes.empty());
  return 0;
}

Answer Socket::read(Kernel& kernel, Thread& thread, const Transfer& transfer) {
  const int flags = transfer.message_flags;
  if (transfer.position) return fails(ESPIPE);
  if (!transfer.is_socket_call && transfer.size() == 0) return returns(0);
  const int other_queue = flags & (MSG_ERRQUEUE | (type_ == SOCK_STREAM ? MSG_OOB : 0));  // these never block
  Received received;
  if (const int error = receive_into(thread, transfer, received))
    return error == EAGAIN && other_queue == 0 ? wait_until(kernel, thread, POLLIN, flags) : fails(error);

  const Memory& memory = thread.memory();
  const bool is_truncated = received.size > received.bytes.size();
  if (transfer.peer_at != 0)
    if (const int error = store_address(memory, transfer.peer_at, transfer.peer_size_at, received.sender))
      return fails(error);
  if (transfer.header_at != 0)
    store_message_header(memory, transfer, std::move(received.control), other_queue | (is_truncated ? MSG_TRUNC : 0));
  return returns(
      static_cast<std::int64_t>(is_truncated && (flags & MSG_TRUNC) != 0 ? received.size : thread.call.progress));
}

Answer Socket::write(Kernel& kernel, Thread& thread, const Transfer& transfer) {
  const int flags = transfer.message_flags;
  if (transfer.position) return fails(ESPIPE);
  if ((flags & MSG_OOB) != 0 && type_ != SOCK_STREAM) return fails(EOPNOTSUPP);
  if ((flags & MSG_FASTOPEN) != 0) return kernel.refuse(thread, "sendto(MSG_FASTOPEN)", EOPNOTSUPP);
  Envelope envelope;
  if (const int error = load_envelope(thread.memory(), transfer, envelope)) return fails(error);

  std::uint64_t& progress = thread.call.progress;
  do {
    if (progress > 0 && (error_ != 0 || (events(kernel, thread) & POLLHUP) != 0)) break;
    const std::optional<std::string> bytes = transfer.gather(thread.memory(), progress, send_capacity());
    if (!bytes) return fails(EFAULT);
    const int error = send(*bytes, envelope);
    if (error == EAGAIN || (error == 0 && bytes->empty() && progress < transfer.size()))
      return wait_until(kernel, thread, POLLOUT, flags);
    if (error != 0 && progress == 0) return fail_send(kernel, thread, error, flags);
    if (error != 0) break;
    progress += bytes->size();
  } while (progress < transfer.size());
  return returns(static_cast<std::int64_t>(progress));
}

std::optional<std::string> Socket::get_option(int level, int name) {
  if (level != SOL_SOCKET) return options_.get(level, name);
  switch (name) {
    case SO_ERROR:
      return bytes_of(take_error());
    case SO_TYPE:
      return bytes_of(type_);
    case SO_DOMAIN:
      return bytes_of(family_);
    case SO_PROTOCOL:
      return bytes_of(protocol_);
    case SO_ACCEPTCONN:
      return bytes_of(is_listening() ? 1 : 0);
    case SO_PEERCRED:
      return bytes_of(ucred{0, ~uid_t{0}, ~gid_t{0}});
    default:
      return options_.get(level, name);
  }
}

}  // namespace orrery::programs
