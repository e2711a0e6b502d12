// What the store's work may cost in messages. The keys that a change of the ring may move are in claims.hpp.
#pragma once

#include <memory>

#include "algorithms/process/message_budget.hpp"
#include "algorithms/store/protocol/options.hpp"

namespace orrery::store {

inline constexpr ClaimInfo work_claim = titled(
    "Messages are proportional to the work",
    {"store.bounded_messages", ClaimKind::always,
     "An operation costs one read at the replicas of each active configuration and one write, again after each `retry` "
     "and each change of the ring. A change is announced once, and a node sends one heartbeat per `heartbeat`."});

[[nodiscard]] std::shared_ptr<const MessageBudget> message_budget(const std::shared_ptr<const Config>& config);

}  // namespace orrery::store
