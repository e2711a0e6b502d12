// How many messages failover may send for what its clients, timers and faults ask of it.
#pragma once

#include <memory>

#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/message_budget.hpp"

namespace orrery::failover {

inline constexpr ClaimInfo message_budget_info{
    .name = "failover.message_budget",
    .kind = ClaimKind::always,
    .about =
        "Client requests, heartbeats and the monitors' broadcasts stay within what the clients' operations, the "
        "timers and the failovers justify.",
    .early = true,
    .title = "No message floods the network"};

/// For the nodes and monitors alone, where the store's clients work for another system.
[[nodiscard]] std::shared_ptr<const MessageBudget> store_budget(std::shared_ptr<const Config> config);
/// Also bounds the requests of clients that each run the operations of a workload.
[[nodiscard]] std::shared_ptr<const MessageBudget> budget_with_clients(const std::shared_ptr<const Config>& config);

}  // namespace orrery::failover
