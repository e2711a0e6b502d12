// Computes Cassandra's tokens: those of keys, and those of nodes whose tokens were not given.
#include "algorithms/hashing/cassandra.hpp"

#include <algorithm>
#include <iterator>
#include <limits>

#include <fmt/format.h>

#include "algorithms/hashing/hash.hpp"
#include "algorithms/hashing/ring.hpp"

namespace orrery::hashing {
namespace {

using TokenPoint = Circle<std::uint64_t>::Point;

constexpr std::uint64_t token_sign = std::uint64_t{1} << 63;

std::uint64_t place_of_token(std::int64_t token) { return static_cast<std::uint64_t>(token) ^ token_sign; }

}  // namespace

std::int64_t cassandra_token(std::string_view key) {
  const auto token = static_cast<std::int64_t>(murmur3_cassandra(key));
  // The minimum value sorts before all tokens, so no key may have it.
  return token == std::numeric_limits<std::int64_t>::min() ? std::numeric_limits<std::int64_t>::max() : token;
}

std::vector<TokenPoint> CassandraRules::points(const Members& members) const {
  if (num_tokens == 0) throw PlacementError("a Cassandra ring with 0 tokens per node: expected at least 1");
  if (members.weight_sum() * num_tokens > static_cast<double>(Ring::points_max))
    throw PlacementError(fmt::format("weights of {:.6g} in all take {:.6g} tokens: expected at most {}",
                                     members.weight_sum(), members.weight_sum() * num_tokens, Ring::points_max));
  std::vector<TokenPoint> points;
  for (const Slot slot : members.live()) {
    const Member& member = members[slot];
    if (const auto given = tokens.find(member.name); given != tokens.end()) {
      for (const std::int64_t token : given->second) points.push_back({place_of_token(token), slot});
      continue;
    }
    const std::uint64_t count = ring_point_count(num_tokens, billionths(member.weight));
    for (std::uint64_t i = 0; i < count; ++i)
      points.push_back({place_of_token(cassandra_token(fmt::format("{}-{}", member.name, i))), slot});
  }
  std::sort(points.begin(), points.end());
  const auto shared = std::adjacent_find(points.begin(), points.end(),
                                         [](const TokenPoint& a, const TokenPoint& b) { return a.value == b.value; });
  if (shared != points.end())
    throw PlacementError(fmt::format("{} and {} both have token {}: expected each token once",
                                     members[shared->slot].name, members[std::next(shared)->slot].name,
                                     static_cast<std::int64_t>(shared->value ^ token_sign)));
  return points;
}

std::uint64_t CassandraRules::place_of(std::string_view key) const { return place_of_token(cassandra_token(key)); }

}  // namespace orrery::hashing
