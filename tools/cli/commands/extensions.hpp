// What components add to the core's commands, besides whole commands (command.hpp) and the systems of algorithms/
// (catalog.hpp). The core declares these functions, and each component defines its own. Until a component is built,
// stand_ins.cpp defines them, so any of them may throw NotBuilt.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/base/console/console.hpp"
#include "tools/base/input/program_arguments.hpp"

namespace orrery::diagrams {
struct Recording;
}

namespace orrery::tools {

class Output;

// The component `programs`.

/// The systems whose nodes are unmodified binaries. None on a platform that cannot run them.
[[nodiscard]] std::vector<const System*> programs_systems();
/// `run --terminal`. `is_json`: standard output is taken by the report.
[[nodiscard]] std::unique_ptr<Output> terminal_output(NodeId node, bool is_json);
/// `run --keep-files`. Throws BadInput unless the directory is new or empty.
[[nodiscard]] std::unique_ptr<Output> kept_files_output(const std::string& directory);
/// See Console::open_pack. Throws BadInput.
[[nodiscard]] std::string open_pack(const std::string& file);
/// `new --programs`: creates `folder` with a project that tests the servers. Returns the exit status.
[[nodiscard]] int new_servers(Console& console, const std::string& name, const std::string& folder,
                              const ProgramArguments& servers);

// The component `labs`.

[[nodiscard]] std::vector<const System*> lab_systems();

// The component `lessons`.

/// A question that students cannot answer from their exercise sheet.
struct SheetProblem {
  std::string kind;
  std::string variant;
  scenario::ScenarioError where;
  std::string text;  ///< all of the above on one line
};
/// `validate --sheets`, for the scenarios of one file.
[[nodiscard]] std::vector<SheetProblem> sheet_problems(const std::vector<scenario::Scenario>& scenarios);
/// `draw --sheet`: the HTML page that will be saved as `path`. `scenario` is null for a trace.
[[nodiscard]] std::string exercise_sheet(const diagrams::Recording& recording, const scenario::Scenario* scenario,
                                         bool with_answers, const std::string& path);

}  // namespace orrery::tools
