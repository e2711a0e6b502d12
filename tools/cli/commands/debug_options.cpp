// Checks the debugging options against the scenario. The sessions themselves are in tools/intercept.
#include "tools/cli/commands/debug_options.hpp"

#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/plan/backend.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/picks_file.hpp"
#include "tools/cli/commands/extensions.hpp"

namespace orrery::tools {

NodeId node_called(const sim::Plan& plan, const std::string& name) {
  std::vector<std::string> names;
  for (const sim::NodeSetup& node : plan.nodes) {
    if (node.name == name) return {static_cast<std::uint32_t>(names.size())};
    names.push_back(node.name);
  }
  const std::string meant = did_you_mean(name, names);
  throw BadInput(fmt::format("unknown node \"{}\"{}", name,
                             meant.empty() ? fmt::format("; expected one of {}", fmt::join(names, ", ")) : meant));
}

std::optional<sim::FaultPicks> load_picks(Console& console, const std::string& file, const StrategyWords& strategy,
                                          Overrides& overrides) {
  if (file.empty()) return std::nullopt;
  if (strategy.kind != sim::StrategyKind::random)
    throw BadInput("--picks FILE replays one specific run, so it cannot be used with --strategy");
  sim::FaultPicks picks = read_picks(file, text_of(file, console));
  if (overrides.seed && *overrides.seed != picks.seed)
    throw BadInput(fmt::format("--seed {}: {} was recorded with seed {}", *overrides.seed, file, picks.seed));
  overrides.seed = picks.seed;
  return picks;
}

const sim::Plan& the_one_run_of_binaries(const std::vector<scenario::Scenario>& scenarios, std::string_view who) {
  const sim::Plan& plan = the_one_run(scenarios, fmt::format("{} needs", who)).plan;
  if (!sim::backend_of(*plan.system).runs_binaries)
    throw BadInput(
        fmt::format("{} needs unmodified binaries, but the nodes of {} are simulated C++; see `orrery show` "
                    "and `orrery run --stop-at`",
                    who, plan.system->name));
  return plan;
}

void add_run_aids(Arguments& command, RunAids& into) {
  command.option("--keep-files DIR", into.keep_files,
                 "copy the files that unmodified binaries wrote to DIR/NODE when the run is over (one run only)");
  command.option("--terminal NODE", into.terminal,
                 "connect this node's standard input and output to yours, as for Python's breakpoint() (one run only)");
}

std::vector<std::unique_ptr<Output>> outputs_of(const RunAids& aids, const std::vector<scenario::Scenario>& scenarios,
                                                bool is_repeated, bool is_json) {
  std::vector<std::unique_ptr<Output>> outputs;
  if (!aids.terminal.empty()) {
    const NodeId node = node_called(the_one_run_of_binaries(scenarios, "--terminal"), aids.terminal);
    if (is_repeated)
      throw BadInput("--terminal cannot be used with --verify-determinism or --diagram, which repeat the run");
    outputs.push_back(terminal_output(node, is_json));
  }
  if (!aids.keep_files.empty()) {
    static_cast<void>(the_one_run_of_binaries(scenarios, "--keep-files"));
    outputs.push_back(kept_files_output(aids.keep_files));
  }
  return outputs;
}

}  // namespace orrery::tools
