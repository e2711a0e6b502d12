// A view that has nothing to show for a run throws an exception, and is skipped.
#include "tools/teach/pages/lesson_run.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <sstream>
#include <stdexcept>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/run/run.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/engine/executor/executor.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/html/html.hpp"
#include "tools/report/diagrams/drawing.hpp"
#include "tools/report/diagrams/drawn_run.hpp"
#include "tools/report/diagrams/sweeping.hpp"
#include "tools/teach/pages/lesson_slides.hpp"
#include "tools/teach/pages/page_figures.hpp"
#include "tools/teach/pages/sheet.hpp"

namespace orrery::tools {
namespace {

// Limits on the size of DOT text. A scenario's own view gets more, because the other views are many and collapsed.
constexpr std::size_t kMostOfOwnView = 3'000'000;
constexpr std::size_t kMostOfOtherViews = 150'000;
constexpr std::size_t kMostOfThumbnail = 12'000'000;
constexpr std::size_t kMessagesOfOtherViews = 30;

constexpr std::uint32_t kMostRunsOfPoint = 100;

// These views are uninformative, redundant or too long for most runs. A scenario that needs one names it in its `draw`.
constexpr std::array<std::string_view, 6> kSeldomTelling{"links",    "load",   "performance",
                                                         "sequence", "states", "storyboard"};

constexpr std::string_view kCauses = "past";               // the view that follows the vector clocks
constexpr std::string_view kWithoutMessages = "timeline";  // the view for a run whose messages were dropped

std::string sentence_of(const sim::Plan& plan, const sim::RunResult& result) {
  if (!result.violation)
    return result.outcome == sim::RunOutcome::pass
               ? "All properties passed"
               : fmt::format("The run ended with the outcome: {}", name_of(result.outcome));
  const std::string& claim = result.violation->claim;
  const auto judged = std::find_if(result.claims.begin(), result.claims.end(),
                                   [&](const sim::ClaimReport& report) { return report.info.name == claim; });
  // A property that the scenario itself defines has a name but no description.
  const bool is_declared = judged != result.claims.end() &&
                           std::none_of(plan.written_claims.begin(), plan.written_claims.end(),
                                        [&](const sim::WrittenClaim& written) { return written.id == claim; });
  return fmt::format(
      "A property is violated at {}: {}", diagrams::time_text(result.violation->at.count()),
      is_declared ? std::string(title_of(judged->info)) : fmt::format("{} ({})", claim, result.violation->evidence));
}

ShownImage image_of(const std::string& address, const diagrams::Figure& figure) {
  if (address.empty()) return {};
  return {address, static_cast<std::uint64_t>(figure.width), static_cast<std::uint64_t>(figure.height)};
}

// Whether the diagram aggregates all sweep points. Otherwise it shows a single run.
bool is_drawn_from_all(const scenario::Scenario& first, const Drawing& own) {
  return is_of_results(own) && (!first.document.swept.empty() || own.view->of_samples);
}

/// The results of a variant's runs.
struct VariantRuns {
  Drawing drawing;  // as the scenario says
  Drawing own;      // of one run
  RecordedRun first;
  std::uint64_t unexpected = 0;                 // number of sweep points
  std::optional<diagrams::SweepResults> sweep;  // where all points are in one picture
};

/// Runs each sweep point several times, and counts the points after the first that do not end as expected.
diagrams::SweepResults sweep_of(std::vector<scenario::Scenario> points, const Console& console, VariantRuns& runs) {
  for (scenario::Scenario& point : points) point.plan.runs = std::min(point.plan.runs, kMostRunsOfPoint);
  std::istringstream in;
  std::ostringstream out;
  Console quiet{in, out, out, console.systems};
  Progress progress(quiet, 0);
  SweepCollector collector(points, runs.drawing, {});
  for (const scenario::Scenario& point : points) {
    const std::vector<sim::RunResult> results = runs_of(point, progress);
    if (&point != &points.front() && !results.front().as_expected) ++runs.unexpected;
    std::vector<const sim::RunResult*> pointers;
    pointers.reserve(results.size());
    for (const sim::RunResult& result : results) pointers.push_back(&result);
    collector.add(pointers);
  }
  return collector.take();
}

/// Several lessons are made at once, so each gets less memory than `orrery draw`.
RecordLimits lesson_limits(const Drawing& own) {
  const bool is_load = own.view->name == "load";
  return {.omit = {.clocks = true, .messages = is_load ? Omission::Messages::all_but_load : Omission::Messages::all},
          .memory = is_load ? 30'000'000U : 120'000'000U,
          .records = is_load ? 2'000'000U : 500'000U};
}

// The first run is recorded last, because every other run forks this process and would inherit the trace.
VariantRuns run_variant(const std::vector<scenario::Scenario>& points, SiteReaders readers, const Console& console) {
  const scenario::Scenario& first = points.front();
  VariantRuns runs;
  runs.drawing = drawing_of(&first, {});
  runs.own = runs.drawing.view->scenes == nullptr ? Drawing{&diagrams::views().front(), {}} : runs.drawing;
  const bool is_secret = readers == SiteReaders::students && !first.plan.questions.empty();
  if (is_drawn_from_all(first, runs.drawing) && !is_secret)
    runs.sweep = sweep_of(points, console, runs);
  else
    for (std::size_t i = 1; i < points.size(); ++i)
      runs.unexpected += Executor().run(points[i].plan, spec_of(points[i].plan)).result.as_expected ? 0U : 1U;
  runs.own.options.is_view_automatic = !runs.own.is_view_named;
  const RunSpec spec = spec_of(first.plan);
  const RecordLimits limits = lesson_limits(runs.own);
  RecordedRun recorded = recorded_run(first.plan, spec, limits);
  runs.own.view = &view_for(runs.own, recorded.recording);
  runs.first = with_consequences(first.plan, spec, runs.own, limits, std::move(recorded));
  if (runs.first.omitted.messages == Omission::Messages::all && runs.own.view->name != kWithoutMessages)
    runs.own = {diagrams::find_view(kWithoutMessages), {}};
  runs.unexpected += runs.first.result.as_expected ? 0U : 1U;
  return runs;
}

class LessonRun {
 public:
  LessonRun(const std::vector<scenario::Scenario>& points, const VariantRuns& runs, const LessonPlace& place,
            PageFigures::Drawn when)
      : points_(points), runs_(runs), place_(place), figures_(place.site, place.folder, place.stem, when) {}

  /// Returns nullopt if Graphviz rejected one of the figures in a batch.
  std::optional<MadeRun> show() {
    const RecordedRun& run = runs_.first;
    shown_.unexpected = runs_.unexpected;
    shown_.as_expected = shown_.unexpected == 0;
    shown_.questions = questions_of(run.recording);
    is_quiet_ = shown_.questions > 0 && place_.readers == SiteReaders::students;
    if (!is_quiet_) {
      shown_.verdict = sentence_of(points_.front().plan, run.result);
      remark_on(run);
      if (runs_.sweep) add_sweep(*runs_.sweep);
      add_own(run.recording, runs_.own);
      if (run.omitted.messages == Omission::Messages::none) add_others(run, runs_.own);
    }
    if (shown_.questions > 0) shown_.student = add_sheet(run.recording, SheetKind::student);
    if (shown_.questions > 0 && place_.readers == SiteReaders::lecturers)
      shown_.answers = add_sheet(run.recording, SheetKind::answers);
    RunSlides slides = place_.has_slides ? make_slides() : RunSlides{};
    if (!figures_.finish()) return std::nullopt;
    for (ShownPicture& picture : shown_.pictures)
      for (ShownFigure& figure : picture.figures)
        if (!figure.image.path.empty()) figure.bytes = figures_.bytes_of(figure.image.path);
    shown_.undrawn = figures_.undrawn();
    shown_.files = figures_.files();
    return MadeRun{std::move(shown_), std::move(slides)};
  }

 private:
  RunSlides make_slides() {
    const diagrams::Recording& recording = runs_.first.recording;
    const PlaceFigures to = [&](const std::string& name, const std::vector<diagrams::Figure>& drawn) {
      return figures_.place(name, drawn, kMostOfOwnView, HoverWords::no);
    };
    RunSlides slides;
    if (shown_.questions > 0)
      slides.asked =
          question_slides(recording, place_.readers == SiteReaders::lecturers ? SheetKind::answers : SheetKind::student,
                          sheet_words(points_.front()), to);
    if (is_quiet_) return slides;
    slides.told = story_slides(
        runs_.sweep ? sweep_figures(*runs_.sweep, runs_.drawing) : story_figures(recording, runs_.own), to);
    return slides;
  }

  void add_remark(const std::string& sentence) { shown_.remark += (shown_.remark.empty() ? "" : " ") + sentence; }

  void remark_on(const RecordedRun& run) {
    if (run.omitted.messages == Omission::Messages::all_but_load)
      shown_.remark = "This run has too many events to draw, so the diagram shows only its load.";
    if (run.full_at)
      shown_.remark =
          fmt::format("This run has too many events to draw, so the diagram shows only its beginning, up to {}.",
                      diagrams::time_text(*run.full_at));
    if (run.omitted.messages == Omission::Messages::all)
      add_remark("The nodes exchange too much data to draw, so the diagram shows no messages.");
  }

  /// All points in one picture.
  void add_sweep(const diagrams::SweepResults& results) {
    const Drawing& own = runs_.drawing;
    if (const std::uint32_t all = points_.front().plan.runs; all > kMostRunsOfPoint)
      add_remark(fmt::format("Based on {} of the {} runs of each sweep point.", kMostRunsOfPoint, grouped(all)));
    try {
      add(std::string(own.view->name), diagrams::plot_view(*own.view, results, own.options), kMostOfOwnView);
    } catch (const std::invalid_argument& error) {
      throw BadInput(fmt::format("{}: {}", points_.front().plan.file, error.what()));
    }
  }

  void add_own(const diagrams::Recording& recording, const Drawing& own) {
    std::vector<diagrams::Figure> drawn;
    try {
      drawn = draw_view(*own.view, recording, own.options, own.presentation);
    } catch (const std::invalid_argument& error) {
      add_remark(fmt::format("The view {} cannot show this run: {}.", own.view->name, error.what()));
      return;
    }
    ShownPicture& picture = add(std::string(own.view->name), drawn, kMostOfOwnView);
    add_narrow(picture, recording, own);
  }

  /// Adds a narrow version of the diagram for phones, where the text would otherwise be too small.
  void add_narrow(ShownPicture& picture, const diagrams::Recording& recording, Drawing own) {
    own.options.size = diagrams::PageSize::column;
    std::vector<diagrams::Figure> narrow;
    try {
      narrow = draw_view(*own.view, recording, own.options, own.presentation);
    } catch (const std::invalid_argument&) {
      return;
    }
    if (narrow.size() != picture.figures.size()) return;
    const std::vector<std::string> addresses =
        figures_.place(picture.view + "-narrow", narrow, kMostOfOwnView, HoverWords::no);
    for (std::size_t i = 0; i < narrow.size(); ++i)
      if (!picture.figures[i].image.path.empty()) picture.figures[i].narrow = image_of(addresses[i], narrow[i]);
  }

  void add_others(const RecordedRun& run, const Drawing& own) {
    diagrams::ViewOptions options{.max_messages = kMessagesOfOtherViews, .is_view_extra = true};
    for (const diagrams::View& view : diagrams::views()) {
      const bool seldom = std::find(kSeldomTelling.begin(), kSeldomTelling.end(), view.name) != kSeldomTelling.end();
      if (view.scenes == nullptr || view.name == own.view->name || seldom) continue;
      if (view.name == kCauses && run.omitted.clocks) continue;
      try {
        const std::vector<diagrams::Figure> drawn = draw_view(view, run.recording, options, own.presentation);
        const bool fits = std::all_of(drawn.begin(), drawn.end(), [](const diagrams::Figure& figure) {
          return figure.dot.size() <= kMostOfOtherViews;
        });
        if (fits)
          add(std::string(view.name), drawn, kMostOfOtherViews);
        else
          shown_.too_large.emplace_back(view.name);
      } catch (const std::invalid_argument&) {
        continue;  // it has nothing to show of this run
      }
    }
  }

  /// The returned reference is valid only until the next call.
  ShownPicture& add(const std::string& view, const std::vector<diagrams::Figure>& figures, std::size_t most) {
    return add_placed(view, figures, figures_.place(view, figures, most));
  }

  ShownPicture& add_placed(const std::string& view, const std::vector<diagrams::Figure>& figures,
                           const std::vector<std::string>& addresses) {
    ShownPicture picture{view, {}};
    for (std::size_t i = 0; i < figures.size(); ++i)
      picture.figures.push_back({image_of(addresses[i], figures[i]), {}, figures[i].alt.substr(0, kMostWords)});
    // A figure that is too large for a page can still serve as a thumbnail.
    if (shown_.thumbnail.empty() && !figures.empty() && figures.front().dot.size() <= kMostOfThumbnail)
      shown_.thumbnail = figures_.place_thumbnail(figures.front());
    shown_.pictures.push_back(std::move(picture));
    return shown_.pictures.back();
  }

  std::string add_sheet(const diagrams::Recording& recording, SheetKind kind) {
    const std::string word = kind == SheetKind::student ? "student" : "answers";
    const sim::Plan& plan = points_.front().plan;
    SheetWords words = sheet_words(points_.front());
    words.is_of_class = true;
    words.command = fmt::format("{} draw {} --sheet {} -o {}-{}.html", program_name(),
                                lesson_target(file_on_sheet(plan.file), plan.variant), word, place_.stem, word);
    const PlaceFigures to = [&](const std::string& figure, const std::vector<diagrams::Figure>& drawn) {
      std::vector<std::string> addresses = figures_.place(figure, drawn, kMostOfOwnView);
      if (is_quiet_ && shown_.pictures.empty()) add_placed(figure, drawn, addresses);
      return addresses;
    };
    try {
      return figures_.place_page(word, sheet_page(recording, kind, words, to));
    } catch (const std::invalid_argument& error) {
      // A diagram that is missing from one worksheet must not fail the whole site.
      if (kind == SheetKind::student)
        shown_.notes.push_back(
            fmt::format("{}: a question's view cannot draw this run, so its sheet shows blank timelines: {}",
                        label_of(plan), error.what()));
    }
    for (QuestionPicture& picture : words.pictures) picture.is_named = false;
    return figures_.place_page(word, sheet_page(recording, kind, words, to));
  }

  static constexpr std::size_t kMostWords = 1100;  // limit for a description; pages shorten it for screen readers

  const std::vector<scenario::Scenario>& points_;
  const VariantRuns& runs_;
  const LessonPlace& place_;
  PageFigures figures_;
  ShownRun shown_;
  bool is_quiet_ = false;  // nothing may reveal the answers
};

}  // namespace

MadeRun show_lesson_run(const std::vector<scenario::Scenario>& points, const LessonPlace& place,
                        const Console& console) {
  const VariantRuns runs = run_variant(points, place.readers, console);
  std::optional<MadeRun> made = LessonRun(points, runs, place, PageFigures::Drawn::all_at_finish).show();
  if (!made) made = LessonRun(points, runs, place, PageFigures::Drawn::each_at_once).show();
  return std::move(made).value_or(MadeRun{});
}

std::string text_of(const MadeRun& run) { return text_of(run.shown) + "\n" + text_of(run.slides); }

std::optional<MadeRun> made_run(std::string_view text) {
  const std::size_t end = text.find('\n');
  if (end == std::string_view::npos) return std::nullopt;
  std::optional<ShownRun> shown = shown_run(text.substr(0, end));
  std::optional<RunSlides> slides = run_slides(text.substr(end + 1));
  if (!shown || !slides) return std::nullopt;
  return MadeRun{*std::move(shown), *std::move(slides)};
}

std::string lesson_target(const std::string& file, const std::string& variant) {
  return shell_word(variant.empty() ? file : file + "#" + variant);
}

}  // namespace orrery::tools
