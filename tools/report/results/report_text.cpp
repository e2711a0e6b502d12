// A result is one paragraph: the verdict, then lines that each begin with their topic.
#include "tools/report/results/report_text.hpp"

#include <algorithm>
#include <ostream>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/plan/backend.hpp"
#include "sim/plan/needs.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/render/events/text.hpp"
#include "tools/report/results/measurement_table.hpp"
#include "tools/report/results/program_log.hpp"
#include "tools/report/verdict/tally_text.hpp"

namespace orrery::tools {
namespace {

class Paragraph {
 public:
  explicit Paragraph(Console& console) : console_(console) {}

  void line(std::string_view word, std::string_view text) {
    console_.out << "  " << console_.painted(Paint::faint, fmt::format("{:<11}", word)) << text << '\n';
  }
  void deeper(std::string_view text) { console_.out << fmt::format("  {:<11}{}\n", "", text); }

 private:
  Console& console_;
};

/// What a run did that its scenario does not expect, or else how it ended.
std::string ending_text(const sim::Plan& plan, const sim::RunResult& run) {
  if (run.violation) return run.violation->claim + " is violated";
  if (run.outcome == sim::RunOutcome::crash) return "the code under test crashed";
  if (run.outcome == sim::RunOutcome::hang) return "the run does not end";
  if (run.outcome == sim::RunOutcome::stuck) return "a step cannot be taken";
  if (plan.expect.kind != sim::Expectation::Kind::violates) return {};
  return fmt::format("the scenario expects a violation of {}, and there is none",
                     fmt::join(plan.expect.violates, " or "));
}

std::string reason_for_failure(const ShownRuns& result) {
  const std::vector<ShownExpectation> expectations = result.expectations();
  const auto missed = std::ranges::find(expectations, false, &ShownExpectation::ok);
  const auto failed =
      std::ranges::find(result.runs, false, [](const SeededRun& run) { return run.result.as_expected; });
  std::string reason = failed == result.runs.end() ? "" : ending_text(*result.plan, failed->result);
  if (missed != expectations.end() && missed->what != "outcome")
    reason = missed->what.starts_with("stat ") ? fmt::format("the limit on {} is missed", missed->what.substr(5))
                                               : missed->what + " is not as the scenario expects";
  if (result.tally.runs == 1 || result.tally.failed == 0) return reason;
  return fmt::format("{} ({} of {} runs failed)", reason, result.tally.failed, result.tally.runs);
}

std::string reason_for_verdict(const ShownRuns& result) {
  if (result.tally.verdict() == TestVerdict::violated) return reason_for_failure(result);
  if (result.tally.verdict() == TestVerdict::undecided) return doubt_texts(result.tally).at(0).obligation.doubt.reason;
  const auto ended = std::ranges::find_if(
      result.runs, [](const SeededRun& run) { return run.result.outcome != sim::RunOutcome::pass; });
  if (ended == result.runs.end()) return {};
  return fmt::format("{}, as the scenario {}", ending_text(*result.plan, ended->result),
                     result.plan->expect.kind == sim::Expectation::Kind::any ? "allows" : "expects");
}

void write_heading(Console& console, TestVerdict verdict, std::string_view reason, const std::string& name,
                   const std::string& source) {
  console.out << console.painted(verdict == TestVerdict::passed ? Paint::good : Paint::bad, opening_word(verdict))
              << (reason.empty() ? "" : ": ") << visible(reason) << '\n';
  Paragraph(console).line("scenario", fmt::format("{}  {}", console.painted(Paint::strong, visible(name)),
                                                  console.painted(Paint::faint, visible(source))));
}

std::string source_of(const ShownRuns& result) {
  const std::uint64_t first = result.first().seed;
  if (result.tally.runs == 1) return fmt::format("{}, seed {}", label_of(*result.plan), first);
  return fmt::format("{}, seeds {}..{}", label_of(*result.plan), first, first + result.tally.runs - 1);
}

void write_key_events(Paragraph& paragraph, const std::vector<RunSummary::Line>& summary, bool is_verbose) {
  std::size_t omitted = 0;
  for (const RunSummary::Line& line : summary) {
    if (line.is_leading || is_verbose)
      paragraph.line(print_duration(round_ms(line.at)), visible(line.text));
    else
      ++omitted;
  }
  if (omitted > 0) paragraph.deeper(fmt::format("and {} more (see -v)", omitted));
}

void write_run(Paragraph& paragraph, const ShownRuns& result, bool with_rates) {
  const double seconds = static_cast<double>(std::max<std::uint64_t>(result.report.wall_ns, 1)) / 1e9;
  const double simulated = static_cast<double>(result.sum().simulated_ns) / 1e9;
  std::string line = fmt::format("{} simulated, {}, in {}", print_duration(Duration(result.sum().simulated_ns)),
                                 counted(result.sum().events, "event"), rough_time(result.report.wall_ns));
  if (with_rates)
    line +=
        fmt::format(" ({} events/s, {} times real time)",
                    rough_count(static_cast<double>(result.sum().events) / seconds), rough_count(simulated / seconds));
  paragraph.line("run", line);
}

/// The JSON report has the released names of these.
std::string status_text(ClaimStatus status) {
  if (status == ClaimStatus::held) return "passed";
  return status == ClaimStatus::not_judged ? "unchecked" : word_of(status);
}

/// How much was checked. Properties that matter are obligations, so without -v the doubts say all that is needed.
void write_tally(Paragraph& paragraph, const ShownRuns& result) {
  const Tally& tally = result.tally;
  std::uint64_t held = 0;
  std::uint64_t violated = 0;
  std::uint64_t checks = 0;
  for (const auto& [name, claim] : tally.claims) {
    checks += claim.checks;
    held += tally.status_of(claim) == ClaimStatus::held ? 1U : 0U;
    violated += tally.status_of(claim) == ClaimStatus::violated ? 1U : 0U;
  }
  const bool is_all = held > 1 && tally.verdict() != TestVerdict::undecided;
  const std::string line = violated > 0 ? fmt::format("{} violated, {} passed", violated, held)
                                        : fmt::format("{}{} passed", is_all ? "all " : "", held);
  paragraph.line("properties", fmt::format("{}; checked {}", line, counted(checks, "time")));
  if (result.outcome() != sim::RunOutcome::pass) return;
  std::vector<std::string> unchecked;
  for (const sim::ClaimReport& claim : result.first().claims)
    if (std::string name(claim.info.name); tally.status_of(tally.claims.at(name)) == ClaimStatus::not_judged &&
                                           claim.info.kind != ClaimKind::sometimes &&
                                           sim::has_what_it_needs(*result.plan, claim.info.needs))
      unchecked.push_back(std::move(name));
  if (!unchecked.empty() && !result.cut_short)
    paragraph.deeper("not exercised by this run: " + visible(diagrams::joined(unchecked)));
  paragraph.line("evidence", evidence_text(tally.evidence));
  if (!tally.obligations.empty()) paragraph.line("tally", obligations_text(tally));
  for (const ListedObligation& each : tally.listed())
    paragraph.deeper(visible(fmt::format("{:<9}{}: {}", name_of(each.state), each.id, outcome_text(tally, each))));
}

/// How the operations of all workloads ended: the figures named `<workload>.ops.<outcome>`.
void write_operations(Paragraph& paragraph, const ShownRuns& result) {
  if (result.plan->streams.empty()) return;
  std::vector<std::string> parts;
  const auto total = [&](std::string_view what) {
    const std::string ending = fmt::format(".ops.{}", what);
    std::uint64_t count = 0;
    for (const auto& [name, value] : result.statistics)
      if (name.ends_with(ending)) count += static_cast<std::uint64_t>(value);
    return count;
  };
  const auto add = [&](std::uint64_t count, std::string_view what) {
    if (count > 0) parts.push_back(fmt::format("{} {}", grouped(count), what));
  };
  for (const std::string_view outcome : outcome_names) add(total(outcome), outcome);
  if (parts.empty()) parts.emplace_back("none completed");
  add(total("invoked") - total("ok") - total("fail") - total("unknown"), "still open");
  add(total("waiting"), "never began");
  std::int64_t slowest = 0;
  for (const auto& [name, value] : result.statistics)
    if (name.ends_with(".latency.max_ns")) slowest = std::max(slowest, value);
  std::string line = diagrams::joined(parts);
  if (slowest > 0) line += fmt::format("; the slowest took {}", print_duration(round_ms(Duration(slowest))));
  paragraph.line("operations", line);
}

/// A run whose scripted operations fail may pass without having shown what its author meant it to.
void write_failed_operations(Paragraph& paragraph, const ShownRuns& result) {
  constexpr std::size_t listed_max = 4;
  std::vector<std::string> failed;
  for (const sim::Script& script : result.plan->scripts)
    for (const sim::ScriptedOperation& operation : script.operations)
      if (const auto found = result.first().operations.find(operation.id);
          found != result.first().operations.end() &&
          (found->second.starts_with("fail") || found->second.starts_with("unknown")))
        failed.push_back(
            fmt::format("`{}` by {}: {}", operation.text, result.plan->nodes[script.client.value].name, found->second));
  if (failed.empty()) return;
  paragraph.line("scripted", fmt::format("{} of {} did not succeed", failed.size(),
                                         counted(result.first().operations.size(), "operation")));
  for (std::size_t i = 0; i < std::min(listed_max, failed.size()); ++i) paragraph.deeper(visible(failed[i]));
  if (failed.size() > listed_max) paragraph.deeper(fmt::format("and {} more (see -v)", failed.size() - listed_max));
}

void write_faults(Paragraph& paragraph, const ShownRuns& result) {
  std::vector<std::string> parts;
  for (const std::string& id : result.faults) {
    const FaultTally& fault = result.tally.faults.at(id);
    std::string part = fault.fired == 0 ? id + " never" : fmt::format("{} {}x", id, grouped(fault.fired));
    if (fault.skipped > 0) part += fmt::format(" ({} skipped)", grouped(fault.skipped));
    parts.push_back(std::move(part));
  }
  if (!parts.empty()) paragraph.line("faults", diagrams::joined(parts));
}

void write_violations(Console& console, Paragraph& paragraph, const ShownRuns& result) {
  static constexpr std::size_t most = 3;
  const std::vector<const SeededRun*> violating = result.violating_runs();
  const std::vector<std::string> failures = result.failure_texts();
  for (std::size_t i = 0; i < std::min(most, violating.size()); ++i) {
    const auto& [run, node] = *violating[i];
    const sim::Violation& violation = run.violation.value();
    const std::uint64_t seed = run.seed;
    std::string line = fmt::format("{} at {}, event {}", console.painted(Paint::strong, visible(violation.claim)),
                                   print_duration(violation.at), violation.event);
    if (!node.empty()) line += fmt::format(", {}", node);
    if (result.tally.runs > 1) line += fmt::format(", seed {}", seed);
    paragraph.line("violation", line);
    for (const std::string_view part : sim::parts_of(violation.evidence, '\n')) paragraph.deeper(visible(part));
    const std::vector<sim::DefaultDeadline>& deadlines = result.plan->deadlines;
    if (const auto deadline = std::ranges::find(deadlines, violation.claim, &sim::DefaultDeadline::property);
        deadline != deadlines.end() && seed == result.plan->seed && sum_of(deadline->terms) > Duration(0))
      paragraph.line("deadline", deadline->text() + R"(; "within" in "check" sets another)");
    std::string_view heading = "last lines";
    if (i == 0)
      for (const std::string& printed : last_lines_text(run.remarks.last_lines))
        paragraph.line(std::exchange(heading, ""), printed);
  }
  if (violating.size() > most) paragraph.deeper(fmt::format("and {} more", violating.size() - most));
  // A run keeps evidence only for its first violation, but one event can violate several properties.
  const auto shown = std::span(violating).first(std::min(most, violating.size()));
  std::vector<std::string> others;
  for (const std::string& name : result.claims)
    if (result.tally.claims.at(name).violated > 0 && std::ranges::none_of(shown, [&](const SeededRun* each) {
          return each->result.violation.value().claim == name;
        }))
      others.push_back(name);
  if (!others.empty())
    paragraph.line("violation", fmt::format("{}{}", shown.empty() ? "" : "also ", visible(diagrams::joined(others))));
  for (std::size_t i = 0; i < std::min(most, failures.size()); ++i) {
    const std::vector<std::string_view> lines = sim::parts_of(failures[i], '\n');
    paragraph.line(word_of(result.outcome()), visible(lines.front()));
    for (const std::string_view cause : std::span(lines).subspan(1)) paragraph.deeper(visible(cause));
  }
}

void write_warnings(Console& console, Paragraph& paragraph, const ShownRuns& result) {
  bool is_in_heading = result.tally.verdict() == TestVerdict::undecided && result.tally.runs == 1;
  for (const DoubtText& each : doubt_texts(result.tally)) {
    const std::optional<std::uint64_t> seed = result.tally.runs > 1 ? each.obligation.seed : std::nullopt;
    const std::string& text = std::exchange(is_in_heading, false) ? each.obligation.doubt.name : each.headline;
    paragraph.line("doubt",
                   console.painted(Paint::bad, visible(text) + (seed ? fmt::format(" (seed {})", *seed) : "")));
    for (const std::string& line : each.details()) paragraph.deeper(visible(line));
  }
  for (const auto& [warning, runs] : result.tally.warnings) {
    const std::string where = result.tally.runs > 1 ? fmt::format("in {} of {} runs: ", runs, result.tally.runs) : "";
    paragraph.line("WARNING", console.painted(Paint::bad, where + visible(warning)));
  }
}

void write_expectations(Console& console, Paragraph& paragraph, const ShownRuns& result) {
  for (const ShownExpectation& each : result.expectations()) {
    if (each.ok && !each.published.empty()) {
      const std::string name = each.what.substr(each.what.find(' ') + 1);
      paragraph.line("published", visible(fmt::format("{}: {} ({})", name, each.published, each.source)));
      paragraph.deeper(visible("measured: " + each.actual));
      continue;
    }
    const bool is_in_heading = each.what == "outcome" && result.plan->expect.kind == sim::Expectation::Kind::pass;
    if ((each.ok || is_in_heading) && console.verbosity < 1) continue;
    std::string text = visible(fmt::format("{}: expected {}, got {}", each.what, each.expected, each.actual));
    if (!each.ok && each.runs_missed < result.tally.runs)
      text += fmt::format(" (in {} of {} runs, first with seed {})", each.runs_missed, result.tally.runs, each.seed);
    if (each.is_pooled) text += fmt::format(" (worst seed: {})", each.seed);
    paragraph.line(each.ok ? "expected" : "unexpected", console.painted(each.ok ? Paint::good : Paint::bad, text));
    if (!each.advice.empty()) paragraph.deeper(visible(each.advice));
  }
}

/// For a violation by unmodified binaries: the command that gives a node the terminal if Python's debugger has quit for
/// lack of one, and otherwise the command that opens a shell at the violation.
void write_debugging_hint(Paragraph& paragraph, const ShownRuns& result) {
  const std::vector<const SeededRun*> violating = result.violating_runs();
  if (result.tally.failed == 0 || violating.empty() || !sim::backend_of(*result.plan->system).runs_binaries) return;
  const SeededRun& first = *violating.front();
  const NodeId at = first.result.violation.value().node;
  for (const auto& [node, lines] : first.result.remarks.last_lines)
    if (std::ranges::any_of(lines, [](const std::string& line) { return line.ends_with("BdbQuit"); }))
      return paragraph.line("to debug", fmt::format("breakpoint() needs a terminal: {} --terminal {}", result.reproduce,
                                                    shell_word(node)));
  std::string command = result.reproduce;
  const std::size_t verb = command.find(" run ");
  if (verb == std::string::npos || command.contains(" --events ")) return;
  command = sim::replaced(command.replace(verb + 1, 3, "shell"), " --until ", " --at ");
  const std::vector<sim::NodeSetup>& nodes = result.plan->nodes;
  const bool has_program = at != no_node && nodes[at.value].kind() != "client";
  paragraph.line("to debug",
                 fmt::format("{} --node {}", command, shell_word(has_program ? first.violated_at : nodes[0].name)));
}

void write_details(Paragraph& paragraph, const ShownRuns& result) {
  paragraph.line("digest", to_string(result.digest));
  for (const std::string& name : result.claims) {
    const ClaimTally& claim = result.tally.claims.at(name);
    paragraph.line("property", fmt::format("{:<11} {:>12}  {}", status_text(result.tally.status_of(claim)),
                                           grouped(claim.checks), visible(name)));
  }
  for (const sim::DefaultDeadline& deadline : result.plan->deadlines)
    paragraph.line("deadline", visible(fmt::format("{}: {}", deadline.property, deadline.text())));
  for (const auto& [id, outcome] : result.first().operations)
    paragraph.line("operation", visible(fmt::format("{}: {}", id, outcome)));
  for (const auto& [name, value] : result.statistics) {
    const bool time = name.ends_with("_ns");
    paragraph.line("statistic", fmt::format("{} {}", time ? name.substr(0, name.size() - 3) : name,
                                            time ? print_duration(Duration(value)) : fmt::format("{}", value)));
  }
  for (const auto& [name, value] : result.fractions)
    paragraph.line("statistic", fmt::format("{} {}", name, sim::text_of_figure(value, sim::Unit::count)));
}

void write_table(Console& console, std::span<const MeasuredRow> rows) {
  for (const std::string& line : table_lines(rows)) console.out << "  " << line << '\n';
}

/// `with_measurements`: no table above has them.
void write_paragraph(Console& console, const ShownRuns& result, bool with_measurements) {
  if (console.verbosity < 0 && exit_status_of(result.tally) == as_expected) return;
  write_heading(console, result.tally.verdict(), reason_for_verdict(result), result.plan->name, source_of(result));
  Paragraph paragraph(console);
  write_violations(console, paragraph, result);
  if (with_measurements && result.sum().measurements.has_samples()) {
    if (result.tally.runs == 1)
      paragraph.line("measured", measurement_line(result.sum().measurements));
    else
      write_table(console, rows_of(std::span(&result, 1)));
  }
  write_warnings(console, paragraph, result);
  write_expectations(console, paragraph, result);
  write_key_events(paragraph, result.summary, console.verbosity > 0);
  write_run(paragraph, result, console.verbosity > 0);
  if (result.pct && result.pct->chains == 0)
    paragraph.line("WARNING", std::string(idle_pct_warning));
  else if (result.pct)
    paragraph.line("pct", fmt::format("with n = {} causal chains, k = {} steps and bug depth d = {}, a run finds a bug "
                                      "of that depth with probability at least 1/(n k^(d-1)) = {:.2g}",
                                      result.pct->chains, result.pct->steps, result.pct->depth, result.pct->bound));
  if (console.verbosity > 0) write_tally(paragraph, result);
  write_operations(paragraph, result);
  write_failed_operations(paragraph, result);
  if (result.summary.empty() || console.verbosity > 0) write_faults(paragraph, result);
  if (result.verified) paragraph.line("digest", to_string(result.digest) + " (ran twice: same digest)");
  if (console.verbosity > 0) write_details(paragraph, result);
  if (result.idle_mutants)
    paragraph.line("mutants", diagrams::joined(result.plan->mutants) +
                                  " had no effect: the run is the same as with the correct code");
  if (!result.draw.empty()) paragraph.line("to draw it", result.draw);
  write_debugging_hint(paragraph, result);
}

/// `5 results: 3 passed, 2 undecided`.
std::string verdict_counts(std::span<const TestVerdict> verdicts) {
  std::vector<std::string> parts;
  for (const TestVerdict verdict : {TestVerdict::passed, TestVerdict::violated, TestVerdict::undecided})
    if (const auto count = std::ranges::count(verdicts, verdict))
      parts.push_back(fmt::format("{} {}", count, opening_word(verdict)));
  return fmt::format("{}: {}", counted(verdicts.size(), "result"), diagrams::joined(parts));
}

/// Whether its row in a table leaves nothing that a reader should know.
bool is_told_by_row(const ShownRuns& result) {
  const auto is_in_row = [](const ShownExpectation& each) {
    return each.published.empty() && (each.ok || each.what.starts_with("stat "));
  };
  return result.outcome() == sim::RunOutcome::pass && result.tally.warnings.empty() && !result.pct &&
         !result.verified && doubt_texts(result.tally).empty() && std::ranges::all_of(result.expectations(), is_in_row);
}

}  // namespace

void write_result(Console& console, const ShownRuns& result) { write_paragraph(console, result, true); }

void write_results(Console& console, std::span<const ShownRuns> results) {
  const std::vector<MeasuredRow> rows = rows_of(results);
  const bool has_table = rows.size() > 1 && console.verbosity >= 0 && !tables_among(rows).empty();
  if (has_table) {
    const MeasuredRow& first = rows.front();
    const bool has_equal_runs = std::ranges::count(rows, first.runs, &MeasuredRow::runs) == std::ssize(rows);
    const std::vector<TestVerdict> verdicts = verdicts_of(results);
    const TestVerdict worst = std::ranges::max(verdicts);
    write_heading(console, worst, worst == TestVerdict::passed ? "" : verdict_counts(verdicts), first.scenario,
                  first.file + (has_equal_runs ? ", " + counted(first.runs, "run") + " each" : ""));
    write_table(console, rows);
  }
  for (const ShownRuns& each : results)
    if (!has_table || console.verbosity > 0 || each.plan->sweep.empty() || !is_told_by_row(each))
      write_paragraph(console, each, !has_table);
}

void write_summary(Console& console, std::span<const ShownRuns> results, const campaign::Report& skipped) {
  for (std::size_t i = 0; i < skipped.scenarios.size(); ++i) {
    const Tally tally = campaign::tally_of(skipped, i);
    const Doubt& doubt = tally.obligations.begin()->second.doubt;
    write_heading(console, tally.verdict(), doubt.reason, skipped.scenarios[i].file, doubt.remedy);
  }
  const std::vector<TestVerdict> verdicts = verdicts_of(results, skipped);
  if (verdicts.empty()) return;
  const auto worst = std::ranges::max_element(verdicts);
  const bool has_passed = *worst == TestVerdict::passed;
  if (verdicts.size() > 1 && (console.verbosity >= 0 || !has_passed))
    console.out << console.painted(has_passed ? Paint::good : Paint::bad, verdict_counts(verdicts)) << '\n';
  if (*worst == TestVerdict::violated)
    console.out << results[static_cast<std::size_t>(worst - verdicts.begin())].reproduce << '\n';
}

}  // namespace orrery::tools
