// The walk that places replicas: first a member of each zone, then those that were passed over.
#include "algorithms/hashing/placement.hpp"

#include <algorithm>

namespace orrery::hashing {

void ReplicaWalk::offer(Slot slot) {
  const std::string& zone = members_[slot].zone;
  bool has_new_zone = true;
  for (std::size_t i = 0; i < kept_; ++i) {
    if (out_[i] == slot) return;
    if (i < taken_ && has_new_zone && !zone.empty()) has_new_zone = members_[out_[i]].zone != zone;
  }
  const std::size_t place = has_new_zone ? taken_ : kept_;
  if (place == out_.size()) return;
  kept_ = std::min(kept_ + 1, out_.size());
  for (std::size_t i = kept_ - 1; i > place; --i) out_[i] = out_[i - 1];
  out_[place] = slot;
  if (has_new_zone) ++taken_;
}

}  // namespace orrery::hashing
