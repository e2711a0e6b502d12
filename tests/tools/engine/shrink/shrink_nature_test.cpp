// The minimizer must not accept a smaller run that violates the same property for a different reason.
#include <string>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "tools/engine/shrink/nature.hpp"

namespace orrery::tools::shrink_nature_test {
namespace {

/// Of the failure of a run of a scenario in Raft.
Nature nature_in(const std::string& members) {
  const std::string text = R"({"name": "Late", "duration": "20s", "calm": "10s",
      "check": ["!defaults", {"claim": "raft.progress", "within": "2s"}], )" +
                           members + "}";
  const sim::Plan plan = scenario::load("late.json", text, catalog()).front();
  NatureObserver observer(plan);
  const sim::RunResult result = sim::run(plan, 1, &observer);
  CHECK_MESSAGE(result.violation, members);
  return observer.nature();
}

TEST_CASE("liveness failures are distinguished by their cause, not by the node") {
  const std::string nobody_leads = R"("system": {"kind": "raft", "election_timeout": "40s..50s", "nodes": )";
  const Nature three = nature_in(nobody_leads + "3}");
  const Nature five = nature_in(nobody_leads + "5}");
  CHECK_FALSE(three.reason.empty());
  CHECK(is_alike("raft.progress", three, five));
  Nature never_committed = three;
  never_committed.reason = "no_commit";
  CHECK_FALSE(is_alike("raft.progress", three, never_committed));
}

TEST_CASE("failures of a binary are distinguished by their whole signature, except those of an assertion") {
  const Nature lost{.signature = {"timer"}, .output = "the final check found a lost order"};
  const Nature doubled{.signature = {"timer"}, .output = "the final check found a doubled order"};
  const Nature lost_at_message{.signature = {"deliver Segment"}, .output = lost.output};
  CHECK(is_alike("programs.runs_on", lost, lost_at_message));
  CHECK_FALSE(is_alike("programs.runs_on", lost, doubled));
  CHECK(is_alike("assert: orders", lost, doubled));
}

TEST_CASE("a violation during a fault differs from a violation without one") {
  Nature in_peace{{"at the end"}, "no_leader", false};
  Nature under_fault = in_peace;
  under_fault.under_fault = true;
  CHECK_FALSE(is_alike("raft.leader_elected", in_peace, under_fault));
  CHECK(is_alike("raft.leader_elected", under_fault, in_peace));
}

TEST_CASE("a node's activity distinguishes failures as it does in campaigns") {
  const Nature by_vote{
      {"candidate -> leader: deliver RequestVoteReply", "deliver AppendEntriesReply at leader"}, {}, false};
  const Nature at_timer{{"timer at candidate"}, {}, false};
  CHECK(is_alike("raft.monotonic_term", by_vote, by_vote));
  CHECK_FALSE(is_alike("raft.monotonic_term", by_vote, at_timer));
}

}  // namespace
}  // namespace orrery::tools::shrink_nature_test
