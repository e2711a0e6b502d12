// The run that is to be shrunk: its acts, its faults, and the document that it came from.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "sim/explore/move.hpp"
#include "sim/plan/backend.hpp"
#include "sim/run/run.hpp"
#include "sim/shrink/act_recorder.hpp"
#include "sim/shrink/failure.hpp"
#include "sim/shrink/trials.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/engine/shrink/candidate.hpp"
#include "tools/engine/shrink/load.hpp"
#include "tools/engine/shrink/nature.hpp"

namespace orrery::tools {

using trace::Json;

/// Loading a scenario and booting its world take about as long as this many events.
inline constexpr std::uint64_t events_per_load = 300;

/// A run that failed, recorded.
struct Recorded {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  sim::Plan plan;
  Json document;
  sim::RunResult result;
  sim::Failure failure;
  bool eventual = false;  ///< the claim should have come true in time
  Duration within{};
  /// They have their random choices only if the system has its own fault model, or the run has buggify points.
  std::vector<explore::Act> acts;
  std::size_t until_quiet = 0;  ///< see ActRecorder::acts_until_quiet()
  std::vector<sim::ActRecorder::RecordedAction> actions;
  std::string operation;  ///< one that the system has, as a scenario writes it
  Fell fell;
  Nature nature;
  Json fired;         ///< the faults that fired, as entries of `faults`
  Json fired_by;      ///< for each of those, the entry of `document` that started it
  PhaseTimes phases;  ///< of unmodified binaries

  [[nodiscard]] const sim::Backend& backend() const { return sim::backend_of(*plan.system); }
};

/// The scenario as one plain file, with the values that this seed picks.
[[nodiscard]] Json document_of(const scenario::Scenario& scenario, std::uint64_t seed);
/// How a run failed; empty: it did not, or not so that a smaller one could.
[[nodiscard]] sim::Failure failure_of(const sim::RunResult& result);
/// Whether any is enabled.
[[nodiscard]] bool has_buggify_points(const sim::Plan& plan);
[[nodiscard]] std::uint32_t servers_of(const sim::Plan& plan);
/// What a run costs before its first event, in events. Starting an interpreter or a server takes long.
[[nodiscard]] std::uint64_t events_per_start(const sim::Plan& plan);

/// Runs the request's seed. If it fails, calls `on_failure` with the result so far, and repeats the run to record it.
/// That also detects nondeterminism. If the run kills its process, the last step is the one that did so.
[[nodiscard]] Recorded record(const ShrinkRequest& request, sim::Trials& trials,
                              const std::function<void(const Recorded&)>& on_failure = {});

/// The request for the plain run of a candidate, in place of the original one.
class CandidateRequest {
 public:
  CandidateRequest(const Candidate& candidate, ShrinkRequest original);

  /// Valid for as long as this object or a copy of it lives.
  [[nodiscard]] const ShrinkRequest& request() const { return request_; }

 private:
  std::shared_ptr<const scenario::Scenario> scenario_;
  ShrinkRequest request_;
};

/// Makes the document check only this property. In a scenario of steps, another property may be violated first that
/// the delays of the recorded run had kept.
[[nodiscard]] Json with_one_check(Json document, const std::string& claim);

}  // namespace orrery::tools
