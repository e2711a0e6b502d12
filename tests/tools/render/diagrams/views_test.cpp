// The timeline, history, load and links views of two small traces, one of a lock and one of an election.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/tools/render/diagrams/lane_scenes.hpp"
#include "tests/tools/render/diagrams/traces.hpp"
#include "tools/engine/fuzz/reproduction.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/scene/asked.hpp"
#include "tools/render/events/intervals.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams::views_test {
namespace {

using tests::has;
using tests::occurrences;

constexpr TraceTime kMs = 1'000'000;

TEST_CASE("saved failures know which views need many runs") {
  for (const View& view : views()) CHECK(tools::is_view_of_many_runs(view.name) == (view.plot != nullptr));
}

TEST_CASE("each view gives the same bytes twice, and no text overlaps another") {
  for (const char* view : {"timeline", "history", "load", "links", "lock"}) {
    const Figure figure = tests::pages(view, tests::trace("lease.jsonl")).front();
    CHECK_MESSAGE(figure.dot == tests::dot_of(view, tests::trace("lease.jsonl")), view);
    CHECK_MESSAGE(tests::overlaps(figure).empty(), view);
  }
}

TEST_CASE("beliefs and the truth are told apart, and two who believe the same are marked") {
  const TraceFile trace = tests::trace("lease.jsonl");
  const std::vector<Interval> intervals = intervals_of(trace);
  REQUIRE(intervals.size() == 4);
  // In the order of their beginnings: the lease of a, a's belief, the lease of b, b's belief.
  CHECK(trace.header.intervals[intervals[0].kind].truth);
  CHECK(intervals[0].node == 2);
  CHECK(intervals[0].to == 114 * kMs);
  CHECK_FALSE(trace.header.intervals[intervals[1].kind].truth);
  CHECK(intervals[1].node == 2);
  CHECK_FALSE(intervals[1].ended);
  CHECK(intervals[1].to == 400 * kMs);
  CHECK(intervals[3].from == 128 * kMs);
  CHECK(intervals[3].to == 224 * kMs);
  const LanePanel panel = tests::lane_panel_of("timeline", trace);
  CHECK(tests::bars_on(panel, "conflict") == "a and b 128-224");
  CHECK(has(tests::bars_on(panel, "store"), "down 230-"));
}

TEST_CASE("a node that crashes believes nothing any more; the truth stays") {
  TraceFile trace = tests::trace("lease.jsonl");
  trace.records.insert(trace.records.begin() + 12, {5, 25 * kMs, 2, {}, StatusChanged{NodeStatus::crashed, "crash"}});
  const std::vector<Interval> intervals = intervals_of(trace);
  CHECK(intervals[0].to == 114 * kMs);
  CHECK(intervals[1].to == 25 * kMs);
}

TEST_CASE("load is what came and was not answered: a crash forgets it, and what is answered at once is none") {
  TraceFile trace;
  trace.header.scenario = "Load";
  trace.header.nodes = {{"front", "server"}, {"back", "backends"}, {"asks", "client"}};
  trace.header.messages = {{"Ask", 0, false}, {"Answer", 0, true}, {"Told", 1, false}};
  trace.header.intervals = {{"left out", true, "Out", {"In"}, "", ""}};
  std::uint64_t message = 0;
  const auto moves = [&](const char* type, std::size_t from, TraceTime sent, std::size_t to, TraceTime came) {
    ++message;
    trace.records.push_back({message, sent, from, {}, Sent{message, to, type, type, {}, {}}});
    trace.records.push_back({message, came, to, {}, Delivered{message, from}});
  };
  moves("Ask", 0, 0, 1, 10 * kMs);  // one under way from 10 ms on, two from 20 ms
  moves("Ask", 0, 0, 1, 20 * kMs);
  moves("Told", 0, 0, 1, 20 * kMs);  // nobody answers this: it is no request
  moves("Answer", 1, 40 * kMs, 0, 50 * kMs);
  moves("Ask", 1, 60 * kMs, 0, 70 * kMs);
  moves("Answer", 0, 70 * kMs, 1, 80 * kMs);
  trace.records.push_back({90, 60 * kMs, 1, {}, FactObserved{"Out", "", {}}});
  trace.records.push_back({91, 80 * kMs, 1, {}, StatusChanged{NodeStatus::crashed, "crash"}});
  trace.records.push_back({92, 120 * kMs, std::nullopt, {}, RunEnded{}});
  std::stable_sort(trace.records.begin(), trace.records.end(),
                   [](const TraceRecord& a, const TraceRecord& b) { return a.time < b.time; });
  const LanePanel panel = tests::lane_panel_of("load", trace);
  CHECK(has(tests::lane_names_of(panel), "back, max 2"));
  CHECK_FALSE(has(tests::lane_names_of(panel), "asks"));
  CHECK(tests::bars_on(panel, "back, max 2") == "down 80-, left out 60-120");
  std::map<TraceTime, std::pair<TraceTime, std::size_t>> cells;  // by start: the end and the shade
  for (const SpanMark& span : panel.spans) {
    if (span.mark.style.tone != Tone::heat) continue;
    CHECK(span.lane == panel.lane_of(1));
    cells[span.from.time / kMs] = {span.to.time / kMs, span.mark.style.variant};
  }
  CHECK(cells == decltype(cells){{10, {20, 37}}, {20, {40, 50}}, {40, {80, 37}}});
}

TEST_CASE("no picture goes beyond the end of its run, whatever is asked for") {
  ViewOptions options{.from = 50 * kMs, .to = 900 * kMs};
  const TraceFile trace = tests::heartbeats(3, 200 * kMs, true);
  const std::string end = time_text(model_of(trace).end);
  for (const char* view : {"space-time", "timeline", "links", "states"}) {
    const std::string dot = tests::dot_of(view, trace, options);
    CHECK_MESSAGE(has(dot, "showing 50 to " + end + " of"), view);
  }
  CHECK(asked_window({}, 7).to == 7);
  options.to = 40 * kMs;
  CHECK_THROWS_AS((void)asked_window(options, 200 * kMs), std::invalid_argument);
}

TEST_CASE("a timeline has a bar for each role and term") {
  TraceFile trace;
  trace.header.scenario = "Epochs";
  trace.header.nodes = {{"n1", "server"}};
  trace.header.roles = {{"member", RoleStyle::active}};
  trace.header.rank = TraceRank{"epoch", "E"};
  for (int epoch = 0; epoch < 3; ++epoch)
    trace.records.push_back(
        {1, epoch * (100 * kMs), 0, {}, FaceChanged{"member", JsonText("{\"epoch\":" + std::to_string(epoch) + "}")}});
  trace.records.push_back({9, 400 * kMs, {}, {}, RunEnded{}});
  CHECK(tests::bars_on(tests::lane_panel_of("timeline", trace), "n1") ==
        "member E0 0-100, member E1 100-200, member E2 200-");
}

TEST_CASE("links count what was sent and lost") {
  const Figure figure = tests::pages("links", tests::trace("lease.jsonl")).front();
  CHECK(has(figure.alt, "store → a: 1, 1 lost."));
  CHECK(has(figure.alt, "all links: 3, 2, 2, 2, 1 lost."));
  CHECK(tests::written(figure, "4 ms") > 0);
  CHECK(tests::written(figure, "5 ms") > 0);
  // A hundred nodes that all talk to one: more links than a page has rows.
  const std::vector<Figure> pages = tests::pages("links", tests::heartbeats(101, 100 * kMs, true));
  CHECK(pages.size() > 1);
  std::size_t rows = 0;
  for (const Figure& page : pages) rows += occurrences(page.dot, "\xE2\x86\x92");
  CHECK(rows == 200);
}

TEST_CASE("a history has a bar for each operation and tells how it ended") {
  const LanePanel panel = tests::lane_panel_of("history", tests::trace("lease.jsonl"));
  std::multiset<std::string> outcomes;
  for (const SpanMark& span : panel.spans)
    if (span.form == SpanMark::Form::bar) outcomes.insert(panel.lanes[span.lane].name.text + ": " + span.mark.legend);
  CHECK(outcomes == std::multiset<std::string>{"a: outcome unknown", "b: succeeded", "b: failed", "b: pending"});
  ViewOptions few{.max_messages = 2};
  CHECK(has(tests::dot_of("history", tests::trace("lease.jsonl"), few), " of 4"));
}

TEST_CASE("a view says what it misses") {
  const auto refuses = [](const std::string& view, const std::string& trace_name, const ViewOptions& options = {}) {
    CHECK_THROWS_AS((void)tests::pages(view, tests::trace(trace_name), options), std::invalid_argument);
  };
  refuses("log", "election.jsonl");      // it declares no log
  refuses("history", "election.jsonl");  // it has no operations
  ViewOptions options{.nodes = {"nobody"}};
  for (const char* view : {"log", "timeline", "history", "states", "links"}) refuses(view, "lease.jsonl", options);
  options.nodes.clear();
  options.from = 3;
  options.to = 2;
  for (const char* view : {"log", "timeline", "history", "states", "links"}) refuses(view, "lease.jsonl", options);
}

}  // namespace
}  // namespace orrery::diagrams::views_test
