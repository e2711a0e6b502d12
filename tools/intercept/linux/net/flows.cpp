// Sequence numbers are no part of a flow's key, because a time stamp in a request can change its length.
#include "tools/intercept/linux/net/flows.hpp"

#include <algorithm>

#include "algorithms/process/digest.hpp"

namespace orrery::programs {

Flows::Connection& Flows::connection_of(NodeId client, NodeId server, const Segment& segment) {
  const auto [entry, is_new] = connections_.try_emplace({client, server, segment.number});
  if (is_new) entry->second.key = mix(segment.port, ++opened_[{client, server, segment.port}]);
  return entry->second;
}

std::uint64_t Flows::flow_of(NodeId from, NodeId to, const Message& packet) {
  if (const auto* const datagram = packet.as<Datagram>())
    return std::min(datagram->port, datagram->own_port);  // the higher one is usually ephemeral
  const Segment& segment = *packet.as<Segment>();
  Connection& connection = segment.by_opener ? connection_of(from, to, segment) : connection_of(to, from, segment);
  const std::uint64_t direction = mix(connection.key, segment.by_opener ? 1 : 0);
  const std::uint64_t end = segment.first + segment.bytes.size() + (segment.ends ? 1 : 0);
  if (end == segment.first) return mix(direction, static_cast<std::uint64_t>(segment.kind));
  std::uint64_t& sent = segment.by_opener ? connection.sent_by_client : connection.sent_by_server;
  if (end <= sent) return mix(direction, name_hash("retransmission"));
  sent = end;
  return direction;
}

}  // namespace orrery::programs
