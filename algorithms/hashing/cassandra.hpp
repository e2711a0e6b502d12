// Cassandra's token ring. A key belongs to the first token at or after the Murmur3Partitioner token of its partition
// key. Each node has `num_tokens` tokens, its virtual nodes. Follows org.apache.cassandra.dht.Murmur3Partitioner and
// utils.MurmurHash.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/hashing/circle_placement.hpp"

namespace orrery::hashing {

/// If a node's tokens are given, as `nodetool ring` lists them, they are used as is. Otherwise they are derived
/// uniformly from its name, like those of a node that starts without `allocate_tokens_for_...`. Cassandra chooses those
/// at random, so such a ring has the same distribution as a real one but not the same positions.
struct CassandraRules {
  /// Tokens are signed. A position on the ring is the token plus 2^63, which preserves the order.
  using Value = std::uint64_t;
  static constexpr std::string_view algorithm = "cassandra";

  std::uint32_t num_tokens = 16;  ///< of a node of weight 1: the default since 4.0, before it 256
  std::map<std::string, std::vector<std::int64_t>> tokens{};  ///< by node

  /// Throws PlacementError if there are no tokens, two nodes share a token, or there are more than Ring::points_max.
  [[nodiscard]] std::vector<Circle<Value>::Point> points(const Members& members) const;
  [[nodiscard]] Value place_of(std::string_view key) const;
};

/// The token of a single-column partition key with these bytes.
[[nodiscard]] std::int64_t cassandra_token(std::string_view key);

using Cassandra = CirclePlacement<CassandraRules>;
static_assert(Placement<Cassandra>);

}  // namespace orrery::hashing
