// The Gradescope format follows its "Autograder Specifications". The GitHub Classroom format is the one that the
// graders of classroom-resources pass to autograding-grading-reporter.
#include "tools/teach/labs/grader/reports.hpp"

#include <algorithm>
#include <filesystem>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/language/words.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/output/output_mark.hpp"
#include "tools/report/results/junit.hpp"
#include "tools/report/verdict/junit_xml.hpp"

namespace orrery::labs {
namespace {

using Json = nlohmann::ordered_json;
using tools::visible;

std::string dumped(const Json& json) { return json.dump(2, ' ', false, Json::error_handler_t::replace) + '\n'; }

/// Indents the text, keeps its line structure, and neutralizes anything that could be interpreted as a command.
std::string indented(std::string_view text, std::string_view margin) {
  while (text.ends_with('\n')) text.remove_suffix(1);
  std::string lines;
  for (const std::string_view line : sim::parts_of(text, '\n')) lines += fmt::format("{}{}\n", margin, visible(line));
  return lines;
}

std::string place_of(const Failure& failure) {
  return fmt::format("{}seed {}", failure.test.empty() ? "" : fmt::format("test {}, ", failure.test), failure.seed);
}

/// The summary of a stage that a student sees.
std::string story_of(const Grade& grade, const StageGrade& stage) {
  if (stage.passed) return fmt::format("{} passed", tools::counted(stage.seeds, "seed"));
  if (!stage.failure) return indented(grade.trouble, "");
  const Failure& failure = *stage.failure;
  std::string events = failure.key_events.empty() ? "" : "key events:\n";
  for (const std::string& line : failure.key_events) events += indented(line, "  ");
  return fmt::format("{}: {}\n{}\n{}{}", visible(place_of(failure)), visible(failure.claim), visible(failure.evidence),
                     events, failure.hint.empty() ? "" : fmt::format("hint: {}\n", visible(failure.hint)));
}

std::string name_of_case(const StageGrade& stage) { return fmt::format("{} {}", stage.number, stage.title); }

Json json_of(const StageGrade& stage) {
  Json json{{"number", stage.number}, {"name", stage.name},   {"title", stage.title},   {"points", stage.points()},
            {"worth", stage.worth},   {"seeds", stage.seeds}, {"passed", stage.passed}, {"files", stage.files}};
  if (const std::optional<Failure>& failure = stage.failure)
    json["failure"] = {{"test", failure->test},         {"seed", failure->seed}, {"claim", failure->claim},
                       {"evidence", failure->evidence}, {"hint", failure->hint}, {"key_events", failure->key_events}};
  return json;
}

Json json_of(std::span<const Grade> grades) {
  Json submissions = Json::array();
  for (const Grade& grade : grades) {
    Json stages = Json::array();
    for (const StageGrade& stage : grade.stages) stages.push_back(json_of(stage));
    submissions.push_back({{"folder", grade.submission},
                           {"lab", grade.lab},
                           {"tests", grade.tests},
                           {"confined", grade.is_confined},
                           {"points", grade.points()},
                           {"worth", grade.worth()},
                           {"trouble", grade.trouble},
                           {"stages", std::move(stages)}});
  }
  return {{"schema", "orrery.grade/1"}, {"submissions", std::move(submissions)}};
}

tools::JunitCase junit_case_of(const Grade& grade, const StageGrade& stage) {
  if (stage.passed) return {.name = name_of_case(stage), .class_name = grade.lab};
  return {.name = name_of_case(stage),
          .outcome = tools::JunitCase::Outcome::failed,
          .message = stage.failure ? stage.failure->claim : "not run",
          .text = story_of(grade, stage),
          .class_name = grade.lab};
}

std::string junit_of(std::span<const Grade> grades) {
  std::vector<tools::JunitSuite> suites;
  for (const Grade& grade : grades) {
    suites.push_back({.name = grade.submission});
    for (const StageGrade& stage : grade.stages) suites.back().cases.push_back(junit_case_of(grade, stage));
  }
  return tools::junit_xml(suites);
}

Json gradescope_of(const Grade& grade) {
  Json tests = Json::array();
  for (const StageGrade& stage : grade.stages)
    tests.push_back({{"number", std::to_string(stage.number)},
                     {"name", stage.title},
                     {"score", stage.points()},
                     {"max_score", stage.worth},
                     {"status", stage.passed ? "passed" : "failed"},
                     {"output", story_of(grade, stage)},
                     {"output_format", "text"}});
  return {{"score", grade.points()},
          {"extra_data", Json::object({{"comment", tools::output_mark}})},
          {"output", fmt::format("{}, tests {}", grade.lab, grade.tests)},
          {"output_format", "text"},
          {"tests", std::move(tests)}};
}

/// The reporter may print a message into the log of a workflow, where a line that begins with `::` is a command.
Json classroom_of(const Grade& grade) {
  Json tests = Json::array();
  for (const StageGrade& stage : grade.stages)
    tests.push_back({{"name", name_of_case(stage)},
                     {"status", stage.passed ? "pass" : "fail"},
                     {"score", stage.points()},
                     {"message", indented(story_of(grade, stage), "| ")},
                     {"test_code", fmt::format("orrery lab grade --stage {}", stage.name)},
                     {"filename", ""},
                     {"line_no", 0},
                     {"duration", 0}});
  const bool has_passed = std::ranges::all_of(grade.stages, &StageGrade::passed);
  return {{"version", 1}, {"status", has_passed ? "pass" : "fail"}, {"max_score", grade.worth()}, {"tests", tests}};
}

std::string about_file(const std::string& file) {
  if (file.ends_with("small.svg")) return "diagram of the minimized run";
  if (file.ends_with("small.json")) return "the failing run, minimized";
  if (file.ends_with(".svg")) return "diagram of the failing run";
  return file.ends_with(".log") ? "all messages in full, and the nodes' logs" : "the failing run, as a scenario";
}

}  // namespace

std::string heading_of(const Grade& grade) { return fmt::format("{}, tests {}\n\n", visible(grade.lab), grade.tests); }

std::string row_of(const StageGrade& stage, const tools::Console& console) {
  const std::string verdict = stage.passed    ? tools::counted(stage.seeds, "seed")
                              : stage.failure ? visible(stage.failure->claim)
                                              : "not run";
  return fmt::format(
      "{} {} {:<36} {:>3} of {:<3} {}\n",
      stage.passed ? console.painted(tools::Paint::good, "ok  ") : console.painted(tools::Paint::bad, "FAIL"),
      stage.number, visible(stage.title), stage.points(), stage.worth, verdict);
}

std::string ending_of(const Grade& grade) {
  std::string text = fmt::format("\n{} of {} points\n", grade.points(), grade.worth());
  if (!grade.trouble.empty()) return text + '\n' + indented(grade.trouble, "  ");
  const auto failed = std::ranges::find(grade.stages, false, &StageGrade::passed);
  if (failed == grade.stages.end()) return text;
  text += fmt::format("\nStage {}, {}", failed->number, story_of(grade, *failed));
  std::vector<std::string> paths;
  std::size_t width = 0;
  for (const std::string& file : failed->files) {
    paths.push_back(visible((std::filesystem::path(grade.submission) / file).lexically_normal().string()));
    width = std::max(width, paths.back().size());
  }
  if (!paths.empty()) text += '\n';
  for (const std::string& path : paths) text += fmt::format("  {:<{}}  {}\n", path, width, about_file(path));
  if (std::any_of(failed + 1, grade.stages.end(), [](const StageGrade& stage) { return !stage.passed; }))
    text += "\nUse --stage N to see why a later stage failed.\n";
  return text;
}

std::string line_of(const Grade& grade, std::size_t width) {
  std::string text =
      fmt::format("{:<{}}  {:>3} of {} ", visible(grade.submission), width, grade.points(), grade.worth());
  for (const StageGrade& stage : grade.stages) text += fmt::format(" {:>3}", stage.points());
  const auto failed = std::ranges::find(grade.stages, false, &StageGrade::passed);
  if (failed == grade.stages.end()) return text + '\n';
  const std::string why =
      failed->failure ? fmt::format("{}, seed {}: {}", failed->name, failed->failure->seed, failed->failure->claim)
                      : grade.trouble.substr(0, grade.trouble.find('\n'));
  return fmt::format("{}   {}\n", text, visible(why));
}

std::string report_of(std::span<const Grade> grades, ReportForm form) {
  if (form == ReportForm::junit) return junit_of(grades);
  if (form == ReportForm::gradescope) return dumped(gradescope_of(grades.front()));
  return dumped(form == ReportForm::classroom ? classroom_of(grades.front()) : json_of(grades));
}

std::string text_of(const StageGrade& stage) { return dumped(json_of(stage)); }

StageGrade stage_from(std::string_view text) {
  const Json json = Json::parse(text);
  StageGrade stage{json.at("number"), json.at("name"),  json.at("title"),
                   json.at("worth"),  json.at("seeds"), json.at("passed")};
  json.at("files").get_to(stage.files);
  if (const auto failure = json.find("failure"); failure != json.end())
    stage.failure = {failure->at("test"),     failure->at("seed"), failure->at("claim"),
                     failure->at("evidence"), failure->at("hint"), failure->at("key_events")};
  return stage;
}

}  // namespace orrery::labs
