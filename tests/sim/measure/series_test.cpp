// Series, pure: thinning keeps the ends and every peak, and few points stay as they are.
#include "sim/measure/series.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <vector>

#include <doctest/doctest.h>

namespace measure_series_test {

using namespace orrery;
using namespace orrery::sim;

namespace {

std::vector<SeriesPoint> wave(std::int64_t count) {
  std::vector<SeriesPoint> points;
  for (std::int64_t i = 0; i < count; ++i) points.push_back({Duration(i), i * 7919 % 1000});
  return points;
}

}  // namespace

TEST_CASE("few points stay as they are") {
  CHECK(thinned(wave(0), 8).empty());
  CHECK(thinned(wave(8), 8) == wave(8));
}

TEST_CASE("many points become few, in order, with the first, the last, the lowest and the highest") {
  std::vector<SeriesPoint> points = wave(10'000);
  points[6'543].value = 5'000;
  points[1'234].value = -5'000;
  const std::vector<SeriesPoint> kept = thinned(points, 100);
  CHECK(kept.size() <= 100);
  CHECK(kept.size() >= 50);
  CHECK(kept.front() == points.front());
  CHECK(kept.back() == points.back());
  CHECK(std::find(kept.begin(), kept.end(), points[6'543]) != kept.end());
  CHECK(std::find(kept.begin(), kept.end(), points[1'234]) != kept.end());
  CHECK(std::is_sorted(kept.begin(), kept.end(), [](const auto& a, const auto& b) { return a.at < b.at; }));
  CHECK(kept == thinned(points, 100));
}

TEST_CASE("a line that never changes keeps one point a stretch") {
  const std::vector<SeriesPoint> flat(1'000, SeriesPoint{Duration(1), 4});
  CHECK(thinned(flat, 10).size() == 6);
}

TEST_CASE("each node has a line of its own") {
  Measurement measurement;
  measurement.occurrences = {{Duration(1), 10, NodeId{2}}, {Duration(2), 20, NodeId{1}}, {Duration(3), 30, NodeId{2}}};
  const std::vector<SeriesLine> lines = lines_of(measurement);
  REQUIRE(lines.size() == 2);
  CHECK(lines[0].node == NodeId{1});
  CHECK(lines[0].points == std::vector<SeriesPoint>{{Duration(2), 20}});
  CHECK(lines[1].points == std::vector<SeriesPoint>{{Duration(1), 10}, {Duration(3), 30}});
}

}  // namespace measure_series_test
