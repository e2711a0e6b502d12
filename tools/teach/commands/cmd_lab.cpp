// orrery lab new and orrery lab grade. A failing run is minimized and drawn by the ordinary shrink and run commands.
#include <algorithm>
#include <filesystem>
#include <functional>
#include <iterator>
#include <memory>
#include <optional>
#include <ostream>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/cli.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/teach/labs/grader/grading.hpp"
#include "tools/teach/labs/grader/handout.hpp"
#include "tools/teach/labs/grader/reports.hpp"

namespace orrery::tools {
namespace {

struct LabOptions {
  std::vector<std::string> words;  // `new` and a lab, or `grade` and directories
  std::string language;
  bool for_lecturers = false;
  std::string output;
  std::string tests;
  std::vector<std::string> stages;
  std::string seeds;
  std::optional<std::uint64_t> jobs;
  labs::ReportForm form = labs::ReportForm::table;
  bool json = false;
  std::string shrink_time = "15s";
  bool no_shrink = false;
  bool unconfined = false;
};

#ifdef ORRERY_PROGRAMS

void expect_one_of(std::string_view what, const std::string& given, const std::vector<std::string>& known) {
  if (!sim::contains(known, given))
    throw BadInput(fmt::format("{}: expected one of {}, found {}{}", what, fmt::join(known, ", "),
                               given.empty() ? "none" : fmt::format("\"{}\"", given), did_you_mean(given, known)));
}

void refuse_given(const char* owner, const std::vector<std::pair<const char*, bool>>& options) {
  for (const auto& [name, is_given] : options)
    if (is_given) throw BadInput(fmt::format("{} applies only to lab {}", name, owner));
}

int new_lab(Console& console, const LabOptions& options) {
  if (options.words.size() > 2)
    throw BadInput(fmt::format("lab new: expected one lab, but also found \"{}\"; use -o to name the directory",
                               options.words[2]));
  const std::string lab = options.words.size() > 1 ? options.words[1] : "";
  expect_one_of("lab new", lab, labs::lab_names());
  const std::string language = options.language.empty() ? "python" : options.language;
  expect_one_of("--language", language, labs::language_names());
  refuse_given("grade", {{"--stage", !options.stages.empty()},
                         {"--seeds", !options.seeds.empty()},
                         {"--tests", !options.tests.empty()},
                         {"--as", options.form != labs::ReportForm::table},
                         {"--json", options.json}});
  const std::string folder = options.output.empty() ? lab + "-lab" : options.output;
  std::error_code failed;
  if (std::filesystem::exists(folder, failed) &&
      !(std::filesystem::is_directory(folder, failed) && std::filesystem::is_empty(folder, failed)))
    throw BadInput(fmt::format("{}: already exists; use -o to name another directory", folder));
  std::vector<NewFile> files = labs::files_for_students(lab, language);
  if (options.for_lecturers) std::ranges::move(labs::files_for_lecturers(lab, language), std::back_inserter(files));
  write_files(folder, files);
  if (console.verbosity < 0) return as_expected;
  console.out << fmt::format(
      "{}: start with {}\n\n  cd {} && {} lab grade\n", folder,
      options.for_lecturers ? "LECTURERS.md; this directory contains the solutions" : "README.md", shell_word(folder),
      console.program);
  return as_expected;
}

/// Skips a run that exceeded a limit, because every rerun would exceed it too.
void explain_failure(const Console& outer, const LabOptions& options, const std::filesystem::path& folder,
                     const labs::Failure& failure) {
  if (failure.claim == "lab.within_limits") return;
  std::stringstream unheard;
  Console console{unheard, unheard, unheard, outer.systems};
  const auto at = [&](const char* name) { return (folder / name).string(); };
  const bool is_small =
      !options.no_shrink && run_program({"shrink", at("run.json"), "--time", options.shrink_time, "--jobs",
                                         std::to_string(jobs_of(options.jobs)), "-o", at("small.json")},
                                        console) == as_expected;
  std::vector<std::string> run{"run", at("run.json"), "--log", at("run.log")};
  if (!is_small) run.insert(run.end(), {"--diagram", at("run.svg")});
  static_cast<void>(run_program(run, console));
  if (is_small)
    static_cast<void>(
        run_program({"run", at("small.json"), "--log", at("small.log"), "--diagram", at("small.svg")}, console));
}

labs::Grading grading_of(const LabOptions& options, const std::vector<std::string>& folders) {
  labs::Grading grading;
  std::vector<std::string> all = folders;
  if (!options.tests.empty()) grading.tests = all.emplace_back(options.tests);
  for (const std::string& folder : all) {
    std::error_code failed;
    const std::string near = nearest_file(folder);
    if (!std::filesystem::is_directory(folder, failed))
      throw BadInput(fmt::format("{}: expected a directory{}", folder,
                                 near.empty() || near == folder ? "" : fmt::format("; did you mean {}?", near)));
    if (all.size() > 1) grading.hidden.emplace_back(folder);
  }
  for (const std::string& list : options.stages)
    for (const std::string_view stage : sim::parts_of(list, ',')) grading.stages.emplace_back(stage);
  if (!options.seeds.empty()) grading.seeds = campaign::Seeds::parse(options.seeds, 1);
  if (grading.seeds && !grading.seeds->size()) throw BadInput("--seeds: expected a bounded range, such as 1..300");
  grading.jobs = jobs_of(options.jobs);
  grading.may_be_unconfined = options.unconfined;
  return grading;
}

int grade_labs(Console& console, const LabOptions& options) {
  refuse_given("new", {{"--language", !options.language.empty()}, {"--for", options.for_lecturers}});
  std::vector<std::string> folders(options.words.begin() + 1, options.words.end());
  if (folders.empty()) folders.emplace_back(".");
  const labs::ReportForm form = options.json ? labs::ReportForm::json : options.form;
  const bool is_class = folders.size() > 1;
  if (is_class && (form == labs::ReportForm::gradescope || form == labs::ReportForm::classroom))
    throw BadInput(fmt::format("--as {}: expected one submission, found {}; only json and junit accept several",
                               word_of(form), folders.size()));
  if (form == labs::ReportForm::table && !options.output.empty())
    throw BadInput("-o needs --as json, junit, gradescope or classroom");
  check_output(options.output, OutputKind::grade_report);
  static_cast<void>(positive_time("--shrink-time", options.shrink_time));
  const bool has_table = form == labs::ReportForm::table || !options.output.empty();
  labs::Grading grading = grading_of(options, folders);
  if (!grading.tests &&
      (is_class || form == labs::ReportForm::gradescope || !std::filesystem::equivalent(folders.front(), ".")))
    throw BadInput(
        fmt::format("lab grade: expected --tests with your own copy of the lab, because students can edit the tests in "
                    "{}; to check your own work, run `{} lab grade` inside your lab",
                    is_class ? "their submissions" : folders.front(), console.program));
  if (!is_class) grading.explain = std::bind_front(explain_failure, std::cref(console), std::cref(options));
  std::vector<labs::Grade> grades;
  grading.listen = [&](const labs::Grade& grade) {
    if (has_table && grade.stages.empty() && (grades.empty() || grades.back().tests != grade.tests))
      console.out << heading_of(grade);
    if (has_table && !grade.stages.empty() && !is_class) console.out << row_of(grade.stages.back(), console);
    console.out.flush();
  };
  const std::size_t width = std::ranges::max(folders, {}, &std::string::size).size();
  for (const std::string& folder : folders) {
    std::optional<labs::Grade> grade = labs::grade(folder, grading, console);
    if (!grade) return interrupted;
    if (has_table) console.out << (is_class ? line_of(*grade, width) : ending_of(*grade)) << std::flush;
    grades.push_back(*std::move(grade));
  }
  if (!options.output.empty())
    write_output(options.output, OutputKind::grade_report, report_of(grades, form));
  else if (!has_table)
    console.out << report_of(grades, form);
  const auto has_passed = [](const labs::Grade& grade) {
    return std::ranges::all_of(grade.stages, &labs::StageGrade::passed);
  };
  return std::ranges::all_of(grades, has_passed) ? as_expected : finding;
}

int lab_command(Console& console, const LabOptions& options) {
  expect_one_of("lab", options.words.empty() ? "" : options.words.front(), {"new", "grade"});
  return options.words.front() == "new" ? new_lab(console, options) : grade_labs(console, options);
}

#else

int lab_command(Console&, const LabOptions&) {
  throw BadInput("lab: unmodified binaries need Linux on x86-64; on other systems use WSL or a container");
}

#endif

}  // namespace

Action add_lab(Program& program) {
  using labs::ReportForm;
  const auto options = std::make_shared<LabOptions>();
  Arguments command =
      program.command("lab", "create a programming lab in one of several languages, and grade submissions",
                      "  orrery lab new raft --language go\n"
                      "  orrery lab grade --stage 1\n"
                      "  orrery lab grade --tests raft-lab submissions/*");
  command.list("new|grade", options->words,
               "`new` followed by a lab (raft, lock, hashing or detector), or `grade` followed by the submission "
               "directories (default: the current directory)");
  command.option("--language NAME", options->language,
                 "for `lab new`: the language, one of python, go, java, c++, javascript and rust (default: python)");
  command.choice(
      "--for", options->for_lecturers, {{"students", false}, {"lecturers", true}},
      "for `lab new`: the audience; lecturers also get the solutions and examples of typical bugs (default: students)");
  command.option(
      "-o,--output PATH", options->output,
      "for `lab new`: the directory to create (default: LAB-lab); for `lab grade`: the output file for --as");
  command.repeatable("--stage STAGE", options->stages,
                     "grade only this stage, by number or name; separate several with commas");
  command.option("--seeds SEEDS", options->seeds,
                 "the seeds for each stage: N, A..B or A,B,C (default: those in lab.json)");
  command.option("--tests DIR", options->tests,
                 "the lab directory whose tests are used; without it, `lab grade` checks your own work in "
                 "the current directory against its tests");
  command.choice("--as", options->form,
                 {{"table", ReportForm::table},
                  {"json", ReportForm::json},
                  {"junit", ReportForm::junit},
                  {"gradescope", ReportForm::gradescope},
                  {"classroom", ReportForm::classroom}},
                 "the format of the report (default: table)");
  command.flag("--json", options->json, "same as --as json");
  command.option("--jobs N", options->jobs,
                 "the number of parallel runs; it does not affect the grade (default: one per CPU)");
  command.option("--shrink-time TIME", options->shrink_time,
                 "the time limit for minimizing the first failing run (default: 15s)");
  command.flag("--no-shrink", options->no_shrink, "draw the failing run without minimizing it");
  command.flag("--unconfined", options->unconfined, "grade even if this machine cannot sandbox the submission");
  return [options](Console& console) { return lab_command(console, *options); };
}

}  // namespace orrery::tools
