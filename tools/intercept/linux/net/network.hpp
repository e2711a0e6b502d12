// The network stack of one node: its ports, and the routing of packets between its sockets and the simulated network.
// Traffic within the node is delivered at once, during the system call that sends it. Packets for other nodes leave at
// the end of the turn.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/message.hpp"
#include "tools/intercept/linux/net/inet_socket.hpp"
#include "tools/intercept/linux/net/middlebox.hpp"
#include "tools/intercept/linux/net/name_server.hpp"
#include "tools/intercept/linux/net/segmenter.hpp"
#include "tools/intercept/linux/net/tcp.hpp"

namespace orrery::programs {

class TcpSocket;
class UdpSocket;

/// What the seed chooses in a network stack. By default nothing: ports count up, and writes are not cut.
struct NetworkChoices {
  std::optional<std::uint64_t> port_seed{};
  std::optional<std::uint64_t> segment_seed{};
};

class Network {
 public:
  struct Packet {
    NodeId to;
    Message message;
  };
  /// A connection that outlives its socket, until its FIN is acknowledged and TIME_WAIT is over.
  struct Lingering {
    Binding binding;
    Endpoint peer;
    ConnectionId connection;
  };
  /// What the kernel keeps when all processes are gone: connections that still have data or a FIN to deliver, and
  /// ports in TIME_WAIT.
  struct Orphans {
    Tcp tcp;
    std::deque<Lingering> lingering;

    /// The reply to a packet while the node is down. It changes nothing, so retransmissions wait for the next start.
    [[nodiscard]] Message reply_to(const Message& packet) const;
  };

  /// `hosts`, `dns_faults` and `middlebox` must outlive it.
  Network(NodeId self, const Hosts& hosts, DnsFaults& dns_faults, Middlebox& middlebox, std::uint32_t first_connection,
          NetworkChoices choices)
      : self_(self),
        hosts_(hosts),
        dns_faults_(dns_faults),
        middlebox_(middlebox),
        choices_(choices),
        tcp_(self, first_connection) {}
  Network(const Network&) = delete;
  Network& operator=(const Network&) = delete;

  // For the node.

  /// Call before any other function. `uptime`: of the kernel, at what the node calls time 0.
  void start(Duration uptime, std::optional<Orphans> orphans);
  /// Call when the node's processes are gone. Only take_packets() may follow.
  [[nodiscard]] Orphans take_orphans();
  /// Sets the time, applies TCP faults, runs the TCP timers that are due, and delivers delayed DNS responses.
  void advance_to(Monotonic now);
  [[nodiscard]] Monotonic next_time() const;
  void receive(NodeId from, const Message& packet);
  [[nodiscard]] std::vector<Packet> take_packets();
  /// Whether a socket may have become ready since the last call.
  [[nodiscard]] bool take_activity() { return std::exchange(has_activity_, false); }
  /// In the order in which programs began to listen.
  [[nodiscard]] const std::vector<TcpSocket*>& listeners() const { return listeners_; }
  /// In the order of their creation.
  [[nodiscard]] const std::vector<InetSocket*>& sockets() const { return sockets_; }
  [[nodiscard]] std::vector<Lingering> lingering() const;

  // For its sockets.

  [[nodiscard]] NodeId self() const { return self_; }
  [[nodiscard]] IpAddress address() const { return hosts_.addresses->of(self_); }
  /// Since the boot of the kernel.
  [[nodiscard]] Monotonic now() const { return now_; }
  [[nodiscard]] Tcp& tcp() { return tcp_; }
  /// no_node if no node has the address.
  [[nodiscard]] NodeId node_at(const IpAddress& ip) const;
  /// Likewise, but also for an address that the node had earlier. Packets to such an address are lost.
  [[nodiscard]] NodeId owner_of(const IpAddress& ip) const;

  void add(InetSocket& socket) { sockets_.push_back(&socket); }
  /// Forgets every reference to the socket.
  void remove(const InetSocket& socket);
  void add_listener(TcpSocket& socket) { listeners_.push_back(&socket); }
  void remove_listener(const TcpSocket& socket) { std::erase(listeners_, &socket); }
  void attach(const ConnectionId& connection, TcpSocket& socket) { connected_[connection] = &socket; }
  void detach(const ConnectionId& connection) { connected_.erase(connection); }
  void linger(const Binding& binding, const Endpoint& peer, const ConnectionId& connection);

  /// Whether another socket prevents `socket` from having this binding.
  [[nodiscard]] bool is_in_use(const Binding& wanted, const InetSocket& socket) const;
  /// An ephemeral port; 0 if all are taken.
  [[nodiscard]] std::uint16_t free_port(int type);
  /// For a new connection. `service_port`: the port of the side that listens.
  [[nodiscard]] Segmenter segmenter_for(NodeId peer, std::uint16_t service_port);

  /// Call after any use of tcp(): passes its events to the sockets, and its segments on.
  void deliver_locally();
  void flush_later(const ConnectionId& connection);
  /// `header` reaches only sockets of this node. Those of other nodes see the default.
  void send_datagram(const Endpoint& source, const Endpoint& destination, IpHeader header, std::string bytes);
  void note_activity() { has_activity_ = true; }

 private:
  struct DelayedDatagram {
    Endpoint source;
    Endpoint destination;
    std::string bytes;
  };

  [[nodiscard]] bool is_for_former_address(const Tcp::Sent& sent) const;
  void serve_dns(const Endpoint& client, const Endpoint& server, std::string_view query);
  /// With other nodes.
  [[nodiscard]] std::vector<ConnectionId> established_connections() const;
  /// `truncated`: the connections that tcp_truncate has reset, whose other queued segments are lost. This may add one.
  void send_through_middlebox(Tcp::Sent sent, std::vector<ConnectionId>& truncated);
  void receive_segment(NodeId from, const Segment& segment);
  /// Returns false if no socket takes it.
  bool deliver_datagram(const Endpoint& source, const Endpoint& destination, IpHeader header, std::string_view bytes);
  void report_unreachable(const Endpoint& sender, const Endpoint& target, std::string_view bytes);
  [[nodiscard]] TcpSocket* listener_for(const Endpoint& source, const Endpoint& destination) const;
  [[nodiscard]] UdpSocket* receiver_for(const Endpoint& source, const Endpoint& destination) const;

  NodeId self_;
  const Hosts& hosts_;
  DnsFaults& dns_faults_;
  Middlebox& middlebox_;
  NetworkChoices choices_;
  std::multimap<Monotonic, DelayedDatagram> delayed_;
  Tcp tcp_;
  Duration uptime_at_start_{};
  Monotonic now_{};
  std::vector<InetSocket*> sockets_;
  std::vector<TcpSocket*> listeners_;
  std::map<ConnectionId, TcpSocket*> connected_;
  std::deque<Lingering> lingering_;
  std::vector<ConnectionId> unflushed_;
  std::vector<Packet> packets_;
  std::uint16_t last_port_ = 0;
  std::uint64_t ports_chosen_ = 0;
  std::map<std::pair<NodeId, std::uint16_t>, std::uint64_t> connections_made_;  // by peer and service port
  bool has_activity_ = false;
};

}  // namespace orrery::programs
