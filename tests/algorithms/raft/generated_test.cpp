// Generated configurations of Raft, of the systems built on it and of echo, and settings that once gave a wrong result.
#include "tests/support/generated.hpp"

#include <array>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/echo/echo.hpp"
#include "algorithms/keyspace/system.hpp"
#include "algorithms/raft/system.hpp"
#include "algorithms/transactions/system.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::raft::generated_test {
namespace {

std::array<const System*, 4> systems() {
  return {&system(), &keyspace::system(), &transactions::system(), &echo::system()};
}

sim::Plan input(const std::string& name) { return swarm::load("tests/data/scenarios/raft/" + name + ".json").plan; }

TEST_CASE("generated configurations pass" * tier::components()) {
  for (const System* each : systems()) CHECK_MESSAGE(generated::failures(*each, 30) == "", each->name);
}

TEST_CASE("options have an effect exactly where they are declared to" * tier::nightly()) {
  for (const System* each : systems()) {
    CAPTURE(each->name);
    // Without operators, a server joins only after losing its disk, which no generated fault causes.
    const std::string unreached =
        each == &transactions::system() ? "raft.catch_up_rounds in system\nraft.catch_up_rounds in servers\n" : "";
    CHECK(generated::options_without_effect(*each, 900) == unreached);
    CHECK(generated::wrong_warnings(*each, 60) == "");
  }
}

TEST_CASE("generated configurations find the liveness mutants") {
  for (const MutantSpec& mutant : system().mutants) {
    if (mutant.name != "raft.catch_up_never_ends" && mutant.name != "raft.candidate_waits_forever" &&
        mutant.name != "raft.commit_loop_breaks")
      continue;
    const auto finds = [&](std::uint64_t seed) {
      return generated::violation(system(), mutant.name, seed) == mutant.breaks;
    };
    CHECK_MESSAGE(pins::find_seed("generated " + mutant.name, 3000, finds), mutant.name);
  }
}

TEST_CASE("unusual settings pass") {
  for (const std::string name : {"election-10s", "dead-learner", "mixed-check-quorum", "removed-server-has-no-quorum"})
    CHECK_MESSAGE(sim::run(input(name), 1).as_expected, name);
}

TEST_CASE("the keyspace checks Raft's invariants by default" * tier::components()) {
  CHECK(swarm::violates(input("keyspace-stale-read"), 1, "raft.answers_are_fresh"));
}

}  // namespace
}  // namespace orrery::raft::generated_test
