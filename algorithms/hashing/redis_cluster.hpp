// Redis Cluster. A key maps to one of 16,384 hash slots by the CRC-16 of the key, or of its part between `{` and `}`.
// Slots are assigned to masters as `redis-cli --cluster` does, both at creation and when masters join or leave. Follows
// keyHashSlot in src/cluster.c and clusterManagerCommandCreate and -Rebalance in src/redis-cli.c of Redis 7.0.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "algorithms/hashing/placement.hpp"

namespace orrery::hashing {

/// The initial assignment is that of `redis-cli --cluster create`: slot ranges of nearly equal length, with masters
/// (`host:port`) interleaved by host. Later changes follow `redis-cli --cluster rebalance`, with
/// `--cluster-use-empty-masters` for a new master and weight 0 for a departing one. Where redis-cli breaks ties by
/// random node ids, this uses the order of the members.
///
/// Slots move between remaining masters only if their counts were uneven before. A weight change that leaves every
/// master within 2% of its share moves nothing.
class RedisCluster {
 public:
  static constexpr std::string_view algorithm = "redis-cluster";
  static constexpr std::uint32_t hash_slots = 16'384;

  /// Throws PlacementError if there are more members than hash slots, and as Members::add() does. Weights other than 1
  /// are applied by a rebalance after creation.
  explicit RedisCluster(const std::vector<Member>& members);

  /// What `CLUSTER KEYSLOT` answers.
  [[nodiscard]] static std::uint32_t hash_slot_of(std::string_view key);

  /// Throws PlacementError if there are no members. O(|key|).
  [[nodiscard]] Slot lookup(std::string_view key) const {
    members_.require_some();
    return owners_[hash_slot_of(key)];
  }
  /// Additional copies go to the masters of the next slots. Redis keeps them on replicas, which are not members here.
  std::size_t lookup(std::string_view key, std::span<Slot> out) const;

  /// Each throws PlacementError as the constructor. O(hash slots * members) at most.
  Slot add(Member member);
  /// REQUIRES: the slot is live.
  void remove(Slot slot);
  /// REQUIRES: the slot is live.
  void reweight(Slot slot, double weight);

  [[nodiscard]] const Members& members() const { return members_; }
  /// The owner of each hash slot.
  [[nodiscard]] std::span<const Slot> owners() const { return owners_; }
  [[nodiscard]] std::uint64_t memory_bytes() const { return owners_.size() * sizeof(Slot); }

 private:
  void create();
  /// Redistributes the slots by weight. `leaver` gets none.
  void rebalance(Slot leaver = no_slot);
  void find_ranges();

  Members members_;
  std::vector<Slot> owners_;  ///< by hash slot
  std::vector<std::uint32_t> range_starts_;  ///< the first hash slot of each range with one owner, ascending
};

static_assert(Placement<RedisCluster>);

}  // namespace orrery::hashing
