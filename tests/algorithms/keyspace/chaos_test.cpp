// Runs the swarm test of the store's commands: the right code passes, and each seeded bug is found.
#include <doctest/doctest.h>

#include "algorithms/keyspace/protocol/script.hpp"
#include "algorithms/keyspace/system.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::keyspace::chaos_test {
namespace {

constexpr const char* commands_swarm = "scenarios/keyspace/commands-chaos.json";

TEST_CASE("the keyspace agrees with its model under faults and skewed clocks" * tier::slow()) {
  swarm::comes_through(commands_swarm, "raft.");
}

TEST_CASE("each seeded bug of the keyspace violates its invariant, and each invariant has one") {
  CHECK(swarm::finds(commands_swarm, system().mutants, 500) ==
        std::set<std::string>{"keyspace.local_reads", "keyspace.replicas_agree", "keyspace.replies"});
}

}  // namespace
}  // namespace orrery::keyspace::chaos_test
