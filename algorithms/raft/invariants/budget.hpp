// How many messages Raft may send for what its clients, timers and faults ask of it.
#pragma once

#include <cstdint>
#include <memory>

#include "algorithms/process/message_budget.hpp"

namespace orrery::raft {

inline constexpr ClaimInfo message_budget_info{
    .name = "raft.message_budget",
    .kind = ClaimKind::always,
    .about =
        "Client requests, heartbeats, vote requests and snapshot chunks stay within what the clients' operations, "
        "the timers and the size of the cluster justify.",
    .early = true,
    .title = "No message floods the network"};

/// `client_retry` is the shortest time after which any client retries.
[[nodiscard]] std::shared_ptr<const MessageBudget> message_budget(std::uint64_t servers, Duration client_retry);

}  // namespace orrery::raft
