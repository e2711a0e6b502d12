// Follows RFC 9293, and RFC 6298 for the retransmission timer. The constants are those of include/net/tcp.h.
#include "tools/intercept/linux/net/tcp.hpp"

#include <algorithm>

#include "algorithms/process/ensure.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint64_t segment_size_max = 65'536;
constexpr std::uint64_t unlimited_window = std::uint64_t{1} << 24U;
constexpr Duration rto_min = std::chrono::milliseconds(200);
constexpr Duration rto_max = std::chrono::seconds(120);
constexpr Duration ack_delay = std::chrono::milliseconds(40);
constexpr Duration time_wait = std::chrono::seconds(60);             // also the limit of FIN_WAIT2 for a closed socket
constexpr std::uint32_t retransmissions_max = 15;                    // tcp_retries2
constexpr Duration last_syn_ack_timeout = std::chrono::seconds(32);  // after the five of tcp_synack_retries

}  // namespace

std::uint64_t Tcp::Connection::window() const {
  const std::uint64_t buffer = options.receive_buffer;
  return std::max(own_window, expected + (buffer == 0 ? unlimited_window : buffer - std::min(unread, buffer)));
}

Monotonic Tcp::Connection::keepalive_at() const {
  if (!options.keepalive || !is_established || acknowledged < send_end()) return Monotonic::max();
  return quiet_since + (keepalive_probes == 0 ? options.keepalive_idle : options.keepalive_interval);
}

Monotonic Tcp::Connection::give_up_at() const {
  if (!has_reader && fin_acknowledged) return waiting_since + time_wait;
  const bool is_waiting = !is_established || acknowledged < send_end();
  return is_waiting && options.user_timeout > Duration(0) ? waiting_since + options.user_timeout : Monotonic::max();
}

void Tcp::Connection::sample_rtt(Duration rtt) {
  const bool is_first = smoothed_rtt == Duration(0);
  rtt_variance = is_first ? rtt / 2 : (rtt_variance * 3 + std::chrono::abs(rtt - smoothed_rtt)) / 4;
  smoothed_rtt = std::max(is_first ? rtt : (smoothed_rtt * 7 + rtt) / 8, Duration(1));
  reset_backoff();
}

void Tcp::Connection::reset_backoff() { rto = std::min(smoothed_rtt + std::max(4 * rtt_variance, rto_min), rto_max); }

Tcp::Connection* Tcp::find(const ConnectionId& id) {
  const auto found = connections_.find(id);
  return found == connections_.end() ? nullptr : &found->second;
}

void Tcp::send(const ConnectionId& id, Segment segment) {
  segment.number = id.number;
  segment.by_opener = id.opened_here;
  sent_.push_back({id.peer, std::move(segment)});
}

void Tcp::send_on(const ConnectionId& id, Connection& connection, Segment segment) {
  segment.heard = connection.expected;
  segment.window = connection.own_window = connection.window();
  connection.unacknowledged_segments = 0;
  connection.acknowledge_at = Monotonic::max();
  send(id, std::move(segment));
}

void Tcp::send_syn(const ConnectionId& id, Connection& connection) {
  send_on(id, connection, {.kind = Segment::Kind::open, .port = connection.peer_port, .own_port = connection.own_port});
}

void Tcp::send_ack(const ConnectionId& id, Connection& connection, bool is_probe) {
  send_on(id, connection, {.kind = Segment::Kind::data, .first = connection.next_to_send, .probe = is_probe});
}

void Tcp::send_data(const ConnectionId& id, Connection& connection, std::uint64_t from, Monotonic now) {
  if (!connection.is_established) return;
  ENSURE(from >= connection.acknowledged);
  while (from < connection.send_end()) {
    const std::string_view rest = std::string_view(connection.send_queue).substr(from - connection.acknowledged);
    const std::uint64_t allowed = connection.peer_window - std::min(from, connection.peer_window);
    Segment segment{.kind = Segment::Kind::data, .first = from};
    segment.bytes = rest.substr(0, std::min(segment_size_max, allowed));
    if (connection.own_urgent > from) segment.urgent = connection.own_urgent;
    segment.ends = connection.fin_queued && segment.bytes.size() == rest.size();
    if (segment.bytes.empty() && !segment.ends) break;
    from += segment.bytes.size() + (segment.ends ? 1 : 0);
    send_on(id, connection, std::move(segment));
  }
  if (connection.timed_sequence == 0 && from > connection.next_to_send) {
    connection.timed_sequence = from;
    connection.timed_since = now;
  }
  connection.next_to_send = std::max(connection.next_to_send, from);
  if (connection.retransmit_at == Monotonic::max() && connection.acknowledged < connection.send_end()) {
    connection.retransmit_at = now + connection.rto;
    connection.waiting_since = now;
  }
}

