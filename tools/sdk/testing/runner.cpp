// A report describes a failure by running its saved file once more, so the steps, the file and the diagram agree.
#include "tools/sdk/testing/runner.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/nondeterminism.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/doubts.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_value.hpp"
#include "sim/world/event_text.hpp"
#include "tools/base/console/arguments.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/host.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/executor/crash_stack.hpp"
#include "tools/engine/executor/executor.hpp"
#include "tools/engine/executor/outputs.hpp"
#include "tools/engine/executor/process_pair.hpp"
#include "tools/engine/executor/start_world.hpp"
#include "tools/engine/explore/search_verdict.hpp"
#include "tools/engine/fuzz/branch_seeds.hpp"
#include "tools/engine/fuzz/earlier.hpp"
#include "tools/engine/fuzz/minimize.hpp"
#include "tools/engine/fuzz/regressions.hpp"
#include "tools/engine/shrink/branched_seed.hpp"
#include "tools/report/diagrams/picture_runs.hpp"
#include "tools/report/explore/explore_report.hpp"
#include "tools/report/fuzz/campaign_files.hpp"
#include "tools/report/results/recheck_report.hpp"
#include "tools/sdk/testing/event_list.hpp"
#include "tools/sdk/testing/interposition.hpp"
#include "tools/sdk/testing/test_obligations.hpp"
#include "tools/sdk/testing/test_report.hpp"

namespace orrery::tools {
namespace {

/// A branching search costs about as much as 100 seeds.
constexpr std::uint64_t seeds_per_branching = 25;

/// Ends a message storm early.
std::uint64_t events_max(Duration duration) {
  constexpr std::uint64_t per_second = 200'000;
  return per_second * static_cast<std::uint64_t>(1 + duration / std::chrono::seconds(1));
}

std::string environment_or(const char* name, const char* otherwise) {
  const char* const value = std::getenv(name);
  return value == nullptr || *value == '\0' ? otherwise : value;
}

std::optional<std::uint64_t> seed_from_environment() {
  const std::string text = environment_or("ORRERY_SEED", "");
  const std::optional<std::uint64_t> seed = sim::number_in<std::uint64_t>(text);
  if (!seed && !text.empty())
    throw BadInput(fmt::format("ORRERY_SEED: expected a number, found \"{}\"", visible(text)));
  return seed;
}

/// For a file that the model checker saved: limits that include its run, with room for a few more messages and syncs.
std::optional<ExploreLimits> limits_that_found(const std::string& file) {
  const trace::Json saved = scenario::guarded_json(read_file(file).value_or(""));
  const trace::Json::json_pointer strategy("/origin/strategy");
  if (!saved.contains(strategy) || saved[strategy] != "explore") return std::nullopt;
  const trace::Json steps = saved.value("steps", trace::Json::array());
  const auto count = [&](const char* verb) {
    return static_cast<int>(std::ranges::count_if(steps, [&](const trace::Json& step) { return step.contains(verb); }));
  };
  return ExploreLimits{count("crash"), static_cast<int>(steps.size() * 3 / 2), count("duplicate"), count("fire")};
}

ModelCheckRequest search_request(const scenario::Scenario& scenario, const ExploreLimits& limits) {
  constexpr int budget_max = 255;
  ModelCheckRequest request{scenario};
  for (const auto& [key, value] :
       {std::pair("crashes", limits.crashes), {"duplicates", limits.duplicates}, {"timers", limits.timers}}) {
    if (value < 0 || value > budget_max)
      throw BadInput(fmt::format("ExploreLimits::{}: expected 0 to {}, found {}", key, budget_max, value));
    request.start.budget[key] = value;
  }
  if (limits.depth.value_or(0) < 0) throw BadInput("ExploreLimits::depth: expected 0 or more events");
  if (limits.wall_time.count() <= 0) throw BadInput("ExploreLimits::wall_time: expected a positive time");
  if (limits.depth) request.limits.depth = static_cast<std::uint32_t>(*limits.depth);
  request.start_at(written_start(scenario));
  return request;
}

/// For loading and drawing, whose notes nobody would read.
struct SilentConsole {
  explicit SilentConsole(const System& system) : console{nothing, nothing, nothing, {&system}} {}

