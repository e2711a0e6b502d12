// The socket system calls. Internet and netlink sockets are simulated, and Unix sockets are the host kernel's.
#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstddef>

#include <linux/netlink.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include "tools/intercept/linux/net/netlink_socket.hpp"
#include "tools/intercept/linux/net/tcp_socket.hpp"
#include "tools/intercept/linux/net/udp_socket.hpp"
#include "tools/intercept/linux/net/unix_sockets.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

/// The file of a call's first argument. At most one of the pointers is set.
struct SocketArgument {
  std::shared_ptr<File> file;
  Socket* simulated = nullptr;
  HostFile* host = nullptr;

  SocketArgument(Kernel& kernel, const Thread& thread)
      : file(kernel.files.find(kernel, thread, thread.int_argument(0))) {
    if (!file) return;
    simulated = file->as<Socket>();
    host = file->as<HostFile>();
  }
  /// The answer if it is not a simulated socket.
  [[nodiscard]] Answer otherwise() const { return host != nullptr ? by_kernel() : fails(file ? ENOTSOCK : EBADF); }
};

int load_address_argument(const Thread& thread, std::string& address) {
  return load_address(thread.memory(), thread.argument(1), static_cast<std::uint32_t>(thread.argument(2)), address);
}

Answer connect_unix(Kernel& kernel, Thread& thread, const HostFile& socket) {
  if (is_host_unix_address(kernel, thread, thread.argument(1), static_cast<std::uint32_t>(thread.argument(2))))
    return fails(ECONNREFUSED);
  autobind_for_credentials(kernel, thread, socket);
  const std::int64_t result = thread.tracee.execute_without_blocking(thread.call.request);
  if (result == 0 && is_connected_to_other_node(kernel, socket))
    return kernel.unsupported(thread, "connect (to a Unix socket of another node)", ECONNREFUSED);
  return would_block(result) ? thread.block({.resource = Resource::unix_listeners}) : returns(result);
}

bool joins_multicast_group(int level, int name) {
  return (level == IPPROTO_IP && (name == IP_ADD_MEMBERSHIP || name == MCAST_JOIN_GROUP)) ||
         (level == IPPROTO_IPV6 && name == IPV6_JOIN_GROUP);
}

/// Transfers the messages of sendmmsg() or recvmmsg(). Only the first may block.
template <class TransferOne>
Answer transfer_messages(Thread& thread, TransferOne transfer_one) {
  const auto count = std::min<std::uint32_t>(static_cast<std::uint32_t>(thread.argument(2)), IOV_MAX);
  std::uint32_t done = 0;
  for (; done < count; ++done) {
    const std::uint64_t header = thread.argument(1) + done * sizeof(mmsghdr);
    const Transfer transfer =
        transfer_of_message(thread.memory(), header, thread.int_argument(3) | (done > 0 ? MSG_DONTWAIT : 0));
    const Answer answer = transfer.error != 0 ? fails(transfer.error) : transfer_one(transfer);
    if (answer.kind != Answer::Kind::result || answer.value < 0) return done == 0 ? answer : returns(done);
    thread.memory().put(header + offsetof(mmsghdr, msg_len), static_cast<unsigned>(answer.value));
    thread.call.progress = 0;
  }
  return returns(done);
}

}  // namespace

Answer sys_socket(Kernel& kernel, Thread& thread) {
  const int family = thread.int_argument(0);
  const int flags = thread.int_argument(1) & (SOCK_NONBLOCK | SOCK_CLOEXEC);
  const int type = thread.int_argument(1) & ~flags;
  const int protocol = thread.int_argument(2);
  if (family == AF_UNIX) return by_kernel();
  if (type <= 0 || type > SOCK_PACKET) return fails(EINVAL);
  if (family == AF_NETLINK) {
    if (type != SOCK_RAW && type != SOCK_DGRAM) return fails(ESOCKTNOSUPPORT);
    if (protocol != NETLINK_ROUTE && protocol != NETLINK_SOCK_DIAG) return fails(EPROTONOSUPPORT);
    const auto socket = std::make_shared<NetlinkSocket>(kernel.network, type, protocol, thread.process->own_id);
    return returns(kernel.files.install(thread, socket, flags));
  }
  if (family != AF_INET && family != AF_INET6) return fails(EAFNOSUPPORT);
  if (type == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP))
    return returns(kernel.files.install(thread, std::make_shared<TcpSocket>(kernel.network, family), flags));
  if (type == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP))
    return returns(kernel.files.install(thread, std::make_shared<UdpSocket>(kernel.network, family), flags));
  if (type == SOCK_RAW) return kernel.refuse(thread, "socket(SOCK_RAW)", EPERM);
  return fails(type == SOCK_STREAM || type == SOCK_DGRAM ? EPROTONOSUPPORT : ESOCKTNOSUPPORT);
}

