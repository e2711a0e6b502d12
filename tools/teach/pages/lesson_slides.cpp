// A slide's text is measured first, and its diagram is drawn to fit the remaining space, so nothing is scaled down.
// Text that would leave too little space gets its own slide.
#include "tools/teach/pages/lesson_slides.hpp"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <stdexcept>
#include <string>
#include <tuple>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/output/figure.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/render/events/text.hpp"
#include "tools/teach/pages/sheet_pictures.hpp"

namespace orrery::tools {
namespace {

constexpr double kMostAboveQuestion = 105;
constexpr double kMostAboveAnswer = 60;
constexpr std::size_t kMostSlidesOfStory = 6;
constexpr std::size_t kMostSlidesOfLogs = 2;
constexpr std::size_t kMostOfSlideAlt = 1100;

struct SlideQuestion {
  const diagrams::Asked* asked = nullptr;
  QuestionPicture picture;
  diagrams::TraceTime time = 0, judged = 0;
};

std::vector<SlideQuestion> slide_questions(const diagrams::Recording& recording, const SheetWords& words) {
  std::vector<SlideQuestion> questions;
  auto picture = words.pictures.begin();
  for (const diagrams::TraceRecord& record : recording.trace.records) {
    const auto* asked = std::get_if<diagrams::Asked>(&record.what);
    if (asked == nullptr || picture == words.pictures.end()) continue;
    if (asked->asked && asked->judged)
      questions.push_back({asked, {picture->drawing, false}, *asked->asked, std::max(*asked->asked, *asked->judged)});
    ++picture;
  }
  std::stable_sort(questions.begin(), questions.end(),
                   [](const SlideQuestion& a, const SlideQuestion& b) { return a.time < b.time; });
  return questions;
}

/// Adds the slide once for each figure that can be drawn. Returns whether there was one.
bool add_with_figures(std::vector<Slide>& slides, const Slide& slide, const std::string& name,
                      const std::vector<diagrams::Figure>& figures, const PlaceFigures& place) {
  const std::size_t before = slides.size();
  const std::vector<std::string> addresses = figures.empty() ? std::vector<std::string>() : place(name, figures);
  for (std::size_t i = 0; i < figures.size(); ++i) {
    if (addresses[i].empty()) continue;
    slides.push_back(slide);
    slides.back().image = addresses[i];
    slides.back().alt = figures[i].alt.substr(0, kMostOfSlideAlt);
  }
  return slides.size() > before;
}

/// The run up to `until`, for the answer to a question asked at `asked`. Steps take no time, so the first steps after
/// a note at `until` happen at that time too. They are omitted with their note, or the previous note would caption
/// them.
diagrams::Recording run_for_answer(diagrams::Recording recording, diagrams::TraceTime asked,
                                   diagrams::TraceTime until) {
  std::vector<diagrams::TraceRecord>& records = recording.trace.records;
  const auto note = std::ranges::find_if(records, [&](const diagrams::TraceRecord& record) {
    return record.time == until && std::holds_alternative<diagrams::NoteSaid>(record.what);
  });
  if (asked < until) records.erase(note, records.end());
  return seen_until(recording, until);
}

class QuestionSlides {
 public:
  QuestionSlides(const diagrams::Recording& recording, const SheetWords& words, const PlaceFigures& place)
      : recording_(recording), place_(place), questions_(slide_questions(recording, words)) {}

  std::vector<Slide> make(SheetKind kind) {
    for (std::size_t i = 0; i < questions_.size(); ++i) {
      add_question(i);
      if (kind == SheetKind::answers) add_answer(i);
    }
    return std::move(slides_);
  }

 private:
  using DrawBelow = std::function<std::vector<diagrams::Figure>(const QuestionPicture&)>;

  /// False: there is no picture.
  bool add_above_picture(const Slide& slide, const std::string& name, QuestionPicture picture, const DrawBelow& draw) {
    picture.drawing.options.above = height_of_words(slide);
    picture.drawing.options.footer = false;
    try {
      return add_with_figures(slides_, slide, name, draw(picture), place_);
    } catch (const std::invalid_argument&) {
      return false;
    }
  }

