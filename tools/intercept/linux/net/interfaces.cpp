// The ioctls follow Linux's dev_ioctl() and devinet_ioctl().
#include "tools/intercept/linux/net/interfaces.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <optional>
#include <string>

#include <linux/sockios.h>
#include <net/if.h>
#include <net/if_arp.h>

namespace orrery::programs {
namespace {

void set_interface_address(ifreq& request, std::uint32_t address) {
  const std::string bytes = sockaddr_of({IpAddress::v4(address)}, AF_INET);
  std::memcpy(&request.ifr_addr, bytes.data(), sizeof request.ifr_addr);
}

void set_interface_name(ifreq& request, const Interface& interface) {
  std::ranges::fill(request.ifr_name, '\0');
  interface.name.copy(request.ifr_name, interface.name.size());
}

/// SIOCGIFCONF. Without a buffer it reports the size that is needed.
Answer list_interfaces(const Interfaces& interfaces, const Memory& memory, std::uint64_t at) {
  const std::optional<ifconf> list = memory.get<ifconf>(at);
  if (!list) return fails(EFAULT);
  const auto buffer = reinterpret_cast<std::uint64_t>(list->ifc_buf);
  constexpr int entry_size = sizeof(ifreq);
  int size = 0;
  for (const Interface& interface : interfaces) {
    if (buffer != 0) {
      if (list->ifc_len < size + entry_size) break;
      ifreq entry{};
      set_interface_name(entry, interface);
      set_interface_address(entry, interface.address);
      if (!memory.put(buffer + static_cast<std::uint64_t>(size), entry)) return fails(EFAULT);
    }
    size += entry_size;
  }
  memory.put(at, size);
  return returns(0);
}

/// Returns 0 or an errno.
int query_interface(const Interface& interface, std::uint32_t command, ifreq& request) {
  switch (command) {
    case SIOCGIFNAME:
      set_interface_name(request, interface);
      return 0;
    case SIOCGIFINDEX:
      request.ifr_ifindex = interface.index;
      return 0;
    case SIOCGIFFLAGS:
      request.ifr_flags = static_cast<short>(interface.flags);
      return 0;
    case SIOCGIFADDR:
    case SIOCGIFDSTADDR:
      set_interface_address(request, interface.address);
      return 0;
    case SIOCGIFBRDADDR:
      set_interface_address(request, interface.broadcast());
      return 0;
    case SIOCGIFNETMASK:
      set_interface_address(request, interface_netmask);
      return 0;
    case SIOCGIFHWADDR:
      request.ifr_hwaddr = {interface.hardware_type, {}};
      std::memcpy(request.ifr_hwaddr.sa_data, interface.hardware_address.data(), interface.hardware_address.size());
      return 0;
    case SIOCGIFMTU:
      request.ifr_mtu = interface.mtu;
      return 0;
    case SIOCGIFTXQLEN:
      request.ifr_qlen = interface_queue_length;
      return 0;
    case SIOCGIFMETRIC:
    case SIOCGIFMAP:
      request.ifr_map = {};
      return 0;
    case SIOCETHTOOL:
      return EOPNOTSUPP;
    default:
      return EPERM;
  }
}

}  // namespace

Interfaces interfaces_of(const IpAddress& address) {
  constexpr std::uint32_t up = IFF_UP | IFF_RUNNING | 1U << 16U;  // the last is IFF_LOWER_UP, which the C library lacks
  std::array<std::uint8_t, 6> mac{0x02, 0x00};                    // locally administered
  std::copy(address.bytes.end() - 4, address.bytes.end(), mac.end() - 4);
  return {{{1, "lo", up | IFF_LOOPBACK, ARPHRD_LOOPBACK, {}, 65'536, IpAddress::loopback(true).v4_number()},
           {2, "eth0", up | IFF_BROADCAST | IFF_MULTICAST, ARPHRD_ETHER, mac, 1500, address.v4_number()}}};
}

bool is_interface_ioctl(std::uint32_t request) {
  return (request >= SIOCGIFNAME && request <= SIOCETHTOOL) || request == SIOCGIFMAP;
}

Answer interface_ioctl(const Interfaces& interfaces, const Thread& thread) {
  const auto command = static_cast<std::uint32_t>(thread.argument(1));
  const std::uint64_t at = thread.argument(2);
  if (command == SIOCGIFCONF) return list_interfaces(interfaces, thread.memory(), at);
  std::optional<ifreq> request = thread.memory().get<ifreq>(at);
  if (!request) return fails(EFAULT);
  request->ifr_name[IFNAMSIZ - 1] = '\0';
  const auto* const interface = std::ranges::find_if(interfaces, [&](const Interface& each) {
    return command == SIOCGIFNAME ? each.index == request->ifr_ifindex : each.name == request->ifr_name;
  });
  if (interface == interfaces.end()) return fails(ENODEV);
  if (const int error = query_interface(*interface, command, *request)) return fails(error);
  thread.memory().put(at, *request);
  return returns(0);
}

}  // namespace orrery::programs
