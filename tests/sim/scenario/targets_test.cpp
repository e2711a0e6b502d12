// How a fault finds its node: by the event that triggered it, or by the node's fields.
#include <chrono>
#include <set>
#include <string>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "tests/support/swarm.hpp"

namespace orrery::scenario::targets_test {
namespace {

using namespace std::chrono_literals;

/// Three Raft servers, of which n2 becomes the leader.
Scenario raft_with(const std::string& patch) {
  nlohmann::json file = nlohmann::json::parse(R"({
    "name": "targets", "duration": "2s", "check": ["!defaults", "raft.election_safety"],
    "system": {"kind": "raft", "nodes": 3, "election_timeout": "900ms..950ms"},
    "per_node": {"n2": {"election_timeout": "150ms..200ms"}},
    "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "20/s"}]})");
  file.merge_patch(nlohmann::json::parse(patch));
  return load_scenarios("targets.json", file.dump(), catalog(), swarm::text_of, {}).at(0);
}

bool is_as_expected(const std::string& patch) { return sim::run(raft_with(patch).plan, 1).as_expected; }

}  // namespace

TEST_CASE("`trigger` is the node whose event made the condition true, also after a delay") {
  CHECK(is_as_expected(R"({"faults": [{"when": "fact BecameLeader", "after": "1s", "pause": "trigger", "as": "hit"},
                                      {"when": "delivered AppendEntries *->n3", "slow": "trigger", "factor": 2,
                                       "as": "other"}],
                           "expect": {"state": {"hit": "n2", "other": "n3"}}})"));
}

TEST_CASE("`trigger` needs a condition, unless the scenario gives that name to something else") {
  CHECK_THROWS_WITH(raft_with(R"({"faults": [{"at": "1s", "pause": "trigger"}]})"),
                    doctest::Contains("can only select the target of a fault"));
  CHECK(is_as_expected(R"({"faults": [{"at": "10ms", "slow": "n1", "factor": 2, "as": "trigger"},
                                      {"when": "fact BecameLeader", "pause": "trigger", "as": "hit"}],
                           "expect": {"state": {"hit": "n1"}}})"));
}

TEST_CASE("the seed chooses from when a fault is armed") {
  std::set<Duration> times;
  for (const char* const seed : {"1", "2", "3"}) {
    const std::string fault = R"({"from": "1s..1500ms", "when": "fact Committed", "pause": "trigger"})";
    times.insert(raft_with(R"({"faults": [)" + fault + R"(], "seed": )" + seed + "}").plan.faults.at(0).from);
  }
  CHECK(times.size() == 3);
  CHECK(*times.begin() >= 1s);
  CHECK(*times.rbegin() <= 1500ms);
}

TEST_CASE("a selector tests fields, and a fault waits until a node passes") {
  CHECK(is_as_expected(R"json({"faults": [{"pause": "servers[role==leader,commit_index>=5]", "as": "hit"}],
                               "expect": {"state": {"hit": "n2", "n2.commit_index": "5..6",
                                                    "count(servers & !hit[term==1])": 2}}})json"));
  CHECK_THROWS_WITH(raft_with(R"({"faults": [{"pause": "servers[trem>1]"}]})"), doctest::Contains("no field"));
}

}  // namespace orrery::scenario::targets_test
