// Tests the store's reference model: every rule can be violated, the evidence states what was expected, and the correct
// code also conforms in cases that the swarm test does not reach.
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/store/mutants/mutants.hpp"
#include "algorithms/store/reference/reference_judge.hpp"
#include "tests/algorithms/store/stories.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/rules.hpp"

namespace store_reference_test {

using namespace orrery;
using namespace orrery::store;

namespace {

/// Much of what the swarm does, within the first two seconds.
sim::Plan small_chaos(const std::string& mutant, std::uint64_t seed) {
  const std::string faults = R"json("clock": {"offset": "1s..1h"},
      "workload": [{"id": "kv", "kind": "kv", "clients": 4, "rate": "100/s", "keys": 8, "timeout": "300ms",
                    "until": "2s"}],
      "faults": [{"degrade": "all<->all", "latency": "exp(5ms)", "loss": 0.1, "duplicate": 0.1, "for": "2s"},
                 {"duplicate": "all->all", "by": "20ms..200ms", "share": 0.2, "for": "2s"},
                 {"at": "600ms", "drop": "RingUpdate coordinator->router1", "for": "300ms"},
                 {"at": "700ms", "op": "leave n5", "client": "admin"},
                 {"at": "1200ms", "crash": "coordinator", "for": "20ms"},
                 {"at": "1200ms", "drop": "Heartbeat n1->coordinator", "for": "200ms"}])json";
  const std::string seeded = fmt::format(R"("seed": {}, {})", seed, faults);
  return test::story(mutant.empty() ? seeded : fmt::format(R"({}, "mutants": ["{}"])", seeded, mutant),
                     R"("batch": 1, "vnodes": 4)", 5, 2);
}

}  // namespace

TEST_CASE("every rule of the store's reference model is violated by a mutant") {
  NEEDS(need::no_sanitizer());
  CHECK(sim::run(small_chaos("", 1), 1).as_expected);
  rules::all_fall(small_chaos, mutant_specs(), rule_infos(),
                  {{"store.wiped_keeps_identity", "store.starts_from_its_disk"},
                   {"store.ack_before_durable", "store.on_disk_first"},
                   {"store.epoch_not_durable", "store.follows_newest_view"},
                   {"store.answers_of_any_round", "store.answer_fits_question"},
                   {"store.stale_router_accepted", "store.serves_its_epoch"},
                   {"store.forgets_at_once", "store.keeps_its_share"},
                   {"store.pull_not_retried", "store.takes_over"},
                   {"store.streams_everything", "store.hands_off"},
                   {"store.no_read_repair", "store.picks_newest_version"},
                   {"store.owner_before_data", "store.handoff_ends_when_synced"}});
}

TEST_CASE("a node that reports a sync too early is caught at that heartbeat") {
  const sim::RunResult result = sim::run(test::story(R"("mutants": ["store.synced_when_told"], "faults": [
      {"at": "1s", "op": "leave n4", "client": "admin"}, {"at": "1s", "drop": "HandOff", "for": "1s"}])"),
                                         1);
  REQUIRE(result.violation);
  CHECK(result.violation->claim == "store.reports_its_state");
  CAPTURE(result.violation->evidence);
  CHECK(result.violation->evidence.find("sends Heartbeat to coordinator with synced: 2 instead of synced: 1") !=
        std::string::npos);
}

TEST_CASE("the reference model does not blame the node for a disk that lies or is wiped") {
  for (const std::string fault : {R"("disk_lie": "n1", "for": "1s")", R"("disk_wipe": "n1")"}) {
    CAPTURE(fault);
    const sim::RunResult result = sim::run(test::story(R"("budget": "none",
        "workload": [{"id": "kv", "kind": "kv", "clients": 2, "rate": "20/s", "keys": 4}],
        "faults": [{"at": "2500ms", "crash": "n1", "for": "20ms"}, {"at": "2s", )" +
                                                       fault + "}]"),
                                           1);
    CHECK_FALSE((result.violation && rules::is_rule(result.violation->claim, rule_infos())));
  }
}

}  // namespace store_reference_test
