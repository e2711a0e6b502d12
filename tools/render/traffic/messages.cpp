// Streams are decoded as they are sent, so that a message that never arrives is known too. Arrivals are then replayed
// through a receive buffer, because a message is only readable once all earlier bytes have arrived.
#include "tools/render/traffic/messages.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/traffic/payload_text.hpp"
#include "tools/render/traffic/stream_reader.hpp"

namespace orrery::traffic {
namespace {

/// One direction of a connection.
class SentStream {
 public:
  /// REQUIRES: `packets` are in the order in which they were sent, and outlive the stream.
  explicit SentStream(std::vector<const Packet*> packets) : packets_(std::move(packets)) {
    std::vector<const Packet*> arrivals = packets_;
    sort_stably(arrivals, {}, &Packet::arrived);
    std::multimap<std::uint64_t, std::uint64_t> out_of_order;
    std::uint64_t received = 0;
    for (const Packet* const packet : arrivals) {
      if (!packet->arrived.happens()) break;
      out_of_order.emplace(packet->sequence, end_of(*packet));
      for (; !out_of_order.empty() && out_of_order.begin()->first <= received; out_of_order.erase(out_of_order.begin()))
        received = std::max(received, out_of_order.begin()->second);
      completed_by_.try_emplace(received, packet);
    }
  }

  [[nodiscard]] static std::uint64_t end_of(const Packet& packet) {
    return packet.sequence + packet.bytes.size() + (packet.has_fin ? 1 : 0);
  }
  [[nodiscard]] const Packet* last() const { return packets_.empty() ? nullptr : packets_.back(); }
  /// The packet whose arrival made the stream readable up to `end`, or null.
  [[nodiscard]] const Packet* completing(std::uint64_t end) const {
    const auto found = completed_by_.lower_bound(end);
    return found == completed_by_.end() ? nullptr : found->second;
  }

  std::uint64_t sent = 0;  ///< the bytes decoded or buffered so far
  std::uint64_t decoded = 0;
  std::string lost;  ///< why a part of the unfinished message was lost
  Instant closed;    ///< when the sender sent FIN or RST

 private:
  std::vector<const Packet*> packets_;
  std::map<std::uint64_t, const Packet*> completed_by_;
};

Message message_in(const Packet& packet, Message::Kind kind, std::string text) {
  return {.kind = kind,
          .from = packet.from,
          .to = packet.to,
          .text = std::move(text),
          .sent = packet.sent,
          .arrived = packet.arrived,
          .lost = packet.lost,
          .is_error = kind == Message::Kind::reset,
          .packet = packet.id};
}

/// Appends the messages of one connection, given its packets one by one.
class ConnectionReader {
 public:
  ConnectionReader(std::vector<const Packet*> packets, std::vector<Message>& messages)
      : packets_(std::move(packets)), streams_{stream_of(true), stream_of(false)}, messages_(messages) {}

  void add(const Packet& packet) {
    if (packet.kind == Packet::Kind::syn) add_syn(packet);
    if (packet.kind == Packet::Kind::syn_ack) add_syn_ack(packet);
    if (packet.kind == Packet::Kind::reset) add_reset(packet);
    if (packet.kind == Packet::Kind::data) add_data(packet);
  }

 private:
  [[nodiscard]] SentStream stream_of(bool is_from_client) const {
    std::vector<const Packet*> data;
    Instant closed;
    for (const Packet* const packet : packets_) {
      if (packet->is_from_client != is_from_client) continue;
      if (packet->has_fin || packet->kind == Packet::Kind::reset) closed = std::min(closed, packet->sent);
      if (packet->kind == Packet::Kind::data && (packet->has_fin || !packet->bytes.empty())) data.push_back(packet);
    }
    SentStream stream(std::move(data));
    stream.closed = closed;
    return stream;
  }

  [[nodiscard]] const Packet* first_to_arrive(Packet::Kind kind) const {
    const Packet* first = nullptr;
    for (const Packet* const packet : packets_)
      if (packet->kind == kind && packet->arrived < (first == nullptr ? Instant() : first->arrived)) first = packet;
    return first;
  }

