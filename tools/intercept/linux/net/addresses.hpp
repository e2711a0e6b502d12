// IP addresses and their sockaddr forms. The first node is 10.0.0.1, the second 10.0.0.2, and so on. Nodes reach each
// other over IPv4; IPv6 works on loopback and through IPv4-mapped addresses.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "algorithms/process/types.hpp"

namespace orrery::programs {

/// An IPv6 address, or an IPv4 address in its mapped form ::ffff:a.b.c.d. The default is ::.
struct IpAddress {
  std::array<std::uint8_t, 16> bytes{};

  /// `address`: in host byte order.
  [[nodiscard]] static IpAddress v4(std::uint32_t address);
  [[nodiscard]] static IpAddress any(bool is_v4) { return is_v4 ? v4(0) : IpAddress{}; }
  [[nodiscard]] static IpAddress loopback(bool is_v4);

  [[nodiscard]] bool is_v4() const;
  /// The last four bytes, in host byte order.
  [[nodiscard]] std::uint32_t v4_number() const;
  [[nodiscard]] bool is_any() const { return *this == any(is_v4()); }
  [[nodiscard]] bool is_loopback() const;
  [[nodiscard]] bool is_broadcast() const;
  /// Multicast or broadcast.
  [[nodiscard]] bool is_group() const;
  /// In dotted decimal. REQUIRES: is_v4().
  [[nodiscard]] std::string text() const;

  bool operator==(const IpAddress&) const = default;
};

struct Endpoint {
  IpAddress address{};
  std::uint16_t port = 0;

  bool operator==(const Endpoint&) const = default;
};

/// What a receiver can learn of a datagram's IP header besides the addresses.
struct IpHeader {
  std::uint8_t hop_limit = 64;     ///< IPv4's TTL
  std::uint8_t traffic_class = 0;  ///< IPv4's TOS
};

/// The address that each node has now. A node that moves goes from 10.0.0.2 to 10.1.0.2, then to 10.2.0.2, and so on.
class AddressBook {
 public:
  [[nodiscard]] IpAddress of(NodeId node) const;
  /// The one of the first `node_count` nodes that has or had the address; no_node if there is none.
  [[nodiscard]] NodeId owner(const IpAddress& address, std::size_t node_count) const;
  void move(NodeId node) { ++moves_[node]; }
  [[nodiscard]] bool has_moves() const { return !moves_.empty(); }

 private:
  [[nodiscard]] std::uint32_t moves_of(NodeId node) const;

  std::map<NodeId, std::uint32_t> moves_;
};

/// The family of a sockaddr; -1 if it is too short to have one.
[[nodiscard]] int family_of(std::string_view sockaddr);
/// Parses a sockaddr that must be of `family`. Returns 0 or an errno.
[[nodiscard]] int parse_endpoint(std::string_view sockaddr, int family, Endpoint& endpoint);
[[nodiscard]] std::string sockaddr_of(const Endpoint& endpoint, int family);

}  // namespace orrery::programs
