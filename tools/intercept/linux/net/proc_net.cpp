// The formats are those of proc_net(5). Traffic counters stay at 0, and Unix sockets, which are the host kernel's, are
// not listed.
#include "tools/intercept/linux/net/proc_net.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "tools/intercept/linux/net/interfaces.hpp"
#include "tools/intercept/linux/net/tcp_socket.hpp"
#include "tools/intercept/linux/net/wire.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"

namespace orrery::programs {
namespace {

struct SocketRow {
  Endpoint local;
  Endpoint peer;
  int state = 0;
  std::size_t send_queue = 0;
  std::size_t receive_queue = 0;
  std::uint64_t inode = 0;
};

/// Listeners come first, as in Linux.
std::vector<SocketRow> socket_rows(const Network& network, int family, int type) {
  const Endpoint nobody{IpAddress::any(family == AF_INET)};
  std::vector<SocketRow> rows;
  for (InetSocket* const socket : network.sockets()) {
    if (socket->family() != family || socket->type() != type || socket->local().port == 0) continue;
    auto* const stream = socket->as<TcpSocket>();
    const int state = stream != nullptr ? stream->linux_state() : socket->peer() ? int{TCP_ESTABLISHED} : TCP_CLOSE;
    if (stream != nullptr && state == TCP_CLOSE) continue;
    rows.push_back({socket->local(), socket->peer().value_or(nobody), state, socket->bytes_unsent(),
                    state == TCP_LISTEN ? stream->accept_queue().size() : socket->bytes_to_read(),
                    socket->placeholder_inode});
  }
  std::stable_partition(rows.begin(), rows.end(), [](const SocketRow& row) { return row.state == TCP_LISTEN; });
  if (type == SOCK_STREAM)
    for (const Network::Lingering& each : network.lingering())
      if (each.peer.address.is_v4() == (family == AF_INET))
        rows.push_back({each.binding.endpoint, each.peer, TCP_TIME_WAIT});
  return rows;
}

/// Each 32-bit word of the address is printed as the processor reads it.
std::string hex_endpoint(const Endpoint& endpoint, int family) {
  const auto words = value_from<std::array<std::uint32_t, 4>>(bytes_of(endpoint.address.bytes));
  std::string text;
  for (std::size_t i = family == AF_INET ? 3 : 0; i < words.size(); ++i) text += fmt::format("{:08X}", words[i]);
  return fmt::format("{}:{:04X}", text, endpoint.port);
}

std::string socket_table(Kernel& kernel, int family, int type) {
  const bool is_tcp = type == SOCK_STREAM;
  std::string text = fmt::format(
      "  sl  {} st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode{}\n",
      family == AF_INET ? "local_address rem_address  " : fmt::format("{:38}{:37}", "local_address", "remote_address"),
      is_tcp ? "" : " ref pointer drops");
  std::size_t slot = 0;
  for (const SocketRow& row : socket_rows(kernel.network, family, type))
    text += fmt::format("{:4}: {} {} {:02X} {:08X}:{:08X} 00:00000000 00000000     0        0 {} {}\n", slot++,
                        hex_endpoint(row.local, family), hex_endpoint(row.peer, family), row.state, row.send_queue,
                        row.receive_queue, row.inode == 0 ? 0 : kernel.disk.inodes.socket_number(row.inode),
                        is_tcp ? "1 0000000000000000 100 0 0 10 0" : "2 0000000000000000 0");
  return text;
}

std::string socket_statistics(const Network& network, int family) {
  const std::vector<SocketRow> rows = socket_rows(network, family, SOCK_STREAM);
  const auto waiting = std::ranges::count(rows, int{TCP_TIME_WAIT}, &SocketRow::state);
  const auto tcp = std::ssize(rows) - waiting;
  const std::size_t udp = socket_rows(network, family, SOCK_DGRAM).size();
  if (family == AF_INET6)
    return fmt::format("TCP6: inuse {}\nUDP6: inuse {}\nUDPLITE6: inuse 0\nRAW6: inuse 0\nFRAG6: inuse 0 memory 0\n",
                       tcp, udp);
  return fmt::format(
      "sockets: used {0}\nTCP: inuse {1} orphan 0 tw {2} alloc {1} mem 0\nUDP: inuse {3} mem 0\nUDPLITE: inuse 0\n"
      "RAW: inuse 0\nFRAG: inuse 0 memory 0\n",
      network.sockets().size(), tcp, waiting, udp);
}

std::string device_table(const Interfaces& interfaces) {
  std::string text =
      "Inter-|   Receive                                                |  Transmit\n"
      " face |bytes    packets errs drop fifo frame compressed multicast|"
      "bytes    packets errs drop fifo colls carrier compressed\n";
  for (const Interface& each : interfaces)
    text += fmt::format(
        "{:>6}:       0       0    0    0    0     0          0         0"
        "        0       0    0    0    0     0       0          0\n",
        each.name);
  return text;
}

std::string route_table(const Interface& link) {
  const auto row = [&](std::uint32_t destination, std::uint32_t gateway, std::uint32_t mask) {
    return fmt::format("{}\t{:08X}\t{:08X}\t{}\t0\t0\t0\t{:08X}\t0\t0\t0", link.name, htonl(destination),
                       htonl(gateway), gateway != 0 ? "0003" : "0001", htonl(mask));
  };
  return fmt::format("{:127}\n{:127}\n{:127}\n",
                     "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT",
                     row(0, default_gateway, 0), row(link.subnet(), 0, interface_netmask));
}

/// A line of names and a line of values. `settings`: the first values; the others are counters.
std::string counter_lines(std::string_view group, std::string_view names, std::string settings = "0") {
  for (auto missing = std::ranges::count(names, ' ') - std::ranges::count(settings, ' '); missing > 0; --missing)
    settings += " 0";
  return fmt::format("{0}: {1}\n{0}: {2}\n", group, names, settings);
}

std::string snmp_counters() {
  return counter_lines("Ip",
                       "Forwarding DefaultTTL InReceives InHdrErrors InAddrErrors ForwDatagrams InUnknownProtos "
                       "InDiscards InDelivers OutRequests OutDiscards OutNoRoutes ReasmTimeout ReasmReqds ReasmOKs "
                       "ReasmFails FragOKs FragFails FragCreates",
                       "2 64") +
         counter_lines("Tcp",
                       "RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab "
                       "InSegs OutSegs RetransSegs InErrs OutRsts InCsumErrors",
                       "1 200 120000 -1") +
         counter_lines("Udp",
                       "InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors InCsumErrors IgnoredMulti "
                       "MemErrors");
}

}  // namespace

std::optional<std::string> proc_net_content(Kernel& kernel, std::string_view name) {
  const Network& network = kernel.network;
  const int family = name.ends_with('6') ? AF_INET6 : AF_INET;
  if (name == "tcp" || name == "tcp6") return socket_table(kernel, family, SOCK_STREAM);
  if (name == "udp" || name == "udp6") return socket_table(kernel, family, SOCK_DGRAM);
  if (name == "raw" || name == "raw6") return socket_table(kernel, family, SOCK_RAW);
  if (name == "sockstat" || name == "sockstat6") return socket_statistics(network, family);
  if (name == "unix") return "Num       RefCount Protocol Flags    Type St Inode Path\n";
  if (name == "netlink")
    return "sk               Eth Pid        Groups   Rmem     Wmem     Dump  Locks    Drops    Inode\n";
  if (name == "packet") return "sk               RefCnt Type Proto  Iface R Rmem   User   Inode\n";
  if (name == "arp") return "IP address       HW type     Flags       HW address            Mask     Device\n";
  if (name == "dev") return device_table(interfaces_of(network.address()));
  if (name == "route") return route_table(interfaces_of(network.address()).back());
  if (name == "if_inet6") return "00000000000000000000000000000001 01 80 10 80       lo\n";
  if (name == "snmp") return snmp_counters();
  if (name == "netstat")
    return counter_lines("TcpExt", "SyncookiesSent SyncookiesRecv SyncookiesFailed ListenOverflows ListenDrops") +
           counter_lines("IpExt", "InNoRoutes InTruncatedPkts InOctets OutOctets");
  return "";
}

}  // namespace orrery::programs
