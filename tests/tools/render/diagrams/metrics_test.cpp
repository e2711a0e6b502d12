// The metrics view: which metrics get a plot, which nodes get a line, and which get a lane for their states.
#include <algorithm>
#include <stdexcept>
#include <string>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/tools/render/diagrams/lane_scenes.hpp"
#include "tests/tools/render/diagrams/traces.hpp"

namespace orrery::diagrams::metrics_test {
namespace {

constexpr TraceTime kTenth = 100'000'000;

// Nodes a and b are measured by w, ten times a second: heat and noise.
class Readings {
 public:
  Readings() {
    TraceHeader& header = trace_.header;
    header.scenario = "Readings";
    header.nodes = {{"a", "server"}, {"b", "server"}, {"w", "watchers"}};
    header.gauges =
        TraceGauges{"Read", "Judged", "of", "seems", {"good", "poor", "gone"}, {{"heat", {0.5, 0.9}}, {"noise", {}}}};
  }
  Readings& read(const std::string& of, double heat) {
    return tell("Read", fmt::format(R"({{"of": "{}", "heat": {}, "noise": 0}})", of, heat));
  }
  Readings& judge(const std::string& of, const std::string& seems) {
    return tell("Judged", fmt::format(R"({{"of": "{}", "seems": "{}"}})", of, seems));
  }
  [[nodiscard]] Figure drawn(const ViewOptions& options = {}) const {
    return tests::pages("metrics", trace_, options).at(0);
  }
  [[nodiscard]] LanePanel panel(const ViewOptions& options = {}) const {
    return tests::lane_panel_of("metrics", trace_, options);
  }

 private:
  Readings& tell(const std::string& fact, const std::string& body) {
    const auto event = static_cast<std::uint64_t>(trace_.records.size()) + 1;
    trace_.records.push_back(
        {event, static_cast<TraceTime>(event) * kTenth, 2, {}, FactObserved{fact, "", JsonText(body)}});
    return *this;
  }

  TraceFile trace_;
};

TEST_CASE("each node that was measured has a line for each metric that was ever above 0") {
  Readings readings;
  readings.read("a", 0.2).read("b", 0.1).judge("a", "good").read("a", 0.95).read("b", 0.1).judge("a", "poor");
  const LanePanel panel = readings.panel();
  CHECK(tests::lane_names_of(panel) == "heat|a state");
  CHECK(tests::bars_on(panel, "a state") == "good 300-600, poor 600-");
  REQUIRE(panel.series.size() == 2);
  CHECK(panel.series[0].mark.text == "a, max 0.95");
  CHECK(panel.series[1].mark.text == "b, max 0.1");
  CHECK(tests::has(readings.drawn().dot, "not shown: noise, always 0"));
  CHECK(readings.panel({.nodes = {"a"}}).series.size() == 1);
}

TEST_CASE("a long line is thinned, but keeps its peak") {
  Readings readings;
  for (int i = 0; i < 5'000; ++i) readings.read("a", i == 3'333 ? 1.5 : 0.1);
  const SeriesMark line = readings.panel().series.at(0);
  CHECK(line.mark.text == "a, max 1.5");
  CHECK(line.samples.size() <= 400);
  CHECK(std::ranges::any_of(line.samples, [](const SeriesMark::Sample& sample) { return sample.value > 1.4; }));
}

TEST_CASE("only a state that is not the best gives its node a lane") {
  Readings readings;
  readings.read("a", 0.2).judge("a", "gone").read("b", 0.2).judge("a", "good").judge("b", "good");
  CHECK(tests::lane_names_of(readings.panel()) == "heat|a state");
  CHECK(tests::bars_on(readings.panel(), "a state") == "gone 200-400, good 400-");
}

TEST_CASE("nothing to show is told") {
  CHECK_THROWS_WITH_AS((void)Readings().drawn(),
                       "no node reported metrics in this run; check that the scenario has a monitor",
                       std::invalid_argument);
  TraceFile trace;
  trace.header.nodes = {{"n1", "server"}};
  CHECK_THROWS_AS((void)tests::pages("metrics", trace), std::invalid_argument);
}

}  // namespace
}  // namespace orrery::diagrams::metrics_test