  void add_question(std::size_t index) {
    const SlideQuestion& question = questions_[index];
    // Also hide anything that answers another question asked at the same time.
    const bool is_about_now = std::any_of(questions_.begin(), questions_.end(), [&](const SlideQuestion& other) {
      return other.time == question.time && other.judged == other.time;
    });
    const DrawBelow draw = [&](const QuestionPicture& picture) {
      return draw_question(recording_, picture, question.time, is_about_now, diagrams::kSlideWidth).figures;
    };
    const std::string name = fmt::format("slide-question-{}", index + 1);
    const std::string when = fmt::format("{}. At {}", index + 1, diagrams::time_text(question.time));
    const Slide slide{fmt::format("{}: {}", when, question.asked->question), question.asked->options};
    const bool is_short = height_of_words(slide) <= kMostAboveQuestion;
    const bool is_drawn = add_above_picture(is_short ? slide : Slide{when}, name, question.picture, draw);
    if (!is_short || !is_drawn) slides_.push_back(slide);
  }

  /// The latest time that an answer's diagram may show: before the next question, and not past a note, which would
  /// reveal what comes next.
  [[nodiscard]] diagrams::TraceTime last_untold(const SlideQuestion& answered, const SlideQuestion& next) const {
    for (const diagrams::NoteMark& note : recording_.model.notes)
      if (note.time >= answered.judged && note.time < next.time) return note.time;
    return next.time - 1;
  }

  void add_answer(std::size_t index) {
    const SlideQuestion& question = questions_[index];
    const diagrams::Asked& asked = *question.asked;
    std::vector<std::string> right;
    right.reserve(asked.right.size());
    for (const std::size_t option : asked.right)
      right.push_back(fmt::format("({}) {}", letter_of_option(option), asked.options[option]));
    const Slide brief{
        fmt::format("Answer {}: {}", index + 1, right.empty() ? "none of them" : diagrams::joined(right, "; "))};
    const Slide whole{brief.heading, {}, asked.explain};
    const bool is_last = index + 1 == questions_.size();
    const diagrams::TraceTime until = is_last ? recording_.model.end : last_untold(question, questions_[index + 1]);
    const DrawBelow draw = [&](const QuestionPicture& picture) {
      std::vector<diagrams::Figure> figures = is_last ? draw_answer(recording_, picture, question.time, question.judged)
                                                      : draw_answer(run_for_answer(recording_, question.time, until),
                                                                    picture, question.time, question.judged);
      // The previous slide already shows the old ring.
      if (figures.size() == 2 && picture.drawing.view->name == "ring") figures.erase(figures.begin());
      // The next question is asked at once: no time has passed.
      if (!figures.empty() && figures.front().window && until == question.time) figures.clear();
      return figures;
    };
    const bool is_short = height_of_words(whole) <= kMostAboveAnswer;
    const bool is_drawn =
        (is_last || question.judged <= until) &&
        add_above_picture(is_short ? whole : brief, fmt::format("slide-answer-{}", index + 1), question.picture, draw);
    if (!is_short || !is_drawn) slides_.push_back(whole);
  }

  const diagrams::Recording& recording_;
  const PlaceFigures& place_;
  std::vector<SlideQuestion> questions_;
  std::vector<Slide> slides_;
};

}  // namespace

std::vector<Slide> question_slides(const diagrams::Recording& recording, SheetKind kind, const SheetWords& words,
                                   const PlaceFigures& place) {
  std::vector<Slide> slides = QuestionSlides(recording, words, place).make(kind);
  if (!words.given.empty()) slides.insert(slides.begin(), Slide{"Given", {}, diagrams::joined(words.given, "\n")});
  return slides;
}

std::vector<diagrams::Figure> story_figures(const diagrams::Recording& recording, const Drawing& own) {
  diagrams::ViewOptions options = own.options;
  try {
    if (own.view->name == "space-time") {  // as much of the run as the lesson's page shows
      if (const auto window = diagrams::draw_view(*own.view, recording, options).front().window) {
        options.from = window->from;
        options.to = window->to;
      }
      options.pages = kMostSlidesOfStory;
    } else if (own.view->name == "log") {
      options.pages = kMostSlidesOfLogs;
    }
    options.size = diagrams::PageSize::slide;
    return draw_view(*own.view, recording, options, own.presentation);
  } catch (const std::invalid_argument&) {
    return {};
  }
}

std::vector<diagrams::Figure> sweep_figures(diagrams::SweepResults results, const Drawing& own) {
  diagrams::TraceHeader header;
  header.scenario = results.scenario;
  header.variant = results.variant;
  results.scenario = diagrams::title_of(header);  // the charts of two variants follow each other
  diagrams::ViewOptions options = own.options;
  options.size = diagrams::PageSize::slide;
  return diagrams::plot_view(*own.view, results, options);
}

std::vector<Slide> story_slides(const std::vector<diagrams::Figure>& figures, const PlaceFigures& place) {
  std::vector<Slide> slides;
  add_with_figures(slides, {}, "slide", figures, place);
  return slides;
}

}  // namespace orrery::tools
