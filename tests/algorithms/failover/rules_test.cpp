// Conformance rules of failover: each is violated by a mutant, and none by clock or disk faults that the checks cannot
// track. The quality-of-service properties catch bugs that lose no data.
#include "algorithms/failover/reference/rules.hpp"

#include <set>
#include <string>
#include <utility>

#include <doctest/doctest.h>

#include "algorithms/failover/mutants/mutants.hpp"
#include "tests/algorithms/failover/stories.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/rules.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace failover_rules_test {

using namespace orrery;

TEST_CASE("every rule has a mutant that breaks it" * tier::slow()) {
  NEEDS(need::no_sanitizer());
  rules::all_fall(rules::of_swarm("scenarios/cluster/failover-chaos.json"), failover::mutant_specs(),
                  failover::rule_infos(),
                  {{"failover.lease_ignored", "failover.serves_with_authority"},
                   {"failover.acknowledges_unshipped", "failover.answers_when_settled"},
                   {"failover.failback_unready", "failover.hands_over_all"},
                   {"failover.votes_twice", "failover.votes_by_promise"},
                   {"failover.lease_renewed_until_applied", "failover.lease_by_promise"},
                   {"failover.suspects_for_dead", "failover.vacancy_told"},
                   {"failover.epoch_reused", "failover.stands_with_cause"},
                   {"failover.stands_once", "failover.stands_when_due"},
                   {"failover.lease_wait_short", "failover.fences_first"},
                   {"failover.stale_route_kept", "failover.primary_announced"}});
}

TEST_CASE("no rule is violated by a clock that jumps or runs fast, or by a disk that lies or is wiped") {
  std::set<std::string> names;
  for (const ClaimInfo& rule : failover::rule_infos()) names.emplace(rule.name);
  for (const std::string fault :
       {R"("clock_jump": "1 of [servers, monitors]", "by": "700ms", "clock": "monotonic")",
        R"("clock_drift": "1 of [servers, monitors]", "ppm": "-400000..400000", "for": "400ms")",
        R"("disk_lie": "1 of [servers, monitors]", "for": "400ms")", R"("disk_wipe": "1 of [servers, monitors]")"}) {
    CAPTURE(fault);
    const sim::RunResult result = failover::test::story(
        "", R"("faults": [{"every": "1s", "crash": "primary", "for": "300ms"}, {"every": "500ms", )" + fault + "}]");
    CHECK((!result.violation || names.count(result.violation->claim) == 0));
  }
}

TEST_CASE("the store of a cluster is checked by the same rules and has all of its mutants") {
  const MutantSpec last = failover::mutant_specs().at(static_cast<std::size_t>(failover::Mutant::voter_impatient));
  CHECK(rules::falls(rules::of_swarm("scenarios/cluster/chaos.json"), last.name, last.breaks));
}

TEST_CASE("poor service without faults is detected, whether a bug or a setting causes it") {
  NEEDS(need::no_sanitizer());
  const auto falls = [](const std::string& variant, const std::string& path, const std::string& value,
                        const std::string& claim) {
    const std::string file = "scenarios/cluster/failover-service.json";
    scenario::LoadOptions options;
    options.variant = variant;
    options.set = {{path, value}, {"check+", R"(["!reference"])"}};
    const auto loaded = scenario::load_scenarios(file, *swarm::text_of(file), catalog(), swarm::text_of, options).at(0);
    return rules::falls([&](const std::string&, std::uint64_t seed) { return scenario::plan_of(loaded, seed); },
                        path + "=" + value, claim);
  };
  CHECK(falls("calm", "mutants", R"(["failover.one_round_shipped"])", "seldom_asked_again"));
  CHECK(falls("crash", "mutants", R"(["failover.stale_route_kept"])", "all_answered"));
  CHECK(falls("crash", "mutants", R"(["failover.voter_impatient"])", "replaced_once"));
  CHECK(falls("calm", "system.lease", "101ms", "nobody_replaced"));
  CHECK(falls("lossy", "system.client_retry", "2s", "prompt"));
}

}  // namespace failover_rules_test
