// The invariants of the group `protocol` find the store's bugs at their cause, without the reference model.
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/store/invariants/steps/step_claims.hpp"
#include "tests/algorithms/store/stories.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/rules.hpp"

namespace orrery::store::steps_test {

TEST_CASE("each invariant about the steps of the store is violated by a mutant") {
  NEEDS(need::no_sanitizer());
  const std::vector<std::pair<std::string, std::string>> rows{
      {"newest_majority_only", "answers_follow_quorums"},
      {"no_read_repair", "answers_follow_quorums"},
      {"answers_of_any_round", "rounds_unique"},
      {"put_begun_anew", "put_executed_once"},
      {"put_to_next_router", "put_executed_once"},
      {"answer_not_kept", "retries_served"},
      {"replicas_asked_once", "retries_served"},
      {"timeout_is_failure", "outcome_is_known"},
      {"order_not_written", "promises_are_durable"},
      {"ack_before_durable", "promises_are_durable"},
      {"stale_router_accepted", "old_epochs_sealed"},
      {"last_write_wins", "versions_grow"},
      {"synced_when_told", "handoff_complete"},
      {"owner_before_data", "handoff_complete"},
      {"restart_suspects_all", "members_follow_heartbeats"},
      {"weight_change_ignored", "members_follow_heartbeats"},
  };
  std::set<std::string> violated;
  for (const auto& row : rows) {
    CHECK_MESSAGE(rules::finds_by_protocol("scenarios/hashing/chaos.json", "store." + row.first, "store." + row.second),
                  row.first);
    violated.insert(row.second);
  }
  CHECK(violated.size() == step_claim_infos().size());
}

TEST_CASE("replacing a disk may move only the keys of that node, whatever the store's own layout says") {
  const auto violation = [](const std::string& mutants) {
    const sim::RunResult result = sim::run(test::story(R"("mutants": [)" + mutants + R"(],
        "workload": [{"id": "kv", "kind": "kv", "clients": 2, "rate": "50/s", "keys": 40}],
        "faults": [{"at": "2s", "replace": "n1"}])"),
                                           1);
    return result.violation ? result.violation->claim : "";
  };
  CHECK(violation("") == "");
  CHECK(violation(R"("store.points_follow_disk")") == "store.only_needed_moves");
}

}  // namespace orrery::store::steps_test
