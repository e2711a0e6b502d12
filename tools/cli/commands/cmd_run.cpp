// orrery run: runs scenarios and reports the results. The summary, trace, history, log and diagram are recorded in the
// same run that is checked.
#include <algorithm>
#include <csignal>
#include <cstdint>
#include <ctime>
#include <deque>
#include <memory>
#include <optional>
#include <ostream>
#include <utility>

#include <fmt/format.h>

#include "sim/plan/backend.hpp"
#include "sim/run/run.hpp"
#include "sim/search/strategy.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/progress.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/host.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/strategy_words.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/cli/commands/debug_options.hpp"
#include "tools/engine/executor/crash_stack.hpp"
#include "tools/engine/executor/executor.hpp"
#include "tools/engine/replay/replay_note.hpp"
#include "tools/engine/replay/run_record.hpp"
#include "tools/report/results/junit.hpp"
#include "tools/report/results/measurement_csv.hpp"
#include "tools/report/results/report_text.hpp"
#include "tools/report/results/summary_output.hpp"
#include "tools/report/runs/run_files.hpp"
#include "tools/report/runs/show_entries.hpp"

namespace orrery::tools {
namespace {

struct RunOptions {
  Selection selection;
  RunFiles::Paths files;
  RunAids aids;
  std::string until;
  std::optional<std::uint64_t> events;  ///< a run with more events counts as a hang
  std::optional<std::uint64_t> runs;    ///< the maximum per scenario
  StrategyWords strategy;
  std::string picks_file;
  std::optional<sim::FaultPicks> picks;  ///< loaded from picks_file
  std::string junit;
  std::string csv;
  std::string run_time;                  ///< more CPU time counts as a hang
  std::optional<std::uint64_t> stop_at;  ///< the event at which to stop for a debugger
  bool in_process = false;
  bool json = false;
  bool verify = false;
  bool stop_at_first = false;
};

sim::RunLimits limits_of(const RunOptions& options) {
  sim::RunLimits limits = limits_until(options.until);
  limits.events = options.events.value_or(limits.events);
  limits.interrupted = InterruptWatch::interrupted;
  return limits;
}

/// The limits for the child process that makes the runs. Its stderr is forwarded to the console.
ProcessLimits process_limits(const RunOptions& options, Console& console) {
  ProcessLimits limits;
  limits.interrupted = InterruptWatch::interrupted;
  limits.in_process = options.in_process || options.stop_at || is_under_debugger();
  limits.shows_stack = true;
  if (!options.run_time.empty()) limits.time = positive_time("--run-time", options.run_time);
  limits.on_output = [&console](std::string_view text) { console.err << text << std::flush; };
  return limits;
}

RunSpec spec_from(const RunOptions& options, const sim::Plan& plan) {
  RunSpec spec = spec_of(plan, options.selection.overrides);
  spec.strategy = strategy_of(options.strategy);
  spec.picks = options.picks;
  spec.picks_file = options.picks_file;
  spec.limits = limits_of(options);
  return spec;
}

/// Raises SIGTRAP at the start of an event, just before the code under test receives it.
class StopAt final : public Output, private sim::Observer {
 public:
  explicit StopAt(std::uint64_t event) : event_(event) {}
  [[nodiscard]] sim::Observer& start(const sim::Plan&, Sender) override { return *this; }
  void receive(std::string_view) override {}

 private:
  void on_event(const sim::World& world, const sim::Event&) override {
    if (world.events() == event_) std::raise(SIGTRAP);
  }

  std::uint64_t event_;
};

std::uint64_t count_runs(const std::vector<scenario::Scenario>& scenarios) {
  std::uint64_t runs = 0;
  for (const scenario::Scenario& each : scenarios) runs += each.plan.runs;
  return runs;
}

/// Whether the run is the same with the correct code.
bool are_mutants_idle(sim::Plan plan, RunSpec spec, const sim::RunResult& result) {
  plan.system_setup.switch_mutants_off();
  if (!spec.limits.until_event) spec.limits.until_event = result.events + 1;  // a longer run is another run
  const Executor executor({.interrupted = InterruptWatch::interrupted, .captures_stdout = true});
  return executor.run(plan, spec).result.digest == result.digest;
}

/// Runs the scenarios, and prints the results of each file as soon as it has them.
class ScenarioRunner {
 public:
  /// `aids` observe the first run of each scenario.
  ScenarioRunner(Console& console, const RunOptions& options, const std::vector<scenario::Scenario>& scenarios,
                 RunFiles& files, const std::vector<std::unique_ptr<Output>>& aids)
      : console_(console), options_(options), files_(files), progress_(console, count_runs(scenarios)) {
    const bool is_one_file = scenarios.front().plan.file == scenarios.back().plan.file;
    const bool prints_summaries = !options.json && is_one_file && console.verbosity >= 0;
    for (const scenario::Scenario& each : scenarios) {
      Outputs outputs = files.outputs_for(each);
      Observations& own = observations_.emplace_back();
      if (each.plan.runs == 1 && prints_summaries && (scenarios.size() == 1 || each.plan.sweep.empty()))
        outputs.push_back(&own.summary.emplace(entries_of(each)));
      if (each.plan.runs == 1 && options.until.empty()) own.origin = read_origin(each);
      if (!own.origin.digest.empty()) outputs.push_back(&own.record);
      for (const std::unique_ptr<Output>& aid : aids) outputs.push_back(aid.get());
      batches_.push_back({&each, spec_from(options, each.plan), std::move(outputs)});
    }
  }

