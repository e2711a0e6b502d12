// The lane engine, on hand-made panels: what it must never drop, and where the ends of arrows lie.
#include <algorithm>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/tools/render/diagrams/lane_panels.hpp"

namespace orrery::diagrams::lanes_test {
namespace {

using hand_made::Drawing;
using hand_made::Form;
using hand_made::forms;
using hand_made::ms;
using hand_made::panel_of;

/// The line of a mark, as the DOT text has it.
struct Line {
  Point from, to;
  std::string classes;
};

Line line_of(const DrawnPanel& page, const std::string& classes) {
  const std::string dot = page.canvas.dot("g", page.width, page.height, "#FFFFFF");
  const std::size_t found = dot.find("class=\"" + classes);
  REQUIRE_MESSAGE(found != std::string::npos, classes);
  const auto position_before = [&](std::size_t at) {
    const std::size_t x = dot.find('"', dot.rfind("[pos=", at)) + 1;
    return Point{std::stod(dot.substr(x, 12)), -std::stod(dot.substr(dot.find(',', x) + 1, 12))};
  };
  const std::size_t end = dot.rfind("style=invis", found);
  const std::size_t name = found + std::string("class=\"").size();
  return {position_before(dot.rfind("style=invis", end - 1)), position_before(end),
          dot.substr(name, dot.find('"', name) - name)};
}

Line arrow(const DrawnPanel& page, Index record) { return line_of(page, "arrow r" + std::to_string(record) + " "); }
double lane_x(const DrawnPanel& page, Index node) { return line_of(page, "lane n" + std::to_string(node)).from.x; }

/// Its record is its number among the arrows.
ArrowMark& send(LanePanel& panel, const std::string& text, Index from, Index to, Instant sent, Instant ended) {
  const auto record = static_cast<Index>(panel.arrows.size());
  return panel.arrows.emplace_back(ArrowMark{{text, {Tone::request}, {record}, required}, from, to, sent, ended});
}

LanePanel sequence_of(Index lanes) { return panel_of({Direction::down, true}, lanes); }

TEST_CASE("an arrow is level if nothing happens at its ends meanwhile") {
  LanePanel panel = sequence_of(3);
  send(panel, "ping", 0, 1, {ms}, {9 * ms});
  panel.points.push_back({{"elsewhere"}, 2, {5 * ms}});
  const DrawnPanel page = Drawing(panel).pages.front();
  CHECK(arrow(page, 0).from.y == arrow(page, 0).to.y);
  CHECK(arrow(page, 0).from.x == lane_x(page, 0));
  CHECK(std::abs(arrow(page, 0).to.x - lane_x(page, 1)) < 3);
}

TEST_CASE("a row has the time of its point, not that of the send that led to it") {
  LanePanel panel = sequence_of(2);
  send(panel, "vote", 0, 1, {17 * ms, 0}, {20 * ms, 1});
  panel.points.push_back({{.text = "leader", .detail = required}, 1, {20 * ms, 2}, Symbol::dot});
  const Drawing drawing(panel);
  CHECK(drawing.count("0.020") == 1);
  CHECK(drawing.count("0.017") == 0);
}

TEST_CASE("a message that is overtaken arrives after the one that overtakes it") {
  LanePanel panel = sequence_of(2);
  send(panel, "first", 0, 1, {ms}, {9 * ms});
  send(panel, "second", 0, 1, {2 * ms}, {3 * ms});
  const DrawnPanel page = Drawing(panel).pages.front();
  CHECK(arrow(page, 0).from.y < arrow(page, 1).from.y);
  CHECK(arrow(page, 0).to.y > arrow(page, 1).to.y);
}

TEST_CASE("messages that cross look so, even if all times are equal") {
  for (const TraceTime step : {ms, TraceTime{0}}) {
    LanePanel panel = sequence_of(2);
    send(panel, "there", 0, 1, {step, 1}, {3 * step, 3});
    send(panel, "back", 1, 0, {2 * step, 2}, {4 * step, 4});
    const DrawnPanel page = Drawing(panel).pages.front();
    CHECK(arrow(page, 0).to.y > arrow(page, 1).from.y);
    CHECK(arrow(page, 1).to.y > arrow(page, 0).from.y);
  }
}

TEST_CASE("a broadcast has one label, unless something happens between its sends") {
  LanePanel panel = sequence_of(3);
  send(panel, "vote?", 0, 1, {ms, 1}, {2 * ms});
  send(panel, "vote?", 0, 2, {ms, 3}, {3 * ms});
  CHECK(Drawing(panel).count("vote?") == 1);
  panel.points.push_back({{"crashes"}, 0, {ms, 2}, Symbol::cross});
  CHECK(Drawing(panel).count("vote?") == 2);
}

TEST_CASE("a lost message passes other lanes, and ends at the wall of a partition") {
  LanePanel panel = sequence_of(4);
  send(panel, "request", 0, 3, {ms}, {ms}).fate = Fate::lost;
  const DrawnPanel open = Drawing(panel).pages.front();
  CHECK(arrow(open, 0).classes == "arrow r0 lost");
  CHECK(arrow(open, 0).to.x > (lane_x(open, 2) + lane_x(open, 3)) / 2);
  CHECK(arrow(open, 0).to.x < lane_x(open, 3) - 5);
  for (Index lane = 0; lane < 4; ++lane)
    panel.spans.push_back({{.style = {Tone::fault, lane / 2}}, lane, {0}, {9 * ms}, SpanMark::Form::side});
  const DrawnPanel split = Drawing(panel).pages.front();
  CHECK(arrow(split, 0).to.x == doctest::Approx((lane_x(split, 1) + lane_x(split, 2)) / 2).epsilon(0.001));
}

TEST_CASE("a message that is delivered after the window is still in flight") {
  LanePanel panel = panel_of({Direction::down, false}, 2);
  send(panel, "late", 0, 1, {ms}, {2'000 * ms});
  CHECK(arrow(Drawing(panel).pages.front(), 0).classes == "arrow r0 in-flight");
}

LanePanel crowd(Form form, Index marks, std::size_t detail) {
  LanePanel panel = panel_of(form, 4);
  for (Index i = 0; i < marks; ++i) {
    const TraceTime time = 400 * ms + i * ms / 10;
    panel.points.push_back({{"fact" + std::to_string(i) + "!", {}, {}, detail}, i % 9 == 0 ? none : i % 4, {time}});
    send(panel, "message" + std::to_string(i) + "!", i % 4, (i + 1 + i % 3) % 4, {time + 1}, {time + ms / 4})
        .mark.detail = detail;
  }
  return panel;
}

TEST_CASE("required texts survive crowding or are counted, and no texts overlap") {
  constexpr Index marks = 30;
  for (const Form form : forms) {
    const Drawing drawing(crowd(form, marks, required));
    if (!form.is_in_rows) CHECK(drawing.accounted_for("!") == 2 * marks);
    for (Index i = 0; i < marks && form.is_in_rows; ++i) {
      CHECK(drawing.count("fact" + std::to_string(i) + "!") >= 1);
      CHECK(drawing.count("message" + std::to_string(i) + "!") >= 1);
    }
    CHECK(drawing.defects() == "");
  }
}

TEST_CASE("thousands of optional marks stay on one page") {
  for (const Form form : forms) {
    LanePanel panel = crowd(form, 2'000, 2);
    panel.points.push_back({{"the cause", {}, {}, required}, 1, {900 * ms}});
    const Drawing drawing(panel);
    CHECK(drawing.pages.size() == 1);
    CHECK(drawing.count("cause") == 1);
  }
}

TEST_CASE("in rows, details end with the first that does not fit, and further pages take more") {
  LanePanel panel = crowd({Direction::down, true}, 20, 2);
  panel.points.push_back({{"cause", {}, {}, required}, 0, {ms}});
  panel.points.push_back({{"aside", {}, {}, 3}, 0, {2 * ms}});
  CHECK(Drawing(panel).count("cause") == 1);
  CHECK(Drawing(panel).count("aside") == 0);
  CHECK(Drawing(panel).count("fact1!") == 0);
  panel.pages = 6;
  CHECK(Drawing(panel).count("fact1!") == 1);
}

TEST_CASE("every page names each lane's state at its start") {
  LanePanel panel = sequence_of(2);
  panel.spans.push_back({{"leader", style_of(RoleStyle::active)}, 0, {0}});
  for (TraceTime i = 1; i < 40; ++i) send(panel, "tick", 0, 1, {10 * i * ms}, {10 * i * ms + ms});
  const Drawing drawing(panel);
  CHECK(drawing.pages.size() > 1);
  CHECK(drawing.count("leader") == drawing.pages.size());
}

TEST_CASE("revealing a part moves nothing, and shows nothing later") {
  for (const Form form : forms) {
    const LanePanel panel = crowd(form, 4, required);
    const std::vector<DrawnText> all = Drawing(panel).pages.front().canvas.texts();
    const Drawing early(panel, {.size = PageSize::slide, .reveal = 400 * ms + ms / 8});
    CHECK(early.count("fact1!") == 1);
    CHECK(early.count("fact2!") == 0);
    for (const DrawnText& text : early.pages.front().canvas.texts())
      CHECK(std::ranges::any_of(all, [&](const DrawnText& other) {
        return other.text == text.text && other.rect.left == text.rect.left && other.rect.top == text.rect.top;
      }));
  }
}

TEST_CASE("blank leaves out roles and facts, but not messages") {
  for (const Form form : forms) {
    LanePanel panel = panel_of(form, 2);
    send(panel, "vote", 1, 0, {100 * ms}, {200 * ms});
    panel.points.push_back({{"leader", style_of(RoleStyle::active)}, 0, {300 * ms}, Symbol::pill});
    panel.points.push_back({{"commit", {Tone::decision}}, 0, {700 * ms}});
    const Drawing drawing(panel, {.size = PageSize::slide, .blank = true});
    CHECK(drawing.count("vote") == 1);
    CHECK(drawing.count("leader") + drawing.count("commit") == 0);
    CHECK(drawing.pages.front().alt == "node1 to node0: vote.");
  }
}

TEST_CASE("a hidden lane takes its messages with it") {
  LanePanel panel = sequence_of(3);
  send(panel, "kept", 0, 1, {ms}, {2 * ms});
  send(panel, "gone", 0, 2, {3 * ms}, {4 * ms});
  panel.lanes[2].name.is_hidden = true;
  const Drawing drawing(panel);
  CHECK(drawing.count("kept") == 1);
  CHECK(drawing.count("gone") + drawing.count("node2") == 0);
}

TEST_CASE("required lanes that do not fit continue on another page, and optional ones are omitted") {
  LanePanel panel = panel_of({Direction::right, false}, 20);
  const Drawing all(panel);
  CHECK(all.pages.size() == 2);
  CHECK(all.count("node19") == 1);
  CHECK(all.defects() == "");
  for (Lane& lane : panel.lanes) lane.name.detail = 1;
  const Drawing some(panel);
  CHECK(some.pages.size() == 1);
  CHECK(some.count("not shown") == 1);
}

TEST_CASE("a plot gets most of a slide") {
  LanePanel panel = panel_of({Direction::right, false}, 2);
  panel.lanes[0].axis = ValueAxis{1, {{0, "bottom"}, {1, "top"}}};
  const Drawing drawing(panel);
  CHECK(drawing.rect_of("bottom").top - drawing.rect_of("top").top > Drawing::height * 0.6);
}

TEST_CASE("a panel without lanes, marks or duration is still a page") {
  for (const Form form : forms)
    for (const Index lanes : {0U, 1U}) {
      LanePanel panel = panel_of(form, lanes);
      panel.window = {};
      CHECK(Drawing(panel).pages.size() == 1);
      panel.points.push_back({{"start", {}, {}, required}});
      CHECK(Drawing(panel).count("start") == 1);
    }
}

}  // namespace
}  // namespace orrery::diagrams::lanes_test
