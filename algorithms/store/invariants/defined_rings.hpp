// Where a key belongs by definition: on the ring of the members' names, zones and weights, and nothing else. The bound
// on moved keys uses this, because the store's own layout would justify any move that a bug in it causes.
#pragma once

#include <algorithm>
#include <cstddef>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/hashing/ring.hpp"
#include "algorithms/store/protocol/options.hpp"
#include "algorithms/store/protocol/types.hpp"

namespace orrery::store {

class DefinedRings {
 public:
  /// The replicas of the key, sorted.
  [[nodiscard]] std::vector<Identity> replicas(const Config& config, const Configuration& configuration,
                                               std::string_view key) {
    std::vector<hashing::Slot> slots(config.options.replicas);
    slots.resize(ring(config, configuration).lookup(key, slots));
    std::vector<Identity> found;
    found.reserve(slots.size());
    for (const hashing::Slot slot : slots) found.push_back(configuration.members[slot].identity);
    std::ranges::sort(found);
    return found;
  }

 private:
  static constexpr std::size_t rings_kept = 16;

  const hashing::Ring& ring(const Config& config, const Configuration& configuration) {
    for (const auto& [known, built] : recent_)
      if (known == configuration) return *built;
    std::vector<hashing::Member> members;
    members.reserve(configuration.members.size());
    for (const MemberOf& member : configuration.members)
      members.push_back({config.names[member.identity.node.value], config.zones[member.identity.node.value],
                         static_cast<double>(member.weight.parts_per_billion) / 1e9});
    if (recent_.size() == rings_kept) recent_.erase(recent_.begin());
    const hashing::RingConfig definition{.vnodes = config.options.vnodes, .hash = config.options.hash};
    return *recent_.emplace_back(configuration, std::make_shared<const hashing::Ring>(members, definition)).second;
  }

  std::vector<std::pair<Configuration, std::shared_ptr<const hashing::Ring>>> recent_;
};

}  // namespace orrery::store