  /// After an interrupt or with -x, there may be fewer results than scenarios.
  std::vector<ShownRuns> run() && {
    results_.reserve(batches_.size());
    run_scenarios({batches_,
                   process_limits(options_, console_),
                   {options_.verify, options_.stop_at_first},
                   [this](const sim::Plan& plan) { progress_.advance(plan.name); }},
                  [this](ScenarioRuns made) { return add(std::move(made)); });
    write_new_results();
    return std::move(results_);
  }

 private:
  /// What the report needs to know about a scenario's only run, besides its result.
  struct Observations {
    std::optional<SummaryOutput> summary;
    SavedOrigin origin;
    RunRecord record{RunRecord::Inputs::skipped};
  };

  /// Returns whether to run the next scenario.
  bool add(ScenarioRuns made) {
    const Batch& batch = batches_[results_.size()];
    const Observations& observed = observations_[results_.size()];
    files_.add(*batch.scenario, batch.first, made.runs);
    ShownRuns& shown = results_.emplace_back(std::move(made));
    shown.verified = options_.verify;
    RunSpec replay = batch.first;
    const std::optional<std::uint64_t> seed = shown.seed_to_replay();
    replay.seed = seed.value_or(replay.seed);
    shown.reproduce =
        reproduction_command(replay, seed ? std::nullopt : std::optional(static_cast<std::uint32_t>(shown.tally.runs)));
    progress_.clear();
    if (observed.summary) add_summary(*observed.summary, batch.first, shown);
    report_replay(observed, shown);
    if (results_.size() < batches_.size() && batches_[results_.size()].scenario->plan.file != shown.plan->file)
      write_new_results();
    console_.out.flush();
    return !InterruptWatch::interrupted() && !(options_.stop_at_first && exit_status_of(shown.tally) != as_expected);
  }

  /// Also adds the command that draws the run.
  void add_summary(const SummaryOutput& summary, const RunSpec& spec, ShownRuns& shown) const {
    const sim::Plan& plan = *shown.plan;
    shown.summary = summary.lines();
    if (!is_short(shown.first())) return;
    shown.idle_mutants = !plan.mutants.empty() && !shown.has_lost_run &&
                         sim::backend_of(*plan.system).reruns_are_cheap() &&
                         are_mutants_idle(plan, spec, shown.first());
    if (!options_.files.diagram.empty()) return;
    const std::string command = shown.reproduce.substr(shown.reproduce.find(' '));
    shown.draw = fmt::format("{}{} --diagram run.svg", shell_word(console_.program), command);
  }

  /// Compares the run of a saved failure with the one that was saved.
  void report_replay(const Observations& observed, ShownRuns& shown) {
    const SavedOrigin& origin = observed.origin;
    const bool has_stopped_failing = shown.outcome() == sim::RunOutcome::pass && !replay_fails(origin, shown.first()) &&
                                     !origin.build.empty() && !is_pack(shown.plan->file);
    if (origin.digest.empty() && !has_stopped_failing) return;
    write_new_results();
    const ReplayNote note = compare_replay(origin, shown.first(), observed.record.checkpoints());
    shown.replay = note.json();
    if (!options_.json && (console_.verbosity >= 0 || note.kind == ReplayNote::Kind::passes))
      console_.out << note.text(shown.plan->file, options_.selection.overrides.set);
  }

  void write_new_results() {
    if (!options_.json) write_results(console_, std::span(results_).subspan(std::exchange(written_, results_.size())));
  }

