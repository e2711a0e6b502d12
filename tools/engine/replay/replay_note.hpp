// Tells whether the replay of a saved failure was the recorded run, and if not, what differs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/run/run.hpp"
#include "tools/engine/replay/origin.hpp"

namespace orrery::tools {

struct ReplayNote {
  enum class Kind : std::uint8_t { same_run, same_failure, other_failure, passes };
  Kind kind{};
  std::optional<Duration> same_until{};  ///< the runs are known to agree up to this time
  std::vector<std::string> changed{};    ///< inputs; only if it was another run

  [[nodiscard]] trace::Json json() const;
  /// Whole lines for the console.
  /// `settings` are the values of `--set`, which the suggested command repeats.
  [[nodiscard]] std::string text(const std::string& file, const std::vector<std::string>& settings) const;
};

/// As changed_inputs(), and including the build of this program.
[[nodiscard]] std::vector<std::string> changes_since(const SavedOrigin& origin);
/// The first few, on one line.
[[nodiscard]] std::string changes_text(const std::vector<std::string>& changes);

/// Whether the replay of a saved failure fails, in the same way or another.
[[nodiscard]] bool replay_fails(const SavedOrigin& origin, const sim::RunResult& run);
[[nodiscard]] ReplayNote compare_replay(const SavedOrigin& origin, const sim::RunResult& run,
                                        const std::vector<RunCheckpoint>& checkpoints);

}  // namespace orrery::tools
