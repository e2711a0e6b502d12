// Nothing that an exercise sheet shows before a question may reveal the answer.
#include "tools/teach/pages/sheet.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/teach/pages/printed_page.hpp"
#include "tools/teach/pages/sheet_pictures.hpp"

namespace orrery::tools::sheet_test {
namespace {

diagrams::Recording run_of_labels() {
  diagrams::TraceFile trace;
  trace.header.nodes = {{"a", "server"}, {"b", "server"}};
  trace.header.rank = diagrams::TraceRank{"term", "T"};
  const auto send = [&](std::uint64_t number, const std::string& label) {
    trace.records.push_back({number, 10, 0, {}, diagrams::Sent{number, 1, "Tell", label, {}, {}}});
  };
  send(1, "AppendEntries T12 [4:put T1x]");
  send(2, "TELL T2");
  return diagrams::recording_of(trace);
}

TEST_CASE("where students fill in states, no label reveals a term") {
  const diagrams::Recording blank = seen_until(run_of_labels(), 20, {.states = true});
  CHECK(blank.model.flights[0].label == "AppendEntries T_ [4:put T1x]");
  CHECK(blank.model.flights[1].label == "TELL T_");
  CHECK(seen_until(run_of_labels(), 20).model.flights[1].label == "TELL T2");
}

// Two servers, one of which becomes leader at 10 ms, and questions about them. A question that is evaluated when it is
// asked refers to the state at that time.
diagrams::Recording run_with_questions(const std::vector<std::pair<std::int64_t, std::int64_t>>& asked_and_judged) {
  constexpr std::int64_t ms = 1'000'000;
  diagrams::TraceFile trace;
  trace.header.scenario = "Why b leads";
  trace.header.file = "/srv/ada/scenarios/raft/b-leads.json";
  trace.header.nodes = {{"a", "server"}, {"b", "server"}};
  trace.header.roles = {{"follower", diagrams::RoleStyle::idle}, {"leader", diagrams::RoleStyle::active}};
  diagrams::FaceChanged face;
  face.role = "follower";
  trace.records.push_back({0, 0, 1, {}, face});
  trace.records.push_back({1, 5 * ms, 0, {}, diagrams::Sent{1, 1, "Tell", "tell", {}, {}}});
  trace.records.push_back({2, 6 * ms, {}, {}, diagrams::NoteSaid{"b is about to lead"}});
  face.role = "leader";
  trace.records.push_back({3, 10 * ms, 1, {}, face});
  for (const auto& [asked, judged] : asked_and_judged)
    trace.records.push_back(
        {4, 40 * ms, {}, {}, diagrams::Asked{"Who leads?", "b does", {"a", "b"}, {1}, asked * ms, judged * ms}});
  trace.records.push_back({5, 40 * ms, {}, {}, diagrams::RunEnded{}});
  return diagrams::recording_of(std::move(trace));
}

struct Page {
  std::string html;
  std::vector<std::string> names;  // of its pictures
  std::string drawn;               // what all of them are drawn from, and their descriptions
};

Page page_of(const diagrams::Recording& recording, SheetKind kind, const std::string& view) {
  Page page;
  SheetWords words{"b was first.", "Being first", "", {}};
  words.pictures.assign(9, {{diagrams::find_view(view), {}}, false});
  page.html = sheet_page(recording, kind, words, [&](const std::string& name, const auto& figures) {
    page.names.push_back(name);
    for (const diagrams::Figure& figure : figures) page.drawn += figure.dot + figure.alt;
    return std::vector<std::string>(figures.size(), name + ".svg");
  });
  return page;
}

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

TEST_CASE("a student's sheet reveals no answer: no title, lesson or note, and empty node timelines") {
  for (const std::string view : {"space-time", "timeline", "states"}) {
    CAPTURE(view);
    const diagrams::Recording run = run_with_questions({{20, 20}});
    const Page student = page_of(run, SheetKind::student, view);
    for (const char* word : {"Why b leads", "Being first", "b was first", "b does", "about to lead"})
      CHECK_FALSE(has(student.html + student.drawn, word));
    CHECK_FALSE(has(student.drawn, "leader"));
    CHECK(has(student.html, "fill in the role of each node"));
    const Page answers = page_of(run, SheetKind::answers, view);
    for (const char* word : {"Why b leads", "Being first", "b was first", "b does", "b (correct)"})
      CHECK(has(answers.html, word));
    CHECK(has(answers.drawn, "leader"));
    CHECK_FALSE(has(answers.html, "The timelines are blank"));
  }
}

TEST_CASE("a question about future events is drawn in the scenario's view, up to the time it is asked") {
  const diagrams::Recording run = run_with_questions({{20, 30}});
  const Page student = page_of(run, SheetKind::student, "timeline");
  CHECK(has(student.drawn, "leader"));
  CHECK(has(student.drawn, "showing 0 to 20 ms"));
  CHECK_FALSE(has(student.drawn, "the whole run"));
  CHECK_FALSE(has(student.html, "The timelines are blank"));
  CHECK_FALSE(has(page_of(run_with_questions({{8, 30}}), SheetKind::student, "timeline").drawn, "leader"));
}

TEST_CASE("no view's question diagram depends on what happens after the question") {
  const diagrams::Recording run = run_with_questions({{8, 30}});
  diagrams::TraceFile other = run.trace;
  std::erase_if(other.records, [](const diagrams::TraceRecord& record) { return record.time == 10'000'000; });
  for (const diagrams::View& view : diagrams::views()) {
    if (view.scenes == nullptr) continue;
    const std::string name(view.name);
    CHECK_MESSAGE(page_of(run, SheetKind::student, name).drawn ==
                      page_of(diagrams::recording_of(other), SheetKind::student, name).drawn,
                  name);
  }
}

TEST_CASE("questions asked at the same time share a diagram that answers none of them") {
  const Page page = page_of(run_with_questions({{20, 30}, {25, 30}, {20, 20}}), SheetKind::student, "timeline");
  CHECK(page.names == std::vector<std::string>{"question-1", "question-3"});
  CHECK(has(page.html, "Questions 1 and 2, at 20 ms"));
  CHECK(has(page.html, "Question 3, at 25 ms"));
  CHECK_FALSE(has(page_of(run_with_questions({{20, 30}, {20, 20}}), SheetKind::student, "timeline").drawn, "leader"));
}

TEST_CASE("a sheet gives a file's path from scenarios/ on, never its absolute path") {
  CHECK(file_on_sheet("/srv/ada/scenarios/raft/b-leads.json") == "scenarios/raft/b-leads.json");
  CHECK(file_on_sheet("scenarios/raft/b-leads.json") == "scenarios/raft/b-leads.json");
  CHECK(file_on_sheet("/srv/ada/b-leads.json") == "b-leads.json");
  CHECK(file_on_sheet("").empty());
  const Page answers = page_of(run_with_questions({{20, 30}}), SheetKind::answers, "timeline");
  CHECK(has(answers.html, "scenarios/raft/b-leads.json"));
  CHECK(has(answers.drawn, "scenarios/raft/b-leads.json"));
  CHECK_FALSE(has(answers.html + answers.drawn, "ada"));
}

TEST_CASE("a scenario's name is hidden from students; a number refers to the answers") {
  const Page student = page_of(run_with_questions({{20, 30}}), SheetKind::student, "timeline");
  const Page answers = page_of(run_with_questions({{20, 30}}), SheetKind::answers, "timeline");
  CHECK_FALSE(has(student.html + student.drawn, "b-leads"));
  const std::size_t at = student.html.find("sheet ");
  REQUIRE(at != std::string::npos);
  CHECK(has(answers.html, student.html.substr(at, 9)));
}

TEST_CASE("both sheets state the assumptions as text; students get their own title") {
  SheetWords words;
  words.title = "Two <servers>";
  words.given = {"a < b.", "Both run."};
  const auto page = [&](SheetKind kind) {
    return sheet_page(run_with_questions({{20, 30}}), kind, words, [](const std::string&, const auto& figures) {
      return std::vector<std::string>(figures.size(), "x.svg");
    });
  };
  CHECK(has(page(SheetKind::student), "<h1>Two &lt;servers&gt;</h1>"));
  CHECK(has(page(SheetKind::student), "a &lt; b. Both run."));
  CHECK(has(page(SheetKind::answers), "a &lt; b. Both run."));
}

TEST_CASE("for a class an exercise has one small diagram, of its first question") {
  for (const std::string view : {"space-time", "timeline"}) {
    CAPTURE(view);
    SheetWords words;
    words.is_of_class = true;
    words.pictures.assign(2, {{diagrams::find_view(view), {}}, false});
    std::vector<diagrams::Figure> small;
    const PlaceFigures place = [&](const std::string& name, const std::vector<diagrams::Figure>& figures) {
      if (name == "paper") small.insert(small.end(), figures.begin(), figures.end());
      return std::vector<std::string>(figures.size(), name + ".svg");
    };
    const diagrams::Recording run = run_with_questions({{8, 30}, {20, 30}});
    const std::string exercises = pages_together("Class", {{sheet_page(run, SheetKind::student, words, place), "a/"}});
    const std::string answers = pages_together("Class", {{sheet_page(run, SheetKind::answers, words, place), "a/"}});
    CHECK(has(exercises, "<article class=\"sheet short\">"));
    CHECK(has(exercises, "<figure class=\"paper\"><img src=\"a/paper.svg\""));
    CHECK(has(answers, "<article class=\"sheet\">"));
    REQUIRE(small.size() == 1);
    CHECK_FALSE(has(small.front().dot, "leader"));
    CHECK_FALSE(has(small.front().dot, "The run up to"));
    CHECK(small.front().height <= small_picture_height);
    CHECK(small.front().width <= small_picture_widest);
  }
}

diagrams::Figure figure_of(double width, double height, const std::string& dot) {
  diagrams::Figure figure;
  figure.width = width;
  figure.height = height;
  figure.dot = dot;
  return figure;
}

TEST_CASE("no text in a printed diagram is smaller than eight points") {
  const diagrams::Figure small = figure_of(400, 300, "a [fontsize=16.00] b [fontsize=10.00]");
  // As large as there is room, up to the width of the page; where there is none, as small as can be read.
  CHECK(printed_size(small, 330).width == doctest::Approx(440));
  CHECK(printed_size(small, 10).width == doctest::Approx(320));
  CHECK(printed_size(small, 10).height == doctest::Approx(240));
  const diagrams::Figure wide = figure_of(700, 300, "<FONT POINT-SIZE=\"8.00\">");
  CHECK(printed_size(wide, 330).width == doctest::Approx(700));
  CHECK(printed_size(wide, 330).on_its_side);
  CHECK_FALSE(printed_size(small, 330).on_its_side);
}

TEST_CASE("a diagram gets shorter so that its question fits on the same page") {
  constexpr std::int64_t ms = 1'000'000;
  diagrams::TraceFile trace;
  trace.header.nodes = {{"a", "server"}, {"b", "server"}};
  for (std::uint64_t i = 0; i < 40; ++i) {
    const auto time = static_cast<std::int64_t>(i) * 10 * ms;
    const std::size_t from = i % 2;
    trace.records.push_back({i, time, from, {}, diagrams::Sent{i, 1 - from, "Tell", fmt::format("{}", i), {}, {}}});
    trace.records.push_back({i, time + 5 * ms, 1 - from, {}, diagrams::Delivered{i, from}});
  }
  const diagrams::Recording run = diagrams::recording_of(std::move(trace));
  const QuestionPicture picture{{diagrams::find_view("space-time"), {}}, false};
  const double high = draw_question(run, picture, 400 * ms, false, 1000).figures.front().height;
  const double low = draw_question(run, picture, 400 * ms, false, 300).figures.front().height;
  CHECK(low < high);
}

}  // namespace
}  // namespace orrery::tools::sheet_test
