// The names of statistics: everything that a run measures is declared, and what was never seen counts as 0.
#include <algorithm>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "sim/measure/statistic_names.hpp"
#include "sim/run/run.hpp"
#include "tests/sim/scenario/files.hpp"

namespace orrery::scenario::statistics_test {

TEST_CASE("every number of a run has a name that is declared, and a test of one that was not seen is a test of 0") {
  const sim::Plan plan = load("x.json", R"({"name": "x", "duration": "8s", "calm": "3s", "system": {"kind": "raft"},
"network": {"loss": 0.05, "corrupt": 0.01},
"workload": [{"id": "load", "kind": "kv", "rate": "40/s"}],
"faults": [{"every": "1s", "crash": "leader", "for": "300ms"}, {"at": "2s", "partition": "halves", "for": "1s"}],
"expect": {"stats": {"facts.TornTailCut": 0, "messages.lost.erring": "< 1", "load.latency.max_ns": "> 1ms"}}})",
                              catalog())
                             .front();
  const sim::RunResult result = sim::run(plan, 1);
  CHECK(result.statistics.size() > 10);
  CHECK(result.statistics.count("facts.TornTailCut") == 0);
  const std::vector<sim::StatisticSpec> known =
      sim::known_statistics(*plan.system, std::vector<sim::MeasuredWorkload>{{"load"}});
  for (const auto& statistic : result.statistics) {
    CAPTURE(statistic.first);
    CHECK(sim::find_statistic(known, statistic.first) != nullptr);
  }
  for (const sim::ExpectationReport& report : result.expectations) {
    CAPTURE(report.what);
    CAPTURE(report.actual);
    CHECK(report.ok);
  }
  CHECK(sim::counts_from_zero("facts.X"));
  CHECK_FALSE(sim::counts_from_zero("load.latency.mean_ns"));
}

TEST_CASE("what is due while a client is busy waits, and is counted: overload shows") {
  const auto plan = [](const std::string& rate) {
    return load("x.json",
                R"({"name": "x", "duration": "4s", "system": {"kind": "raft"}, "network": {"latency": "2ms"},
"workload": [{"id": "kv", "kind": "kv", "clients": 2, "from": "1s", "until": "3s", "rate": ")" +
                    rate + R"("}],
"check": ["!defaults", {"id": "behind", "sometimes": "kv.ops.waiting > 100"}],
"expect": {"stats": {"kv.latency.max": "< 200ms", "kv.response.max": ")" +
                    (rate == "20/s" ? "< 200ms" : "> 1s") + R"("}}})",
                catalog())
        .front();
  };
  const sim::RunResult easy = sim::run(plan("20/s"), 1);
  CHECK(easy.expectations.at(1).ok);
  CHECK(easy.expectations.at(2).ok);
  CHECK_FALSE(easy.statistics.contains("kv.ops.waiting"));
  const sim::Plan overload = plan("2000/s");  // claims that it wrote keep their names in it
  const sim::RunResult hard = sim::run(overload, 1);
  CHECK(hard.expectations.at(1).ok);
  CHECK(hard.expectations.at(2).ok);
  // All that was due in two seconds has begun or waits.
  CHECK(hard.statistics.at("kv.ops.waiting") + hard.statistics.at("kv.ops.invoked") ==
        doctest::Approx(4000).epsilon(0.001));
  CHECK(std::any_of(hard.claims.begin(), hard.claims.end(),
                    [](const sim::ClaimReport& each) { return each.info.name == "behind" && each.holds; }));
}

namespace {

/// A client that says something every 10 ms from 5 ms on; each takes 3 ms, but for the one that meets the pause.
sim::RunResult talk(const std::string& more) {
  const System* const echo = &echo::system();
  return sim::run(load("x.json",
                       R"({"name": "x", "duration": "100ms", "luck": "quiet", "system": {"kind": "echo"},
"network": {"latency": "1ms"}, "disk": {"sync": "1ms"},
"workload": [{"id": "w", "kind": "words", "think": "10ms", "from": "5ms"}],
"faults": [{"id": "stop", "when": "w.ops.ok == 2", "pause": "n1", "for": "20ms"}], )" +
                           more + "}",
                       std::span(&echo, 1))
                      .front(),
                  1);
}

/// The right one of the options.
std::string answer(const std::string& at, const std::string& expression, const std::string& options) {
  const sim::RunResult result = talk(R"("ask": [{"question": "?", "at": ")" + at + R"(", "answer": ")" + expression +
                                     R"(", "options": [)" + options + "]}]");
  const sim::QuestionReport& report = result.questions.at(0);
  return report.right.size() == 1 ? report.options[report.right[0]] : "none";
}

bool reached(const std::string& condition) {
  return talk(R"("check": ["!defaults", {"id": "it", "sometimes": ")" + condition + R"("}], "expect": "any")")
      .claims.back()
      .holds;
}

std::string trouble_with(const std::string& condition) {
  const std::string text = trouble_of(R"({"name": "x", "duration": "1s", "system": {"kind": "echo"},
"workload": [{"id": "w", "kind": "words", "rate": "1/s"}, {"id": "hand", "ops": [{"op": "say x"}]}],
"stop": ")" + condition + "\"}");
  const std::size_t path = text.find("/stop: ");
  return path == std::string::npos ? text : text.substr(path + 7);
}

}  // namespace

TEST_CASE("a statistic in a condition is what has been counted up to this event") {
  CHECK(answer("7999us", "w.ops.ok", "0, 1, 2") == "0");
  CHECK(answer("8ms", "w.ops.ok", "0, 1, 2") == "1");
  CHECK(answer("8ms", "messages.sent", "0, 2, 4") == "2");
  CHECK(answer("8ms", "messages.lost.partition", "0, 2, 4") == "0");
  CHECK(reached("w.ops.ok == 3 and fault stop ended"));  // the fault began at the second answer
  CHECK_FALSE(reached("w.ops.ok == 2 and not fault stop started and w.ops.invoked > 2"));
  CHECK(reached("w.latency.max_ns == 3ms"));
  CHECK(reached("w.latency.max_ns > 10ms and w.latency.mean_ns < 10ms"));
  CHECK_FALSE(reached("w.ops.unknown > 0"));
}

TEST_CASE("a latency of nothing is no number, and a condition on it is false") {
  CHECK_FALSE(reached("w.ops.ok == 0 and w.latency.max_ns >= 0ms"));
  CHECK(answer("1ms", "w.latency.max_ns", "0, \"nobody\"") == "nobody");
}

TEST_CASE("a statistic that there is not, or of another kind, is an error in its place") {
  CHECK(trouble_with("w.ops.ok > 5") == "loaded");
  CHECK(trouble_with("messages.lost.dropped > 5 or w.latency.mean_ns > 5ms") == "loaded");
  CHECK(trouble_with("w.ops.okay > 5") ==
        "unknown statistic \"w.ops.okay\"; did you mean \"w.ops.ok\"?\n    w.ops.okay > 5\n    ^");
  CHECK(trouble_with("w.goodputt > 5").starts_with("unknown statistic \"w.goodputt\""));
  CHECK(trouble_with("facts.Sold > 5").starts_with("unknown statistic \"facts.Sold\""));
  CHECK(trouble_with("w.latency.mean_ns > 5").find("can never be 5") != std::string::npos);
  CHECK(trouble_with("hand.ops.ok > 5").starts_with("no node, zone, group or role is named \"hand\""));
}

}  // namespace orrery::scenario::statistics_test
