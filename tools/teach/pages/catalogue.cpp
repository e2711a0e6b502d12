// Each scenario file becomes a page, and each variant a section that is built by a separate job. The parent process
// only distributes the jobs and writes the pages.
#include "tools/teach/pages/catalogue.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/digest.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/json_document.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/shipped.hpp"
#include "tools/engine/executor/worker_pool.hpp"
#include "tools/render/html/web_page.hpp"
#include "tools/report/diagrams/drawing.hpp"
#include "tools/teach/pages/lesson.hpp"
#include "tools/teach/pages/site_folder.hpp"
#include "tools/teach/pages/site_pages.hpp"
#include "tools/teach/pages/site_progress.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;
using scenario::JsonValue;
using scenario::Scenario;

constexpr std::uint64_t kMemoryOfProcess = 900'000'000;  // the address space that one run may add
constexpr std::string_view kRefused = "refused: ";       // begins the answer of a job whose scenario can't be shown

std::string page_name_part(const std::string& text) {
  std::string out;
  for (const char c : text) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.';
    if (plain || (!out.empty() && out.back() != '-')) out += plain ? c : '-';
  }
  return out;
}

/// The deepest directory that contains all scenario files and all of `others`.
std::string common_folder(const std::vector<Scenario>& scenarios, std::vector<std::string> others) {
  fs::path common = fs::path(scenarios.front().file).parent_path();
  for (const Scenario& each : scenarios) others.push_back(each.file);
  for (const std::string& file : others)
    while (!common.empty() && fs::path(file).lexically_relative(common).generic_string().rfind("..", 0) == 0)
      common = common.parent_path();
  return common.empty() ? "." : common.generic_string();
}

std::string digest_text(std::string_view text) {
  DigestSink sink;
  sink.write(text.data(), text.size());
  return to_string(sink.digest());
}

/// Identifies this executable by its commit, or by its contents if it was not built from a commit.
std::string program_identity() {
  std::string name = build_name();
  const bool is_of_commit = !name.contains("-dirty") && !name.contains("unknown");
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
  if (const JsonValue* title = teach->find("title")) lesson.title_for_students = title->text;
  if (readers == SiteReaders::students && !lesson.title_for_students.empty()) lesson.name = lesson.title_for_students;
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
  bool has_slides = false;
  bool is_done = false;
};

/// Chooses the variants for a class's slides: the one with the questions, plus the two that the scenario compares or
/// else its first two. `jobs` belong to one lesson.
void choose_for_slides(const std::vector<LessonJob*>& jobs, const CourseStep& step) {
  const auto asks = [](const LessonJob* job) { return !job->points.front().plan.questions.empty(); };
  if (const auto asked = std::find_if(jobs.begin(), jobs.end(), asks); asked != jobs.end()) (*asked)->has_slides = true;
  const std::vector<std::string> pair = drawing_of(&jobs.front()->points.front(), {}).variants;
  for (LessonJob* job : jobs) {
    const std::string& name = job->points.front().plan.variant;
    if (name == step.variant || (pair.empty() ? job->variant < 2 : sim::contains(pair, name))) job->has_slides = true;
  }
}

class Catalogue {
 public:
  Catalogue(const std::vector<Scenario>& scenarios, const CatalogueWish& wish, Console& console)
      : wish_(wish), console_(console), web_page_(web_page()) {
    content_.book = wish.book;
    content_.readers = wish.readers;
    made_.notes = wish.book.notes;
    const std::string common = common_folder(scenarios, wish.left_out);
    for (const Scenario& each : scenarios) add(each, common);
    for (const Course& course : wish.book.courses)
      for (const CourseStep& step : course.steps)
        if (const std::vector<LessonJob*> jobs = jobs_of(step); !jobs.empty()) choose_for_slides(jobs, step);
    const std::string program = program_identity();
    for (LessonJob& job : jobs_) job.key = key_of(job, program);
  }

