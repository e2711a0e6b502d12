// Stories of a monitor and those who listen to it: what is refused before it runs, and what a silent monitor costs.
#include "tests/algorithms/cluster/balancing/stories.hpp"

#include <chrono>
#include <exception>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/cluster/monitoring/protocol/facts.hpp"
#include "sim/measure/series.hpp"
#include "sim/world/observer.hpp"

namespace monitoring_stories_test {

using namespace orrery;
using balancing::test::actual;
using balancing::test::story;

namespace {

constexpr const char* steady_load =
    R"("workload": [{"id": "web", "kind": "requests", "clients": 4, "rate": "100/s", "timeout": "500ms"}])";

std::string monitor_trouble(const std::string& system) {
  try {
    (void)story(steady_load, system);
  } catch (const std::exception& error) {
    return error.what();
  }
  return "loaded";
}

bool mentions(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

std::string monitored(const std::string& more, const std::string& stat) {
  const std::string system =
      R"("monitors": 1, "health": {"source": "monitor"}, "monitor": {"interval": "250ms", "hold": "1s"})";
  const std::string expect = R"(, "expect": {"stats": {")" + stat + R"(": 0}})";
  return actual(sim::run(story(steady_load + more + expect, system), 1), "stat " + stat);
}

/// What monitors say of nodes that have fallen silent.
struct SilentNodes final : sim::Observer {
  std::vector<monitoring::StateChanged> seen;
  void on_fact(const sim::World&, NodeId, const Message& fact) override {
    const auto* changed = fact.as<monitoring::StateChanged>();
    if (changed != nullptr && changed->state == monitoring::NodeState::unreachable) seen.push_back(*changed);
  }
};

}  // namespace

TEST_CASE("there is no monitor to believe, or more than there may be") {
  CHECK(mentions(monitor_trouble(R"("health": {"source": "monitor"})"), "source"));
  CHECK(mentions(monitor_trouble(R"("health": {"source": "both"})"), "the scenario has none"));
  CHECK(monitor_trouble(R"("monitors": 1, "health": {"source": "both"})") == "loaded");
  CHECK(monitor_trouble(R"("monitors": 2)") != "loaded");
}

TEST_CASE("options of monitoring that contradict each other are refused") {
  CHECK(mentions(monitor_trouble(R"("cpu": {"leave": 0.95})"), "less than cpu.enter"));
  CHECK(mentions(monitor_trouble(R"("monitor": {"weight": 0})"), "above 0"));
  CHECK(mentions(monitor_trouble(R"("monitor": {"weight": 1.5})"), "up to 1"));
  CHECK(mentions(monitor_trouble(R"("monitor": {"interval": "0s"})"), "from 1ms"));
  CHECK(mentions(monitor_trouble(R"("damping": {"suppress": 700})"), "more than damping.reuse"));
}

TEST_CASE("a monitor that hears a backend no more has it left out, and lets it in again") {
  CHECK(monitored("", "facts.WordChanged") == "0");
  CHECK(monitored(R"(, "faults": [{"at": "2s", "drop": "Report b2->m1", "for": "3s"}])", "facts.WordChanged") == "2");
}

TEST_CASE("a backend that has booted is heard again at once, though its reports are numbered anew") {
  CHECK(monitored(R"(, "faults": [{"at": "5s", "crash": "b2", "for": "1s"}])", "facts.WordChanged") == "2");
}

TEST_CASE("a node that has fallen silent is unreachable for want of reports") {
  SilentNodes silent;
  const std::string mute = R"(, "faults": [{"at": "2s", "drop": "Report b2->m1"}])";
  CHECK(sim::run(story(steady_load + mute, R"("monitors": 1)"), 1, &silent).as_expected);
  REQUIRE(silent.seen.size() == 1);
  CHECK(silent.seen.front().cause == monitoring::Metric::reports);
}

TEST_CASE("a dead monitor takes nobody out, and whom it took out comes back") {
  CHECK(monitored(R"(, "faults": [{"at": "2s", "crash": "m1"}])", "facts.WordChanged") == "0");
  const std::string dies =
      R"(, "budget": "none", "faults": [{"at": "2s", "drop": "Report b2->m1"}, {"at": "5s", "crash": "m1"}])";
  CHECK(monitored(dies, "facts.WordChanged") == "2");
}

TEST_CASE("a backend without memory starts again and loses what it held; one with a full disk errs") {
  const std::string leaks = R"(, "per_node": {"b1": {"memory": {"leak": 20000}}})";
  CHECK(std::stoi(monitored(leaks, "facts.Restarted")) >= 1);
  const std::string fills = R"(, "per_node": {"b1": {"storage": {"size": 100, "per_request": 10}}})";
  const std::string unmonitored = actual(
      sim::run(story(steady_load + fills + R"(, "expect": {"stats": {"web.ops.fail": 0}})"), 1), "stat web.ops.fail");
  CHECK(std::stoi(unmonitored) > 20);
}

TEST_CASE("each run has a line over time for each backend and metric") {
  const std::string watched = R"("monitors": 1, "monitor": {"interval": "250ms"})";
  const std::string mute = R"(, "faults": [{"at": "5s", "drop": "Report b2->m1"}])";
  const sim::RunResult result = sim::run(story(steady_load + mute, watched), 1);
  const std::vector<sim::SeriesLine> cpu = sim::lines_of(result.measurements.at("cluster.cpu"));
  REQUIRE(cpu.size() == 4);
  for (const sim::SeriesLine& line : cpu) {
    CHECK(line.points.size() == 40);
    CHECK(line.points.front().at == std::chrono::milliseconds(250));
  }
  const std::vector<sim::SeriesLine> states = sim::lines_of(result.measurements.at("cluster.state"));
  REQUIRE(states.size() == 4);
  // Healthy is the first of the words, unreachable the last.
  CHECK(states[0].points.size() == 1);
  CHECK(states[0].points[0].value == 0);
  REQUIRE(states[1].points.size() == 2);
  CHECK(states[1].points[1].value == 3);
}

}  // namespace monitoring_stories_test
