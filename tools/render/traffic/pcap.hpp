// Writes packets in the pcap format, for Wireshark and tcpdump. Each packet is captured when it is sent, so the file
// includes packets that the network then lost, and their retransmissions. Timestamps are simulated time since the start
// of the run, and node number N has the address 10.0.0.N, as it has inside the simulation.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "tools/render/traffic/packets.hpp"

namespace orrery::traffic {

class PcapEncoder {
 public:
  /// The start of a file.
  [[nodiscard]] static std::string file_header();
  /// The records for the next packet. A segment that exceeds the size limit of IPv4 becomes several.
  [[nodiscard]] std::string records_of(const Packet& packet);

 private:
  struct Connection {
    std::uint16_t client_port = 0;
    std::uint16_t server_port = 0;
    /// For the client and the server: the sequence number after the last one sent.
    std::uint64_t client_end = 0;
    std::uint64_t server_end = 0;
    bool is_accepted = false;
  };

  [[nodiscard]] std::string tcp_records(const Packet& packet);

  std::map<ConnectionKey, Connection> connections_;
};

}  // namespace orrery::traffic
