// The space-time diagram: its text is kept for two small traces (rewrite with ORRERY_UPDATE_GOLDENS=1 and review the
// difference), and what must hold for every figure is checked on them and on longer runs made up here.
#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/tiers.hpp"
#include "tests/tools/render/diagrams/space_time_marks.hpp"
#include "tools/render/events/run_model.hpp"

namespace orrery::diagrams::space_time_test {
namespace {

using tests::marks_starting;
using Names = std::vector<std::string>;

constexpr TraceTime kMs = 1'000'000;

void check_golden(const std::string& name, const std::string& view = "space-time", const ViewOptions& options = {}) {
  const std::string dot = tests::dot_of(view, tests::trace(name + ".jsonl"), options);
  const auto path = tests::trace_path(name + (view == "space-time" ? "" : "-" + view) + ".dot");
  if (std::getenv("ORRERY_UPDATE_GOLDENS") != nullptr) std::ofstream(path, std::ios::binary) << dot;
  CHECK_MESSAGE((dot == tests::text_of(path)),
                "the " << view << " of " << name << ".jsonl is not the one kept in " << path.filename());
}

TEST_CASE("a system that is nothing like consensus is drawn as kept") { check_golden("work_queue"); }

TEST_CASE("an election with a crash, a partition, losses and a broken claim is drawn as kept") {
  check_golden("election");
}

TEST_CASE("causes and effects are drawn as kept") {
  check_golden("election", "past");
  ViewOptions options{.event = 30};
  check_golden("election", "cone", options);
}

TEST_CASE("equal arguments give equal bytes") {
  for (const ThemeName name : {ThemeName::light, ThemeName::dark, ThemeName::print}) {
    ViewOptions options{.theme = name};
    CHECK(tests::dot_of("space-time", tests::trace("election.jsonl"), options) ==
          tests::dot_of("space-time", tests::trace("election.jsonl"), options));
  }
}

TEST_CASE("no two labels overlap, and none leaves the page" * tier::slow()) {
  std::vector<TraceFile> traces{tests::trace("work_queue.jsonl"), tests::trace("election.jsonl")};
  for (const std::size_t nodes : {2U, 3U, 5U, 7U, 12U})
    traces.push_back(tests::heartbeats(nodes, 2'000 * kMs, true, 500 * kMs));
  for (const TraceFile& trace : traces) {
    for (const PageSize size : {PageSize::a4, PageSize::slide, PageSize::column}) {
      for (const std::size_t messages : {20U, 60U, 200U}) {
        ViewOptions options{.size = size, .max_messages = messages};
        const Figure figure = tests::pages("space-time", trace, options).front();
        REQUIRE(figure.canvas.texts().size() >= 4);
        CHECK(tests::overlaps(figure) == "");
      }
    }
  }
}

TEST_CASE("every loss, crash and partition of the window is drawn") {
  const TraceFile trace = tests::trace("election.jsonl");
  const LanePanel panel = tests::lane_panels(trace, {.from = 0, .to = 182 * kMs, .max_messages = 200}).front();
  CHECK(std::ranges::count(model_of(trace).flights, Fate::lost, &Flight::fate) == 13);
  CHECK(tests::lost_arrows(panel) == 13);
  CHECK(marks_starting(panel.spans, "down") == 1);
  CHECK(marks_starting(panel.points, "crashes") == 1);
  CHECK(marks_starting(panel.points, "the network is partitioned: n1, n3, n4, n5 | n2") == 1);
  CHECK(marks_starting(panel.points, "the partition heals") == 1);
  CHECK(std::ranges::count(panel.points, Symbol::stop, &PointMark::symbol) == 1);
}

TEST_CASE("a partition's groups become neighbours, and other lanes keep their order") {
  const auto lanes_until = [](TraceTime to) {
    const ViewOptions options{.from = 0, .to = to, .nodes = {"n1", "n2", "n3"}, .max_messages = 200};
    return tests::lane_names(tests::lane_panels(tests::trace("election.jsonl"), options).front());
  };
  CHECK(lanes_until(200 * kMs) == Names{"n1", "n3", "n2"});
  CHECK(lanes_until(50 * kMs) == Names{"n1", "n2", "n3"});
}

TEST_CASE("a long run is cut down to what a page can show, and the caption says so") {
  const TraceFile trace = tests::heartbeats(5, 60'000 * kMs, true, 30'000 * kMs);
  const LanePanel panel = tests::lane_panels(trace).front();
  CHECK(panel.arrows.size() <= 60);
  CHECK(panel.arrows.size() >= 20);
  CHECK(panel.window.contains(30'000 * kMs));
  const std::string dot = tests::dot_of("space-time", trace);
  CHECK(dot.find("showing 29.9") != std::string::npos);
  CHECK(dot.find(" s of 59.9") != std::string::npos);
}

TEST_CASE("rounds that repeat are left out, but not the first of what they lost") {
  const TraceFile trace = tests::heartbeats(5, 3'000 * kMs, false, 1'000 * kMs);
  const ViewOptions options{.from = 0, .to = 3'000 * kMs};
  const LanePanel panel = tests::lane_panels(trace, options).front();
  CHECK(model_of(trace).flights.size() - panel.arrows.size() > 100);
  CHECK(tests::lost_arrows(panel) == 1);
  CHECK(tests::dot_of("space-time", trace, options).find("repeated messages, 39 of them lost") != std::string::npos);
}

TEST_CASE("a window that was asked for is drawn, other lanes are not") {
  ViewOptions options{.from = 30 * kMs, .to = 70 * kMs, .nodes = {"n1", "n3"}};
  const Figure figure = tests::pages("space-time", tests::trace("election.jsonl"), options).front();
  CHECK(figure.dot.find("showing 30 to 70 ms") != std::string::npos);
  CHECK(figure.dot.find("<B>n3</B>") != std::string::npos);
  CHECK(figure.dot.find("<B>n2</B>") == std::string::npos);
  CHECK(figure.dot.find("VIOLATED") == std::string::npos);
}

TEST_CASE("options that fit no trace are refused") {
  ViewOptions options{.nodes = {"n9"}};
  CHECK_THROWS_WITH((void)tests::dot_of("space-time", tests::trace("election.jsonl"), options),
                    "expected the name of a node in the trace, found \"n9\"");
  options.nodes.clear();
  options.from = 2;
  options.to = 1;
  CHECK_THROWS_WITH((void)tests::dot_of("space-time", tests::trace("election.jsonl"), options),
                    "the start of the time window must not be after its end");
}

TEST_CASE("words of a trace cannot break out of the DOT text") {
  TraceFile trace = tests::heartbeats(2, 200 * kMs, false);
  trace.header.scenario = "a <b> & \"c\" \\ d";
  trace.header.nodes[0].name = "x\"];evil";
  const std::string dot = tests::dot_of("space-time", trace);
  CHECK(dot.find("a &lt;b&gt; &amp; \"c\" \\\\ d") != std::string::npos);
  CHECK(dot.find("<B>x\"];evil</B>") != std::string::npos);
  CHECK(tests::occurrences(dot, "x\"];evil") == tests::occurrences(dot, ">x\"];evil<"));
}

}  // namespace
}  // namespace orrery::diagrams::space_time_test
