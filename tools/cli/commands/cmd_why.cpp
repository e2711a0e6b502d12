// orrery why: measures where a failure becomes likely, by rerunning from points of the run with new random
// choices.
#include <chrono>
#include <memory>
#include <optional>
#include <ostream>

#include <fmt/format.h>

#include "sim/plan/backend.hpp"
#include "sim/search/futures.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/strategy_words.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/engine/executor/decisive_event.hpp"
#include "tools/engine/executor/outlive.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/shrink/failing_seed.hpp"
#include "tools/engine/shrink/shrink.hpp"
#include "tools/render/diagrams/output/render.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/html/placed_figures.hpp"
#include "tools/report/diagrams/tracing.hpp"
#include "tools/report/results/report_json.hpp"
#include "tools/report/results/run_summary.hpp"
#include "tools/report/results/shrink_progress.hpp"
#include "tools/report/why/decision_words.hpp"
#include "tools/report/why/request_words.hpp"
#include "tools/report/why/why_page.hpp"

namespace orrery::tools {
namespace {

// Each rerun of unmodified binaries starts them again, and takes as long as the failing run.
constexpr std::uint32_t reruns_of_binaries = 5;
constexpr std::uint32_t points_of_binaries = 5;  // including the start and the failure

struct WhyOptions {
  Selection selection;
  StrategyWords strategy;
  std::string output;
  std::string shrink_time = "60s";
  std::optional<std::uint64_t> futures;
  std::optional<std::uint64_t> jobs;
  bool no_shrink = false;
  bool json = false;
};

/// The run to analyze: the minimized scenario, or the original run.
struct AnalyzedRun {
  scenario::Scenario scenario;
  std::uint64_t seed = 0;
  std::string text;  ///< of the minimized scenario; empty for the original run
};

/// Returns nothing if the run does not fail or cannot be minimized.
std::optional<AnalyzedRun> minimized_run(const scenario::Scenario& scenario, std::uint64_t seed,
                                         const sim::Strategy& strategy, const WhyOptions& options, Console& console) {
  ShrinkRequest request = request_for(scenario, seed, strategy);
  request.jobs = jobs_of(options.jobs);
  request.time_limit = positive_time("--shrink-time", options.shrink_time);
  request.interrupted = InterruptWatch::interrupted;
  ShrinkProgress progress(console);
  progress.watch(request, options.selection.overrides);
  const Shrunk shrunk = shrink(request);
  progress.clear();
  if (shrunk.outcome == Shrunk::Outcome::not_shrunk && console.verbosity >= 0)
    console.err << fmt::format("not minimized: {}\n", visible_lines(shrunk.why));
  if (shrunk.outcome != Shrunk::Outcome::shrunk) return std::nullopt;
  std::vector<scenario::Scenario> small =
      scenario::load_scenarios("small.json", shrunk.text, known_systems(console), extended_file);
  const std::uint64_t own_seed = small.front().plan.seed;
  return AnalyzedRun{std::move(small.front()), own_seed, shrunk.text};
}

/// Whether the file is already the output of the shrinker.
bool is_shrinker_output(const scenario::Scenario& scenario) {
  const scenario::JsonValue* origin = scenario.document.root.find("origin");
  return origin != nullptr && origin->find("actions") != nullptr;
}

void write_words(Console& console, const sim::Plan& plan, const sim::Decision& decision) {
  console.out << console.painted(Paint::bad, decision.claim.empty() ? "crash" : visible(decision.claim))
              << fmt::format(": {}\n{}\n\n", visible_lines(decision.evidence), sentence_of(plan, decision));
  console.out << fmt::format("fraction of reruns that fail, out of {} reruns from each {}\n", decision.futures,
                             plan.steps.empty() ? "point in time" : "step");
  for (const DecisionRow& row : rows_of(plan, decision)) {
    const std::string line = fmt::format("{:>3} %  {:<20} {:>8}  {}", row.percent,
                                         std::string((row.percent + 4) / 5, '#'), row.when, row.what);
    console.out << (row.decisive ? console.painted(Paint::bad, line) : line) << '\n';
  }
}

/// Unmodified binaries have few reruns and no steps, so the run's summary is more informative.
void write_story(Console& console, const sim::Plan& plan, std::uint64_t seed, const sim::Decision& decision) {
  RunSummary story(plan);
  story.finish(rerun_here(plan, spec_of(plan, seed), {decision.digest, decision.events}, &story));
  console.out << "\nwhat happened\n";
  for (const RunSummary::Line& line : story.lines())
    console.out << fmt::format("{:>10}  {}\n", diagrams::time_text(line.at.count()), visible(line.text));
}

void write_requests(Console& console, const diagrams::Recording& recording) {
  const ChosenRequests chosen = requests_behind_violation(recording);
  if (!chosen.lines.empty()) console.out << '\n' << visible(chosen.reason) << '\n';
  for (const ChosenRequests::Line& line : chosen.lines)
    console.out << fmt::format("{:>10}  {}\n", diagrams::time_text(line.sent), line.text);
}

void write_last_output(Console& console, const diagrams::Recording& recording) {
  const std::vector<NodeOutput> outputs = last_output(recording);
  if (!outputs.empty()) console.out << "\nlast lines of output\n";
  for (const NodeOutput& output : outputs)
    for (const std::string& line : output.lines) console.out << fmt::format("{:>10}  {}\n", output.node, line);
}

/// Adds what only unmodified binaries have to the JSON of their decision.
void add_requests_json(Json& report, const sim::Plan& plan, const sim::Decision& decision,
                       const diagrams::Recording& recording) {
  const std::vector<std::string> requests = requests_at_moments(recording, decision);
  for (std::size_t i = 0; i < requests.size(); ++i)
    if (!requests[i].empty()) report["moments"][i]["request"] = requests[i];
  report["said"] = sentence_of(plan, with_requests(decision, recording));
  report["requests"] = Json::array();
  for (const ChosenRequests::Line& line : requests_behind_violation(recording).lines)
    report["requests"].push_back({{"at_ns", line.sent}, {"text", line.text}});
  report["last_lines"] = Json::object();
  for (const NodeOutput& output : last_output(recording)) report["last_lines"][output.node] = output.lines;
}

int explain(Console& console, const WhyOptions& options, const scenario::Scenario& scenario,
            const sim::Strategy& strategy) {
  const InterruptWatch watch;
  const std::uint64_t seed = failing_seed(scenario, strategy);
  std::optional<AnalyzedRun> looked;
  if (!options.no_shrink && !scenario.plan.steps_only && !is_shrinker_output(scenario))
    looked = minimized_run(scenario, seed, strategy, options, console);
  if (!looked) looked = AnalyzedRun{scenario, seed, ""};
  const sim::Plan plan = scenario::plan_of(looked->scenario, looked->seed);
  sim::FutureLimits limits;
  limits.interrupted = InterruptWatch::interrupted;
  if (!sim::backend_of(*plan.system).can_fork) {
    limits.futures = reruns_of_binaries;
    if (!options.futures) limits.moments = points_of_binaries;
  }
  if (options.futures) limits.futures = static_cast<std::uint32_t>(*options.futures);
  const std::optional<sim::Decision> decision = find_decisive_event(plan, looked->seed, limits);
  const std::string target = label_of(scenario.plan);
  std::optional<diagrams::Recording> recording;
  if (decision && sim::backend_of(*plan.system).runs_binaries)
    recording = recorded_rerun(plan, spec_of(plan, looked->seed), {decision->digest, decision->events}).recording;
  if (options.json) {
    Json report{{"schema", "orrery.why/1"},
                {"build", build_name()},
                {"target", target},
                {"seed", seed},
                {"outcome", decision ? "explained" : "passed"},
                {"scenario", looked->text}};
    if (decision) report.update(decision_json(plan, *decision));
    if (recording) add_requests_json(report, plan, *decision, *recording);
    console.out << report.dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
  } else if (!decision) {
    console.out << fmt::format("seed {} does not fail: there is nothing to explain\n", seed);
  } else {
    write_words(console, plan, recording ? with_requests(*decision, *recording) : *decision);
    if (!sim::backend_of(*plan.system).can_fork) write_story(console, plan, looked->seed, *decision);
    if (recording) write_requests(console, *recording);
    if (recording) write_last_output(console, *recording);
  }
  if (!decision) return finding;
  if (!options.output.empty()) {
    const WhyWords words{target, looked->text, "small.json"};
    write_output(options.output, OutputKind::page,
                 why_page(looked->scenario, looked->seed, *decision, words, figures_within(options.output)));
    if (console.verbosity >= 0) console.err << "wrote " << options.output << '\n';
  }
  return as_expected;
}

int why_command(Console& console, const WhyOptions& options) {
  if (options.futures && (*options.futures < 10 || *options.futures > 10'000))
    throw BadInput(fmt::format("--futures {}: expected a number from 10 to 10000", *options.futures));
  const sim::Strategy strategy = strategy_of(options.strategy);
  const std::vector<scenario::Scenario> scenarios = load_all(options.selection, console);
  const scenario::Scenario& scenario = the_scenario(scenarios, "why needs");
  check_strategy(strategy, scenarios);
  if (options.no_shrink && strategy.kind != sim::StrategyKind::random)
    throw BadInput("--no-shrink needs --strategy random: runs of other strategies must be minimized first");
  check_output(options.output, OutputKind::page);
  return outlive(console, scenario.plan, [&](Console& own) { return explain(own, options, scenario, strategy); });
}

}  // namespace

Action add_why(Program& program) {
  const auto options = std::make_shared<WhyOptions>();
  Arguments command = program.command("why", "measure how often reruns fail from each point of a run",
                                      "  orrery why 'scenarios/raft/figure-8.json#by-count' -o why.html\n"
                                      "  orrery why scenarios/raft/chaos.json --mutant raft.commit_old_term");
  command.list("TARGET", options->selection.targets, "one scenario: FILE, FILE#variant or - for standard input");
  add_overrides(command, options->selection.overrides);
  add_run_strategy(command, options->strategy);
  command.option("-o,--output FILE", options->output, "write an HTML page with diagrams to this file");
  command.option("--futures N", options->futures,
                 "how many reruns to make from each point, with new random choices (default: 100; for "
                 "unmodified binaries 5, and at most 10)");
  command.flag("--no-shrink", options->no_shrink, "analyze the original run instead of minimizing it first");
  command.option("--shrink-time TIME", options->shrink_time, "the time limit for minimizing (default: 60s)");
  command.option("--jobs N", options->jobs, "the number of worker processes for minimizing (default: one per CPU)");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return why_command(console, *options); };
}

}  // namespace orrery::tools
