// The verdict and the failures come first. Rare properties and coverage points are left to the details.
#include "tools/report/fuzz/fuzz_summary.hpp"

#include <algorithm>
#include <functional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/assertion_names.hpp"
#include "algorithms/process/types.hpp"
#include "sim/plan/doubts.hpp"
#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/strategy_words.hpp"
#include "tools/base/output/output_mark.hpp"
#include "tools/engine/fuzz/baseline.hpp"
#include "tools/engine/fuzz/going_past.hpp"
#include "tools/engine/verdict/raft_activity_tally.hpp"
#include "tools/report/results/markdown.hpp"
#include "tools/report/results/measurement_table.hpp"
#include "tools/report/results/program_log.hpp"
#include "tools/report/results/report_text.hpp"
#include "tools/report/results/saved_steps.hpp"
#include "tools/report/verdict/tally_text.hpp"

namespace orrery::tools {
namespace {

std::string percent(double share) { return fmt::format("{:.3g} %", share * 100); }

std::string outcomes_text(const Tally& tally) {
  const bool is_undecided = tally.verdict() == TestVerdict::undecided;
  // An expectation was missed, or something that had to happen in some run never did.
  const bool is_violated_by_none = tally.verdict() == TestVerdict::violated && tally.outcomes.front() == tally.runs;
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < tally.outcomes.size(); ++i) {
    const bool is_unearned =
        (is_undecided || is_violated_by_none) && static_cast<sim::RunOutcome>(i) == sim::RunOutcome::pass;
    if (tally.outcomes[i] > 0)
      parts.push_back(fmt::format("{} {}", grouped(tally.outcomes[i]),
                                  is_unearned ? "without a violation" : enum_names<sim::RunOutcome>[i]));
  }
  return parts.empty() ? "nothing was run"
                       : fmt::format("{}{}",
                                     is_undecided          ? "undecided, "
                                     : is_violated_by_none ? "NOT as expected, "
                                                           : "",
                                     fmt::join(parts, ", "));
}

std::uint64_t checks_of(const campaign::ScenarioTally& scenario) {
  std::uint64_t sum = 0;
  for (const auto& [name, claim] : scenario.claims) sum += claim.checks;
  return sum;
}

std::vector<std::string> names_where(const campaign::ScenarioTally& scenario,
                                     bool (*chosen)(const campaign::ClaimTally&, std::uint64_t)) {
  std::vector<std::string> names;
  for (const auto& [name, claim] : scenario.claims)
    if (chosen(claim, scenario.runs)) names.push_back(name);
  return names;
}

bool is_unjudged(const campaign::ClaimTally& claim, std::uint64_t seeds) {
  return claim.kind != ClaimKind::sometimes && claim.judged == 0 && claim.ignored < seeds;
}

std::string findability(const campaign::Report& report, const campaign::Group& group) {
  const std::uint64_t run = campaign::seeds_run_beside(report, group);
  const std::string text =
      fmt::format("{} of {} seeds ({})", grouped(group.seeds), grouped(run),
                  percent(static_cast<double>(group.seeds) / static_cast<double>(std::max<std::uint64_t>(run, 1))));
  return text + fmt::format("; after a fix, {} would give 95% confidence that it is gone",
                            counted(campaign::clean_seeds_needed(report, group), "passing seed"));
}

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

std::string shown_text(const campaign::ScenarioTally& scenario) {
  return fmt::format("{} is violated in {} of {} seeds", fmt::join(scenario.violates, " or "),
                     scenario.shown.seeds == 0 ? "NONE" : grouped(scenario.shown.seeds), grouped(scenario.runs));
}

/// What no seed did, a line for each kind: `messages TimeoutNow, InstallSnapshot`.
std::vector<std::string> never_done(const campaign::ScenarioTally& scenario) {
  std::map<std::string, std::vector<std::string>> by_kind;
  for (const auto& [point, seeds] : scenario.coverage_points)
    if (const std::size_t space = point.find(' '); seeds == 0 && space != std::string::npos)
      by_kind[point.substr(0, space)].push_back(point.substr(space + 1));
  std::vector<std::string> lines;
  lines.reserve(by_kind.size());
  for (const auto& [kind, names] : by_kind)
    lines.push_back(fmt::format("{}{} {}", kind, names.size() > 1 ? "s" : "", fmt::join(names, ", ")));
  return lines;
}

void write_coverage_details(const campaign::ScenarioTally& scenario,
                            const std::function<void(std::string_view, std::string_view)>& line) {
  for (const auto& [name, claim] : scenario.claims) {
    if (claim.kind == ClaimKind::sometimes && claim.ignored < scenario.runs)
      line("sometimes", fmt::format("{:>7} of {} seeds  {}", claim.reached == 0 ? "NEVER" : grouped(claim.reached),
                                    grouped(scenario.runs), visible(name)));
    else
      line("property",
           fmt::format("{:>12} times in {} seeds  {}", grouped(claim.checks), grouped(claim.judged), visible(name)));
  }
  if (const auto never = names_where(scenario, is_unjudged); !never.empty())
    line("NOT CHECKED", visible(fmt::format("{}", fmt::join(never, ", "))));
  std::vector<std::string> silent;
  for (const auto& [id, fault] : scenario.faults) {
    line("fault", fmt::format("{:>7} of {} seeds  {} ({} times, {} skipped)", grouped(fault.seeds),
                              grouped(scenario.runs), id, grouped(fault.fired), grouped(fault.skipped)));
    if (fault.fired == 0) silent.push_back(id);
  }
  if (!silent.empty()) line("NEVER FIRED", fmt::format("{}", fmt::join(silent, ", ")));
  for (const std::string& coverage_points : never_done(scenario)) line("never seen", visible(coverage_points));
}

/// Says in how many seeds each assertion was evaluated or reached, the rarest first: a pass says nothing of the others.
void write_assertions(const campaign::ScenarioTally& scenario,
                      const std::function<void(std::string_view, std::string_view)>& line) {
  constexpr std::size_t lines_max = 8;
  std::vector<std::pair<std::uint64_t, std::string>> counts;
  for (const auto& [name, claim] : scenario.claims) {
    if (!is_assertion(name) || claim.ignored > 0) continue;
    const bool is_reachability = claim.kind == ClaimKind::sometimes;
    const std::uint64_t seeds = is_reachability ? claim.reached : claim.judged;
    counts.emplace_back(seeds,
                        fmt::format("{}: {} in {} of {} seeds", visible(name.substr(assertion_prefix.size())),
                                    is_reachability ? "reached" : "evaluated", grouped(seeds), grouped(scenario.runs)));
  }
  std::ranges::sort(counts);
  for (std::size_t i = 0; i < std::min(counts.size(), lines_max); ++i) line("assertion", counts[i].second);
  if (counts.size() > lines_max) line("", fmt::format("and {} more (see -v)", counts.size() - lines_max));
}

std::string seed_command(const campaign::Report& report, const campaign::ScenarioTally& scenario, std::uint64_t seed) {
  return fmt::format("{} run {} --seed {}{}{}", program_name(), shell_target(target_of(scenario)), seed,
                     changes_of(report, scenario), strategy_options(run_strategy(report.strategy)));
}

void write_doubts(std::string& text, const campaign::Report& report, std::uint64_t index, const Tally& tally,
                  const std::string& folder) {
  const auto line = [&](std::string_view word, std::string_view what) {
    text += fmt::format("  {:<12}{}\n", word, visible(what));
  };
  for (const DoubtText& doubt : doubt_texts(tally)) {
    const ListedObligation& each = doubt.obligation;
    text += fmt::format("doubt: {}\n", visible(doubt.headline));
    for (const std::string& effect : doubt.effects) line("also", effect);
    line("to decide", doubt.remedy);
    if (each.seed)
      line("replay", seed_command(report, report.scenarios[index], *each.seed));
    else if (report.scenarios.size() > 1)
      line("scenario", report.scenarios[index].label());
    if (!each.file.empty() && !folder.empty()) line("saved", (std::filesystem::path(folder) / each.file).string());
  }
}

void write_scenario(std::string& text, const campaign::Report& report, std::uint64_t index, const Tally& tally,
                    bool details) {
  const campaign::ScenarioTally& scenario = report.scenarios[index];
  const auto line = [&](std::string_view word, std::string_view what) {
    text += fmt::format("  {:<12}{}\n", word, what);
  };
  text += fmt::format("{}: {}  {}\n", visible(scenario.name), outcomes_text(tally), visible(scenario.label()));
  if (scenario.runs == 0) return;
  line("run", fmt::format("{}, {}, {} simulated", counted(scenario.runs, "seed"), counted(scenario.events, "event"),
                          print_duration(Duration(scenario.simulated_ns))));
  line("properties", fmt::format("checked {}", counted(checks_of(scenario), "time")));
  line("evidence", evidence_text(tally.evidence));
  if (const std::string activity = campaign::raft_activity_text(tally); !activity.empty()) line("raft", activity);
  if (const auto few = campaign::too_few_leader_changes(tally); few && !campaign::asks_for_leader_changes(tally))
    line("WARNING", fmt::format("{}; {}", few->reason, few->remedy));
  if (!tally.obligations.empty()) line("tally", obligations_text(tally));
  if (details)
    for (const ListedObligation& each : tally.listed())
      line("", visible(fmt::format("{:<9}{}: {}", name_of(each.state), each.id, outcome_text(tally, each))));
  else
    write_assertions(scenario, line);
  for (const auto& [warning, seeds] : scenario.warnings)
    line("WARNING", fmt::format("in {} of {} seeds: {}", grouped(seeds), grouped(scenario.runs), visible(warning)));
  if (scenario.choices && scenario.choices->chains == 0)
    line("WARNING", idle_pct_warning);
  else if (scenario.choices)
    line("pct", fmt::format("with at most n = {} causal chains, k = {} events and bug depth d = {}, each run finds a "
                            "bug of that depth with probability at least {:.3g} = 1/(n k^(d-1))",
                            scenario.choices->chains, scenario.choices->steps, report.strategy.depth,
                            campaign::pct_bound(*scenario.choices, report.strategy.depth)));
  if (!scenario.violates.empty()) line("expected", shown_text(scenario));
  if (const auto& telling = scenario.shown.telling)
    line("example",
         fmt::format("\"seed\": {}, as in: {}", telling->seed, seed_command(report, scenario, telling->seed)));
  if (details) write_coverage_details(scenario, line);
  if (scenario.failed == 0 && tally.supports_confidence() && tally.listed(ObligationState::deferred).empty())
    line("confidence", fmt::format("95% that any remaining failure occurs in less than {} of seeds{}",
                                   percent(rate_ruled_out(tally.runs_with_evidence)),
                                   tally.runs_with_evidence < scenario.runs
                                       ? fmt::format(", from the {} with evidence", grouped(tally.runs_with_evidence))
                                       : ""));
}

/// Further lines stand below the first. Nothing in them is an order to a terminal.
std::string indented(std::string_view text) {
  std::string lines;
  for (std::size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
    lines += visible(text.substr(0, end)) + "\n  ";
    text.remove_prefix(end + 1);
  }
  return lines + visible(text);
}

void write_group(std::string& text, const campaign::Report& report, const campaign::Group& group,
                 const std::string& folder) {
  text += fmt::format("{}{}{}, seed {}\n", group.known ? "known failure: " : "failure: ", visible(group.failure.claim),
                      place_of(group.failure), group.seed);
  text += fmt::format("  {}\n", indented(group.failure.evidence));
  std::string_view heading = "last lines";
  for (const std::string& line : last_lines_text(group.failure.last_lines))
    text += fmt::format("  {:<12}{}\n", std::exchange(heading, ""), line);
  text += fmt::format("  {:<12}{}\n", "group", group.id);
  for (const std::string& part : group.failure.signature)
    text += fmt::format("  {:<12}{}\n", "signature", visible(part));
  if (group.signatures.size() > 1)
    text +=
        fmt::format("  {:<12}and {} in the same group\n", "", counted(group.signatures.size() - 1, "more signature"));
  if (group.failure.claim != campaign::nondeterminism)  // only some seeds were repeated
    text += fmt::format("  {:<12}{}\n", "seen in", findability(report, group));
  if (!group.reproduction.shrinking.empty())
    text += fmt::format("  {:<12}{}\n", "minimized", group.reproduction.shrinking);
  const auto add_lines = [&](std::string_view word, const std::vector<std::string>& lines) {
    for (const std::string& line : lines) text += fmt::format("  {:<12}{}\n", std::exchange(word, ""), visible(line));
  };
  if (group.reproduction.shrunk && !folder.empty()) {
    const std::filesystem::path file = std::filesystem::path(folder) / group.reproduction.file;
    add_lines("steps", saved_steps(file));
    add_lines("key events", saved_key_events(read_plain(file).text));
  }
  if (!group.reproduction.decided.empty())
    text += fmt::format("  {:<12}{}\n", "why", visible(group.reproduction.decided));
  const auto add_file = [&](std::string_view word, const std::string& file) {
    if (!file.empty() && !folder.empty())
      text += fmt::format("  {:<12}{}{}{}\n", word, folder, folder.ends_with('/') ? "" : "/", file);
  };
  add_file("page", group.reproduction.page);
  add_file("log", group.reproduction.log);
  add_file("diagram", group.reproduction.diagram);
  const std::string replay = replay_command(report, group, folder);
  text += fmt::format("  {:<12}{}\n", "replay", replay);
  if (report.scenarios[group.scenario].system == "programs" && campaign::can_go_past(group.failure.claim))
    text += fmt::format("  {:<12}to find what it hides, fuzz with {}\n", "go on",
                        campaign::option_to_go_past({group.failure.claim}));
  if (group.reproduction.log.empty() || folder.empty()) return;
  if (const std::string run = program_name() + " run "; replay.starts_with(run))
    text += fmt::format("  {:<12}{} shell {} --node NODE [--at TIME]\n", "debug", program_name(),
                        replay.substr(run.size()));
  if (group.reproduction.shrunk)
    text += fmt::format("  {:<12}these files show the minimized run, whose times and details differ from those above\n",
                        "");
}

/// An obligation that fails the campaign, and for a property what leads there.
std::string unexpected_text(const campaign::ScenarioTally& scenario, const ListedObligation& failed) {
  std::string text = fmt::format("{} ({})", failed.doubt.reason, scenario.label());
  const std::string_view name = sim::subject_of(failed.id);
  if (sim::topic_of(failed.id) != sim::topics::property || is_assertion(name)) return text;
  if (!failed.doubt.remedy.empty()) return text + "; to reach it: " + failed.doubt.remedy;
  if (!name.contains('.')) return text;  // the scenario's own, which `describe` does not know
  return text + fmt::format("; for details: {} describe {}", program_name(), name);
}

/// A line such as `explored: 40,000 states from 20 starting points`, or empty without --explore.
std::string explored_text(const campaign::Report& report) {
  std::optional<campaign::Explored> all;
  for (const campaign::ScenarioTally& each : report.scenarios) campaign::add_explored(all, each.explored);
  if (!all) return "";
  return fmt::format("explored: {} from {}\n", counted(all->states, "state"), counted(all->moments, "starting point"));
}

std::string heading(const campaign::Report& report) {
  std::string text = fmt::format("{}, {}, {}", counted(report.seeds_run(), "seed"), counted(report.events(), "event"),
                                 counted(report.groups.size(), "distinct failure"));
  if (report.interrupted) text += "; interrupted";
  if (report.second_chances > 0)
    text += fmt::format("; {} repeated because a worker died", counted(report.second_chances, "run"));
  const bool is_baseline = report.seeds_run() == 1 && std::ranges::count(report.overrides, without_faults_setting) > 0;
  if (report.cut_short)
    text += is_baseline ? "; stopped because it fails without faults" : "; stopped at --max-failures";
  return text;
}

std::string tally_markdown(const campaign::ScenarioTally& scenario, const Tally& tally) {
  std::string text = fmt::format(" {}.", evidence_text(tally.evidence));
  if (const std::string activity = campaign::raft_activity_text(tally); !activity.empty())
    text += fmt::format(" Raft had {}.", activity);
  for (const ListedObligation& each : tally.listed(ObligationState::failed))
    text += fmt::format("\n\n**Unexpected**: {}.", markdown_text(unexpected_text(scenario, each)));
  for (const DoubtText& each : doubt_texts(tally)) {
    const std::optional<std::uint64_t> seed = each.obligation.seed;
    text += fmt::format("\n\n**Undecided**{}: {}.", seed ? fmt::format(" (seed {})", *seed) : "",
                        markdown_text(each.headline));
    for (const std::string& effect : each.effects) text += fmt::format(" Also: {}.", markdown_text(effect));
    text += fmt::format(" To decide it, {}.", markdown_text(each.remedy));
  }
  return text;
}

/// What the seeds did not get to. The counts of all that they did are in the JSON report.
std::string gaps_markdown(const campaign::ScenarioTally& scenario) {
  const auto is_unreached = [](const campaign::ClaimTally& claim, std::uint64_t seeds) {
    return claim.kind == ClaimKind::sometimes && claim.ignored < seeds && claim.reached == 0;
  };
  std::vector<std::string> silent;
  for (const auto& [id, fault] : scenario.faults)
    if (fault.fired == 0) silent.push_back(id);
  std::string text;
  if (!silent.empty())
    text += fmt::format("\nNever fired: {}.\n", markdown_text(fmt::format("{}", fmt::join(silent, ", "))));
  if (const std::size_t idle = names_where(scenario, is_unjudged).size() + names_where(scenario, is_unreached).size())
    text +=
        fmt::format("\nNo seed exercised {} of {} properties; `fuzz -v` lists them.\n", idle, scenario.claims.size());
  return text;
}

/// Of a scenario that expects a violation.
std::string expected_cell(const campaign::ScenarioTally& scenario) {
  if (scenario.violates.empty()) return "";
  const auto& telling = scenario.shown.telling;
  return fmt::format(" As expected, {}{}.", markdown_text(shown_text(scenario)),
                     telling ? fmt::format("; seed {} shows it", telling->seed) : "");
}

}  // namespace

