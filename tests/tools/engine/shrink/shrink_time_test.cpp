// Tests minimizing timing-dependent failures: the scenario keeps its timing and little else.
#include <string>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "algorithms/catalog.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/engine/shrink/acceptance.hpp"

namespace orrery::tools::shrink_time_test {
namespace {

using Json = nlohmann::ordered_json;

TEST_CASE("a promotion before fencing needs only a silent primary and no other fault of the swarm test" *
          tier::components()) {
  const Folder folder;
  const std::string small = folder.at("small.json");
  const Ran shrunk = orrery({"shrink", "scenarios/cluster/failover-chaos.json", "--mutant",
                             "failover.promotes_before_fencing", "-o", small, "--jobs", "1", "--json"});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.err);
  const Json report = Json::parse(shrunk.out);
  CHECK(report.at("claim") == "failover.fenced_before_promotion");
  CHECK(report.at("actions").at("after") <= 3);
  const Json file = Json::parse(read_file(small).value());
  CHECK_FALSE(file.contains("steps"));
  CHECK(file.at("faults").size() == 1);
  CHECK(file.at("check") == Json::array({"failover.fenced_before_promotion", "!defaults"}));
  CHECK(file.at("origin").at("scenario") == "scenarios/cluster/failover-chaos.json");
  CHECK(orrery({"run", small}).status == 1);
  CHECK(orrery({"fmt", small, "--check"}).status == 0);
  // The file and the minimizer's output both state what the failure depends on.
  CHECK(report.at("depends") == file.at("origin").value("depends", ""));
  // The failure comes from the bug: the correct code passes.
  Json right = file;
  right.erase("mutants");
  right["expect"] = "pass";
  CHECK(orrery({"run", folder.write("right.json", right.dump())}).status == 0);
}

TEST_CASE("links stay ordered in a scenario that keeps its clock" * tier::nightly()) {
  const Folder folder;
  const std::string small = folder.at("small.json");
  Json chaos = Json::parse(read_file("scenarios/cluster/failover-chaos.json").value());
  chaos.erase("teach");
  chaos["network"]["ordered"] = true;
  const Ran shrunk = orrery({"shrink", folder.write("ordered.json", chaos.dump()), "--mutant",
                             "failover.promotes_before_fencing", "-o", small, "--jobs", "1"});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.err);
  const Json file = Json::parse(read_file(small).value());
  CHECK_FALSE(file.contains("steps"));
  CHECK(file.at("network").at("ordered") == true);
}

TEST_CASE("a rare failure is given time to occur, and then reproduces under most seeds" * tier::nightly()) {
  const Folder folder;
  const std::string small = folder.at("small.json");
  const Ran shrunk = orrery({"shrink", "scenarios/cluster/failover-chaos.json", "--mutant", "failover.lease_wait_short",
                             "--set", "duration=40s", "--seed", "14", "-o", small, "--jobs", "1"});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.err);
  CHECK(Json::parse(read_file(small).value()).at("faults").size() <= 2);
  const Ran others = orrery({"fuzz", small, "--seeds", "1001..1100", "--jobs", "1", "--json"});
  CHECK(Json::parse(others.out).at("results").at(0).at("shown").at("seeds") >= 75);
}

TEST_CASE("random operations of a workload are written out, and then every seed fails") {
  NEEDS(need::no_sanitizer());  // the search has a share of the time, which sanitizers use up
  const Folder folder;
  const std::string small = folder.at("small.json");
  const std::string lucky = folder.write("lucky.json", R"({
    "name": "A put now and then", "duration": "300ms", "system": {"kind": "sharded-kv"}, "disk": {"sync": "20ms"},
    "workload": [{"kind": "kv", "clients": 1, "rate": "10/s", "reads": 0.8}],
    "mutants": ["store.ack_before_durable"], "check": ["!defaults", "store.no_acked_write_lost"]})");
  const auto failing_seeds = [](const std::string& file) {
    int count = 0;
    for (int seed = 101; seed <= 120; ++seed)
      count += orrery({"run", file, "--seed", std::to_string(seed), "--set", "expect=pass"}).status == 1 ? 1 : 0;
    return count;
  };
  CHECK(failing_seeds(lucky) < 15);
  const Ran shrunk = orrery({"shrink", lucky, "--seed", "101", "-o", small, "--jobs", "1"});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.err);
  const Json file = Json::parse(read_file(small).value());
  CHECK(file.at("randomness") == "quiet");
  CHECK_FALSE(file.contains("workload"));
  CHECK(file.at("steps").at(0).at("op").get<std::string>().starts_with("put "));
  CHECK(file.at("steps").dump().find("watch coordinator") != std::string::npos);  // a timer of a node that is no server
  CHECK_FALSE(file.at("origin").contains("depends"));
  CHECK(failing_seeds(small) == 20);
}