Answer sys_bind(Kernel& kernel, Thread& thread) {
  const SocketArgument socket(kernel, thread);
  std::string address;
  const int error = load_address_argument(thread, address);
  if (socket.host != nullptr && error == 0 && address == bytes_of(sa_family_t{AF_UNIX}))
    autobind(kernel, thread, *socket.host);  // after which the call succeeds and changes nothing
  if (socket.simulated == nullptr) return socket.otherwise();
  return fails(error != 0 ? error : socket.simulated->bind(address));
}

Answer sys_listen(Kernel& kernel, Thread& thread) {
  const SocketArgument socket(kernel, thread);
  return socket.simulated == nullptr ? socket.otherwise() : fails(socket.simulated->listen(thread.int_argument(1)));
}

Answer sys_connect(Kernel& kernel, Thread& thread) {
  const SocketArgument argument(kernel, thread);
  if (argument.host != nullptr) return connect_unix(kernel, thread, *argument.host);
  if (argument.simulated == nullptr) return argument.otherwise();
  Socket& socket = *argument.simulated;
  std::string address;
  if (const int error = load_address_argument(thread, address)) return fails(error);
  int error = socket.connect(address);
  if (socket.is_nonblocking) return fails(error);
  if (error == EINPROGRESS) error = socket.connect(address);  // within the node it is decided by now
  if (error != EALREADY) return fails(error);
  const Answer answer = socket.wait_until(kernel, thread, POLLOUT);
  return answer.kind == Answer::Kind::blocked ? answer : fails(EINPROGRESS);
}

Answer sys_accept(Kernel& kernel, Thread& thread) {
  const SocketArgument socket(kernel, thread);
  if (socket.host != nullptr) {
    const Answer answer = socket.host->execute_or_wait(kernel, thread, POLLIN);
    if (answer.kind == Answer::Kind::result) kernel.scheduler.wake_all(Resource::unix_listeners);
    return answer;
  }
  if (socket.simulated == nullptr) return socket.otherwise();
  const int flags = thread.number() == SYS_accept4 ? thread.int_argument(3) : 0;
  auto* const listener = socket.file->as<TcpSocket>();
  if (listener == nullptr) return fails(EOPNOTSUPP);
  if (!listener->is_listening() || (flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) != 0) return fails(EINVAL);
  if (listener->accept_queue().empty()) return listener->wait_until(kernel, thread, POLLIN);
  const std::shared_ptr<TcpSocket> accepted = listener->accept_queue().front();
  if (thread.argument(1) != 0)
    if (const int error = store_address(thread.memory(), thread.argument(1), thread.argument(2),
                                        sockaddr_of(accepted->peer().value_or(Endpoint{}), accepted->family())))
      return fails(error);
  const std::int64_t result = kernel.files.install(thread, accepted, flags);
  if (result >= 0) listener->accept_queue().pop_front();
  return returns(result);
}

Answer sys_shutdown(Kernel& kernel, Thread& thread) {
  const SocketArgument socket(kernel, thread);
  if (socket.simulated == nullptr) return socket.otherwise();
  const int how = thread.int_argument(1);
  return fails(how < SHUT_RD || how > SHUT_RDWR ? EINVAL : socket.simulated->shut_down(how));
}

