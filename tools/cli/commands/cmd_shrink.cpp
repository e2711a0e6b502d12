// orrery shrink: a run that fails in, a scenario file of a handful of steps out that fails in the same way.
#include <chrono>
#include <memory>
#include <optional>
#include <ostream>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/picks_file.hpp"
#include "tools/base/input/strategy_words.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/search/campaign/report.hpp"
#include "tools/search/replay/run_record.hpp"
#include "tools/search/reports/report_json.hpp"
#include "tools/search/reports/saved_steps.hpp"
#include "tools/search/shrink/failing_seed.hpp"
#include "tools/search/shrink/progress_line.hpp"
#include "tools/search/shrink/shrink.hpp"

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

/// `chaos-election_safety-1841.json`.
std::string default_output(const sim::Plan& plan, const Shrunk& shrunk, std::uint64_t seed) {
  std::string stem = plan.file.substr(plan.file.rfind('/') + 1);
  stem = stem == "-" ? "shrunk" : stem.substr(0, stem.rfind(".json"));
  if (!plan.variant.empty()) stem += "-" + plan.variant;
  const std::string name = campaign::file_stem_of(shrunk.claim);
  const std::string cause = shrunk.claim.empty() ? "crash" : name.substr(name.rfind('.') + 1);
  return fmt::format("{}-{}-{}.json", stem, cause, seed);
}

std::string what_fell(const Shrunk& shrunk) {
  if (!shrunk.claim.empty()) return visible(shrunk.claim) + " is violated";
  if (shrunk.crash == hang) return "the run hangs";
  return shrunk.crash.empty() ? "the run fails" : visible_lines(shrunk.crash);
}

/// What to do about it.
std::string more_time(const std::string& given) {
  return fmt::format("--time {} limits both CPU time and simulated events; raise it", given);
}

Json report_of(const Shrunk& shrunk, const std::string& file, std::uint64_t seed, std::uint64_t wall_ns) {
  static constexpr std::array<std::string_view, 3> outcomes{"shrunk", "passed", "not_shrunk"};
  Json json{{"schema", "orrery.shrink/1"},
            {"build", build_name()},
            {"seed", seed},
            {"shrunk_seed", shrunk.seed},
            {"outcome", outcomes[static_cast<std::size_t>(shrunk.outcome)]},
            {"claim", shrunk.claim},
            {"crash", shrunk.crash},
            {"why", shrunk.outcome == Shrunk::Outcome::shrunk ? "" : shrunk.why}};
  json["actions"] = {{"before", shrunk.before.actions}, {"after", shrunk.after.actions}};
  json["events"] = {{"before", shrunk.before.events}, {"after", shrunk.after.events}};
  json["nodes"] = shrunk.nodes;
  json["minimal"] = shrunk.minimal;
  json["timed_out"] = shrunk.timed_out;
  json["depends"] = shrunk.depends;
  json["without_mutants"] = shrunk.without_mutants;
  json["fewer_faults"] = shrunk.fewer_faults;
  json["changed_options"] = shrunk.changed_options;
  json["tries"] = shrunk.tries;
  json["file"] = file;
  json["reproduce"] = file.empty() ? "" : program_name() + " run " + shell_word(file);
  json["timing"] = {{"wall_ns", wall_ns}};
  return json;
}

