// Turns a failure into a scenario file that reproduces it. The scenario is fully merged, contains the
// seed's random choices, and expects the failure.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "sim/scenario/load.hpp"
#include "tools/engine/executor/worker_pool.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::tools {

/// Such a view cannot draw a saved failure. A test compares this with the table of views.
[[nodiscard]] bool is_view_of_many_runs(std::string_view view);

/// A standalone, formatted scenario pinned to one seed. It expects the violation. For a crash, a hang or an unmet
/// expectation it keeps the original expectations, so it fails.
[[nodiscard]] std::string pinned_scenario(const scenario::Scenario& scenario, const campaign::Group& group);

/// The fault schedule needed to replay a failure that `guided` found, or nothing if none is needed.
[[nodiscard]] std::optional<std::string> picks_of_group(const scenario::Scenario& scenario,
                                                        const campaign::Group& group);

/// A minimized scenario that fails like the group's run. Returns nothing if shrinking fails, and records the reason in
/// the group. `workers` are the campaign's limits.
[[nodiscard]] std::optional<std::string> shrunk_scenario(const scenario::Scenario& scenario,
                                                         const sim::Strategy& strategy, campaign::Group& group,
                                                         const WorkerLimits& workers,
                                                         std::chrono::nanoseconds time_limit,
                                                         const std::function<void(std::string_view)>& progress);

}  // namespace orrery::tools
