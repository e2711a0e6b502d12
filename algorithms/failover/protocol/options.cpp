// What nodes derive from their configuration: waiting times, a key's shard and a shard's first members.
#include "algorithms/failover/protocol/options.hpp"

#include <algorithm>

#include "algorithms/failover/protocol/products.hpp"
#include "algorithms/process/digest.hpp"

namespace orrery::failover {

Duration Options::fencing_time() const {
  if (fencing == Fencing::none) return {};
  return fencing == Fencing::lease ? lease + lease_drift() : fence_attempts * fence_timeout;
}

Duration Options::voter_wait() const { return std::max(2 * failover_timeout, fencing_time() + failover_timeout / 2); }

Duration Options::vote_timeout() const {
  return is_sentinel() ? std::min(failover_timeout, sentinel::election_timeout) : failover_timeout / 2;
}

Duration Options::desync_max() const { return is_sentinel() ? sentinel::desync_max : Duration(0); }

Shard Config::shard_of_key(std::string_view key) const { return static_cast<Shard>(name_hash(key) % members.size()); }

ShardConfig Config::first_config(Shard shard) const {
  ShardConfig first{shard, {1}, 1, members[shard].front(), {1}, members[shard]};
  std::sort(first.in_sync.begin(), first.in_sync.end());
  return first;
}

std::uint32_t Config::monitor_rank(NodeId monitor) const {
  const auto at = std::find(cast.monitors.begin(), cast.monitors.end(), monitor);
  ENSURE(at != cast.monitors.end());
  return static_cast<std::uint32_t>(at - cast.monitors.begin());
}

NodeId Config::node_called(std::string_view name) const {
  const auto at =
      std::find_if(cast.nodes.begin(), cast.nodes.end(), [&](NodeId node) { return names[node.value] == name; });
  return at == cast.nodes.end() ? no_node : *at;
}

}  // namespace orrery::failover
