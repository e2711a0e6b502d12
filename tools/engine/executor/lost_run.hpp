// Builds the result and the failure signature of a run whose process died.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "tools/engine/executor/supervision.hpp"

namespace orrery::tools {

/// `event 17 at 50ms: n2, Poke from n1, judging lock.one_holder`; empty if no code under test was running.
[[nodiscard]] std::string crash_context_text(const sim::Plan& plan, const sim::CrashContext& at);

/// For a process that ran out of time, ` at event 9000000, a delivery of Ping`; else empty. A flood takes up nearly all
/// events, so this is most likely one of its messages.
[[nodiscard]] std::string last_delivery_text(const Death& death);

/// A result that reports only the crash or hang, since all other data died with the process.
[[nodiscard]] sim::RunResult lost_run(const sim::Plan& plan, std::uint64_t seed, const Death& death);

/// The failure signature of a dead process: how it ended, and its most informative output line without numbers.
[[nodiscard]] std::vector<std::string> signature_of(const Death& death);

}  // namespace orrery::tools
