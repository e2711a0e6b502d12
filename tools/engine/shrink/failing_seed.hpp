// Selects the run for a command that examines a failure: the single scenario given, and the first of its seeds that
// fails.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/scenario/load.hpp"
#include "sim/search/strategy.hpp"
#include "tools/engine/shrink/acceptance.hpp"
#include "tools/engine/shrink/shrink.hpp"

namespace orrery::tools {

/// Returns the only scenario. Throws BadInput if there are several; `who_needs` starts the message, as in `shrink
/// needs`.
[[nodiscard]] const scenario::Scenario& the_scenario(const std::vector<scenario::Scenario>& scenarios,
                                                     std::string_view who_needs);

/// The scenario's first seed that fails in any way, or its first seed if none does. REQUIRES: this process has one
/// thread.
[[nodiscard]] std::uint64_t failing_seed(const scenario::Scenario& scenario, const sim::Strategy& strategy);

/// The seeds to minimize, best first, with the requested seed last. A short run is easier to minimize, so if the run is
/// long (`events`), this adds other seeds that fail in the same way, each sooner than any found before it.
[[nodiscard]] std::vector<std::uint64_t> seeds_to_try(const ShrinkRequest& request, const Acceptance& acceptance,
                                                      std::uint64_t events, const std::function<bool()>& out_of_time);

/// The first of a few hundred seeds after the request's that fails in the same way, or nullopt if none does.
[[nodiscard]] std::optional<std::uint64_t> next_failing_seed(const ShrinkRequest& request, const Acceptance& acceptance,
                                                             const std::function<bool()>& out_of_time);

}  // namespace orrery::tools
