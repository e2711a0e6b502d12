// Markdown has only the main details of a finding, each on one line, so that a job's findings fit on one screen.
#include "tools/report/fuzz/fuzz_summary.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/output/output_mark.hpp"
#include "tools/engine/fuzz/baseline.hpp"
#include "tools/report/results/markdown.hpp"
#include "tools/report/results/measurement_table.hpp"

namespace orrery::tools {
namespace {

constexpr std::array<std::string_view, 5> finding_words{"failure", "doubt", "known failure", "fixed", "scenario"};

/// `failed: REASON (FILE); 2 more failures, 1 doubt`.
std::string verdict_line(const campaign::Report& report, std::span<const CampaignFinding> findings) {
  using enum CampaignFinding::Kind;
  const TestVerdict verdict = worst_verdict(campaign::tallies_of(report));
  std::string text = fmt::format("{}: ", opening_word(verdict));
  const bool has_several = report.scenarios.size() > 1;
  if (verdict == TestVerdict::passed) {
    text += counted(report.seeds_run(), "seed") +
            (has_several ? " of " + counted(report.scenarios.size(), "scenario") : "");
  } else if (!findings.empty()) {
    text += findings.front().reason + (has_several ? fmt::format(" ({})", findings.front().scenario) : "");
    findings = findings.subspan(1);
  }
  std::string_view separator = verdict == TestVerdict::passed ? "; " : "; also ";
  for (const auto& [kind, noun] : {std::pair(failure, "new failure"),
                                   {doubt, "doubt"},
                                   {known_failure, "known failure"},
                                   {fixed, "fixed failure"}})
    if (const auto count = std::ranges::count(findings, kind, &CampaignFinding::kind); count > 0)
      text += fmt::format("{}{}", std::exchange(separator, ", "), counted(static_cast<std::uint64_t>(count), noun));
  if (report.shard.of > 1) text += fmt::format("; shard {}/{}", report.shard.index, report.shard.of);
  if (report.interrupted) text += "; interrupted";
  if (report.second_chances > 0)
    text += fmt::format("; {} repeated because a worker died", counted(report.second_chances, "run"));
  const bool is_baseline = report.seeds_run() == 1 && std::ranges::count(report.overrides, without_faults_setting) > 0;
  if (report.cut_short)
    text += is_baseline ? "; stopped because it fails without faults" : "; stopped at --max-failures";
  return text;
}

std::string finding_markdown(const CampaignFinding& item) {
  using enum CampaignFinding::Kind;
  constexpr std::array<std::string_view, 5> labels{"**New failure** in ", "**Undecided** ", "**Known failure** in ",
                                                   "**Fixed** ", ""};
  constexpr std::array<std::string_view, 7> main_words{"replay",      "seen in", "steps",    "why",
                                                       "to reach it", "also",    "to decide"};
  std::string text = fmt::format("- {}{}: {}", labels.at(std::to_underlying(item.kind)), markdown_code(item.scenario),
                                 markdown_text(item.headline));
  if (!item.evidence.empty()) text += ": " + markdown_text(item.evidence);
  for (const auto& [word, lines] : item.details) {
    const bool is_main = item.kind == known_failure ? word == "replay" : std::ranges::contains(main_words, word);
    if (lines.empty() || (!is_main && item.kind != result)) continue;
    text += fmt::format("{}{}:", item.kind == result ? "; " : "\n  - ", word);
    std::string_view separator = " ";
    for (const std::string& line : lines)
      text += fmt::format("{}{}", std::exchange(separator, "; "),
                          word == "replay" || word == "steps" ? markdown_code(line) : markdown_text(line));
  }
  return text + "\n";
}

}  // namespace

std::string finding_text(const CampaignFinding& item, bool names_scenario) {
  const bool is_about_file = item.kind >= CampaignFinding::Kind::fixed;
  std::string text = fmt::format("{}: {}\n", finding_words.at(std::to_underlying(item.kind)),
                                 visible(is_about_file ? item.scenario + ": " + item.headline : item.headline));
  for (const std::string_view line : sim::parts_of(item.evidence, '\n')) text += fmt::format("  {}\n", visible(line));
  if (names_scenario && !is_about_file) text += fmt::format("  {:<12}{}\n", "scenario", visible(item.scenario));
  for (const auto& [word, lines] : item.details)
    for (std::size_t i = 0; i < lines.size(); ++i)
      text += fmt::format("  {:<12}{}\n", i == 0 ? word : "", visible(lines[i]));
  return text;
}

std::string plain_summary(const campaign::Report& report, const FailureDirectories& directories, bool is_verbose) {
  const std::vector<CampaignFinding> findings = findings_of(report, directories, is_verbose);
  std::string text = visible(verdict_line(report, findings)) + "\n";
  for (const CampaignFinding& each : findings) text += finding_text(each, report.scenarios.size() > 1);
  const std::vector<MeasuredRow> rows = rows_of(report);
  for (const std::span<const MeasuredRow> table : tables_among(rows)) {
    text += fmt::format("measured: {}\n", visible(table.front().file));
    for (const std::string& line : table_lines(table)) text += fmt::format("  {}\n", line);
  }
  return text;
}

std::string markdown_summary(const campaign::Report& report, const FailureDirectories& directories) {
  const std::vector<CampaignFinding> findings = findings_of(report, directories, false);
  std::string text = fmt::format("<!-- {} -->\n# {}\n\nSeeds {}, {}.\n\n", output_mark,
                                 markdown_text(verdict_line(report, findings)), report.seeds, report.build);
  for (const CampaignFinding& each : findings) text += finding_markdown(each);
  const std::vector<MeasuredRow> rows = rows_of(report);
  for (const std::span<const MeasuredRow> table : tables_among(rows))
    text += fmt::format("\n## Measurements of {}\n\n{}", markdown_code(table.front().file), table_markdown(table));
  return text;
}

}  // namespace orrery::tools
