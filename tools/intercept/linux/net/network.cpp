// Packets carry ports but no addresses: between nodes those follow from the sender and the receiver.
#include "tools/intercept/linux/net/network.hpp"

#include <algorithm>

#include <netinet/tcp.h>
#include <sys/socket.h>

#include "algorithms/process/choices.hpp"
#include "tools/intercept/linux/net/name_server.hpp"
#include "tools/intercept/linux/net/tcp_socket.hpp"
#include "tools/intercept/linux/net/udp_socket.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint16_t ephemeral_first = 32'768;  // net.ipv4.ip_local_port_range
constexpr std::uint16_t ephemeral_last = 60'999;
/// After so many ports, one in TIME_WAIT is taken too. Linux shares such a port between different peers.
constexpr unsigned time_wait_skips_max = 32;

/// The socket that matches most exactly. SO_REUSEPORT spreads senders over equal ones; without it the newest wins.
template <class Kind>
Kind* best_match(std::vector<Kind*> matches, const Endpoint& source) {
  const auto exactness = [](const Kind* socket) {
    const IpAddress& bound = socket->local().address;
    return (socket->peer() ? 4 : 0) + (bound.is_any() ? 0 : 2) + (bound.is_v4() ? 1 : 0);
  };
  if (matches.empty()) return nullptr;
  const int best = exactness(*std::ranges::max_element(matches, {}, exactness));
  std::erase_if(matches, [&](const Kind* socket) { return exactness(socket) != best; });
  if (!matches.back()->binding().reuses_port) return matches.back();
  return matches[mix(source.address.v4_number(), source.port) % matches.size()];
}

}  // namespace

Message Network::Orphans::reply_to(const Message& packet) const {
  const auto* const segment = packet.as<Segment>();
  if (segment == nullptr || !tcp.expects_empty(*segment)) return rejection_of(packet);
  if (!segment->ends && !segment->probe) return {};
  return Message::of(Segment{.kind = Segment::Kind::data,
                             .number = segment->number,
                             .by_opener = !segment->by_opener,
                             .heard = segment->first + (segment->ends ? 1 : 0)});
}

void Network::start(Duration uptime, std::optional<Orphans> orphans) {
  uptime_at_start_ = uptime;
  now_ = Monotonic(uptime);
  if (!orphans) return;
  tcp_ = std::move(orphans->tcp);
  lingering_ = std::move(orphans->lingering);
}

Network::Orphans Network::take_orphans() {
  // A socket can still be open, as in the queue of a Unix socket. Nobody would ever read from it.
  for (const auto& [connection, socket] : std::exchange(connected_, {})) tcp_.abort(connection, now_);
  tcp_.send_everything(now_);
  deliver_locally();
  return {tcp_, lingering_};
}

NodeId Network::owner_of(const IpAddress& ip) const {
  return ip.is_loopback() ? self_ : hosts_.addresses->owner(ip, hosts_.names.size());
}

NodeId Network::node_at(const IpAddress& ip) const {
  const NodeId node = owner_of(ip);
  return ip.is_loopback() || (node != no_node && hosts_.addresses->of(node) == ip) ? node : no_node;
}

bool Network::is_for_former_address(const Tcp::Sent& sent) const {
  if (!hosts_.addresses->has_moves()) return false;
  const auto socket = connected_.find({sent.to, sent.segment.number, sent.segment.by_opener});
  return socket != connected_.end() && socket->second->peer() && node_at(socket->second->peer()->address) == no_node;
}

void Network::remove(const InetSocket& socket) {
  std::erase(sockets_, &socket);
  std::erase(listeners_, &socket);
  std::erase_if(connected_, [&](const auto& each) { return each.second == &socket; });
}

void Network::linger(const Binding& binding, const Endpoint& peer, const ConnectionId& connection) {
  while (!lingering_.empty() && !tcp_.occupies_port(lingering_.front().connection, now_)) lingering_.pop_front();
  lingering_.push_back({binding, peer, connection});
}

std::vector<Network::Lingering> Network::lingering() const {
  std::vector<Lingering> alive;
  for (const Lingering& each : lingering_)
    if (tcp_.occupies_port(each.connection, now_)) alive.push_back(each);
  return alive;
}

