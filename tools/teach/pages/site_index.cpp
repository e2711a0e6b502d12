// Writes the entry pages of a site: the index, the course pages and the glossary.
#include <algorithm>
#include <array>
#include <cstddef>
#include <filesystem>
#include <map>
#include <string_view>

#include <fmt/format.h>

#include "tools/base/console/encodings.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/render/html/html.hpp"
#include "tools/report/results/glossary.hpp"
#include "tools/teach/pages/site_pages.hpp"
#include "tools/teach/pages/site_parts.hpp"

namespace orrery::tools {
namespace {

constexpr std::size_t kMostUnfolded = 24;  // lessons on an index without a click
constexpr std::uint64_t kMinutesOfClass = 90;
constexpr std::uint64_t kMinutesOfLesson = 5;  // if the scenario specifies none

std::uint64_t minutes_of(const Lesson& lesson) { return lesson.minutes == 0 ? kMinutesOfLesson : lesson.minutes; }

std::uint64_t minutes_of(const std::vector<LessonStep>& steps) {
  std::uint64_t minutes = 0;
  for (const LessonStep& step : steps) minutes += minutes_of(*step.lesson);
  return minutes;
}

std::string folder_of_file(const Lesson& lesson) {
  const std::string folder = std::filesystem::path(lesson.file).parent_path().filename().string();
  return folder.empty() || folder == "." ? "scenarios" : folder;
}

/// The first thumbnail among the course's lessons (a lesson with questions may have none). Empty if there is none.
std::string small_picture_of(const std::vector<LessonStep>& steps) {
  for (const LessonStep& step : steps)
    for (const LessonVariant& variant : step.lesson->variants)
      if (const std::string& small = variant.shown.thumbnail; !small.empty())
        return (std::filesystem::path(step.lesson->page).parent_path() / small).generic_string();
  return "";
}

std::string course_card(const Course& course, const std::vector<LessonStep>& steps) {
  const std::string small = small_picture_of(steps);
  std::string html = "<li>";
  if (!small.empty())
    html += fmt::format(
        "<img src=\"{}\" alt=\"Thumbnail of a diagram from this course\" width=\"320\" height=\"192\" "
        "loading=\"lazy\">",
        escape_xml(small));
  return html + fmt::format("<h3><a href=\"{}\">{}</a></h3>\n<p>{}</p>\n<p class=\"muted\">{}, {} minutes</p></li>\n",
                            page_of_course(course), escape_xml(course.title), escape_xml(course.about),
                            counted(steps.size(), "lesson"), minutes_of(steps));
}

std::string course_cards(const SiteContent& site) {
  std::string cards;
  for (const Course& course : site.book.courses)
    if (const std::vector<LessonStep> steps = steps_in(site, course); !steps.empty())
      cards += course_card(course, steps);
  return cards.empty() ? "" : fmt::format("<h2>Courses</h2>\n<ul class=\"cards\">\n{}</ul>\n", cards);
}

std::string words_list(const std::vector<std::pair<std::string, std::string>>& words) {
  std::string html = "<dl>\n";
  for (const auto& [word, about] : words)
    html += fmt::format("<dt>{}</dt>\n<dd>{}</dd>\n", escape_xml(word), escape_xml(about));
  return html + "</dl>\n";
}

std::string declared_words(const System& system) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 4> kinds{
      {{"role", "Roles"}, {"message", "Messages"}, {"fact", "Facts that nodes report"}, {"claim", "Properties"}}};
  const std::array<const System*, 1> one{&system};
  const std::vector<Term> terms = glossary(one);
  std::string html;
  for (const auto& [kind, title] : kinds) {
    std::vector<std::pair<std::string, std::string>> words;
    for (const Term& term : terms)
      if (term.kind == kind && term.system == system.name && !term.about.empty())
        words.emplace_back(term.name, term.about);
    if (!words.empty()) html += fmt::format("<h3>{}</h3>\n{}", title, words_list(words));
  }
  return html;
}

/// A lesson's objective may reveal the answers to its questions.
std::string objective_shown(const SiteContent& site, const Lesson& lesson) {
  return site.readers == SiteReaders::students && questions_of(lesson) > 0 ? "" : lesson.objective;
}

std::string advice_for_lecturers() {
  return fmt::format(
      "<section class=\"task\">\n<h2>Prepare a class</h2>\n<ol>\n"
      "<li>Open a course. Its lessons are divided into classes of 90 minutes.</li>\n"
      "<li>Print the exercise page and the answer page of each class (A4).</li>\n"
      "<li>The slides of a class are one file. Open it, press F11, and advance with Page Down.</li>\n"
      "<li>Build a separate site for students, without answers: <code>{} catalogue scenarios -o "
      "for-students</code></li>\n"
      "</ol>\n</section>\n",
      program_name());
}

std::string files_of_class(const SiteContent& site, const Course& course, const std::vector<LessonStep>& steps,
                           std::size_t number) {
  const bool any = std::any_of(steps.begin(), steps.end(), [](const LessonStep& step) { return asked_in_class(step); });
  std::string links = fmt::format("<a href=\"{}\">Slides for this class</a>.", deck_of_class(course, number));
  if (any)
    links +=
        fmt::format(" To print: <a href=\"{}\">exercises</a>{}.", page_of_class(course, number, SheetKind::student),
                    site.readers == SiteReaders::lecturers
                        ? fmt::format(", <a href=\"{}\">answers</a>", page_of_class(course, number, SheetKind::answers))
                        : "");
  return fmt::format("<p class=\"task\">{}</p>\n", links);
}

}  // namespace

