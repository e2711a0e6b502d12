// Converts the saved failures of earlier releases on reading. The first ones have no `origin.original`, only a
// label and a seed, and did not record the overrides of their campaign.
#pragma once

#include "sim/scenario/load.hpp"
#include "sim/trace/json_value.hpp"

namespace orrery::tools {

/// Gives an `origin` its `original`, with today's keys in its label, and the file and variant if they can be found.
void migrate_origin(trace::Json& origin);

/// Whether the saved failure has no `original` and is not minimized, so that it is the best record of its original.
[[nodiscard]] bool is_own_original(const scenario::Scenario& saved);

/// Copies to the original scenario the overrides that survive only in the saved one.
void restore_overrides(const scenario::Scenario& saved, trace::Json& original);

}  // namespace orrery::tools
