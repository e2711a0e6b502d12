// The initial contents of a write-ahead log (a disk label, or Raft's initial records), and the hash that compares logs.
#include "algorithms/failover/records.hpp"

#include "algorithms/raft/scenario/initial.hpp"

namespace orrery::failover {

std::uint64_t hash_after(std::uint64_t before, const Entry& entry) {
  std::uint64_t hash = before ^ (entry.epoch.value * 0x9e37'79b9'7f4a'7c15ULL);
  hash = (hash ^ hash >> 29U) * 0xbf58'476d'1ce4'e5b9ULL ^ entry.request.hash();
  return (hash ^ hash >> 32U) * 0x94d0'49bb'1331'11ebULL + 1;
}

std::vector<Message> founding_records(const Config& config, NodeId node) {
  const bool monitor = has(config.cast.monitors, node);
  if (monitor && config.log != nullptr) return raft::founding(config.cast.monitors)(node);
  if (!monitor && !config.is_node(node)) return {};
  return {Message::of(DiskLabel{founding_disk, true})};
}

}  // namespace orrery::failover
