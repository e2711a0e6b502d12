// Heartbeats and other rounds that repeat are drawn the first time, and then only counted. The first loss is always
// drawn, and so is the first message that arrives again.
#pragma once

#include <cstddef>
#include <limits>
#include <span>
#include <vector>

#include "tools/render/events/run_model.hpp"

namespace orrery::diagrams {

/// Indices into RunModel::flights, in the order of sending.
using Flights = std::vector<std::size_t>;

struct Thinned {
  Flights drawn{}, repeated{};

  [[nodiscard]] std::size_t size() const { return drawn.size() + repeated.size(); }
};

/// A round is what one node sends of one type in one event. It repeats the round before it if both have the same labels
/// and receivers, and a reply to it repeats if it equals its sender's last. Stops before more than `limit` would be
/// drawn. O(n log n).
[[nodiscard]] Thinned thin(const RunModel& model, std::span<const std::size_t> flights,
                           std::size_t limit = std::numeric_limits<std::size_t>::max());

/// All the flights if there are at most `limit`, or else as many of the first or last ones as thinning fits into it.
[[nodiscard]] Thinned first_flights(const RunModel& model, std::span<const std::size_t> flights, std::size_t limit);
[[nodiscard]] Thinned last_flights(const RunModel& model, std::span<const std::size_t> flights, std::size_t limit);

}  // namespace orrery::diagrams