ConnectionId Tcp::connect(NodeId to, std::uint16_t port, std::uint16_t own_port, Monotonic now,
                          const TcpOptions& options) {
  const ConnectionId id{to, next_number_++, true};
  Connection& connection = connections_[id];
  connection.options = options;
  connection.peer_port = port;
  connection.own_port = own_port;
  connection.waiting_since = now;
  connection.retransmit_at = now + connection.rto;
  send_syn(id, connection);
  return id;
}

bool Tcp::is_request(NodeId from, const Segment& segment) const {
  const ConnectionId id{from, segment.number, false};
  return segment.kind == Segment::Kind::open && !connections_.contains(id) && !ended_.contains(id);
}

ConnectionId Tcp::accept(NodeId from, const Segment& request, Monotonic now, const TcpOptions& options) {
  ENSURE(is_request(from, request));
  const ConnectionId id{from, request.number, false};
  Connection& connection = connections_[id];
  connection.options = options;
  connection.is_established = true;
  connection.peer_window = request.window;
  connection.rto = rto_min;  // Linux has a sample from the third segment of the handshake
  connection.quiet_since = now;
  if (from != self_) connection.resend_syn_ack_at = now + connection.syn_ack_timeout;
  send_on(id, connection, {Segment::Kind::opened});
  return id;
}

void Tcp::configure(const ConnectionId& id, const TcpOptions& options) {
  if (Connection* const connection = find(id)) connection->options = options;
}

void Tcp::write(const ConnectionId& id, std::string_view bytes, Monotonic now, bool is_urgent) {
  Connection* const connection = find(id);
  if (connection == nullptr || connection->fin_queued) return;
  connection->send_queue += bytes;
  if (is_urgent) connection->own_urgent = connection->send_end();
  send_data(id, *connection, connection->next_to_send, now);
}

void Tcp::consume(const ConnectionId& id, std::uint64_t count) {
  Connection* const connection = find(id);
  if (connection == nullptr || connection->fin_received) return;
  connection->unread -= std::min(count, connection->unread);
  // As Linux does, announce the window if the peer may be short of it and it has at least doubled.
  const std::uint64_t known = connection->own_window - connection->expected;
  const std::uint64_t present = connection->window() - connection->expected;
  const std::uint64_t half = connection->options.receive_buffer / 2;
  if (known <= half && present >= std::max(2 * known, std::min(half, segment_size_max))) send_ack(id, *connection);
}

void Tcp::shut_down(const ConnectionId& id, Monotonic now) {
  Connection* const connection = find(id);
  if (connection == nullptr || connection->fin_queued) return;
  connection->fin_queued = true;
  connection->closed_first = !connection->fin_received;
  send_data(id, *connection, connection->next_to_send, now);
}

void Tcp::close(const ConnectionId& id, Monotonic now) {
  Connection* const connection = find(id);
  if (connection == nullptr) return;
  connection->has_reader = false;
  if (connection->fin_acknowledged) connection->waiting_since = now;
  shut_down(id, now);
}

void Tcp::abort(const ConnectionId& id, Monotonic now) {
  const Connection* const connection = find(id);
  if (connection == nullptr) return;
  if (connection->is_established) send(id, {Segment::Kind::reset});
  end(id, TcpEvent::Kind::reset, now);
}

void Tcp::send_everything(Monotonic now) {
  for (auto& [id, connection] : connections_) {
    connection.peer_window = std::max(connection.peer_window, connection.send_end());
    send_data(id, connection, connection.next_to_send, now);
  }
}

std::size_t Tcp::unacknowledged(const ConnectionId& id) const {
  const auto found = connections_.find(id);
  return found == connections_.end() ? 0 : found->second.send_queue.size();
}

std::vector<ConnectionId> Tcp::idle_client_connections() const {
  std::vector<ConnectionId> idle;
  for (const auto& [id, each] : connections_)
    if (id.opened_here && each.is_established && each.has_reader && !each.fin_received &&
        each.acknowledged == each.send_end())
      idle.push_back(id);
  return idle;
}

