// A bound on work: a system declares how many messages its useful work may cost, and a run that sends more ends at
// once, with the name of the message that floods it. The budget follows from what can be observed from outside and
// from the options, never from the system's own structures, so a bug can't raise its own limit.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>

#include "algorithms/process/claim.hpp"

namespace orrery {

/// What a run has given its system to do so far. Every member only grows.
struct Activity {
  Duration elapsed{};          ///< by the fastest clock, since that one drives the most timers
  Duration waiting{};          ///< the sum, over all client operations, of the time for which each was open
  std::uint64_t requests = 0;  ///< client operations that were invoked
  std::uint64_t boots = 0;     ///< of all nodes, the first ones included
  std::uint64_t earned = 0;    ///< the sum of MessageBudget::earned

  /// How often a timer with this period can have fired at one node, rounded up.
  [[nodiscard]] std::uint64_t ticks(Duration period) const;
  /// How often clients can have retried, if each operation waits at least `interval` between its attempts.
  [[nodiscard]] std::uint64_t retries(Duration interval) const;
};

struct MessageBudget {
  ClaimInfo property;  ///< of the kind `always`
  /// The most that a correct system can have sent. REQUIRES: it does not fall as the activity grows.
  std::function<std::uint64_t(const Activity&)> allowed;
  /// The messages that a step adds to the budget, such as those for a fault or for a change of members. Optional.
  std::function<std::uint64_t(const Step&)> earned{};
  /// What a message counts as. Replies are best left out with 0, because a network that duplicates requests multiplies
  /// them. Optional: each counts as 1.
  std::uint64_t (*cost)(const Message&) = nullptr;
};

/// The checker of `budget->property`. The model checker does not tell states apart by what they have spent.
[[nodiscard]] std::unique_ptr<Judge> make_budget_checker(std::shared_ptr<const MessageBudget> budget);

}  // namespace orrery
