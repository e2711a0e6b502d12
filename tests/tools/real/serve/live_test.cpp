// Runs scenarios outside the simulator. No test depends on machine speed: each waits for its condition and then stops.
#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools::live_test {
namespace {

using nlohmann::json;

json live_scenario(std::string_view more) {
  json scenario = json::parse(R"({"name": "For real", "duration": "2m", "budget": "none",
    "system": {"kind": "raft", "nodes": 3, "snapshot_every": 10, "keep_entries": 2},
    "workload": [{"id": "kv", "kind": "kv", "clients": 3, "think": "5ms", "keys": 3}],
    "check": ["raft", "linearizable"]})");
  scenario.merge_patch(json::parse(more));
  return scenario;
}

struct LiveRun {
  int status = 0;
  json report;
};
LiveRun run_for_real(const json& scenario, std::vector<std::string> more = {}) {
  more.insert(more.begin(), {"live", "-", "--json", "--seeds", "2"});
  const Ran ran = orrery(std::move(more), scenario.dump());
  REQUIRE_MESSAGE((ran.status < 2 || ran.status == 4), ran.err);
  const json report = json::parse(ran.out);
  // In real time, a fault may happen to meet nothing, which leaves a correct run undecided.
  CHECK((ran.status == 4) == (report["real"]["verdict"] == "undecided"));
  return {ran.status, report};
}

TEST_CASE("a real leader is killed and recovers from its files, and the run is checked, traced and drawn") {
  const Folder folder;
  const LiveRun run = run_for_real(live_scenario(R"({
    "faults": [{"id": "kill", "when": "kv.ops.ok >= 20", "crash": "leader", "as": "old", "until": "kv.ops.ok >= 60"}],
    "stop": "fault kill ended and old.applied_index > 70"})"),
                                   {"--trace", folder.at("t.jsonl"), "--history", folder.at("h.jsonl"), "--diagram",
                                    folder.at("d.svg"), "--data", folder.at("data")});
  CHECK_MESSAGE(run.report["real"]["as_expected"] == true, run.report.dump());
  CHECK(run.report["kills"] == 1);
  CHECK(run.report["events_followed"] > 300);
  CHECK(run.report["real"]["stats"]["facts.SnapshotInstalled"] >= 1);
  CHECK(run.report["figures"][0]["name"] == "kv.ops.ok");
  CHECK(run.report["figures"][0]["real"] >= 60);
  CHECK(run.report["figures"][0]["simulated"] >= 60);
  CHECK(folder.has("data/n1/checkpoint"));
  CHECK(orrery({"check", folder.at("h.jsonl")}).status == 0);
  CHECK(orrery({"draw", folder.at("t.jsonl"), "--view", "timeline", "-o", folder.at("t.svg")}).status == 0);
  CHECK(read_file(folder.at("t.svg")).value().find("real time") != std::string::npos);
  CHECK(read_file(folder.at("d.svg")).value().find("simulated") != std::string::npos);
}

TEST_CASE("a scenario's pauses, partitions, disk faults and clock faults reach the real nodes" * tier::slow()) {
  const LiveRun run = run_for_real(live_scenario(R"({"faults": [
    {"id": "pause", "when": "kv.ops.ok >= 5", "pause": "leader", "as": "a", "until": "count(leader & !a) == 1"},
    {"id": "cut", "when": "fault pause ended and count(leader) == 1", "isolate": "leader", "until": "count(leader) == 2"},
    {"id": "jump", "when": "fault cut ended", "clock_jump": "n1", "by": "1h", "clock": "both"},
    {"id": "wipe", "when": "fault cut ended", "replace": "n3"},
    {"id": "full", "when": "fact LearnerPromoted", "disk_full": "n2", "for": "2s"},
    {"id": "back", "when": "fault full ended", "restart": "n2"}],
    "stop": "fault back started and count(follower) == 2 and n2.applied_index == leader.applied_index"})"));
  CHECK_MESSAGE(run.report["real"]["as_expected"] == true, run.report.dump());
  CHECK(run.report["pauses"] == 1);
  CHECK(run.report["real"]["stats"]["facts.DiskFoundEmpty"] == 1);
  CHECK(run.report["real"]["stats"]["messages.lost.partition"] > 0);
}

TEST_CASE("a slow disk delays real nodes, and a stalled one completes nothing") {
  const LiveRun run = run_for_real(live_scenario(R"({"system": {"nodes": 1}, "disk": {"sync": "30ms"},
    "faults": [{"id": "stall", "when": "kv.ops.ok >= 5", "disk_stall": "n1", "for": "600ms"}],
    "stop": "kv.ops.ok >= 20", "expect": {"stats": {"kv.latency.min": ">= 30ms", "kv.latency.max": ">= 500ms"}}})"));
  CHECK_MESSAGE(run.report["real"]["as_expected"] == true, run.report.dump());
}

TEST_CASE("a bug violates the same property in real servers as in the simulator") {
  const json scenario = live_scenario(R"({"disk": {"sync": "50ms"}, "mutants": ["raft.ack_before_durable"]})");
  const LiveRun run = run_for_real(scenario);
  CHECK(run.status == 1);
  const json simulated = json::parse(orrery({"run", "-", "--json"}, scenario.dump()).out)["results"][0];
  CHECK(run.report["real"]["violations"][0]["claim"] == simulated["violations"][0]["claim"]);
}

TEST_CASE("any system runs outside the simulator" * tier::slow()) {
  for (const char* kind : {"echo", "lease-lock", "raft-lock", "transactions", "swim", "sharded-kv", "failover"}) {
    CAPTURE(kind);
    const json scenario{{"name", "any"}, {"duration", "400ms"}, {"system", {{"kind", kind}}}, {"expect", "any"}};
    const LiveRun run = run_for_real(scenario);
    CHECK(run.report["real"]["outcome"] != "crash");
    CHECK(run.report["events_followed"] >= run.report["processes"]);
  }
}

TEST_CASE("features unavailable outside the simulator are rejected before anything starts") {
  const auto refusal = [](std::string_view more) {
    const Ran ran = orrery({"live", "-"}, live_scenario(more).dump());
    CHECK(ran.status == 2);
    return ran.err;
  };
  CHECK(refusal(R"({"steps": [{"run": "1s"}]})").find("it has \"steps\"") != std::string::npos);
  CHECK(refusal(R"({"faults": [{"id": "lie", "disk_lie": "n1", "for": "1s"}]})").find("--set faults.lie=null") !=
        std::string::npos);
  CHECK(refusal(R"({"faults": [{"id": "power", "at": "1s", "crash": "n1", "lose": "torn"}]})")
            .contains("--set faults.power.lose=unsynced"));
  const Folder taken;
  taken.write("n1/mine", "text");
  CHECK(orrery({"live", "-", "--data", taken.str()}, live_scenario("{}").dump()).status == 2);
  CHECK(taken.has("n1/mine"));
}

}  // namespace
}  // namespace orrery::tools::live_test