std::string group_summary(const campaign::Report& report, const campaign::Group& group, const std::string& folder) {
  std::string text;
  write_group(text, report, group, folder);
  return text;
}

std::string replay_command(const campaign::Report& report, const campaign::Group& group, const std::string& folder) {
  const auto in_folder = [&](const std::string& file) {
    return shell_path((folder.ends_with('/') ? folder : folder + "/") + file);
  };
  if (group.failure.claim == campaign::nondeterminism) return whole_campaign(report, group);
  const std::string run = program_name() + " run ";
  const bool written = !group.reproduction.file.empty() && !folder.empty();
  if (written && group.reproduction.shrunk) return run + in_folder(group.reproduction.file);
  const campaign::ScenarioTally& scenario = report.scenarios[group.scenario];
  const std::string target = target_of(scenario);
  // What ended the process, or went on for too long, is seen from outside alone; what guided bred, by the whole search.
  const bool from_outside = !campaign::can_be_repeated(group);
  const bool bred = !group.mutations.empty() && group.reproduction.picks.empty();
  const std::string how = group.reproduction.picks.empty() || folder.empty()
                              ? strategy_options(run_strategy(report.strategy))
                              : " --picks " + in_folder(group.reproduction.picks);
  if (written && !from_outside && !bred) return run + in_folder(group.reproduction.file) + how;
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

std::string plain_summary(const campaign::Report& whole, const std::string& folder, bool details) {
  const std::vector<Tally> tallies = campaign::tallies_of(whole);
  const campaign::Report report = campaign::as_far_as_it_went(whole);
  const TestVerdict verdict = worst_verdict(tallies);
  std::string text =
      fmt::format("{}: {}\n", verdict == TestVerdict::violated ? "FAILED" : word_of(verdict), heading(report));
  for (const bool known : {false, true})
    for (const auto& [id, group] : report.groups)
      if (group.known == known) write_group(text, report, group, folder);
  for (std::uint64_t i = 0; i < tallies.size(); ++i)
    for (const ListedObligation& each : tallies[i].listed(ObligationState::failed))
      text += fmt::format("unexpected: {}\n", visible(unexpected_text(report.scenarios[i], each)));
  for (std::uint64_t i = 0; i < tallies.size(); ++i) write_doubts(text, report, i, tallies[i], folder);
  const std::vector<MeasuredRow> rows = rows_of(whole);
  for (const std::span<const MeasuredRow> table : tables_among(rows)) {
    text += fmt::format("measured: {}\n", visible(table.front().file));
    for (const std::string& line : table_lines(table)) text += fmt::format("  {}\n", line);
  }
  for (std::uint64_t i = 0; i < tallies.size(); ++i) write_scenario(text, report, i, tallies[i], details);
  return text + explored_text(report);
}

std::string markdown_summary(const campaign::Report& whole) {
  const std::vector<Tally> tallies = campaign::tallies_of(whole);
  const campaign::Report report = campaign::as_far_as_it_went(whole);
  std::string text = fmt::format(
      "<!-- {} -->\n# Fuzzing campaign: {}\n\n{}, seeds {}{}, {}.\n", output_mark, word_of(worst_verdict(tallies)),
      heading(report), report.seeds,
      report.shard.of > 1 ? fmt::format(" (shard {}/{})", report.shard.index, report.shard.of) : "", report.build);
  if (!report.groups.empty()) {
    text +=
        "\n## Failures\n\n| property | seeds | passing seeds for 95% confidence in a fix | example | signature | "
        "evidence | why | scenario |\n|---|---|---|---|---|---|---|---|\n";
    for (const auto& [id, group] : report.groups) {
      const std::uint64_t run = campaign::seeds_run_beside(report, group);
      text += fmt::format("| {}{} | {} of {} | {} | seed {} | {} | {} | {} | {} |\n", group.known ? "(known) " : "",
                          markdown_text(group.failure.claim), grouped(group.seeds), grouped(run),
                          grouped(campaign::clean_seeds_needed(report, group)), group.seed,
                          markdown_text(fmt::format("{}", fmt::join(group.failure.signature, "; "))),
                          markdown_text(group.failure.evidence), markdown_text(group.reproduction.decided),
                          markdown_text(group.reproduction.file));
    }
  }
  const std::vector<MeasuredRow> rows = rows_of(whole);
  for (const std::span<const MeasuredRow> table : tables_among(rows))
    text += fmt::format("\n## Measurements of {}\n\n{}", markdown_code(table.front().file), table_markdown(table));
  for (std::size_t i = 0; i < tallies.size(); ++i) {
    const campaign::ScenarioTally& scenario = report.scenarios[i];
    const bool has_row = !scenario.sweep.empty() && scenario.measurements.has_samples();
    if (has_row && tallies[i].verdict() == TestVerdict::passed && scenario.warnings.empty()) continue;
    text += fmt::format("\n## {}\n\n{}: {} in {}.{}\n", markdown_text(scenario.name), markdown_code(scenario.label()),
                        outcomes_text(tallies[i]), counted(scenario.runs, "seed"),
                        expected_cell(scenario) + tally_markdown(scenario, tallies[i]));
    for (const auto& [warning, seeds] : scenario.warnings)
      text += fmt::format("\n**Warning**, in {} of {} seeds: {}.\n", grouped(seeds), grouped(scenario.runs),
                          markdown_text(warning));
    text += gaps_markdown(scenario);
  }
  return text;
}

}  // namespace orrery::tools
