// orrery catalogue: builds a static website of lessons from a directory of scenarios.
#include <cstdint>
#include <memory>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/targets.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/teach/pages/catalogue.hpp"

namespace orrery::tools {
namespace {

struct CatalogueOptions {
  Selection selection;
  CatalogueWish wish;
  std::optional<std::uint64_t> jobs;
  std::vector<std::string> courses;
};

/// Removes all but the named courses from the book, and returns their lessons among the targets. Skips lessons that
/// cannot run here, as a full site does.
std::vector<std::string> lessons_of_courses(const std::vector<std::string>& names,
                                            const std::vector<std::string>& targets, CatalogueWish& wish,
                                            Console& console) {
  std::set<std::string> wanted;
  for (const std::string& name : names)
    for (const CourseStep& step : course_called(wish.book, name, "--course").steps) wanted.insert(step.file);
  std::erase_if(wish.book.courses, [&](const Course& course) { return !sim::contains(names, course.name); });
  std::vector<PassedOver> passed_over;
  std::vector<std::string> lessons;
  for (const Target& target : find_targets(targets, &passed_over))
    (wanted.contains(target.file) ? lessons : wish.left_out).push_back(target.file);
  std::string lacking;
  for (const PassedOver& each : passed_over)
    if (wanted.contains(each.file)) lacking += fmt::format("\n{}: skipped: {}", each.file, each.why);
  if (lessons.empty()) throw BadInput("--course: none of its lessons can be run here" + lacking);
  if (!lacking.empty() && console.verbosity >= 0)
    console.err << "note: some lessons were skipped because they cannot be run here" << lacking << '\n';
  return lessons;
}

void check_has_lesson(const Course& first, const std::vector<scenario::Scenario>& scenarios) {
  for (const CourseStep& step : first.steps)
    for (const scenario::Scenario& each : scenarios)
      if (each.file == step.file) return;
  throw BadInput(
      fmt::format("--first {}: none of this course's lessons is both selected and able to run here", first.name));
}

void print_site_problems(const CatalogueMade& made, std::ostream& err) {
  for (const std::string& line : made.undrawn) err << line << '\n';
  if (!made.undrawn.empty())
    err << fmt::format("{} could not be drawn; the pages show a notice instead\n",
                       counted(made.undrawn.size(), "figure"));
  for (const std::string& line : made.failed) err << line << '\n';
  if (!made.failed.empty())
    err << fmt::format("{} could not be shown; the pages show a notice instead\n",
                       counted(made.failed.size(), "scenario"));
  for (const std::string& target : made.unexpected_targets)
    err << fmt::format("not as expected: {} run {}\n", program_name(), target);
  if (made.unexpected > 0) err << fmt::format("{} did not end as expected\n", counted(made.unexpected, "scenario"));
}

int catalogue_command(Console& console, const CatalogueOptions& options) {
  CatalogueWish wish = options.wish;
  wish.jobs = jobs_of(options.jobs);
  Selection selection = options.selection;
  if (selection.targets.empty()) selection.targets = {"scenarios"};
  wish.book = courses_of(selection.targets);
  if (!options.courses.empty())
    selection.targets = lessons_of_courses(options.courses, selection.targets, wish, console);
  const Course* first = wish.first.empty() ? nullptr : &course_called(wish.book, wish.first, "--first");
  const std::vector<scenario::Scenario> scenarios = load_all(selection, console);
  if (first != nullptr) check_has_lesson(*first, scenarios);
  const CatalogueMade made = write_catalogue(scenarios, wish, console);
  if (made.interrupted) {
    console.err << fmt::format(
        "interrupted: {}. Run the same command again to continue\n",
        made.has_first ? "the lessons of the other courses are still missing" : "no page has been written yet");
    return interrupted;
  }
  if (console.verbosity >= 0) {
    console.err << fmt::format("wrote {}: {}, {}", wish.site, counted(made.lessons, "lesson"),
                               counted(made.runs, "run"));
    console.err << (made.runs_kept == 0 ? "\n" : fmt::format(" ({} unchanged)\n", made.runs_kept));
  }
  if (console.verbosity >= 0)
    for (const std::string& note : made.notes) console.err << "note: " << note << '\n';
  print_site_problems(made, console.err);
  return made.unexpected == 0 && made.undrawn.empty() && made.failed.empty() ? as_expected : finding;
}

}  // namespace

Action add_catalogue(Program& program) {
  const auto options = std::make_shared<CatalogueOptions>();
  Arguments command =
      program.command("catalogue", "build a course website from scenarios: lessons, slides and exercises",
                      "  orrery catalogue --course raft --for students -o site\n"
                      "  orrery catalogue scenarios -o with-answers --for lecturers");
  command.list("TARGET", options->selection.targets,
               "FILE, DIR or FILE#variant (default: ./scenarios, or else the shipped scenarios)");
  command.comma_list("--course NAME,NAME", options->courses,
                     "include only these courses from the directory's courses.json");
  command.option("--first NAME", options->wish.first,
                 "build this course first, so that it can be used while the rest is built");
  command.option("-k WORDS", options->selection.keyword,
                 "select scenarios whose FILE#variant, sweep or name contains this text");
  command.required("-o,--output SITE", options->wish.site,
                   "the output directory; if it holds an earlier build, only what changed is rebuilt");
  command.choice<SiteReaders>(
      "--for", options->wish.readers,
      {{"students", SiteReaders::students}, {"readers", SiteReaders::readers}, {"lecturers", SiteReaders::lecturers}},
      "the audience: `students` hides whatever gives away an exercise, `readers` shows the full summary of each run, "
      "and `lecturers` also shows the answers (default: students)");
  command.option("--jobs N", options->jobs, "the number of worker processes (default: one per CPU)");
  return [options](Console& console) { return catalogue_command(console, *options); };
}

}  // namespace orrery::tools
