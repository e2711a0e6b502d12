// The measures of balance on numbers that can be worked out by hand, and the theory against random rings.
#include "algorithms/hashing/balance.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/hashing/buckets.hpp"

namespace orrery::hashing::balance_test {
namespace {

/// The largest arc share, in means, of a ring of random points.
double largest_share(std::uint32_t nodes, std::uint32_t points, std::uint64_t seed) {
  std::vector<std::pair<std::uint64_t, std::uint32_t>> ring;
  for (std::uint32_t node = 0; node < nodes; ++node)
    for (std::uint32_t i = 0; i < points; ++i)
      ring.emplace_back(rehash(seed, (std::uint64_t{node} << 32) + i + 1), node);
  std::sort(ring.begin(), ring.end());
  std::vector<double> shares(nodes);
  std::uint64_t before = ring.back().first;
  for (const auto& [hash, node] : ring) {
    shares[node] += static_cast<double>(hash - before) / 18446744073709551616.0;
    before = hash;
  }
  return *std::max_element(shares.begin(), shares.end()) * nodes;
}

}  // namespace

TEST_CASE("measures of a small spread") {
  Members members({{"a", "", 1}, {"b", "", 1}, {"c", "", 2}});
  const Balance even = balance_of(members, std::vector<std::uint64_t>{25, 25, 50});
  CHECK(even.keys == 100);
  CHECK(even.members == 3);
  CHECK(even.chi_square == 0);
  CHECK(even.max_over_fair == 1);
  CHECK(even.min_over_fair == 1);
  CHECK(even.max_over_mean == doctest::Approx(1.5));
  const Balance uneven = balance_of(members, std::vector<std::uint64_t>{30, 15, 55});
  CHECK(uneven.max_over_fair == doctest::Approx(1.2));
  CHECK(uneven.min_over_fair == doctest::Approx(0.6));
  CHECK(uneven.chi_square == doctest::Approx(1 + 4 + 0.5));
  members.remove(1);
  CHECK(loads_of(members, std::vector<Slot>{0, 2, 2, 0, 2}) == std::vector<std::uint64_t>{2, 0, 3});
  CHECK(balance_of(members, std::vector<std::uint64_t>{2, 0, 3}).members == 2);
}

TEST_CASE("the share that moved") {
  CHECK(moved_share(std::vector<Slot>{0, 1, 2, 3}, std::vector<Slot>{0, 1, 3, 2}) == 0.5);
  CHECK(moved_share(std::vector<Slot>{7}, std::vector<Slot>{7}) == 0);
  CHECK(moved_share({}, {}) == 0);
}

TEST_CASE("ideal shares follow the weights as far as replicas and zones allow") {
  const auto check = [](const std::vector<Member>& members, std::uint32_t replicas, const std::vector<double>& ideal) {
    const std::vector<double> shares = ideal_shares(Members(members), replicas);
    for (Slot slot = 0; slot < ideal.size(); ++slot) CHECK(shares[slot] == doctest::Approx(ideal[slot]));
  };
  const std::vector<Member> heavy{{"a", "", 6}, {"b", "", 1}, {"c", "", 1}};
  check(heavy, 1, {0.75, 0.125, 0.125});
  check(heavy, 2, {1, 0.5, 0.5});
  check(heavy, 5, {1, 1, 1});
  const std::vector<Member> zoned{{"a", "x", 1}, {"b", "y", 1}, {"c", "y", 1}, {"d", "y", 1}, {"e", "y", 1}};
  check(zoned, 2, {1, 0.25, 0.25, 0.25, 0.25});
  check(zoned, 3, {1, 0.5, 0.5, 0.5, 0.5});
  // Without a, the others go from 1/4 to 1/2 of the keys each.
  CHECK(ideal_moved_share(Members(zoned), Members({zoned.begin() + 1, zoned.end()}), 2) == doctest::Approx(0.5));
  CHECK(ideal_moved_share(Members(zoned), Members(zoned), 3) == 0);
}

TEST_CASE("the limit of chi-square is near the tables'") {
  // Quantiles of 99.9 percent from any table of chi-square.
  CHECK(chi_square_limit(1, 3.0902) == doctest::Approx(10.83).epsilon(0.05));
  CHECK(chi_square_limit(10, 3.0902) == doctest::Approx(29.59).epsilon(0.01));
  CHECK(chi_square_limit(100, 3.0902) == doctest::Approx(149.45).epsilon(0.002));
  CHECK(chi_square_limit(10, 0) == doctest::Approx(9.342).epsilon(0.002));  // the median
}

TEST_CASE("the estimate of a ring's largest share") {
  CHECK(ring_share_estimate(100, 160) == doctest::Approx(1 + std::sqrt(2 * std::log(100.0) / 160)));
  CHECK(ring_share_estimate(1, 160) == 1);
  double sum = 0;
  for (std::uint64_t seed = 0; seed < 50; ++seed) sum += largest_share(100, 160, rehash(seed, 1));
  CHECK(sum / 50 > 1.15);
  CHECK(sum / 50 < ring_share_estimate(100, 160));  // 1.240; what is found lies a little below
}

TEST_CASE("the limit of a ring's largest share holds, solves its equation and tightens with more points") {
  std::uint32_t rings = 0;
  std::uint32_t above = 0;
  const double limit = ring_share_limit(20, 40, 0.5);
  for (std::uint64_t seed = 0; seed < 400; ++seed, ++rings)
    if (largest_share(20, 40, rehash(seed, 2)) > limit) ++above;
  CHECK(rings == 400);
  CHECK(above > 0);    // a limit that nothing ever exceeds would say little
  CHECK(above < 200);  // half of them, at most
  const double x = ring_share_limit(100, 160, 0.01);
  const double entropy = std::log(1 / x) / 100 + 0.99 * std::log(99 / (100 - x));
  CHECK(100 * std::exp(-100 * 160 * entropy) == doctest::Approx(0.01).epsilon(1e-6));
  CHECK(ring_share_limit(100, 1600, 0.01) < x);
  CHECK(ring_share_limit(100, 160, 0.0001) > x);
  CHECK(ring_share_limit(1, 160, 0.01) == 1);
  CHECK(ring_share_limit(2, 1, 1e-12) <= 2);
}

TEST_CASE("a load's limit is above the binomial's true quantile, and not far above it") {
  // Poisson of mean 4: more than 25 with probability 2.4e-13, more than 24 with 1.6e-12; but more than 19, which is
  // seven deviations and a key above the mean, with 1.0e-8.
  CHECK(load_limit(4, 1e-12) > 25);
  CHECK(load_limit(4, 1e-12) < 28);
  // 7.03 deviations of the normal for one in 10^12.
  CHECK(load_limit(1e6, 1e-12) > 1e6 + 7.03 * 1e3);
  CHECK(load_limit(1e6, 1e-12) < 1e6 + 7.6 * 1e3);
  CHECK(load_limit(0.001, 0.5) < 2);
}

}  // namespace orrery::hashing::balance_test