void write_words(Console& console, const Shrunk& shrunk, const std::string& file, std::uint64_t seed,
                 const std::string& time, std::uint64_t wall_ns) {
  if (shrunk.outcome == Shrunk::Outcome::passed) {
    console.out << fmt::format("seed {} does not fail: {}\n", seed, shrunk.why);
  } else if (shrunk.outcome == Shrunk::Outcome::not_shrunk) {
    console.out << fmt::format("seed {}: {}, but the run could not be minimized: {}\n", seed, what_fell(shrunk),
                               visible_lines(shrunk.why));
    if (shrunk.why == too_short) console.out << more_time(time) << '\n';
  } else {
    console.out << fmt::format("{} with seed {}\n", what_fell(shrunk), seed);
    if (shrunk.seed != seed)
      console.out << fmt::format("seed {} fails in the same way but sooner, so its run was minimized instead\n",
                                 shrunk.seed);
    console.out << fmt::format("before: {}, {}\n", counted(shrunk.before.actions, "action"),
                               counted(shrunk.before.events, "event"));
    const bool was_interrupted = InterruptWatch::interrupted();
    const char* const state = was_interrupted    ? "; interrupted"
                              : !shrunk.minimal  ? "; the budget ran out before it was minimal"
                              : shrunk.has_steps ? "; no further step can be removed"
                                                 : "";
    console.out << fmt::format("after:  {}, {}{}\n", size_after(shrunk, ", "), counted(shrunk.nodes, "node"), state);
    for (const std::string& line : saved_key_events(shrunk.text)) console.out << fmt::format("  {}\n", line);
    if (shrunk.timed_out && !was_interrupted)
      console.out << "the time limit cut the work short, so another machine may give another file\n";
    if ((!shrunk.minimal || shrunk.timed_out) && !was_interrupted) console.out << more_time(time) << '\n';
    if (!shrunk.depends.empty()) console.out << fmt::format("depends on {}\n", shrunk.depends);
    for (const std::string& change : shrunk.changed_options)
      console.out << fmt::format("changed option {}\n", visible(change));
    if (!shrunk.fewer_faults.empty()) console.out << visible_lines(shrunk.fewer_faults) << '\n';
    if (!shrunk.without_mutants.empty())
      console.out << fmt::format(
          "the minimized run also fails with its seeded bugs (mutants) turned off, so it may show a different bug: "
          "{}\n",
          shrunk.without_mutants);
    console.out << fmt::format("{} in {}\nwrote {}\n", counted(shrunk.tries, "attempt"), rough_time(wall_ns), file);
    console.out << fmt::format("{} run {}\n", program_name(), shell_word(file));
  }
}

int shrink_command(Console& console, const ShrinkOptions& options) {
  const auto limit = positive_time("--time", options.time);
  const sim::Strategy strategy = strategy_of(options.strategy);
  const std::vector<scenario::Scenario> scenarios = load_all(options.selection, console);
  const scenario::Scenario& scenario = the_scenario(scenarios, "shrink needs");
  const auto begin = std::chrono::steady_clock::now();
  check_strategy(strategy, scenarios);
  if (!options.picks_file.empty() && strategy.kind != sim::StrategyKind::random)
    throw BadInput("--picks FILE replays one specific run, so it cannot be used with --strategy");
  std::optional<sim::FaultPicks> picks;
  if (!options.picks_file.empty()) picks = read_picks(options.picks_file, text_of(options.picks_file, console));
  const std::uint64_t seed = picks ? picks->seed : failing_seed(scenario, strategy);
  ShrinkRequest request = request_for(scenario, seed, strategy);
  request.picks = std::move(picks);
  request.jobs = jobs_of(options.jobs);
  request.time_limit = limit;
  request.picks_file = options.picks_file;
  ShrinkProgress progress(console);
  progress.watch(request, options.selection.overrides);
  const InterruptWatch watch;
  request.interrupted = InterruptWatch::interrupted;
  const Shrunk shrunk = shrink(request);
  progress.clear();
  const auto took = std::chrono::steady_clock::now() - begin;
  const auto wall_ns = static_cast<std::uint64_t>(std::chrono::nanoseconds(took).count());
  std::string path;
  if (shrunk.outcome == Shrunk::Outcome::shrunk) {
    path = options.output.empty() ? default_output(scenario.plan, shrunk, seed) : options.output;
    request.source.overrides = options.selection.overrides;
    save_failure(path, shrunk.text, scenario, original_of(scenario, request, {}));
  }
  if (options.json)
    console.out << report_of(shrunk, path, seed, wall_ns).dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
  else
    write_words(console, shrunk, path, seed, options.time, wall_ns);
  if (InterruptWatch::interrupted()) return interrupted;
  return shrunk.outcome == Shrunk::Outcome::shrunk ? as_expected : finding;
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
