// fd00::N is accepted as another spelling of ::ffff:10.0.0.N.
#include "tools/intercept/linux/net/addresses.hpp"

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/in.h>

#include "tools/intercept/linux/net/wire.hpp"
#include "tools/intercept/linux/scheduler/memory.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint32_t node_network = 10U << 24U;
constexpr std::size_t v4_prefix_size = 12;

}  // namespace

IpAddress IpAddress::v4(std::uint32_t address) {
  IpAddress mapped{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff}};
  const std::uint32_t big_endian = htonl(address);
  std::memcpy(&mapped.bytes[v4_prefix_size], &big_endian, sizeof big_endian);
  return mapped;
}

IpAddress IpAddress::loopback(bool is_v4) {
  return is_v4 ? v4(INADDR_LOOPBACK) : IpAddress{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1}};
}

bool IpAddress::is_v4() const { return *this == v4(v4_number()); }

std::uint32_t IpAddress::v4_number() const {
  std::uint32_t big_endian = 0;
  std::memcpy(&big_endian, &bytes[v4_prefix_size], sizeof big_endian);
  return ntohl(big_endian);
}

bool IpAddress::is_loopback() const { return is_v4() ? bytes[v4_prefix_size] == 127 : *this == loopback(false); }

bool IpAddress::is_broadcast() const { return *this == v4(INADDR_BROADCAST) || *this == v4(node_network | 0xff'ffffU); }

bool IpAddress::is_group() const { return is_v4() ? IN_MULTICAST(v4_number()) || is_broadcast() : bytes[0] == 0xff; }

std::string IpAddress::text() const { return fmt::format("{}.{}.{}.{}", bytes[12], bytes[13], bytes[14], bytes[15]); }

std::uint32_t AddressBook::moves_of(NodeId node) const {
  const auto found = moves_.find(node);
  return found == moves_.end() ? 0 : found->second;
}

IpAddress AddressBook::of(NodeId node) const {
  return IpAddress::v4(node_network + (moves_of(node) % 256 << 16U) + node.value + 1);
}

NodeId AddressBook::owner(const IpAddress& address, std::size_t node_count) const {
  const std::uint32_t offset = address.v4_number() - node_network - 1;
  const NodeId node{offset & 0xffffU};
  return address.is_v4() && node.value < node_count && offset >> 16U <= std::min(moves_of(node), 255U) ? node : no_node;
}

int family_of(std::string_view sockaddr) {
  return sockaddr.size() < sizeof(sa_family_t) ? -1 : value_from<sa_family_t>(sockaddr);
}

int parse_endpoint(std::string_view sockaddr, int family, Endpoint& endpoint) {
  if (sockaddr.size() < (family == AF_INET ? sizeof(sockaddr_in) : offsetof(sockaddr_in6, sin6_scope_id)))
    return EINVAL;
  if (family_of(sockaddr) != family) return EAFNOSUPPORT;
  if (family == AF_INET) {
    const auto address = value_from<sockaddr_in>(sockaddr);
    endpoint = {IpAddress::v4(ntohl(address.sin_addr.s_addr)), ntohs(address.sin_port)};
    return 0;
  }
  const auto address = value_from<sockaddr_in6>(sockaddr);
  endpoint.port = ntohs(address.sin6_port);
  std::memcpy(endpoint.address.bytes.data(), &address.sin6_addr, sizeof address.sin6_addr);
  if (endpoint.address.bytes[0] == 0xfd && endpoint.address.bytes[1] == 0)
    endpoint.address = IpAddress::v4(node_network + endpoint.address.v4_number());
  return 0;
}

std::string sockaddr_of(const Endpoint& endpoint, int family) {
  if (family == AF_INET)
    return bytes_of(sockaddr_in{AF_INET, htons(endpoint.port), {htonl(endpoint.address.v4_number())}, {}});
  sockaddr_in6 address{};
  address.sin6_family = AF_INET6;
  address.sin6_port = htons(endpoint.port);
  std::memcpy(&address.sin6_addr, endpoint.address.bytes.data(), sizeof address.sin6_addr);
  return bytes_of(address);
}

}  // namespace orrery::programs
