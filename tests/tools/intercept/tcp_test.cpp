// Tests TCP between two nodes over a network that the test controls: retransmission, reordering, flow control,
// keepalive, timeouts and the end of a connection.
#include "tools/intercept/linux/net/tcp.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include <doctest/doctest.h>

namespace orrery::programs::tcp_test {
namespace {

using namespace std::chrono_literals;
using Kind = TcpEvent::Kind;

constexpr NodeId client_node{0};
constexpr NodeId server_node{1};
constexpr TcpOptions with_keepalive{
    .keepalive = true, .keepalive_idle = 10s, .keepalive_interval = 2s, .keepalive_probes = 3};

/// One end of the connection, and what it has reported.
struct Side {
  Tcp tcp;
  ConnectionId id{};
  std::string received{};
  std::optional<Kind> last_event{};
  Duration last_event_at{};
  std::vector<Segment> sent{};
  bool loses_segments = false;  // those that it sends
};

struct Pair {
  Side client{{client_node, 1}};
  Side server{{server_node, 1}};
  std::optional<TcpOptions> listener = TcpOptions{};
  int accepted = 0;
  Monotonic now{};

  void connect(const TcpOptions& options = {}) {
    client.id = client.tcp.connect(server_node, 80, 5000, now, options);
    deliver();
  }
  void write(const std::string& bytes) {
    client.tcp.write(client.id, bytes, now);
    deliver();
  }
  void shut_down(Side& side) {
    side.tcp.shut_down(side.id, now);
    deliver();
  }
  void send_to_server(const Segment& segment) {
    if (!listener || !server.tcp.is_request(client_node, segment)) return server.tcp.receive(client_node, segment, now);
    server.id = server.tcp.accept(client_node, segment, now, *listener);
    ++accepted;
  }
  /// Delivers segments both ways, without delay, until none are left.
  void deliver() {
    for (bool is_busy = true; is_busy;) {
      is_busy = false;
      for (Side* const side : {&client, &server}) {
        for (const Tcp::Sent& each : side->tcp.take_sent()) {
          is_busy = true;
          side->sent.push_back(each.segment);
          if (side->loses_segments) continue;
          side == &client ? send_to_server(each.segment) : client.tcp.receive(server_node, each.segment, now);
        }
        for (const TcpEvent& event : side->tcp.take_events()) {
          side->received += event.bytes;
          side->last_event = event.kind;
          side->last_event_at = now.time_since_epoch();
        }
      }
    }
  }
  [[nodiscard]] Monotonic next_time() const { return std::min(client.tcp.next_time(), server.tcp.next_time()); }
  void run_for(Duration time) {
    const Monotonic end = now + time;
    for (deliver(); next_time() <= end; deliver()) {
      now = next_time();
      client.tcp.on_time(now);
      server.tcp.on_time(now);
    }
    now = end;
  }
  [[nodiscard]] auto probes() const { return std::ranges::count(client.sent, true, &Segment::probe); }
};

TEST_CASE("a connection is opened, carries bytes in order, and ends") {
  Pair pair;
  pair.connect();
  CHECK(pair.accepted == 1);
  CHECK(pair.client.last_event == Kind::connected);
  pair.write("hello ");
  pair.write("world");
  pair.shut_down(pair.client);
  CHECK(pair.server.received == "hello world");
  CHECK(pair.server.last_event == Kind::fin);
  pair.run_for(50ms);
  CHECK(pair.next_time() == Monotonic::max());  // the acknowledged FIN is not retransmitted
}

TEST_CASE("lost segments are retransmitted, and early ones are not delivered twice") {
  Pair pair;
  pair.connect();
  pair.client.loses_segments = true;
  pair.write("a");
  pair.client.loses_segments = false;
  pair.write("b");
  pair.run_for(199ms);
  CHECK(pair.server.received.empty());
  pair.run_for(50ms);
  CHECK(pair.server.received == "ab");
  CHECK(pair.client.tcp.unacknowledged(pair.client.id) == 0);
}

TEST_CASE("a handshake that the client never completes ends after 63 seconds") {
  Pair pair;
  pair.connect();
  pair.client.loses_segments = true;
  pair.run_for(100s);
  CHECK(pair.server.last_event == Kind::timed_out);
  CHECK(pair.server.last_event_at == 63s);
}

TEST_CASE("a connection is refused without a listener") {
  Pair pair;
  pair.listener.reset();
  pair.connect();
  CHECK(pair.client.last_event == Kind::refused);
}

TEST_CASE("an unanswered SYN times out after 127 seconds, unless TCP_USER_TIMEOUT is shorter") {
  for (const auto& [user_timeout, expected] : {std::pair{0s, 127s}, {5s, 5s}, {600s, 127s}}) {
    Pair pair;
    pair.client.loses_segments = true;
    pair.connect({.user_timeout = user_timeout});
    pair.run_for(1h);
    CHECK(pair.client.last_event == Kind::timed_out);
    CHECK(pair.client.last_event_at == expected);
  }
}

TEST_CASE("a lost SYN-ACK is repeated, and the connection is accepted once") {
  Pair pair;
  pair.server.loses_segments = true;
  pair.connect();
  pair.server.loses_segments = false;
  pair.run_for(1s);
  CHECK(pair.client.last_event == Kind::connected);
  CHECK(pair.accepted == 1);
}

TEST_CASE("a restarted node has forgotten its connections and resets them") {
  Pair pair;
  pair.connect();
  pair.server.tcp = Tcp(server_node, 1000);
  pair.write("still there?");
  CHECK(pair.client.last_event == Kind::reset);
}

TEST_CASE("a sender stops at the receiver's window, and keeps the connection for as long as probes are answered") {
  Pair pair;
  pair.listener = {.receive_buffer = 1000};
  pair.connect();
  pair.write(std::string(1500, 'x'));
  pair.run_for(1h);
  REQUIRE(pair.server.received.size() == 1000);
  pair.server.tcp.consume(pair.server.id, 1000);

  SUBCASE("the window update resumes it") { pair.deliver(); }
  SUBCASE("a probe makes up for a lost window update") {
    pair.server.loses_segments = true;
    pair.deliver();
    pair.server.loses_segments = false;
    CHECK(pair.server.received.size() == 1000);
    pair.run_for(120s);
  }
  SUBCASE("data that is then lost is retransmitted without the backoff of the probes") {
    pair.client.loses_segments = true;
    pair.deliver();
    pair.client.loses_segments = false;
    pair.run_for(300ms);
  }
  CHECK(pair.server.received.size() == 1500);
}

TEST_CASE("keepalive leaves an idle connection alone while the peer answers") {
  Pair pair;
  pair.connect(with_keepalive);
  pair.run_for(65s);
  CHECK(pair.probes() == 6);
  CHECK(pair.client.last_event == Kind::connected);
}

TEST_CASE("keepalive gives up on a silent peer one interval after the last probe") {
  Pair pair;
  pair.connect(with_keepalive);
  pair.server.loses_segments = true;
  pair.run_for(1h);
  CHECK(pair.probes() == 3);
  CHECK(pair.client.last_event == Kind::timed_out);
  CHECK(pair.client.last_event_at == 16s);
}

TEST_CASE("TCP_USER_TIMEOUT overrides the number of keepalive probes") {
  Pair pair;
  TcpOptions options = with_keepalive;
  options.user_timeout = 30s;
  pair.connect(options);
  pair.server.loses_segments = true;
  pair.run_for(1h);
  CHECK(pair.client.last_event == Kind::timed_out);
  CHECK(pair.client.last_event_at == 30s);
}

TEST_CASE("unacknowledged data times out after 924 seconds, or after TCP_USER_TIMEOUT") {
  for (const auto& [user_timeout, expected] : {std::pair{0s, 924s}, {3s, 3s}, {2000s, 2000s}}) {
    Pair pair;
    pair.connect({.user_timeout = user_timeout});
    pair.client.loses_segments = true;
    pair.write("a");
    pair.run_for(1h);
    CHECK(pair.client.last_event == Kind::timed_out);
    CHECK(std::chrono::floor<std::chrono::seconds>(pair.client.last_event_at) == expected);
  }
}

TEST_CASE("the side that closes first holds its port for a minute, and acknowledges a repeated FIN") {
  Pair pair;
  pair.connect();
  pair.shut_down(pair.client);
  pair.client.loses_segments = true;  // the last ACK
  pair.shut_down(pair.server);
  pair.client.loses_segments = false;
  CHECK(pair.client.last_event == Kind::closed);
  CHECK(pair.server.last_event != Kind::closed);
  pair.run_for(59s);
  CHECK(pair.server.last_event == Kind::closed);
  CHECK_FALSE(pair.server.tcp.occupies_port(pair.server.id, pair.now));
  CHECK(pair.client.tcp.occupies_port(pair.client.id, pair.now));
  CHECK_FALSE(pair.client.tcp.occupies_port(pair.client.id, pair.now + 1s));
}

TEST_CASE("a late duplicate of a SYN neither disturbs its connection nor opens another") {
  Pair pair;
  pair.connect();
  const Segment syn = pair.client.sent.front();
  pair.write("a");
  pair.send_to_server(syn);
  pair.write("b");
  pair.shut_down(pair.client);
  pair.shut_down(pair.server);
  pair.run_for(30s);
  pair.send_to_server(syn);
  pair.deliver();
  CHECK(pair.accepted == 1);
  CHECK(pair.server.received == "ab");
  CHECK(pair.server.last_event == Kind::closed);
}

TEST_CASE("data for a closed socket is answered with a RST") {
  Pair pair;
  pair.connect();
  pair.server.tcp.close(pair.server.id, pair.now);
  pair.deliver();
  CHECK(pair.client.last_event == Kind::fin);
  pair.write("a");
  CHECK(pair.client.last_event == Kind::reset);
}

}  // namespace
}  // namespace orrery::programs::tcp_test