/// getsockname and getpeername.
Answer sys_socket_name(Kernel& kernel, Thread& thread) {
  const SocketArgument socket(kernel, thread);
  if (socket.simulated == nullptr) return socket.otherwise();
  const std::optional<std::string> address =
      thread.number() == SYS_getsockname ? socket.simulated->own_address() : socket.simulated->peer_address();
  return fails(address ? store_address(thread.memory(), thread.argument(1), thread.argument(2), *address) : ENOTCONN);
}

Answer sys_setsockopt(Kernel& kernel, Thread& thread) {
  const SocketArgument socket(kernel, thread);
  const int level = thread.int_argument(1);
  const int name = thread.int_argument(2);
  if (socket.host != nullptr && level == SOL_SOCKET && name == SO_PASSCRED) {
    const std::int64_t result = thread.execute();
    if (result == 0) autobind_if_connected(kernel, thread, *socket.host);
    return returns(result);
  }
  if (socket.simulated == nullptr) return socket.otherwise();
  constexpr int size_max = 256;
  if (thread.int_argument(4) < 0) return fails(EINVAL);
  if (joins_multicast_group(level, name))
    static_cast<void>(kernel.refuse(thread, "multicast", 0));  // nothing will arrive
  const auto size = static_cast<std::size_t>(std::min(thread.int_argument(4), size_max));
  const std::optional<std::string> value = thread.memory().bytes(thread.argument(3), size);
  return fails(value ? socket.simulated->set_option(level, name, *value) : EFAULT);
}

Answer sys_getsockopt(Kernel& kernel, Thread& thread) {
  const SocketArgument socket(kernel, thread);
  if (socket.host != nullptr && thread.int_argument(1) == SOL_SOCKET && thread.int_argument(2) == SO_PEERCRED)
    return simulated_peer_credentials(kernel, thread);
  if (socket.simulated == nullptr) return socket.otherwise();
  const std::optional<int> capacity = thread.memory().get<int>(thread.argument(4));
  if (!capacity || *capacity < 0) return fails(capacity ? EINVAL : EFAULT);
  const int level = thread.int_argument(1);
  const std::optional<std::string> value = socket.simulated->get_option(level, thread.int_argument(2));
  if (!value) return fails(level == IPPROTO_TCP && socket.simulated->type() != SOCK_STREAM ? EOPNOTSUPP : ENOPROTOOPT);
  const std::size_t size = std::min(value->size(), static_cast<std::size_t>(*capacity));
  if (!thread.memory().write(thread.argument(3), value->data(), size)) return fails(EFAULT);
  thread.memory().put(thread.argument(4), static_cast<socklen_t>(size));
  return returns(0);
}

Answer sys_sendmmsg(Kernel& kernel, Thread& thread) {
  const SocketArgument socket(kernel, thread);
  if (!socket.file) return fails(EBADF);
  return transfer_messages(thread, [&](const Transfer& transfer) {
    if (socket.host == nullptr) return socket.file->write(kernel, thread, transfer);
    if (transfer.peer_at != 0 && is_host_unix_address(kernel, thread, transfer.peer_at, transfer.peer_size))
      return fails(ECONNREFUSED);
    if (transfer.peer_at != 0) autobind_for_credentials(kernel, thread, *socket.host);
    const auto flags = static_cast<unsigned>(transfer.message_flags);
    const std::int64_t result =
        thread.tracee.execute_without_blocking({SYS_sendmsg, {thread.argument(0), transfer.header_at, flags}});
    if (would_block(result)) return thread.block({.files = {{socket.file, POLLOUT}}});
    return returns(result);
  });
}

/// Always behaves as with MSG_WAITFORONE.
Answer sys_recvmmsg(Kernel& kernel, Thread& thread) {
  const SocketArgument socket(kernel, thread);
  if (!socket.file) return fails(EBADF);
  if (socket.host == nullptr)
    return transfer_messages(thread,
                             [&](const Transfer& transfer) { return socket.file->read(kernel, thread, transfer); });
  thread.call.request.arguments[3] |= MSG_WAITFORONE;
  return socket.host->execute_or_wait(kernel, thread, POLLIN);
}

}  // namespace orrery::programs
