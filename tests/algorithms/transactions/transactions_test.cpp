// Each isolation level provides its guarantee and no more. Each mutant violates its property with the anomaly it is
// named for.
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "algorithms/transactions/system.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "tests/support/pins.hpp"

namespace orrery::transactions::transactions_test {
namespace {

/// Taken from the first seed that violates the property; empty if none does.
std::string evidence_of(const std::string& isolation, const std::string& mutant, const std::string& claim,
                        std::string_view anomaly = "") {
  const std::string text = fmt::format(
      R"json({{"name": "load", "duration": "2s", "calm": "500ms", "network": {{"latency": "1ms..8ms"}},
      "system": {{"kind": "transactions", "nodes": 3, "isolation": "{}", "raft": {{"client_timeout": "150ms"}}}},
      "workload": [{{"id": "load", "kind": "transactions", "clients": 4, "think": "5ms", "keys": 3}}],
      "faults": [{{"every": "400ms", "drop": "Reply *->c1", "for": "200ms"}}],
      "mutants": [{}], "check": ["!defaults", "{}"]}})json",
      isolation, mutant.empty() ? "" : '"' + mutant + '"', claim);
  const System* const own = &system();
  const sim::Plan plan = scenario::load("load.json", text, std::span(&own, 1)).front();
  std::string evidence;
  const auto shows_anomaly = [&](std::uint64_t seed) {
    const sim::RunResult result = sim::run(plan, seed);
    REQUIRE(result.failure.empty());
    evidence = result.violation ? result.violation->evidence : "";
    return result.violation && evidence.starts_with(anomaly);
  };
  const std::string name = fmt::format("transactions {} {} {}", mutant.empty() ? isolation : mutant, claim, anomaly);
  return pins::find_seed(name, anomaly.empty() ? 3 : 200, shows_anomaly) ? evidence : "";
}

TEST_CASE("each isolation level provides its own guarantee but not the next stronger one") {
  CHECK(evidence_of("serializable", "", "transactions.strict_serializable") == "");
  CHECK(evidence_of("snapshot", "", "transactions.snapshot_isolation") == "");
  CHECK(evidence_of("snapshot", "", "transactions.serializable", "G2-item") != "");
  CHECK(evidence_of("read-committed", "", "transactions.read_committed") == "");
  CHECK(evidence_of("read-committed", "", "transactions.snapshot_isolation", "G-single-item") != "");
}

TEST_CASE("each mutant violates its property with the expected anomaly") {
  const std::vector<std::string> anomalies{"G0",       "duplicate-elements", "incompatible-order", "G1a",
                                           "internal", "G-single-item",      "lost-update",        "",
                                           "G2-item",  "G-single-item-"};
  REQUIRE(anomalies.size() == system().mutants.size());
  for (std::size_t i = 0; i < anomalies.size(); ++i) {
    const MutantSpec& mutant = system().mutants[i];
    CHECK_MESSAGE(evidence_of("serializable", mutant.name, mutant.breaks, anomalies[i]) != "", mutant.name);
  }
  for (const char* anomaly : {"G1b", "G1c"})
    CHECK(evidence_of("serializable", "transactions.writes_in_place", "transactions.read_committed", anomaly) != "");
}

TEST_CASE("a transaction is printed in textbook notation") {
  const auto parsed = [](std::vector<std::string_view> words) { return system().operations.front().parse(words); };
  CHECK(parsed({"r(x)", "w(y)"}) == parsed({"r(x),w(y)"}));
  CHECK(parsed({"r(x)", "w(y)"}) != parsed({"r(x),r(y)"}));
  CHECK_THROWS_WITH_AS(parsed({"read", "x"}), "expected r(KEY) or w(KEY), got `read`", OperationError);
  CHECK_THROWS_AS(parsed({}), OperationError);
  CHECK_THROWS_AS(parsed(std::vector<std::string_view>(9, "r(x)")), OperationError);
}

}  // namespace
}  // namespace orrery::transactions::transactions_test
