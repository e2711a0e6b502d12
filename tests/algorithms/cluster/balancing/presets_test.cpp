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

constexpr const char* none_fail = R"("load.ops.fail": 0, "load.ops.unknown": 0)";

}  // namespace

TEST_CASE("nginx hides a dead backend if its timeout is shorter than the clients'") {
  CHECK(crash_gives(none_fail, R"("preset": "nginx-1", "balancer": {"timeout": "1s"})"));
  CHECK(crash_gives(R"("load.ops.unknown": "> 100")", R"("preset": "nginx-1")"));
}

TEST_CASE("one retry on another backend is enough, even if failures are not counted") {
  const std::string options = R"("preset": "nginx-1", "balancer": {"timeout": "1s", "max_fails": 0}, "retry": )";
  CHECK(crash_gives(none_fail, options + R"({"attempts": 1})", 2));
  CHECK(crash_gives(R"("load.ops.fail": "> 0")", options + R"({"attempts": 1, "other_backend": false})", 2));
}

TEST_CASE("the only backend is retried") {
  CHECK(crash_gives(R"("cluster.refused": 0, "load.ops.fail": "> 0")",
                    R"("preset": "nginx-1", "balancer": {"timeout": "1s"})", 1));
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
