// When failover promises to recover, and how long that may take.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "algorithms/failover/invariants/claims.hpp"

namespace orrery::failover {

/// Whether the faults leave enough monitors for an election, and enough nodes in each shard to acknowledge a write.
[[nodiscard]] bool may_serve(const Config& config, const WorldView& world);

/// As Judge::deadline_terms().
[[nodiscard]] DeadlineTerms recovery_terms(Claim claim, const Config& config, const ScenarioDelays& delays);

/// Checks `failover.transfer_ends`.
class PendingTransfers {
 public:
  void check(const Step& step, const Config& config, Verdicts& verdicts);
  [[nodiscard]] std::string evidence(const WorldView& world, Duration now) const;

 private:
  struct Transfer {
    NodeId client;
    Duration timeout_at;
  };
  [[nodiscard]] std::optional<Transfer> overdue(const WorldView& world, Duration now) const;

  std::map<OperationId, Transfer> pending_;
  bool has_begun_ = false;
};

}  // namespace orrery::failover
