// The running hash with which nodes compare their logs.
#include "algorithms/failover/protocol/records.hpp"

namespace orrery::failover {

std::uint64_t hash_after(std::uint64_t before, const Entry& entry) {
  std::uint64_t hash = before ^ (entry.epoch.value * 0x9e37'79b9'7f4a'7c15ULL);
  hash = (hash ^ hash >> 29U) * 0xbf58'476d'1ce4'e5b9ULL ^ entry.request.hash();
  return (hash ^ hash >> 32U) * 0x94d0'49bb'1331'11ebULL + 1;
}

}  // namespace orrery::failover
