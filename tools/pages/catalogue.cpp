// Each scenario file is a page, each of its variants a section of it and a job of its own. The parent only deals out
// the jobs and writes the pages.
#include "tools/pages/catalogue.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/digest.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/json_document.hpp"
#include "tools/console/failure.hpp"
#include "tools/console/interrupt.hpp"
#include "tools/console/progress.hpp"
#include "tools/console/version.hpp"
#include "tools/input/files.hpp"
#include "tools/input/formatting.hpp"
#include "tools/input/loading.hpp"
#include "tools/input/plain_text.hpp"
#include "tools/input/shipped.hpp"
#include "tools/pages/lesson.hpp"
#include "tools/pages/site_folder.hpp"
#include "tools/pages/site_pages.hpp"
#include "tools/pages/web_page.hpp"
#include "tools/processes/worker_pool.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;
using scenario::JsonValue;
using scenario::Scenario;

constexpr std::uint64_t kMemoryOfProcess = 900'000'000;  // of addresses: about half of it is ever used
constexpr std::string_view kRefused = "refused: ";       // begins the answer of a job whose scenario can't be shown

std::string page_name_part(const std::string& text) {
  std::string out;
  for (const char c : text) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.';
    if (plain || (!out.empty() && out.back() != '-')) out += plain ? c : '-';
  }
  return out;
}

/// The folder that all files are in.
std::string common_folder(const std::vector<Scenario>& scenarios) {
  fs::path common = fs::path(scenarios.front().file).parent_path();
  for (const Scenario& each : scenarios)
    while (!common.empty() && fs::path(each.file).lexically_relative(common).generic_string().rfind("..", 0) == 0)
      common = common.parent_path();
  return common.empty() ? "." : common.generic_string();
}

std::string digest_text(std::string_view text) {
  DigestSink sink;
  sink.write(text.data(), text.size());
  return to_string(sink.digest());
}

/// What program this is: its commit, or its very bytes if it was built from no commit.
std::string program_identity() {
  std::string name = build_name();
  const bool is_of_commit = name.find("-dirty") == std::string::npos && name.find("unknown") == std::string::npos;
  return is_of_commit ? name : name + digest_text(read_file("/proc/self/exe").value_or(""));
}

/// The text beside a scenario: `leader-crash.txt`.
std::string text_beside(const std::string& file) {
  const fs::path path = fs::path(located(file)).replace_extension(".txt");
  std::error_code failed;
  return fs::is_regular_file(path, failed) ? read_plain(path).text : "";
}

Lesson lesson_of(const Scenario& scenario, const std::string& common, SiteReaders readers) {
  fs::path page = fs::path(scenario.file).lexically_relative(common);
  page.replace_extension(".html");
  Lesson lesson{scenario.file,        page.generic_string(), scenario.plan.name, scenario.plan.about, "",
                scenario.system->name};
  lesson.told = text_beside(scenario.file);
  const JsonValue* teach = scenario.document.root.find("teach");
  if (teach == nullptr) return lesson;
  if (const JsonValue* title = teach->find("title"); title != nullptr && readers == SiteReaders::students)
    lesson.name = title->text;
  if (const JsonValue* objective = teach->find("objective")) lesson.objective = objective->text;
  if (const JsonValue* minutes = teach->find("minutes"))
    lesson.minutes = static_cast<std::uint64_t>(std::max<std::int64_t>(0, minutes->as_integer().value_or(0)));
  if (const JsonValue* needs = teach->find("needs"))
    for (const JsonValue& need : needs->items) lesson.needs.push_back(need.text);
  return lesson;
}

std::string_view name_of_readers(SiteReaders readers) {
  return readers == SiteReaders::lecturers ? "lecturers" : readers == SiteReaders::readers ? "readers" : "students";
}

/// A variant to be run and drawn.
struct LessonJob {
  std::size_t lesson = 0, variant = 0;
  std::vector<Scenario> points;
  std::string key{};
};

