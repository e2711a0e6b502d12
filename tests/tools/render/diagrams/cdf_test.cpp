// The chart of distributions: that curves go where the samples are, that published figures stand at their height, and
// that all can be read.
#include <algorithm>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/tools/render/diagrams/traces.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/scene/statistics.hpp"
#include "tools/render/diagrams/views/all_views.hpp"

namespace orrery::diagrams::cdf_test {
namespace {

using tests::has;
using tests::overlaps;

constexpr std::int64_t kMs = 1'000'000;

std::vector<std::int64_t> evenly(std::int64_t from, std::int64_t to, std::int64_t count) {
  std::vector<std::int64_t> samples;
  for (std::int64_t i = 1; i <= count; ++i) samples.push_back(from + (to - from) * i / count);
  return samples;
}

// Two points of a sweep; the second takes `factor` times as long.
SweepResults results(std::int64_t factor) {
  SweepResults out;
  out.scenario = "How long";
  out.file = "a/b.json";
  out.first_seed = 1;
  out.runs = 1000;
  out.paths = {"system.timeout"};
  out.points = {{{"20ms"}}, {{R"({"timeout":"200ms","nodes":3})"}}};
  SweepStatistic time{"raft.leaderless", true, false, {}, {}};
  time.distributions.push_back({evenly(100 * kMs, 200 * kMs, 1000), {{"p50", 0.5, 140 * kMs}}});
  time.distributions.push_back({evenly(100 * kMs * factor, 200 * kMs * factor, 1000), {}});
  out.statistics = {time};
  return out;
}

Figure plot(const SweepResults& of, const ViewOptions& options = {}) {
  return diagrams::plot_view(*find_view("cdf"), of, options).front();
}
TEST_CASE("a quantile is the smallest sample that so many do not exceed") {
  const std::vector<std::int64_t> samples{1, 2, 3, 4, 5, 6, 7, 8, 9, 10};
  CHECK(quantile(samples, 0) == 1);
  CHECK(quantile(samples, 0.1) == 1);
  CHECK(quantile(samples, 0.5) == 5);
  CHECK(quantile(samples, 0.51) == 6);
  CHECK(quantile(samples, 1) == 10);
}

TEST_CASE("an axis is to scale while the curves lie near each other, and goes by powers of ten when they do not") {
  const SweepResults near = results(2);
  const SampleScale even(near.statistics[0]);
  CHECK_FALSE(even.is_logarithmic);
  CHECK(even.at(300 * kMs) - even.at(200 * kMs) == doctest::Approx(even.at(200 * kMs) - even.at(100 * kMs)));
  const SweepResults far = results(100);
  const SampleScale powers(far.statistics[0]);
  CHECK(powers.is_logarithmic);
  CHECK(powers.at(10'000 * kMs) - powers.at(1000 * kMs) ==
        doctest::Approx(powers.at(1000 * kMs) - powers.at(100 * kMs)));
  for (const SampleScale& axis : {even, powers}) {
    CHECK(axis.at(axis.ticks.front()) == 0);
    CHECK(axis.at(axis.ticks.back()) == 1);
    CHECK(axis.at(0) == 0);  // what is beyond an end is there
  }
}

TEST_CASE("an axis has room for samples that are all alike, for one sample, and for none above zero") {
  for (const std::vector<std::int64_t>& samples :
       {std::vector<std::int64_t>{5 * kMs, 5 * kMs}, std::vector<std::int64_t>{kMs}, std::vector<std::int64_t>{0, 0}}) {
    SweepResults of = results(1);
    of.paths.clear();
    of.points = {{}};
    of.statistics[0].distributions = {{samples, {}}};
    const SampleScale axis(of.statistics[0]);
    CHECK(axis.ticks.size() >= 2);
    CHECK(axis.ticks.front() <= samples.front());
    CHECK(axis.ticks.back() >= samples.back());
    CHECK(has(plot(of).alt, "The distribution of raft.leaderless over 1000 runs of \"How long\". median"));
  }
}

TEST_CASE("each point has a curve and a name, and what was published stands beside") {
  const Figure figure = plot(results(2));
  for (const char* words : {"1000 runs", "seeds 1 to 1000", "timeout 20ms: median 150 ms, max 200 ms",
                            "timeout 200ms, nodes 3: median 300 ms", "raft.leaderless", "published p50 140 ms", "50 %"})
    CHECK_MESSAGE(has(figure.dot, words), words);
  CHECK(has(figure.alt, "timeout 20ms: median 150 ms, 90% within 190 ms, all within 200 ms, published p50 140 ms."));
  SweepResults alone = results(2);
  alone.statistics[0].distributions[0].published.clear();
  CHECK_FALSE(has(plot(alone).dot, "published"));
}

TEST_CASE("no text of a distribution covers another, on any page") {
  for (const PageSize size : {PageSize::a4, PageSize::slide, PageSize::column})
    for (const std::int64_t factor : {1, 3, 100, 100'000}) {
      ViewOptions options{.size = size};
      const Figure figure = plot(results(factor), options);
      CHECK(overlaps(figure) == "");
    }
}

TEST_CASE("a curve of many samples is not longer than Graphviz reads") {
  std::istringstream lines(plot(results(1)).dot);
  for (std::string line; std::getline(lines, line);) CHECK(line.size() < 16'384);
}

TEST_CASE("a path that is not swept tells no curves apart") {
  ViewOptions options{.by = {"system.nodes"}};
  CHECK_THROWS_AS(plot(results(1), options), std::invalid_argument);
}

}  // namespace
}  // namespace orrery::diagrams::cdf_test
