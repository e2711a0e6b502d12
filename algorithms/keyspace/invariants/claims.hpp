// The properties of the keyspace's Redis commands.
#pragma once

#include <memory>
#include <span>

#include "algorithms/keyspace/protocol/keyspace.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::keyspace {

[[nodiscard]] std::span<const ClaimInfo> claim_infos();
/// `initial` is the state machine that the servers start with.
[[nodiscard]] std::unique_ptr<Judge> make_judge(const Keyspace& initial);

}  // namespace orrery::keyspace