  Console& console_;
  const RunOptions& options_;
  RunFiles& files_;
  Progress progress_;
  std::deque<Observations> observations_;  // one for each batch, whose outputs point into it
  std::vector<Batch> batches_;
  std::vector<ShownRuns> results_;
  std::size_t written_ = 0;
};

std::string junit_of(const std::vector<ShownRuns>& results, const campaign::Report& skipped, const std::string& when) {
  std::vector<campaign::Report> reports{skipped};
  for (const ShownRuns& each : results) reports.emplace_back(each.report).interrupted = InterruptWatch::interrupted();
  return campaign::junit_of("run", reports, when);
}

int run_command(Console& console, RunOptions options) {
  static_cast<void>(limits_of(options));
  if (options.events == 0U) throw BadInput("--events 0: expected at least 1");
  static_cast<void>(process_limits(options, console));
  options.picks = load_picks(console, options.picks_file, options.strategy, options.selection.overrides);
  std::vector<PassedOver> skipped_files;
  std::vector<scenario::Scenario> loaded = load_all(options.selection, console, &skipped_files);
  campaign::Report skipped;
  for (const PassedOver& each : skipped_files) {
    skipped.scenarios.emplace_back().file = each.file;
    skipped.scenarios.back().skipped = each.why;
  }
  if (options.runs == 0U) throw BadInput("--runs 0: expected at least 1");
  for (scenario::Scenario& each : loaded)
    if (options.runs && each.plan.runs > *options.runs) each.plan.limit_runs(static_cast<std::uint32_t>(*options.runs));
  const std::vector<scenario::Scenario> scenarios = std::move(loaded);
  check_strategy(strategy_of(options.strategy), scenarios);
  if (options.picks) static_cast<void>(the_one_run(scenarios, "--picks needs"));
  if (options.stop_at) static_cast<void>(the_one_run(scenarios, "--stop-at needs"));
  RunFiles files(options.files, scenarios, options.selection.overrides, console);
  auto aids = outputs_of(options.aids, scenarios, options.verify || files.may_repeat_runs(), options.json);
  if (options.stop_at) aids.push_back(std::make_unique<StopAt>(*options.stop_at));
  const InterruptWatch watch;
  check_output(options.junit, OutputKind::junit);
  check_csv_path(options.csv);
  const std::string when = campaign::time_text(std::time(nullptr));
  const std::vector<ShownRuns> results = ScenarioRunner(console, options, scenarios, files, aids).run();
  if (!options.junit.empty()) write_output(options.junit, OutputKind::junit, junit_of(results, skipped, when));
  if (!options.csv.empty()) write_output(options.csv, OutputKind::csv, csv_of(rows_of(results)));
  const bool cut_short = InterruptWatch::interrupted();
  if (!cut_short) files.finish(results.size() == scenarios.size(), console);
  if (options.json)
    console.out << run_report(results, cut_short, skipped).dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
  else
    write_summary(console, results, skipped);
  if (cut_short) {
    std::uint64_t done = 0;
    for (const ShownRuns& each : results) done += each.tally.runs;
    console.err << fmt::format("interrupted: {} of {} done\n", grouped(done), counted(count_runs(scenarios), "run"));
    return interrupted;
  }
  return exit_status_of(results, skipped);
}

}  // namespace

Action add_run(Program& program) {
  const auto options = std::make_shared<RunOptions>();
  Arguments command = program.command("run", "run scenarios, checking invariants after every event",
                                      "  orrery run scenarios/raft --json\n"
                                      "  orrery run scenarios/raft/leader-crash.json --seed 7 --diagram crash.svg");
  command.list("TARGET", options->selection.targets, "FILE, DIR, FILE#variant or - for standard input");
  add_overrides(command, options->selection.overrides);
  command.option("--runs N", options->runs, "run each scenario at most N times, even if it asks for more runs");
  command.option("--until EVENT|TIME", options->until, "stop at this event number, or at a time such as 1.5s");
  command.option("--events N", options->events, "report a hang after this many events (default: 100000000)");
  command.option("--run-time TIME", options->run_time, "report a hang after this much CPU time (default: no limit)");
  add_run_strategy(command, options->strategy);
  command.option("--picks FILE", options->picks_file, "replay a fault schedule that `fuzz --strategy guided` saved");
  command.option("-k WORDS", options->selection.keyword,
                 "select scenarios whose FILE#variant, sweep or name contains this text");
  command.flag("-x", options->stop_at_first, "stop at the first result that has not passed");
  command.option("--log FILE", options->files.log,
                 "write the output of unmodified binaries, interleaved with the faults (one run only)");
  command.option("--trace FILE", options->files.trace, "write a trace as JSON lines (one run only)");
  command.option("--pcap FILE", options->files.pcap,
                 "write the packets of unmodified binaries, for Wireshark (one run only)");
  command.option("--diagram FILE", options->files.diagram,
                 "draw a single run, or all runs of a sweep: .svg, .png, .pdf or .dot");
  command.option("--junit FILE", options->junit, "write the results as JUnit XML, for CI systems");
  command.option("--csv FILE", options->csv, std::string(csv_help));
  command.option("--history FILE", options->files.history,
                 "write the history of client operations, for `orrery check`");
  add_run_aids(command, options->aids);
  command.flag("--verify-determinism", options->verify, "run everything twice and compare the runs");
  command.flag("--in-process", options->in_process,
               "run in this process instead of a child process, for debuggers and core dumps");
  command.option(
      "--stop-at EVENT", options->stop_at,
      "stop in the attached debugger (SIGTRAP) at the start of the event with this number; implies --in-process");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return run_command(console, *options); };
}

}  // namespace orrery::tools
