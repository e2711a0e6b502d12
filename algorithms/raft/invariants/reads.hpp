// Checks that a read which bypasses the log rests on a quorum (thesis §6.4), even if its result happens to be fresh.
#pragma once

#include <cstdint>
#include <vector>

#include "algorithms/raft/invariants/server_event.hpp"

namespace orrery::raft {

class ReadChecker {
 public:
  void on_boot(const ServerEvent& event);
  void on_elected(const ServerEvent& event);
  /// Call it for each event of a leader, before its effects.
  void on_leader_event(const ServerEvent& event);
  /// The server has received a request from the leader of its term.
  void on_leader_contact(const ServerEvent& event);
  void on_timeout_now_sent(const ServerEvent& event) { nodes_[event.step.node].has_handed_over = true; }
  /// The server answers a read that was invoked in the event with this number.
  void check_read(const ServerEvent& event, const kv::Reply& reply, std::uint64_t invoked) const;

 private:
  struct Node {
    Monotonic clock{};  ///< as a leader, in its last event
    /// As a leader with leases, by rank: its `clock` when that server last heard from it. The request was sent no
    /// later.
    std::vector<Monotonic> heard_at;
    bool has_handed_over = false;
  };

  void check_lease(const ServerEvent& event, const kv::Reply& reply) const;

  PerReplica<Node> nodes_;
  std::vector<std::uint64_t> contacts_;  // by rank: the last event in which it led, or heard from its leader
};

}  // namespace orrery::raft
