// Checks recovery from disk against the server's state before its crash (thesis §3.8).
#pragma once

#include <optional>

#include "algorithms/raft/invariants/server_event.hpp"

namespace orrery::raft {

class RestartChecker {
 public:
  /// REQUIRES: `event.node` does not reflect the boot yet.
  void on_boot(const ServerEvent& event);
  void on_append(const ServerEvent& event, Lsn lsn);
  void on_snapshot_installed(const ServerEvent& event, LogIndex index) { nodes_[event.step.node].installed = index; }

 private:
  struct Node {
    std::optional<Lsn> written;  ///< its last record; nothing: it has not started, or its disk was wiped as it ran
    LogIndex installed{};        ///< the last snapshot that it has received since its boot
  };

  PerReplica<Node> nodes_;
};

}  // namespace orrery::raft
