// The rules of consistent hashing, whoever checks them: the specification over state records, the built-in placements,
// the hosted memcached clients and the hashing lab.
#pragma once

#include <cstdint>

namespace orrery::spec {

/// What a change of the members did to one of them. A join is a gain from 0, and a departure is a loss of everything.
enum class WeightChange : std::uint8_t { lost, none, gained };

template <class Weight>
[[nodiscard]] constexpr WeightChange weight_change(const Weight& before, const Weight& after) {
  if (before == after) return WeightChange::none;
  return before < after ? WeightChange::gained : WeightChange::lost;
}

/// Monotonicity (Karger et al., 1997): whether a key may move from one member to another.
[[nodiscard]] constexpr bool is_minimal_move(WeightChange from, WeightChange to) {
  return from == WeightChange::lost || to == WeightChange::gained;
}

/// The number of keys that a member would own if they were divided exactly by weight. REQUIRES: total_weight > 0.
[[nodiscard]] constexpr double fair_load(std::uint64_t keys, double weight, double total_weight) {
  return static_cast<double>(keys) * weight / total_weight;
}

}  // namespace orrery::spec
