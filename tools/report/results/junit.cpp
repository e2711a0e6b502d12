// Each suite has the same cases at every run, so that CI systems can compare them over time, and one more for each
// failed test of the application. What was not checked is never a passed case.
#include "tools/report/results/junit.hpp"

#include <algorithm>
#include <iterator>
#include <map>

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/plan/doubts.hpp"
#include "tools/base/console/text.hpp"
#include "tools/engine/signature/deduplication.hpp"
#include "tools/engine/verdict/tally_json.hpp"
#include "tools/report/verdict/junit_xml.hpp"
#include "tools/report/verdict/tally_text.hpp"

namespace orrery::campaign {
namespace {

using Case = tools::JunitCase;
using Verdict = Case::Outcome;

bool is_error(std::string_view claim) {
  return claim == "crash" || claim == "hang" || claim == "stuck" || claim == nondeterminism;
}

bool failed_here(const Report& report, const Group& group, std::uint64_t scenario) {
  return std::ranges::any_of(
      report.failures, [&](const FailedSeed& each) { return each.group == group.id && each.scenario == scenario; });
}

/// The case of everything that failed under this name in one scenario.
Case case_of(const Report& report, std::uint64_t scenario, std::string name) {
  Case result;
  bool all_known = true;
  for (const auto& [id, group] : report.groups) {
    if (group.failure.claim != name || !failed_here(report, group, scenario)) continue;
    all_known = all_known && group.known;
    if (result.message.empty()) result.message = fmt::format("seed {}: {}", group.seed, group.failure.evidence);
    result.text += fmt::format("{}{}\n  {} of {} seeds, for example seed {}\n  {}\n", group.known ? "known: " : "", id,
                               group.seeds, seeds_run_beside(report, group), group.seed, group.failure.evidence);
    for (const std::string& part : group.failure.signature) result.text += fmt::format("  - {}\n", part);
    for (const Remarks::Output& output : group.failure.last_lines)
      for (const std::string& line : output.lines) result.text += fmt::format("  {} | {}\n", output.node, line);
    if (!group.reproduction.file.empty()) result.text += fmt::format("  orrery run {}\n", group.reproduction.file);
    result.outcome = is_error(name) ? Verdict::errored : Verdict::failed;
  }
  if (result.outcome != Verdict::passed && all_known) result.outcome = Verdict::skipped;
  result.name = std::move(name);
  return result;
}

/// A violated property must not pass because its seeds were merged into the group of another property.
void fail_merged(const Report& report, std::uint64_t scenario, std::uint64_t seeds, Case& one) {
  const bool has_new_failure = std::ranges::any_of(report.groups, [&](const auto& each) {
    return !each.second.known && failed_here(report, each.second, scenario);
  });
  one.outcome = has_new_failure ? Verdict::failed : Verdict::skipped;
  one.message = fmt::format("violated in {} of {} seeds, which are reported with a failure of the same cause", seeds,
                            report.scenarios[scenario].runs);
}

/// Fails or skips the case if the tally has this obligation, and it is not met.
void apply_obligation(const tools::Tally& tally, const std::string& id, Case& one) {
  const auto found = tally.obligations.find(id);
  if (found == tally.obligations.end() || one.outcome == Verdict::failed || one.outcome == Verdict::errored) return;
  const tools::ObligationState state = tally.state_of(found->second);
  if (state == tools::ObligationState::met) return;
  one.outcome = state == tools::ObligationState::failed ? Verdict::failed : Verdict::skipped;
  if (state != tools::ObligationState::waived || one.message.empty()) one.message = found->second.doubt.reason;
  if (const auto& seed = found->second.seed) one.text = fmt::format("seed {}\n", *seed);
}

Case property_case(const Report& report, std::uint64_t scenario, const tools::Tally& tally, const std::string& name) {
  const ClaimTally& claim = tally.claims.at(name);
  Case one = case_of(report, scenario, name);
  if (one.outcome != Verdict::passed) return one;
  if (claim.violated > 0) {
    const ScenarioTally& own = report.scenarios[scenario];
    if (own.violates.empty() && own.failed > 0) fail_merged(report, scenario, claim.violated, one);
    return one;
  }
  if (const tools::ClaimStatus status = tally.status_of(claim);
      status != tools::ClaimStatus::held && status != tools::ClaimStatus::reached) {
    one.outcome = Verdict::skipped;
    one.message =
        fmt::format("never {} in {} seeds", claim.kind == ClaimKind::sometimes ? "reached" : "checked", tally.runs);
  }
  apply_obligation(tally, sim::obligation_id(sim::topics::property, name), one);
  return one;
}

Case limit_case(const Report& report, std::uint64_t scenario, const std::string& statistic) {
  Case one{"limit " + statistic};
  for (const auto& [id, group] : report.groups) {
    if (group.failure.claim != "expectation" || !failed_here(report, group, scenario)) continue;
    if (sim::contains(group.failure.signature, "stat " + statistic))
      return {one.name, group.known ? Verdict::skipped : Verdict::failed, group.failure.evidence};
  }
  return one;
}

/// A test that fails in several groups is one case, which is skipped only if all of them are known.
std::vector<Case> failed_test_cases(const Report& report, std::uint64_t scenario) {
  std::vector<Case> cases;
  for (const auto& [id, group] : report.groups) {
    if (group.failure.failed_tests.empty() || !failed_here(report, group, scenario)) continue;
    for (const Remarks::FailedTest& test : group.failure.failed_tests) {
      const std::string name = fmt::format("test {}: {}", test.job, test.name);
      auto one = std::ranges::find(cases, name, &Case::name);
      if (one == cases.end()) one = cases.insert(one, {name, Verdict::skipped});
      const std::string message =
          fmt::format("seed {}: {}", group.seed, test.message.empty() ? "failed" : test.message);
      if (one->outcome == Verdict::skipped) one->message = message;
      if (!group.known) one->outcome = Verdict::failed;
      one->text += fmt::format("{}{}\n  {}\n", group.known ? "known: " : "", id, message);
      if (!group.reproduction.file.empty()) one->text += fmt::format("  orrery run {}\n", group.reproduction.file);
    }
  }
  return cases;
}

std::vector<Case> cases_of(const Report& report, std::uint64_t scenario, const tools::Tally& tally) {
  std::vector<Case> cases;
  cases.reserve(tally.claims.size() + tally.obligations.size());
  for (const auto& [name, claim] : tally.claims) cases.push_back(property_case(report, scenario, tally, name));
  for (const auto& [id, fault] : tally.faults) {
    Case& one = cases.emplace_back(Case{"fault " + id});
    if (fault.fired == 0) one = {one.name, Verdict::skipped, fmt::format("never fired in {} seeds", tally.runs)};
    apply_obligation(tally, sim::obligation_id(sim::topics::fault, id), one);
  }
  bool has_unchecked_limit = false;
  for (const tools::ListedObligation& each : tally.listed()) {
    const std::string_view topic = sim::topic_of(each.id);
    const std::string subject(sim::subject_of(each.id));
    const bool has_case =
        topic == sim::topics::fault || (topic == sim::topics::property && tally.claims.contains(subject));
    // A doubt about a whole run comes and goes, so it is left to the case `decided`.
    if (has_case || subject.empty() || topic == each.doubt.name) continue;
    Case& one =
        cases.emplace_back(Case{fmt::format("{} {}", topic == sim::topics::violation ? "violates" : topic, subject)});
    apply_obligation(tally, each.id, one);
    if (topic != sim::topics::limit) continue;
    has_unchecked_limit = has_unchecked_limit || one.outcome != Verdict::passed;
    if (one.outcome == Verdict::failed) continue;
    if (const Case missed = limit_case(report, scenario, subject); missed.outcome != Verdict::passed) one = missed;
  }
  for (const std::string_view other : other_failures) {
    Case& one = cases.emplace_back(case_of(report, scenario, std::string(other)));
    if (one.outcome == Verdict::passed && (tally.runs == 0 || (other == "expectation" && has_unchecked_limit)))
      one = {one.name, Verdict::skipped, tally.runs == 0 ? "no seed was run" : "a limit was not checked"};
  }
  std::ranges::move(failed_test_cases(report, scenario), std::back_inserter(cases));
  return cases;
}

/// An error if the result is undecided. Violations have cases of their own.
Case decided_case(const tools::Tally& tally) {
  Case result{"decided", Verdict::passed, {}, {}};
  for (const tools::DoubtText& each : tools::doubt_texts(tally)) {
    result.outcome = Verdict::errored;
    result.message += (result.message.empty() ? "undecided: " : "; ") + each.headline;
    result.text += fmt::format("{}\n  {}\n", each.headline, fmt::join(each.details(), "\n  "));
    if (const auto& seed = each.obligation.seed)
      result.text += fmt::format("  seed {} {}\n", *seed, each.obligation.file);
  }
  return result;
}

/// `scenarios.raft.chaos#wrong` of ../scenarios/raft/chaos.json: folders are packages. Jenkins cuts the name of a class
/// off at its last dot, so none stands in it; GitLab knows a case by its class and its name, so both tell it apart.
std::string class_of(const ScenarioTally& tally) {
  static constexpr std::string_view ending = ".json";
  std::string_view path = tally.file;
  if (path.ends_with(ending)) path.remove_suffix(ending.size());
  std::string name;
  for (const std::string_view part : sim::parts_of(path, '/')) {
    if (part.empty() || part == "." || part == "..") continue;
    if (!name.empty()) name += '.';
    name += sim::replaced(std::string(part), ".", "_");
  }
  return tally.variant.empty() ? name : name + "#" + sim::replaced(tally.variant, ".", "_");
}

/// The scenario's fraction of the campaign's time. Seeds from before a resume are assumed to have taken as long as the
/// measured ones. If a scenario has no measured seed, all times are estimated from the numbers of events.
double fraction_of_time(const Report& report, const ScenarioTally& of) {
  const bool is_measured =
      std::ranges::all_of(report.scenarios, [](const ScenarioTally& each) { return each.timed_seeds > 0; });
  const auto weight = [&](const ScenarioTally& tally) {
    if (!is_measured) return static_cast<double>(tally.events + 1);
    return static_cast<double>(tally.timed_ns + 1) / static_cast<double>(tally.timed_seeds) *
           static_cast<double>(tally.runs);
  };
  double sum = 0;
  for (const ScenarioTally& tally : report.scenarios) sum += weight(tally);
  return sum > 0 ? weight(of) / sum : 0;
}

tools::JunitSuite suite_of(const Report& report, std::uint64_t scenario, std::size_t number, const std::string& when) {
  const tools::Tally counts = tally_of(report, scenario);
  const ScenarioTally& tally = report.scenarios[scenario];
  const double seconds = static_cast<double>(report.wall_ns) / 1e9 * fraction_of_time(report, tally);
  tools::JunitSuite suite{.name = tally.label(), .cases = cases_of(report, scenario, counts)};
  suite.cases.push_back(decided_case(counts));
  for (Case& each : suite.cases) {
    each.type = each.name;
    if (!tally.sweep.empty()) each.name += fmt::format(" [{}]", tally.sweep);  // as a test's parameters
    each.message = each.message.substr(0, each.message.find('\n'));
    each.seconds = seconds / static_cast<double>(suite.cases.size());
  }
  suite.attributes = {{"package", tally.system},
                      {"id", std::to_string(number)},
                      {"time", fmt::format("{:.3f}", seconds)},
                      {"timestamp", when},
                      {"hostname", "localhost"}};
  suite.properties = {{"verdict", tools::word_of(counts.verdict())},
                      {"evidence", tools::evidence_text(counts.evidence)},
                      {"obligations", tools::obligations_text(counts)},
                      {"build", report.build},
                      {"seeds", report.seeds},
                      {"seeds_run", std::to_string(tally.runs)},
                      {"mutants", fmt::format("{}", fmt::join(tally.mutants, ","))}};
  std::string& warnings = suite.standard_error.emplace();
  for (const auto& [warning, seeds] : tools::warnings_and_doubts(counts))
    warnings += fmt::format("warning, in {} of {} seeds: {}\n", seeds, tally.runs, warning);
  return suite;
}

}  // namespace

std::string time_text(std::time_t time) { return fmt::format("{:%Y-%m-%dT%H:%M:%S}", fmt::gmtime(time)); }

std::string junit_of(std::string_view command, std::span<const Report> reports, const std::string& when) {
  std::vector<tools::JunitSuite> suites;
  std::map<std::pair<std::string, std::string>, int> uses;  // CI systems keep only one case of a class and a name
  for (const Report& report : reports)
    for (std::uint64_t i = 0; i < report.scenarios.size(); ++i) {
      tools::JunitSuite& suite = suites.emplace_back(suite_of(report, i, suites.size(), when));
      suite.name = fmt::format("{} {}", command, suite.name);
      for (Case& each : suite.cases) {
        each.class_name = fmt::format("{}.{}", command, class_of(report.scenarios[i]));
        if (const int use = ++uses[{each.class_name, each.name}]; use > 1) each.name += fmt::format(" ({})", use);
      }
    }
  return tools::junit_xml(suites);
}

}  // namespace orrery::campaign
