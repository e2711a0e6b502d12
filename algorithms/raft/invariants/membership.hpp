// Invariants of membership changes (thesis §4). They need no state besides the configurations in the Ghost.
#pragma once

#include <string_view>

#include "algorithms/raft/invariants/server_event.hpp"

namespace orrery::raft {

/// For a leader that appends a configuration at `index`.
void check_membership_change(const ServerEvent& event, LogIndex index);
void check_configuration_in_use(const ServerEvent& event);
void check_candidate_is_voter(const ServerEvent& event);
/// For a server that acts as if it had been removed. `how` says what it does.
void check_retirement(const ServerEvent& event, std::string_view how);
/// The servers that have not booted yet, or have the replica identity under which `configuration` lets them vote.
ServerSet able_to_vote(const ServerEvent& event, const Configuration& configuration);

/// Whether the server votes in its latest configuration, or in one that it may still fall back to.
[[nodiscard]] bool may_be_voter(const Ghost& ghost, const Server& server, NodeId node);

}  // namespace orrery::raft
