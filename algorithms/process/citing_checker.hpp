// A checker that can explain a violation after it was reported. This serves the cases that Verdicts::check() cannot:
// liveness properties, checks at the end of a run, and citations that take a search to find.
#pragma once

#include <string_view>

#include "algorithms/process/claim.hpp"

namespace orrery {

/// A second base class for a Judge.
class CitingChecker {
 public:
  virtual ~CitingChecker() = default;
  /// Adds what the violation of this property cites; nothing if the property belongs to another checker. `world` is
  /// still in the state of the violation.
  virtual void cite(std::string_view property, const WorldView& world, ViolationCitations& cites) const = 0;
};

}  // namespace orrery
