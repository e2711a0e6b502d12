// One paragraph a result: a title, then lines of a word and what there is to say of it.
#include "tools/report/results/report_text.hpp"

#include <algorithm>
#include <array>
#include <ostream>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/plan/backend.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/loading.hpp"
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

std::string joined(const std::vector<std::string>& words, std::string_view between) {
  return fmt::format("{}", fmt::join(words, between));
}

std::string title(const Console& console, const PlanResult& result) {
  const std::string seeds = result.runs == 1
                                ? fmt::format("seed {}", result.first_seed)
                                : fmt::format("seeds {}..{}", result.first_seed, result.first_seed + result.runs - 1);
  const bool good = result.tally.verdict() == TestVerdict::passed;
  std::string outcome(word_of(result.outcome));
  if (result.outcome_runs < result.runs) outcome += fmt::format(" in {} of {} runs", result.outcome_runs, result.runs);
  const std::string verdict = result.tally.verdict() == TestVerdict::undecided
                                  ? "undecided"
                                  : fmt::format("{}, {}", outcome, good ? "as expected" : "NOT as expected");
  return fmt::format("{}: {}  {}", console.painted(Paint::strong, visible(result.plan->name)),
                     console.painted(good ? Paint::good : Paint::bad, verdict),
                     console.painted(Paint::faint, fmt::format("{}, {}", visible(label_of(*result.plan)), seeds)));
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

void write_run(Paragraph& paragraph, const PlanResult& result, bool with_rates) {
  const double seconds = static_cast<double>(std::max<std::uint64_t>(result.wall_ns, 1)) / 1e9;
  const double simulated = static_cast<double>(result.simulated.count()) / 1e9;
  std::string line = fmt::format("{} simulated, {}, in {}", print_duration(result.simulated),
                                 counted(result.events, "event"), rough_time(result.wall_ns));
  if (with_rates)
    line += fmt::format(" ({} events/s, {} times real time)", rough_count(static_cast<double>(result.events) / seconds),
                        rough_count(simulated / seconds));
  paragraph.line("run", line);
}

/// The JSON report has the released names of these.
std::string status_text(ClaimStatus status) {
  if (status == ClaimStatus::held) return "passed";
  return status == ClaimStatus::not_judged ? "unchecked" : word_of(status);
}

/// Properties that this run had no occasion for are listed in the details. Those that matter are obligations.
void write_claims(Paragraph& paragraph, const PlanResult& result, bool details) {
  std::uint64_t held = 0;
  std::uint64_t violated = 0;
  std::uint64_t checks = 0;
  std::vector<std::string> unchecked;
  for (const auto& [name, applies] : result.claims) {
    const ClaimTally& claim = result.tally.claims.at(name);
    const ClaimStatus status = result.tally.status_of(claim);
    checks += claim.checks;
    held += status == ClaimStatus::held ? 1U : 0U;
    violated += status == ClaimStatus::violated ? 1U : 0U;
    if (status == ClaimStatus::not_judged && applies && claim.kind != ClaimKind::sometimes) unchecked.push_back(name);
  }
  if (result.cut_short || violated > 0) unchecked.clear();
  const bool is_all = held > 1 && result.tally.verdict() != TestVerdict::undecided;
  const std::string line = violated > 0 ? fmt::format("{} violated, {} passed", violated, held)
                                        : fmt::format("{}{} passed", is_all ? "all " : "", held);
  paragraph.line("properties", fmt::format("{}; checked {}", line, counted(checks, "time")));
  if (held == 0 && !unchecked.empty()) paragraph.line("WARNING", "this run checked none of its properties");
  if (details && !unchecked.empty()) paragraph.deeper("not exercised by this run: " + visible(joined(unchecked, ", ")));
}

void write_obligations(Paragraph& paragraph, const Tally& tally, bool details) {
  if (tally.obligations.empty()) return;
  paragraph.line("tally", obligations_text(tally));
  if (!details) return;
  for (const ListedObligation& each : tally.listed())
    paragraph.deeper(visible(fmt::format("{:<9}{}: {}", name_of(each.state), each.id, outcome_text(tally, each))));
}

/// How the operations of all workloads ended: the figures named `<workload>.ops.<outcome>`.
void write_operations(Paragraph& paragraph, const PlanResult& result) {
  if (result.plan->streams.empty()) return;
  std::vector<std::string> parts;
  for (const std::string_view outcome : outcome_names) {
    std::int64_t count = 0;
    for (const auto& [name, value] : result.statistics)
      if (name.ends_with(fmt::format(".ops.{}", outcome))) count += value;
    if (count > 0) parts.push_back(fmt::format("{} {}", grouped(static_cast<std::uint64_t>(count)), outcome));
  }
  if (parts.empty()) parts.emplace_back("none completed");
  std::int64_t slowest = 0;
  for (const auto& [name, value] : result.statistics)
    if (name.ends_with(".latency.max_ns")) slowest = std::max(slowest, value);
  std::string line = joined(parts, ", ");
  if (slowest > 0) line += fmt::format("; the slowest took {}", print_duration(round_ms(Duration(slowest))));
  paragraph.line("operations", line);
}

/// A run whose scripted operations fail may pass without having shown what its author meant it to.
void write_failed_operations(Paragraph& paragraph, const PlanResult& result) {
  constexpr std::size_t listed_max = 4;
  std::vector<std::string> failed;
  for (const sim::Script& script : result.plan->scripts)
    for (const sim::ScriptedOperation& operation : script.operations)
      if (const auto found = result.operations.find(operation.id);
          found != result.operations.end() &&
          (found->second.starts_with("fail") || found->second.starts_with("unknown")))
        failed.push_back(
            fmt::format("`{}` by {}: {}", operation.text, result.plan->nodes[script.client.value].name, found->second));
  if (failed.empty()) return;
  paragraph.line("scripted", fmt::format("{} of {} did not succeed", failed.size(),
                                         counted(result.operations.size(), "operation")));
  for (std::size_t i = 0; i < std::min(listed_max, failed.size()); ++i) paragraph.deeper(visible(failed[i]));
  if (failed.size() > listed_max) paragraph.deeper(fmt::format("and {} more (see -v)", failed.size() - listed_max));
}

void write_faults(Paragraph& paragraph, const PlanResult& result) {
  std::vector<std::string> parts;
  for (const std::string& id : result.faults) {
    const FaultTally& fault = result.tally.faults.at(id);
    std::string part = fault.fired == 0 ? id + " never" : fmt::format("{} {}x", id, grouped(fault.fired));
    if (fault.skipped > 0) part += fmt::format(" ({} skipped)", grouped(fault.skipped));
    parts.push_back(std::move(part));
  }
  if (!parts.empty()) paragraph.line("faults", joined(parts, ", "));
}

void write_violations(Console& console, Paragraph& paragraph, const PlanResult& result) {
  static constexpr std::size_t most = 3;
  for (std::size_t i = 0; i < std::min(most, result.violations.size()); ++i) {
    const auto& [seed, violation, node, last_lines] = result.violations[i];
    std::string line = fmt::format("{} at {}, event {}", console.painted(Paint::strong, visible(violation.claim)),
                                   print_duration(violation.at), violation.event);
    if (!node.empty()) line += fmt::format(", {}", node);
    if (result.runs > 1) line += fmt::format(", seed {}", seed);
    paragraph.line("violation", line);
    for (const std::string_view part : sim::parts_of(violation.evidence, '\n')) paragraph.deeper(visible(part));
    const std::vector<sim::DefaultDeadline>& deadlines = result.plan->deadlines;
    if (const auto deadline = std::ranges::find(deadlines, violation.claim, &sim::DefaultDeadline::property);
        deadline != deadlines.end() && seed == result.plan->seed && sum_of(deadline->terms) > Duration(0))
      paragraph.line("deadline", deadline->text() + R"(; "within" in "check" sets another)");
    std::string_view heading = "last lines";
    if (i == 0)
      for (const std::string& printed : last_lines_text(last_lines))
        paragraph.line(std::exchange(heading, ""), printed);
  }
  if (result.violations.size() > most) paragraph.deeper(fmt::format("and {} more", result.violations.size() - most));
  // A run keeps evidence only for its first violation, but one event can violate several properties.
  const auto shown = std::span(result.violations).first(std::min(most, result.violations.size()));
  std::vector<std::string> others;
  for (const ListedClaim& claim : result.claims)
    if (result.tally.claims.at(claim.name).violated > 0 &&
        std::ranges::none_of(shown, [&](const SeededViolation& each) { return each.violation.claim == claim.name; }))
      others.push_back(claim.name);
  if (!others.empty())
    paragraph.line("violation", fmt::format("{}{}", shown.empty() ? "" : "also ", visible(joined(others, ", "))));
  for (std::size_t i = 0; i < std::min(most, result.failures.size()); ++i) {
    const std::string& failure = result.failures[i];
    const std::size_t first = std::min(failure.find('\n'), failure.size());
    paragraph.line(word_of(result.outcome), visible(std::string_view(failure).substr(0, first)));
    // The rest tells in lines of their own what led there.
    for (std::size_t at = first; at < failure.size();) {
      const std::size_t end = std::min(failure.find('\n', at + 1), failure.size());
      paragraph.deeper(visible(std::string_view(failure).substr(at + 1, end - at - 1)));
      at = end;
    }
  }
}

void write_warnings(Console& console, Paragraph& paragraph, const PlanResult& result) {
  for (const DoubtText& each : doubt_texts(result.tally)) {
    const std::optional<std::uint64_t> seed = result.runs > 1 ? each.obligation.seed : std::nullopt;
    paragraph.line(
        "doubt", console.painted(Paint::bad, visible(each.headline) + (seed ? fmt::format(" (seed {})", *seed) : "")));
    for (const std::string& line : each.details()) paragraph.deeper(visible(line));
  }
  for (const auto& [warning, runs] : result.tally.warnings) {
    const std::string where = result.runs > 1 ? fmt::format("in {} of {} runs: ", runs, result.runs) : "";
    paragraph.line("WARNING", console.painted(Paint::bad, where + visible(warning)));
  }
}

void write_expectations(Console& console, Paragraph& paragraph, const PlanResult& result) {
  for (const ExpectationResult& each : result.expectations) {
    if (each.ok && !each.published.empty()) {
      const std::string name = each.what.substr(each.what.find(' ') + 1);
      paragraph.line("published", visible(fmt::format("{}: {} ({})", name, each.published, each.source)));
      paragraph.deeper(visible("measured: " + each.actual));
      continue;
    }
    if (each.ok && console.verbosity < 1) continue;
    std::string text = visible(fmt::format("{}: expected {}, got {}", each.what, each.expected, each.actual));
    if (!each.ok && each.runs_missed < result.runs)
      text += fmt::format(" (in {} of {} runs, first with seed {})", each.runs_missed, result.runs, each.seed);
    paragraph.line(each.ok ? "expected" : "unexpected", console.painted(each.ok ? Paint::good : Paint::bad, text));
    if (!each.advice.empty()) paragraph.deeper(visible(each.advice));
  }
}

/// For a violation by unmodified binaries: the command that gives a node the terminal if Python's debugger has quit for
/// lack of one, and otherwise the command that opens a shell at the violation.
void write_debugging_hint(Paragraph& paragraph, const Reported& reported) {
  const PlanResult& result = reported.result;
  if (result.as_expected || result.violations.empty() || !sim::backend_of(*result.plan->system).runs_binaries) return;
  const SeededViolation& first = result.violations.front();
  for (const auto& [node, lines] : first.last_lines)
    if (std::ranges::any_of(lines, [](const std::string& line) { return line.ends_with("BdbQuit"); }))
      return paragraph.line("to debug", fmt::format("breakpoint() needs a terminal: {} --terminal {}",
                                                    reported.reproduce, shell_word(node)));
  std::string command = reported.reproduce;
  const std::size_t verb = command.find(" run ");
  if (verb == std::string::npos || command.contains(" --events ")) return;
  command = sim::replaced(command.replace(verb + 1, 3, "shell"), " --until ", " --at ");
  const std::vector<sim::NodeSetup>& nodes = result.plan->nodes;
  const bool has_program = first.violation.node != no_node && nodes[first.violation.node.value].kind() != "client";
  paragraph.line("to debug",
                 fmt::format("{} --node {}", command, shell_word(has_program ? first.node : nodes[0].name)));
}

void write_details(Paragraph& paragraph, const PlanResult& result) {
  paragraph.line("digest", to_string(result.digest));
  for (const ListedClaim& listed : result.claims) {
    const ClaimTally& claim = result.tally.claims.at(listed.name);
    paragraph.line("property", fmt::format("{:<11} {:>12}  {}", status_text(result.tally.status_of(claim)),
                                           grouped(claim.checks), visible(listed.name)));
  }
  for (const sim::DefaultDeadline& deadline : result.plan->deadlines)
    paragraph.line("deadline", visible(fmt::format("{}: {}", deadline.property, deadline.text())));
  for (const auto& [id, outcome] : result.operations)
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
void write_paragraph(Console& console, const Reported& reported, bool with_measurements) {
  const PlanResult& result = reported.result;
  if (console.verbosity < 0 && exit_status_of(result.tally) == as_expected) return;
  console.out << title(console, result) << '\n';
  Paragraph paragraph(console);
  write_violations(console, paragraph, result);
  if (with_measurements && result.measurements.has_samples()) {
    if (result.runs == 1)
      paragraph.line("measured", measurement_line(result.measurements));
    else
      write_table(console, std::array{row_of(result)});
  }
  write_warnings(console, paragraph, result);
  write_expectations(console, paragraph, result);
  write_key_events(paragraph, reported.summary, console.verbosity > 0);
  write_run(paragraph, result, console.verbosity > 0);
  if (result.pct && result.pct->chains == 0)
    paragraph.line("WARNING", std::string(idle_pct_warning));
  else if (result.pct)
    paragraph.line("pct", fmt::format("with n = {} causal chains, k = {} steps and bug depth d = {}, a run finds a bug "
                                      "of that depth with probability at least 1/(n k^(d-1)) = {:.2g}",
                                      result.pct->chains, result.pct->steps, result.pct->depth, result.pct->bound));
  write_claims(paragraph, result, console.verbosity > 0);
  if (result.outcome == sim::RunOutcome::pass) paragraph.line("evidence", evidence_text(result.tally.evidence));
  if (result.outcome == sim::RunOutcome::pass) write_obligations(paragraph, result.tally, console.verbosity > 0);
  write_operations(paragraph, result);
  write_failed_operations(paragraph, result);
  if (reported.summary.empty() || console.verbosity > 0) write_faults(paragraph, result);
  if (result.verified) paragraph.line("digest", to_string(result.digest) + " (ran twice: same digest)");
  if (console.verbosity > 0) write_details(paragraph, result);
  if (reported.idle_mutants)
    paragraph.line("mutants",
                   joined(result.plan->mutants, ", ") + " had no effect: the run is the same as with the correct code");
  if (!reported.draw.empty()) paragraph.line("to draw it", reported.draw);
  write_debugging_hint(paragraph, reported);
}

/// Whether its row in a table leaves nothing that a reader should know.
bool is_told_by_row(const PlanResult& result) {
  const auto is_in_row = [](const ExpectationResult& each) {
    return each.published.empty() && (each.ok || each.what.starts_with("stat "));
  };
  return result.outcome == sim::RunOutcome::pass && result.tally.warnings.empty() && !result.pct && !result.verified &&
         doubt_texts(result.tally).empty() && std::ranges::all_of(result.expectations, is_in_row);
}

}  // namespace

void write_result(Console& console, const Reported& reported) { write_paragraph(console, reported, true); }

void write_results(Console& console, std::span<const Reported> results) {
  const std::vector<MeasuredRow> rows = rows_of(results);
  const bool has_table = rows.size() > 1 && console.verbosity >= 0 && !tables_among(rows).empty();
  if (has_table) {
    const MeasuredRow& first = rows.front();
    const bool has_equal_runs = std::ranges::count(rows, first.runs, &MeasuredRow::runs) == std::ssize(rows);
    const std::string source =
        visible(first.file) + (has_equal_runs ? ", " + counted(first.runs, "run") + " each" : "");
    console.out << fmt::format("{}  {}\n", console.painted(Paint::strong, visible(first.scenario)),
                               console.painted(Paint::faint, source));
    write_table(console, rows);
  }
  for (const Reported& each : results)
    if (!has_table || console.verbosity > 0 || each.result.plan->sweep.empty() || !is_told_by_row(each.result))
      write_paragraph(console, each, !has_table);
}

void write_summary(Console& console, std::span<const Reported> results) {
  const auto unexpected =
      std::find_if(results.begin(), results.end(), [](const Reported& each) { return !each.result.as_expected; });
  const auto good = static_cast<std::uint64_t>(
      std::count_if(results.begin(), results.end(), [](const Reported& each) { return each.result.as_expected; }));
  if (results.size() > 1 && (console.verbosity >= 0 || unexpected != results.end())) {
    std::string text =
        fmt::format("{}: {} as expected, {} not", counted(results.size(), "result"), good, results.size() - good);
    if (const auto open = std::ranges::count(tallies_of(results), TestVerdict::undecided, &Tally::verdict))
      text += fmt::format("; {} undecided", open);
    console.out << console.painted(good == results.size() ? Paint::good : Paint::bad, text) << '\n';
  }
  if (unexpected != results.end()) console.out << unexpected->reproduce << '\n';
}

}  // namespace orrery::tools
