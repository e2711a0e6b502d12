// The whole cluster: a request passes through all layers, a swarm of them breaks nothing, and what is said of a command
// to the wrong side falls to its history.
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/cluster/balancing/mutants/mutants.hpp"
#include "algorithms/cluster/system.hpp"
#include "sim/scenario/load.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/swarm.hpp"

namespace cluster_whole_test {

using namespace orrery;

namespace {

const std::string whole_swarm = "scenarios/cluster/chaos.json";

/// What loading says of a cluster with these members of `system`; empty: nothing.
std::string complaint(const std::string& members) {
  const std::string text =
      R"({"orrery": 1, "name": "Cluster", "duration": "1s", "system": {"kind": "cluster", )" + members + "}}";
  try {
    (void)scenario::load_scenarios("cluster.json", text, catalog(), swarm::text_of, {});
    return {};
  } catch (const std::exception& error) {
    return error.what();
  }
}
bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("a cluster with a store in chaos: linearizable, one writer, nothing lost, served again") {
  // One primary dies behind healthy backends, and each layer has swarms of its own for what happens seldom here.
  const int seeds = sanitized ? 4 : 40;
  const scenario::Scenario whole = swarm::load(whole_swarm);
  std::uint64_t judged = 0;
  std::uint64_t failovers = 0;
  for (int seed = 1; seed <= seeds; ++seed) {
    CAPTURE(seed);
    const auto number = static_cast<std::uint64_t>(seed);
    const sim::RunResult result = sim::run(scenario::plan_of(whole, number), number);
    CHECK(result.as_expected);
    for (const sim::ClaimReport& claim : result.claims) {
      judged += claim.info.name == "linearizable" ? claim.checks : 0;
      failovers += claim.info.name == "failover.failover" && claim.holds ? 1U : 0U;
    }
  }
  CHECK(judged > 0);
  NEEDS(need::no_sanitizer());  // the few seeds of a sanitized build are not enough
  CHECK(failovers > 5);
}

TEST_CASE("a swarm of the whole finds who mistakes one copy of a command for all of them") {
  NEEDS(need::no_sanitizer());
  std::vector<MutantSpec> of_commands;
  for (const MutantSpec& mutant : balancing::mutant_specs())
    if (mutant.breaks == "linearizable") of_commands.push_back(mutant);
  CHECK(of_commands.size() == 2);
  (void)swarm::finds(whole_swarm, of_commands);
}

TEST_CASE("a store is asked for whole, and its options are named as the scenario names them") {
  CHECK(complaint(R"("stores": 3, "sentinels": 3)").empty());
  CHECK(has(complaint(R"("stores": 3)"), "expected at least one if there are stores"));
  CHECK(has(complaint(R"("sentinels": 3)"), "there is nothing to monitor"));
  const std::string quorum = complaint(R"("stores": 3, "sentinels": 3, "store": {"quorum": 4})");
  CHECK(has(quorum, "/system/store/quorum"));
  CHECK(has(quorum, "expected at most the number of sentinels, 3"));
  const std::string shards = complaint(R"("stores": 2, "sentinels": 3, "store": {"shards": 3})");
  CHECK(has(shards, "/system/store/shards"));
  CHECK(has(shards, "expected at most the number of stores, 2"));
  CHECK(has(complaint(R"("stores": 2, "sentinels": 3, "store": {"quorom": 3})"), "quorum"));
}

}  // namespace cluster_whole_test