bool Tcp::expects_empty(const Segment& segment) const {
  return (segment.kind == Segment::Kind::data || segment.kind == Segment::Kind::opened) && segment.bytes.empty() &&
         std::ranges::any_of(connections_, [&](const auto& each) {
           return each.first.number == segment.number && each.first.opened_here != segment.by_opener &&
                  segment.first <= each.second.expected;
         });
}

bool Tcp::occupies_port(const ConnectionId& id, Monotonic now) const {
  const auto found = ended_.find(id);
  return found == ended_.end() ? connections_.contains(id) : found->second.is_time_wait && now < found->second.until;
}

void Tcp::end(const ConnectionId& id, TcpEvent::Kind why, Monotonic now) {
  for (; !ended_in_order_.empty() && ended_.at(ended_in_order_.front()).until <= now; ended_in_order_.pop_front())
    ended_.erase(ended_in_order_.front());
  const Connection& connection = connections_.at(id);
  const bool is_orderly = why == TcpEvent::Kind::closed;
  if (ended_
          .try_emplace(
              id, Ended{now + time_wait, is_orderly && connection.closed_first, is_orderly ? connection.expected : 0})
          .second)
    ended_in_order_.push_back(id);
  events_.push_back({why, id});
  connections_.erase(events_.back().connection);
}

void Tcp::receive_ack(const ConnectionId& id, Connection& connection, const Segment& segment, Monotonic now) {
  if (connection.next_to_send == connection.acknowledged) {
    connection.retransmissions = 0;                 // a probe was answered
    if (segment.window > connection.peer_window) {  // data must not inherit the backoff of the probes
      connection.retransmit_at = Monotonic::max();
      connection.reset_backoff();
    }
  }
  connection.peer_window = std::max(connection.peer_window, segment.window);
  if (segment.heard > connection.acknowledged && segment.heard <= connection.send_end()) {
    connection.fin_acknowledged = connection.fin_queued && segment.heard == connection.send_end();
    connection.send_queue.erase(0, segment.heard - connection.acknowledged);
    connection.acknowledged = segment.heard;
    connection.retransmissions = 0;
    connection.retransmit_at = Monotonic::max();
    connection.waiting_since = now;
    if (connection.timed_sequence != 0 && segment.heard >= connection.timed_sequence) {
      connection.sample_rtt(now - connection.timed_since);
      connection.timed_sequence = 0;
    }
    connection.reset_backoff();
    events_.push_back({TcpEvent::Kind::writable, id});
  }
}

void Tcp::receive_data(const ConnectionId& id, Connection& connection, const Segment& segment, Monotonic now) {
  const bool is_in_order = segment.first == connection.expected && connection.out_of_order.empty();
  if (segment.urgent > std::max(connection.peer_urgent, connection.expected)) {
    connection.peer_urgent = segment.urgent;
    connection.has_new_urgent = true;
  }
  OutOfOrder& stored = connection.out_of_order[segment.first];
  if (segment.bytes.size() >= stored.bytes.size()) stored = {segment.bytes, segment.ends || stored.has_fin};
  while (!connection.out_of_order.empty() && connection.out_of_order.begin()->first <= connection.expected) {
    auto part = connection.out_of_order.extract(connection.out_of_order.begin());
    const std::uint64_t part_end = part.key() + part.mapped().bytes.size();
    if (part_end > connection.expected) {
      part.mapped().bytes.erase(0, connection.expected - part.key());
      connection.unread += part_end - connection.expected;
      events_.push_back({TcpEvent::Kind::data, id, std::move(part.mapped().bytes)});
      if (std::exchange(connection.has_new_urgent, false))
        events_.back().urgent_offset = connection.peer_urgent - 1 - connection.expected;
      connection.expected = part_end;
    }
    if (part.mapped().has_fin && !connection.fin_received && connection.expected == part_end) {
      connection.fin_received = true;
      ++connection.expected;
      events_.push_back({TcpEvent::Kind::fin, id});
    }
  }
  if (!is_in_order || id.peer == self_ || ++connection.unacknowledged_segments >= 2) return send_ack(id, connection);
  connection.acknowledge_at = std::min(connection.acknowledge_at, now + ack_delay);
}

void Tcp::receive_stray(const ConnectionId& id, const Segment& segment) {
  if (segment.kind == Segment::Kind::reset) return;
  const auto ended = ended_.find(id);
  if (ended == ended_.end() || ended->second.final_acknowledgment == 0) return send(id, {Segment::Kind::reset});
  if (segment.ends) send(id, {.kind = Segment::Kind::data, .heard = ended->second.final_acknowledgment});
}

