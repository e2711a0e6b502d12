// The invariant cluster.outage_noticed. It compares what monitors and balancers say about a backend with whether that
// backend can really serve, so it also fails if they correctly follow a misleading report.
#pragma once

#include <memory>

#include "algorithms/cluster/balancing/protocol/options.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::balancing {

inline constexpr ClaimInfo outage_claim =
    titled("A backend that cannot serve is not called healthy for long",
           ClaimInfo{"cluster.outage_noticed",
                     ClaimKind::step,
                     "A backend that is down or restarting is no longer considered healthy after `monitor.stale` "
                     "reporting intervals or `health.unhealthy` health checks, plus two.",
                     {},
                     "monitors/health.checks"});

[[nodiscard]] std::unique_ptr<Judge> make_outage_checker(std::shared_ptr<const Config> config);

}  // namespace orrery::balancing
