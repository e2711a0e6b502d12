// The obligations of model checking. A search that did not finish is undecided.
#pragma once

#include <vector>

#include "algorithms/process/remarks.hpp"
#include "tools/engine/explore/exploration.hpp"

namespace orrery::tools {

/// The ID of the obligation to search everything within the bounds.
inline constexpr const char* whole_search_id = "search";

/// That obligation, with the reason why it is open.
[[nodiscard]] Obligation unfinished_search(Doubt doubt);

/// REQUIRES: the search found no counterexample.
[[nodiscard]] std::vector<Obligation> obligations_of(const SearchStart& start, const SearchLimits& limits,
                                                     const Exploration& exploration);

}  // namespace orrery::tools
