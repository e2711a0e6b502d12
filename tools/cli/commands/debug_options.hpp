// What the commands for debugging unmodified binaries share: how they name a run, a point in it and a node, and how a
// debugging session gets to watch a run of the executor.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/base/input/loading.hpp"
#include "tools/base/input/strategy_words.hpp"
#include "tools/engine/executor/executor.hpp"

namespace orrery::tools {

/// Throws BadInput that lists the names.
[[nodiscard]] NodeId node_called(const sim::Plan& plan, const std::string& name);

/// Loads the file of `--picks`, if there is one. The run uses the seed in that file. Throws BadInput.
[[nodiscard]] std::optional<sim::FaultPicks> load_picks(Console& console, const std::string& file,
                                                        const StrategyWords& strategy, Overrides& overrides);

/// The options of `orrery run` that help with debugging.
struct RunAids {
  std::string terminal;    ///< a node
  std::string keep_files;  ///< a directory
};
void add_run_aids(Arguments& command, RunAids& into);
/// The outputs that they need. `is_repeated`: the run is made again and compared. `is_json`: standard output is taken.
/// Throws BadInput.
[[nodiscard]] std::vector<std::unique_ptr<Output>> outputs_of(const RunAids& aids,
                                                              const std::vector<scenario::Scenario>& scenarios,
                                                              bool is_repeated, bool is_json);

/// Throws BadInput, which begins with `who`, unless there is exactly one run and it has unmodified binaries.
[[nodiscard]] const sim::Plan& the_one_run_of_binaries(const std::vector<scenario::Scenario>& scenarios,
                                                       std::string_view who);

}  // namespace orrery::tools