bool Network::is_in_use(const Binding& wanted, const InetSocket& socket) const {
  const auto conflicts = [&](const Binding& held, bool is_listening) {
    return wanted.overlaps(held) && !(wanted.reuses_port && held.reuses_port) &&
           !(wanted.reuses_address && held.reuses_address && !is_listening);
  };
  return std::ranges::any_of(sockets_,
                             [&](const InetSocket* other) {
                               return other != &socket && other->type() == socket.type() &&
                                      other->local().port == wanted.endpoint.port &&
                                      conflicts(other->binding(), other->is_listening());
                             }) ||
         (socket.type() == SOCK_STREAM && std::ranges::any_of(lingering_, [&](const Lingering& each) {
            return conflicts(each.binding, false) && tcp_.occupies_port(each.connection, now_);
          }));
}

std::uint16_t Network::free_port(int type) {
  constexpr unsigned port_count = ephemeral_last - ephemeral_first + 1;
  if (choices_.port_seed)
    last_port_ = static_cast<std::uint16_t>(ephemeral_first + mix(*choices_.port_seed, ++ports_chosen_) % port_count);
  for (unsigned tried = 0; tried < port_count; ++tried) {
    const bool wraps = last_port_ < ephemeral_first || last_port_ == ephemeral_last;
    last_port_ = wraps ? ephemeral_first : static_cast<std::uint16_t>(last_port_ + 1);
    const auto holds_it = [&](const InetSocket* each) {
      return each->type() == type && each->local().port == last_port_;
    };
    const auto lingers_on_it = [&](const Lingering& each) {
      return each.binding.endpoint.port == last_port_ && tcp_.occupies_port(each.connection, now_);
    };
    if (std::ranges::any_of(sockets_, holds_it)) continue;
    const bool avoids_time_wait = type == SOCK_STREAM && tried < time_wait_skips_max;
    if (!avoids_time_wait || std::ranges::none_of(lingering_, lingers_on_it)) return last_port_;
  }
  return 0;
}

Segmenter Network::segmenter_for(NodeId peer, std::uint16_t service_port) {
  if (!choices_.segment_seed || peer == self_) return {};
  const std::uint64_t ordinal = ++connections_made_[{peer, service_port}];
  return Segmenter(mix(mix(*choices_.segment_seed, peer.value), mix(service_port, ordinal)));
}

TcpSocket* Network::listener_for(const Endpoint& source, const Endpoint& destination) const {
  std::vector<TcpSocket*> matches;
  for (TcpSocket* const listener : listeners_)
    if (listener->local().port == destination.port && listener->binding().covers(destination.address))
      matches.push_back(listener);
  return best_match(std::move(matches), source);
}

UdpSocket* Network::receiver_for(const Endpoint& source, const Endpoint& destination) const {
  std::vector<UdpSocket*> matches;
  for (InetSocket* const socket : sockets_)
    if (socket->type() == SOCK_DGRAM && socket->local().port == destination.port &&
        socket->binding().covers(destination.address) && socket->peer().value_or(source) == source)
      matches.push_back(socket->as<UdpSocket>());
  return best_match(std::move(matches), source);
}

void Network::receive_segment(NodeId from, const Segment& segment) {
  if (!tcp_.is_request(from, segment)) return tcp_.receive(from, segment, now_);
  Endpoint source{hosts_.addresses->of(from), segment.own_port};
  Endpoint destination{address(), segment.port};
  if (const auto local = connected_.find({self_, segment.number, true}); from == self_ && local != connected_.end()) {
    source = local->second->local();
    destination = *local->second->peer();
  }
  if (TcpSocket* const listener = listener_for(source, destination))
    return listener->on_request(from, segment, source, destination);
  tcp_.receive(from, segment, now_);
}

std::vector<ConnectionId> Network::established_connections() const {
  std::vector<ConnectionId> established;
  for (const auto& [connection, socket] : connected_)
    if (connection.peer != self_ && socket->linux_state() == TCP_ESTABLISHED) established.push_back(connection);
  return established;
}

void Network::send_through_middlebox(Tcp::Sent sent, std::vector<ConnectionId>& truncated) {
  const ConnectionId connection{sent.to, sent.segment.number, sent.segment.by_opener};
  if (std::ranges::find(truncated, connection) != truncated.end() || !middlebox_.forwards(connection, now_)) return;
  Segment& segment = sent.segment;
  const bool has_data = !segment.bytes.empty() && tcp_.has(connection);
  const std::optional<std::size_t> kept =
      has_data ? middlebox_.truncates(connection, segment.bytes.size()) : std::nullopt;
  if (!kept) return packets_.push_back({sent.to, Message::of(std::move(segment))});
  segment.bytes.resize(*kept);
  segment.ends = false;
  const Segment reset{.kind = Segment::Kind::reset,
                      .number = segment.number,
                      .by_opener = segment.by_opener,
                      .first = segment.first + *kept};
  packets_.push_back({sent.to, Message::of(std::move(segment))});
  packets_.push_back({sent.to, Message::of(reset)});
  truncated.push_back(connection);
  tcp_.abort(connection, now_);
}

