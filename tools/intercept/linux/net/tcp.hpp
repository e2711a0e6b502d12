// The TCP connections of one node: retransmission, reassembly, flow control, keepalive and timeouts, with Linux's
// constants. It knows nothing of sockets or programs. There is no congestion control, because the simulated links have
// bandwidths of their own, and a connection is established at the listener as soon as the SYN arrives. If the client
// has given up by then, a retransmitted SYN-ACK gets a RST, so the server does not wait forever.
#pragma once

#include <chrono>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/types.hpp"
#include "tools/intercept/linux/net/segment.hpp"

namespace orrery::programs {

struct ConnectionId {
  NodeId peer = no_node;
  std::uint32_t number = 0;
  bool opened_here = false;
  // NOLINTNEXTLINE(modernize-use-nullptr): the comparison has a 0 in it that nobody writes
  auto operator<=>(const ConnectionId&) const = default;
};

/// See tcp(7).
struct TcpOptions {
  std::uint64_t receive_buffer = 0;  ///< 0: data is consumed as it arrives
  bool keepalive = false;
  Duration keepalive_idle{};
  Duration keepalive_interval{};
  std::uint32_t keepalive_probes = 0;
  Duration user_timeout{};  ///< 0: none
  std::uint32_t syn_retries = 6;
};

struct TcpEvent {
  enum class Kind : std::uint8_t {
    connected,
    data,
    fin,
    writable,  ///< data was acknowledged
    // After these the connection no longer exists.
    closed,  ///< both FINs were delivered
    refused,
    reset,
    timed_out,
  };
  Kind kind{};
  ConnectionId connection;
  std::string bytes{};
  /// Of `data`: announces a new urgent byte, by its offset in `bytes`. It may lie beyond them.
  std::optional<std::uint64_t> urgent_offset{};
};

class Tcp {
 public:
  struct Sent {
    NodeId to;
    Segment segment;
  };

  /// `first_number`: of the first connection. It must not repeat a number from before a restart.
  Tcp(NodeId self, std::uint32_t first_number) : self_(self), next_number_(first_number) {}

  ConnectionId connect(NodeId to, std::uint16_t port, std::uint16_t own_port, Monotonic now,
                       const TcpOptions& options = {});
  /// Whether the segment asks for a new connection. Pass it to accept(), or to receive() to refuse it.
  [[nodiscard]] bool is_request(NodeId from, const Segment& segment) const;
  ConnectionId accept(NodeId from, const Segment& request, Monotonic now, const TcpOptions& options = {});

  // These do nothing if the connection no longer exists.
  void configure(const ConnectionId& id, const TcpOptions& options);
  /// `is_urgent`: whether the last of the bytes is.
  void write(const ConnectionId& id, std::string_view bytes, Monotonic now, bool is_urgent = false);
  /// The application has read bytes, which opens the window.
  void consume(const ConnectionId& id, std::uint64_t count);
  /// Sends a FIN after the data that was written.
  void shut_down(const ConnectionId& id, Monotonic now);
  /// Like shut_down(), and data that still arrives is answered with a RST.
  void close(const ConnectionId& id, Monotonic now);
  /// Sends a RST.
  void abort(const ConnectionId& id, Monotonic now);

  /// Sends all that was written, also beyond the peers' windows. For a node that cannot act on window updates for a
  /// while.
  void send_everything(Monotonic now);

  /// Bytes that were written and not yet acknowledged.
  [[nodiscard]] std::size_t unacknowledged(const ConnectionId& id) const;
  [[nodiscard]] bool has(const ConnectionId& id) const { return connections_.contains(id); }
  /// The established connections that were opened here, are still read, and have nothing left to send.
  [[nodiscard]] std::vector<ConnectionId> idle_client_connections() const;
  /// Whether the segment has no data, and a connection with its number exists. The sender is not compared.
  [[nodiscard]] bool expects_empty(const Segment& segment) const;
  /// Whether the connection exists or is in TIME_WAIT.
  [[nodiscard]] bool occupies_port(const ConnectionId& id, Monotonic now) const;

  void receive(NodeId from, const Segment& segment, Monotonic now);
  /// When on_time() has something to do; max: never.
  [[nodiscard]] Monotonic next_time() const;
  void on_time(Monotonic now);

