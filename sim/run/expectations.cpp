// Expectations: outcome, operations, numbers, the state at the end.
#include "sim/run/expectations.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/number_test.hpp"
#include "sim/language/text_values.hpp"
#include "sim/language/words.hpp"
#include "sim/run/expected_statistics.hpp"
#include "sim/world/event_text.hpp"

namespace orrery::sim {
namespace {

std::string outcome_text(const RunResult& result) {
  if (result.outcome == RunOutcome::violation) return "violates " + result.violation->claim;
  std::string text(name_of(result.outcome));
  if (!result.failure.empty()) text += ": " + result.failure.substr(0, result.failure.find('\n'));
  return text;
}

/// How to see whether the expected claim falls, where another one fell first.
std::string how_to_judge_alone(const Plan& plan, const Violation& first) {
  const std::string& wanted = plan.expect.violates.front();
  const bool is_written = std::ranges::contains(plan.written_claims, wanted, &WrittenClaim::id);
  const std::string how =
      is_written || is_handler_failure(wanted)
          ? fmt::format("remove {} from \"check\" to let the run continue to the expected violation", first.claim)
          : fmt::format("\"check\": [\"{0}\"] checks only {0}", wanted);
  return "a run ends at its first violation, whether or not that is the expected one: " + how;
}

ExpectationReport judge_outcome(const Plan& plan, const RunResult& result) {
  const Expectation& expect = plan.expect;
  ExpectationReport report{"outcome", {}, outcome_text(result), false};
  switch (expect.kind) {
    case Expectation::Kind::pass:
      report.expected = "pass";
      report.ok = result.outcome == RunOutcome::pass;
      break;
    case Expectation::Kind::any:
      report.expected = "any";
      report.ok = result.outcome == RunOutcome::pass || result.outcome == RunOutcome::violation;
      break;
    case Expectation::Kind::violates:
      report.expected = "violates " + fmt::format("{}", fmt::join(expect.violates, " or "));
      report.ok = std::any_of(expect.violates.begin(), expect.violates.end(), [&](const std::string& name) {
        if (result.outcome == RunOutcome::crash) return is_handler_failure(name) && result.failure.starts_with(name);
        return result.violation && result.violation->claim == name;
      });
      if (!report.ok && result.outcome == RunOutcome::violation)
        report.advice = how_to_judge_alone(plan, *result.violation);
      if (!report.ok && result.outcome == RunOutcome::pass && !plan.quiet)
        report.advice = "this seed does not trigger the violation; `orrery fuzz` searches for one that does";
      break;
  }
  return report;
}

bool passes(std::int64_t value, std::string_view test) {
  const auto read = read_number_test(test);
  return read && read->passes(value);
}

/// A number or duration passes a test of numbers, never a text that is none; anything else is compared as text.
bool passes_value(const PathValue& value, std::string_view text, std::string_view test) {
  if (const auto* number = std::get_if<std::int64_t>(&value)) return passes(*number, test);
  if (const auto* duration = std::get_if<Duration>(&value)) return passes(duration->count(), test);
  if (const auto* ratio = std::get_if<Ratio>(&value)) {
    const auto read = read_number_test(test, billion);
    return read && read->passes(ratio->parts_per_billion);
  }
  return text == trimmed(test);
}

/// Of an operation: how it ends is not known yet.
bool is_open(std::string_view actual) { return actual == "open" || actual == "not invoked"; }

/// A test on how an operation ended: `ok 1`, `fail | unknown`; a bare outcome allows any result.
bool passes_outcome(std::string_view actual, std::string_view test) {
  return std::ranges::any_of(parts_of(test, '|'), [&](std::string_view one) {
    return actual == trimmed(one) || actual.substr(0, actual.find(' ')) == trimmed(one);
  });
}

}  // namespace

std::vector<ExpectationReport> judge_expectations(const Plan& plan, const RunResult& result, const Evaluator& at_end) {
  const Expectation& expect = plan.expect;
  // Of a part of a run is judged what it has come to, and not what might still have come.
  const bool part = result.cut_short;
  std::vector<ExpectationReport> reports;
  if (!part || result.outcome != RunOutcome::pass || expect.kind != Expectation::Kind::violates)
    reports.push_back(judge_outcome(plan, result));
  if (expect.before && !part)
    reports.push_back({"violation before", text_of(*expect.before),
                       result.violation ? text_of(result.violation->at) : "no violation",
                       result.violation && result.violation->at <= *expect.before});
  if (!expect.node.empty() && !part) {
    const std::string node =
        result.violation && result.violation->node != no_node ? plan.nodes[result.violation->node.value].name : "none";
    reports.push_back({"violation at node", expect.node, node, node == expect.node});
  }
  const bool ended_early = part || result.outcome != RunOutcome::pass;
  // With another seed, a correct system may be in a state that no option describes.
  const bool needs_answers = !ended_early && !plan.questions_optional && result.seed == plan.seed;
  for (std::size_t i = 0; i < result.questions.size() && needs_answers; ++i) {
    const QuestionReport& question = result.questions[i];
    std::vector<std::string> right;
    for (const std::size_t option : question.right) right.push_back(question.options[option]);
    std::string actual = "never asked";
    if (question.asked) actual = "asked but never evaluated";
    if (question.judged) actual = right.empty() ? "no option is true" : fmt::format("{}", fmt::join(right, " and "));
    reports.push_back(
        {fmt::format("question {}", i + 1), "exactly one option is true", std::move(actual), right.size() == 1});
  }
  const auto reached = [&](const std::string& name) {
    return std::ranges::any_of(result.claims,
                               [&](const ClaimReport& each) { return each.info.name == name && each.holds; });
  };
  for (const std::string& name : expect.sometimes)
    if (const bool came = reached(name); came || !(part || plan.is_fuzzed()))  // a campaign needs it of some seed only
      reports.push_back({"sometimes " + name, "reached", came ? "reached" : "not reached", came});
  for (const std::string& name : expect.not_reached)
    if (const bool came = reached(name); came || !part)
      reports.push_back({"claim " + name, "not reached", came ? "reached" : "not reached", !came});
  const auto judge_operation = [&](const std::string& id, const std::string& test) {
    const auto found = result.operations.find(id);
    // A run that ended early doesn't tell what an operation would have come to.
    const bool over = found != result.operations.end() && !is_open(found->second);
    if (!over && ended_early) return;
    const std::string actual = found == result.operations.end() ? "not invoked" : found->second;
    reports.push_back({"operation " + id, test, actual, passes_outcome(actual, test)});
  };
  for (const auto& [id, test] : expect.operations) judge_operation(id, test);
  for (const Script& script : plan.scripts)
    for (const ScriptedOperation& operation : script.operations) {
      const bool invoked = result.operations.contains(operation.id);
      const bool owed = invoked || (!ended_early && !script.of_action);
      if (!operation.expect.empty() && owed) judge_operation(operation.id, operation.expect);
    }
  if (part) return reports;
  for (ExpectationReport& report : judge_statistics_of_run(plan, result)) reports.push_back(std::move(report));
  for (const auto& [expression, test] : expect.state) {
    bool ok = true;
    std::string actual;
    const auto values = at_end.values(parse_expression(expression));
    for (const PathValue& value : values) {
      const std::string text = text_of(plan, value);
      ok = ok && passes_value(value, text, test);
      actual += (actual.empty() ? "" : ", ") + text;
    }
    reports.push_back({"state " + expression, test, values.empty() ? "no such value" : actual, ok && !values.empty()});
  }
  return reports;
}

}  // namespace orrery::sim
