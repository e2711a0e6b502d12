// The walk along the ring, from the key's own backend to the first that has room.
#include "algorithms/cluster/balancing/protocol/bounded_hash.hpp"

#include <algorithm>
#include <string>

#include "algorithms/hashing/bounded_loads.hpp"
#include "algorithms/process/ensure.hpp"

namespace orrery::balancing {

std::shared_ptr<const hashing::Ring> ring_of(const std::vector<std::string>& names,
                                             const std::vector<std::uint32_t>& weights) {
  std::vector<hashing::Member> members;
  for (std::size_t i = 0; i < names.size(); ++i) members.push_back({names[i], "", static_cast<double>(weights[i])});
  return std::make_shared<const hashing::Ring>(members);
}

Slot BoundedHash::pick(const Hosts& hosts, const Occasion& occasion, const hashing::Ring& ring,
                       const Rules& rules) const {
  std::uint64_t sum = 0;
  for (const Slot slot : hosts.candidates) sum += hosts[slot].weight;
  const auto may_be_picked = [&](Slot slot) {
    return std::binary_search(hosts.candidates.begin(), hosts.candidates.end(), slot);
  };
  const auto has_room = [&](Slot slot) {
    return rules.is_below_cap(hosts[slot].active, hashing::load_cap(factor, hosts[slot].weight, sum, hosts.active + 1));
  };
  const Slot picked = hashing::first_preferred(ring, 'k' + std::to_string(occasion.key),
                                               [&](Slot slot) { return may_be_picked(slot) && has_room(slot); });
  ENSURE(picked != hashing::no_slot);  // the caps of the candidates add up to more than is under way
  return picked;
}

}  // namespace orrery::balancing
