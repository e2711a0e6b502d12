#include "sim/world/random_choices.hpp"

#include <algorithm>

namespace orrery::sim {

std::uint32_t RandomChoices::next_in_run(std::uint64_t site, std::uint64_t subject, std::uint64_t type) {
  return PickAddress::is_ordinal | ordinals_[mix(mix(site, subject), type)]++;
}

void RandomChoices::pin(NodeId node, const Site& site, std::uint32_t ordinal, Duration to) {
  pins_.write().push_back({node, site.id, ordinal, to});
}

bool RandomChoices::has_unused_pin(NodeId node, const Site& site) const {
  return std::ranges::any_of(*pins_, [&](const PinnedDuration& pin) {
    return pin.node == node && pin.site == site.id && pin.choices_left > 0;
  });
}

Duration RandomChoices::apply_pins(NodeId node, const Site& site, Duration chosen, DurationRange range) {
  if (pins_->empty()) return chosen;
  for (PinnedDuration& pin : pins_.write()) {
    if (pin.node != node || pin.site != site.id || pin.choices_left == 0) continue;
    if (--pin.choices_left == 0) return std::clamp(pin.to, range.min, range.max);
  }
  return chosen;
}

}  // namespace orrery::sim