class Catalogue {
 public:
  Catalogue(const std::vector<Scenario>& scenarios, const CatalogueWish& wish, Console& console)
      : wish_(wish), console_(console), folder_(wish.site, name_of_readers(wish.readers)), web_page_(web_page()) {
    content_.book = wish.book;
    content_.readers = wish.readers;
    made_.notes = wish.book.notes;
    const std::string common = common_folder(scenarios);
    for (const Scenario& each : scenarios) add(each, common);
    const std::string program = program_identity();
    for (LessonJob& job : jobs_) job.key = key_of(job, program);
  }

  CatalogueMade make() {
    std::vector<std::string> keys;
    for (const LessonJob& job : jobs_) keys.push_back(job.key);
    const std::map<std::string, SitePart> made = folder_.take_over(keys);
    std::vector<const LessonJob*> open;
    for (const LessonJob& job : jobs_) {
      const auto before = made.find(job.key);
      std::optional<ShownRun> shown = before == made.end() ? std::nullopt : shown_run(before->second.words);
      if (shown)
        place(job, *std::move(shown));
      else
        open.push_back(&job);
    }
    made_.lessons = content_.lessons.size();
    made_.runs = jobs_.size();
    made_.runs_kept = jobs_.size() - open.size();
    run(open);
    if (!made_.interrupted) write_pages();
    return std::move(made_);
  }

 private:
  void add(const Scenario& scenario, const std::string& common) {
    if (content_.lessons.empty() || content_.lessons.back().file != scenario.file)
      content_.lessons.push_back(lesson_of(scenario, common, wish_.readers));
    Lesson& lesson = content_.lessons.back();
    const std::string& name = scenario.plan.variant;
    if (lesson.variants.empty() || lesson.variants.back().name != name) {
      lesson.variants.push_back({name, page_name_part(name.empty() ? "run" : name), scenario.plan.seed, 0});
      // Whoever is asked what comes next must not be able to look.
      const bool is_secret = wish_.readers == SiteReaders::students && !scenario.plan.questions.empty();
      if (web_page_ && !is_secret)
        lesson.variants.back().play = std::string(web_page_name) + web_address(formatted(scenario::resolved(scenario)));
      jobs_.push_back({content_.lessons.size() - 1, lesson.variants.size() - 1, {}});
    }
    ++lesson.variants.back().points;
    jobs_.back().points.push_back(scenario);
  }

  [[nodiscard]] std::string key_of(const LessonJob& job, const std::string& program) const {
    std::string text = fmt::format("{}\n{}\n{}\n", program, program_name(), static_cast<int>(wish_.readers));
    for (const Scenario& point : job.points)
      text += fmt::format("{}\n{}\n{}\n{}\n", point.file, point.plan.variant, point.plan.sweep,
                          scenario::canonical_text(point.document.root));
    return digest_text(text);
  }

  [[nodiscard]] LessonPlace place_of(const LessonJob& job) const {
    const Lesson& lesson = content_.lessons[job.lesson];
    const fs::path page(lesson.page);
    return {folder_.path(), page.parent_path(),
            fmt::format("{}-{}", page.stem().string(), lesson.variants[job.variant].anchor), wish_.readers};
  }

  void place(const LessonJob& job, ShownRun shown) {
    made_.unexpected += shown.unexpected;
    made_.notes.insert(made_.notes.end(), shown.notes.begin(), shown.notes.end());
    made_.undrawn.insert(made_.undrawn.end(), shown.undrawn.begin(), shown.undrawn.end());
    content_.lessons[job.lesson].variants[job.variant].shown = std::move(shown);
  }

