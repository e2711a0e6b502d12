// The simulated packets have no headers, so these are made up to match: IPv4 (RFC 791), TCP (RFC 9293) with window
// scaling (RFC 7323), UDP (RFC 768) and ICMP (RFC 792). The file format is that of pcap-savefile(5), big-endian, with
// nanosecond timestamps and no link layer.
#include "tools/render/traffic/pcap.hpp"

#include <algorithm>
#include <string_view>

#include "tools/base/output/output_mark.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::traffic {
namespace {

enum class IpProtocol : std::uint8_t { icmp = 1, tcp = 6, udp = 17 };

constexpr std::uint32_t tcp_fin = 0x01;
constexpr std::uint32_t tcp_syn = 0x02;
constexpr std::uint32_t tcp_rst = 0x04;
constexpr std::uint32_t tcp_psh = 0x08;
constexpr std::uint32_t tcp_ack = 0x10;
constexpr std::uint32_t window_shift = 9;
constexpr std::size_t ip_size_max = 65'535;
constexpr std::size_t ip_header_size = 20;
constexpr std::size_t tcp_header_size = 20;
constexpr std::size_t udp_header_size = 8;
constexpr std::size_t tcp_payload_max = ip_size_max - ip_header_size - tcp_header_size;

/// The lowest `size` bytes of the number, in network byte order.
std::string network_bytes(std::uint64_t number, std::size_t size) {
  std::string bytes(size, '\0');
  for (std::size_t i = size; i-- > 0; number >>= 8U) bytes[i] = static_cast<char>(number & 0xFFU);
  return bytes;
}

std::string node_address(std::size_t node) { return network_bytes((10U << 24U) + node + 1, 4); }

/// Stores the Internet checksum (RFC 1071) of `pseudo_header` and `bytes` at `offset`, where `bytes` has zeros.
std::string with_checksum(std::string bytes, std::size_t offset, const std::string& pseudo_header = {}) {
  const std::string all = pseudo_header + bytes;
  std::uint64_t sum = 0;
  for (std::size_t at = 0; at < all.size(); at += 2) sum += big_endian(all, at, 2);
  while (sum > 0xFFFF) sum = (sum & 0xFFFFU) + (sum >> 16U);
  return bytes.replace(offset, 2, network_bytes(~sum, 2));
}

std::string pseudo_header_of(std::size_t from, std::size_t to, IpProtocol protocol, std::size_t size) {
  return node_address(from) + node_address(to) + network_bytes(static_cast<std::uint8_t>(protocol), 2) +
         network_bytes(size, 2);
}

std::string ip_packet(std::size_t from, std::size_t to, IpProtocol protocol, const std::string& payload) {
  constexpr std::uint32_t version_and_length = 0x4500;
  constexpr std::uint32_t do_not_fragment = 0x4000;
  constexpr std::uint32_t time_to_live = 64;
  const std::string header = network_bytes(version_and_length, 2) + network_bytes(ip_header_size + payload.size(), 2) +
                             network_bytes(do_not_fragment, 4) + network_bytes(time_to_live, 1) +
                             network_bytes(static_cast<std::uint8_t>(protocol), 1) + network_bytes(0, 2) +
                             node_address(from) + node_address(to);
  return with_checksum(header, 10) + payload;
}

std::string udp_packet(const Packet& packet) {
  const std::string payload = packet.bytes.substr(0, ip_size_max - ip_header_size - udp_header_size);
  std::string datagram = network_bytes(packet.source_port, 2) + network_bytes(packet.destination_port, 2) +
                         network_bytes(udp_header_size + payload.size(), 2) + network_bytes(0, 2) + payload;
  datagram = with_checksum(datagram, 6, pseudo_header_of(packet.from, packet.to, IpProtocol::udp, datagram.size()));
  if (big_endian(datagram, 6, 2) == 0) datagram.replace(6, 2, "\xFF\xFF");  // 0 would mean "no checksum"
  return ip_packet(packet.from, packet.to, IpProtocol::udp, datagram);
}

/// The error quotes the headers of the datagram that caused it.
std::string port_unreachable_packet(const Packet& packet) {
  constexpr std::uint32_t type_and_code = 0x0303;
  const Packet cause{.from = packet.to,
                     .to = packet.from,
                     .source_port = packet.destination_port,
                     .destination_port = packet.source_port};
  const std::string message = network_bytes(type_and_code, 2) + network_bytes(0, 6) + udp_packet(cause);
  return ip_packet(packet.from, packet.to, IpProtocol::icmp, with_checksum(message, 2));
}

struct TcpHeader {
  std::uint16_t source_port = 0;
  std::uint16_t destination_port = 0;
  std::uint64_t sequence = 0;
  std::uint64_t acknowledgment = 0;
  std::uint32_t flags = 0;
  std::uint64_t window = 0;
};

std::string tcp_packet(const Packet& packet, const TcpHeader& header, std::string_view payload) {
  constexpr std::uint32_t segment_size_option = 0x0204;
  constexpr std::uint32_t window_scale_option = 0x010303;  // after a no-op, for alignment
  const bool is_syn = (header.flags & tcp_syn) != 0;
  const std::string options = is_syn ? network_bytes(segment_size_option, 2) + network_bytes(tcp_payload_max, 2) +
                                           network_bytes(window_scale_option, 3) + network_bytes(window_shift, 1)
                                     : std::string();
  const std::uint64_t window = is_syn ? header.window : (header.window + (1U << window_shift) - 1) >> window_shift;
  std::string segment = network_bytes(header.source_port, 2) + network_bytes(header.destination_port, 2) +
                        network_bytes(header.sequence, 4) +
                        network_bytes((header.flags & tcp_ack) != 0 ? header.acknowledgment : 0, 4) +
                        network_bytes((tcp_header_size + options.size()) / 4 << 12U | header.flags, 2) +
                        network_bytes(std::min<std::uint64_t>(window, 0xFFFF), 2) + network_bytes(0, 4) + options;
  segment += payload;
  return ip_packet(
      packet.from, packet.to, IpProtocol::tcp,
      with_checksum(segment, 16, pseudo_header_of(packet.from, packet.to, IpProtocol::tcp, segment.size())));
}

std::string pcap_record(const Packet& packet, const std::string& bytes) {
  constexpr std::uint64_t second = 1'000'000'000;
  const auto time = static_cast<std::uint64_t>(packet.sent.time);
  return network_bytes(time / second, 4) + network_bytes(time % second, 4) + network_bytes(bytes.size(), 4) +
         network_bytes(bytes.size(), 4) + bytes;
}

}  // namespace

