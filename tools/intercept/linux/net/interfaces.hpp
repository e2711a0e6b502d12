// The network interfaces and routes of a node, which never change: `lo`, and `eth0` with the node's address. Netlink,
// the ioctls of netdevice(7) and /proc/net all report what is defined here.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "tools/intercept/linux/net/addresses.hpp"
#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

// IPv4 addresses are in host byte order.
inline constexpr std::uint8_t interface_prefix_length = 8;
inline constexpr std::uint32_t interface_netmask = 0xff00'0000;
inline constexpr std::uint32_t default_gateway = 0x0aff'fffe;  ///< 10.255.255.254; it forwards nothing
inline constexpr int interface_queue_length = 1000;

struct Interface {
  int index = 0;
  std::string_view name;
  std::uint32_t flags = 0;          ///< IFF_UP and so on
  std::uint16_t hardware_type = 0;  ///< ARPHRD_ETHER or ARPHRD_LOOPBACK
  std::array<std::uint8_t, 6> hardware_address{};
  int mtu = 0;
  std::uint32_t address = 0;

  /// The loopback interface also has the only IPv6 address, ::1.
  [[nodiscard]] bool is_loopback() const { return IpAddress::v4(address).is_loopback(); }
  [[nodiscard]] std::uint32_t subnet() const { return address & interface_netmask; }
  [[nodiscard]] std::uint32_t broadcast() const { return is_loopback() ? 0 : address | ~interface_netmask; }
};

/// `lo`, then `eth0`.
using Interfaces = std::array<Interface, 2>;
[[nodiscard]] Interfaces interfaces_of(const IpAddress& address);

/// Whether it is one of the ioctls of netdevice(7), which work on any socket.
[[nodiscard]] bool is_interface_ioctl(std::uint32_t request);
/// Answers such an ioctl. Those that would change something fail with EPERM.
[[nodiscard]] Answer interface_ioctl(const Interfaces& interfaces, const Thread& thread);

}  // namespace orrery::programs
