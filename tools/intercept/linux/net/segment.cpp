// An error is never answered with another error (RFC 9293 section 3.5.2, RFC 1122 section 3.2.2).
#include "tools/intercept/linux/net/segment.hpp"

#include <fmt/format.h>

namespace orrery::programs {

std::string label_of(const Message& segment) {
  const Segment& sent = *segment.as<Segment>();
  switch (sent.kind) {
    case Segment::Kind::open:
      return fmt::format("SYN {}", sent.port);
    case Segment::Kind::opened:
      return "SYN-ACK";
    case Segment::Kind::reset:
      return "RST";
    case Segment::Kind::data:
      break;
  }
  if (sent.bytes.empty()) return sent.ends ? "FIN" : sent.probe ? "probe" : "ACK";
  return fmt::format("{} bytes{}", sent.bytes.size(), sent.ends ? ", FIN" : "");
}

std::string label_of_datagram(const Message& datagram) {
  const Datagram& sent = *datagram.as<Datagram>();
  if (sent.unreachable) return fmt::format("{} unreachable", sent.own_port);
  return fmt::format("{} bytes to {}", sent.bytes.size(), sent.port);
}

Message rejection_of(const Message& packet) {
  if (const auto* const segment = packet.as<Segment>(); segment != nullptr && segment->kind != Segment::Kind::reset)
    return Message::of(Segment{Segment::Kind::reset, segment->number, !segment->by_opener});
  if (const auto* const datagram = packet.as<Datagram>(); datagram != nullptr && !datagram->unreachable)
    return Message::of(Datagram{datagram->own_port, datagram->port, {}, true});
  return {};
}

}  // namespace orrery::programs
