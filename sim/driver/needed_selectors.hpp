// The selectors without which a property of a scenario says nothing. That no node matches may be just what a property
// says, as in `never: n1 is primary` or `always: count(suspected(n2)) == 0`. But `never: n1 & n2 is up` is about no
// node at all, and `always: count(holder(L)) <= 1` shows nothing unless somebody holds L.
#pragma once

#include <vector>

#include "sim/language/selector.hpp"
#include "sim/plan/action.hpp"
#include "sim/plan/plan.hpp"

namespace orrery::sim {

/// Parts of the property's selectors. Each has to select a node at some time. REQUIRES: its names are bound.
[[nodiscard]] std::vector<Nodes> needed_selectors(const WrittenClaim& claim, const Plan& plan);

}  // namespace orrery::sim
