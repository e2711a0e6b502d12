// The swarms of locks: a correct service comes through, every claim is judged, everything that must be seen is seen,
// every mutant falls by the claim that it says it breaks, and the claims that fall so are these.
#include <algorithm>
#include <cstdint>
#include <set>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/locking/reference/rules.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/rules.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace locking_chaos_test {

using namespace orrery;

namespace {

std::string swarm_of(const std::string& name) { return "scenarios/locking/" + name + "-chaos.json"; }

std::set<std::string> finds_mutants(const std::string& kind) {
  const auto all = catalog();
  const System& system = **std::find_if(all.begin(), all.end(), [&](const System* each) { return each->name == kind; });
  auto mutants = rules::of_harm(system.mutants, locking::rule_infos());
  // A swarm's run ends too soon after lock.progress holds; generated_test.cpp covers this property.
  std::erase_if(mutants, [](const MutantSpec& each) { return each.breaks == "lock.free_lock_acquired"; });
  return swarm::finds(swarm_of(kind), mutants);
}

}  // namespace

TEST_CASE("chaos of lease locks breaks nothing, judges everything and reaches what it must") {
  swarm::comes_through(swarm_of("lease-lock"), "raft.");
}
TEST_CASE("chaos of replicas that are all waited for breaks nothing") {
  swarm::comes_through(swarm_of("lease-failover"), "raft.");
}
TEST_CASE("chaos of Redlock breaks nothing, judges everything and reaches what it must") {
  swarm::comes_through(swarm_of("redlock"), "raft.");
}

TEST_CASE("chaos of the lock service breaks nothing, judges everything and reaches what it must" * tier::slow()) {
  swarm::comes_through(swarm_of("raft-lock"), "raft.");
}
TEST_CASE("chaos of locks made of keys breaks nothing" * tier::slow()) {
  swarm::comes_through(swarm_of("session-lock"), "raft.");
}
TEST_CASE("a waiter whose session has lapsed begins another, though the service still answers the old one") {
  constexpr std::uint64_t seed = 1'020'146;
  CHECK(sim::run(scenario::plan_of(swarm::load_at_full_length(swarm_of("session-lock")), seed), seed).as_expected);
}
TEST_CASE("a client that runs late is not accused of waiting in vain") {
  swarm::comes_through_late(swarm_of("session-lock"), {200'015});
}
TEST_CASE("on wall clocks that jump, a campaign soon finds Redlock broken" * tier::nightly()) {
  NEEDS(need::no_sanitizer());
  const scenario::Scenario loaded = swarm::load_at_full_length(swarm_of("redlock-wall-clocks"), "wall");
  std::uint64_t broken = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const sim::RunResult result = sim::run(scenario::plan_of(loaded, seed), seed);
    if (!result.violation) continue;
    CHECK(result.violation->claim == "lock.belief_exclusion");
    ++broken;
  }
  CHECK(broken >= 20);
}

TEST_CASE("chaos finds every mutant of lease locks, and every claim that can fall falls") {
  NEEDS(need::no_sanitizer());
  CHECK(finds_mutants("lease-lock") ==
        std::set<std::string>{"lock.belief_exclusion", "lock.bounded_messages", "lock.fenced_only_if_stale",
                              "lock.holder_keeps_lock", "lock.never_resurrected", "lock.not_given_up_early",
                              "lock.progress", "lock.release_frees_own", "lock.requests_distinct",
                              "lock.resource_never_goes_back", "lock.server_exclusion", "lock.stored_is_answered",
                              "lock.tokens_grow", "lock.unlocks_all"});
}
TEST_CASE("chaos finds every mutant of Redlock, and every claim that can fall falls") {
  NEEDS(need::no_sanitizer());
  CHECK(finds_mutants("redlock") == std::set<std::string>{"lock.belief_exclusion", "lock.bounded_messages",
                                                          "lock.never_resurrected", "lock.not_given_up_early",
                                                          "lock.progress", "lock.release_frees_own",
                                                          "lock.unlocks_all"});
}
TEST_CASE("chaos finds every mutant of the lock service") {
  NEEDS(need::no_sanitizer());
  CHECK(finds_mutants("raft-lock") ==
        std::set<std::string>{"lock.belief_exclusion",   "lock.bounded_messages", "lock.fifo",
                              "lock.holder_keeps_lock",  "lock.lock_delay",       "lock.no_deadlock",
                              "lock.no_forgotten_place", "lock.no_herd",          "lock.no_lost_wakeup",
                              "lock.only_the_living",    "lock.permits",          "lock.reentrancy",
                              "lock.release_frees_own",  "lock.released",         "lock.resource_never_goes_back",
                              "lock.session_ends",       "lock.session_kept",     "lock.taken_in_turn",
                              "lock.tokens_grow",        "lock.told_again",       "lock.waits_alive"});
}
TEST_CASE("chaos finds every mutant of recipes") {
  NEEDS(need::no_sanitizer());
  CHECK(finds_mutants("session-lock") ==
        std::set<std::string>{"lock.barrier", "lock.belief_exclusion", "lock.holder_keeps_lock", "lock.lock_delay",
                              "lock.no_forgotten_place", "lock.no_herd", "lock.no_orphan", "lock.only_the_living",
                              "lock.release_frees_own", "lock.released", "lock.resource_never_goes_back",
                              "lock.server_exclusion", "lock.session_ends", "lock.session_kept", "lock.taken_in_turn",
                              "lock.tokens_grow", "lock.told_again", "lock.waits_alive"});
}

}  // namespace locking_chaos_test