void Tcp::receive(NodeId from, const Segment& segment, Monotonic now) {
  const ConnectionId id{from, segment.number, !segment.by_opener};
  Connection* const found = find(id);
  if (found == nullptr) return receive_stray(id, segment);
  Connection& connection = *found;
  if (segment.kind == Segment::Kind::open) return send_on(id, connection, {Segment::Kind::opened});  // ours was lost
  if (segment.kind == Segment::Kind::reset && segment.first > connection.expected) {
    if (connection.is_established) send_ack(id, connection);  // it has overtaken data: RFC 5961 section 3.2
    return;
  }
  if (segment.kind == Segment::Kind::reset)
    return end(id, connection.is_established ? TcpEvent::Kind::reset : TcpEvent::Kind::refused, now);
  if (!connection.has_reader && segment.first + segment.bytes.size() > connection.expected && !segment.bytes.empty())
    return abort(id, now);

  connection.quiet_since = now;
  connection.keepalive_probes = 0;
  connection.resend_syn_ack_at = Monotonic::max();
  // Linux sends this ACK at once. Here it usually travels with the first request, which saves an event.
  if (segment.kind == Segment::Kind::opened && from != self_)
    connection.acknowledge_at = std::min(connection.acknowledge_at, now + ack_delay);
  if (!std::exchange(connection.is_established, true)) {
    if (connection.retransmissions == 0) connection.sample_rtt(now - connection.waiting_since);
    connection.retransmit_at = Monotonic::max();
    events_.push_back({TcpEvent::Kind::connected, id});
  }
  receive_ack(id, connection, segment, now);
  if (!segment.bytes.empty() || segment.ends) receive_data(id, connection, segment, now);
  if (segment.probe) send_ack(id, connection);
  send_data(id, connection, connection.next_to_send, now);
  if (!connection.fin_acknowledged || !connection.fin_received) return;
  if (connection.unacknowledged_segments > 0) send_ack(id, connection);
  end(id, TcpEvent::Kind::closed, now);
}

Monotonic Tcp::next_time() const {
  Monotonic next = Monotonic::max();
  for (const auto& [id, each] : connections_)
    next = std::min({next, each.resend_syn_ack_at, each.retransmit_at, each.acknowledge_at, each.keepalive_at(),
                     each.give_up_at()});
  return next;
}

bool Tcp::run_timers(const ConnectionId& id, Connection& connection, Monotonic now) {
  const TcpOptions& options = connection.options;
  if (connection.give_up_at() <= now) return false;
  if (connection.acknowledge_at <= now) send_ack(id, connection);
  if (connection.resend_syn_ack_at <= now) {
    if (connection.syn_ack_timeout >= last_syn_ack_timeout) return false;
    connection.syn_ack_timeout *= 2;
    connection.resend_syn_ack_at = now + connection.syn_ack_timeout;
    send_on(id, connection, {Segment::Kind::opened});
  }
  if (connection.keepalive_at() <= now) {
    const Duration silence = options.keepalive_idle + options.keepalive_interval * connection.keepalive_probes;
    const bool is_dead = options.user_timeout > Duration(0) ? silence >= options.user_timeout
                                                            : connection.keepalive_probes >= options.keepalive_probes;
    if (connection.keepalive_probes > 0 && is_dead) return false;
    ++connection.keepalive_probes;
    connection.quiet_since = now;
    send_ack(id, connection, true);
  }
  if (connection.retransmit_at > now) return true;
  const std::uint32_t limit = connection.is_established ? retransmissions_max : options.syn_retries;
  const bool has_limit = !connection.is_established || options.user_timeout == Duration(0);
  if (++connection.retransmissions > limit && has_limit) return false;
  connection.timed_sequence = 0;  // Karn's algorithm
  connection.rto = std::min(connection.rto * 2, rto_max);
  connection.retransmit_at = now + connection.rto;
  if (!connection.is_established)
    send_syn(id, connection);
  else if (connection.next_to_send == connection.acknowledged)
    send_ack(id, connection, true);
  else
    send_data(id, connection, connection.acknowledged, now);
  return true;
}

void Tcp::on_time(Monotonic now) {
  std::vector<ConnectionId> timed_out;
  for (auto& [id, connection] : connections_)
    if (!run_timers(id, connection, now)) timed_out.push_back(id);
  for (const ConnectionId& id : timed_out) end(id, TcpEvent::Kind::timed_out, now);
}

}  // namespace orrery::programs
