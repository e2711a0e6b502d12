// The ring view: geometry on a circle, what a change moved, and rings of all sizes in which every key lies on the ring
// and no text overlaps another or is cut off.
#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <fstream>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tests/tools/render/diagrams/traces.hpp"
#include "tools/base/console/text.hpp"
#include "tools/render/diagrams/scene/ring_marks.hpp"
#include "tools/render/diagrams/state/circle.hpp"
#include "tools/render/diagrams/state/ring_circle.hpp"

namespace orrery::diagrams::ring_test {
namespace {

using tests::has;
using tests::occurrences;
using tests::overlaps;
using tests::written;

constexpr TraceTime kMs = 1'000'000;
constexpr std::uint64_t kHalf = std::uint64_t{1} << 63U;

using Json = nlohmann::ordered_json;

// Any numbers that look like hashes.
std::uint64_t hash(std::uint64_t number) {
  number += 0x9E3779B97F4A7C15U;
  number = (number ^ (number >> 30U)) * 0xBF58476D1CE4E5B9U;
  number = (number ^ (number >> 27U)) * 0x94D049BB133111EBU;
  return number ^ (number >> 31U);
}

struct Ring {
  std::size_t nodes = 4, points = 8, keys = 48;
  std::size_t drawn = 0;  // of the keys; 0: all
  std::string name = "n";
};

// As a system tells it: a key belongs to the next point.
Json state_of(const Ring& ring, std::uint64_t epoch, const std::string& change, std::size_t without) {
  struct Point {
    std::uint64_t at;
    std::size_t node, number;
  };
  std::vector<Point> points;
  for (std::size_t node = 0; node < ring.nodes; ++node)
    for (std::size_t i = 0; i < ring.points && node != without; ++i) points.push_back({hash(node * 1000 + i), node, i});
  std::sort(points.begin(), points.end(), [](const Point& a, const Point& b) { return a.at < b.at; });
  const auto name_of = [&](std::size_t node) { return ring.name + std::to_string(node); };
  Json state{{"epoch", epoch}, {"change", change}, {"about", "a ring"}, {"point", "vnode"}};
  state["arcs"] = Json::array();
  state["keys"] = Json::array();
  state["loads"] = Json::array();
  for (const Point& point : points)
    state["arcs"].push_back({{"end", point.at},
                             {"owner", name_of(point.node)},
                             {"label", fmt::format("{}.{}", name_of(point.node), point.number)}});
  std::vector<std::size_t> loads(ring.nodes);
  for (std::size_t key = 0; key < ring.keys; ++key) {
    const std::uint64_t at = hash(1'000'000 + key);
    const auto next = std::find_if(points.begin(), points.end(), [&](const Point& point) { return point.at >= at; });
    const std::size_t owner = (next == points.end() ? points.front() : *next).node;
    ++loads[owner];
    if (ring.drawn == 0 || key < ring.drawn)
      state["keys"].push_back({{"name", "k" + std::to_string(key)}, {"at", at}, {"owner", name_of(owner)}});
  }
  for (std::size_t node = 0; node < ring.nodes; ++node)
    if (node != without) state["loads"].push_back({{"node", name_of(node)}, {"keys", loads[node]}});
  return state;
}

constexpr std::size_t kNobody = 1'000'000;

// The ring is shown, then its second node leaves.
TraceFile trace_of(const Ring& ring) {
  TraceFile trace;
  trace.header.scenario = "A ring";
  trace.header.ring = TraceRing{"RingShown", {"ring.calm"}};
  for (std::size_t i = 0; i < ring.nodes; ++i) trace.header.nodes.push_back({ring.name + std::to_string(i), "server"});
  const auto show = [&](std::uint64_t event, TraceTime time, const Json& state) {
    trace.records.push_back({event, time, 0, {}, FactObserved{"RingShown", "", JsonText(state.dump())}});
  };
  show(1, 0, state_of(ring, 1, "", kNobody));
  show(7, 500 * kMs, state_of(ring, 2, ring.name + "1 leaves", 1));
  trace.records.push_back({9, 900 * kMs, {}, {}, ClaimJudged{"ring.calm", "nothing else moves", 2, ClaimStatus::held}});
  trace.records.push_back(
      {9, 900 * kMs, {}, {}, ClaimJudged{"ring.other", "not about the ring", 2, ClaimStatus::held}});
  trace.records.push_back({9, 900 * kMs, {}, {}, RunEnded{}});
  return trace;
}

RingChange last_change(const TraceFile& trace) {
  const RingHistory history(trace);
  return {history.state(history.records().front()), history.state(history.records().back())};
}

RingPanel slide_panel(TraceFile trace) {
  const Recording recording = recording_of(std::move(trace));
  const ViewOptions options{.size = PageSize::slide};
  return std::get<RingPanel>(find_view("ring")->scenes(ViewInput(recording, options)).front().parts.front().panel);
}

// With a space between texts, so that wrapped lines are whole again.
std::string all_text(const Figure& figure) {
  std::string texts;
  for (const DrawnText& text : figure.canvas.texts()) texts += text.text + " ";
  return texts;
}

std::string page_text(const TraceFile& trace, const ViewOptions& options = {}) {
  return all_text(tests::pages("ring", trace, options).front());
}

TEST_CASE("sine and cosine are what they should be, all round") {
  for (int i = -3000; i <= 3000; ++i) {
    const double turns = i / 1000.0;
    const Circular found = circular(turns);
    CHECK(std::abs(found.sine - std::sin(turns * 6.283185307179586)) < 1e-10);
    CHECK(std::abs(found.cosine - std::cos(turns * 6.283185307179586)) < 1e-10);
  }
  CHECK(circular(0.25).sine == 1);
  CHECK(circular(0.5).cosine == -1);
}

TEST_CASE("the Bezier curves of an arc stay on the circle") {
  for (const double turns : {0.001, 0.125, 0.13, 0.5, 1.0}) {
    const std::vector<Point> points = arc_points({10, 20}, 100, 0.9, turns);
    REQUIRE(points.size() % 3 == 1);
    for (std::size_t i = 0; i + 3 < points.size(); i += 3)
      for (const double t : {0.0, 0.2, 0.5, 1.0}) {
        const double s = 1 - t;
        const auto at = [&](double Point::*of) {
          return s * s * s * points[i].*of + 3 * s * s * t * points[i + 1].*of + 3 * s * t * t * points[i + 2].*of +
                 t * t * t * points[i + 3].*of;
        };
        const double x = at(&Point::x) - 10;
        const double y = at(&Point::y) - 20;
        CHECK(std::abs(std::sqrt(x * x + y * y) - 100) < 0.004);
      }
    const Point end = on_circle({10, 20}, 100, 0.9 + turns);
    CHECK(std::abs(points.back().x - end.x) < 1e-6);
    CHECK(std::abs(points.back().y - end.y) < 1e-6);
  }
}

TEST_CASE("what is kept apart keeps its distance and its order, also across the top") {
  const auto check = [](const std::vector<double>& wanted, double gap) {
    const auto places = kept_apart(wanted, std::vector<double>(wanted.size(), gap));
    REQUIRE(places);
    std::size_t turned = 0;
    for (std::size_t i = 0; i < wanted.size(); ++i) {
      const bool last = i + 1 == wanted.size();
      double between = (last ? places->front() : (*places)[i + 1]) - (*places)[i];
      if (between < 0 || (last && between < gap / 2)) {
        between += 1;
        ++turned;
      }
      CHECK(between >= gap - 1e-9);
    }
    CHECK(turned <= 1);
  };
  check({0.01, 0.011, 0.012, 0.5, 0.98, 0.99}, 0.05);
  check({0.0, 0.1, 0.2, 0.3, 0.4}, 0.2);
  check({0.5, 0.5, 0.5, 0.5, 0.5}, 0.19);
  check({0.1, 0.6}, 0.5);
  CHECK(*kept_apart({0.1, 0.5}, {0.1, 0.1}) == std::vector<double>{0.1, 0.5});
  CHECK_FALSE(kept_apart({0.1, 0.5, 0.6}, {0.4, 0.4, 0.4}));
}

TEST_CASE("the ranges that moved are whole, also across the top") {
  RingChange change;
  change.before.emplace();
  // a owns (3/4, 1/4], b (1/4, 1/2], c (1/2, 3/4]; then a leaves, and b gets its range.
  change.before->tokens = {{kHalf / 2, 0, "a"}, {kHalf, 1, "b"}, {kHalf / 2 * 3, 2, "c"}};
  change.after.tokens = {{kHalf, 1, "b"}, {kHalf / 2 * 3, 2, "c"}};
  change.before->keys = {{"x", 0, 0}, {"y", kHalf, 1}, {"gone", 1, 0}};
  change.after.keys = {{"x", 0, 1}, {"y", kHalf, 1}, {"new", 2, 1}};
  const std::vector<RingRange> ranges = change.moved_ranges();
  REQUIRE(ranges.size() == 1);
  CHECK(ranges[0].from == 0.75);
  CHECK(ranges[0].turns == 0.5);
  CHECK(ranges[0].owner == 0);
  CHECK(change.left() == std::vector<Index>{0});
  CHECK(change.joined().empty());
  CHECK(change.moved_keys() == std::map<std::string, Index>{{"x", 0}});
  const std::vector<RingRange> owned = owned_ranges(change.after);
  REQUIRE(owned.size() == 2);
  CHECK(owned[0].turns == 0.75);
  const RingState one{.tokens = {{5, 0, "only"}}};
  REQUIRE(owned_ranges(one).size() == 1);
  CHECK(owned_ranges(one)[0].turns == 1);
}

// To rewrite the file, set ORRERY_UPDATE_GOLDENS=1 and review the difference.
TEST_CASE("a small ring matches its golden file") {
  const Theme& light = theme(ThemeName::light);
  const DrawnPanel drawn = draw_panel(slide_panel(trace_of({3, 2, 8, 0, "n"})), {500, 230, 0, light, {}}).front();
  const std::string dot = drawn.canvas.dot("ring", drawn.width, drawn.height, light.background);
  const auto path = tests::trace_path("views/ring.dot");
  if (std::getenv("ORRERY_UPDATE_GOLDENS") != nullptr) std::ofstream(path, std::ios::binary) << dot;
  CHECK_MESSAGE(dot == tests::text_of(path), "the ring differs from ", path.string());
}

TEST_CASE("keys lie on the ring") {
  const RingPanel panel = slide_panel(trace_of({4, 8, 48, 0, "n"}));
  const DrawnPanel drawn = draw_ring_circle(panel, theme(ThemeName::light), 300, 300);
  std::istringstream lines(drawn.canvas.dot("ring", drawn.width, drawn.height, "#FFFFFF"));
  std::vector<double> radii;
  for (std::string line; std::getline(lines, line);) {
    const std::size_t at = line.find("pos=\"");
    if (at == std::string::npos || !has(line, "shape=circle")) continue;
    const double x = std::stod(line.substr(at + 5));
    const double y = -std::stod(line.substr(line.find(',', at) + 1));
    radii.push_back(std::hypot(x - drawn.width / 2, y - drawn.height / 2));
  }
  REQUIRE(radii.size() == 48);
  CHECK(std::ranges::max(radii) - std::ranges::min(radii) < 10);
  CHECK(std::ranges::min(radii) > 90);
}

TEST_CASE("the nodes of a ring have the first colors, whatever other nodes the system has") {
  TraceFile trace = trace_of({4, 1, 48, 0, "n"});
  trace.header.nodes.insert(trace.header.nodes.begin(), {"directory", "server"});
  std::set<std::size_t> colors;
  for (const RingPanel::Load& load : slide_panel(trace).loads) colors.insert(load.name.style.variant);
  CHECK(colors == std::set<std::size_t>{0, 1, 2, 3});
}

// As modulo hashing reports a join: a fact with the count, and then a message to each node.
TraceFile trace_without_ring() {
  TraceFile trace;
  trace.header.ring = TraceRing{"RingShown", {}};
  trace.header.nodes = {{"a", "server"}, {"b", "server"}, {"c", "server"}, {"directory", "server"}};
  const auto place = [&](std::uint64_t event, const std::string& fact, const std::vector<int>& loads) {
    const auto time = static_cast<TraceTime>(event) * kMs;
    trace.records.push_back({event, time, 3, {}, FactObserved{"Placed", "", JsonText(fact)}});
    for (std::size_t node = 0; node < loads.size(); ++node) {
      const JsonText body(Json{{"keys", loads[node]}, {"member", true}}.dump());
      trace.records.push_back({event + 1, time, 3, {}, Sent{event * 10 + node, node, "Share", "", body, {}}});
    }
  };
  place(1, "{}", {45, 45});
  place(5, R"({"moved":61})", {31, 29, 30});
  return trace;
}

TEST_CASE("placement without a ring shows the loads and the needless moves") {
  const std::string text = page_text(trace_without_ring());
  for (const char* words : {"61 of 90 keys moved", "30 had to move", "31 moved between the other nodes", "45 → 31"})
    CHECK_MESSAGE(has(text, words), words);
}

TEST_CASE("a run that ends in the middle of a change still says how many keys moved") {
  TraceFile trace = trace_without_ring();
  trace.records.resize(4);
  CHECK(has(page_text(trace), "61 of 90 keys moved"));
  CHECK_FALSE(has(page_text(trace), "→"));
}

TEST_CASE("rings of all sizes: every key is a dot, and no text covers another or is cut off") {
  for (const Ring& ring : {Ring{4, 8, 48, 0, "n"}, Ring{5, 64, 500, 0, "n"}, Ring{3, 1, 20, 0, "n"},
                           Ring{12, 4, 60, 0, "node"}, Ring{12, 3, 30, 0, "a-rather-long-name-"},
                           Ring{40, 20, 1000, 0, "node"}, Ring{5, 8, 10'000, 500, "n"}, Ring{2, 1, 1, 0, "n"}})
    for (const PageSize size : {PageSize::a4, PageSize::slide, PageSize::column}) {
      ViewOptions options{.size = size};
      const TraceFile trace = trace_of(ring);
      const Figure figure = tests::pages("ring", trace, options).front();
      const std::size_t drawn = ring.drawn == 0 ? ring.keys : ring.drawn;
      CHECK_MESSAGE(overlaps(figure) == "", ring.nodes, " nodes of ", ring.points, " points, page ",
                    static_cast<int>(size));
      // Paper has the ring before and after; a slide, only after.
      CHECK(occurrences(figure.dot, "shape=circle") == (size == PageSize::slide ? drawn : 2 * drawn));
      const std::string words = fmt::format("{} of {} {} moved", tools::grouped(last_change(trace).moved_keys().size()),
                                            tools::grouped(drawn), drawn == 1 ? "key" : "keys");
      CHECK_MESSAGE(has(all_text(figure), words), words);
    }
}

TEST_CASE("what moved is what the second node had, and the bars say where it went") {
  const Ring ring{4, 8, 48, 0, "n"};
  const TraceFile trace = trace_of(ring);
  const std::size_t had = state_of(ring, 1, "", kNobody).at("loads").at(1).at("keys").get<std::size_t>();
  REQUIRE(had > 3);
  CHECK(slide_panel(trace).moved_keys.size() == had);
  CHECK(slide_panel(trace).keys.size() == 48 - had);
  const std::string text = page_text(trace);
  CHECK(has(text, fmt::format("{} of 48 keys moved", had)));
  CHECK(has(text, fmt::format("{:.3g} % of keys", static_cast<double>(had) * 100 / 48)));
  CHECK(has(text, "an equal share is 25 %"));
  CHECK(has(text, fmt::format("{} → 0", had)));
  CHECK(has(text, " from n1)"));
  CHECK(has(text, "ring.calm: nothing else moves"));
  CHECK_FALSE(has(text, "ring.other"));
}

// With further copies on the nodes that follow, each told by a key; `where` says on which of them.
TraceFile with_copies(const Ring& ring, const std::vector<std::size_t>& where) {
  TraceFile trace = trace_of(ring);
  for (const std::size_t record : {0U, 1U}) {
    auto& fact = std::get<FactObserved>(trace.records[record].what);
    Json state = Json::parse(fact.body.text());
    for (Json& key : state["keys"]) {
      key["copies"] = Json::array();
      for (const std::size_t node : where) key["copies"].push_back(ring.name + std::to_string(node));
    }
    fact.body = JsonText(state.dump());
  }
  return trace;
}

TEST_CASE("for a sample of the keys, the bars count all keys and name no source") {
  const std::string text = page_text(trace_of({4, 8, 10'000, 48, "n"}));
  CHECK_FALSE(has(text, "from n"));
  CHECK(has(text, "48 of 10,000 keys shown"));
  CHECK(has(text, "% of the sample"));
  CHECK(has(text, " → 3,"));
}

TEST_CASE("long names are never cut") {
  const Ring ring{4, 8, 40, 0, "a-node-with-quite-a-long-name-"};
  for (const PageSize size : {PageSize::a4, PageSize::slide, PageSize::column}) {
    const Figure figure = tests::pages("ring", trace_of(ring), {.size = size}).front();
    CHECK(overlaps(figure) == "");
    CHECK(written(figure, ring.name + "1") > 0);
    CHECK_FALSE(has(all_text(figure), "…"));
  }
}

// A ring in which one leaves, of whose keys only the first few are drawn.
RingChange sampled(std::map<Index, std::uint64_t> before, std::map<Index, std::uint64_t> after, std::uint64_t moved) {
  RingChange change;
  change.before.emplace();
  change.before->tokens = {{kHalf / 2, 0, "a"}, {kHalf, 1, "b"}, {kHalf / 2 * 3, 2, "c"}};
  change.after.tokens = {{kHalf, 1, "b"}, {kHalf / 2 * 3, 2, "c"}};
  change.before->loads = std::move(before);
  change.after.loads = std::move(after);
  change.after.keys_moved = moved;
  return change;
}

TEST_CASE("how many keys moved between nodes that stayed") {
  CHECK(sampled({{0, 10}, {1, 20}, {2, 30}}, {{1, 25}, {2, 35}}, 10).moved_needlessly() == 0);
  CHECK(sampled({{0, 10}, {1, 20}, {2, 30}}, {{1, 33}, {2, 27}}, 13).moved_needlessly() == 3);
  RingChange joins = sampled({{1, 33}, {2, 27}}, {{0, 10}, {1, 14}, {2, 36}}, 19);
  std::swap(joins.before->tokens, joins.after.tokens);
  CHECK(joins.moved_needlessly() == 9);
  RingChange whole = sampled({{0, 1}, {1, 1}, {2, 1}}, {{1, 1}, {2, 2}}, 2);
  whole.before->keys = {{"x", 1, 0}, {"y", 2, 1}, {"z", 3, 2}};
  whole.after.keys = {{"x", 1, 1}, {"y", 2, 2}, {"z", 3, 2}};
  CHECK(whole.moved_needlessly() == 1);
}

TEST_CASE("a picture does not say that nothing moved between others when it can't know") {
  const std::string sample = tests::dot_of("ring", trace_of({4, 8, 10'000, 48, "n"}));
  CHECK_FALSE(has(sample, "moved between"));
  CHECK(has(page_text(trace_of({4, 8, 48, 0, "n"})), " 0 moved between"));
}

TEST_CASE("replicas extend the bars, and one key is the example") {
  const Ring ring{4, 8, 48, 0, "n"};
  CHECK_FALSE(has(page_text(trace_of(ring)), "replicas"));
  const RingPanel panel = slide_panel(with_copies(ring, {2, 3}));
  CHECK(panel.loads[2].bar.back().keys == 48);
  CHECK(panel.loads[3].before.back().keys == 48);
  CHECK(panel.loads[0].bar.back().keys == 0);
  const Figure figure = tests::pages("ring", with_copies(ring, {2, 3}), {}).front();
  CHECK(overlaps(figure) == "");
  CHECK(has(all_text(figure), "48 → 48 replicas"));
  // A key with two replicas on one node is the one to show.
  CHECK(has(page_text(with_copies(ring, {2, 2})), "n2, n2 "));
}

TEST_CASE("a named key walks clockwise to its replicas, and skips further points of their nodes") {
  const Recording recording = recording_of(trace_of({3, 1, 1, 0, "n"}));
  const ViewOptions options;
  RingChange change{.after = {.record = 0,
                              .tokens = {{10, 0, "a"}, {20, 1, "b"}, {30, 2, "c"}, {kHalf, 0, "a"}},
                              .keys = {{"x", 5, 0}, {"y", 40, 0, {1}}}}};
  const RingPanel panel = ring_panel(ViewInput(recording, options), RingHistory(recording.trace), change, {"y", "z"});
  REQUIRE(panel.walks.size() == 1);
  std::string stops;
  for (const RingPanel::Position& stop : panel.walks[0].stops)
    stops += fmt::format("{}n{} ", stop.is_hollow ? "×" : "", stop.mark.node);
  CHECK(stops == "n0 ×n0 n1 ");
  CHECK(std::ranges::count(draw_ring_circle(panel, theme(ThemeName::light), 300, 300).canvas.texts(), "y",
                           &DrawnText::text) == 1);
}

TEST_CASE("a key that a violation cites gets its walk") {
  TraceFile trace = trace_of({4, 8, 48, 0, "n"});
  CHECK(slide_panel(trace).walks.empty());
  trace.records.insert(trace.records.begin() + 2,
                       {7, 500 * kMs, 0, {}, ClaimViolated{.claim = "ring.calm", .evidence = "", .keys = {"k7"}}});
  CHECK(slide_panel(trace).walks.at(0).key.mark.text == "k7");
}

TEST_CASE("a node that has left is its old point, hollow and named") {
  std::vector<RingPanel::Position> hollow = slide_panel(trace_of({3, 1, 8, 0, "n"})).tokens;
  std::erase_if(hollow, [](const RingPanel::Position& token) { return !token.is_hollow; });
  REQUIRE(hollow.size() == 1);
  CHECK(hollow[0].mark.text == "n1 (left)");
  CHECK(hollow[0].at == turns_of(hash(1000)));
}

TEST_CASE("a key that is not at the node of its arc was passed on, and the caption says so") {
  TraceFile trace = trace_of({4, 8, 48, 0, "n"});
  CHECK_FALSE(has(tests::dot_of("ring", trace), "passed on"));
  auto& fact = std::get<FactObserved>(trace.records[1].what);
  Json state = Json::parse(fact.body.text());
  for (Json& key : state["keys"]) key["owner"] = "n0";
  fact.body = JsonText(state.dump());
  CHECK(has(page_text(trace), "the next vnode clockwise, or is passed on"));
}

TEST_CASE("a violated claim is told, though it be about something else") {
  TraceFile trace = trace_of({4, 8, 48, 0, "n"});
  trace.records.push_back({9, 900 * kMs, {}, {}, ClaimViolated{"ring.other", "k1 is nowhere"}});
  CHECK(has(tests::dot_of("ring", trace), "k1 is nowhere"));
}

TEST_CASE("where points are many, nodes are named; where they are few, each point is") {
  const Figure few = tests::pages("ring", trace_of({4, 8, 48, 0, "n"}), {}).front();
  const Figure many = tests::pages("ring", trace_of({5, 64, 48, 0, "n"}), {}).front();
  CHECK(written(few, "n0.3") == 2);
  CHECK(written(few, "n1.3") == 2);  // it leaves, and is hollow in the second ring
  CHECK(written(many, "n0.3") == 0);
  CHECK(written(many, "n0") == 3);  // twice at its circle, once at its bar
  CHECK(written(many, "n1") == 2);
  CHECK(written(many, "n1 (left)") == 1);
}

TEST_CASE("the change that is asked for: by event, by time, on pages") {
  TraceFile trace = trace_of({4, 8, 48, 0, "n"});
  const Ring ring{4, 8, 48, 0, "n"};
  trace.records.push_back(
      {12, 950 * kMs, 0, {}, FactObserved{"RingShown", "", JsonText(state_of(ring, 3, "n1 joins", kNobody).dump())}});
  CHECK(has(tests::dot_of("ring", trace), "n1 joins"));
  ViewOptions early{.to = 600 * kMs};
  CHECK(has(tests::dot_of("ring", trace, early), "change 1 of 2"));
  ViewOptions event{.event = 7};
  CHECK(has(tests::dot_of("ring", trace, event), "n1 leaves"));
  ViewOptions first{.event = 1};
  const std::string single = page_text(trace, first);
  CHECK_FALSE(has(single, "before"));
  CHECK_FALSE(has(single, "moved"));
  CHECK(has(single, "48 keys"));
  ViewOptions pages{.pages = 9};
  CHECK(tests::pages("ring", trace, pages).size() == 2);
  CHECK(tests::pages("ring", trace, {.is_view_automatic = true}).size() == 2);
  CHECK(tests::pages("ring", trace, {.build = 3}).size() == 3);
  CHECK_FALSE(has(page_text(trace, {.after_only = true}), "before: "));
  CHECK_FALSE(has(page_text(trace, {.blank = true}), "keys per node"));
  ViewOptions wrong{.event = 8};
  CHECK_THROWS_WITH_AS((void)tests::pages("ring", trace, wrong),
                       "expected a ring change in this part of the run; the ring is reported in events 1, 7, 12",
                       std::invalid_argument);
}

TEST_CASE("what is no ring is told") {
  CHECK_THROWS_AS((void)tests::pages("ring", tests::trace("lease.jsonl"), {}), std::invalid_argument);
  TraceFile trace = trace_of({3, 2, 8, 0, "n"});
  std::get<FactObserved>(trace.records[1].what).body = JsonText(R"({"epoch": 2})");
  CHECK_THROWS_WITH_AS((void)tests::pages("ring", trace, {}), doctest::Contains("event 7"), std::invalid_argument);
  ViewOptions nobody;
  nobody.nodes = {"nobody"};
  CHECK_THROWS_AS((void)tests::pages("ring", trace_of({}), nobody), std::invalid_argument);
  // Nobody owns anything.
  TraceFile empty = trace_of({3, 2, 8, 0, "n"});
  std::get<FactObserved>(empty.records[1].what).body =
      JsonText(R"({"epoch":2,"change":"all leave","about":"","point":"","arcs":[],"keys":[],"loads":[]})");
  CHECK(has(tests::dot_of("ring", empty), "no nodes"));
}

}  // namespace
}  // namespace orrery::diagrams::ring_test
