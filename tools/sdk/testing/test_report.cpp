// A test has no workload, so its evidence does not count operations.
#include "tools/sdk/testing/test_report.hpp"

#include <algorithm>
#include <cerrno>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/world/event_text.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/report/verdict/tally_text.hpp"

namespace orrery::tools {

Report report_of_tally(const detail::TestDefinition& test, const Tally& tally, std::string_view origin,
                       std::string_view pass) {
  const TestVerdict verdict = tally.verdict();
  Report report{.passed = verdict == TestVerdict::passed,
                .verdict = value_named<Report::Verdict>(name_of(verdict)).value(),
                .evidence = fmt::format("{} fired, {} after a fault", counted(tally.evidence.faults_fired, "fault"),
                                        counted(tally.evidence.checks_after_fault, "check"))};
  report.text = fmt::format("{}: {} ({})\n  evidence: {}\n", test.title,
                            verdict == TestVerdict::passed ? pass : name_of(verdict), origin, report.evidence);
  for (const ListedObligation& each : tally.listed(ObligationState::failed))
    report.text += fmt::format("  unexpected: {}\n", visible(each.doubt.reason));
  for (const DoubtText& each : doubt_texts(tally, sim::Audience::test)) {
    report.text += fmt::format("  doubt: {}\n", visible(each.headline));
    for (const std::string& line : each.details()) report.text += fmt::format("    {}\n", visible(line));
  }
  for (const ListedObligation& each : tally.listed(ObligationState::open)) {
    report.doubts.push_back(each.doubt);
    report.doubts.back().remedy = sim::full_remedy(each.doubt, each.can_dismiss, sim::Audience::test);
    if (!report.seed && each.doubt.kind == DoubtKind::unfinished) report.seed = each.seed;
  }
  std::ranges::stable_sort(report.doubts, {}, &Doubt::name);
  for (const auto& [warning, runs] : tally.warnings)
    if (!test.specifications.empty() && runs == tally.runs) report.text += fmt::format("  {}\n", visible(warning));
  return report;
}

Report report_of_run(const detail::TestDefinition& test, const sim::Plan& plan, const sim::RunResult& run,
                     std::string_view origin) {
  const campaign::SeedRecord record = campaign::record_of(plan, 0, run);
  Tally tally;
  tally.add(record);
  Report report = report_of_tally(test, tally, origin);
  if (run.violation) {
    const detail::Property* const property = test.property(run.violation->claim);
    report.violated = property != nullptr ? property->title : run.violation->claim;
    report.text = fmt::format("{}: \"{}\" is violated ({})\n{}", test.title, report.violated, origin,
                              indented_lines(run.violation->evidence));
  } else if (run.outcome != sim::RunOutcome::pass) {
    report.text = report_of_failure(test, fmt::format("the run fails ({})", origin), sim::cause_in(run.failure)).text;
  } else if (record.failure) {
    report.text = fmt::format("{}: {} ({})\n", test.title, record.failure->evidence, origin);
  }
  return report;
}

Report report_of_failure(const detail::TestDefinition& test, std::string_view headline, std::string_view evidence) {
  return {.text = fmt::format("{}: {}\n{}", test.title, headline, indented_lines(evidence)),
          .verdict = Report::Verdict::violated};
}

std::string indented_lines(std::string_view text) {
  std::string lines;
  for (const std::string_view line : sim::parts_of(text, '\n'))
    if (!line.empty()) lines += fmt::format("  {}\n", visible(line));
  return lines;
}

std::string steps_section(const EventList& events, const std::filesystem::path& file) {
  const std::string all = events.text();
  const std::string excerpt = events.excerpt();
  if (excerpt == all) return all.empty() ? "" : "steps:\n" + all;
  write_output(file, OutputKind::unmarked, all);
  return fmt::format("steps (all are in {}):\n{}", file.string(), excerpt);
}

Report with_paths(Report report) {
  if (!report.diagram.empty()) report.text += fmt::format("diagram: {}\n", report.diagram);
  if (!report.file.empty()) report.text += fmt::format("saved:   {}\n", report.file);
  if (report.seed)
    report.text += fmt::format("rerun:   ORRERY_SEED={} {}{}\n", *report.seed, shell_word(program_invocation_name),
                               report.file.empty() ? "" : "  # not minimized");
  return report;
}

}  // namespace orrery::tools
