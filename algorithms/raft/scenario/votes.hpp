// The vote count of a server's current election (§5.2), for reports that explain why an election was lost.
#pragma once

#include <cstdint>
#include <optional>

#include "algorithms/process/tally.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

/// Empty if the server is not requesting votes, or needs two majorities (§4.3), which one count cannot express.
[[nodiscard]] inline std::optional<Tally> votes_of(const Process& process) {
  const Server* server = process.as<Server>();
  if (server == nullptr) return std::nullopt;
  const Role role = server->state.role;
  const Voters& voters = server->state.membership->voters;
  if ((role != Role::candidate && role != Role::pre_candidate) || !voters.outgoing.empty()) return std::nullopt;
  const std::uint32_t count = voters.incoming.count();
  Tally tally{role == Role::candidate ? "vote" : "pre-vote", {}, count, count / 2 + 1};
  for (std::uint32_t rank = 0; rank < ServerSet::size_max; ++rank)
    if ((voters.incoming & server->state.votes).has(rank)) tally.from.push_back(rank);
  return tally;
}

}  // namespace orrery::raft
