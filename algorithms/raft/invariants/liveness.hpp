// Liveness properties: a leader is elected, entries commit, logs converge, and membership changes complete.
#pragma once

#include <string>

#include "algorithms/raft/invariants/server_event.hpp"

namespace orrery::raft {

/// See Judge::deadline_terms().
[[nodiscard]] DeadlineTerms liveness_terms(Claim claim, const Options& options, const ScenarioDelays& delays);

class LivenessChecker {
 public:
  void on_boot(const ServerEvent& event);
  /// REQUIRES: `event.node` does not reflect the change yet. The same goes for on_log_change().
  void on_role_change(const ServerEvent& event);
  void on_log_change(const ServerEvent& event);
  [[gnu::noinline]] void check(const ServerEvent& event) const;
  [[nodiscard]] CitedEvidence obstacle(Claim claim, const Ghost& ghost, const Config& config,
                                       const WorldView& world) const;
  /// Whether its log has grown under its current leader.
  [[nodiscard]] bool catching_up(NodeId server) const { return nodes_[server].catching_up; }

 private:
  struct Node {
    bool catching_up = false;
  };

  PerReplica<Node> nodes_;
};

}  // namespace orrery::raft
