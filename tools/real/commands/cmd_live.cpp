// orrery live: runs a scenario with real processes, sockets and files, checks the same properties as in simulation, and
// compares the result with simulated runs.
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <ostream>

#include <fmt/format.h>

#include "sim/world/twins.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/engine/executor/executor.hpp"
#include "tools/real/host/failure.hpp"
#include "tools/real/host/scratch_folder.hpp"
#include "tools/real/live/beside.hpp"
#include "tools/real/live/live_files.hpp"
#include "tools/real/live/live_run.hpp"
#include "tools/report/results/report_text.hpp"

namespace orrery::tools {
namespace {

struct LiveOptions {
  Selection selection;
  std::string data;
  std::optional<std::uint64_t> seeds;
  live::LiveFiles::Paths paths;
  bool json = false;
};

/// Without `--seeds`, makes 20 runs, or fewer if they reach the limit on total events.
std::vector<sim::RunResult> simulated_runs(const sim::Plan& plan, std::optional<std::uint64_t> seeds) {
  constexpr std::uint64_t usual_seeds = 20;
  constexpr std::uint64_t usual_events = 10'000'000;
  const Executor executor({.interrupted = InterruptWatch::interrupted});
  std::vector<sim::RunResult> runs;
  for (std::uint64_t events = 0; runs.size() < seeds.value_or(usual_seeds) && (seeds || events < usual_events);) {
    sim::RunResult run = executor.run(plan, spec_of(plan, plan.seed + runs.size())).result;
    if (run.interrupted) break;
    events += run.events;
    runs.push_back(std::move(run));
  }
  return runs;
}

Json live_report(const ShownRuns& real, const live::LiveRun& run, const live::Beside& beside) {
  Json figures = Json::array();
  for (const live::Figure& figure : beside.figures) {
    const auto number = [&](std::optional<std::int64_t> value) {
      return value ? Json(*value / sim::factor_of(figure.unit)) : Json();
    };
    const auto bound = [&](std::int64_t value) { return figure.simulated ? number(value) : Json(); };
    figures.push_back({{"name", figure.name},
                       {"unit", figure.unit == sim::Unit::time ? "time_ns" : "count"},
                       {"real", number(figure.real)},
                       {"simulated", number(figure.simulated)},
                       {"least", bound(figure.least)},
                       {"most", bound(figure.most)}});
  }
  return {{"schema", "orrery.live/1"},
          {"interrupted", run.result.interrupted},
          {"real", run_report({&real, 1}).at("results").at(0)},
          {"processes", run.processes},
          {"events_followed", run.followed},
          {"kills", run.kills},
          {"pauses", run.pauses},
          {"lateness_ns", run.lateness.count()},
          {"simulated_runs", beside.runs},
          {"simulated_as_expected", beside.as_expected},
          {"figures", std::move(figures)},
          {"only_real", beside.only_real}};
}

void write_live(Console& console, const ShownRuns& real, const live::LiveRun& run, const live::Beside& beside) {
  write_result(console, real);
  if (console.verbosity < 0) return;
  console.out << fmt::format("  real run   {}, {}, {}; the proxy between the nodes ran at most {} behind schedule\n",
                             run.processes == 1 ? "1 process" : fmt::format("{} processes", run.processes),
                             counted(run.kills, "SIGKILL"), counted(run.pauses, "SIGSTOP"),
                             rough_time(static_cast<std::uint64_t>(run.lateness.count())))
              << fmt::format("  replayed   {} of real nodes, each with the same result in the simulator\n",
                             counted(run.followed, "event"));
  if (beside.runs > 0) console.out << '\n' << live::text_of(beside);
}

int live_command(Console& console, const LiveOptions& options) {
  std::vector<scenario::Scenario> scenarios = load_all(options.selection, console);
  for (scenario::Scenario& each : scenarios) each.plan = live::with_compared(live::live_plan(std::move(each.plan)));
  const sim::Plan& plan = the_one_run(scenarios, "live needs").plan;
  if (const std::string why = live::why_not_live(plan); !why.empty())
    throw BadInput(fmt::format("{}: cannot run outside the simulator: {}", label_of(plan), why));
  live::LiveFiles files(plan, options.selection.overrides, options.paths);
  const host::ScratchFolder folder(options.data);
  const InterruptWatch watch;
  if (console.verbosity >= 0)
    console.err << fmt::format("running {} outside the simulator; this takes {} of real time\n", label_of(plan),
                               print_duration(plan.duration))
                << std::flush;
  live::LiveRun run;
  try {
    run = live::run_live(plan, folder.path(), files.observers(), InterruptWatch::interrupted);
  } catch (const sim::TwinDiffers& differs) {
    throw Nondeterminism(differs.what());
  } catch (const host::Failure& failure) {
    throw BadInput(failure.what());
  }
  ScenarioRuns made(plan);
  made.report.wall_ns = static_cast<std::uint64_t>(run.result.simulated.count());
  made.add(plan, run.result);
  made.conclude();
  ShownRuns real(std::move(made));
  real.summary = files.summary(run.result);
  const live::Beside beside = live::beside(plan, run.result, simulated_runs(plan, options.seeds));
  if (options.json)
    console.out << live_report(real, run, beside).dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
  else
    write_live(console, real, run, beside);
  files.finish(run.result, console);
  if (InterruptWatch::interrupted()) return interrupted;
  return exit_status_of(real.tally);
}

}  // namespace

Action add_live(Program& program) {
  const auto options = std::make_shared<LiveOptions>();
  Arguments command =
      program.command("live", "run a scenario with real processes and disks, and compare it with simulated runs",
                      "  orrery live scenarios/raft/leader-crash.json --diagram live.svg\n"
                      "  orrery live scenarios/keyspace/chaos.json --set duration=10m");
  command.list("TARGET", options->selection.targets, "one scenario: FILE, FILE#variant or - for standard input");
  add_overrides(command, options->selection.overrides);
  command.option("--seeds N", options->seeds,
                 "how many simulated runs to compare with (default: 20; fewer if they are long)");
  command.option("--data DIR", options->data,
                 "keep the nodes' files in this directory (default: a temporary one in TMPDIR)");
  command.option("--trace FILE", options->paths.trace, "write the trace of the real run");
  command.option("--history FILE", options->paths.history,
                 "write the history of client operations, for `orrery check`");
  command.option("--diagram FILE", options->paths.diagram,
                 "draw the real run next to the simulated run with the same seed");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return live_command(console, *options); };
}

}  // namespace orrery::tools
