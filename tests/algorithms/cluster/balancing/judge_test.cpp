// The judge's own arithmetic, held against the balancer's: two ways to the same bounds; and that it judges what it
// should for as long as it should.
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/cluster/balancing/invariants/ghost.hpp"
#include "algorithms/cluster/balancing/protocol/health.hpp"
#include "algorithms/cluster/balancing/protocol/outlier.hpp"
#include "algorithms/hashing/bounded_loads.hpp"
#include "tests/algorithms/cluster/balancing/stories.hpp"

namespace balancing_judge_test {

using namespace orrery;
using namespace orrery::balancing;
using std::chrono::seconds;

namespace {

std::uint64_t checks_of(const sim::RunResult& result, std::string_view claim) {
  for (const sim::ClaimReport& report : result.claims)
    if (report.info.name == claim) return report.checks;
  return 0;
}

}  // namespace

TEST_CASE("the judge's bound on loads is the cap of consistent hashing with bounded loads") {
  for (const std::int64_t factor : {1'000'000'000LL, 1'250'000'000LL, 1'333'333'333LL, 2'500'000'001LL})
    for (const std::uint64_t weight : {1U, 2U, 7U})
      for (std::uint64_t all = 1; all < 200; ++all) {
        const std::uint64_t cap = hashing::load_cap(Ratio{factor}, weight * 1000, 20'000, all);
        const std::uint64_t most = std::min(cap, all);
        CHECK(within_bound(most, all, Ratio{factor}, weight, 20));
        if (most < all) CHECK_FALSE(within_bound(most + 1, all, Ratio{factor}, weight, 20));
      }
}

TEST_CASE("the judge's bound on a growing weight is what slow start gives") {
  for (const std::uint32_t whole : {1000U, 3000U, 1'000'000U})
    for (const std::int64_t least : {0LL, 100'000'000LL, 1'000'000'000LL})
      for (int ms = 0; ms < 10'000; ms += 37) {
        const Duration since = std::chrono::milliseconds(ms);
        const std::uint32_t weight = slow_start_weight(whole, since, seconds(10), Ratio{least});
        CHECK(within_growth(weight, whole, since, seconds(10), Ratio{least}));
        if (weight < whole) CHECK_FALSE(within_growth(weight + 1, whole, since, seconds(10), Ratio{least}));
      }
}

TEST_CASE("the judge believes an outlier that is one, and no other") {
  std::vector<std::int64_t> rates(9, 990'000);
  rates.push_back(500'000);
  double mean = 0;
  for (const std::int64_t rate : rates) mean += double(rate) / 10;
  double squares = 0;
  for (const std::int64_t rate : rates) squares += (double(rate) - mean) * (double(rate) - mean);
  for (const std::uint32_t deviations : {1U, 1900U, 2999U}) {
    CHECK(far_below(500'000, mean, squares, 10, deviations));
    CHECK(outliers_of(rates, deviations) == std::vector<std::size_t>{9});
    CHECK_FALSE(far_below(990'000, mean, squares, 10, deviations));
  }
  CHECK_FALSE(far_below(500'000, mean, squares, 10, 3001));
  CHECK(outliers_of(rates, 3001).empty());
}

TEST_CASE("smooth weighted round robin is judged again when a slow start is over") {
  // Three picks are a period. One backend of three is down from 1 s to 3 s, and whole again at about 6 s.
  const auto checks_until = [](const std::string& end) {
    const std::string more = R"("duration": ")" + end + R"(",
      "workload": [{"id": "web", "kind": "requests", "clients": 4, "rate": "100/s", "timeout": "500ms"}],
      "faults": [{"at": "1s", "crash": "b1", "for": "2s"}])";
    const std::string system = R"("balancer": {"policy": "weighted_round_robin"}, "slow_start": {"window": "2s"},
      "health": {"interval": "200ms", "timeout": "100ms"}, "outlier": {"interval": "0s"})";
    return checks_of(sim::run(test::story(more, system, 3), 1), "cluster.wrr_exact");
  };
  const std::uint64_t while_it_grows = checks_until("5s");
  CHECK(while_it_grows > 100);
  CHECK(checks_until("10s") > while_it_grows + 3 * 100);  // 400 picks more, 133 periods of three backends each
}

}  // namespace balancing_judge_test
