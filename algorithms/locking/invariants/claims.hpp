// What lock services promise, for all of them: judged from what services, clients and storages say happened, so that
// one judge serves every recipe. Truth (grants) and belief (holds) are kept apart. A recipe's system says which of the
// claims it makes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "algorithms/locking/invariants/checked_step.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::locking {

/// In the order of claim_infos().
enum class Claim : std::uint8_t {
  server_exclusion,
  belief_exclusion,
  resource_never_goes_back,
  tokens_grow,
  release_frees_own,
  never_resurrected,
  not_given_up_early,
  unlocks_all,
  progress,
  waited,
  hold_lost,
  write_fenced,
  lease_expired,
};
inline constexpr std::size_t claim_count = static_cast<std::size_t>(Claim::lease_expired) + 1;

[[nodiscard]] std::span<const ClaimInfo> claim_infos();

using LockStep = CheckedStep<Claim>;

/// How the judge is to read what it sees.
struct JudgeConfig {
  std::vector<Claim> claims;            ///< that the recipe makes, in ascending order
  bool independent = false;             ///< each server is a service of its own
  std::uint32_t quorum = 1;             ///< so many must extend a lease
  Duration drift{};                     ///< what a client takes off its lease
  std::vector<NodeId> indispensable{};  ///< no progress is promised while one of these is down
  /// How long a wait that has timed out still counts. Only for servers with heartbeats: without another event, the
  /// checker could not notice that the client has stopped trying.
  Duration retry_time{};
};
[[nodiscard]] std::unique_ptr<Judge> make_judge(std::shared_ptr<const JudgeConfig> config);

}  // namespace orrery::locking
