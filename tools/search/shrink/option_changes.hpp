// Other values for the options of a system, including those that a file leaves at their defaults.
#pragma once

#include <vector>

#include "algorithms/process/options.hpp"
#include "tools/search/shrink/reduction.hpp"

namespace orrery::tools {

/// Values that may shorten a run, the boldest first. `current` has the options that the file sets.
[[nodiscard]] std::vector<Json> other_values(const OptionSpec& option, const orrery::OptionValues& current);
/// Null if the file has something else in the option's place.
[[nodiscard]] Json with_option(Json file, const OptionSpec& option, Json value);
/// Whether a failure that remains with other timeouts can be trusted to have the same cause.
[[nodiscard]] bool may_change_timing(const Reduction& reduction);

}  // namespace orrery::tools
