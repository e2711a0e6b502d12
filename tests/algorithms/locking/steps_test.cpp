// The invariants of the group `protocol` find bugs at their cause, without the reference models.
#include <set>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/locking/invariants/steps/step_claims.hpp"
#include "tests/algorithms/locking/stories.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/rules.hpp"

namespace orrery::locking::steps_test {

TEST_CASE("each invariant about the steps of a lock is violated by a mutant") {
  NEEDS(need::no_sanitizer());
  struct Row {
    std::string swarm, mutant, invariant;
  };
  std::set<std::string> violated;
  for (const Row& row : std::vector<Row>{{"lease-lock", "takes_any_answer", "confirmed_by_quorum"},
                                         {"lease-lock", "lease_from_the_reply", "confirmed_by_quorum"},
                                         {"redlock", "redlock_counts_answers", "confirmed_by_quorum"},
                                         {"raft-lock", "session_from_the_reply", "confirmed_by_quorum"},
                                         {"lease-lock", "renews_what_is_lost", "used_while_held"},
                                         {"lease-lock", "writes_unchecked", "used_while_held"},
                                         {"lease-lock", "rounds_start_anew", "requests_distinct"},
                                         {"lease-lock", "answers_before_disk", "acknowledged_is_kept"},
                                         {"lease-failover", "skips_changes", "acknowledged_is_kept"},
                                         {"lease-failover", "follows_old_primary", "acknowledged_is_kept"},
                                         {"lease-lock", "answers_one_sync", "stored_is_answered"},
                                         {"redlock", "redlock_no_expiry", "lease_kept"},
                                         {"lease-lock", "fences_own_token", "fenced_only_if_stale"}}) {
    const std::string path = "scenarios/locking/" + row.swarm + "-chaos.json";
    CHECK_MESSAGE(rules::finds_by_protocol(path, "lock." + row.mutant, "lock." + row.invariant), row.mutant);
    violated.insert("lock." + row.invariant);
  }
  CHECK(violated.size() == step_claim_infos().size());
}

TEST_CASE("the group `protocol` gives way to a mutant that is listed for a later harm, unless `check` names it") {
  const auto end_with = [](const std::string& check) {
    const std::string text = R"({"name": "story", "duration": "3s", "system": {"kind": "lease-lock", "lease": "1s"},
        "mutants": ["lock.never_doubts"], "check": [)" +
                             check + R"(], "workload": [)" +
                             test::ops("c1", R"({"op": "acquire L"}, {"op": "hold L 2s"})") + "]}";
    return test::end_of(scenario::load("story.json", text, catalog()).front());
  };
  CHECK(end_with(R"("lock")") == "pass");
  CHECK(end_with(R"("protocol")") == "lock.confirmed_by_quorum");
}

TEST_CASE("the time limit of a lock begins when a client first waits, however long nothing has happened") {
  for (const std::string kind : {"lease-lock", "redlock"})
    CHECK(test::end_of(test::story(
              kind, R"("workload": [)" + test::ops("c1", R"({"at": "25s", "op": "acquire L"})") + "]")) == "pass");
}

}  // namespace orrery::locking::steps_test