std::vector<LessonStep> steps_in(const SiteContent& site, const Course& course) {
  std::vector<LessonStep> steps;
  for (const CourseStep& step : course.steps)
    if (const Lesson* lesson = site.lesson_of_file(step.file)) steps.push_back({&step, lesson});
  return steps;
}

std::string address_of(const LessonStep& step) {
  for (const LessonVariant& variant : step.lesson->variants)
    if (!step.step->variant.empty() && variant.name == step.step->variant)
      return fmt::format("{}#{}", step.lesson->page, variant.anchor);
  return step.lesson->page;
}

const Lesson* SiteContent::lesson_of_file(const std::string& file) const {
  const auto found =
      std::find_if(lessons.begin(), lessons.end(), [&](const Lesson& lesson) { return lesson.file == file; });
  return found == lessons.end() ? nullptr : &*found;
}

const Lesson* SiteContent::lesson_called(const std::string& name) const {
  const auto found = std::find_if(lessons.begin(), lessons.end(), [&](const Lesson& lesson) {
    return ("/" + lesson.file).ends_with("/" + name + ".json");
  });
  return found == lessons.end() ? nullptr : &*found;
}

std::string index_page(const SiteContent& site) {
  std::map<std::string, std::vector<const Lesson*>> topics;  // by folder
  for (const Lesson& lesson : site.lessons)
    topics[std::filesystem::path(lesson.page).parent_path().generic_string()].push_back(&lesson);
  std::string main = course_cards(site) + "<h2>All lessons</h2>\n";
  for (const auto& [folder, lessons] : topics) {
    std::string cards;
    for (const Lesson* lesson : lessons)
      cards += lesson_card(site, {lesson, lesson->page, escape_xml(objective_shown(site, *lesson))});
    main += fmt::format("<details{}><summary><h3>{}</h3> ({})</summary>\n<ul class=\"cards\">\n{}</ul>\n</details>\n",
                        site.lessons.size() <= kMostUnfolded ? " open" : "",
                        escape_xml(folder.empty() ? folder_of_file(*lessons.front()) : folder),
                        counted(lessons.size(), "lesson"), cards);
  }
  const std::string header =
      "<h1>Distributed systems that break on purpose</h1>\n<p>Each lesson runs the real algorithms in a deterministic "
      "simulator. Its diagram shows what actually happened in that run, and the run repeats exactly on every "
      "machine.</p>\n";
  return site_page("Orrery: lessons", "", header,
                   (site.readers == SiteReaders::lecturers ? advice_for_lecturers() : "") + main);
}

std::vector<std::vector<LessonStep>> classes_of(const std::vector<LessonStep>& steps) {
  std::vector<std::vector<LessonStep>> classes;
  std::uint64_t minutes = kMinutesOfClass;
  for (const LessonStep& step : steps) {
    minutes += minutes_of(*step.lesson);
    if (classes.empty() || minutes > kMinutesOfClass) {
      classes.emplace_back();
      minutes = minutes_of(*step.lesson);
    }
    classes.back().push_back(step);
  }
  return classes;
}

std::string page_of_class(const Course& course, std::size_t number, SheetKind kind) {
  return fmt::format("course-{}-class-{}-{}.html", course.name, number + 1,
                     kind == SheetKind::answers ? "answers" : "exercises");
}

const LessonVariant* asked_in_class(const LessonStep& step) {
  const LessonVariant* asked = nullptr;
  for (const LessonVariant& variant : step.lesson->variants)
    if (!variant.shown.student.empty() && (asked == nullptr || variant.name == step.step->variant)) asked = &variant;
  return asked;
}

std::string page_of_course(const Course& course) { return fmt::format("course-{}.html", course.name); }

std::string course_page(const SiteContent& site, const Course& course) {
  const std::vector<LessonStep> steps = steps_in(site, course);
  std::string header =
      fmt::format("<h1>{}</h1>\n<p>{}</p>\n<p class=\"muted\">{}, {} minutes</p>\n", escape_xml(course.title),
                  escape_xml(course.about), counted(steps.size(), "lesson"), minutes_of(steps));
  std::string main;
  std::size_t number = 0;  // of the lesson
  const std::vector<std::vector<LessonStep>> classes = classes_of(steps);
  for (std::size_t i = 0; i < classes.size(); ++i) {
    std::string cards;
    const std::size_t first = number + 1;
    for (const LessonStep& step : classes[i])
      cards += lesson_card(site, {step.lesson, address_of(step), escape_xml(step.step->say), ++number});
    main += fmt::format("<h2>Class {}: {} minutes</h2>\n{}<ol class=\"cards\" start=\"{}\">\n{}</ol>\n", i + 1,
                        minutes_of(classes[i]), files_of_class(site, course, classes[i], i), first, cards);
  }
  return site_page(course.title, "", header, main);
}

std::string words_page(const SiteContent& site, const std::vector<const System*>& systems) {
  std::string main = site.book.words.empty() ? "" : words_list(site.book.words);
  for (const System* system : systems)
    main += fmt::format("<details id=\"{0}\"><summary><h2>{0}</h2></summary>\n<p>{1}</p>\n{2}</details>\n",
                        escape_xml(system->name), escape_xml(system->about), declared_words(*system));
  return site_page("Glossary", "",
                   "<h1>Glossary</h1>\n<p>The terms that the lessons assume you know, followed by the terms that "
                   "appear in each system's diagrams.</p>\n",
                   main);
}

}  // namespace orrery::tools
