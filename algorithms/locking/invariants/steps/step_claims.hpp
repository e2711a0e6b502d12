// The invariants on which the correctness argument of a lock rests. They are violated at a bug's cause, which may need
// a rare coincidence to produce two holders. Unlike a reference model, they do not predict what a node does: they
// require evidence for each step that it takes. Times are by the node's own clock, so they hold whatever clocks do.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "algorithms/locking/invariants/checked_step.hpp"
#include "algorithms/process/claim.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::locking {

/// In the order of step_claim_infos().
enum class StepClaim : std::uint8_t {
  confirmed_by_quorum,
  used_while_held,
  requests_distinct,
  acknowledged_is_kept,
  stored_is_answered,
  lease_kept,
  fenced_only_if_stale,
};

[[nodiscard]] std::span<const ClaimInfo> step_claim_infos();

/// Adds these invariants and the bound on messages to each of the system's bundles. Returns the bundle `protocol`,
/// which has only the former.
[[nodiscard]] BundleSpec add_step_claims(System& system, std::span<const StepClaim> claims);

using NodeStep = CheckedStep<StepClaim>;

/// What the checkers need of one node's options.
struct StepSettings {
  enum class Role : std::uint8_t { unchecked, client, lease_server, storage };
  Role role{};

  // A client
  Duration valid{};          ///< how long it may rely on a lease or a session, from its request
  std::uint32_t quorum = 1;  ///< of servers that must confirm a request
  bool checks_before_write = false;

  // A lease server, and a client of one
  bool is_independent = false;  ///< as in Redlock
  bool is_alone = false;        ///< it has no replicas
  bool is_persistent = false;
  bool has_steady_clocks = false;  ///< no server times its leases by a wall clock
  std::uint32_t acks = 0;
};

/// `nodes` is by NodeId.
[[nodiscard]] std::unique_ptr<Judge> make_step_checker(std::span<const StepClaim> claims,
                                                       std::shared_ptr<const std::vector<StepSettings>> nodes);

}  // namespace orrery::locking