  std::stringstream nothing;
  Console console;
};

/// Ctrl-C was meant for the whole program.
void exit_if(bool was_interrupted) {
  if (was_interrupted) std::exit(interrupted);
}

void require_a_property(const Stances& stances, Tally& tally) {
  if (tally.claims.empty() && stance_on(sim::doubts::no_checks, stances) == Stance::open)
    tally.add_overall({"properties",
                       0,
                       ObligationLevel::wanted,
                       {std::string(sim::doubts::no_checks.name), DoubtKind::no_evidence, "the test has no property",
                        "add one with always()"},
                       true});
}

}  // namespace

TestRunner::TestRunner(const detail::TestDefinition& test)
    : test_(test),
      system_(detail::system_of(test, was_abandoned_)),
      directory_(std::filesystem::path(environment_or("ORRERY_OUT", "orrery-out")) / test.id),
      recorded_(directory_),
      scenario_(directory_ / "scenario.json") {
  detail::require_interposition();
  const std::string text = detail::scenario_of(test);
  begin_command_outputs();
  create_output_directory(directory_);
  const std::string earlier = read_file(scenario_).value_or("");
  // Earlier versions kept no record of their files, but their scenario identifies the directory.
  if (!recorded_.lists(scenario_) && earlier.contains(fmt::format(R"("kind": "{}")", test.id)))
    for (const char* name : {"scenario.json", "steps.txt"}) recorded_.adopt(directory_ / name);
  if (earlier != text) write_output(scenario_, OutputKind::unmarked, text);
  unsimulated_calls_ = std::make_unique<detail::UnsimulatedCalls>(plan_in(scenario_).system_setup.stances);
  for (const detail::FrameworkListener& each : detail::framework_listeners())
    if (each.start != nullptr) listeners_.push_back(each.start());
}

scenario::Scenario TestRunner::scenario_in(const std::string& file) const {
  return scenario::load_scenarios(file, read_file(file).value_or(""), std::array{&system_}, extended_file).at(0);
}

sim::Plan TestRunner::plan_in(const std::string& file, std::optional<std::uint64_t> seed) const {
  const scenario::Scenario loaded = scenario_in(file);
  sim::Plan plan = seed ? scenario::plan_of(loaded, *seed) : loaded.plan;
  plan.seed = seed.value_or(plan.seed);
  return plan;
}

Report TestRunner::replay(const sim::Plan& plan, const std::string& origin, bool in_process,
                          sim::RunOutcome* outcome) const {
  constexpr std::size_t printed_max = 6'000;
  RecentRecords recent;
  RecordOutput records([&](trace::TraceRecord record) { recent.add(std::move(record)); },
                       {.detail = trace::Detail::causes});
  std::string printed;
  const auto keep = [&](std::string_view text) {
    printed += text;
    if (printed.size() > printed_max) printed.erase(0, printed.size() - printed_max);
  };
  RunSpec spec = spec_of(plan);
  spec.limits.events = events_max(plan_in(scenario_).duration);
  const Executor executor({.time = run_time_max,
                           .captures_stdout = true,
                           .in_process = in_process,
                           .allows_slow_runs = true,
                           .on_output = keep,
                           .shows_stack = true});
  const sim::RunResult result = executor.run(plan, spec, {&records}).result;
  if (outcome != nullptr) *outcome = result.outcome;
  Report report = report_of_run(test_, plan, result, origin);
  report.text += steps_section(EventList(plan, recent), directory_ / "steps.txt");
  if (!printed.empty()) report.text += "output:\n" + indented_lines(printed);
  return report;
}

void TestRunner::draw(const std::string& file, std::optional<std::uint64_t> seed, const std::string& diagram) const {
  SilentConsole silent(system_);
  const Overrides overrides{.set = {}, .sweep = {}, .mutants = {}, .faults = {}, .seed = seed};
  draw_default(diagram, load_target({file, {}}, overrides, silent.console), overrides, silent.console);
}

Report TestRunner::run(std::uint64_t seed) const {
  const std::optional<std::uint64_t> forced = seed_from_environment();
  seed = forced.value_or(seed);
  const bool in_process = forced || is_under_debugger();
  sim::RunOutcome outcome{};
  Report report = replay(plan_in(scenario_, seed), fmt::format("seed {}", seed), in_process, &outcome);
  if (report.passed) return branch(seed, in_process).value_or(report);
  report.seed = seed;
  if (outcome == sim::RunOutcome::hang) return with_paths(std::move(report));  // its diagram would take as long again
  try {
    const std::string diagram = directory_ / fmt::format("seed-{}.svg", seed);
    draw(scenario_, seed, diagram);
    report.diagram = diagram;
  } catch (const BadInput& error) {
    report.text += fmt::format("no diagram: {}\n", error.what());
  }
  return with_paths(std::move(report));
}

std::optional<Report> TestRunner::branch(std::uint64_t seed, bool in_process) const {
  const scenario::Scenario scenario = scenario_in(scenario_);
  if (seed % seeds_per_branching != 0 || !can_branch(scenario)) return std::nullopt;
  const BranchedSeed found = branch_from_seed(scenario, seed);
  if (found.evidence.empty()) return std::nullopt;
  const std::string file = directory_ / fmt::format("seed-{}.json", seed);
  if (read_file(file) != found.file) {
    recorded_.move_aside(file);
    write_output(file, OutputKind::unmarked, found.file);
  }
  Report report = replay(plan_in(file), fmt::format("seed {}, branching search", seed), in_process);
  if (report.verdict != Report::Verdict::violated)
    throw Nondeterminism("its steps do not repeat this failure: " + found.evidence);
  report.seed = seed;
  report.text += fmt::format("steps:   {}\n", file);
  return with_paths(std::move(report));
}

Report TestRunner::fuzz(const FuzzLimits& limits) const {
  if (seed_from_environment()) return run(limits.first_seed);
  // Another test with this name may have other code, so its campaign must not be resumed.
  CampaignDirectory(directory_).check();
  remove_outputs(directory_, {campaign::journal_name, campaign::report_name});
  CampaignFiles files(directory_);
  const campaign::Report campaign = tools::fuzz(fuzz_request(limits), files);
  exit_if(campaign.interrupted);
  if (!campaign.groups.empty()) return failure_in(campaign.groups.begin()->second);
  if (is_under_debugger()) static_cast<void>(run(limits.first_seed));  // for its breakpoints
  Tally tally = campaign::tallies_of(campaign).at(0);
  require_a_property(plan_in(scenario_).system_setup.stances, tally);
  Report report = report_of_tally(
      test_, tally, fmt::format("{}, {}", counted(campaign.seeds_run(), "seed"), counted(campaign.events(), "event")));
  if (!report.passed) report.text += end_of_run(limits.first_seed);
  return with_paths(std::move(report));
}

FuzzRequest TestRunner::fuzz_request(const FuzzLimits& limits) const {
  FuzzRequest request{.scenarios = {scenario_in(scenario_)},
                      .selection = {{scenario_}, {}, {}},
                      .seeds = campaign::Seeds::parse(std::to_string(limits.seeds), limits.first_seed),
                      .runs_baseline = false,
                      .directory = CampaignDirectory(directory_)};
  request.limits.workers = campaign::seed_workers(jobs_of({}), run_time_max);
  request.limits.seed.events = events_max(request.scenarios.front().plan.duration);
  request.limits.failures = 1;
  if (const std::string time = environment_or("ORRERY_FUZZ_TIME", ""); !time.empty())
    request.limits.time = positive_time("ORRERY_FUZZ_TIME", time);
  if (limits.shrink_time.count() > 0) request.shrink_time = limits.shrink_time;
  if (can_branch(request.scenarios.front())) branch_from_seeds(seeds_per_branching, request.scenarios, request.limits);
  return request;
}

Report TestRunner::failure_in(const campaign::Group& group) const {
  const campaign::Reproduction& saved = group.reproduction;
  const std::string file = directory_ / saved.file;
  const bool repeats = group.failure.claim != campaign::nondeterminism;
  Report report;
  if (repeats)
    report = replay(plan_in(file), fmt::format("seed {}{}", group.seed, saved.shrunk ? ", minimized" : ""),
                    is_under_debugger());
  if (report.verdict != Report::Verdict::violated)  // or it exceeded a limit that only a campaign has
    report = report_of_failure(
        test_, fmt::format("{} (seed {})", repeats ? "the run fails" : "the code is not deterministic", group.seed),
        group.failure.evidence);
  report.seed = group.seed;
  if (!repeats) return report;
  report.file = file;
  if (!saved.diagram.empty()) report.diagram = directory_ / saved.diagram;
  return with_paths(std::move(report));
}

std::string TestRunner::end_of_run(std::uint64_t seed) const {
  const sim::Plan plan = plan_in(scenario_, seed);
  std::string text = fmt::format("at the end of seed {}:\n", seed);
  const auto work = [&](Channel& parent) {
    sim::World world = start_world(plan, seed);
    world.run_until(plan.duration);
    parent.send('t', detail::nodes_text(world, test_.topology, true));
  };
  supervise(work, [&](char, std::string_view nodes) { text += indented_lines(nodes); },
            {.time = run_time_max, .captures_stdout = true, .allows_slow_runs = true});
  return text;
}

Report TestRunner::explore(const ExploreLimits& limits, const std::vector<detail::Property>& owed) const {
  const auto is_reachability = [](const detail::Property& each) { return each.kind == ClaimKind::sometimes; };
  if (std::ranges::all_of(test_.properties, is_reachability) && test_.specifications.empty() &&
      std::ranges::all_of(test_.built_in, [&](const auto& group) { return group->checkers(test_.topology).empty(); }))
    throw BadInput(
        "explore() needs always(), eventually(), linearizable() or conforms_to(), and this test has none of them");
  for (const detail::Property& property : test_.properties)
    for (const std::shared_ptr<bool>& flag : property.was_called) *flag = false;
  const scenario::Scenario scenario = scenario_in(scenario_);
  ModelCheckRequest request = search_request(scenario, limits);
  const std::filesystem::path file = free_failure_path(directory_ / "counterexample.json");  // recheck() may read it
  request.file = file;
  check_output_directory(directory_, files_of_saved_failure(file.filename()));
  const auto search = [&](explore::Order order, int percent_of_time) {
    request.limits.order = order;
    request.limits.time = std::chrono::milliseconds(limits.wall_time) * percent_of_time / 100;
    ModelCheck result = model_check(request);
    exit_if(result.end == Exploration::End::interrupted);
    return result;
  };
  ModelCheck result;
  try {
    result = search(explore::Order::breadth, 80);
  } catch (const std::runtime_error&) {  // a failure at boot leaves nothing to search, but any run shows it
    if (Report first = run(1); first.verdict == Report::Verdict::violated) return first;
    // If the code does not repeat, this throws an error that says where.
    RunSpec spec = spec_of(scenario.plan);
    spec.limits.events = events_max(scenario.plan.duration);
    Executor({.time = run_time_max, .captures_stdout = true})
        .run_all(scenario, spec, {.verify = true}, [](const Execution&) {});
    throw;
  }
  // There is no proof in time, but random walks may still find a deep bug.
  if (result.end == Exploration::End::time)
    if (ModelCheck walked = search(explore::Order::walks, 20); walked.found) result = std::move(walked);
  const std::uint64_t states = result.counts.states;
  const std::string origin = states == 0 ? "model checking" : "model checking, " + counted(states, "state");
  Report report = result.found ? counterexample(result, origin) : without_counterexample(result, limits, owed, origin);
  report.states = states;
  return with_paths(std::move(report));
}

Report TestRunner::counterexample(const ModelCheck& result, const std::string& origin) const {
  const std::string& file = result.file;
  const bool hangs = result.found.value().claim == hang;
  bool is_minimized = false;
  if (!result.is_shortest && !hangs) {
    const scenario::Scenario found = scenario_in(file);
    const Minimized minimized =
        minimize({.scenario = found, .jobs = jobs_of({}), .time = std::chrono::seconds(20), .file = file});
    exit_if(minimized.was_interrupted);
    is_minimized = !minimized.file.empty();
  }
  if (is_minimized) {
    trace::Json saved = scenario::parse_json(read_file(file).value());
    saved["origin"]["strategy"] = "explore";  // see limits_that_found()
    write_output(file, OutputKind::saved_failure, formatted(file, saved.dump()));
  }
  Report report = replay(plan_in(file), origin + (is_minimized ? ", minimized" : ""), is_under_debugger());
  report.passed = false;
  report.verdict = Report::Verdict::violated;
  report.file = file;
  report.diagram = diagram_path(result);
  if (hangs)
    draw_counterexample(result, system_);
  else
    draw(file, std::nullopt, report.diagram);  // in the same view as a failure from fuzzing
  return report;
}

Report TestRunner::without_counterexample(ModelCheck result, const ExploreLimits& limits,
                                          const std::vector<detail::Property>& owed, const std::string& origin) const {
  using End = Exploration::End;
  // In a test, the depth is a bound like any other, and an idle invariant has its own obligation.
  const bool is_complete =
      result.end == End::exhausted || result.end == End::unchecked || (result.end == End::depth && limits.depth);
  *std::ranges::find(result.obligations, whole_search_id, &Obligation::id) =
      is_complete
          ? Obligation{whole_search_id, 1}
          : unfinished_search(
                {"unchecked.states", DoubtKind::unfinished,
                 fmt::format("the search reached its {} limit at depth {}", name_of(result.end),
                             result.counts.levels.size() - 1),
                 "set a depth or fewer timers, use fewer nodes and requests, or write servers as handler classes"});
  const Stances stances = plan_in(scenario_).system_setup.stances;
  sim::ObligationWriter list(result.obligations, stances);
  detail::list_obligations_of_search(test_, owed, limits, is_complete, list);
  if (*was_abandoned_)
    list.raise(sim::doubts::linearizability, std::string(detail::abandoned_reason), detail::abandoned_remedy);
  Report report = report_of_tally(test_, result.tally(), origin, "no run within these limits violates an invariant");
  report.text +=
      fmt::format("  limits for all nodes together: crashes = {}, duplicates = {}, timers = {}{}\n", limits.crashes,
                  limits.duplicates, limits.timers, limits.depth ? fmt::format(", depth = {}", *limits.depth) : "");
  return report;
}

Report TestRunner::recheck(const std::string& file) const {
  SilentConsole silent(system_);
  const RecheckRequest request{
      load_saved_failures({{file}, {}, {}}, silent.console),
      {.workers = campaign::seed_workers(jobs_of({}), run_time_max), .load = loader_of(silent.console)},
      directory_ / "recheck"};
  const std::vector<Recheck> results = recheck_all(request);
  exit_if(results.size() < request.saved.size());
  Report report;
  std::vector<Tally> tallies;
  for (const Recheck& each : results) {
    tallies.push_back(each.tally);
    report.text += recheck_text_of_test(each);
    if (report.file.empty()) report.file = each.fresh_file;  // the run that failed now
  }
  const ExitStatus status = exit_status_of(tallies);
  report.passed = status == as_expected;
  if (status != undecided) report.verdict = report.passed ? Report::Verdict::passed : Report::Verdict::violated;
  if (!report.file.empty()) report.violated = replay(plan_in(report.file), "", false).violated;
  // A harmless edit can invalidate the steps of a bug that fuzzing rarely finds.
  if (const std::optional<ExploreLimits> limits = limits_that_found(file); limits && report.passed) {
    std::vector<detail::Property> invariants = test_.properties;  // the file asks for no more
    std::erase_if(invariants, [](const detail::Property& each) { return each.kind != ClaimKind::always; });
    return explore(*limits, invariants);
  }
  return report;
}

}  // namespace orrery::tools
