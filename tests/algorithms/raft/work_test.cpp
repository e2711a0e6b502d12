// Tests the bounds on Raft's work without the reference model: a flood ends its run early, and names its message.
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "tests/support/swarm.hpp"

namespace orrery::raft::work_test {
namespace {

sim::RunResult run_under_load(const std::vector<std::string>& mutants, std::string_view faults = "") {
  const std::string text = fmt::format(R"({{"name": "load", "duration": "2s",
    "system": {{"kind": "raft", "nodes": 3}}, "network": {{"latency": "1ms..5ms"}}, "faults": [{}],
    "workload": [{{"kind": "kv", "clients": 16, "rate": "1000/s", "from": "500ms"}}], "check": ["raft", "!reference"]}})",
                                       faults);
  scenario::LoadOptions options;
  options.mutants = mutants;
  return sim::run(
      scenario::plan_of(scenario::load_scenarios("load.json", text, catalog(), swarm::text_of, options).at(0), 1), 1);
}

TEST_CASE("a flood ends its run early and names the message") {
  const sim::RunResult correct = run_under_load({});
  CHECK(correct.outcome == sim::RunOutcome::pass);
  for (const auto& [mutant, property] : {std::pair{"raft.resend_storm", "raft.resends_for_a_reason"},
                                         std::pair{"raft.heartbeat_storm", "raft.message_budget"}}) {
    CAPTURE(property);
    const sim::RunResult flood = run_under_load({mutant});
    REQUIRE(flood.violation.has_value());
    CHECK(flood.violation->claim == property);
    CHECK(flood.violation->evidence.starts_with("AppendEntries floods the network"));
    CHECK(flood.events < correct.events);
  }
}

TEST_CASE("fast clocks and a network that duplicates messages stay within the budget") {
  for (const std::string_view fault :
       {R"({"clock_drift": "all", "ppm": 900000})", R"({"duplicate": "all->all", "probability": 0.9})",
        R"({"every": "100ms", "times": 8, "clock_jump": "1 of all", "by": "1s", "clock": "monotonic"})"}) {
    CAPTURE(fault);
    CHECK(run_under_load({}, fault).outcome == sim::RunOutcome::pass);
  }
}

TEST_CASE("a wiped follower's match index is reported although the next election would repair it") {
  constexpr std::string_view faults =
      R"({"at": "1s", "replace": "1 of follower"}, {"at": "1.2s", "crash": "leader", "for": "50ms"})";
  const sim::RunResult result = run_under_load({"raft.match_index_survives_wipe"}, faults);
  REQUIRE(result.violation.has_value());
  CHECK(result.violation->claim == "raft.match_index_acknowledged");
}

}  // namespace
}  // namespace orrery::raft::work_test