std::string PcapEncoder::file_header() {
  constexpr std::uint32_t magic = 0xA1B2'3C4D;
  constexpr std::uint32_t version = 0x0002'0004;
  constexpr std::uint32_t link_type_raw = 101;
  // Readers ignore the two reserved words after the version.
  return network_bytes(magic, 4) + network_bytes(version, 4) + network_bytes(0, 4) +
         std::string(tools::short_output_mark) + network_bytes(ip_size_max, 4) + network_bytes(link_type_raw, 4);
}

std::string PcapEncoder::records_of(const Packet& packet) {
  if (packet.is_tcp()) return tcp_records(packet);
  return pcap_record(packet,
                     packet.kind == Packet::Kind::datagram ? udp_packet(packet) : port_unreachable_packet(packet));
}

std::string PcapEncoder::tcp_records(const Packet& packet) {
  Connection& connection = connections_[packet.connection_key()];
  if (packet.kind == Packet::Kind::syn) {
    connection.client_port = packet.source_port;
    connection.server_port = packet.destination_port;
  }
  connection.is_accepted = connection.is_accepted || packet.kind == Packet::Kind::syn_ack;
  // Connections that reuse a pair of ports must start at different sequence numbers. The SYN takes the one before.
  const std::uint64_t start = packet.connection * 2'654'435'761U + 1;
  std::uint64_t& end = packet.is_from_client ? connection.client_end : connection.server_end;
  TcpHeader header{packet.is_from_client ? connection.client_port : connection.server_port,
                   packet.is_from_client ? connection.server_port : connection.client_port,
                   start + packet.sequence,
                   start + packet.acknowledgment,
                   tcp_ack,
                   packet.window_end - std::min(packet.window_end, packet.acknowledgment)};
  if (packet.kind == Packet::Kind::reset) {
    header.sequence = start + end;
    header.flags = connection.is_accepted ? tcp_rst : tcp_rst | tcp_ack;
  } else if (packet.kind != Packet::Kind::data) {
    header.sequence = start - 1;
    header.flags = packet.kind == Packet::Kind::syn ? tcp_syn : tcp_syn | tcp_ack;
  } else if (packet.bytes.empty() && !packet.has_fin) {
    header.sequence = start + end - (packet.is_probe ? 1 : 0);
  }
  end = std::max(end, packet.sequence + packet.bytes.size() + (packet.has_fin ? 1 : 0));
  std::string records;
  std::string_view rest = packet.bytes;
  for (; rest.size() > tcp_payload_max; rest.remove_prefix(tcp_payload_max), header.sequence += tcp_payload_max)
    records += pcap_record(packet, tcp_packet(packet, header, rest.substr(0, tcp_payload_max)));
  header.flags |= (rest.empty() ? 0 : tcp_psh) | (packet.has_fin ? tcp_fin : 0);
  return records + pcap_record(packet, tcp_packet(packet, header, rest));
}

}  // namespace orrery::traffic
