// Making a run fit: what is drawn of it, on how many pages and slides, and how time runs.
#include <algorithm>
#include <numeric>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/tools/render/diagrams/space_time_marks.hpp"
#include "tools/render/diagrams/scene/message_marks.hpp"

namespace orrery::diagrams::fitting_test {
namespace {

using tests::has;
using tests::lane_panels;
using tests::marks_starting;

constexpr TraceTime kMs = 1'000'000;

TEST_CASE("time runs as it is asked to") {
  const TraceFile trace = tests::heartbeats(2, 200 * kMs, true);
  for (const TimeMode mode : {TimeMode::linear, TimeMode::events, TimeMode::compressed})
    CHECK(lane_panels(trace, {.time = mode}).front().axis == mode);
}

TEST_CASE("pages hold all of the part asked for, each message on one of them") {
  const TraceFile trace = tests::heartbeats(4, 3'000 * kMs, true);
  const RunModel model = model_of(trace);
  ViewOptions options{.from = 0, .to = 3'000 * kMs, .pages = 100};
  const std::vector<LanePanel> pages = lane_panels(trace, options);
  CHECK(pages.size() > 3);
  CHECK(pages.front().window.from == 0);
  CHECK(pages.back().window.to == model.end);  // which is before the end that was asked for
  std::set<Index> drawn;
  for (std::size_t i = 0; i < pages.size(); ++i) {
    CHECK(pages[i].arrows.size() <= 60);
    if (i > 0) CHECK(pages[i].window.from == pages[i - 1].window.to + 1);
    for (const ArrowMark& arrow : pages[i].arrows) {
      CHECK(drawn.insert(arrow.sent.record).second);
      CHECK(pages[i].window.contains(arrow.sent.time));
    }
  }
  CHECK(drawn.size() == model.flights.size());

  options.pages = 2;
  const std::vector<Figure> figures = tests::pages("space-time", tests::heartbeats(4, 3'000 * kMs, true), options);
  REQUIRE(figures.size() == 2);
  CHECK(has(figures[1].dot, "page 2 of 2"));
  CHECK(has(figures[1].dot, "more on further pages"));
}

TEST_CASE("slides of a build have one frame and show more and more") {
  ViewOptions options{.build = 4};
  const std::vector<Figure> slides = tests::pages("space-time", tests::trace("election.jsonl"), options);
  const Figure whole = tests::pages("space-time", tests::trace("election.jsonl")).front();
  REQUIRE(slides.size() == 4);
  CHECK(slides.back().dot == whole.dot);
  CHECK(slides.back().alt == whole.alt);
  const std::vector<DrawnText> all = whole.canvas.texts();
  std::size_t before = 0;
  for (const Figure& slide : slides) {
    CHECK(slide.width == whole.width);
    CHECK(slide.height == whole.height);
    CHECK(slide.dot.size() > before);
    before = slide.dot.size();
    for (const DrawnText& text : slide.canvas.texts())
      CHECK(std::ranges::any_of(all, [&](const DrawnText& each) {
        return each.text == text.text && each.rect.left == text.rect.left && each.rect.top == text.rect.top;
      }));
  }
  CHECK_FALSE(has(slides.front().dot, "VIOLATED"));
  CHECK(has(slides.back().dot, "VIOLATED"));
}

TEST_CASE("what is to be guessed is not drawn, and blanks are left for what is to be filled in") {
  ViewOptions options{.reveal = 60 * kMs};
  const std::string dot = tests::dot_of("space-time", tests::trace("election.jsonl"), options);
  CHECK_FALSE(has(dot, "candidate T2</B>"));
  CHECK(has(tests::dot_of("space-time", tests::trace("election.jsonl")), "candidate T2</B>"));
  options = {};
  options.blank = true;
  const std::string blank = tests::dot_of("space-time", tests::trace("election.jsonl"), options);
  CHECK_FALSE(has(blank, "candidate T2</B>"));
}

TEST_CASE("only some kinds of things are drawn") {
  const auto panel = [](std::vector<std::string> only) {
    return lane_panels(tests::trace("election.jsonl"), {.only = std::move(only)}).front();
  };
  CHECK(has(tests::dot_of("space-time", tests::trace("election.jsonl"), {.only = {"RequestVote*"}}),
            "only RequestVote*"));
  const LanePanel votes = panel({"RequestVote*"});
  CHECK(marks_starting(votes.arrows, "RequestVote T2") > 0);
  CHECK(marks_starting(votes.arrows, "AppendEntries") == 0);
  CHECK(marks_starting(votes.points, "candidate T2") > 0);
  const LanePanel roles = panel({"roles", "losses"});
  CHECK(tests::lost_arrows(roles) > 0);
  CHECK(tests::lost_arrows(roles) == std::ssize(roles.arrows));
  for (const PointMark& point : roles.points) CHECK(point.mark.style.tone != Tone::operation);
  CHECK(std::ranges::count(roles.points, Symbol::stop, &PointMark::symbol) == 1);
  CHECK_THROWS_AS((void)panel({"RequestVot"}), std::invalid_argument);
}

TEST_CASE("clients stay where they say most of what is said") {
  TraceFile trace = tests::heartbeats(4, 3'000 * kMs, true);
  for (std::size_t node = 1; node < 4; ++node) trace.header.nodes[node].kind = "client";
  const LanePanel panel = lane_panels(trace).front();
  CHECK(panel.lanes.size() == 4);
  CHECK(panel.arrows.size() > 10);
  CHECK(panel.arrows.size() <= 60);
}

TEST_CASE("a client that neither says nor asks anything has no lane, unless it is named") {
  TraceFile trace = tests::heartbeats(3, 200 * kMs, true);
  trace.header.nodes.push_back({"idle", "client"});
  ViewOptions options;
  CHECK(lane_panels(trace, options).front().lanes.size() == 3);
  options.nodes = {"node0", "idle"};
  CHECK(lane_panels(trace, options).front().lanes.size() == 2);
}

TEST_CASE("pages without a window begin where a single page would") {
  const TraceFile trace = tests::heartbeats(4, 60'000 * kMs, true, 30'000 * kMs);
  CHECK(lane_panels(trace, {.pages = 2}).front().window.from == lane_panels(trace).front().window.from);
}

TEST_CASE("thinning takes as many of the first or last flights as fit") {
  for (const bool news : {true, false}) {
    const RunModel model = model_of(tests::heartbeats(3, 2'000 * kMs, news));
    Flights all(model.flights.size());
    std::iota(all.begin(), all.end(), 0);
    CHECK(thin(model, all).drawn.size() == (news ? all.size() : 4));
    CHECK(first_flights(model, all, 10).size() == (news ? 10 : all.size()));
    CHECK(last_flights(model, all, 10).size() == (news ? 10 : all.size()));
  }
}

TEST_CASE("a past holds nothing that came after its event, and says what it leaves out") {
  const TraceFile trace = tests::heartbeats(4, 20'000 * kMs, true);
  TraceFile long_run = trace;
  std::vector<std::vector<std::uint64_t>> clocks(4, std::vector<std::uint64_t>(4, 0));
  std::vector<std::vector<std::uint64_t>> sent_clock(5'000);
  for (TraceRecord& record : long_run.records) {
    if (!record.node || std::holds_alternative<FaceChanged>(record.what)) continue;
    std::vector<std::uint64_t>& clock = clocks[*record.node];
    if (const auto* delivered = std::get_if<Delivered>(&record.what))
      for (std::size_t i = 0; i < 4; ++i) clock[i] = std::max(clock[i], sent_clock[delivered->message][i]);
    ++clock[*record.node];
    record.clock = clock;
    if (const auto* sent = std::get_if<Sent>(&record.what)) sent_clock[sent->message] = clock;
  }
  ViewOptions options{.event = 1'500};
  const Figure figure = tests::pages("past", long_run, options).front();
  const Recording recording = recording_of(long_run);
  const auto omitted_by = [&](const char* view) {
    return find_view(view)->scenes(ViewInput(recording, options)).front().caption.back();
  };
  CHECK(has(omitted_by("past"), "earlier causes"));
  CHECK(has(figure.dot, "event #1500"));
  CHECK(has(omitted_by("cone"), "later effects"));
  CHECK_THROWS_AS((void)tests::pages("past", long_run), std::invalid_argument);
  CHECK_THROWS_AS((void)tests::pages("cone", long_run), std::invalid_argument);
}

}  // namespace
}  // namespace orrery::diagrams::fitting_test
