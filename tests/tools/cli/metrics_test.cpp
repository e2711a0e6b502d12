// What nodes measured of themselves, from the scenario on: the header of the trace, the picture, and the series of a
// result.
#include <algorithm>
#include <fstream>
#include <iterator>
#include <string>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "sim/measure/series.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"

namespace orrery::tools::metrics_test {
namespace {

using Json = nlohmann::json;

const std::string watched = "scenarios/cluster/memory-leak.json#watched";

std::string text_of(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

/// The memory of b2 and what is said of it, over so long a run with so long an interval.
Json series_of(const std::string& duration, const std::string& interval) {
  const Ran ran = orrery({"run", watched, "--json", "--set", "duration=" + duration, "--set",
                          "system.monitor.interval=" + interval, "--set", "expect=any"});
  REQUIRE(ran.status == 0);
  return Json::parse(ran.out).at("results").at(0).at("series");
}

TEST_CASE("the header of a trace names the metrics with the thresholds of this run, set or not" * tier::components()) {
  const Folder folder;
  const std::string file = folder.at("t.jsonl");
  REQUIRE(orrery({"run", watched, "--until", "1s", "--trace", file}).status == 4);
  const std::string text = text_of(file);
  const Json gauges = Json::parse(text.substr(0, text.find('\n'))).at("gauges");
  CHECK(gauges.at("sampled") == "Sampled");
  CHECK(gauges.at("state") == "StateChanged");
  CHECK(gauges.at("whom") == "node");
  CHECK(gauges.at("state_field") == "state");
  CHECK(gauges.at("states") == Json{"healthy", "degraded", "pressure", "unreachable"});
  const Json& lines = gauges.at("lines");
  REQUIRE(lines.size() == 4);
  CHECK(lines.at(0) == Json{{"field", "cpu"}, {"thresholds", {0.6, 0.8, 0.95}}});
  CHECK(lines.at(1) == Json{{"field", "memory"}, {"thresholds", {0.76, 0.8, 0.9}}});
  CHECK(lines.at(3) == Json{{"field", "queue"}, {"thresholds", {20, 50, 200}}});
}

TEST_CASE("the picture of metrics has a line for each node and metric, its thresholds and its states" * tier::slow()) {
  NEEDS(need::no_sanitizer());
  const Folder folder;
  const std::string file = folder.at("m.dot");
  REQUIRE(orrery({"draw", watched, "--view", "metrics", "-o", file}).status == 0);
  const std::string picture = text_of(file);
  for (const char* words : {"memory", "b2, max 0.909", "pressure > 0.9", "b2 state", "not shown: disk, always 0"})
    CHECK_MESSAGE(picture.find(words) != std::string::npos, words);
}

TEST_CASE("series: a line for each node, in the unit that is told" * tier::components()) {
  const Json series = series_of("60s", "1s");
  CHECK(series.at("cluster.cpu").at("unit") == "share_millionths");
  CHECK(series.at("cluster.queue").at("unit") == "count");
  const Json& states = series.at("cluster.state");
  CHECK(states.at("unit") == "word");
  CHECK(states.at("words") == Json{"healthy", "degraded", "pressure", "unreachable"});
  const Json& lines = series.at("cluster.memory").at("lines");
  CHECK(lines.size() == 4);
  REQUIRE(lines.at("b2").size() > 50);
  CHECK(lines.at("b2").size() <= 60);
  const auto later = [](const Json& a, const Json& b) { return a.at(0) < b.at(0); };
  CHECK(std::is_sorted(lines.at("b2").begin(), lines.at("b2").end(), later));
}

TEST_CASE("series: a long line keeps at most 512 points, and its peak" * tier::components()) {
  const Json series = series_of("100s", "20ms");
  const auto higher = [](const Json& a, const Json& b) { return a.at(1) < b.at(1); };
  for (const Json& points : series.at("cluster.memory").at("lines")) CHECK(points.size() <= sim::points_most);
  const Json& leaking = series.at("cluster.memory").at("lines").at("b2");
  CHECK(leaking.size() > 256);
  const Ran ran = orrery({"run", watched, "--json", "--set", "duration=100s", "--set", "system.monitor.interval=20ms",
                          "--set", "expect=any"});
  const Json stats = Json::parse(ran.out).at("results").at(0).at("stats");
  CHECK(std::max_element(leaking.begin(), leaking.end(), higher)->at(1) == stats.at("cluster.memory.max_ppm"));
}

}  // namespace
}  // namespace orrery::tools::metrics_test
