// Sorts packets into flows. The latency and loss of a packet follow from its flow and its ordinal there, so a program
// that sends a little later, or sends one more packet, leaves the other flows as they were.
#pragma once

#include <cstdint>
#include <map>
#include <tuple>

#include "tools/intercept/linux/net/segment.hpp"

namespace orrery::programs {

/// Each direction of a TCP connection has one flow for new data, one for retransmissions, and one for each other kind
/// of segment. How many of the latter are sent depends on timing.
class Flows {
 public:
  /// Call it once for each packet, in the order of sending. REQUIRES: it is a Segment or a Datagram.
  [[nodiscard]] std::uint64_t flow_of(NodeId from, NodeId to, const Message& packet);

 private:
  struct Connection {
    std::uint64_t key = 0;             // of its port and ordinal; Segment::number depends on the time of the boot
    std::uint64_t sent_by_client = 0;  // the next sequence number
    std::uint64_t sent_by_server = 0;
  };
  using Between = std::tuple<NodeId, NodeId, std::uint32_t>;  // the client, the server, and a number

  Connection& connection_of(NodeId client, NodeId server, const Segment& segment);

  std::map<Between, Connection> connections_;  // by Segment::number
  std::map<Between, std::uint64_t> opened_;    // by the server's port
};

}  // namespace orrery::programs
