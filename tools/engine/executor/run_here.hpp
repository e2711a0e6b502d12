// Runs in this process, for code that is already supervised (a worker of a pool, a trial of a process pair) and for
// runs that cannot kill it. All other code uses Executor.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "sim/search/strategy.hpp"
#include "tools/engine/executor/run_spec.hpp"

namespace orrery::tools {

/// What a repeated run must have in common with the first.
struct Fingerprint {
  Digest digest;
  std::uint64_t events = 0;
  bool operator==(const Fingerprint&) const = default;
};
[[nodiscard]] inline Fingerprint fingerprint_of(const sim::RunResult& result) { return {result.digest, result.events}; }

/// `plan` is the scenario of `spec`, loaded. Throws OptionError.
[[nodiscard]] sim::Attempted run_here(const sim::Plan& plan, const RunSpec& spec, sim::Observer* observer = nullptr);

/// Takes every random choice from `choices`. No spec can express that, so such a run cannot be reproduced by a command.
[[nodiscard]] sim::RunResult run_with_choices(const sim::Plan& plan, const sim::RunLimits& limits,
                                              std::shared_ptr<const sim::ChoiceSource> choices);

/// Repeats a run, usually for an observer. Throws Nondeterminism, naming the first event that differs, if it is not
/// the run of `first`.
sim::RunResult rerun_here(const sim::Plan& plan, const RunSpec& spec, const Fingerprint& first,
                          sim::Observer* observer = nullptr);

/// Records the fault schedule of a run. Throws Nondeterminism if the schedule does not reproduce the run of `first`.
[[nodiscard]] sim::FaultPicks record_picks(const sim::Plan& plan, const RunSpec& spec,
                                           const std::optional<Fingerprint>& first = {});

}  // namespace orrery::tools
