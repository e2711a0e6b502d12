// Labels that do not fit in their usual place: where they go instead, and how they are shortened.
#include <cmath>
#include <string>

#include <doctest/doctest.h>

#include "tests/tools/render/diagrams/lane_panels.hpp"
#include "tests/tools/render/diagrams/traces.hpp"
#include "tools/render/diagrams/layout/label_space.hpp"

namespace orrery::diagrams::crowded_labels_test {
namespace {

using hand_made::Drawing;
using hand_made::ms;
using tests::has;

LanePanel timeline(Index lanes) { return hand_made::panel_of({Direction::right, false}, lanes); }
LanePanel space_time(Index lanes) { return hand_made::panel_of({Direction::down, false}, lanes); }

// One client whose operations follow each other without a break.
LanePanel busy_client(TraceTime operations) {
  LanePanel panel = timeline(1);
  const TraceTime each = 960 * ms / operations;
  for (TraceTime i = 0; i < operations; ++i) {
    const Mark mark{.text = "compare key" + std::to_string(100 + i) + " 1234567", .style = {Tone::good}};
    panel.spans.push_back({mark, 0, {each * i}, {each * (i + 1)}});
  }
  return panel;
}

TEST_CASE("a callout takes a free place, and its leader line crosses no label") {
  LabelSpace space({0, 0, 200, 200});
  space.block({104, 50, 110, 150});
  const auto callout = space.place_callout({{100, 100}}, 40, 10, 0);
  REQUIRE(callout);
  CHECK(callout->rect.right <= 104);
  CHECK(hidden_length(callout->anchor, callout->end, {104, 50, 110, 150}) == 0);
  space.block({0, 0, 200, 200});
  CHECK_FALSE(space.place_callout({{100, 100}}, 40, 10, 0));
}

TEST_CASE("a fault that recurs throughout the window is labeled once, with its count") {
  TraceFile trace = tests::heartbeats(2, 1'000 * ms, false);
  for (TraceTime time = 10 * ms; time < 1'000 * ms; time += 50 * ms) {
    FaultPhase fault{"flap", "flap", "flap", "", true, {1}, {}};
    fault.once = true;
    trace.records.push_back({10'000 + trace.records.size(), time, std::nullopt, {}, fault});
  }
  const Figure figure = tests::pages("timeline", trace, {.from = 0, .to = 1'000 * ms}).front();
  CHECK(tests::written(figure, "flap " + trace.header.nodes[1].name + " \u00D720") == 1);
  CHECK(figure.crowding == 0);
}

TEST_CASE("faults that get no line above the lanes are named below them, or counted") {
  LanePanel panel = timeline(3);
  for (int i = 10; i < 40; ++i)
    panel.points.push_back(
        {{"fault" + std::to_string(i), {Tone::fault}, {}, required}, none, {100 * ms}, Symbol::diamond});
  const Drawing drawing(panel);
  CHECK(drawing.pages.size() == 1);
  CHECK(drawing.count("not shown: fault") == 1);
  CHECK(drawing.accounted_for("fault") == 30);
  CHECK(drawing.defects() == "");
}

TEST_CASE("numbers of one instant stand side by side, and their captions in the margin") {
  for (LanePanel panel : {timeline(3), space_time(3)}) {
    for (std::size_t i = 1; i <= 5; ++i)
      panel.points.push_back(
          {{.text = "caption" + std::to_string(i), .detail = required, .entry = i, .is_numbered = true},
           1,
           {500 * ms}});
    const Drawing drawing(panel);
    CHECK(drawing.count("caption") == 5);
    CHECK(drawing.defects() == "");
    const Rect first = drawing.rect_of("1");
    for (const char* number : {"2", "3", "4", "5"}) {
      CHECK(std::abs(drawing.rect_of(number).left - first.left) < 14);
      CHECK(std::abs(drawing.rect_of(number).top - first.top) < 14);
    }
  }
}

TEST_CASE("operations in close succession are labeled above and below their bars") {
  const Drawing drawing(busy_client(10));
  for (int i = 100; i < 109; ++i) CHECK(drawing.count("key" + std::to_string(i)) == 1);
  CHECK(drawing.defects() == "");
}

TEST_CASE("a bar that is too short for its text holds its short text") {
  LanePanel panel = busy_client(10);
  for (SpanMark& span : panel.spans) span.mark.short_text = "cas";
  CHECK(Drawing(panel).count("cas") == 10);
}

TEST_CASE("a required operation keeps its whole label, even at the right edge") {
  LanePanel panel = busy_client(20);
  panel.spans.push_back({{"get the key that was lost", {Tone::bad}, {}, required}, 0, {990 * ms}, {992 * ms}});
  const Drawing drawing(panel);
  CHECK(drawing.count("get the key that was lost") == 1);
  CHECK(drawing.defects() == "");
}

TEST_CASE("a long property continues on the next line, so that the time is not cut off") {
  std::string title = "Every";
  for (int i = 0; i < 40; ++i) title += " acknowledged";
  TraceFile trace = tests::heartbeats(2, 480 * ms, false);
  trace.records.push_back({10'000, 480 * ms, 1, {}, ClaimViolated{"durable", "lost"}});
  Recording recording = recording_of(trace);
  recording.model.violations.front().title = title + " write survives";
  const Figure figure = draw_view(*find_view("space-time"), recording, {}).back();
  std::string all;
  for (const DrawnText& text : figure.canvas.texts()) all += text.text + " ";
  CHECK(has(all, "write survives"));
  CHECK(has(all, "480 ms"));
}

TEST_CASE("between close lanes a label takes two lines") {
  LanePanel panel = space_time(12);
  panel.points.push_back({{"put k3 12.19"}, 1, {40 * ms}});
  const Drawing drawing(panel);
  CHECK(drawing.rect_of("put k3").top < drawing.rect_of("12.19").top);
}

TEST_CASE("a fact is labeled beside the violation that it causes") {
  LanePanel panel = space_time(3);
  panel.points.push_back({{"keys move", {Tone::decision}}, 1, {1'000 * ms}});
  panel.points.push_back({{"", {Tone::harm}}, 1, {1'000 * ms}, Symbol::stop});
  const Drawing drawing(panel);
  CHECK(drawing.count("keys move") == 1);
  CHECK(drawing.pages.front().crowding == 0);
}

TEST_CASE("a long node name gets a wider lane") {
  LanePanel panel = space_time(11);
  panel.lanes[0].name.text = "coordinator";
  const Drawing drawing(panel);
  CHECK(drawing.count("coordinator") == 1);
  CHECK(drawing.defects() == "");
}

TEST_CASE("a run of a single instant shows its roles") {
  const Figure figure = tests::pages("space-time", tests::heartbeats(3, 0, false)).front();
  CHECK(tests::written(figure, "listener") >= 2);
}

}  // namespace
}  // namespace orrery::diagrams::crowded_labels_test
