// A report describes a failure by running its saved file once more, so the steps, the file and the diagram agree.
#include "tools/cli/testing/runner.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <set>
#include <sstream>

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
#include "tools/base/input/loading.hpp"
#include "tools/cli/commands/cli.hpp"
#include "tools/cli/testing/event_list.hpp"
#include "tools/cli/testing/test_findings.hpp"
#include "tools/sdk/include/orrery/main.hpp"
#include "tools/search/campaign/earlier.hpp"
#include "tools/search/executor/crash_stack.hpp"
#include "tools/search/executor/executor.hpp"
#include "tools/search/executor/outputs.hpp"
#include "tools/search/executor/process_pair.hpp"
#include "tools/search/executor/start_world.hpp"
#include "tools/search/shrink/branched_seed.hpp"

namespace orrery::tools {
namespace {

// A test's runs take milliseconds, so these limits end an endless loop or a message storm early.
constexpr std::chrono::seconds run_time_max{3};  // of CPU time, for one simulated second

/// A branching search costs about as much as 100 seeds.
constexpr std::uint64_t seeds_per_branching = 50;

constexpr std::string_view idle_remedy = "let a node call observe() or complete a read";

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

std::string indented_lines(std::string_view text) {
  std::string lines;
  for (const std::string_view line : sim::parts_of(text, '\n'))
    if (!line.empty()) lines += fmt::format("  {}\n", visible(line));
  return lines;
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

/// If the report has no room for all steps, they are written to `file`.
std::string steps_section(const EventList& events, const std::string& file) {
  const std::string all = events.text();
  const std::string excerpt = events.excerpt();
  if (excerpt == all) return all.empty() ? "" : "steps:\n" + all;
  write_whole(file, all);
  return fmt::format("steps (all are in {}):\n{}", file, excerpt);
}

Report with_paths(Report report) {
  if (!report.diagram.empty()) report.text += fmt::format("diagram: {}\n", report.diagram);
  if (!report.file.empty()) report.text += fmt::format("saved:   {}\n", report.file);
  if (report.seed)
    report.text += fmt::format("rerun:   ORRERY_SEED={} {}{}\n", *report.seed, shell_word(program_invocation_name),
                               report.file.empty() ? "" : "  # not minimized");
  return report;
}

std::string no_rule_evaluated(const spec::RecordKind& kind) {
  return fmt::format("no rule of \"{}\" was evaluated on a {}", kind.specification->name(), kind.record->name);
}

}  // namespace

TestRunner::TestRunner(const detail::TestDefinition& test)
    : test_(test),
      system_(detail::system_of(test)),
      directory_(std::filesystem::path(environment_or("ORRERY_OUT", "orrery-out")) / test.id),
      scenario_(directory_ / "scenario.json") {
  const std::string text = detail::scenario_of(test);
  if (trace::Json::parse(text)["strict"] == true) system_ = detail::system_of(test, was_abandoned_);
  std::filesystem::create_directories(directory_);
  if (read_file(scenario_) != text) write_whole(scenario_, text);
}

TestRunner::CommandResult TestRunner::command(std::vector<std::string> words) const {
  std::istringstream input;
  std::ostringstream output;
  std::ostringstream errors;
  Console console{input, output, errors, {&system_}};
  const int status = run_program(std::move(words), console);
  if (status == interrupted)
    std::exit(interrupted);  // the command caught Ctrl-C, which was meant for the whole program
  if (status == bad_input || status == defect || (status == finding && output.view().empty()))
    throw BadInput(errors.str().substr(errors.view().starts_with("orrery: ") ? sizeof "orrery:" : 0));
  return {status, output.str()};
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

Report TestRunner::replay(const sim::Plan& plan, const std::string& origin, bool in_process) const {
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

  const auto unmet = std::ranges::find(result.expectations, false, &sim::ExpectationReport::ok);
  Findings of_run{.is_violated = result.outcome != sim::RunOutcome::pass || unmet != result.expectations.end(),
                  .evidence = result.remarks.evidence};
  if (!of_run.is_violated) of_run.add_passing_run(std::nullopt, result.remarks.doubts);
  TestFindings findings(test_, plan, of_run);
  std::set<const spec::Specification*> exercised;
  for (const sim::ClaimReport& each : result.claims) {
    const spec::Specification* const specification = test_.specification_of(each.info.name);
    if (each.checks > 0) exercised.insert(specification);
    if (!of_run.is_violated && specification == nullptr && each.info.kind == ClaimKind::always && each.checks == 0 &&
        !each.ignored)
      findings.raise(sim::doubts::property, fmt::format("\"{}\" was never evaluated in this run", each.info.about),
                     idle_remedy);
  }
  for (const spec::RecordKind& each : test_.specifications)
    if (!of_run.is_violated && !exercised.contains(each.specification))
      findings.raise(sim::doubts::property, no_rule_evaluated(each), idle_remedy);
  Report report = findings.report(test_.title, origin);
  if (!test_.specifications.empty())
    for (const std::string& warning : result.remarks.warnings) report.text += fmt::format("  {}\n", warning);
  if (result.violation) {
    const detail::Property* const property = test_.property(result.violation->claim);
    report.violated = property != nullptr ? property->title : result.violation->claim;
    report.text = fmt::format("{}: \"{}\" is violated ({})\n{}", test_.title, report.violated, origin,
                              indented_lines(result.violation->evidence));
  } else if (result.outcome != sim::RunOutcome::pass) {
    report.text =
        fmt::format("{}: the run fails ({})\n{}", test_.title, origin, indented_lines(sim::cause_in(result.failure)));
  } else if (of_run.is_violated) {
    report.text = fmt::format("{}: {}: expected {}, found {} ({})\n", test_.title, unmet->what, unmet->expected,
                              unmet->actual, origin);
  }
  report.text += steps_section(EventList(plan, recent), directory_ / "steps.txt");
  if (!printed.empty()) report.text += "output:\n" + indented_lines(printed);
  return report;
}

Report TestRunner::run(std::uint64_t seed) const {
  const std::optional<std::uint64_t> forced = seed_from_environment();
  seed = forced.value_or(seed);
  const bool in_process = forced || is_under_debugger();
  Report report = replay(plan_in(scenario_, seed), fmt::format("seed {}", seed), in_process);
  if (report.passed) return branch(seed, in_process).value_or(report);
  report.seed = seed;
  try {
    const std::string diagram = directory_ / fmt::format("seed-{}.svg", seed);
    command({"draw", scenario_, "--seed", std::to_string(seed), "-o", diagram});
    report.diagram = diagram;
  } catch (const BadInput& error) {
    report.text += fmt::format("no diagram: {}", error.what());
  }
  return with_paths(std::move(report));
}

std::optional<Report> TestRunner::branch(std::uint64_t seed, bool in_process) const {
  const scenario::Scenario scenario = scenario_in(scenario_);
  if (seed % seeds_per_branching != 0 || !can_branch(scenario)) return std::nullopt;
  const BranchedSeed found = branch_from_seed(scenario, seed);
  if (found.evidence.empty()) return std::nullopt;
  const std::string file = directory_ / fmt::format("seed-{}.json", seed);
  write_whole(file, found.file);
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
  std::filesystem::remove(directory_ / campaign::journal_name);
  std::filesystem::remove(directory_ / campaign::report_name);
  std::vector<std::string> words{
      "fuzz",
      "-q",
      "--no-baseline",
      scenario_,
      "--out",
      directory_,
      "--max-failures=1",
      fmt::format("--seeds={}", limits.seeds),
      fmt::format("--base={}", limits.first_seed),
      fmt::format("--seed-time={}s/s", run_time_max.count()),
      fmt::format("--seed-events={}", events_max(plan_in(scenario_).duration)),
      limits.shrink_time.count() > 0 ? fmt::format("--shrink-time={}s", limits.shrink_time.count()) : "--no-shrink"};
  if (can_branch(scenario_in(scenario_))) words.push_back(fmt::format("--branch={}", seeds_per_branching));
  if (const std::string time = environment_or("ORRERY_FUZZ_TIME", ""); !time.empty())
    words.push_back(fmt::format("--time={}ms", positive_time("ORRERY_FUZZ_TIME", time).count()));
  const CommandResult result = command(std::move(words));
  const std::optional<campaign::Report> campaign = campaign::report_in(directory_);
  if (!campaign) throw BadInput("another test with this name is running; give each test its own name");
  if (!campaign->groups.empty()) return failure_in(*campaign);
  if (is_under_debugger()) static_cast<void>(run(limits.first_seed));  // for its breakpoints
  Report report = review_campaign(*campaign, limits.first_seed);
  if (report.verdict == Report::Verdict::violated) report.text += result.output;
  return with_paths(std::move(report));
}

Report TestRunner::failure_in(const campaign::Report& campaign) const {
  const campaign::Group& group = campaign.groups.begin()->second;
  if (group.failure.claim == campaign::nondeterminism)
    return {.text = fmt::format("{}: the code is not deterministic (seed {})\n{}", test_.title, group.seed,
                                indented_lines(group.failure.evidence)),
            .seed = group.seed,
            .verdict = Report::Verdict::violated};
  const campaign::Reproduction& saved = group.reproduction;
  const std::string file = directory_ / saved.file;
  Report report = replay(plan_in(file), fmt::format("seed {}{}", group.seed, saved.shrunk ? ", minimized" : ""),
                         is_under_debugger());
  if (report.verdict != Report::Verdict::violated)  // it exceeded a limit that only a campaign has
    report = {.text = fmt::format("{}: the run fails (seed {})\n{}", test_.title, group.seed,
                                  indented_lines(group.failure.evidence)),
              .verdict = Report::Verdict::violated};
  report.seed = group.seed;
  report.file = file;
  if (!saved.diagram.empty()) report.diagram = directory_ / saved.diagram;
  return with_paths(std::move(report));
}

Report TestRunner::review_campaign(const campaign::Report& campaign, std::uint64_t first_seed) const {
  Findings of_seeds = campaign::findings_of(campaign).at(0);
  // Without "strict", a campaign that evaluated nothing counts as violated. Here that is a blocking doubt.
  of_seeds.is_violated = std::ranges::any_of(campaign::shortfalls(campaign), [](const campaign::Shortfall& each) {
    return each.kind != campaign::Shortfall::Kind::unchecked;
  });
  TestFindings findings(test_, plan_in(scenario_), std::move(of_seeds));
  const std::string seeds = counted(campaign.seeds_run(), "seed");
  if (campaign.scenarios.at(0).claims.empty())
    findings.raise_blocking(sim::doubts::no_checks, "the test has no property", "add one with always()");
  std::set<const spec::Specification*> exercised;
  for (const auto& [id, tally] : campaign.scenarios.at(0).claims) {
    if (const spec::Specification* const specification = test_.specification_of(id)) {
      if (tally.checks > 0) exercised.insert(specification);
      continue;
    }
    const detail::Property* const property = test_.property(id);
    const bool is_reachability = tally.kind == ClaimKind::sometimes;
    if (tally.ignored > 0 || (is_reachability ? tally.reached : tally.checks) > 0) continue;
    findings.raise_blocking(sim::doubts::property,
                            fmt::format("\"{}\" was never {} in {}", property != nullptr ? property->title : id,
                                        is_reachability ? "true" : "evaluated", seeds),
                            is_reachability ? "run more seeds" : idle_remedy);
  }
  for (const spec::RecordKind& each : test_.specifications)
    if (!exercised.contains(each.specification))
      findings.raise_blocking(sim::doubts::property, no_rule_evaluated(each), idle_remedy);
  Report report = findings.report(test_.title, fmt::format("{}, {}", seeds, counted(campaign.events(), "event")));
  for (const auto& [warning, count] : campaign.scenarios.at(0).warnings)
    if (!test_.specifications.empty() && count == campaign.seeds_run()) report.text += fmt::format("  {}\n", warning);
  if (!report.passed) report.text += end_of_run(first_seed);
  return report;
}

std::string TestRunner::end_of_run(std::uint64_t seed) const {
  const sim::Plan plan = plan_in(scenario_, seed);
  std::string text = fmt::format("at the end of seed {}:\n", seed);
  const auto work = [&](Channel& parent) {
    sim::World world = start_world(plan, seed);
    world.run_until(plan.duration);
    parent.send('t', detail::nodes_text(world, test_.topology, true));
  };
  supervise(
      work, [&](char, std::string_view nodes) { text += indented_lines(nodes); }, silent_process());
  return text;
}

Report TestRunner::explore(const ExploreLimits& limits, const std::vector<detail::Property>& owed) const {
  const auto is_reachability = [](const detail::Property& each) { return each.kind == ClaimKind::sometimes; };
  if (std::ranges::all_of(test_.properties, is_reachability) && test_.specifications.empty())
    throw BadInput(
        "explore() needs always(), eventually(), linearizable() or conforms_to(), and this test has none of them");
  std::vector<std::string> words{"explore",
                                 "-q",
                                 "--json",
                                 scenario_,
                                 "-o",
                                 directory_ / "counterexample.json",
                                 fmt::format("--crashes={}", limits.crashes),
                                 fmt::format("--duplicates={}", limits.duplicates),
                                 fmt::format("--timers={}", limits.timers)};
  if (limits.depth) words.push_back(fmt::format("--depth={}", *limits.depth));
  for (const detail::Property& each : test_.properties) *each.was_evaluated = false;
  const auto search = [&](const char* order, int percent_of_time) {
    std::vector<std::string> all = words;
    all.insert(all.end(),
               {"--order", order, fmt::format("--time={}ms", limits.wall_time.count() * 10 * percent_of_time)});
    return trace::Json::parse(command(std::move(all)).output);
  };
  trace::Json answer;
  try {
    answer = search("breadth", 80);
  } catch (const BadInput&) {  // a failure at boot leaves nothing to search, but any run shows it
    if (Report first = run(1); first.verdict == Report::Verdict::violated) return first;
    throw;
  }
  // There is no proof in time, but random walks may still find a deep bug.
  if (answer.at("end") == "time")
    if (trace::Json walked = search("walks", 20); walked.contains("found")) answer = std::move(walked);
  const auto states = answer.at("states").get<std::uint64_t>();
  const std::string origin = states == 0 ? "model checking" : "model checking, " + counted(states, "state");
  Report report =
      answer.contains("found") ? counterexample(answer["found"], origin) : review_search(answer, limits, owed, origin);
  report.states = states;
  return with_paths(std::move(report));
}

Report TestRunner::counterexample(const trace::Json& found, const std::string& origin) const {
  const auto file = found.at("file").get<std::string>();
  const std::string minimized = directory_ / "minimized.json";
  std::filesystem::remove(minimized);
  if (found.at("shortest") == false && found.at("claim") != hang)
    command({"shrink", "--json", "--time=20s", file, "-o", minimized});
  const std::optional<std::string> text = read_file(minimized);
  if (text) {
    trace::Json saved = trace::Json::parse(*text);
    saved["origin"]["strategy"] = "explore";  // see limits_that_found()
    write_whole(file, formatted(file, saved.dump()));
    std::filesystem::remove(minimized);
  }
  Report report = replay(plan_in(file), origin + (text ? ", minimized" : ""), is_under_debugger());
  report.passed = false;
  report.verdict = Report::Verdict::violated;
  report.file = file;
  report.diagram = found.at("picture").get<std::string>();
  if (found.at("claim") != hang)
    command({"draw", file, "-o", report.diagram});  // in the same view as a failure from fuzzing
  return report;
}

Report TestRunner::review_search(const trace::Json& answer, const ExploreLimits& limits,
                                 const std::vector<detail::Property>& owed, const std::string& origin) const {
  const auto end = answer.at("end").get<std::string>();
  const bool is_complete = end == "exhausted" || end == "unchecked" || (end == "depth" && limits.depth);
  Findings of_search = findings_in(answer);
  // The doubts about how the search ended name flags, and in a test the depth is a bound like any other.
  std::erase_if(of_search.doubts, [](const auto& each) {
    return std::ranges::count(sim::doubts::all, each.second.doubt.name, &DoubtSpec::name) == 0;
  });
  of_search.is_strict = !is_complete;
  if (!is_complete)
    of_search.add_doubt(
        {"unchecked.states", DoubtKind::unfinished,
         fmt::format("the search reached its {} limit at depth {}", end, answer.at("levels").size() - 1),
         "set a depth or fewer timers, use fewer nodes and requests, or write servers as handler classes"});
  TestFindings findings(test_, plan_in(scenario_), std::move(of_search));
  const Faults& faults = test_.faults;
  if (!faults.reordering && (faults.loss || faults.partitions || (faults.duplicates && limits.duplicates > 0)))
    findings.raise(sim::doubts::fault, "explore() neither loses nor duplicates messages on FIFO links",
                   "turn off loss, partitions and duplicates in faults(), or fuzz as well");
  for (const detail::Property& each : owed)
    if (each.kind != ClaimKind::always)
      findings.raise(
          each.kind == ClaimKind::eventually ? sim::doubts::liveness : sim::doubts::property,
          fmt::format("\"{}\" was {}", each.title,
                      each.kind == ClaimKind::eventually ? "checked only for deadlocks without lost messages"
                                                         : "skipped, because explore() does not check sometimes()"),
          "add it to the test after explore(), for fuzz()");
    else if (is_complete && !*each.was_evaluated)
      findings.raise_blocking(sim::doubts::property, fmt::format("\"{}\" was never evaluated", each.title),
                              "allow more timers or depth");
  if (*was_abandoned_)
    findings.raise(sim::doubts::linearizability, std::string(detail::abandoned_reason), detail::abandoned_remedy);
  Report report = findings.report(test_.title, origin, "no run within these limits violates an invariant");
  report.text +=
      fmt::format("  limits for all nodes together: crashes = {}, duplicates = {}, timers = {}{}\n", limits.crashes,
                  limits.duplicates, limits.timers, limits.depth ? fmt::format(", depth = {}", *limits.depth) : "");
  return report;
}

Report TestRunner::recheck(const std::string& file) const {
  const std::filesystem::path out = directory_ / "recheck";
  const CommandResult result = command({"recheck", "--out", out, "--", file});
  // The program `orrery` does not have this test's code.
  Report report{result.status == as_expected, in_terms_of_tests(sim::replaced(result.output, "orrery run ", ""))};
  if (result.status != undecided) report.verdict = report.passed ? Report::Verdict::passed : Report::Verdict::violated;
  if (report.verdict == Report::Verdict::violated) {
    report.file = out / std::filesystem::path(file).filename().replace_extension(".json");  // the run that failed now
    report.violated = replay(plan_in(report.file), "", false).violated;
  }
  // A harmless edit can invalidate the steps of a bug that fuzzing rarely finds.
  if (const std::optional<ExploreLimits> limits = limits_that_found(file); limits && report.passed) {
    std::vector<detail::Property> invariants = test_.properties;  // the file asks for no more
    std::erase_if(invariants, [](const detail::Property& each) { return each.kind != ClaimKind::always; });
    return explore(*limits, invariants);
  }
  return report;
}

int TestRunner::run_command_line(int argc, char** argv) const {
  const System system = detail::system_of(test_);  // the command `explore` would not notice a checker that gives up
  return orrery::main(argc, argv, {&system}, {.scenario = scenario_});
}

}  // namespace orrery::tools
