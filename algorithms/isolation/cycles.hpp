// Cycles of dependencies, by their names. Whether a model has one is always decided; the time that goes into a shorter
// one, or into a further name for a history that breaks the model already, is bounded.
#pragma once

#include <string>
#include <vector>

#include "algorithms/isolation/graph.hpp"

namespace orrery::isolation {

struct FoundCycles {
  /// The shortest of each kind; with the order of processes or of real time only where there is none without.
  std::vector<Anomaly> anomalies;
  std::vector<std::string> given_up;  ///< the names of those that may be there too
};

/// Complexity: linear without a cycle.
[[nodiscard]] FoundCycles find_cycles(const Graph& graph);

}  // namespace orrery::isolation
