// Every form lists what was tried, so that a pass can be judged.
#include "tools/report/results/recheck_report.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/engine/replay/replay_note.hpp"
#include "tools/engine/verdict/tally_json.hpp"
#include "tools/report/verdict/junit_xml.hpp"
#include "tools/report/verdict/tally_text.hpp"

namespace orrery::tools {
namespace {

std::string_view recheck_headline(Recheck::Verdict verdict) {
  constexpr std::array<std::string_view, 4> headlines{"the failure is gone", "the failure is still there",
                                                      "it now fails in another way", "the failure may still be there"};
  return headlines.at(static_cast<std::size_t>(verdict));
}

std::string recheck_stage_line(const Recheck& result, const RecheckStage& stage) {
  const std::string& original = result.origin.original.label;
  const std::array<std::string, 3> names{"the saved run", "its faults with other timing",
                                         original.empty() ? "other seeds" : "the original scenario, " + original};
  const bool is_second = &*std::ranges::find(result.stages, stage.kind, &RecheckStage::kind) != &stage;
  std::string line = fmt::format(
      "{}: {} of {} passed",
      is_second ? "the same with its earlier faults and duration" : names.at(static_cast<std::size_t>(stage.kind)),
      grouped(stage.passed), counted(stage.runs, "run"));
  if (stage.runs < stage.planned && !result.failing)
    line += fmt::format(", of {} that are needed", grouped(stage.planned));
  for (const auto& [claim, runs] : stage.other_failures)
    line += fmt::format("; {} failed with {} instead", grouped(runs), claim);
  return line;
}

std::string recheck_details(const Recheck& result, sim::Audience audience = sim::Audience::scenario) {
  std::string text = fmt::format("  {}\n", visible_lines(result.reason));
  if (!result.changed.empty()) text += fmt::format("  since it was saved: {}\n", changes_text(result.changed));
  for (const RecheckStage& stage : result.stages)
    text += fmt::format("  {}\n", visible(recheck_stage_line(result, stage)));
  const Tally& tally = result.tally;
  if (tally.passing_runs > 0) text += fmt::format("  evidence: {}\n", evidence_text(tally.evidence));
  for (const DoubtText& each : doubt_texts(tally, audience)) {
    if (each.obligation.runs_unmet == 0) continue;  // it is the reason above
    text += fmt::format("  doubt: {}\n", visible(each.headline));
    for (const std::string& line : each.details()) text += fmt::format("    {}\n", visible(line));
  }
  for (const std::string& warning : result.warnings) text += fmt::format("  warning: {}\n", visible(warning));
  if (result.reproduce.empty()) return text;
  return fmt::format("{}  {}\n", text, audience == sim::Audience::test ? result.fresh_file : result.reproduce);
}

trace::Json recheck_result_json(const Recheck& result) {
  trace::Json stages = trace::Json::array();
  for (const RecheckStage& stage : result.stages)
    stages.push_back({{"stage", name_of(stage.kind)},
                      {"planned", stage.planned},
                      {"runs", stage.runs},
                      {"passed", stage.passed},
                      {"other_failures", stage.other_failures}});
  trace::Json test;
  add_tally_json(result.tally, test);
  std::set<std::string> warnings = result.warnings;
  for (const auto& [text, runs] : warnings_and_doubts(result.tally)) warnings.insert(text);
  return {{"file", result.file}, {"verdict", name_of(result.verdict)}, {"reason", result.reason},
          {"test", test},        {"changed", result.changed},          {"warnings", warnings},
          {"stages", stages},    {"fresh_file", result.fresh_file},    {"reproduce", result.reproduce}};
}

JunitCase recheck_test_case(const Recheck& result) {
  const auto if_not_gone = result.failing ? JunitCase::Outcome::failed : JunitCase::Outcome::errored;
  return {.name = result.file,
          .outcome = result.verdict == Recheck::Verdict::gone ? JunitCase::Outcome::passed : if_not_gone,
          .message = std::string(recheck_headline(result.verdict)),
          .text = recheck_details(result),
          .type = word_of(result.verdict),
          .class_name = "recheck",
          .seconds = result.time.count()};
}

}  // namespace

std::string recheck_text(const Recheck& result, const Console& console) {
  const Paint paint = result.verdict == Recheck::Verdict::gone ? Paint::good : Paint::bad;
  return fmt::format("{}: {}: {}\n{}", console.painted(paint, opening_word(result.tally.verdict())),
                     visible(result.file), recheck_headline(result.verdict), recheck_details(result));
}

std::string recheck_text_of_test(const Recheck& result) {
  return fmt::format("{}: {}: {}\n{}", opening_word(result.tally.verdict()), visible(result.file),
                     recheck_headline(result.verdict), recheck_details(result, sim::Audience::test));
}

trace::Json recheck_json(std::span<const Recheck> results) {
  trace::Json json{{"schema", "orrery.recheck/1"}, {"build", build_name()}, {"results", trace::Json::array()}};
  for (const Recheck& result : results) json["results"].push_back(recheck_result_json(result));
  return json;
}

std::string recheck_junit(std::span<const Recheck> results) {
  JunitSuite suite{.name = "recheck"};
  double seconds = 0;
  for (const Recheck& result : results) {
    suite.cases.push_back(recheck_test_case(result));
    seconds += result.time.count();
  }
  suite.attributes = {{"time", fmt::format("{:.3f}", seconds)}};
  return junit_xml({suite});
}

}  // namespace orrery::tools
