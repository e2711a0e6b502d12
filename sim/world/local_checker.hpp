// A checker that can tell the model checker that it need not see the same step of a node twice.
#pragma once

#include "algorithms/process/claim.hpp"

namespace orrery::sim {

class LocalChecker : public Judge {
 public:
  /// Whether what it notes in recall() follows from its earlier notes and from what the step's own node did, and each
  /// verdict on an invariant follows either from those, or from the states of all nodes after the step alone.
  [[nodiscard]] virtual bool is_local() const = 0;
};

}  // namespace orrery::sim
