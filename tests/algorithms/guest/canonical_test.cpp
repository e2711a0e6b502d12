// Tests Canonical's C Raft as a hosted library, if it is installed: determinism, forking a world, and the Raft rules
// that its versions violate, found by swarm tests with no knowledge of those bugs.
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/guest/library_words.hpp"
#include "algorithms/guest/memory.hpp"
#include "algorithms/guest/system.hpp"
#include "sim/world/world.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/swarm.hpp"

namespace orrery::guest::canonical_test {
namespace {

const std::string swarm_file = "scenarios/guests/canonical-raft.json";

/// What is known of one release series says nothing about others.
need::Need libraft(std::string_view series = {}) {
  return need::library("libraft-dev", hosted_version("canonical-raft"), series);
}

sim::Plan without_faults() {
  sim::Plan plan = swarm::load(swarm_file).plan;
  plan.faults.clear();
  plan.network.loss = 0;  // a lost message breaks its connection
  return plan;
}

}  // namespace

TEST_CASE("without faults every Raft property passes and clients are served") {
  NEEDS(libraft());
  const sim::RunResult result = sim::run(without_faults(), 1);
  CHECK(result.outcome == sim::RunOutcome::pass);
  CHECK(result.statistics.at("kv.ops.ok") > 200);
  CHECK(result.statistics.at("facts.BecameLeader") == 1);
}

TEST_CASE("operators add, remove and promote servers, and snapshots take the place of the log") {
  NEEDS(libraft());
  const std::string text = R"({"name": "Operators", "duration": "30s", "calm": "5s",
"system": {"kind": "canonical-raft", "nodes": 4, "members": ["n1", "n2", "n3"], "snapshot_every": 20, "keep_entries": 5,
           "election_timeout": "1s..2s", "heartbeat": "100ms", "client_timeout": "5s"},
"workload": [{"kind": "kv", "rate": "5/s"}],
"faults": [{"at": "5s", "id": "add", "op": "add_server n4"}, {"at": "10s", "id": "leave", "op": "remove_server n2"},
           {"at": "15s", "id": "learn", "op": "add_learner n2"}],
"check": ["!linearizable", "!raft.config_safety", "!raft.never_commit_previous_terms"],
"expect": {"ops": {"add": "ok", "leave": "ok", "learn": "ok"}, "stats": {"facts.SnapshotTaken": "> 4"}}})";
  const sim::Plan plan = scenario::load_scenarios("operators.json", text, catalog()).front().plan;
  const sim::RunResult result = sim::run(plan, 1);
  for (const sim::ExpectationReport& each : result.expectations) {
    CAPTURE(each.what);
    CAPTURE(each.actual);
    CHECK(each.ok);
  }
}

TEST_CASE("the swarm scenario passes with its default seed, as it declares") {
  NEEDS(libraft());
  const sim::Plan plan = swarm::load(swarm_file).plan;
  CHECK(sim::run(plan, plan.seed).as_expected);
}

TEST_CASE("a run of the library is deterministic") {
  NEEDS(libraft());
  const scenario::Scenario swarm = swarm::load(swarm_file);
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    const sim::Plan plan = scenario::plan_of(swarm, seed);
    const sim::RunResult first = sim::run(plan, seed);
    const sim::RunResult again = sim::run(plan, seed);
    CHECK(first.events == again.events);
    CHECK(first.digest == again.digest);
  }
}

TEST_CASE("a run of the library does not depend on uninitialized memory") {
  NEEDS(libraft());
  const scenario::Scenario swarm = swarm::load(swarm_file);
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    const sim::Plan plan = scenario::plan_of(swarm, seed);
    const sim::RunResult usual = sim::run(plan, seed);
    const int filling = std::exchange(Memory::filling, 0x11);
    const sim::RunResult other = sim::run(plan, seed);
    Memory::filling = filling;
    CHECK(usual.digest == other.digest);
  }
}

TEST_CASE("a leader that commits entries of earlier terms by counting is found within ten seeds") {
  NEEDS(libraft("0.15"));
  const scenario::Scenario swarm = swarm::load(swarm_file);
  std::set<std::string> fell;
  for (std::uint64_t seed = 1; seed <= 10; ++seed)
    if (const auto result = sim::run(scenario::plan_of(swarm, seed), seed); result.violation)
      fell.insert(result.violation->claim);
  CHECK(fell.count("raft.never_commit_previous_terms") == 1);
}

