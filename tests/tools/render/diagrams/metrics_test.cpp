// Metrics told by facts: whose rows there are, which metric has none, and where its words stand.
#include <stdexcept>
#include <string>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tools/render/diagrams/records.hpp"
#include "tools/render/diagrams/view.hpp"
#include "tools/render/diagrams/views/all_views.hpp"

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
    return find_view("metrics")->draw(recording_of(trace_), options).at(0);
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

bool says(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

TEST_CASE("each node that was measured has a line for each metric that was ever above 0") {
  Readings readings;
  readings.read("a", 0.2).read("b", 0.1).judge("a", "good").read("a", 0.95).read("b", 0.1).judge("a", "poor");
  const Figure figure = readings.drawn();
  CHECK(figure.alt ==
        "Metrics of \"Readings\", the whole run of 600 ms. a: heat at most 0.95, noise at most 0; good from 300 ms; "
        "poor from 600 "
        "ms. b: heat at most 0.1, noise at most 0.");
  for (const char* part : {"a heat", "b heat", "max 0.95", "max 0.1", "not shown: noise, always 0"})
    CHECK_MESSAGE(says(figure.dot, part), part);
  CHECK_FALSE(says(figure.dot, "a noise"));
  CHECK_FALSE(says(figure.dot, "w heat"));
  ViewOptions only_a{.nodes = {"a"}};
  CHECK_FALSE(says(readings.drawn(only_a).dot, "b heat"));
}

TEST_CASE("a peak between samples that are drawn is drawn, too") {
  Readings readings;
  for (int i = 0; i < 5'000; ++i) readings.read("a", i == 3'333 ? 1.5 : 0.1);
  const Figure figure = readings.drawn();
  CHECK(says(figure.dot, "max 1.5"));
  CHECK(says(figure.alt, "heat at most 1.5"));
}

TEST_CASE("a state that is not the best gives its node a row, and the legend names it") {
  Readings readings;
  readings.read("a", 0.2).judge("a", "gone").read("a", 0.2).judge("a", "good").read("a", 0.2);
  CHECK(says(readings.drawn().dot, "gone"));
  CHECK_FALSE(says(readings.drawn().dot, "poor"));
}

TEST_CASE("nothing to show is told") {
  CHECK_THROWS_WITH_AS((void)Readings().drawn(),
                       "no node reported metrics in this run; check that the scenario has a monitor",
                       std::invalid_argument);
  TraceFile trace;
  trace.header.nodes = {{"n1", "server"}};
  CHECK_THROWS_AS((void)find_view("metrics")->draw(recording_of(trace), {}), std::invalid_argument);
}

}  // namespace
}  // namespace orrery::diagrams::metrics_test
