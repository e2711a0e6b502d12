// What lock services promise, for all of them: judged from what services, clients and storages say happened, so that
// one judge serves every recipe. Truth (grants) and belief (holds) are kept apart. A recipe's system says which of the
// claims it makes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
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
  holder_keeps_lock,
  free_lock_acquired,
};
inline constexpr std::size_t claim_count = static_cast<std::size_t>(Claim::free_lock_acquired) + 1;

[[nodiscard]] std::span<const ClaimInfo> claim_infos();

using LockStep = CheckedStep<Claim>;

/// The timers of one client.
struct ClientTimes {
  Duration renew{};  ///< 0: it never renews
  Duration valid{};  ///< how long it relies on a lease or a session
  Duration drift{};  ///< what it subtracts from a lease
};

/// How the judge is to read what it sees.
struct JudgeConfig {
  std::vector<Claim> claims;            ///< that the recipe makes, in ascending order
  bool independent = false;             ///< each server is a service of its own
  std::uint32_t quorum = 1;             ///< so many must extend a lease
  Duration drift{};                     ///< the highest of ClientTimes::drift
  std::vector<NodeId> indispensable{};  ///< no progress is promised while one of these is down
  /// How long a wait that has timed out still counts. Only for servers with heartbeats: without another event, the
  /// checker could not notice that the client has stopped trying.
  Duration retry_time{};
  std::vector<NodeId> servers{};
  std::int64_t servers_down_max = 0;   ///< how many may be down while clients must still get a free lock
  std::int64_t servers_needed = 0;     ///< no progress is promised while fewer are up
  std::vector<ClientTimes> clients{};  ///< by NodeId
  /// What a client may have to wait for before it gets a lock that nobody uses.
  std::function<DeadlineTerms(const ScenarioDelays&)> recovery_terms{};
};
[[nodiscard]] std::unique_ptr<Judge> make_judge(std::shared_ptr<const JudgeConfig> config);

}  // namespace orrery::locking
