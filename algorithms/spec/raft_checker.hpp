// Checks any implementation of Raft by its state records. It allows what correct libraries do: pre-votes, learners,
// joint consensus, snapshots, and writes that are still in flight when a server crashes.
#pragma once

#include <functional>
#include <memory>

#include "algorithms/process/claim.hpp"

namespace orrery::spec {

/// Whether a packet carries something new from the code under test, unlike an ACK or a retransmission of its kernel.
/// It sees a node's packets in order.
using IsNewMessage = std::function<bool(NodeId from, const Send& packet)>;

/// Without `is_new_message`, every packet is one.
[[nodiscard]] std::unique_ptr<Judge> make_raft_checker(IsNewMessage is_new_message = {});

}  // namespace orrery::spec
