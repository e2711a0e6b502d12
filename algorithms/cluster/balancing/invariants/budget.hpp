// The invariant cluster.message_budget: what the requests of clients and the passing of time may cost in messages.
#pragma once

#include <memory>

#include "algorithms/cluster/balancing/protocol/options.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::balancing {

inline constexpr ClaimInfo budget_claim =
    titled("Messages stay in proportion to the work",
           ClaimInfo{"cluster.message_budget",
                     ClaimKind::always,
                     "Clients and balancers send no more requests than their retry options allow, and health checks, "
                     "reports and verdicts of monitors follow their intervals.",
                     {}});

[[nodiscard]] std::unique_ptr<Judge> make_message_budget_checker(const std::shared_ptr<const Config>& config);

}  // namespace orrery::balancing