  CatalogueMade make() {
    const std::map<std::string, SitePart> before = open_folder();
    for (LessonJob& job : jobs_) {
      const auto part = before.find(job.key);
      std::optional<MadeRun> made = part == before.end() ? std::nullopt : made_run(part->second.words);
      if (made) place(job, *std::move(made));
      made_.runs_kept += job.is_done ? 1 : 0;
    }
    made_.lessons = content_.lessons.size();
    made_.runs = jobs_.size();
    const InterruptWatch watch;
    SiteProgress progress(console_, made_.runs - made_.runs_kept);
    for (const Course& course : wish_.book.courses)
      if (course.name == wish_.first) make_first(course, progress);
    if (!made_.interrupted) run(open_jobs(wish_.book.courses, true), progress);
    if (!made_.interrupted) write_pages(content_);
    collect_findings();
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
      // Students who must predict what happens next must not be able to look it up.
      const bool is_secret = wish_.readers == SiteReaders::students && !scenario.plan.questions.empty();
      if (web_page_ && !is_secret)
        lesson.variants.back().play = std::string(web_page_name) + web_address(formatted(scenario::resolved(scenario)));
      jobs_.push_back({content_.lessons.size() - 1, lesson.variants.size() - 1, {}});
    }
    ++lesson.variants.back().points;
    jobs_.back().points.push_back(scenario);
  }

  [[nodiscard]] std::string key_of(const LessonJob& job, const std::string& program) const {
    std::string text = fmt::format("{}\n{}\n{}\n{}\n{}\n", program, program_name(), static_cast<int>(wish_.readers),
                                   content_.lessons[job.lesson].page, job.has_slides);
    for (const Scenario& point : job.points)
      text += fmt::format("{}\n{}\n{}\n{}\n", point.file, point.plan.variant, point.plan.sweep,
                          scenario::canonical_text(point.document.root));
    return digest_text(text);
  }

  [[nodiscard]] LessonPlace place_of(const LessonJob& job) const {
    const Lesson& lesson = content_.lessons[job.lesson];
    const fs::path page(lesson.page);
    return {folder_->path(), page.parent_path(),
            fmt::format("{}-{}", page.stem().string(), lesson.variants[job.variant].anchor), wish_.readers,
            job.has_slides};
  }

  /// The jobs for all variants of the step's lesson.
  [[nodiscard]] std::vector<LessonJob*> jobs_of(const CourseStep& step) {
    std::vector<LessonJob*> jobs;
    for (LessonJob& job : jobs_)
      if (content_.lessons[job.lesson].file == step.file) jobs.push_back(&job);
    return jobs;
  }

  /// The unfinished jobs of these courses in teaching order, optionally followed by all other unfinished jobs.
  [[nodiscard]] std::vector<LessonJob*> open_jobs(const std::vector<Course>& courses, bool with_rest) {
    std::vector<LessonJob*> open;
    const auto add = [&](LessonJob* job) {
      if (!job->is_done && std::find(open.begin(), open.end(), job) == open.end()) open.push_back(job);
    };
    for (const Course& course : courses)
      for (const CourseStep& step : course.steps)
        for (LessonJob* job : jobs_of(step)) add(job);
    if (with_rest)
      for (LessonJob& job : jobs_) add(&job);
    return open;
  }

  /// Returns the parts that were made before.
  std::map<std::string, SitePart> open_folder() {
    folder_.reset();  // releases the lock
    folder_ = std::make_unique<SiteFolder>(wish_.site, name_of_readers(wish_.readers));
    std::set<std::string> pages{"index.html", "words.html"};
    for (const Lesson& lesson : content_.lessons) pages.insert(lesson.page);
    folder_->check_replaceable(pages);
    std::vector<std::string> keys;
    keys.reserve(jobs_.size());
    for (const LessonJob& job : jobs_) keys.push_back(job.key);
    return folder_->take_over(keys);
  }

  /// Builds this course first and publishes the site with all lessons that are complete by then.
  void make_first(const Course& course, SiteProgress& progress) {
    run(open_jobs({course}, false), progress);
    const std::vector<LessonJob*> rest = open_jobs({}, true);
    if (made_.interrupted || rest.empty()) return;
    SiteContent part = content_;
    for (const LessonJob* job : rest)
      std::erase_if(part.lessons, [&](const Lesson& each) { return each.file == content_.lessons[job->lesson].file; });
    write_pages(part);
    made_.has_first = true;
    progress.tell(fmt::format("{} is ready to use; the other lessons are still being built",
                              (fs::path(wish_.site) / page_of_course(course)).string()));
    open_folder();
  }

  void place(LessonJob& job, MadeRun made) {
    LessonVariant& variant = content_.lessons[job.lesson].variants[job.variant];
    variant.shown = std::move(made.shown);
    variant.slides = std::move(made.slides);
    job.is_done = true;
  }

  /// Collects in lesson order, regardless of the order in which the jobs finished.
  void collect_findings() {
    for (const Lesson& lesson : content_.lessons)
      for (const LessonVariant& variant : lesson.variants) {
        const ShownRun& shown = variant.shown;
        made_.unexpected += shown.unexpected;
        if (shown.unexpected > 0) made_.unexpected_targets.push_back(lesson_target(lesson.file, variant.name));
        made_.notes.insert(made_.notes.end(), shown.notes.begin(), shown.notes.end());
        made_.undrawn.insert(made_.undrawn.end(), shown.undrawn.begin(), shown.undrawn.end());
      }
    std::sort(made_.failed.begin(), made_.failed.end());
  }

  void run(const std::vector<LessonJob*>& open, SiteProgress& progress) {
    WorkerLimits limits;
    limits.workers = wish_.jobs;
    limits.memory = kMemoryOfProcess;
    limits.memory_is_extra = true;  // a worker inherits every scenario of the site, and the lessons built so far
    limits.second_chance = false;
    limits.fresh = true;
    limits.interrupted = &InterruptWatch::interrupted;
    WorkerPool pool(limits, [&](std::string_view number) {
      const LessonJob& job = *open[std::stoul(std::string(number))];
      try {
        return text_of(show_lesson_run(job.points, place_of(job), console_));
      } catch (const BadInput& error) {
        return std::string(kRefused) + error.what();
      }
    });
    for (std::size_t i = 0; i < open.size(); ++i) pool.submit(std::to_string(i));
    while (true) {
      if (const std::optional<JobResult> answer = pool.next(std::chrono::seconds(1))) {
        LessonJob& job = *open[answer->job];
        take(job, *answer);
        progress.advance(label_of(job.points.front().plan));
      } else if (pool.busy() > 0) {
        progress.wait();
      } else {
        break;
      }
    }
    made_.interrupted = pool.open() > 0;
  }

  void take(LessonJob& job, const JobResult& answer) {
    if (answer.text.starts_with(kRefused)) throw BadInput(answer.text.substr(kRefused.size()));
    std::optional<MadeRun> made = made_run(answer.text);
    if (made) {
      // A figure that Graphviz rejected is retried in the next build, so this run must not be cached as complete.
      folder_->add({job.key, made->shown.undrawn.empty() ? answer.text : "", made->shown.files});
    } else {
      made_.failed.push_back(
          fmt::format("{}: {}", label_of(job.points.front().plan), answer.death ? answer.death->how : ""));
      made = MadeRun{};
      made->shown.verdict = "This run could not be shown";
    }
    place(job, *std::move(made));
  }

  void write_pages(const SiteContent& site) {
    folder_->write("index.html", index_page(site));
    std::vector<const System*> systems;
    for (const System* system : console_.systems)
      if (std::any_of(site.lessons.begin(), site.lessons.end(),
                      [&](const Lesson& lesson) { return lesson.system == system->name; }))
        systems.push_back(system);
    folder_->write("words.html", words_page(site, systems));
    for (const Course& course : site.book.courses)
      if (!steps_in(site, course).empty()) {
        folder_->write(page_of_course(course), course_page(site, course));
        write_classes(site, course);
      }
    for (const Reference& reference : site.book.references)
      if (std::ranges::any_of(systems,
                              [&](const System* each) { return sim::contains(reference.systems, each->name); }))
        folder_->write(page_of_reference(reference), reference_page(reference));
    for (const Lesson& lesson : site.lessons) folder_->write(lesson.page, lesson_page(site, lesson));
    if (web_page_)
      folder_->write(std::string(web_page_name),
                     wish_.readers == SiteReaders::students ? without_scenarios(*web_page_) : *web_page_);
    folder_->finish();
  }

  /// Writes each class's slides, and its worksheets combined for printing.
  void write_classes(const SiteContent& site, const Course& course) {
    const std::vector<std::vector<LessonStep>> classes = classes_of(steps_in(site, course));
    for (std::size_t i = 0; i < classes.size(); ++i) {
      folder_->write(deck_of_class(course, i), deck_page(site, course, i, folder_->path()));
      write_sheets(course, i, classes[i], SheetKind::student);
      if (wish_.readers == SiteReaders::lecturers) write_sheets(course, i, classes[i], SheetKind::answers);
    }
  }

  void write_sheets(const Course& course, std::size_t number, const std::vector<LessonStep>& steps, SheetKind kind) {
    std::vector<PlacedSheet> sheets;
    for (const LessonStep& step : steps) {
      const LessonVariant* asked = asked_in_class(step);
      if (asked == nullptr) continue;
      const fs::path folder = fs::path(step.lesson->page).parent_path();
      const std::string& page = kind == SheetKind::student ? asked->shown.student : asked->shown.answers;
      if (const std::optional<std::string> html = read_file(folder_->path() / folder / page))
        sheets.push_back({*html, folder.empty() ? "" : folder.generic_string() + "/"});
    }
    if (sheets.empty()) return;
    const std::string title =
        fmt::format("{}, class {}: {}", course.title, number + 1, kind == SheetKind::student ? "exercises" : "answers");
    folder_->write(page_of_class(course, number, kind), pages_together(title, sheets));
  }

  const CatalogueWish& wish_;
  Console& console_;
  std::unique_ptr<SiteFolder> folder_;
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
