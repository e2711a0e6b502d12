// Runs the lock systems in generated configurations, and in those that once gave a wrong result.
#include "tests/support/generated.hpp"

#include <array>
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/conformance/evidence.hpp"
#include "algorithms/locking/system.hpp"
#include "tests/algorithms/locking/stories.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/support/swarm.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::locking::generated_test {
namespace {

std::array<const System*, 4> systems() {
  return {&lease_system(), &redlock_system(), &lock_system(), &session_system()};
}

sim::RunResult run_input(const std::string& name, const scenario::LoadOptions& options = {}, std::uint64_t seed = 1) {
  const std::string path = "tests/data/locking/" + name + ".json";
  const auto loaded =
      scenario::load_scenarios(path, swarm::text_of(path).value_or(""), catalog(), swarm::text_of, options);
  return sim::run(scenario::plan_of(loaded.at(0), seed), seed);
}

scenario::LoadOptions with(const std::string& path, const std::string& value) {
  scenario::LoadOptions options;
  options.set = {{path, value}};
  return options;
}

TEST_CASE("locks pass in generated configurations" * tier::slow()) {
  for (const System* system : systems()) {
    CAPTURE(system->name);
    CHECK(generated::failures(*system, sanitized ? 3 : 30) == "");
  }
}

TEST_CASE("each option of locks has an effect, unless the loader warns" * tier::nightly()) {
  for (const System* system : systems()) {
    CAPTURE(system->name);
    CHECK(generated::options_without_effect(*system, 400) == "");
    CHECK(generated::wrong_warnings(*system, 30) == "");
  }
}

TEST_CASE("generated scenarios find lost and unobtainable locks without the reference model") {
  CHECK(pins::find_seed("generated:lease-lock lock.renewal_postponed", 200, [](std::uint64_t seed) {
    return generated::violation(lease_system(), "lock.renewal_postponed", seed) == "lock.holder_keeps_lock";
  }));
  CHECK(pins::find_seed("generated:lease-lock lock.grants_look_expired", 200, [](std::uint64_t seed) {
    return generated::violation(lease_system(), "lock.grants_look_expired", seed) == "lock.free_lock_acquired";
  }));
}

TEST_CASE("a client keeps one lock while it acquires, renews or waits for another") {
  for (const std::string name : {"second-lock", "renewals-redirected", "keepalive-redirected"})
    CHECK_MESSAGE(run_input(name).as_expected, name);
  CHECK(run_input("keepalive-dead-follower", {}, 5).as_expected);
  CHECK(run_input("second-lock", with("system.kind", "redlock")).as_expected);
}

TEST_CASE("clients that always give up on a free lock violate liveness") {
  CHECK(test::end_of(run_input("nobody-gets-the-lock")) == "lock.free_lock_acquired");
  CHECK(run_input("nobody-gets-the-lock", with("system.per_node_timeout", "100ms")).as_expected);
}

TEST_CASE("a free lock must be acquired while a tolerated number of servers is down") {
  CHECK(run_input("dead-primary-slow-timeout").as_expected);
  CHECK(run_input("dead-minority-slow-timeout").as_expected);
}

TEST_CASE("the deadlines of locks allow for long leases and late messages") {
  for (const std::string name : {"consul-preset", "lease-30s", "session-60s", "late-copies"})
    CHECK_MESSAGE(run_input(name).as_expected, name);
  for (const std::uint64_t seed : {626U, 1828U}) CHECK(run_input("lease-swarm-choice", {}, seed).as_expected);
}

TEST_CASE("a client can have its own session timeout") {
  const sim::RunResult own = run_input("per-node");
  CHECK(own.as_expected);
  CHECK(own.digest != run_input("per-node", with("per_node", "null")).digest);
}

TEST_CASE("evidence abbreviates binary strings, but not UTF-8") {
  for (const char* text : {"", "L0", "caf\xC3\xA9"}) CHECK_FALSE(conformance::is_binary(text));
  for (const char* bytes : {"a\x01", "\xA9", "\xC3", "\xC3z", "\xFF"}) CHECK(conformance::is_binary(bytes));
}

}  // namespace
}  // namespace orrery::locking::generated_test