TEST_CASE("a failure that needs many steps keeps its clock, lists its operations and gets a shorter run" *
          tier::nightly()) {
  NEEDS(need::no_sanitizer());
  const Folder folder;
  const std::string small = folder.at("small.json");
  const std::string busy = folder.write("busy.json", R"({"name": "A holder is cut off", "duration": "10s",
    "mutants": ["lock.acts_in_jeopardy"], "check": ["!defaults", "lock.belief_exclusion"],
    "system": {"kind": "raft-lock", "nodes": 3, "ttl": "400ms", "renew": "300ms", "grace": "2s"},
    "workload": [{"kind": "locks", "clients": 3, "rate": "100/s"}],
    "faults": [{"every": "1s", "isolate": "1 of clients", "for": "1500ms"}]})");
  const Ran shrunk = orrery({"shrink", busy, "--time", "20s", "-o", small, "--jobs", "1"});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.err);
  const Json file = Json::parse(read_file(small).value());
  CHECK(file.at("randomness") == "quiet");
  CHECK_FALSE(file.contains("workload"));
  CHECK(file.at("faults").at(0).at("op").get<std::string>().starts_with("acquire "));
  CHECK(file.at("origin").at("events").at("after") <= 300);
}

TEST_CASE("a random search finds few steps where removing steps leaves dozens" * tier::nightly()) {
  NEEDS(need::no_sanitizer());
  const Folder folder;
  const std::string small = folder.at("small.json");
  const Ran shrunk = orrery({"shrink", "scenarios/raft/chaos-full.json", "--mutant", "raft.config_not_rolled_back",
                             "-o", small, "--jobs", "1"});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.err);
  CHECK(Json::parse(read_file(small).value()).at("steps").size() <= 12);
  CHECK(orrery({"run", small}).status == 1);
}

TEST_CASE("random changes shorten a run in which several times must change together" * tier::components()) {
  NEEDS(need::no_sanitizer());
  const Folder folder;
  const std::string file = folder.write("long.json", R"({"name": "A second failover", "duration": "1.1s",
    "luck": "quiet", "mutants": ["failover.block_ignored"], "check": ["!defaults", "failover.one_per_block_period"],
    "system": {"kind": "failover", "nodes": 4, "shards": 2, "fencing": "controller", "recovery_block": "3s"},
    "faults": [{"at": "0s", "cut": "primary->monitors", "for": "600ms"}, {"at": "600ms", "replace": "n4"}]})");
  const std::string small = folder.at("small.json");
  const Ran shrunk = orrery({"shrink", file, "-o", small, "--jobs", "1", "--json"});
  REQUIRE_MESSAGE(shrunk.status == 0, shrunk.err);
  const Json report = Json::parse(shrunk.out);
  NEEDS(need::Need{report.at("timed_out") == false, "a machine that simulates 250,000 events per second"});
  CHECK(report.at("events").at("before") > 500);
  CHECK(report.at("events").at("after") <= 300);
  CHECK(orrery({"run", small}).status == 1);
  CHECK(orrery({"run", small, "--set", "mutants=[]", "--expect", "pass"}).status == 0);
}

TEST_CASE("a file's random choices are made again for each seed that is tried") {
  const Json file = Json::parse(
      R"({"name": "Drift", "system": {"kind": "lease-lock"}, "clock": {"drift_ppm": "-500..500"}, "duration": "1s"})");
  const System& system = *scenario::load("small.json", file.dump(), catalog()).front().system;
  const auto drift = [&](std::uint64_t seed) { return plan_with_seed(system, file, seed).nodes.at(0).drift_ppm; };
  CHECK(drift(1) == drift(1));
  CHECK(drift(1) != drift(2));
}

}  // namespace
}  // namespace orrery::tools::shrink_time_test
