// Recorded: the run that is to be shrunk, as the steps that made it, with the document it came from.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "sim/explore/move.hpp"
#include "sim/plan/backend.hpp"
#include "sim/run/run.hpp"
#include "sim/shrink/step_recorder.hpp"
#include "sim/shrink/trials.hpp"
#include "tools/engine/shrink/candidate.hpp"
#include "tools/engine/shrink/load.hpp"
#include "tools/engine/shrink/nature.hpp"
#include "tools/engine/shrink/step_words.hpp"

namespace orrery::tools {

/// A run that failed, recorded.
struct Recorded {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  sim::Plan plan;
  Json document;
  sim::RunResult result;
  sim::Failure failure;
  bool eventual = false;  ///< the claim should have come true in time
  Duration within{};
  std::vector<explore::Act> events;  ///< of a system with its own fault model
  std::vector<sim::ReplayStep> steps;
  std::size_t until_quiet = 0;
  std::vector<sim::StepRecorder::Act> acts;
  std::string operation;  ///< one that the system has, as a scenario writes it
  Fell fell;
  Nature nature;
  Json fired;         ///< the faults that fired, as entries of `faults`
  Json fired_by;      ///< for each of those, the entry of `document` that started it
  PhaseTimes phases;  ///< of unmodified binaries

  [[nodiscard]] const sim::Backend& backend() const { return sim::backend_of(*plan.system); }
};

/// How a run failed; empty: it did not, or not so that a smaller one could.
[[nodiscard]] sim::Failure failure_of(const sim::RunResult& result);
[[nodiscard]] std::uint32_t servers_of(const sim::Plan& plan);
/// What a run costs before its first event, in events. Starting an interpreter or a server takes long.
[[nodiscard]] std::uint64_t events_per_start(const sim::Plan& plan);

/// Runs the request's seed. If it fails, calls `on_failure` with the result so far, and repeats the run to record it.
/// That also detects nondeterminism. If the run kills its process, the last step is the one that did so.
[[nodiscard]] Recorded record(const ShrinkRequest& request, sim::Trials& trials,
                              const std::function<void(const Recorded&)>& on_failure = {});

/// Makes the document check only this property. In a scenario of steps, another property may be violated first that
/// the delays of the recorded run had kept.
[[nodiscard]] Json with_one_check(Json document, const std::string& claim);

}  // namespace orrery::tools
