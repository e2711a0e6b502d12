// Maps keys to hash slots, and assigns slots as redis-cli does. Its float32 rounding decides which master gets one
// more.
#include "algorithms/hashing/redis_cluster.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/hashing/hash.hpp"

namespace orrery::hashing {
namespace {

std::string_view host_of(std::string_view name) { return name.substr(0, std::min(name.rfind(':'), name.size())); }

/// The first of each host in the order of hosts, then the second of each, and so on.
std::vector<Slot> in_turns(const Members& members) {
  std::vector<std::vector<Slot>> hosts;
  std::map<std::string_view, std::size_t> host_at;
  for (const Slot slot : members.live()) {
    const auto [at, is_new] = host_at.emplace(host_of(members[slot].name), hosts.size());
    if (is_new) hosts.emplace_back();
    hosts[at->second].push_back(slot);
  }
  std::vector<Slot> order;
  for (std::size_t turn = 0; order.size() < members.count(); ++turn)
    for (const std::vector<Slot>& host : hosts)
      if (turn < host.size()) order.push_back(host[turn]);
  return order;
}

struct Share {
  Slot slot = 0;
  int held = 0;
  int expected = 0;
  int surplus = 0;
};

/// Whether any master's slot count is off by more than 2%. Below that threshold redis-cli moves nothing.
bool needs_rebalance(const std::vector<Share>& shares) {
  constexpr double threshold = 2;
  return std::any_of(shares.begin(), shares.end(), [](const Share& share) {
    return share.held > 0 ? std::fabs(100 - 100.0 * share.expected / share.held) > threshold : share.expected > 1;
  });
}

}  // namespace

RedisCluster::RedisCluster(const std::vector<Member>& members) : members_(members) {
  if (members_.count() > hash_slots)
    throw PlacementError(fmt::format("there are {} nodes but only {} hash slots: expected at most one node per slot",
                                     members_.count(), hash_slots));
  if (members_.count() == 0) return;
  create();
  const std::vector<Slot> live = members_.live();
  if (std::any_of(live.begin(), live.end(), [&](Slot slot) { return members_[slot].weight != 1; })) rebalance();
  find_ranges();
}

void RedisCluster::find_ranges() {
  range_starts_ = {0};
  for (std::uint32_t hash_slot = 1; hash_slot < hash_slots; ++hash_slot)
    if (owners_[hash_slot] != owners_[hash_slot - 1]) range_starts_.push_back(hash_slot);
}

std::uint32_t RedisCluster::hash_slot_of(std::string_view key) {
  if (const std::size_t open = key.find('{'); open != std::string_view::npos) {
    const std::size_t close = key.find('}', open + 1);
    if (close != std::string_view::npos && close > open + 1) key = key.substr(open + 1, close - open - 1);
  }
  return crc16(key) % hash_slots;
}

std::size_t RedisCluster::lookup(std::string_view key, std::span<Slot> out) const {
  members_.require_some();
  ReplicaWalk walk(members_, out);
  const std::uint32_t first = hash_slot_of(key);
  walk.offer(owners_[first]);
  const auto next = static_cast<std::size_t>(std::ranges::upper_bound(range_starts_, first) - range_starts_.begin());
  for (std::size_t step = 0; step < range_starts_.size() && !walk.full(); ++step)
    walk.offer(owners_[range_starts_[(next + step) % range_starts_.size()]]);
  return walk.finish();
}

void RedisCluster::create() {
  owners_.assign(hash_slots, no_slot);
  const std::vector<Slot> order = in_turns(members_);
  const float each = static_cast<float>(hash_slots) / static_cast<float>(order.size());
  float cursor = 0;
  long first = 0;
  for (const Slot slot : order) {
    long last = std::lround(cursor + each - 1);
    if (last >= static_cast<long>(hash_slots) || slot == order.back()) last = hash_slots - 1;
    last = std::max(last, first);
    std::fill(owners_.begin() + first, owners_.begin() + last + 1, slot);
    first = last + 1;
    cursor += each;
  }
}

void RedisCluster::rebalance(Slot leaver) {
  float total = 0;
  const auto weight_of = [&](Slot slot) { return slot == leaver ? 0.0F : static_cast<float>(members_[slot].weight); };
  std::vector<Share> shares;
  for (const Slot slot : members_.live()) total += weight_of(slot);
  int unshared = 0;  // slots left over after rounding down
  for (const Slot slot : members_.live()) {
    Share share{slot, static_cast<int>(std::count(owners_.begin(), owners_.end(), slot)), 0, 0};
    share.expected = static_cast<int>(static_cast<float>(hash_slots) / total * weight_of(slot));
    share.surplus = share.held - share.expected;
    unshared += share.surplus;
    shares.push_back(share);
  }
  if (!needs_rebalance(shares)) return;
  for (bool taken = true; unshared > 0 && taken;) {
    taken = false;
    for (Share& share : shares)
      if (share.surplus <= 0 && unshared > 0) {
        --share.surplus;
        --unshared;
        taken = true;
      }
  }
  std::stable_sort(shares.begin(), shares.end(), [](const Share& a, const Share& b) { return a.surplus < b.surplus; });
  auto to = shares.begin();
  auto from = std::prev(shares.end());
  while (to->surplus < 0 && from->surplus > 0) {
    const int count = std::min(-to->surplus, from->surplus);
    int moved = 0;
    for (Slot& owner : owners_)
      if (moved < count && owner == from->slot) {
        owner = to->slot;
        ++moved;
      }
    to->surplus += count;
    from->surplus -= count;
    if (to->surplus == 0) ++to;
    if (from->surplus == 0) --from;
  }
}

Slot RedisCluster::add(Member member) {
  if (members_.count() == 0) {
    *this = RedisCluster({std::move(member)});
    return 0;
  }
  if (members_.count() == hash_slots)
    throw PlacementError(
        fmt::format("no node can be added: there are already {} nodes, one for each hash slot", hash_slots));
  const Slot slot = members_.add(std::move(member));
  rebalance();
  find_ranges();
  return slot;
}

void RedisCluster::remove(Slot slot) {
  if (members_.count() > 1) rebalance(slot);
  members_.remove(slot);
  // A few slots remain if float32 rounding made the other masters' shares too small.
  if (members_.count() > 0) std::replace(owners_.begin(), owners_.end(), slot, members_.live().front());
  find_ranges();
}

void RedisCluster::reweight(Slot slot, double weight) {
  members_.reweight(slot, weight);
  rebalance();
  find_ranges();
}

}  // namespace orrery::hashing