  /// `request` is empty for a message that starts an exchange.
  std::size_t append(Message message, std::optional<std::size_t> request) {
    message.request = request.value_or(messages_.size());
    messages_.push_back(std::move(message));
    return messages_.size() - 1;
  }

  static void set_arrival(Message& message, const Packet* delivering) {
    message.arrived = delivering == nullptr ? Instant() : delivering->arrived;
    if (delivering != nullptr && delivering->id != message.packet && !message.lost.empty())
      message.retransmission = delivering->id;
  }

  void add_syn(const Packet& packet) {
    if (std::exchange(has_syn_, true)) return;
    const auto answer = std::ranges::find(packets_, false, &Packet::is_from_client);
    is_refused_ = answer != packets_.end() && (*answer)->kind == Packet::Kind::reset;
    const bool is_answered = answer != packets_.end() && (*answer)->lost.empty();
    if (packet.lost.empty() && is_answered && !is_refused_) return;
    Message message =
        message_in(packet, Message::Kind::connect, fmt::format("connect to port {}", packet.destination_port));
    set_arrival(message, first_to_arrive(Packet::Kind::syn));
    last_request_ = append(std::move(message), std::nullopt);
  }

  void add_syn_ack(const Packet& packet) {
    if (std::exchange(has_syn_ack_, true) || packet.lost.empty()) return;
    Message message = message_in(packet, Message::Kind::connect, "connection accepted");
    set_arrival(message, first_to_arrive(Packet::Kind::syn_ack));
    append(std::move(message), last_request_);
  }

  void add_reset(const Packet& packet) {
    // After both sides have closed, a reset only answers a late duplicate.
    const bool is_over = std::max(streams_[0].closed, streams_[1].closed) < packet.sent;
    if (is_over || std::exchange(has_reset_, true)) return;
    append(message_in(packet, Message::Kind::reset, is_refused_ ? "connection refused" : "connection reset"),
           last_request_);
  }

  void add_data(const Packet& packet) {
    SentStream& stream = streams_.at(packet.is_from_client ? 0 : 1);
    const bool is_new_fin = packet.has_fin && !std::exchange(has_fin_.at(packet.is_from_client ? 0 : 1), true);
    const std::string_view bytes = after(packet.bytes, stream.sent - std::min(stream.sent, packet.sequence));
    const bool is_last = is_new_fin || &packet == stream.last();
    if (!bytes.empty() && stream.lost.empty()) stream.lost = packet.lost;
    stream.sent += bytes.size();
    if (!bytes.empty() || is_last) {
      const Decoded decoded = reader_.read(packet.is_from_client ? Side::client : Side::server, bytes, is_last);
      stream.decoded += decoded.size;
      if (!decoded.text.empty()) add_message(packet, stream, decoded);
      if (decoded.size > 0) stream.lost.clear();
    }
    if (is_new_fin) add_fin(packet, stream);
  }

  void add_message(const Packet& packet, const SentStream& stream, const Decoded& decoded) {
    if (decoded.is_handshake && stream.lost.empty()) return;
    const bool is_request = packet.is_from_client;
    Message message = message_in(packet, is_request ? Message::Kind::request : Message::Kind::reply, decoded.text);
    if (decoded.is_handshake) message.kind = Message::Kind::connect;
    message.is_error = decoded.is_error;
    message.lost = stream.lost;
    set_arrival(message, stream.completing(stream.decoded));
    // A FIN may be a half-close, after which the sender still reads. If it does not, it answers with a reset.
    // A client may close as soon as it has the status of an error, without waiting for the body.
    const Packet* const head = stream.completing(stream.decoded - decoded.size + 1);
    const Instant understood = decoded.is_error && head != nullptr ? head->arrived : message.arrived;
    message.is_unread = message.arrived.happens() && streams_.at(is_request ? 1 : 0).closed <= understood &&
                        resets_after(!is_request, message.arrived);
    if (is_request) {
      last_request_ = requests_[decoded.request] = append(std::move(message), std::nullopt);
      answered_ = Instant();
      return;
    }
    if (decoded.is_unsolicited) {
      append(std::move(message), std::nullopt);
      return;
    }
    const auto later = requests_.upper_bound(decoded.request);
    answered_ = std::min(answered_, message.arrived);
    has_replied_to_ = last_request_;
    append(std::move(message), later == requests_.begin() ? last_request_ : std::prev(later)->second);
  }

