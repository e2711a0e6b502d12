// The liveness property cluster.recovers: what a cluster promises its clients, and how long it may need to get there.
#pragma once

#include "algorithms/cluster/balancing/protocol/options.hpp"
#include "algorithms/process/deadline.hpp"
#include "algorithms/process/service.hpp"

namespace orrery::balancing {

/// Whether a backend that leaks memory, or fills its disk, restarts in this step or reports that it is running out.
[[nodiscard]] bool runs_out(const Step& step, const Config& config);

/// Nothing is promised once a backend or a pool `has_run_out`, since the scenario then asks for the damage.
[[nodiscard]] Service service_of(const Config& config, const WorldView& world, bool has_run_out);

[[nodiscard]] DeadlineTerms recovery_terms(const Config& config, const ScenarioDelays& delays);

}  // namespace orrery::balancing
