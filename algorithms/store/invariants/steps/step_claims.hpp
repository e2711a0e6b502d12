// The invariants on which the store's correctness argument rests: quorums, sealed epochs and complete handoffs. They
// are violated at a bug's cause, which may need a rare coincidence to lose a write. Unlike the reference model, they do
// not predict what a node does: they require evidence, in messages and log records, for each step that it takes.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <utility>

#include "algorithms/process/claim.hpp"
#include "algorithms/store/protocol/options.hpp"

namespace orrery::store {

/// In the order of step_claim_infos().
enum class StepClaim : std::uint8_t {
  answers_follow_quorums,
  rounds_unique,
  put_executed_once,
  retries_served,
  outcome_is_known,
  promises_are_durable,
  old_epochs_sealed,
  versions_grow,
  handoff_complete,
  members_follow_heartbeats,
};

[[nodiscard]] std::span<const ClaimInfo> step_claim_infos();
[[nodiscard]] std::unique_ptr<Judge> make_step_checker(std::shared_ptr<const Config> config);

/// One step, and where to report the invariants that it violates.
struct StoreStep : Step {
  const Config& config;
  Verdicts& verdicts;

  /// `evidence` is called only if the invariant is violated.
  template <class Evidence>
  void check(StepClaim claim, bool holds, Evidence&& evidence) const {
    verdicts.check(claim, holds, node, std::forward<Evidence>(evidence));
  }
  /// The delivered message, or null if it is not an M.
  template <class M>
  [[nodiscard]] const M* received() const {
    return message == nullptr ? nullptr : message->as<M>();
  }
};

}  // namespace orrery::store
