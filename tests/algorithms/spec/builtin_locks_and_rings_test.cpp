// The built-in locks and placements, checked by the specifications alone: their swarms raise no false alarm, and their
// mutants violate the rules.
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/spec/lock_checker.hpp"
#include "algorithms/spec/ring_checker.hpp"
#include "tests/algorithms/spec/builtin_records.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::spec::builtin::builtin_locks_and_rings_test {

namespace {

/// Leaves out the rules that the plan's algorithm does not promise, and returns the balance that it does promise.
std::optional<Ratio> keep_promised_rules(sim::Plan& plan) {
  const auto options = read_options<placement::Options>(placement::option_specs(), plan.system_setup.options);
  const hashing::AlgorithmInfo& info = hashing::algorithm_called(name_of(options.algorithm));
  const bool is_bounded = options.bounded_load > Ratio{};
  const auto keep_if = [&](bool is_promised, const char* rule) {
    if (!is_promised) plan.claims.push_back({rule, true, std::nullopt});
  };
  keep_if(!is_bounded && info.order_independent, "ring.agree");
  keep_if(!is_bounded && info.monotone && info.monotone_by_weight, "ring.monotone");
  return is_bounded ? std::optional(options.bounded_load) : std::nullopt;
}

/// The violated property and its evidence; empty if the run passes.
std::string violation_through_records(const scenario::Scenario& swarm, std::uint64_t seed) {
  sim::Plan plan = scenario::plan_of(swarm, seed);
  if (plan.system->name != "placement")
    return violation_of(plan, seed, ThroughRecords(LockAdapter(plan.system->name != "redlock"), make_lock_checker()));
  const RingAdapter adapter(keep_promised_rules(plan));
  return violation_of(plan, seed, ThroughRecords(adapter, make_ring_checker()));
}

void check_no_false_alarms(std::uint64_t seeds) {
  for (const std::string name : {"locking/lease-lock-chaos", "locking/lease-failover-chaos", "locking/redlock-chaos",
                                 "locking/raft-lock-chaos", "locking/session-lock-chaos", "hashing/chaos-placement"}) {
    const scenario::Scenario swarm = swarm::load("scenarios/" + name + ".json");
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
      CAPTURE(name);
      CAPTURE(seed);
      CHECK(violation_through_records(swarm, seed) == "");
    }
  }
}

}  // namespace

TEST_CASE("built-in locks and rings satisfy the specifications") { check_no_false_alarms(5); }
TEST_CASE("built-in locks and rings satisfy the specifications in 2000 seeds" * tier::nightly()) {
  NEEDS(need::no_sanitizer());
  check_no_false_alarms(2'000);
}

TEST_CASE("mutants of built-in locks and rings violate the specifications") {
  NEEDS(need::no_sanitizer());
  struct Case {
    std::string swarm;
    std::string mutant;
    std::string rule;
  };
  const std::vector<Case> cases{
      {"locking/redlock-chaos", "lock.redlock_lease_from_the_reply", "lock.belief_exclusion"},
      {"locking/lease-lock-chaos", "lock.lease_from_the_reply", "lock.belief_within_grant"},
      {"locking/lease-lock-chaos", "lock.no_delayed_restart", "lock.server_exclusion"},
      {"locking/raft-lock-chaos", "lock.one_permit_too_many", "lock.server_exclusion"},
      {"locking/lease-lock-chaos", "lock.token_starts_anew", "lock.tokens_grow"},
      {"locking/lease-lock-chaos", "lock.fence_not_checked", "lock.resource_never_goes_back"},
      {"locking/lease-lock-chaos", "lock.no_expiry", "lock.progress"},
      {"hashing/chaos-placement", "hashing.points_left_behind", "ring.owners_are_members"},
      {"hashing/chaos-placement", "hashing.newcomers_alike", "ring.agree"},
      {"hashing/chaos-placement", "hashing.modulo_instead_of_ring", "ring.monotone"},
      {"hashing/chaos-placement", "hashing.cap_from_old_count", "ring.balanced"},
  };
  for (const Case& each : cases) {
    const std::string name = fmt::format("records of {} violate {}", each.mutant, each.rule);
    const scenario::Scenario swarm = swarm::load("scenarios/" + each.swarm + ".json", {each.mutant});
    const auto violates = [&](std::uint64_t seed) {
      return violation_through_records(swarm, seed).starts_with(each.rule + ":");
    };
    CHECK_MESSAGE(pins::find_seed(name, 600, violates), name);
  }
}

}  // namespace orrery::spec::builtin::builtin_locks_and_rings_test
