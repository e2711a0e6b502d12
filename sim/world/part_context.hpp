// The parts of a world (nodes, transport, clients and checkers) do not know the World. For the duration of one call it
// lends a part the time, the event queue, the random choices, and a listener to report to. A unit test can do the same.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/world/event_queue.hpp"
#include "sim/world/network.hpp"
#include "sim/world/observer.hpp"
#include "sim/world/random_choices.hpp"

namespace orrery::sim {

/// One copy of a message on one link. It does not own the message.
struct Packet {
  Link link;
  const Message& message;
  SendId id;

  /// REQUIRES: `delivery` is one, and outlives the packet.
  [[nodiscard]] static Packet of(const Event& delivery) {
    return {{delivery.from, delivery.node}, delivery.message, {delivery.argument}};
  }
};

/// Receives what happens inside a part, at the moment when it happens.
class PartListener {
 public:
  /// A node has sent a message. The network has not yet decided what becomes of it.
  virtual void on_send(const Packet& packet) = 0;
  /// A message that no node has sent enters the network.
  virtual void on_inject(const Packet& packet) = 0;
  virtual void on_duplicate(const Packet& copy, SendId original) = 0;
  virtual void on_loss(const Packet& packet, Loss why, bool at_receiver) = 0;
  /// A node has been paused or resumed, or has gone down. Boots are not reported.
  virtual void on_status(NodeId node, Status status, std::string_view why) = 0;
  /// A node's code has made a random choice, or its crash has chosen how many records survive.
  virtual void on_choice(NodeId node, const Site& site, std::uint32_t count, std::uint32_t value) = 0;
  virtual void on_violation(Violation violation) = 0;

 protected:
  ~PartListener() = default;
};

/// A part must not keep it after the call.
struct PartContext {
  Duration now;
  std::uint64_t event_number;  ///< of the current event, or else of the last one
  EventQueue& queue;
  RandomChoices& choices;
  PartListener& listener;
};

}  // namespace orrery::sim