TEST_CASE("the bundled seeds reproduce each rule violation of version 0.15") {
  NEEDS(libraft("0.15"));
  const std::vector<std::pair<std::string, std::string>> broken{
      {"old-terms", "raft.never_commit_previous_terms"},   {"leftovers", "raft.committed_is_durable"},
      {"different-commands", "raft.state_machine_safety"}, {"lost-writes", "linearizable"},
      {"unheard-term", "raft.higher_term_adopted"},        {"old-refusal", "raft.next_above_match"},
      {"unsaved", "raft.persisted_before_promise"},        {"members", "raft.config_safety"},
  };
  for (const auto& each : broken) {
    const std::string& variant = each.first;
    CAPTURE(variant);
    const sim::Plan plan = swarm::load("scenarios/guests/canonical-raft-rules.json", {}, variant).plan;
    const sim::RunResult result = sim::run(plan, plan.seed);
    REQUIRE(result.violation);
    CHECK(result.violation->claim == each.second);
  }
}

TEST_CASE("servers that apply different commands are found within a thousand seeds") {
  NEEDS(libraft("0.15"));
  NEEDS(need::no_sanitizer());
  const scenario::Scenario swarm = swarm::load("scenarios/guests/canonical-raft-rules.json", {}, "different-commands");
  std::uint64_t seed = 1;
  while (seed < 1'000 && !sim::run(scenario::plan_of(swarm, seed), seed).violation) ++seed;
  CHECK(seed < 1'000);
}

TEST_CASE("a reply that is ready after its server became a candidate names no leader") {
  NEEDS(libraft("0.15"));
  scenario::LoadOptions stalls;
  stalls.set = {{"check", R"(["raft.election_safety"])"}};
  stalls.faults = {R"json({"id": "stalls", "every": "exp(3s)", "disk_stall": "1 of servers", "for": "500ms..4s"})json"};
  const scenario::Scenario swarm =
      scenario::load_scenarios(swarm_file, *swarm::text_of(swarm_file), catalog(), swarm::text_of, stalls).at(0);
  std::string words;
  const bool is_found = pins::find_seed("canonical-raft crashes with stalled disks", 40, [&](std::uint64_t seed) {
    const sim::RunResult result = sim::run(scenario::plan_of(swarm, seed), seed);
    words = result.failure;
    return result.outcome == sim::RunOutcome::crash;
  });
  REQUIRE(is_found);
  CHECK(words.starts_with("ENSURE(names_a_receiver) failed in send"));
}

TEST_CASE(
    "a change of members inside a batch is noted under another entry, and a server goes back to members of long ago") {
  NEEDS(libraft("0.22"));
  const sim::Plan plan = swarm::load("scenarios/guests/canonical-raft-members.json", {}, "old-members").plan;
  const sim::RunResult result = sim::run(plan, plan.seed);
  REQUIRE(result.violation);
  CHECK(result.violation->claim == "raft.configuration_of_log");
}

TEST_CASE("the seed for the membership bug of version 0.22 does not run into another bug of version 0.15") {
  NEEDS(libraft("0.15"));
  const sim::Plan plan = swarm::load("scenarios/guests/canonical-raft-members.json", {}, "old-members").plan;
  CHECK(sim::run(plan, plan.seed).outcome == sim::RunOutcome::pass);
}

TEST_CASE("the only voter leads in a term that had a leader") {
  NEEDS(libraft());
  const sim::Plan plan = swarm::load("scenarios/guests/canonical-raft-members.json", {}, "only-voter").plan;
  const sim::RunResult result = sim::run(plan, plan.seed);
  REQUIRE(result.violation);
  CHECK(result.violation->claim == "raft.election_safety");
}

TEST_CASE("a report names the library function that was running") {
  CHECK(words_for_maintainers("raft", "n1, timer election").empty());
  NEEDS(libraft());
  const std::string words = words_for_maintainers("canonical-raft", "n3, AppendEntriesReply from n2");
  CHECK(words.find("libraft " + std::string(hosted_version("canonical-raft"))) != std::string::npos);
  CHECK(words.find("The failure occurred at n3, in the receive callback") != std::string::npos);
  CHECK(words.find("APPEND_ENTRIES_RESULT") != std::string::npos);
}

TEST_CASE("a follower with a slow disk commits only what is on that disk") {
  NEEDS(libraft());
  const std::string text = R"({"name": "Slow disk", "duration": "8s", "calm": "1s",
"system": {"kind": "canonical-raft", "nodes": 3, "election_timeout": "1s..2s", "heartbeat": "100ms"},
"per_node": {"n3": {"disk": {"sync": "700ms"}}},
"workload": [{"kind": "kv", "rate": "5/s"}],
"check": ["!defaults", {"id": "beyond_its_disk", "never": "n3.commit_index > n3.durable_index"},
          {"id": "is_behind", "sometimes": "n3.last_index > n3.durable_index"}],
"expect": {"sometimes": ["is_behind"]}})";
  const sim::Plan plan = scenario::load_scenarios("slow.json", text, catalog()).front().plan;
  CHECK(sim::run(plan, 1).as_expected);
}

}  // namespace orrery::guest::canonical_test
