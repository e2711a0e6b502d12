// An rtnetlink message holds a struct such as ifinfomsg, then rtattr entries. NLM_F_DUMP replies are filtered only by
// address family, as Linux does without NETLINK_GET_STRICT_CHK; programs filter them again anyway.
#include "tools/intercept/linux/net/route_messages.hpp"

#include <algorithm>
#include <cerrno>

#include <arpa/inet.h>
#include <linux/rtnetlink.h>
#include <sys/socket.h>

#include "tools/intercept/linux/net/wire.hpp"

namespace orrery::programs {
namespace {

std::string route_attribute(std::uint16_t type, std::string_view value) {
  std::string bytes = bytes_of(rtattr{static_cast<std::uint16_t>(sizeof(rtattr) + value.size()), type}).append(value);
  bytes.resize(netlink_aligned(bytes.size()));
  return bytes;
}

std::string text_attribute(std::uint16_t type, std::string_view text) {
  return route_attribute(type, std::string(text) + '\0');
}

std::string ipv4_attribute(std::uint16_t type, std::uint32_t address) {
  return route_attribute(type, bytes_of(htonl(address)));
}

/// Empty if the payload has no such attribute.
std::string_view find_route_attribute(std::string_view payload, std::size_t header_size, std::uint16_t type) {
  for (std::size_t at = header_size; at < payload.size();) {
    const auto attribute = value_from<rtattr>(payload.substr(at));
    if (attribute.rta_len < sizeof attribute || attribute.rta_len > payload.size() - at) break;
    if (attribute.rta_type == type) return payload.substr(at + sizeof attribute, attribute.rta_len - sizeof attribute);
    at += netlink_aligned(attribute.rta_len);
  }
  return {};
}

std::string link_payload(const Interface& link) {
  constexpr std::uint8_t state_unknown = 0;  // of RFC 2863
  constexpr std::uint8_t state_up = 6;
  return bytes_of(ifinfomsg{AF_UNSPEC, 0, link.hardware_type, link.index, link.flags, 0}) +
         text_attribute(IFLA_IFNAME, link.name) + route_attribute(IFLA_TXQLEN, bytes_of(interface_queue_length)) +
         route_attribute(IFLA_OPERSTATE, bytes_of(link.is_loopback() ? state_unknown : state_up)) +
         route_attribute(IFLA_LINKMODE, bytes_of(std::uint8_t{0})) + route_attribute(IFLA_MTU, bytes_of(link.mtu)) +
         route_attribute(IFLA_GROUP, bytes_of(0)) + text_attribute(IFLA_QDISC, "noqueue") +
         route_attribute(IFLA_ADDRESS, bytes_of(link.hardware_address)) +
         route_attribute(IFLA_BROADCAST,
                         std::string(link.hardware_address.size(), link.is_loopback() ? '\0' : '\xff')) +
         route_attribute(IFLA_STATS, bytes_of(rtnl_link_stats{}));
}

RouteReply get_links(const Interfaces& interfaces, bool is_dump, std::string_view request) {
  const int index = value_from<ifinfomsg>(request).ifi_index;
  const std::string_view name = find_route_attribute(request, sizeof(ifinfomsg), IFLA_IFNAME);
  RouteReply reply{.type = RTM_NEWLINK};
  for (const Interface& each : interfaces)
    if (is_dump || (index > 0 ? each.index == index : each.name == name.substr(0, name.find('\0'))))
      reply.payloads.push_back(link_payload(each));
  if (reply.payloads.empty()) reply.error = index > 0 || !name.empty() ? ENODEV : EINVAL;
  return reply;
}

RouteReply dump_addresses(const Interfaces& interfaces, int family) {
  const std::string lifetime = route_attribute(IFA_CACHEINFO, bytes_of(ifa_cacheinfo{~0U, ~0U, 0, 0}));
  const auto header = [](std::uint8_t of_family, std::uint8_t prefix_length, const Interface& link) {
    const std::uint8_t scope = link.is_loopback() ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
    return bytes_of(ifaddrmsg{of_family, prefix_length, IFA_F_PERMANENT, scope, static_cast<unsigned>(link.index)});
  };
  RouteReply reply{.type = RTM_NEWADDR};
  if (family != AF_INET6)
    for (const Interface& each : interfaces)
      reply.payloads.push_back(header(AF_INET, interface_prefix_length, each) +
                               ipv4_attribute(IFA_ADDRESS, each.address) + ipv4_attribute(IFA_LOCAL, each.address) +
                               (each.is_loopback() ? "" : ipv4_attribute(IFA_BROADCAST, each.broadcast())) +
                               text_attribute(IFA_LABEL, each.name) + lifetime);
  if (family != AF_INET)
    reply.payloads.push_back(header(AF_INET6, 128, interfaces.front()) +
                             route_attribute(IFA_ADDRESS, bytes_of(IpAddress::loopback(false).bytes)) + lifetime);
  return reply;
}

std::string route_payload(const Interface& link, std::uint8_t prefix_length, std::uint8_t protocol, std::uint8_t scope,
                          std::uint8_t type) {
  return bytes_of(rtmsg{AF_INET, prefix_length, 0, 0, RT_TABLE_MAIN, protocol, scope, type, 0}) +
         route_attribute(RTA_TABLE, bytes_of(int{RT_TABLE_MAIN})) + route_attribute(RTA_OIF, bytes_of(link.index));
}

RouteReply dump_routes(const Interface& link, int family) {
  if (family != AF_UNSPEC && family != AF_INET) return {};
  return {0,
          RTM_NEWROUTE,
          {route_payload(link, 0, RTPROT_BOOT, RT_SCOPE_UNIVERSE, RTN_UNICAST) +
               ipv4_attribute(RTA_GATEWAY, default_gateway),
           route_payload(link, interface_prefix_length, RTPROT_KERNEL, RT_SCOPE_LINK, RTN_UNICAST) +
               ipv4_attribute(RTA_DST, link.subnet()) + ipv4_attribute(RTA_PREFSRC, link.address)}};
}

RouteReply get_route(const Interfaces& interfaces, std::string_view request) {
  if (value_from<rtmsg>(request).rtm_family != AF_INET) return {ENETUNREACH};
  const std::uint32_t to = ntohl(value_from<std::uint32_t>(find_route_attribute(request, sizeof(rtmsg), RTA_DST)));
  const auto& [loopback, ethernet] = interfaces;
  const Interface& source = IpAddress::v4(to).is_loopback() ? loopback : ethernet;
  const bool is_local = source.is_loopback() || to == ethernet.address;
  return {0,
          RTM_NEWROUTE,
          {route_payload(is_local ? loopback : ethernet, 32, RTPROT_UNSPEC, RT_SCOPE_UNIVERSE,
                         is_local ? RTN_LOCAL : RTN_UNICAST) +
           ipv4_attribute(RTA_DST, to) + ipv4_attribute(RTA_PREFSRC, source.address) +
           ((to & interface_netmask) == source.subnet() ? "" : ipv4_attribute(RTA_GATEWAY, default_gateway))}};
}

}  // namespace

RouteReply answer_route_request(const Interfaces& interfaces, std::uint16_t type, bool is_dump,
                                std::string_view payload) {
  if (type % 4 != RTM_GETLINK % 4) return {EPERM};  // types come in fours: new, delete, get, set
  const int family = value_from<rtgenmsg>(payload).rtgen_family;
  if (type == RTM_GETLINK) return get_links(interfaces, is_dump, payload);
  if (type == RTM_GETROUTE) return is_dump ? dump_routes(interfaces.back(), family) : get_route(interfaces, payload);
  if (!is_dump) return {EOPNOTSUPP};
  return type == RTM_GETADDR ? dump_addresses(interfaces, family) : RouteReply{};
}

}  // namespace orrery::programs
