#include "sim/world/transport.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "algorithms/process/codec.hpp"

namespace orrery::sim {
namespace {

constexpr Site site_loss("net.loss");
constexpr Site site_corrupt("net.corrupt");
constexpr Site site_duplicate("net.duplicate");
constexpr Site site_reorder("net.reorder");
constexpr Site site_latency("net.latency");
constexpr Site site_rule("net.rule");
constexpr Site site_erring("node.erring");

/// A packet may need up to three independent latencies.
enum class LatencyFor : std::uint8_t { delivery, reordering, duplicate };

std::uint64_t subject_of(Link link) { return std::uint64_t{link.from.value} << 32U | link.to.value; }

/// `probability` is in parts per billion. The default choice, 0, is false unless the outcome is certain.
bool happens(const PartContext& context, const Site& site, const PickAddress& address, std::uint32_t probability) {
  return context.choices.choose(site, address, billion) >= billion - probability;
}

bool flaky_node_drops(const PartContext& context, const Event& delivery, const Node& receiver) {
  RandomChoices& choices = context.choices;
  const std::uint64_t subject = receiver.id.value;
  const std::uint32_t repetition = choices.uses_ordinals() ? choices.next_in_run(site_erring.id, subject, 0) : 0;
  return happens(context, site_erring, {subject, delivery.message.type().id, context.now, repetition}, receiver.erring);
}

inline Duration choose_latency(const PartContext& context, const LinkParameters& link, PickAddress address,
                               LatencyFor purpose) {
  if (link.latency.is_fixed()) return link.latency.usual();
  address.repetition = address.repetition << 2U | static_cast<std::uint32_t>(purpose);
  return link.latency.at(context.choices.choose(site_latency, address, full_range));
}

inline void schedule_delivery(EventQueue& queue, const Packet& packet, Duration at) {
  queue.push(at, {EventKind::deliver, packet.link.to, packet.link.from, 0, packet.id.value, packet.message});
}

EventQueue::Due take_delivery(EventQueue& queue, EventId id) {
  EventQueue::Due due = queue.take(id);
  ENSURE(due.event.kind == EventKind::deliver);
  return due;
}

}  // namespace

Transport::Transport(const WorldSetup& setup)
    : setup_(&setup), network_(Network(static_cast<std::uint32_t>(setup.nodes.size()), setup.network)) {
  for (const auto& [links, change] : setup.links) network_.write().configure(links, change);
}

// --- At the sender

void Transport::send(const PartContext& context, const Node& sender, NodeId to, const Message& message) {
  ENSURE(to.value < network_->nodes());
  ENSURE(!message.empty());
  const Packet packet{{sender.id, to}, message, ++last_id_};
  context.listener.on_send(packet);
  Duration extra_delay{};
  if (network_->has_rules() && !apply_rules(context, sender, packet, extra_delay)) [[unlikely]]
    return;
  transmit(context, sender, packet, extra_delay);
}

void Transport::send_held(const PartContext& context, const Node& sender, const HeldMessage& held) {
  transmit(context, sender, {{held.from, held.to}, held.message, held.send}, Duration(0));
}

EventId Transport::inject(const PartContext& context, Link link, Message message, Duration at) {
  ENSURE(at >= context.now);
  ENSURE(!message.empty());
  ENSURE(link.from.value < network_->nodes() && link.to.value < network_->nodes());
  const SendId id = ++last_id_;
  context.listener.on_inject({link, message, id});
  return context.queue.push(at, {EventKind::deliver, link.to, link.from, 0, id.value, std::move(message)});
}

bool Transport::apply_rules(const PartContext& context, const Node& sender, const Packet& packet,
                            Duration& extra_delay) {
  const std::uint64_t subject = subject_of(packet.link);
  const std::uint64_t type = packet.message.type().id;
  bool passes = true;
  bool is_dropped = false;
  for (MessageRule& rule : network_.write().rules()) {
    if (!rule.links.empty() && !rule.links[network_->place_of(packet.link)]) continue;
    if (rule.matches && !rule.matches(packet.message)) continue;
    ++rule.matched;  // even if an earlier rule has taken the packet
    if (rule.matched < rule.first || rule.matched > rule.last) continue;
    if (is_dropped && rule.verb == RuleVerb::drop && rule.share == billion) ++rule.acted;  // it would have, too
    if (!passes) continue;
    const std::uint32_t repetition = context.choices.next_repetition(site_rule.id ^ rule.id, subject, type);
    if (rule.share < billion &&
        !happens(context, site_rule, {subject, type ^ rule.id, context.now, repetition}, rule.share))
      continue;
    ++rule.acted;
    const PickAddress address{subject, mix(type, rule.id), context.now, repetition};
    const Duration by = rule.by.at(context.choices.choose(site_rule, address, full_range));
    switch (rule.verb) {
      case RuleVerb::drop:
        context.listener.on_loss(packet, Loss::dropped, false);
        passes = false;
        is_dropped = true;
        break;
      case RuleVerb::delay:
        extra_delay += by;
        break;
      case RuleVerb::duplicate:
        transmit(context, sender, copy_of(context, packet), by);
        break;
      case RuleVerb::hold:
        network_.write().hold({rule.id, packet.link.from, packet.link.to, packet.message, packet.id});
        passes = false;
        break;
    }
  }
  if (is_dropped) note_fate(packet.link, LinkFate::cut);  // a cut would have lost it too
  return passes;
}

inline PickAddress Transport::next_address(const PartContext& context, const Packet& packet) const {
  const std::uint64_t subject = subject_of(packet.link);
  if (context.choices.uses_ordinals()) [[unlikely]] {
    const std::uint64_t flow = setup_->parts.flow_of(packet.link.from, packet.link.to, packet.message);
    return {subject, mix(flow, context.choices.next_in_run(site_latency.id, subject, flow))};
  }
  const std::uint64_t type = packet.message.type().id;
  return {subject, type, context.now, context.choices.next_in_scope(site_latency.id, subject, type)};
}

/// A partition drops a message here if it is in force when the message is sent. See also crosses_link().
void Transport::transmit(const PartContext& context, const Node& sender, const Packet& packet, Duration extra_delay) {
  const LinkParameters& link = network_->link(packet.link.from, packet.link.to);
  if (link.cut) [[unlikely]]
    return lose_at_sender(context, packet, Loss::partition, LinkFate::cut);
  const PickAddress address = next_address(context, packet);
  if (link.is_faulty()) [[unlikely]]
    return transmit_on_faulty_link(context, sender, packet, extra_delay, address);
  const Duration latency = choose_latency(context, link, address, LatencyFor::delivery);
  schedule_delivery(context.queue, packet, context.now + extra_delay + sender.slowed(latency));
  note_fate(packet.link, LinkFate::timed);
}

void Transport::transmit_on_faulty_link(const PartContext& context, const Node& sender, const Packet& packet,
                                        Duration extra_delay, const PickAddress& address) {
  const LinkParameters link = network_->link(packet.link.from, packet.link.to);  // a copy: the network is written below
  const std::size_t place = network_->place_of(packet.link);
  const auto suffers = [&](const Site& site, std::uint32_t probability) {
    return probability > 0 && happens(context, site, address, probability);
  };
  if (link.ordered && !network_->connections().stands(place, context.now))
    return context.listener.on_loss(packet, Loss::loss, false);
  if (suffers(site_loss, link.loss)) return lose_at_sender(context, packet, Loss::loss, LinkFate::lost);
  if (suffers(site_corrupt, link.corrupt)) return lose_at_sender(context, packet, Loss::corrupt, LinkFate::corrupted);

  std::optional<Duration> departure = context.now;
  if (link.bandwidth > 0) {
    ByteSink bytes;
    encode(bytes, packet.message);
    departure = network_.write().transfer(packet.link.from, packet.link.to, bytes.bytes().size(), context.now);
  }
  if (!departure) return lose_at_sender(context, packet, Loss::queue, LinkFate::overflowed);

  Duration latency = choose_latency(context, link, address, LatencyFor::delivery);
  if (suffers(site_reorder, link.reorder)) {
    latency += choose_latency(context, link, address, LatencyFor::reordering);
    note_fate(packet.link, LinkFate::reordered);
  }
  Duration at = *departure + extra_delay + sender.slowed(latency);
  if (link.ordered) {
    at = network_.write().connections().arrival(place, at);
  } else if (suffers(site_duplicate, link.duplicate)) {
    const Duration later = choose_latency(context, link, address, LatencyFor::duplicate);
    schedule_delivery(context.queue, copy_of(context, packet), at + later);
    note_fate(packet.link, LinkFate::duplicated);
  }
  schedule_delivery(context.queue, packet, at);
  note_fate(packet.link, LinkFate::timed);
}

Packet Transport::copy_of(const PartContext& context, const Packet& original) {
  const Packet copy{original.link, original.message, ++last_id_};
  context.listener.on_duplicate(copy, original.id);
  return copy;
}

void Transport::lose_at_sender(const PartContext& context, const Packet& packet, Loss why, LinkFate fate) {
  note_fate(packet.link, fate);
  if (const LinkParameters& link = network_->link(packet.link.from, packet.link.to); link.ordered) {
    const Duration reconnected = context.now + 2 * link.latency.usual();  // a connection begins with a round trip
    Network& network = network_.write();
    network.connections().break_sender(network.place_of(packet.link), reconnected);
  }
  context.listener.on_loss(packet, why, false);
}

// --- At the receiver

bool Transport::arrives(const PartContext& context, const Event& delivery, const Node& receiver) {
  if (receiver.is_down()) {
    lose_on_arrival(context, delivery, Loss::crashed);
    return false;
  }
  if (!crosses_link(context, delivery)) return false;
  if (receiver.erring > 0 && flaky_node_drops(context, delivery, receiver)) {
    lose_on_arrival(context, delivery, Loss::erring);
    return false;
  }
  return true;
}

/// A partition drops a message here if it is in force when the message is due. See also transmit().
bool Transport::crosses_link(const PartContext& context, const Event& delivery) {
  const Link link{delivery.from, delivery.node};
  const LinkParameters& parameters = network_->link(link.from, link.to);
  if (parameters.ordered && !network_->has_in_order(link, delivery.argument)) {
    lose_on_arrival(context, delivery, Loss::loss);
    return false;
  }
  if (parameters.cut) {
    if (parameters.ordered) break_connection(link);
    note_fate(link, LinkFate::cut);
    lose_on_arrival(context, delivery, Loss::partition);
    return false;
  }
  return true;
}

void Transport::lose_on_arrival(const PartContext& context, const Event& delivery, Loss why) {
  context.listener.on_loss(Packet::of(delivery), why, true);
}

void Transport::reset_connections_to(NodeId node) {
  if (!network_->connections().any()) return;
  for (std::uint32_t from = 0; from < network_->nodes(); ++from) break_connection({{from}, node});
}

void Transport::break_connection(Link link, SendId first) {
  Network& network = network_.write();
  network.connections().break_receiver(network.place_of(link), first.value, last_id_.value);
}

// --- In flight

void Transport::drop(const PartContext& context, EventId delivery) {
  const Event event = take_delivery(context.queue, delivery).event;
  const Packet packet = Packet::of(event);
  if (network_->has_in_order(packet.link, packet.id.value)) break_connection(packet.link, packet.id);
  context.listener.on_loss(packet, Loss::dropped, false);
}

void Transport::delay(const PartContext& context, EventId delivery, Duration by) {
  EventQueue::Due due = take_delivery(context.queue, delivery);
  context.queue.push(std::max(due.at + by, context.now), std::move(due.event));
}

void Transport::duplicate(const PartContext& context, EventId delivery, Duration by) {
  const EventQueue::Due due = take_delivery(context.queue, delivery);
  const Packet original = Packet::of(due.event);
  const Packet copy = copy_of(context, original);
  schedule_delivery(context.queue, original, due.at);
  schedule_delivery(context.queue, copy, due.at + by);
}

void Transport::hold(const PartContext& context, EventId delivery, std::uint64_t rule) {
  const Event event = take_delivery(context.queue, delivery).event;
  network_.write().hold({rule, event.from, event.node, event.message, {event.argument}});
}

void Transport::make_ideal(const PartContext& context, std::span<const PendingEvent> pending) {
  for (const PendingEvent& each : pending) {
    if (each.kind != EventKind::deliver) continue;
    const Event event = context.queue.take(each.id).event;
    const Packet packet = Packet::of(event);
    if (network_->link(event.from, event.node).ordered && !network_->has_in_order(packet.link, packet.id.value))
      context.listener.on_loss(packet, Loss::loss, false);
    else
      schedule_delivery(context.queue, packet, context.now);
  }
  for (const HeldMessage& held : network_->held())
    schedule_delivery(context.queue, {{held.from, held.to}, held.message, held.send}, context.now);

  std::vector<Link> ordered_links;
  for (std::uint32_t from = 0; from < network_->nodes(); ++from)
    for (std::uint32_t to = 0; to < network_->nodes(); ++to)
      if (network_->link({from}, {to}).ordered) ordered_links.push_back({{from}, {to}});
  LinkChange make_ordered;
  make_ordered.ordered = true;
  Network ideal(network_->nodes(), {Spread::fixed(Duration(0))});
  ideal.configure(ordered_links, make_ordered);
  ideal.keep_hits_of(*network_);
  network_ = Cow<Network>(std::move(ideal));
}

}  // namespace orrery::sim
