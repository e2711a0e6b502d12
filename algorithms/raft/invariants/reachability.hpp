// Reachability properties: rare situations that some run of a fuzzing campaign must get into.
#pragma once

#include "algorithms/raft/invariants/server_event.hpp"

namespace orrery::raft {

class ReachabilityChecker {
 public:
  void on_boot(const ServerEvent& event);
  static void on_role_change(const ServerEvent& event);
  static void on_elected(const ServerEvent& event);
  void on_fact(const ServerEvent& event, const Message& fact);
  void on_append(const ServerEvent& event, Lsn lsn) { nodes_[event.step.node].appended = lsn; }

 private:
  struct Node {
    Lsn appended{};       ///< its last record, synced or not
    Term granted_term{};  ///< the last vote that it granted, synced or not
    NodeId granted_to = no_node;
    bool promoted = false;  ///< from learner to voter
    LogIndex resumed{};     ///< the last snapshot whose transfer resumed after a lost chunk
  };

  PerReplica<Node> nodes_;
};

}  // namespace orrery::raft
