// A passing scenario is its confidence. Counts of checks, evidence and the tally are only for verbose reports.
#include "tools/report/fuzz/findings.hpp"

#include <algorithm>
#include <filesystem>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/assertion_names.hpp"
#include "algorithms/process/sorting.hpp"
#include "sim/plan/doubts.hpp"
#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/strategy_words.hpp"
#include "tools/engine/fuzz/going_past.hpp"
#include "tools/engine/verdict/raft_activity_tally.hpp"
#include "tools/report/results/program_log.hpp"
#include "tools/report/results/report_text.hpp"
#include "tools/report/results/saved_steps.hpp"
#include "tools/report/verdict/tally_text.hpp"

namespace orrery::tools {
namespace {

std::string percent(double share) { return fmt::format("{:.3g} %", share * 100); }

std::string place_of(const campaign::Failure& failure) {
  std::string text;
  if (failure.events > 0)
    text = fmt::format(" at {}, event {}", print_duration(Duration(failure.at_ns)), failure.events);
  if (!failure.node.empty()) text += fmt::format(", {}", failure.node);
  return text;
}

/// What the command line changes in the scenario, its sweep point among that.
std::string changes_of(const campaign::Report& report, const campaign::ScenarioTally& scenario) {
  std::string words;
  for (const std::string& word : report.overrides) words += " " + shell_word(word);
  if (!scenario.sweep.empty()) words += " -k " + shell_word(fmt::format("[{}]", scenario.sweep));
  return words;
}

std::string target_of(const campaign::ScenarioTally& scenario) {
  return scenario.variant.empty() ? scenario.file : scenario.file + "#" + scenario.variant;
}

/// Of guided one run alone is an ordinary run.
sim::Strategy run_strategy(const sim::Strategy& strategy) {
  return strategy.kind == sim::StrategyKind::guided ? sim::Strategy{} : strategy;
}

/// What depends on the runs that were made before it is seen by the campaign as a whole, in one process.
std::string whole_campaign(const campaign::Report& report, const campaign::Group& group) {
  std::string command = fmt::format(
      "{} fuzz {} --seeds {} --jobs 1", program_name(), shell_target(target_of(report.scenarios[group.scenario])),
      shell_word(report.seeds.ends_with("..") ? fmt::format("{}{}", report.seeds, group.seed) : report.seeds));
  for (const std::string& word : report.limits) command += " " + shell_word(word);
  for (const std::string& word : report.overrides) command += " " + shell_word(word);
  return command + strategy_options(report.strategy);
}

std::string seed_command(const campaign::Report& report, const campaign::ScenarioTally& scenario, std::uint64_t seed) {
  return fmt::format("{} run {} --seed {}{}{}", program_name(), shell_target(target_of(scenario)), seed,
                     changes_of(report, scenario), strategy_options(run_strategy(report.strategy)));
}

std::string group_command(const campaign::Report& report, const campaign::Group& group, const std::string& directory) {
  const auto in_directory = [&](const std::string& file) {
    return shell_path((std::filesystem::path(directory) / file).string());
  };
  if (group.failure.claim == campaign::nondeterminism) return whole_campaign(report, group);
  const std::string run = program_name() + " run ";
  const bool written = !group.reproduction.file.empty() && !directory.empty();
  if (written && group.reproduction.shrunk) return run + in_directory(group.reproduction.file);
  const campaign::ScenarioTally& scenario = report.scenarios[group.scenario];
  const std::string target = target_of(scenario);
  // What ended the process, or went on for too long, is seen from outside alone; what guided bred, by the whole search.
  const bool from_outside = !campaign::can_be_repeated(group);
  const bool bred = !group.mutations.empty() && group.reproduction.picks.empty();
  const std::string how = group.reproduction.picks.empty() || directory.empty()
                              ? strategy_options(run_strategy(report.strategy))
                              : " --picks " + in_directory(group.reproduction.picks);
  if (written && !from_outside && !bred) return run + in_directory(group.reproduction.file) + how;
  std::string command = fmt::format("{}{} --seed {}", run, shell_target(target), group.seed);
  if (from_outside)
    command = fmt::format("{} fuzz {} --seeds {}..{}", program_name(), shell_target(target), group.seed, group.seed);
  if (bred)
    command = fmt::format("{} fuzz {} --seeds {} --strategy guided", program_name(), shell_target(target),
                          shell_word(report.seeds));
  if (from_outside)
    for (const std::string& word : report.limits) command += " " + shell_word(word);
  for (const std::string& word : report.overrides) command += " " + shell_word(word);
  if (!scenario.sweep.empty() && !from_outside && !bred)
    command += " -k " + shell_word(fmt::format("[{}]", scenario.sweep));
  return bred ? command : command + how;
}

/// A run checks a pooled limit only if it is the scenario's only one.
void add_replay(CampaignFinding& finding, const campaign::Report& report, const campaign::ScenarioTally& scenario,
                const ListedObligation& obligation) {
  if (!obligation.seed) return;
  const bool is_pooled = sim::topic_of(obligation.id) == sim::topics::limit && obligation.runs_unmet == 0;
  finding.add("replay", seed_command(report, scenario, *obligation.seed) + (is_pooled ? " --set runs=1" : ""));
  if (is_pooled && scenario.runs > 1)
    finding.add("", fmt::format("this checks the limit on that seed alone, not on all {}", grouped(scenario.runs)));
}

void add_obligation_findings(std::vector<CampaignFinding>& all, const campaign::Report& report,
                             const campaign::ScenarioTally& scenario, const Tally& tally,
                             const std::string& directory) {
  for (const ListedObligation& each : tally.listed(ObligationState::failed)) {
    CampaignFinding& own =
        all.emplace_back(CampaignFinding::Kind::failure, scenario.label(), each.doubt.reason, each.doubt.reason);
    const std::string_view name = sim::subject_of(each.id);
    if (sim::topic_of(each.id) == sim::topics::property && !is_assertion(name)) {
      own.add("to reach it", each.doubt.remedy);
      if (name.contains('.')) own.add("details", fmt::format("{} describe {}", program_name(), name));  // a system's
    }
    add_replay(own, report, scenario, each);
  }
  for (const DoubtText& doubt : doubt_texts(tally)) {
    const ListedObligation& each = doubt.obligation;
    CampaignFinding& own =
        all.emplace_back(CampaignFinding::Kind::doubt, scenario.label(), doubt.headline, each.doubt.reason);
    own.details.push_back({"also", doubt.effects});
    own.add("to decide", doubt.remedy);
    add_replay(own, report, scenario, each);
    if (!each.file.empty() && !directory.empty())
      own.add("saved", (std::filesystem::path(directory) / each.file).string());
  }
}

void add_counts(CampaignFinding& result, const campaign::ScenarioTally& scenario, const Tally& tally) {
  const std::string seeds = grouped(scenario.runs);
  result.add("run", fmt::format("{}, {} simulated", counted(scenario.events, "event"),
                                print_duration(Duration(scenario.simulated_ns))));
  result.add("evidence", evidence_text(tally.evidence));
  result.add("raft", campaign::raft_activity_text(tally));
  result.add("tally", obligations_text(tally));
  for (const ListedObligation& each : tally.listed())
    result.add("", fmt::format("{:<9}{}: {}", name_of(each.state), each.id, outcome_text(tally, each)));
  std::vector<std::string> unchecked;
  for (const auto& [name, claim] : scenario.claims) {
    if (claim.kind == ClaimKind::sometimes && claim.ignored < scenario.runs)
      result.add("sometimes", fmt::format("{:>7} of {} seeds  {}",
                                          claim.reached == 0 ? "NEVER" : grouped(claim.reached), seeds, name));
    else if (claim.judged == 0 && claim.ignored < scenario.runs)
      unchecked.push_back(name);
    else
      result.add("property",
                 fmt::format("{:>12} times in {} seeds  {}", grouped(claim.checks), grouped(claim.judged), name));
  }
  result.add("NOT CHECKED", fmt::format("{}", fmt::join(unchecked, ", ")));
  for (const auto& [id, fault] : scenario.faults)
    result.add("fault", fmt::format("{:>7} of {} seeds  {} ({} times, {} skipped)",
                                    fault.fired == 0 ? "NEVER" : grouped(fault.seeds), seeds, id, grouped(fault.fired),
                                    grouped(fault.skipped)));
  std::map<std::string, std::vector<std::string>> unseen;  // by kind: `messages TimeoutNow, InstallSnapshot`
  for (const auto& [point, count] : scenario.coverage_points)
    if (const std::size_t space = point.find(' '); count == 0 && space != std::string::npos)
      unseen[point.substr(0, space)].push_back(point.substr(space + 1));
  for (const auto& [kind, names] : unseen)
    result.add("never seen", fmt::format("{}{} {}", kind, names.size() > 1 ? "s" : "", fmt::join(names, ", ")));
}

/// What a reader should know about a scenario even if it has passed.
void add_remarks(CampaignFinding& result, const campaign::Report& report, const campaign::ScenarioTally& scenario,
                 const Tally& tally) {
  if (const auto few = campaign::too_few_leader_changes(tally); few && !campaign::asks_for_leader_changes(tally))
    result.add("WARNING", fmt::format("{}; {}", few->reason, few->remedy));
  for (const auto& [warning, seeds] : scenario.warnings)
    result.add("WARNING", fmt::format("in {} of {} seeds: {}", grouped(seeds), grouped(scenario.runs), warning));
  if (scenario.choices && scenario.choices->chains == 0)
    result.add("WARNING", std::string(idle_pct_warning));
  else if (scenario.choices)
    result.add("pct",
               fmt::format("with at most n = {} causal chains, k = {} events and bug depth d = {}, each run finds a "
                           "bug of that depth with probability at least {:.3g} = 1/(n k^(d-1))",
                           scenario.choices->chains, scenario.choices->steps, report.strategy.depth,
                           campaign::pct_bound(*scenario.choices, report.strategy.depth)));
  if (const auto& explored = scenario.explored)
    result.add("explored", fmt::format("{} from {}", counted(explored->states, "state"),
                                       counted(explored->moments, "starting point")));
  if (const std::uint64_t shown = scenario.runs_once ? tally.runs - tally.failed : scenario.shown.seeds;
      !scenario.violates.empty())
    result.add("expected", fmt::format("{} is violated in {} of {}", fmt::join(scenario.violates, " or "),
                                       grouped(shown), counted(scenario.runs, "seed")));
  if (const auto& telling = scenario.shown.telling) result.add("replay", seed_command(report, scenario, telling->seed));
}

/// How far the result goes, besides its number of seeds.
std::string scope_of(const campaign::ScenarioTally& scenario, const Tally& tally) {
  if (scenario.runs_once)
    return tally.runs == 0 && tally.is_partial ? ", left to the first shard" : ", run once with its own seed";
  if (tally.verdict() != TestVerdict::passed || !scenario.violates.empty()) return "";
  if (tally.is_partial && !tally.listed(ObligationState::deferred).empty()) return ", but only `merge` can decide it";
  if (tally.evidence.faults_fired == 0) return ", only the good case: without faults";
  return tally.evidence.operations_succeeded == 0 ? ", without load" : "";
}

/// `tallies`: of one scenario, or of several that have passed in the same way. The confidence is that of the weakest.
void add_outcome(CampaignFinding& result, const campaign::ScenarioTally& first, std::span<const Tally> tallies) {
  Tally sum;
  for (const Tally& each : tallies) sum.join(each);
  result.headline = fmt::format(
      "{}, {}{}{}{}", opening_word(tallies.front().verdict()), counted(sum.runs, "seed"),
      tallies.size() > 1 ? " in " + counted(tallies.size(), "variant") : "", scope_of(first, tallies.front()),
      sum.failed == 0
          ? ""
          : fmt::format(", {} with a {}failure", grouped(sum.failed), sum.has_new_failure() ? "" : "known "));
  const auto has_confidence = [](const Tally& each) {
    return each.failed == 0 && each.supports_confidence() && each.listed(ObligationState::deferred).empty();
  };
  if (first.runs_once || !std::ranges::all_of(tallies, has_confidence)) return;
  const Tally& weakest = *std::ranges::min_element(tallies, {}, &Tally::runs_with_evidence);
  result.add("confidence",
             fmt::format("95% that any remaining failure occurs in less than {} of seeds{}",
                         percent(rate_ruled_out(weakest.runs_with_evidence)),
                         weakest.runs_with_evidence < weakest.runs
                             ? fmt::format(", from the {} with evidence", grouped(weakest.runs_with_evidence))
                             : ""));
}

/// The variants of a file that have passed without a remark are one result.
void add_results(std::vector<CampaignFinding>& all, const campaign::Report& report, std::span<const Tally> tallies,
                 bool is_verbose) {
  const auto result_at = [&](std::size_t i) {
    CampaignFinding result{CampaignFinding::Kind::result, report.scenarios[i].label(), ""};
    if (tallies[i].runs > 0) add_remarks(result, report, report.scenarios[i], tallies[i]);
    if (tallies[i].runs > 0 && is_verbose) add_counts(result, report.scenarios[i], tallies[i]);
    return result;
  };
  for (std::size_t first = 0, end = 0; first < tallies.size(); first = end) {
    const campaign::ScenarioTally& scenario = report.scenarios[first];
    const auto belongs = [&](std::size_t i) {
      return report.scenarios[i].file == scenario.file && tallies[i].verdict() == TestVerdict::passed &&
             scope_of(report.scenarios[i], tallies[i]) == scope_of(scenario, tallies[first]) &&
             result_at(i).details.empty();
    };
    while (end < tallies.size() && belongs(end)) ++end;
    end = std::max(end, first + 1);
    CampaignFinding& result = all.emplace_back(result_at(first));
    if (end - first > 1)
      result.scenario = scenario.variant == report.scenarios[end - 1].variant ? target_of(scenario) : scenario.file;
    add_outcome(result, scenario, tallies.subspan(first, end - first));
  }
}

}  // namespace

CampaignFinding finding_of(const campaign::Report& report, const campaign::Group& group, const std::string& directory) {
  const campaign::Failure& failure = group.failure;
  const campaign::Reproduction& files = group.reproduction;
  const std::uint64_t run = std::max<std::uint64_t>(campaign::seeds_run_beside(report, group), 1);
  const std::string frequency = fmt::format("{} of {}", grouped(group.seeds), counted(run, "seed"));
  const bool is_property = std::ranges::count(campaign::other_failures, failure.claim) == 0;
  CampaignFinding own{group.known ? CampaignFinding::Kind::known_failure : CampaignFinding::Kind::failure,
                      report.scenarios[group.scenario].label(),
                      fmt::format("{}{}, seed {}", failure.claim, place_of(failure), group.seed),
                      fmt::format("{}{} in {}", failure.claim == "expectation" ? failure.evidence + "," : failure.claim,
                                  is_property ? " is violated" : "", frequency),
                      failure.evidence};
  own.details.push_back({"last lines", last_lines_text(failure.last_lines)});
  own.add("group", group.id);
  for (const std::string& part : failure.signature) own.add("signature", part);
  if (group.signatures.size() > 1)
    own.add("", fmt::format("and {} in the same group", counted(group.signatures.size() - 1, "more signature")));
  // Only some seeds are repeated to find nondeterminism.
  if (failure.claim != campaign::nondeterminism && !report.scenarios[group.scenario].runs_once)
    own.add("seen in", fmt::format("{} ({}); after a fix, {} would give 95% confidence that it is gone", frequency,
                                   percent(static_cast<double>(group.seeds) / static_cast<double>(run)),
                                   counted(campaign::clean_seeds_needed(report, group), "passing seed")));
  const auto path_of = [&](const std::string& file) {
    return file.empty() || directory.empty() ? "" : (std::filesystem::path(directory) / file).string();
  };
  own.add("minimized", files.shrinking);
  if (files.shrunk && !directory.empty()) {
    own.details.push_back({"steps", saved_steps(path_of(files.file))});
    own.details.push_back({"key events", saved_key_events(read_plain(path_of(files.file)).text)});
  }
  own.add("page", path_of(files.page));
  own.add("log", path_of(files.log));
  own.add("diagram", path_of(files.diagram));
  const std::string replay = group_command(report, group, directory);
  own.add("replay", replay);
  if (report.scenarios[group.scenario].system == "programs" && campaign::can_go_past(failure.claim))
    own.add("go on", "to find what it hides, fuzz with " + campaign::option_to_go_past({failure.claim}));
  if (path_of(files.log).empty()) return own;
  if (const std::string start = program_name() + " run "; replay.starts_with(start))
    own.add("debug", fmt::format("{} shell {} --node NODE [--at TIME]", program_name(), replay.substr(start.size())));
  if (files.shrunk) own.add("", "these files show the minimized run, whose times and details differ from those above");
  return own;
}

std::vector<CampaignFinding> findings_of(const campaign::Report& whole, const FailureDirectories& directories,
                                         bool is_verbose) {
  using enum CampaignFinding::Kind;
  const std::vector<Tally> tallies = campaign::tallies_of(whole);
  const campaign::Report report = campaign::as_far_as_it_went(whole);
  std::vector<CampaignFinding> all;
  for (const auto& [id, group] : report.groups) {
    const auto own = directories.of_group.find(id);
    all.push_back(finding_of(report, group, own == directories.of_group.end() ? directories.campaign : own->second));
  }
  for (std::size_t i = 0; i < tallies.size(); ++i)
    add_obligation_findings(all, report, report.scenarios[i], tallies[i], directories.campaign);
  for (const auto& [file, is_fixed] : report.known_files)
    all.emplace_back(
        is_fixed ? fixed : result, file,
        is_fixed ? "it no longer fails; move it out of --known" : "a known failure, not shown to be fixed");
  add_results(all, report, tallies, is_verbose);
  sort_stably(all, {}, &CampaignFinding::kind);
  return all;
}

}  // namespace orrery::tools
