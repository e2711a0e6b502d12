// Checks the geometry of the bundled courses' slides: all text must be legible from the back of a lecture hall.
#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tests/tools/render/diagrams/page_check.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/report/diagrams/drawn_run.hpp"
#include "tools/teach/pages/courses.hpp"
#include "tools/teach/pages/lesson_slides.hpp"
#include "tools/teach/pages/sheet_pictures.hpp"

namespace orrery::tools::slides_test {
namespace {

std::vector<scenario::Scenario> loaded(const std::string& target) {
  std::istringstream in;
  std::ostringstream out;
  Console console{in, out, out, {catalog().begin(), catalog().end()}};
  return load_all({{target}, {}, {}}, console);
}

diagrams::Recording recording_for(const sim::Plan& plan, const Drawing& own) {
  return with_consequences(plan, spec_of(plan), own, {}, recorded_run(plan, spec_of(plan))).recording;
}

/// As on the lesson's page, in the automatic view if the scenario names none.
std::vector<diagrams::Figure> story_of(const diagrams::Recording& recording, Drawing own) {
  own.view = &view_for(own, recording);
  own.options.is_view_automatic = !own.is_view_named;
  return story_figures(recording, own);
}

std::vector<diagrams::Figure> story_of(const std::string& target) {
  const scenario::Scenario scenario = loaded(target).front();
  const Drawing own = drawing_of(&scenario, {});
  return story_of(recording_for(scenario.plan, own), own);
}

/// Questions, answers and the story.
std::vector<diagrams::Figure> all_figures_of(const scenario::Scenario& scenario, const Drawing& own) {
  const diagrams::Recording recording = recording_for(scenario.plan, own);
  std::vector<diagrams::Figure> all = story_of(recording, own);
  const PlaceFigures keep = [&](const std::string& name, const std::vector<diagrams::Figure>& figures) {
    all.insert(all.end(), figures.begin(), figures.end());
    return std::vector<std::string>(figures.size(), name);
  };
  (void)question_slides(recording, SheetKind::answers, sheet_words(scenario), keep);
  return all;
}

std::vector<std::string> words_on(const diagrams::Figure& figure) {
  std::vector<std::string> words;
  for (const diagrams::DrawnText& text : figure.canvas.texts()) words.push_back(text.text);
  return words;
}

std::ptrdiff_t times_on(const diagrams::Figure& figure, const std::string& start) {
  const std::vector<std::string> words = words_on(figure);
  return std::count_if(words.begin(), words.end(), [&](const std::string& text) { return text.starts_with(start); });
}

TEST_CASE("no slide of a course has words that are too small, over others, higher than their bar or under an arrow" *
          tier::slow()) {
  NEEDS(need::no_sanitizer());
  const CourseBook book = courses_of({"scenarios"});
  std::size_t slides = 0;
  for (const char* name : {"raft", "locks", "hashing", "cluster"})
    for (const CourseStep& step : course_called(book, name, "").steps) {
      const scenario::Scenario scenario = loaded(step.file).front();
      const Drawing own = drawing_of(&scenario, {});
      if (own.view->scenes == nullptr || own.view->name == "load" || scenario.plan.runs > 1) continue;  // long runs
      for (const diagrams::Figure& figure : all_figures_of(scenario, own)) {
        ++slides;
        const std::vector<std::string> faults = diagrams::tests::faults_of_page(figure, diagrams::PageSize::slide);
        CHECK_MESSAGE(faults.empty(), step.file, ", ", words_on(figure).front(), ": ",
                      faults.empty() ? "" : faults.front());
      }
    }
  CHECK(slides > 150);
}

TEST_CASE("one slide tells all stages of figure 8, each with the logs that it leads to") {
  const std::vector<diagrams::Figure> slides = story_of("scenarios/raft/figure-8.json#correct");
  REQUIRE(slides.size() == 1);
  for (const char* stage : {"Setup:", "(a)", "(b)", "(c)", "(d)"}) CHECK(times_on(slides[0], stage) == 1);
  const std::string& alt = slides[0].alt;
  // A row is described as "n2 (follower T2): T1, T2."
  const auto log_of = [&](const char* stage, const std::string& node) {
    const std::size_t from = alt.find("): ", alt.find(node + " (", alt.find(stage))) + 3;
    return alt.substr(from, alt.find('.', from) - from);
  };
  CHECK(log_of("(a)", "n2") == "T1, T2");
  CHECK(log_of("(b)", "n5") == "T1, T3");
  CHECK(log_of("(c)", "n3") == "T1, T2");
  CHECK(log_of("(d)", "n3") == "T1, T3, T5");
}

TEST_CASE("the answer to one question does not reveal what the next one asks") {
  const scenario::Scenario scenario = loaded("scenarios/raft/figure-8.json#correct").front();
  std::string first_answer;
  const PlaceFigures keep = [&](const std::string& name, const std::vector<diagrams::Figure>& figures) {
    if (name == "slide-answer-1") first_answer = figures.front().alt;
    return std::vector<std::string>(figures.size(), name);
  };
  (void)question_slides(recording_for(scenario.plan, drawing_of(&scenario, {})), SheetKind::answers,
                        sheet_words(scenario), keep);
  CHECK(first_answer.find("(c)") != std::string::npos);
  CHECK(first_answer.find("overwrites") == std::string::npos);
}

TEST_CASE("an answer does not show the steps of the next note under the previous note") {
  const scenario::Scenario scenario = loaded("scenarios/raft/figure-8.json#correct").front();
  const std::vector<diagrams::Figure> figures = all_figures_of(scenario, drawing_of(&scenario, {}));
  const diagrams::Figure& first_answer = figures.at(2);  // after the whole run and the first question
  CHECK(times_on(first_answer, "(c)") == 1);
  CHECK(times_on(first_answer, "(d)") == 0);
  const std::vector<std::string> words = words_on(first_answer);
  const auto stage = std::ranges::find_if(words, [](const std::string& text) { return text.starts_with("(c)"); });
  // The first row is n1, which still leads term 4. Only n5, in the last row, is down.
  CHECK((std::find(stage, words.end(), "leader T4") < std::find(stage, words.end(), "down")));
}

TEST_CASE("one slide shows both elections of a split vote") {
  const std::vector<diagrams::Figure> slides = story_of("scenarios/raft/split-vote.json");
  REQUIRE(slides.size() == 1);
  for (const char* label : {"RequestVote T1", "RequestVote T2", "leader T2"}) CHECK(times_on(slides[0], label) > 0);
}

TEST_CASE("a question about logs fits on one slide, and its small diagram has only the current logs") {
  const scenario::Scenario scenario = loaded("scenarios/raft/figure-8.json#correct").front();
  const Drawing own = drawing_of(&scenario, {});
  const diagrams::Recording recording = recording_for(scenario.plan, own);
  const PlaceFigures check = [&](const std::string& name, const std::vector<diagrams::Figure>& figures) {
    CHECK_MESSAGE(figures.size() == 1, name);
    return std::vector<std::string>(figures.size(), name);
  };
  CHECK_FALSE(question_slides(recording, SheetKind::student, sheet_words(scenario), check).empty());
  CHECK(times_on(draw_question_small(recording, {own, false}, 936'000'000, false), "index") == 1);
}

TEST_CASE("an answer has no diagram if its wait-for graph is empty") {
  const scenario::Scenario scenario = loaded("scenarios/locking/herd.json#queue").front();
  const PlaceFigures keep = [](const std::string& name, const std::vector<diagrams::Figure>& figures) {
    return std::vector<std::string>(figures.size(), name);
  };
  const std::vector<Slide> slides = question_slides(recording_for(scenario.plan, drawing_of(&scenario, {})),
                                                    SheetKind::answers, sheet_words(scenario), keep);
  CHECK(slides.at(1).image == "slide-question-1");
  CHECK(slides.back().heading.starts_with("Answer 1"));
  CHECK(std::ranges::count(slides, "slide-answer-1", &Slide::image) == 0);
}

TEST_CASE("a slide of a broken lock keeps both clients, one of a ring the loads of ten nodes") {
  for (const char* target : {"gc-pause.json#unfenced", "redlock-clock-jump.json#wall-clock"}) {
    const std::vector<std::string> words = words_on(story_of(std::string("scenarios/locking/") + target).front());
    for (const char* client : {"c1", "c2"}) CHECK_MESSAGE(std::count(words.begin(), words.end(), client) > 0, target);
  }
  CHECK(times_on(story_of("scenarios/hashing/mod-n-vs-ring.json#ring").front(), "keys per node") == 1);
}

}  // namespace
}  // namespace orrery::tools::slides_test
