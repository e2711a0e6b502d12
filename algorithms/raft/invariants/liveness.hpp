// Liveness properties: a leader is elected, entries commit, logs converge, and membership changes complete.
#pragma once

#include <string>

#include "algorithms/raft/invariants/server_event.hpp"
#include "algorithms/spec/raft_catch_up.hpp"

namespace orrery::raft {

/// See Judge::deadline_terms().
[[nodiscard]] DeadlineTerms liveness_terms(Claim claim, const Options& options, const ScenarioDelays& delays);

class LivenessChecker {
 public:
  /// A follower may lag by an election timeout, in which Raft expects many round trips (§5.6).
  void configure(const Config& config) { target_ = spec::CatchUpTarget(config.options.election_timeout.max); }
  void on_boot(const ServerEvent& event);
  /// REQUIRES: `event.node` does not reflect the change yet. The same goes for on_log_change().
  void on_role_change(const ServerEvent& event);
  void on_log_change(const ServerEvent& event);
  [[gnu::noinline]] void check(const ServerEvent& event) const;
  /// Checks `raft.logs_converge`. Call it after check(), and whenever needs_convergence_check().
  [[gnu::noinline]] void check_convergence(const ServerEvent& event);
  [[nodiscard]] bool needs_convergence_check(Duration now) const { return target_.needs_check(now); }
  [[nodiscard]] CitedEvidence obstacle(Claim claim, const Ghost& ghost, const Config& config,
                                       const WorldView& world) const;
  /// Whether its log has grown under its current leader.
  [[nodiscard]] bool catching_up(NodeId server) const { return nodes_[server].catching_up; }

 private:
  struct Node {
    bool catching_up = false;
  };

  PerReplica<Node> nodes_;
  spec::CatchUpTarget target_;
};

}  // namespace orrery::raft