  [[nodiscard]] std::vector<TcpEvent> take_events() { return std::exchange(events_, {}); }
  [[nodiscard]] std::vector<Sent> take_sent() { return std::exchange(sent_, {}); }

 private:
  struct OutOfOrder {
    std::string bytes;
    bool has_fin = false;
  };
  struct Connection {
    TcpOptions options;
    bool is_established = false;
    bool has_reader = true;
    bool closed_first = false;  // so it goes through TIME_WAIT
    std::uint16_t peer_port = 0;
    std::uint16_t own_port = 0;
    Monotonic resend_syn_ack_at = Monotonic::max();  // until the client has acknowledged it
    Duration syn_ack_timeout = std::chrono::seconds(1);

    std::string send_queue;  // begins at `acknowledged`
    std::uint64_t acknowledged = 0;
    std::uint64_t next_to_send = 0;
    std::uint64_t peer_window = 0;
    std::uint64_t own_urgent = 0;  // as Segment::urgent
    bool fin_queued = false;
    bool fin_acknowledged = false;
    std::uint32_t retransmissions = 0;
    Monotonic retransmit_at = Monotonic::max();  // with nothing in flight, the time of a zero-window probe
    Monotonic waiting_since{};                   // for the oldest byte to be acknowledged
    Duration rto = std::chrono::seconds(1);
    Duration smoothed_rtt{};  // 0 before the first sample
    Duration rtt_variance{};
    std::uint64_t timed_sequence = 0;  // whose ACK gives the next sample; 0: none
    Monotonic timed_since{};

    std::uint64_t expected = 0;
    std::uint64_t unread = 0;
    std::uint64_t own_window = 0;  // as last advertised
    std::uint64_t peer_urgent = 0;
    bool has_new_urgent = false;  // which no event has announced
    bool fin_received = false;
    std::map<std::uint64_t, OutOfOrder> out_of_order;
    std::uint32_t unacknowledged_segments = 0;
    Monotonic acknowledge_at = Monotonic::max();
    Monotonic quiet_since{};  // the last segment received, or keepalive probe sent
    std::uint32_t keepalive_probes = 0;

    [[nodiscard]] std::uint64_t send_end() const {
      return acknowledged + send_queue.size() + (fin_queued && !fin_acknowledged ? 1 : 0);
    }
    [[nodiscard]] std::uint64_t window() const;
    [[nodiscard]] Monotonic keepalive_at() const;
    [[nodiscard]] Monotonic give_up_at() const;
    void sample_rtt(Duration rtt);
    void reset_backoff();
  };
  /// What is remembered of a connection for a minute after its end, to recognize late segments.
  struct Ended {
    Monotonic until{};
    bool is_time_wait = false;
    std::uint64_t final_acknowledgment = 0;
  };

  Connection* find(const ConnectionId& id);
  void send(const ConnectionId& id, Segment segment);
  /// Also acknowledges, and advertises the window.
  void send_on(const ConnectionId& id, Connection& connection, Segment segment);
  void send_syn(const ConnectionId& id, Connection& connection);
  void send_ack(const ConnectionId& id, Connection& connection, bool is_probe = false);
  /// Sends what the peer's window allows, beginning at a sequence number.
  void send_data(const ConnectionId& id, Connection& connection, std::uint64_t from, Monotonic now);
  void receive_ack(const ConnectionId& id, Connection& connection, const Segment& segment, Monotonic now);
  void receive_data(const ConnectionId& id, Connection& connection, const Segment& segment, Monotonic now);
  void receive_stray(const ConnectionId& id, const Segment& segment);
  /// Returns false if the connection has timed out.
  bool run_timers(const ConnectionId& id, Connection& connection, Monotonic now);
  void end(const ConnectionId& id, TcpEvent::Kind why, Monotonic now);

  NodeId self_;
  std::uint32_t next_number_;
  std::map<ConnectionId, Connection> connections_;
  std::map<ConnectionId, Ended> ended_;
  std::deque<ConnectionId> ended_in_order_;
  std::vector<TcpEvent> events_;
  std::vector<Sent> sent_;
};

}  // namespace orrery::programs
