// A firewall or NAT between one node and all others, which injects the faults tcp_reset, tcp_truncate and
// tcp_drop_idle. It only decides which connections they hit; Network applies the decisions. It belongs to the machine,
// so it outlives the node's processes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/node_machine.hpp"
#include "tools/intercept/linux/net/tcp.hpp"

namespace orrery::programs {

class Middlebox {
 public:
  /// What a fault has done to a connection.
  struct Hit {
    NodeId peer;
    std::string what;  ///< such as "reset"
  };

  void begin(const MachineFault& fault);
  void end(std::uint64_t key);

  /// When update() has work to do: min() after a fault has begun, and max() if never.
  [[nodiscard]] Monotonic next_time() const;
  /// Drops idle connections, and returns the ones to reset. `established`: the node's connections with other nodes.
  [[nodiscard]] std::vector<ConnectionId> update(std::vector<ConnectionId> established, const Tcp& tcp, Monotonic now);

  /// Call for every segment, in either direction. Returns false if the segment is dropped.
  [[nodiscard]] bool forwards(const ConnectionId& connection, Monotonic now);
  /// Call for data that the node sends. Returns how many bytes get through before a reset, fewer than `size`, or
  /// nothing if the connection is left alone. REQUIRES: size > 0.
  [[nodiscard]] std::optional<std::size_t> truncates(const ConnectionId& connection, std::size_t size);

  [[nodiscard]] bool has_dropped(const ConnectionId& connection) const { return dropped_.contains(connection); }
  /// For a segment whose sender is not known: whether a connection with its number was dropped.
  [[nodiscard]] bool may_have_dropped(const Segment& incoming) const;
  [[nodiscard]] std::vector<Hit> take_hits() { return std::exchange(hits_, {}); }
  /// Whether the fault with this key has met a connection. For an idle limit that includes one that was kept alive.
  [[nodiscard]] bool has_applied(std::uint64_t key) const { return applied_.contains(key); }

 private:
  /// When a connection is dropped if it stays idle; max: never.
  [[nodiscard]] Monotonic expiry_of(const ConnectionId& connection, Monotonic last_segment) const;
  void note_idle_limits(const ConnectionId& connection);
  void drop_idle_connections(const Tcp& tcp, Monotonic now);

  std::vector<MachineFault> resets_;       // until the next update()
  std::vector<MachineFault> truncations_;  // until they hit or end
  std::vector<MachineFault> idle_limits_;
  std::map<ConnectionId, Monotonic> last_segment_;  // kept only while there are idle limits
  std::set<ConnectionId> dropped_;
  std::vector<Hit> hits_;
  std::set<std::uint64_t> applied_;
  bool has_new_fault_ = false;
};

}  // namespace orrery::programs
