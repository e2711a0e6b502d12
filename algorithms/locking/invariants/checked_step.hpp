// One step as the lock checkers see it: what happened, and where to report the properties that it violates.
#pragma once

#include <utility>

#include "algorithms/kv/sessions.hpp"
#include "algorithms/locking/invariants/claim_choice.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::locking {

template <class Claim>
struct CheckedStep : Step {
  const ClaimChoice<Claim>& claims;
  Verdicts& verdicts;

  /// `evidence` is called only if the invariant is violated.
  template <class Evidence>
  void check(Claim claim, bool holds, Evidence&& evidence) const {
    claims.check(verdicts, claim, holds, node, std::forward<Evidence>(evidence));
  }
  void reach(Claim claim, bool reached) const { claims.reach(verdicts, claim, reached); }

  /// The delivered message, or null if it is not an M.
  template <class M>
  [[nodiscard]] const M* received() const {
    return message == nullptr ? nullptr : message->template as<M>();
  }
};

}  // namespace orrery::locking
