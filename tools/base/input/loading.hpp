// Loading: from the arguments of a command to the plans that it is about.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/system.hpp"
#include "sim/plan/plan.hpp"
#include "sim/scenario/load.hpp"
#include "tools/base/console/arguments.hpp"
#include "tools/base/console/console.hpp"
#include "tools/base/input/targets.hpp"

namespace orrery::tools {

/// What the command line changes in a scenario.
struct Overrides {
  std::vector<std::string> set;       ///< `path=value`, as given
  std::vector<std::string> sweep;     ///< `path=a,b`, as given: a run for each value
  std::vector<std::string> mutants;   ///< to switch on as well
  std::vector<std::string> faults;    ///< actions as JSON, to do as well
  std::optional<std::uint64_t> seed;  ///< take just this one
};

struct Selection {
  std::vector<std::string> targets;
  Overrides overrides;
  std::string keyword;  ///< only plans whose label contains it; empty: all
};

/// Declares `--set`, `--expect`, `--strict`, `--sweep`, `--mutant` and `--fault`.
void add_changes(Arguments& command, Overrides& into);
/// The same and `--seed`.
void add_overrides(Arguments& command, Overrides& into);

/// The systems that the commands are about. Throws BadInput when one of them contradicts itself, and NotBuilt.
[[nodiscard]] const std::vector<const System*>& systems_of(const Console& console);
/// The same for a caller that does not need them all: those that are not built have only their names.
[[nodiscard]] const std::vector<const System*>& known_systems(const Console& console);
/// Only those that are built.
[[nodiscard]] std::vector<const System*> built_systems(const Console& console);
/// Throws NotBuilt if this is the name of a system that is not built.
void require_system(const Console& console, std::string_view name);

/// The variant and the overrides, as the loader takes them. Throws BadInput.
[[nodiscard]] scenario::LoadOptions load_options(const Target& target, const Overrides& overrides);

/// The text of a file, or of standard input: `-`. Throws BadInput.
[[nodiscard]] std::string text_of(const std::string& file, Console& console);

/// Of the text of a trace the words that take its run again: `e.json --seed 1`; empty: it is no trace.
[[nodiscard]] std::string traced_target(std::string_view text);

/// The text of a file that a scenario extends, or why there is none.
[[nodiscard]] scenario::FileText extended_file(const std::string& path);

/// find_targets(), which also writes a line to `notes` for each skipped file, depending on the verbosity. Print those
/// after loading, because that may start the command again (not_built.hpp).
[[nodiscard]] std::vector<Target> targets_of(const std::vector<std::string>& arguments, const Console& console,
                                             std::ostream& notes, std::vector<PassedOver>* skipped = nullptr);

/// The scenarios of one file: one for each variant and sweep point, or just those of the target's variant. With an
/// override of the seed their plans are of that seed alone. Throws BadInput or scenario::BadScenario.
[[nodiscard]] std::vector<scenario::Scenario> load_target(const Target& target, const Overrides& overrides,
                                                          Console& console);

/// load_target(), for code that has no console.
using TargetLoader = std::function<std::vector<scenario::Scenario>(const Target& target, const Overrides& overrides)>;
/// `console` must outlive the result.
[[nodiscard]] TargetLoader loader_of(Console& console);

/// The scenarios of saved failures. Throws BadInput for a target that is none.
[[nodiscard]] std::vector<scenario::Scenario> load_saved_failures(Selection selection, Console& console);

/// The scenarios of all targets, in order. Throws BadInput with the errors of every file, or when nothing is selected.
/// `skipped` gets the selected scenarios of directories that cannot run here.
[[nodiscard]] std::vector<scenario::Scenario> load_all(const Selection& selection, Console& console,
                                                       std::vector<PassedOver>* skipped = nullptr);

/// The only scenario, which is run once. Throws BadInput that begins with `who_needs` and lists what there is to choose
/// from.
[[nodiscard]] const scenario::Scenario& the_one_run(const std::vector<scenario::Scenario>& scenarios,
                                                    std::string_view who_needs);

/// `FILE#variant`, and the sweep point in brackets.
[[nodiscard]] std::string label_of(const sim::Plan& plan);

}  // namespace orrery::tools
