// Defaults and limits are those of socket(7), ip(7), ipv6(7) and tcp(7).
#include "tools/intercept/linux/net/socket_options.hpp"

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstdint>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "tools/intercept/linux/net/wire.hpp"
#include "tools/intercept/linux/scheduler/clock.hpp"
#include "tools/intercept/linux/scheduler/memory.hpp"

namespace orrery::programs {
namespace {

struct KnownOption {
  enum class Form : std::uint8_t { flag, number, buffer_size, linger, time, bytes };
  int level = 0;
  int name = 0;
  Form form{};
  int initial = 0;
  int min = INT_MIN;
  int max = INT_MAX;
};

const KnownOption* known_option(int level, int name) {
  using enum KnownOption::Form;
  // clang-format off
  static constexpr KnownOption known[]{
      {SOL_SOCKET, SO_REUSEADDR, flag}, {SOL_SOCKET, SO_REUSEPORT, flag}, {SOL_SOCKET, SO_KEEPALIVE, flag},
      {SOL_SOCKET, SO_BROADCAST, flag}, {SOL_SOCKET, SO_DEBUG, flag}, {SOL_SOCKET, SO_DONTROUTE, flag},
      {SOL_SOCKET, SO_OOBINLINE, flag}, {SOL_SOCKET, SO_NO_CHECK, flag}, {SOL_SOCKET, SO_PASSCRED, flag},
      {SOL_SOCKET, SO_TIMESTAMP, flag}, {SOL_SOCKET, SO_TIMESTAMPNS, flag}, {SOL_SOCKET, SO_RXQ_OVFL, flag},
      {SOL_SOCKET, SO_PRIORITY, number}, {SOL_SOCKET, SO_MARK, number}, {SOL_SOCKET, SO_BUSY_POLL, number},
      {SOL_SOCKET, SO_INCOMING_CPU, number, -1}, {SOL_SOCKET, SO_RCVLOWAT, number, 1},
      {SOL_SOCKET, SO_SNDLOWAT, number, 1},
      {SOL_SOCKET, SO_SNDBUF, buffer_size, 16'384, 4608}, {SOL_SOCKET, SO_RCVBUF, buffer_size, 131'072, 2304},
      {SOL_SOCKET, SO_LINGER, linger}, {SOL_SOCKET, SO_RCVTIMEO, time}, {SOL_SOCKET, SO_SNDTIMEO, time},
      {SOL_SOCKET, SO_BINDTODEVICE, bytes},

      {IPPROTO_IP, IP_TOS, number}, {IPPROTO_IP, IP_TTL, number, 64, -1, 255}, {IPPROTO_IP, IP_MTU_DISCOVER, number, 1, 0, 5},
      {IPPROTO_IP, IP_MTU, number, 1500}, {IPPROTO_IP, IP_PKTINFO, flag}, {IPPROTO_IP, IP_RECVERR, flag},
      {IPPROTO_IP, IP_RECVTOS, flag}, {IPPROTO_IP, IP_RECVTTL, flag}, {IPPROTO_IP, IP_FREEBIND, flag},
      {IPPROTO_IP, IP_TRANSPARENT, flag}, {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, flag}, {IPPROTO_IP, IP_OPTIONS, bytes},
      {IPPROTO_IP, IP_MULTICAST_TTL, number, 1, -1, 255}, {IPPROTO_IP, IP_MULTICAST_LOOP, flag, 1},
      {IPPROTO_IP, IP_MULTICAST_ALL, flag, 1}, {IPPROTO_IP, IP_MULTICAST_IF, number},
      {IPPROTO_IP, IP_ADD_MEMBERSHIP, bytes}, {IPPROTO_IP, IP_DROP_MEMBERSHIP, bytes},
      {IPPROTO_IP, MCAST_JOIN_GROUP, bytes}, {IPPROTO_IP, MCAST_LEAVE_GROUP, bytes},

      {IPPROTO_IPV6, IPV6_V6ONLY, flag}, {IPPROTO_IPV6, IPV6_UNICAST_HOPS, number, 64, -1, 255},
      {IPPROTO_IPV6, IPV6_TCLASS, number, 0, -1, 255}, {IPPROTO_IPV6, IPV6_MTU_DISCOVER, number, 1, 0, 5},
      {IPPROTO_IPV6, IPV6_RECVPKTINFO, flag}, {IPPROTO_IPV6, IPV6_RECVERR, flag}, {IPPROTO_IPV6, IPV6_RECVTCLASS, flag},
      {IPPROTO_IPV6, IPV6_RECVHOPLIMIT, flag}, {IPPROTO_IPV6, IPV6_DONTFRAG, flag},
      {IPPROTO_IPV6, IPV6_MULTICAST_HOPS, number, 1, -1, 255}, {IPPROTO_IPV6, IPV6_MULTICAST_LOOP, flag, 1},
      {IPPROTO_IPV6, IPV6_MULTICAST_IF, number}, {IPPROTO_IPV6, IPV6_JOIN_GROUP, bytes},
      {IPPROTO_IPV6, IPV6_LEAVE_GROUP, bytes},

      {IPPROTO_TCP, TCP_NODELAY, flag}, {IPPROTO_TCP, TCP_CORK, flag}, {IPPROTO_TCP, TCP_QUICKACK, flag, 1},
      {IPPROTO_TCP, TCP_MAXSEG, number, 1448, 0, 32'767}, {IPPROTO_TCP, TCP_KEEPIDLE, number, 7200, 1, 32'767},
      {IPPROTO_TCP, TCP_KEEPINTVL, number, 75, 1, 32'767}, {IPPROTO_TCP, TCP_KEEPCNT, number, 9, 1, 127},
      {IPPROTO_TCP, TCP_SYNCNT, number, 6, 1, 127}, {IPPROTO_TCP, TCP_USER_TIMEOUT, number, 0, 0},
      {IPPROTO_TCP, TCP_LINGER2, number, 60}, {IPPROTO_TCP, TCP_DEFER_ACCEPT, number},
      {IPPROTO_TCP, TCP_WINDOW_CLAMP, number}, {IPPROTO_TCP, TCP_FASTOPEN, number, 0, 0},
      {IPPROTO_TCP, TCP_FASTOPEN_CONNECT, flag}, {IPPROTO_TCP, TCP_NOTSENT_LOWAT, number},
      {IPPROTO_TCP, TCP_THIN_LINEAR_TIMEOUTS, flag}, {IPPROTO_TCP, TCP_CONGESTION, bytes}};
  // clang-format on
  const auto* const found =
      std::ranges::find_if(known, [&](const KnownOption& each) { return each.level == level && each.name == name; });
  return found == std::end(known) ? nullptr : found;
}

constexpr int buffer_size_max = 212'992;  // net.core.rmem_max and wmem_max; also the default for datagrams

}  // namespace

bool SocketOptions::has_level(int level) const {
  if (level == IPPROTO_IPV6) return family_ == AF_INET6;
  if (level == IPPROTO_TCP) return type_ == SOCK_STREAM;
  return level == SOL_SOCKET || family_ != AF_NETLINK;
}

int SocketOptions::set(int level, int name, std::string_view value) {
  if (level == SOL_SOCKET && name == SO_SNDBUFFORCE) name = SO_SNDBUF;
  if (level == SOL_SOCKET && name == SO_RCVBUFFORCE) name = SO_RCVBUF;
  const KnownOption* const option = has_level(level) ? known_option(level, name) : nullptr;
  if (option == nullptr) return ENOPROTOOPT;
  using Form = KnownOption::Form;
  const std::size_t size_min = option->form == Form::linger  ? sizeof(linger)
                               : option->form == Form::time  ? sizeof(timeval)
                               : option->form == Form::bytes ? 0
                               : level == IPPROTO_IP         ? 1
                                                             : sizeof(int);
  if (value.size() < size_min) return EINVAL;
  const int number = value_from<int>(value);
  std::string stored(value.substr(0, option->form == Form::bytes ? value.size() : size_min));
  if (option->form == Form::flag) stored = bytes_of(number != 0 ? 1 : 0);
  if (option->form == Form::number) {
    if (number < option->min || number > option->max) return EINVAL;
    stored = bytes_of(number);
  }
  if (option->form == Form::buffer_size)  // Linux doubles it, to allow for its own bookkeeping
    stored = bytes_of(std::max(2 * (number < 0 ? buffer_size_max : std::min(number, buffer_size_max)), option->min));
  if (option->form == Form::time) {
    const auto time = value_from<timeval>(value);
    if (time.tv_usec < 0 || time.tv_usec >= 1'000'000) return EDOM;
  }
  values_[{level, name}] = std::move(stored);
  return 0;
}

std::optional<std::string> SocketOptions::get(int level, int name) const {
  if (const auto found = values_.find({level, name}); found != values_.end()) return found->second;
  const KnownOption* const option = has_level(level) ? known_option(level, name) : nullptr;
  if (option == nullptr) return std::nullopt;
  switch (option->form) {
    case KnownOption::Form::linger:
      return bytes_of(linger{});
    case KnownOption::Form::time:
      return bytes_of(timeval{});
    case KnownOption::Form::bytes:
      return level == IPPROTO_TCP ? std::string("cubic").append(11, '\0') : std::string();
    case KnownOption::Form::buffer_size:
      return bytes_of(type_ == SOCK_STREAM ? option->initial : buffer_size_max);
    default:
      return bytes_of(option->initial);
  }
}

int SocketOptions::number(int level, int name) const { return value_from<int>(get(level, name).value_or("")); }

bool SocketOptions::was_enabled(int level, int name) const {
  const auto found = values_.find({level, name});
  return found != values_.end() && value_from<int>(found->second) != 0;
}

Duration SocketOptions::timeout(int name) const {
  const auto found = values_.find({SOL_SOCKET, name});
  const Duration time = found == values_.end() ? Duration(0) : to_duration(value_from<timeval>(found->second));
  return time == Duration(0) ? forever : time;
}

bool SocketOptions::aborts_on_close() const {
  const auto lingering = value_from<linger>(get(SOL_SOCKET, SO_LINGER).value_or(""));
  return lingering.l_onoff != 0 && lingering.l_linger == 0;
}

}  // namespace orrery::programs
