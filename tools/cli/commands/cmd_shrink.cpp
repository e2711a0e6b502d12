// orrery shrink: a run that fails in, a scenario file of a handful of steps out that fails in the same way.
#include <filesystem>
#include <memory>
#include <optional>
#include <ostream>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/picks_file.hpp"
#include "tools/base/input/run_inputs.hpp"
#include "tools/base/input/strategy_words.hpp"
#include "tools/base/output/destination.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/engine/shrink/failing_seed.hpp"
#include "tools/report/results/shrink_progress.hpp"
#include "tools/report/results/shrink_report.hpp"

namespace orrery::tools {
namespace {

struct ShrinkOptions {
  Selection selection;
  std::string output;
  StrategyWords strategy;
  std::string picks_file;
  std::optional<std::uint64_t> jobs;
  std::string time = "60s";
  bool json = false;
};

void check_shrink_output(const std::filesystem::path& file) {
  if (file.empty()) return check_output_directory(".");
  check_output(file, OutputKind::saved_failure);
  if (file.extension() == ".json") check_output(manifest_path(file), OutputKind::manifest);
}

int shrink_command(Console& console, const ShrinkOptions& options) {
  const auto limit = positive_time("--time", options.time);
  const sim::Strategy strategy = strategy_of(options.strategy);
  const std::vector<scenario::Scenario> scenarios = load_all(options.selection, console);
  const scenario::Scenario& scenario = the_scenario(scenarios, "shrink needs");
  check_strategy(strategy, scenarios);
  if (!options.picks_file.empty() && strategy.kind != sim::StrategyKind::random)
    throw BadInput("--picks FILE replays one specific run, so it cannot be used with --strategy");
  MinimizeRequest request{.scenario = scenario,
                          .overrides = options.selection.overrides,
                          .strategy = strategy,
                          .picks_file = options.picks_file,
                          .jobs = jobs_of(options.jobs),
                          .time = limit,
                          .file = options.output};
  if (!options.picks_file.empty()) request.picks = read_picks(options.picks_file, text_of(options.picks_file, console));
  check_shrink_output(options.output);
  ShrinkProgress progress(console);
  request.watch = [&](ShrinkRequest& search) { progress.watch(search, request.overrides); };
  const Minimized result = minimize(request);
  progress.clear();
  if (options.json)
    console.out << shrink_json(result).dump(2, ' ', false, trace::Json::error_handler_t::replace) << '\n';
  else
    write_minimized(console, result, options.time);
  if (result.was_interrupted) return interrupted;
  return result.shrunk.outcome == Shrunk::Outcome::shrunk ? as_expected : finding;
}

}  // namespace

Action add_shrink(Program& program) {
  const auto options = std::make_shared<ShrinkOptions>();
  Arguments command = program.command("shrink", "minimize a failing run to a scenario of a few steps",
                                      "  orrery shrink 'scenarios/raft/figure-8.json#by-count'\n"
                                      "  orrery shrink scenarios/raft/chaos.json --seed 1 --mutant "
                                      "raft.commit_old_term -o small.json");
  command.list("TARGET", options->selection.targets, "one scenario: FILE, FILE#variant or - for standard input");
  add_overrides(command, options->selection.overrides);
  command.option("-o,--output FILE", options->output,
                 "the output file (default: FILE-PROPERTY-SEED.json in the current directory)");
  add_run_strategy(command, options->strategy);
  command.option("--picks FILE", options->picks_file, "replay a fault schedule that `fuzz --strategy guided` saved");
  command.option("--jobs N", options->jobs, "the number of worker processes (default: one per CPU)");
  command.option("--time DURATION", options->time,
                 "the limit on CPU time for minimizing, which also sets its budget of simulated events (default: 60s)");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return shrink_command(console, *options); };
}

}  // namespace orrery::tools
