// An IPv6 socket that is bound to :: also receives IPv4, unless it has IPV6_V6ONLY.
#include "tools/intercept/linux/net/inet_socket.hpp"

#include <netinet/in.h>
#include <sys/socket.h>

#include "tools/intercept/linux/net/network.hpp"

namespace orrery::programs {

bool Binding::covers(const IpAddress& address) const {
  const IpAddress& own = endpoint.address;
  if (!own.is_any()) return own == address;
  return own.is_v4() ? address.is_v4() : !address.is_v4() || !is_v6_only;
}

bool Binding::overlaps(const Binding& other) const {
  return endpoint.port == other.endpoint.port && (covers(other.endpoint.address) || other.covers(endpoint.address));
}

InetSocket::InetSocket(Network& network, int family, int type, int protocol)
    : Socket(family, type, protocol), network_(network), local_{IpAddress::any(family == AF_INET)}, requested_(local_) {
  network_.add(*this);
}

InetSocket::~InetSocket() { network_.remove(*this); }

Binding InetSocket::binding() const {
  return {local_, options_.was_enabled(IPPROTO_IPV6, IPV6_V6ONLY), options_.was_enabled(SOL_SOCKET, SO_REUSEADDR),
          options_.was_enabled(SOL_SOCKET, SO_REUSEPORT)};
}

int InetSocket::bind(std::string_view address) {
  Binding wanted = binding();
  if (const int error = parse_endpoint(address, family(), wanted.endpoint)) return error;
  const IpAddress& ip = wanted.endpoint.address;
  if (!ip.is_any() && !ip.is_group() && network_.node_at(ip) != network_.self() &&
      !options_.was_enabled(IPPROTO_IP, IP_FREEBIND))
    return EADDRNOTAVAIL;
  if (local_.port != 0 || (wanted.is_v6_only && ip.is_v4())) return EINVAL;
  if (wanted.endpoint.port != 0 && network_.is_in_use(wanted, *this)) {
    local_.address = IpAddress::any(family() == AF_INET);
    return EADDRINUSE;
  }
  local_ = requested_ = wanted.endpoint;
  return ensure_port() ? 0 : EADDRINUSE;
}

bool InetSocket::ensure_port() {
  if (local_.port == 0) local_.port = network_.free_port(type());
  return local_.port != 0;
}

void InetSocket::release_port() {
  if (requested_.port != 0) return;
  if (type() == SOCK_STREAM) released_port_ = local_.port;
  local_.port = 0;
}

void InetSocket::forget_peer() {
  peer_.reset();
  local_.address = requested_.address;
}

void InetSocket::inherit_from(const InetSocket& listener) {
  options_ = listener.options_;
  requested_.address = listener.requested_.address;
}

std::string InetSocket::own_address() const {
  return sockaddr_of({local_.address, local_.port != 0 ? local_.port : released_port_}, family());
}

int InetSocket::route(std::string_view address, Endpoint& destination, IpAddress& source) const {
  const bool is_v4_datagram = type() == SOCK_DGRAM && family_of(address) == AF_INET;
  if (const int error = parse_endpoint(address, is_v4_datagram ? AF_INET : family(), destination)) return error;
  IpAddress& to = destination.address;
  if (to.is_any()) to = IpAddress::loopback(to.is_v4());
  if (to.is_v4() ? options_.was_enabled(IPPROTO_IPV6, IPV6_V6ONLY) : !to.is_loopback()) return ENETUNREACH;
  source = local_.address;
  if (source.is_any() || source.is_group())
    source = to.is_loopback() ? IpAddress::loopback(to.is_v4()) : network_.address();
  if (source.is_v4() != to.is_v4()) return ENETUNREACH;
  return source.is_loopback() && network_.node_at(to) != network_.self() ? EINVAL : 0;
}

void InetSocket::signal_input() {
  ++input_edges;
  network_.note_activity();
}

void InetSocket::signal_output() {
  ++output_edges;
  network_.note_activity();
}

}  // namespace orrery::programs
