// Messages in flight. The transport decides what becomes of each message that a node sends: it is lost, held, or put
// into the event queue as a delivery, perhaps twice. When a delivery is due, the transport decides again whether it
// arrives. Every loss of a message happens in transport.cpp; network.hpp only describes the links.
//
// Invariant: every packet has its own SendId, and is delivered or reported as lost at most once.
#pragma once

#include <cstdint>
#include <span>

#include "algorithms/process/shared.hpp"
#include "sim/world/network.hpp"
#include "sim/world/node.hpp"
#include "sim/world/part_context.hpp"
#include "sim/world/world_setup.hpp"

namespace orrery::sim {

class Transport {
 public:
  /// `setup` must outlive the transport and its copies.
  explicit Transport(const WorldSetup& setup);

  [[nodiscard]] const Network& network() const { return *network_; }
  [[nodiscard]] Network& change_network() { return network_.write(); }

  // --- At the sender
  /// REQUIRES: `to` is a node, and the message is not empty.
  void send(const PartContext& context, const Node& sender, NodeId to, const Message& message);
  /// Sends a message that a rule has held, without applying the rules again.
  void send_held(const PartContext& context, const Node& sender, const HeldMessage& held);
  /// Schedules the delivery of a message that no node has sent. REQUIRES: at >= context.now.
  EventId inject(const PartContext& context, Link link, Message message, Duration at);

  // --- At the receiver, for a delivery that has left the queue
  /// Whether the receiver gets the message. If not, it is reported as lost.
  [[nodiscard]] bool arrives(const PartContext& context, const Event& delivery, const Node& receiver);
  /// A quick test for the common case, in which arrives() would be true without any random choice.
  [[nodiscard]] bool is_undisturbed(const Event& delivery, const Node& receiver) const {
    const LinkParameters& link = network_->link(delivery.from, delivery.node);
    return receiver.status == Status::up && receiver.erring == 0 && !link.cut && !link.ordered;
  }
  /// As arrives(), whatever the state of the receiver.
  [[nodiscard]] bool crosses_link(const PartContext& context, const Event& delivery);
  /// For a delivery that was accepted and kept for later, but will not be handled after all.
  static void lose_on_arrival(const PartContext& context, const Event& delivery, Loss why);
  /// The node has gone down. What is in flight to it on ordered links will not arrive, even if it restarts.
  void reset_connections_to(NodeId node);

  // --- In flight. REQUIRES: `delivery` is a delivery in the queue.
  /// On an ordered link, the messages in flight behind it will not arrive either.
  void drop(const PartContext& context, EventId delivery);
  void delay(const PartContext& context, EventId delivery, Duration by);
  /// The copy arrives `by` later than the original.
  void duplicate(const PartContext& context, EventId delivery, Duration by);
  /// Keeps it with the messages that `rule` holds.
  void hold(const PartContext& context, EventId delivery, std::uint64_t rule);

  /// From now on links take no time and have no faults, but ordered ones stay so. The deliveries among `pending` become
  /// due now, in that order, and then all held messages.
  void make_ideal(const PartContext& context, std::span<const PendingEvent> pending);

 private:
  /// Returns false if a rule has dropped or held the packet.
  bool apply_rules(const PartContext& context, const Node& sender, const Packet& packet, Duration& extra_delay);
  void transmit(const PartContext& context, const Node& sender, const Packet& packet, Duration extra_delay);
  void transmit_on_faulty_link(const PartContext& context, const Node& sender, const Packet& packet,
                               Duration extra_delay, const PickAddress& address);
  /// The address of all random choices about a packet that is transmitted now.
  [[nodiscard]] PickAddress next_address(const PartContext& context, const Packet& packet) const;
  [[nodiscard]] Packet copy_of(const PartContext& context, const Packet& original);
  /// On an ordered link, this also breaks the connection.
  void lose_at_sender(const PartContext& context, const Packet& packet, Loss why, LinkFate fate);
  void note_fate(Link link, LinkFate fate) {
    if (network_->awaits_hit()) [[unlikely]]
      network_.write().note_fate(link, fate);
  }
  /// The packets in flight on an ordered link will not arrive, from `first` on.
  void break_connection(Link link, SendId first = {});

  const WorldSetup* setup_;
  Cow<Network> network_;
  SendId last_id_{};
};

}  // namespace orrery::sim
