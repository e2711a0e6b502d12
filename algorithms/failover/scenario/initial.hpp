// What is in a node's write-ahead log when a scenario starts.
#pragma once

#include <vector>

#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/message.hpp"

namespace orrery::failover {

/// The records that an initial member's log starts with (Parts::founding).
[[nodiscard]] std::vector<Message> founding_records(const Config& config, NodeId node);

}  // namespace orrery::failover