void Network::deliver_locally() {
  std::vector<ConnectionId> truncated;
  for (bool is_busy = true; is_busy;) {
    is_busy = false;
    for (const TcpEvent& event : tcp_.take_events())
      if (const auto socket = connected_.find(event.connection); socket != connected_.end())
        socket->second->on_event(event);
    for (Tcp::Sent& sent : tcp_.take_sent()) {
      if (is_for_former_address(sent)) continue;
      const bool is_local = sent.to == self_;
      if (is_local)
        receive_segment(self_, sent.segment);
      else
        send_through_middlebox(std::move(sent), truncated);
      is_busy = is_busy || is_local || !truncated.empty();
    }
  }
}

bool Network::deliver_datagram(const Endpoint& source, const Endpoint& destination, IpHeader header,
                               std::string_view bytes) {
  UdpSocket* const receiver = receiver_for(source, destination);
  if (receiver != nullptr) receiver->on_datagram(source, destination.address, header, std::string(bytes));
  return receiver != nullptr;
}

void Network::report_unreachable(const Endpoint& sender, const Endpoint& target, std::string_view bytes) {
  if (UdpSocket* const socket = receiver_for(target, sender)) socket->on_unreachable(target, bytes);
}

void Network::serve_dns(const Endpoint& client, const Endpoint& server, std::string_view query) {
  std::optional<DnsResponse> response = answer_dns_query(query, hosts_, dns_faults_);
  if (!response) return;
  if (response->delay == Duration(0))
    deliver_datagram(server, client, {}, response->bytes);
  else
    delayed_.emplace(now_ + response->delay, DelayedDatagram{server, client, std::move(response->bytes)});
}

void Network::send_datagram(const Endpoint& source, const Endpoint& destination, IpHeader header, std::string bytes) {
  const NodeId node = node_at(destination.address);
  if (node == no_node) return;
  if (node != self_) {
    packets_.push_back({node, Message::of(Datagram{destination.port, source.port, std::move(bytes)})});
  } else if (destination.port == name_server_port && receiver_for(source, destination) == nullptr) {
    serve_dns(source, destination, bytes);
  } else if (!deliver_datagram(source, destination, header, bytes)) {
    report_unreachable(source, destination, bytes);
  }
}

void Network::receive(NodeId from, const Message& packet) {
  if (const auto* const segment = packet.as<Segment>()) {
    if (middlebox_.forwards({from, segment->number, !segment->by_opener}, now_)) receive_segment(from, *segment);
    return deliver_locally();
  }
  const Datagram& datagram = *packet.as<Datagram>();
  const Endpoint remote{hosts_.addresses->of(from), datagram.own_port};
  const Endpoint local{address(), datagram.port};
  if (datagram.unreachable)
    report_unreachable(local, remote, datagram.bytes);
  else if (!deliver_datagram(remote, local, {}, datagram.bytes))
    packets_.push_back({from, rejection_of(packet)});
}

void Network::advance_to(Monotonic now) {
  now_ = now + uptime_at_start_;
  if (middlebox_.next_time() <= now_)
    for (const ConnectionId& each : middlebox_.update(established_connections(), tcp_, now_)) tcp_.abort(each, now_);
  tcp_.on_time(now_);
  deliver_locally();
  for (auto due = delayed_.begin(); due != delayed_.end() && due->first <= now_; due = delayed_.erase(due))
    deliver_datagram(due->second.source, due->second.destination, {}, due->second.bytes);
}

Monotonic Network::next_time() const {
  const Monotonic next = std::min({tcp_.next_time(), std::max(middlebox_.next_time(), now_),
                                   delayed_.empty() ? Monotonic::max() : delayed_.begin()->first});
  return next == Monotonic::max() ? next : next - uptime_at_start_;
}

void Network::flush_later(const ConnectionId& connection) {
  if (connection.peer != self_) unflushed_.push_back(connection);
}

std::vector<Network::Packet> Network::take_packets() {
  for (const ConnectionId& connection : std::exchange(unflushed_, {}))
    if (const auto socket = connected_.find(connection); socket != connected_.end()) socket->second->flush();
  return std::exchange(packets_, {});
}

}  // namespace orrery::programs
