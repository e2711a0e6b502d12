// FoundRun: a counterexample from the model checker, written as an ordinary scenario.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "sim/explore/move.hpp"
#include "tools/engine/explore/start.hpp"
#include "tools/engine/shrink/story.hpp"

namespace orrery::tools {

struct FoundRun {
  std::string text;   ///< of the file
  std::string claim;  ///< the violated property, the ENSURE that failed, `crash` or `hang`
  FailureSummary summary;
  std::uint64_t steps = 0;  ///< after the freeze
  bool ends_process = false;
};

/// Runs the file before returning it, and throws Defect if it does not fail. `from`: the scenario that was explored.
[[nodiscard]] FoundRun found_run(const SearchStart& start, std::span<const explore::Act> acts, const std::string& from);

}  // namespace orrery::tools
