// Options of leases that can't be: each is refused where it stands, in words that say what would fit.
#include "algorithms/locking/protocol/lease/options.hpp"

#include <chrono>
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/locking/protocol/service/lock_options.hpp"
#include "sim/scenario/error.hpp"
#include "tests/algorithms/locking/stories.hpp"

namespace locking_options_test {

using namespace orrery;
using namespace orrery::locking::test;
using namespace std::chrono_literals;

namespace {

/// What is wrong with a scenario of such a system: the first error, its place before it. Empty: nothing.
std::string wrong_with(const std::string& kind, const std::string& system) {
  try {
    static_cast<void>(story(kind, "", system, ""));
  } catch (const scenario::BadScenario& bad) {
    const scenario::ScenarioError& error = bad.errors().front();
    return error.path + ": " + error.message;
  }
  return {};
}

}  // namespace

TEST_CASE("leases: what fits is taken") {
  CHECK(wrong_with("lease-lock", R"("nodes": 3, "lease": "1s", "renew": "999ms", "acks": 2, "drift_factor": 0.5)")
            .empty());
  CHECK(wrong_with("redlock", R"("nodes": 5, "quorum": 5, "retry_delay": "0s", "retry_jitter": "1us")").empty());
}

TEST_CASE("leases: what can't be is refused, and the message says what would fit") {
  CHECK(wrong_with("lease-lock", R"("lease": "0s")") == "/system/lease: expected more than 0");
  CHECK(wrong_with("redlock", R"("lease": "0s")") == "/system/lease: expected more than 0");
  CHECK(wrong_with("lease-lock", R"("lease": "1s", "renew": "1s")") ==
        "/system/renew: expected less than the lease, which would otherwise expire before it is extended");
  CHECK(wrong_with("redlock", R"("quorum": 6)") == "/system/quorum: expected at most the number of servers, 5");
  CHECK(wrong_with("redlock", R"("drift_factor": 1.5)") ==
        "/system/drift_factor: expected at most 1, which is 100% of the lease");
  CHECK(wrong_with("lease-lock", R"("lease": "1s", "drift_factor": 0.5, "drift_margin": "500ms")") ==
        "/system/drift_margin: expected less than the lease minus the allowance for drift_factor: no client could hold "
        "a lock");
  CHECK(wrong_with("redlock", R"("drift_factor": 1)") ==
        "/system/drift_factor: expected less than 1: nothing would be left of the lease");
  CHECK(wrong_with("lease-lock", R"("nodes": 3, "acks": 3)") ==
        "/system/acks: expected at most the number of replicas, 2");
  CHECK(wrong_with("lease-lock", R"("acks": 1)") == "/system/acks: expected at most the number of replicas, 0");
  CHECK(wrong_with("redlock", R"("per_node_timeout": "0s")") == "/system/per_node_timeout: expected more than 0");
  CHECK(wrong_with("lease-lock", R"("retry_delay": "0s", "retry_jitter": "0s")") ==
        "/system/retry_delay: expected more than 0, here or in `retry_jitter`: otherwise a client would retry forever "
        "without "
        "waiting");
  CHECK(wrong_with("lease-lock", R"("nodes": 2, "heartbeat": "0s")") == "/system/heartbeat: expected more than 0");
  CHECK(wrong_with("lease-lock", R"("nodes": 2, "heartbeat": "500ms", "failover_after": "500ms")") ==
        "/system/failover_after: expected more than the heartbeat: replicas would take over from a live primary");
}

TEST_CASE("leases: an option of the other recipe is not known") {
  CHECK(!wrong_with("redlock", R"("fencing": true)").empty());
  CHECK(!wrong_with("lease-lock", R"("quorum": 1)").empty());
}

TEST_CASE("redlock: a preset takes node-redlock's own values, and what is given besides is kept") {
  const auto specs = locking::redlock_option_specs();
  const auto plain = read_options<locking::LeaseOptions>(specs, {});
  CHECK(plain.drift_margin == 0ms);
  CHECK(plain.expiry_clock == locking::ExpiryClock::monotonic);
  const auto preset = read_options<locking::LeaseOptions>(
      specs, {{"preset", std::string("node-redlock-5")}, {"retry_count", std::int64_t{3}}});
  CHECK(preset.drift_factor == Ratio{10'000'000});
  CHECK(preset.drift_margin == 2ms);
  CHECK(preset.retry_delay == 100ms);
  CHECK(preset.retry_jitter == 200ms);
  CHECK(preset.retry_count == 3);
  CHECK(preset.expiry_clock == locking::ExpiryClock::wall);
  CHECK_FALSE(preset.delayed_restart);
  CHECK(preset.keep_partial);
  CHECK_FALSE(plain.keep_partial);
  CHECK(wrong_with("redlock", R"("preset": "node-redlock-5")").empty());
}

TEST_CASE("sessions: a preset takes Consul's own values") {
  const auto specs = locking::lock_option_specs(locking::LockService::keys);
  CHECK(read_options<locking::LockOptions>(specs, {}).lock_delay == 0s);
  const auto consul = read_options<locking::LockOptions>(specs, {{"preset", std::string("consul-1")}});
  CHECK(consul.recipe == locking::RecipeKind::ownership);
  CHECK(consul.lock_delay == 15s);
  CHECK(consul.ttl == 30s);
  CHECK(consul.renew == 7500ms);
  CHECK(locking::LockConfig{consul, nullptr, nullptr, {}, no_node}.believed() == 15s);
  CHECK(wrong_with("session-lock", R"("preset": "consul-1")").empty());
}

}  // namespace locking_options_test