  void run(const std::vector<const LessonJob*>& open) {
    const InterruptWatch watch;
    campaign::WorkerLimits limits;
    limits.workers = wish_.jobs;
    limits.memory = kMemoryOfProcess;
    limits.second_chance = false;
    limits.fresh = true;
    limits.interrupted = &InterruptWatch::interrupted;
    campaign::WorkerPool pool(limits, [&](std::string_view number) {
      const LessonJob& job = *open[std::stoul(std::string(number))];
      try {
        return text_of(show_lesson_run(job.points, place_of(job), console_));
      } catch (const BadInput& error) {
        return std::string(kRefused) + error.what();
      }
    });
    for (std::size_t i = 0; i < open.size(); ++i) pool.submit(std::to_string(i));
    Progress progress(console_, open.size());
    while (const std::optional<campaign::Answer> answer = pool.next()) {
      const LessonJob& job = *open[answer->job];
      progress.advance(label_of(job.points.front().plan));
      take(job, *answer);
    }
    made_.interrupted = pool.open() > 0;
  }

  void take(const LessonJob& job, const campaign::Answer& answer) {
    if (answer.text.starts_with(kRefused)) throw BadInput(answer.text.substr(kRefused.size()));
    std::optional<ShownRun> shown = shown_run(answer.text);
    if (shown) {
      // A figure that was refused is tried again the next time: then nobody may know that the run was shown.
      folder_.add({job.key, shown->undrawn.empty() ? answer.text : "", shown->files});
    } else {
      made_.failed.push_back(fmt::format("{}: {}", label_of(job.points.front().plan), answer.death));
      shown = ShownRun{};
      shown->verdict = "This run could not be shown";
    }
    place(job, *std::move(shown));
  }

  void write_pages() {
    folder_.write("index.html", index_page(content_));
    std::vector<const System*> systems;
    for (const System* system : console_.systems)
      if (std::any_of(content_.lessons.begin(), content_.lessons.end(),
                      [&](const Lesson& lesson) { return lesson.system == system->name; }))
        systems.push_back(system);
    folder_.write("words.html", words_page(content_, systems));
    for (const Course& course : content_.book.courses)
      if (!steps_in(content_, course).empty()) {
        folder_.write(page_of_course(course), course_page(content_, course));
        if (wish_.readers == SiteReaders::lecturers) write_classes(course);
      }
    for (const Reference& reference : content_.book.references)
      if (std::ranges::any_of(systems,
                              [&](const System* each) { return sim::contains(reference.systems, each->name); }))
        folder_.write(page_of_reference(reference), reference_page(reference));
    for (const Lesson& lesson : content_.lessons) folder_.write(lesson.page, lesson_page(content_, lesson));
    if (web_page_)
      folder_.write(std::string(web_page_name),
                    wish_.readers == SiteReaders::students ? without_scenarios(*web_page_) : *web_page_);
    folder_.finish();
  }

  /// The sheets of each class, to be printed at once.
  void write_classes(const Course& course) {
    const std::vector<std::vector<LessonStep>> classes = classes_of(steps_in(content_, course));
    for (std::size_t i = 0; i < classes.size(); ++i)
      for (const SheetKind kind : {SheetKind::student, SheetKind::answers}) {
        std::vector<PlacedSheet> sheets;
        for (const LessonStep& step : classes[i]) {
          const LessonVariant* asked = asked_in_class(step);
          if (asked == nullptr) continue;
          const fs::path folder = fs::path(step.lesson->page).parent_path();
          const std::string& page = kind == SheetKind::student ? asked->shown.student : asked->shown.answers;
          if (const std::optional<std::string> html = read_file(folder_.path() / folder / page))
            sheets.push_back({*html, folder.empty() ? "" : folder.generic_string() + "/"});
        }
        if (!sheets.empty())
          folder_.write(page_of_class(course, i, kind),
                        pages_together(fmt::format("{}, class {}: {}", course.title, i + 1,
                                                   kind == SheetKind::student ? "exercises" : "answers"),
                                       sheets));
      }
  }

  const CatalogueWish& wish_;
  Console& console_;
  SiteFolder folder_;
  std::optional<std::string> web_page_;  // one for all lessons
  SiteContent content_;
  std::vector<LessonJob> jobs_;
  CatalogueMade made_;
};

}  // namespace

CatalogueMade write_catalogue(const std::vector<Scenario>& scenarios, const CatalogueWish& wish, Console& console) {
  return Catalogue(scenarios, wish, console).make();
}

}  // namespace orrery::tools
