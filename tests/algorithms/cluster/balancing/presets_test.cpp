// The presets, and the options that they need. tests/system/presets.py compares them with the real products.
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "tests/algorithms/cluster/balancing/stories.hpp"

namespace balancing_presets_test {

using namespace orrery;

namespace {

/// Whether the run passes, with these statistics, when b1 crashes just after a health check.
bool crash_gives(const std::string& statistics, const std::string& options, std::uint32_t backends = 4) {
  const std::string more = fmt::format(
      R"("duration": "40s", "faults": [{{"at": "4.1s", "crash": "b1", "for": "30s"}}], "expect": {{"stats": {{{}}}}},)"
      R"( "workload": [{{"id": "load", "kind": "requests", "clients": 4, "rate": "20/s", "timeout": "5s"}}])",
      statistics);
  return sim::run(balancing::test::story(more, options, backends), 1).as_expected;
}

/// Whether 20 s of load with these faults pass with these statistics. `more` has further members of the scenario.
bool load_gives(const std::string& statistics, const std::string& options, const std::string& more,
                std::uint32_t backends = 3) {
  const std::string all = fmt::format(
      R"("duration": "20s", "budget": "none", "expect": {{"stats": {{{}}}}}, {},)"
      R"( "workload": [{{"id": "load", "kind": "requests", "clients": 4, "rate": "20/s", "timeout": "5s"}}])",
      statistics, more);
  return sim::run(balancing::test::story(all, options, backends), 1).as_expected;
}

std::string kill_of(const std::string& nodes, const std::string& downtime) {
  return fmt::format(R"("faults": [{{"at": "4.1s", "crash": "{}", "lose": "nothing", "for": "{}"}}])", nodes, downtime);
}

constexpr const char* nginx = R"("preset": "nginx-1")";
constexpr const char* haproxy = R"("preset": "haproxy-2")";
constexpr const char* none_fail = R"("load.ops.fail": 0, "load.ops.unknown": 0)";

}  // namespace

TEST_CASE("nginx hides a dead backend if its timeout is shorter than the clients'") {
  CHECK(crash_gives(none_fail, R"("preset": "nginx-1", "balancer": {"timeout": "1s"})"));
  CHECK(crash_gives(R"("load.ops.unknown": "> 100")", R"("preset": "nginx-1")"));
}

TEST_CASE("one retry on another backend is enough, even if failures are not counted") {
  const std::string options = R"("preset": "nginx-1", "balancer": {"timeout": "1s", "max_fails": 0}, "retry": )";
  CHECK(crash_gives(none_fail, options + R"({"attempts": 1})", 2));
  CHECK(crash_gives(R"("load.ops.fail": "> 0")", options + R"({"attempts": 1, "once_per_backend": false})", 2));
}

TEST_CASE("nginx never skips its only backend") {
  CHECK(crash_gives(R"("cluster.refused": 0, "load.ops.fail": "> 0")",
                    R"("preset": "nginx-1", "balancer": {"timeout": "1s"})", 1));
}

TEST_CASE("a killed backend costs no timeout, and nginx tries every other backend") {
  const std::string fast = std::string(none_fail) + R"(, "service.latency.max": "< 200ms")";
  CHECK(load_gives(fast, nginx, kill_of("b1", "10s")));
  CHECK(load_gives(fast, haproxy, kill_of("b1", "10s")));
  CHECK(load_gives(fast, nginx, kill_of("[b1,b2,b3,b4,b5]", "10s"), 6));
}

TEST_CASE("a kill resets the requests that a backend has begun, queued, or received during a pause") {
  const std::string statistics = std::string(none_fail) + R"(, "service.latency.max": "1s..4.2s")";
  CHECK(load_gives(statistics, nginx,
                   R"("per_node": {"b1": {"service_time": "1m", "concurrency": 2}}, )" + kill_of("b1", "1m")));
  CHECK(load_gives(statistics, nginx, R"("faults": [{"at": "2s", "pause": "b1"},
                                                    {"at": "4s", "crash": "b1", "lose": "nothing"}])"));
}

TEST_CASE("a machine that is partitioned refuses nothing") {
  CHECK(load_gives(R"("load.ops.unknown": "> 50")", nginx,
                   R"("faults": [{"at": "4s", "isolate": "b1"}, {"at": "4s", "crash": "b1", "lose": "nothing"}])"));
}

TEST_CASE("the clients of a killed balancer go to the next one at once") {
  CHECK(load_gives(R"("load.ops.unknown": 0, "load.ops.fail": "1..4")", R"("nodes": 2)", kill_of("n1", "10s")));
}

TEST_CASE("a backend that runs out of memory refuses connections while it restarts") {
  CHECK(load_gives(std::string(none_fail) + R"(, "cluster.restarts": "> 0", "cluster.false_suspicions": 0)",
                   R"("preset": "haproxy-2", "health": {"interval": "200ms"})",
                   R"("per_node": {"b1": {"memory": {"leak": 20000}}})"));
}

TEST_CASE("nginx counts no failure when the client gives up first") {
  const std::string silent = R"("faults": [{"at": "1s", "crash": "b1"}])";
  CHECK(load_gives(R"("load.ops.unknown": "> 90")", R"("preset": "nginx-1", "balancer": {"timeout": "6s"})", silent));
  CHECK(load_gives(R"("load.ops.unknown": "< 60")",
                   R"("preset": "nginx-1", "balancer": {"timeout": "6s", "cancel": false})", silent));
}

TEST_CASE("HAProxy waits a second before it reconnects to its only backend, which hides a short restart") {
  CHECK(load_gives(none_fail, haproxy, kill_of("b1", "2500ms"), 1));
  CHECK(load_gives(R"("load.ops.fail": "> 40")", R"("preset": "haproxy-2", "retry": {"reconnect_delay": "0s"})",
                   kill_of("b1", "2500ms"), 1));
}

TEST_CASE("HAProxy refuses requests when all health endpoints fail, although the backends could serve") {
  // The checks of b1, b2 and b3 begin at 0 s, 0.67 s and 1.33 s. All are down at 8.67 s, and b3 is up at 15.33 s.
  const std::string errors = R"(, "errors": {"share": 1, "affects": "checks", "from": "3s", "until": "13s"})";
  CHECK(load_gives(R"("cluster.refused": "128..138", "cluster.false_suspicions": 0)", haproxy + errors,
                   R"("faults": [])"));
  CHECK(load_gives(none_fail, nginx + errors, R"("faults": [])"));
}

TEST_CASE("HAProxy takes a backend out at its first health check, if that fails") {
  CHECK(load_gives(R"("load.ops.fail": "0..1")", R"("preset": "haproxy-2", "retry": {"attempts": 0})",
                   R"("per_node": {"b1": {"errors": {"share": 1, "affects": "both"}}})"));
}

TEST_CASE("HAProxy waits a whole interval after each health check that times out") {
  const auto detects = [](const std::string& when, const std::string& health) {
    const std::string more = fmt::format(R"("duration": "{}", "faults": [{{"at": "4.1s", "crash": "b1"}}],)"
                                         R"( "expect": {{"stats": {{"cluster.health_changes": 1}}}})",
                                         when);
    return sim::run(balancing::test::story(more, R"("preset": "haproxy-2", "health": {)" + health + "}"), 1)
        .as_expected;
  };
  CHECK_FALSE(detects("15.9s", ""));  // the checks begin at 6 s, 10 s and 14 s
  CHECK(detects("16.1s", ""));
  CHECK(detects("12.1s", R"("wait_after_timeout": false)"));
  CHECK(detects("10.1s", R"("interval": "1s")"));  // the timeout follows the interval
}

}  // namespace balancing_presets_test
