// Tests followers that are far behind: retransmissions do not multiply, and the properties allow time to catch up.
#include <chrono>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "algorithms/raft/system.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "tests/algorithms/raft/cluster.hpp"
#include "tests/support/swarm.hpp"

namespace raft_catching_up_test {

using namespace orrery;
using namespace orrery::raft;
using namespace orrery::raft::test;

TEST_CASE("reordered messages do not cause repeated retransmissions") {
  const System* const system = &raft::system();
  const std::string text = R"json({
    "name": "overtaking", "duration": "6s", "calm": "4s",
    "system": {"kind": "raft", "nodes": 3, "max_entries_per_append": 2},
    "network": {"latency": "1ms..20ms"},
    "workload": [{"id": "kv", "kind": "kv", "clients": 40, "rate": "1500/s", "until": "2s"}],
    "faults": [{"at": "500ms", "isolate": "n3", "for": "1500ms"}],
    "check": ["raft"]})json";
  const sim::Plan plan = scenario::load("overtaking.json", text, std::span(&system, 1)).front();
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    CAPTURE(seed);
    const sim::RunResult result = sim::run(plan, seed);
    CHECK(result.as_expected);
    CHECK(result.events < 60'000);
  }
}

TEST_CASE("a follower must catch up and stay caught up, however large its backlog") {
  const auto run = [](std::string_view options, std::string_view faults, std::string_view load_until = "25s") {
    const System* const system = &raft::system();
    const std::string text = fmt::format(R"({{"name": "behind", "duration": "25s",
      "system": {{"kind": "raft", "nodes": 3, "pre_vote": true, {}}}, "faults": [{}],
      "workload": [{{"id": "kv", "kind": "kv", "clients": 8, "rate": "100/s", "mix": {{"put": 1}}, "keys": 100,
                     "until": "{}"}}]}})",
                                         options, faults, load_until);
    const sim::RunResult result = sim::run(scenario::load("behind.json", text, std::span(&system, 1)).front(), 1);
    for (const Doubt& doubt : result.remarks.doubts)  // a load that ends cannot show that clients are served again
      CHECK((load_until != "25s" && doubt.reason.contains("served again (raft.progress)")));
    return result.violation ? result.violation->claim : "";
  };
  const std::string restart = R"({"at": "2s", "crash": "1 of follower", "for": "2s"})";
  const std::string slow_snapshots = restart + R"(, {"delay": "InstallSnapshot", "by": "400ms", "permanent": true})";
  SUBCASE("snapshot after snapshot, each within the deadline") {
    CHECK(run(R"("snapshot_every": 20, "keep_entries": 10, "snapshot_chunk": 1024, "max_entries_in_flight": 10)",
              slow_snapshots) == "raft.logs_converge");
  }
  SUBCASE("one snapshot that takes longer than the deadline") {
    CHECK(run(R"("snapshot_every": 100, "keep_entries": 10, "snapshot_chunk": 128)", slow_snapshots, "4s") == "");
  }
  SUBCASE("a steady lag") {
    CHECK(run(R"("snapshot_every": 0)", R"({"at": "2s", "delay": "all->n3", "by": "100ms", "permanent": true})") == "");
  }
}

TEST_CASE("a follower that needs ever larger snapshots does not pass") {
  const sim::Plan plan = swarm::load("tests/data/scenarios/raft/snapshot-loop.json").plan;
  const sim::RunResult result = sim::run(plan, plan.seed);
  REQUIRE(result.violation);
  CHECK(result.violation->claim == "raft.logs_converge");
}

TEST_CASE("no commit is required in a new term before a quorum has caught up") {
  Cluster cluster({3, 0, {}, {{"max_entries_per_append", std::int64_t{1}}}, {}},
                  {{0, journal_of(1, {1, 1, 1, 1, 1, 1})}});
  cluster.stand(0);
  cluster.settle(votes());
  REQUIRE(cluster.server(0).role == Role::leader);
  CHECK_FALSE(cluster.holds(Claim::progress));  // nobody has got anything yet

  while (cluster.server(1).log.last_index() < LogIndex{1} || cluster.server(2).log.last_index() < LogIndex{1})
    REQUIRE(cluster.deliver([](const Flight&) { return true; }) > 0);
  CHECK(cluster.server(0).commit_index == LogIndex{});
  CHECK(cluster.holds(Claim::progress));

  // All servers have the new term's entry, but the leader does not know yet. From now on a commit is required.
  cluster.settle([](const Flight& flight) {
    const auto* reply = flight.message.as<AppendEntriesReply>();
    return reply == nullptr || reply->match_index < LogIndex{7};
  });
  CHECK(cluster.server(1).log.last_index() == LogIndex{7});
  CHECK_FALSE(cluster.holds(Claim::progress));
  cluster.settle();
  CHECK(cluster.server(0).commit_index == LogIndex{7});
  CHECK(cluster.holds(Claim::progress));
  CHECK(cluster.broken() == "");
}

}  // namespace raft_catching_up_test
