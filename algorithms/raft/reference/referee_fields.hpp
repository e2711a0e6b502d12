// Compares the fields of a server's state that referee_state.hpp does not cover with the reference model's.
// algorithms/conformance/README.md lists the fields that are left out.
#pragma once

#include <optional>
#include <span>

#include "algorithms/process/claim.hpp"
#include "algorithms/raft/reference/referee_state.hpp"
#include "algorithms/raft/reference/reference_leader.hpp"

namespace orrery::raft {

/// What the conformance checker knows about a server at the end of a step.
struct ExpectedFields {
  const reference::Server& model;
  const reference::History& history;
  const reference::Occasion& occasion;
  Lsn durable{};
  Lsn ballot_lsn{};
  bool elected = false;  ///< in this step
};

/// The first difference whose rule the scenario checks. `marks` is indexed by Rule. REQUIRES: matches_model().
[[nodiscard]] std::optional<StateDifference> difference_in_fields(const State& state, const ExpectedFields& expected,
                                                                  const Step& step,
                                                                  std::span<const Verdicts::Mark> marks);

}  // namespace orrery::raft
