// What failure detection may cost in messages.
#pragma once

#include <memory>

#include "algorithms/membership/protocol/heartbeat_options.hpp"
#include "algorithms/membership/protocol/swim_options.hpp"
#include "algorithms/process/message_budget.hpp"

namespace orrery::membership {

inline constexpr ClaimInfo swim_work_claim =
    titled("A member's load is constant",
           {"swim.bounded_messages", ClaimKind::always,
            "In each period, a member sends one ping and at most `indirect` ping-reqs, each of which causes one more "
            "ping. It gossips to at most `gossip_nodes` members per `gossip_interval` (SWIM, section 3.1)."});
inline constexpr ClaimInfo heartbeat_work_claim =
    titled("One heartbeat per interval", {"heartbeats.bounded_messages", ClaimKind::always,
                                          "A node sends each other node at most one heartbeat per `interval`."});

/// Bounds probes and gossip, and not the exchange of whole membership lists.
[[nodiscard]] std::shared_ptr<const MessageBudget> swim_budget(const std::shared_ptr<const SwimConfig>& config);
[[nodiscard]] std::shared_ptr<const MessageBudget> heartbeat_budget(
    const std::shared_ptr<const HeartbeatConfig>& config);

}  // namespace orrery::membership
