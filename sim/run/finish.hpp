// The end of every run, whoever has driven it: the final checks, and then the result.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/run/exercise_questions.hpp"
#include "sim/run/run.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// What the driver of a run knows when it stops, and the world does not.
struct RunEnding {
  std::string hang{};        ///< why it would never end; empty if it does not hang
  bool interrupted = false;  ///< RunLimits::interrupted returned true
  bool cut_short = false;    ///< it was asked to stop before its end
  std::string stuck{};       ///< why a step of the scenario cannot be taken; empty if none is stuck
  std::string crash{};       ///< how the code under test failed; empty if it did not
  std::size_t steps_done = 0;
  std::vector<QuestionReport> questions{};
};

/// RunEnding::crash for an ENSURE that has failed in `world`, which is null if its first boot failed.
[[nodiscard]] std::string crash_text(const EnsureFailure& failure, const World* world);

/// Checks what only the end of a run can show. That is all that a search needs of finish_run(). Throws EnsureFailure.
void run_final_checks(World& world, const RunEnding& ending);

/// Runs the final checks, and collects the result with its obligations. `world` is null if its first boot failed.
/// REQUIRES: the world was made from this plan and seed.
[[nodiscard]] RunResult finish_run(const Plan& plan, std::uint64_t seed, World* world, RunEnding ending);

}  // namespace orrery::sim
