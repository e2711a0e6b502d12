// The built-in Raft, checked by the specification alone: its swarms raise no false alarm.
#include <algorithm>
#include <set>
#include <span>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/raft/invariants/judge.hpp"
#include "tests/algorithms/spec/builtin_raft_records.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::spec::builtin::builtin_raft_test {
namespace {

void check_raft_without_alarms(std::uint64_t seeds) {
  for (const std::string name : {"chaos", "chaos-full"}) {
    const scenario::Scenario swarm = swarm::load("scenarios/raft/" + name + ".json");
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
      CAPTURE(name);
      CAPTURE(seed);
      CHECK(raft_violation(swarm, seed) == "");
    }
  }
}

}  // namespace

TEST_CASE("the built-in Raft satisfies the specification") { check_raft_without_alarms(5); }
TEST_CASE("a lost disk or a halted server is no fault of the algorithm") {
  for (const std::uint64_t seed : {9U, 11U, 40U, 735U, 773U})
    CHECK(raft_violation(swarm::load("scenarios/raft/chaos-full.json"), seed) == "");
  CHECK(raft_violation(swarm::load("scenarios/raft/chaos.json"), 947) == "");
}
TEST_CASE("the built-in Raft satisfies the specification in 2,000 seeds" * tier::nightly()) {
  NEEDS(need::no_sanitizer());
  check_raft_without_alarms(1'000);
}

TEST_CASE("a rule has one meaning for the built-in Raft and for records") {
  const std::span<const ClaimInfo> builtin = raft::claims_and_rules();
  std::set<std::string_view> only_for_records;
  for (const ClaimInfo& rule : raft_specification().properties()) {
    const auto same = std::ranges::find(builtin, rule.name, &ClaimInfo::name);
    if (same == builtin.end())
      only_for_records.insert(rule.name);
    else
      CHECK_MESSAGE((same->kind == rule.kind && same->about == rule.about && same->title == rule.title), rule.name);
  }
  CHECK(only_for_records == std::set<std::string_view>{"raft.catches_up", "raft.match_index_replicated"});
}

}  // namespace orrery::spec::builtin::builtin_raft_test
