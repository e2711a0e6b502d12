// What a saved failure records about itself. The essentials are in the key `origin` of its scenario. The long lists are
// in a manifest beside it, which may be missing.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/scenario/load.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/input/targets.hpp"
#include "tools/engine/executor/run_spec.hpp"
#include "tools/engine/replay/input_states.hpp"
#include "tools/engine/verdict/confidence.hpp"

namespace orrery::tools {

/// The scenario in which a failure was first found. A failure that is saved again keeps it.
struct OriginalScenario {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  std::string label{};     ///< as label_of() gives it; empty: unknown
  Target target{};         ///< selects at least the scenario with that label; without a file: unknown
  Overrides overrides{};
  sim::Strategy strategy{};
  std::uint64_t seed = 1;
  FailureRate rate{};
  trace::Json copy{};  ///< with the overrides applied, in case the file is gone; null without a manifest
  trace::Json system{};  ///< its "system" at that time, unless it runs unmodified binaries; null: unknown
};

/// The digest of a run before one of its events.
struct RunCheckpoint {
  std::int64_t at_ns = 0;
  std::string digest;
  bool operator==(const RunCheckpoint&) const = default;
};

struct SavedOrigin {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  OriginalScenario original{};
  std::string claim{};      ///< as in a campaign's report; empty: unknown
  std::string signature{};  ///< its FailureCause::text(), or else that of the output of unmodified binaries
  std::string build{};
  std::string digest{};  ///< empty: the run was not recorded
  std::vector<RunCheckpoint> checkpoints{};
  InputStates files{};
  InputStates machine{};
};

struct SavedTexts {
  std::string scenario;
  std::string manifest;
};

/// The merged scenario as plain JSON, and back. Throws scenario::BadScenario.
[[nodiscard]] trace::Json scenario_json(const scenario::Scenario& scenario);
[[nodiscard]] scenario::Scenario scenario_from(const trace::Json& json, const scenario::Scenario& like,
                                               const scenario::LoadOptions& options = {});

/// Empty for a scenario that Orrery has not saved. Throws BadInput if the origin or the manifest is damaged.
[[nodiscard]] SavedOrigin read_origin(const scenario::Scenario& saved);
/// `text`: the scenario that fuzzing or shrinking has made.
[[nodiscard]] SavedTexts with_origin(const std::string& text, const SavedOrigin& origin);
/// For a failure that is saved without a manifest.
[[nodiscard]] std::string with_original(const std::string& text, const OriginalScenario& original);

/// The original of a failure that the run `found` of `scenario` has: that scenario, or its own original.
[[nodiscard]] OriginalScenario original_of(const scenario::Scenario& scenario, const RunSpec& found, FailureRate rate);

}  // namespace orrery::tools
