// SWIM's messages. Every protocol message carries membership `updates`, which are piggybacked on probes and need no
// messages of their own (SWIM, section 3.2).
#pragma once

#include <cstdint>
#include <variant>

#include "algorithms/membership/protocol/types.hpp"
#include "algorithms/process/message.hpp"

namespace orrery::membership {

/// A direct probe.
struct Ping {
  std::uint64_t number = 0;  ///< the sender's sequence number, which the ack repeats
  Updates updates;
  ORRERY_DESCRIBE(Ping, number, updates);
};
/// The reply to a Ping.
struct Ack {
  std::uint64_t number = 0;
  Updates updates;
  ORRERY_DESCRIBE(Ack, number, updates);
};
/// Asks the receiver to probe `about` on the sender's behalf.
struct PingReq {
  NodeId about = no_node;
  std::uint64_t number = 0;  ///< the sequence number of the requester's probe
  Updates updates;
  ORRERY_DESCRIBE(PingReq, about, number, updates);
};
/// The target of a PingReq has answered.
struct PingReqAck {
  NodeId about = no_node;
  std::uint64_t number = 0;
  Updates updates;
  ORRERY_DESCRIBE(PingReqAck, about, number, updates);
};
/// The target of a PingReq has not answered. (Lifeguard: a member that does not even get this doubts its own health.)
struct Nack {
  NodeId about = no_node;
  std::uint64_t number = 0;
  Updates updates;
  ORRERY_DESCRIBE(Nack, about, number, updates);
};
/// Updates that cannot wait for a probe, such as a member leaving.
struct Gossip {
  Updates updates;
  ORRERY_DESCRIBE(Gossip, updates);
};
/// The sender's full membership list; the receiver replies with its own. Used to join and to reconnect.
struct Join {
  Updates updates;
  ORRERY_DESCRIBE(Join, updates);
};
struct Welcome {
  Updates updates;
  ORRERY_DESCRIBE(Welcome, updates);
};

/// An operator tells a node to join or leave the group.
struct Order {
  bool join = false;
  std::uint64_t number = 0;  ///< the operator's request number
  ORRERY_DESCRIBE(Order, join, number);
};
struct OrderTaken {
  std::uint64_t number = 0;
  ORRERY_DESCRIBE(OrderTaken, number);
};

using MemberWire = std::variant<Ping, Ack, PingReq, PingReqAck, Nack, Gossip, Join, Welcome, Order>;
using OperatorWire = std::variant<OrderTaken>;

/// Log record: the member's incarnation number, written before it is sent, and whether it is in the group.
struct Lived {
  Incarnation incarnation{};
  bool member = false;
  ORRERY_DESCRIBE(Lived, incarnation, member);
};

}  // namespace orrery::membership
