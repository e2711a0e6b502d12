// The cause of a violation, as part of its failure signature. The event in which a program prints a state record, or in
// which its history turns out to be wrong, is the same for every bug. What tells such bugs apart is the reason that the
// checker cites, and the kinds of fault without which the seed does not fail.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"

namespace orrery::campaign {

struct FailureCause {
  std::string reason{};  ///< ViolationCitations::reason
  /// Such as `clock` and `network`. Leaving out a fault changes the timing, so a kind may be here by chance.
  std::set<std::string> faults{};

  /// Whether a bug with this cause can account for a failure with the other.
  [[nodiscard]] bool explains(const FailureCause& other) const;
  /// Whether the two cannot be one bug, even if each has a kind of fault by chance.
  [[nodiscard]] bool contradicts(const FailureCause& other) const;
  /// The last parts of a signature: `reason: overlap`, `fault: clock`.
  [[nodiscard]] std::vector<std::string> parts() const;
  /// The parts as one line, for `origin.signature`.
  [[nodiscard]] std::string text() const;
  bool operator==(const FailureCause&) const = default;
};

/// These return nothing for a signature without a cause.
[[nodiscard]] std::optional<FailureCause> cause_in_signature(const std::vector<std::string>& signature);
[[nodiscard]] std::optional<FailureCause> cause_in_text(const std::string& signature);
[[nodiscard]] std::vector<std::string> without_cause(std::vector<std::string> signature);

/// Faults that do the same to a program, such as `partition` and `isolate`, are of one kind. Empty if the fault breaks
/// nothing.
[[nodiscard]] std::string kind_of_fault(sim::Verb verb);

/// Calls `run` once for each kind of fault that fired in `failed`, a run of `plan`. Returns nothing if `failed` is no
/// violation, or one whose signature needs no cause.
[[nodiscard]] std::optional<FailureCause> find_cause(const sim::Plan& plan, const sim::RunResult& failed,
                                                     const std::function<sim::RunResult(const sim::Plan&)>& run);

}  // namespace orrery::campaign