  [[nodiscard]] bool resets_after(bool is_client, Instant instant) const {
    return std::ranges::any_of(packets_, [&](const Packet* packet) {
      return packet->kind == Packet::Kind::reset && packet->is_from_client == is_client && packet->sent >= instant;
    });
  }

  void add_fin(const Packet& packet, const SentStream& stream) {
    if (!last_request_ || requests_.empty() || has_reset_ || has_hung_up_) return;
    if (packet.is_from_client ? answered_ <= packet.sent : has_replied_to_ == last_request_) return;
    has_hung_up_ = true;
    Message message = message_in(packet, Message::Kind::hang_up,
                                 packet.is_from_client ? "closes the connection before a reply arrives"
                                                       : "closes the connection without replying");
    set_arrival(message, stream.completing(SentStream::end_of(packet)));
    append(std::move(message), last_request_);
  }

  std::vector<const Packet*> packets_;
  std::array<SentStream, 2> streams_;  // the client's, then the server's
  std::vector<Message>& messages_;
  StreamReader reader_;
  std::map<std::uint64_t, std::size_t> requests_;  // indices into messages_, by Decoded::request
  std::optional<std::size_t> last_request_;
  std::optional<std::size_t> has_replied_to_;
  Instant answered_;  // when a reply first arrived after the last request was sent
  std::array<bool, 2> has_fin_{};
  bool has_syn_ = false;
  bool has_syn_ack_ = false;
  bool is_refused_ = false;
  bool has_reset_ = false;
  bool has_hung_up_ = false;
};

/// UDP has no connections, so a datagram counts as a reply if it reverses the addresses of an unanswered one.
class DatagramReader {
 public:
  void add(const Packet& packet, std::vector<Message>& messages) {
    constexpr std::uint16_t dns_port = 53;
    const bool is_dns = packet.source_port == dns_port || packet.destination_port == dns_port;
    Message message = message_in(packet, Message::Kind::request, is_dns ? dns_text(packet.bytes) : "");
    if (message.text.empty()) message.text = text_or_size(packet.bytes);
    if (message.text.empty()) message.text = "empty datagram";
    if (packet.kind == Packet::Kind::port_unreachable)
      message = message_in(packet, Message::Kind::reset, fmt::format("port {} unreachable", packet.source_port));
    message.request = messages.size();
    if (const auto asked = unanswered_.extract({packet.to, packet.destination_port, packet.from, packet.source_port})) {
      message.request = asked.mapped();
      if (message.kind == Message::Kind::request) message.kind = Message::Kind::reply;
    } else {
      unanswered_[{packet.from, packet.source_port, packet.to, packet.destination_port}] = message.request;
    }
    messages.push_back(std::move(message));
  }

 private:
  std::map<std::tuple<std::size_t, std::uint16_t, std::size_t, std::uint16_t>, std::size_t> unanswered_;
};

}  // namespace

std::vector<Message> messages_of(const std::vector<Packet>& packets) {
  std::map<ConnectionKey, std::vector<const Packet*>> by_connection;
  for (const Packet& packet : packets)
    if (packet.is_tcp()) by_connection[packet.connection_key()].push_back(&packet);
  std::vector<Message> messages;
  std::map<ConnectionKey, ConnectionReader> connections;
  for (auto& [key, own] : by_connection) connections.try_emplace(key, std::move(own), messages);
  DatagramReader datagrams;
  for (const Packet& packet : packets) {
    if (packet.is_tcp())
      connections.at(packet.connection_key()).add(packet);
    else
      datagrams.add(packet, messages);
  }
  return messages;
}

}  // namespace orrery::traffic
