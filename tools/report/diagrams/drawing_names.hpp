// Reads and checks the names in the options of a diagram: `show`, `rename`, `hide`, `order` and `nodes`.
#pragma once

#include <string>
#include <vector>

#include "tools/report/diagrams/drawing.hpp"

namespace orrery::tools {

/// Adds `rename` to the display names, and replaces `hide` and `order` if they are given. `prefix` is
/// for errors: `--` or `crash.json: draw.`. Throws BadInput.
void read_presentation(const DrawingWords& words, const std::string& prefix, diagrams::Presentation& into);

/// Removes from the scenario's `draw.nodes` those that this run lacks, if the seed chooses the system's settings.
void drop_absent_nodes(const scenario::Scenario& scenario, std::vector<std::string>& nodes);

/// Throws BadInput for a word of `--rename`, `--hide` or `--order` that matches nothing in any of the runs.
void check_presentation(const DrawingWords& words, const std::vector<Subject>& subjects);

/// Throws BadInput for an entry of `show` that matches nothing in any of the runs. If the entry is the scenario's and a
/// run ended early, such as at a violation, that is only worth a warning. `console` may be null.
void check_entries_match(const Drawing& drawing, const std::vector<Subject>& subjects, Console* console);

/// In a scenario's `draw`, such a word is only worth a warning: it may match with another seed or variant.
void warn_of_unmatched_names(const Drawing& drawing, const std::vector<Subject>& subjects, Console& console);

}  // namespace orrery::tools
