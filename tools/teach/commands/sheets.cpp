// Adds exercise sheets to `orrery draw` and `orrery validate`.
#include "algorithms/process/enum_names.hpp"
#include "tools/cli/commands/extensions.hpp"
#include "tools/teach/pages/sheet.hpp"
#include "tools/teach/pages/sheet_check.hpp"

namespace orrery::tools {

std::vector<SheetProblem> sheet_problems(const std::vector<scenario::Scenario>& scenarios) {
  std::vector<SheetProblem> problems;
  for (const SheetFinding& each : sheet_findings(scenarios))
    problems.push_back({std::string(name_of(each.flaw)), each.variant, each.where, finding_text(each)});
  return problems;
}

std::string exercise_sheet(const diagrams::Recording& recording, const scenario::Scenario* scenario, bool with_answers,
                           const std::string& path) {
  return sheet_page(recording, with_answers ? SheetKind::answers : SheetKind::student,
                    scenario != nullptr ? sheet_words(*scenario) : SheetWords(), figures_within(path));
}

}  // namespace orrery::tools
