// Follows udp(7). Sending never blocks, because there is no send queue.
#include "tools/intercept/linux/net/udp_socket.hpp"

#include <bit>
#include <ctime>
#include <utility>

#include <linux/errqueue.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <netinet/ip_icmp.h>
#include <poll.h>
#include <sys/socket.h>

#include "tools/intercept/linux/net/control_messages.hpp"
#include "tools/intercept/linux/net/interfaces.hpp"
#include "tools/intercept/linux/net/network.hpp"
#include "tools/intercept/linux/net/wire.hpp"

namespace orrery::programs {
namespace {

constexpr std::size_t datagram_size_max_v4 = 65'507;
constexpr std::size_t datagram_size_max_v6 = 65'527;
constexpr std::size_t datagram_overhead = 768;  // what Linux charges to the buffer for each, roughly
constexpr std::size_t icmp_quote_max_v4 = 520;  // how much of a datagram an ICMP error repeats
constexpr std::size_t icmp_quote_max_v6 = 1184;

}  // namespace

UdpSocket::UdpSocket(Network& network, int family) : InetSocket(network, family, SOCK_DGRAM, IPPROTO_UDP) {}

std::uint32_t UdpSocket::events(Kernel&, Thread&) {
  if (is_released_) return 0;
  std::uint32_t found = POLLOUT | POLLWRNORM | POLLWRBAND;
  if (!queue_.empty() || is_receive_shut_down_) found |= POLLIN | POLLRDNORM;
  if (is_receive_shut_down_) found |= POLLRDHUP;
  if (is_receive_shut_down_ && is_send_shut_down_) found |= POLLHUP;
  if (error_ != 0 || !errors_.empty()) found |= POLLERR;
  return found;
}

void UdpSocket::release() {
  is_released_ = true;
  network_.remove(*this);
}

int UdpSocket::connect(std::string_view address) {
  if (family_of(address) == AF_UNSPEC) {
    release_port();
    forget_peer();
    return 0;
  }
  Endpoint destination;
  IpAddress source;
  if (!ensure_port()) return EAGAIN;
  if (const int error = route(address, destination, source)) return error;
  local_.address = source;
  peer_ = destination;
  return 0;
}

int UdpSocket::shut_down(int how) {
  is_receive_shut_down_ = is_receive_shut_down_ || how != SHUT_WR;
  is_send_shut_down_ = is_send_shut_down_ || how != SHUT_RD;
  signal_input();
  return peer_ ? 0 : ENOTCONN;
}

std::size_t UdpSocket::send_capacity() const { return datagram_size_max_v6 + 1; }

int UdpSocket::fill_header(bool is_v4, std::string_view control, IpHeader& header) const {
  const int level = is_v4 ? IPPROTO_IP : IPPROTO_IPV6;
  const int class_name = is_v4 ? IP_TOS : IPV6_TCLASS;
  const auto assign = [](std::uint8_t& field, int value) {
    if (value >= 0) field = static_cast<std::uint8_t>(value);  // -1 stands for the default
  };
  if (const int name = is_v4 ? IP_TTL : IPV6_UNICAST_HOPS; options_.was_set(level, name))
    assign(header.hop_limit, options_.number(level, name));
  if (options_.was_set(level, class_name)) assign(header.traffic_class, options_.number(level, class_name));

  const auto messages = parse_control(control);
  if (!messages) return EINVAL;
  for (const auto& [message_level, type, data] : *messages) {
    const bool is_class = type == class_name;
    if (message_level != level || (!is_class && type != (is_v4 ? IP_TTL : IPV6_HOPLIMIT))) continue;
    if (data.size() != sizeof(int) && !(is_v4 && is_class && data.size() == 1)) return EINVAL;
    const int value = value_from<int>(data);
    const int value_min = !is_v4 ? -1 : is_class ? 0 : 1;
    if (value < value_min || value > UINT8_MAX) return EINVAL;
    assign(is_class ? header.traffic_class : header.hop_limit, value);
  }
  return 0;
}

int UdpSocket::send(std::string_view bytes, const Envelope& envelope) {
  const std::string& to = envelope.to;
  if (!ensure_port()) return EAGAIN;
  if (to.empty() && !peer_) return EDESTADDRREQ;
  Endpoint destination = peer_.value_or(Endpoint{});
  Endpoint source = local_;
  if (!to.empty()) {
    if (const int error = route(to, destination, source.address)) return error;
    if (destination.port == 0) return EINVAL;
  }
  IpHeader header;
  if (const int error = fill_header(destination.address.is_v4(), envelope.control, header)) return error;
  if (destination.address.is_broadcast() && !options_.was_enabled(SOL_SOCKET, SO_BROADCAST)) return EACCES;
  if (bytes.size() > (destination.address.is_v4() ? datagram_size_max_v4 : datagram_size_max_v6)) return EMSGSIZE;
  if (error_ != 0) return take_error();
  if (is_send_shut_down_) return EPIPE;
  network_.send_datagram(source, destination, header, std::string(bytes));
  ++output_edges;  // the send buffer is free again; no thread can be waiting for that
  return 0;
}

int UdpSocket::receive(std::size_t size_max, bool peeks, Received& received) {
  if (error_ != 0) return take_error();
  if (queue_.empty()) return is_receive_shut_down_ && !is_nonblocking ? 0 : EAGAIN;
  received = dequeue(queue_, size_max, peeks);
  return 0;
}

int UdpSocket::receive_error(std::size_t size_max, Received& received) {
  if (errors_.empty()) return EAGAIN;
  received = dequeue(errors_, size_max, false);
  error_ = errors_.empty() ? 0 : ECONNREFUSED;
  return 0;
}

std::optional<std::string> UdpSocket::peer_address() const {
  if (!peer_ || peer_->port == 0) return std::nullopt;
  return sockaddr_of(*peer_, family());
}

bool UdpSocket::enqueue(std::deque<Queued>& queue, Queued datagram) {
  if (buffer_used_ > static_cast<std::size_t>(options_.number(SOL_SOCKET, SO_RCVBUF))) return false;
  buffer_used_ += datagram.bytes.size() + datagram_overhead;
  queue.push_back(std::move(datagram));
  return true;
}

Socket::Received UdpSocket::dequeue(std::deque<Queued>& queue, std::size_t size_max, bool peeks) {
  const Queued& first = queue.front();
  Received received{first.bytes.substr(0, size_max), first.bytes.size(), sockaddr_of(first.remote, family()),
                    first.control};
  if (peeks) return received;
  buffer_used_ -= received.size + datagram_overhead;
  queue.pop_front();
  return received;
}

std::string UdpSocket::control_for(const IpAddress& destination, IpHeader header) const {
  std::string control;
  const auto add = [&](int level, int option, int type, const auto& value) {
    if (options_.was_enabled(level, option)) control += control_message(level, type, bytes_of(value));
  };
  const int index = interfaces_of(network_.address())[destination.is_loopback() ? 0 : 1].index;
  if (family() == AF_INET6)
    add(IPPROTO_IPV6, IPV6_RECVPKTINFO, IPV6_PKTINFO,
        in6_pktinfo{std::bit_cast<in6_addr>(destination.bytes), static_cast<unsigned>(index)});
  if (destination.is_v4()) {
    const in_addr address{htonl(destination.v4_number())};
    add(IPPROTO_IP, IP_PKTINFO, IP_PKTINFO, in_pktinfo{index, address, address});
    add(IPPROTO_IP, IP_RECVTTL, IP_TTL, int{header.hop_limit});
    add(IPPROTO_IP, IP_RECVTOS, IP_TOS, header.traffic_class);
  } else {
    add(IPPROTO_IPV6, IPV6_RECVHOPLIMIT, IPV6_HOPLIMIT, int{header.hop_limit});
    add(IPPROTO_IPV6, IPV6_RECVTCLASS, IPV6_TCLASS, int{header.traffic_class});
  }
  return control;
}

void UdpSocket::on_datagram(const Endpoint& source, const IpAddress& destination, IpHeader header, std::string bytes) {
  if (enqueue(queue_, {source, std::move(bytes), control_for(destination, header)})) signal_input();
}

void UdpSocket::on_unreachable(const Endpoint& target, std::string_view bytes) {
  const bool is_v4 = target.address.is_v4();
  if (is_v4 ? options_.was_enabled(IPPROTO_IP, IP_RECVERR) : options_.was_enabled(IPPROTO_IPV6, IPV6_RECVERR)) {
    sock_extended_err error{};
    error.ee_errno = ECONNREFUSED;
    error.ee_origin = is_v4 ? SO_EE_ORIGIN_ICMP : SO_EE_ORIGIN_ICMP6;
    error.ee_type = is_v4 ? ICMP_DEST_UNREACH : ICMP6_DST_UNREACH;
    error.ee_code = is_v4 ? ICMP_PORT_UNREACH : ICMP6_DST_UNREACH_NOPORT;
    const std::string data = bytes_of(error) + sockaddr_of({target.address}, family());
    enqueue(errors_, {target, std::string(bytes.substr(0, is_v4 ? icmp_quote_max_v4 : icmp_quote_max_v6)),
                      family() == AF_INET ? control_message(IPPROTO_IP, IP_RECVERR, data)
                                          : control_message(IPPROTO_IPV6, IPV6_RECVERR, data)});
  } else if (!peer_) {
    return;
  }
  error_ = ECONNREFUSED;
  signal_input();
}

}  // namespace orrery::programs
