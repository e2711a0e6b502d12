// Policy: one concept for all ways to pick a backend, and a value that holds any of them. A policy is pure: the same
// hosts, occasion and dice give the same pick, on every machine.
#pragma once

#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>

#include "algorithms/cluster/balancing/protocol/bounded_hash.hpp"
#include "algorithms/cluster/balancing/protocol/least_loaded.hpp"
#include "algorithms/cluster/balancing/protocol/peak_ewma.hpp"
#include "algorithms/cluster/balancing/protocol/rotation.hpp"
#include "algorithms/process/fields.hpp"

namespace orrery::balancing {

/// `pick(hosts, occasion, dice)`: one of the candidates, or none where the policy has a reason to ask nobody now.
/// REQUIRES: there is a candidate.
template <class P>
concept Policy = std::copyable<P> && Described<P> &&
    requires(P& policy, const Hosts& hosts, const Occasion& occasion, Dice& dice) {
  { policy.pick(hosts, occasion, dice) } -> std::convertible_to<std::optional<Slot>>;
};
static_assert(Policy<Random> && Policy<RoundRobin> && Policy<SmoothWeightedRoundRobin> && Policy<LeastConnections> &&
              Policy<LeastRequest> && Policy<PeakEwma>);

enum class PolicyKind : std::uint8_t {
  random,
  round_robin,
  weighted_round_robin,
  least_connections,
  least_request,
  peak_ewma,
  bounded_hash,
};

/// How the policies are set.
struct PolicyConfig {
  PolicyKind kind = PolicyKind::least_request;
  std::uint32_t choices = 2;
  Ratio bias{1'000'000'000};
  Duration decay{};
  Ratio factor{1'250'000'000};
  FailureRules failures;                      ///< weighted_round_robin
  std::shared_ptr<const hashing::Ring> ring;  ///< bounded_hash: over all backends
};

/// Any policy. Each part is there and only the one in use changes: the whole is a described value.
struct AnyPolicy {
  PolicyKind kind{};
  Random random;
  RoundRobin round_robin;
  SmoothWeightedRoundRobin weighted_round_robin;
  LeastConnections least_connections;
  LeastRequest least_request;
  PeakEwma peak_ewma;
  BoundedHash bounded_hash;
  ORRERY_DESCRIBE_AS("BalancingPolicy", AnyPolicy, kind, random, round_robin, weighted_round_robin, least_connections,
                     least_request, peak_ewma, bounded_hash);
};
[[nodiscard]] AnyPolicy make_policy(const PolicyConfig& config);
/// Nothing: nobody is to be asked now. REQUIRES: there are candidates; `config` is the one that the policy was made of.
[[nodiscard]] std::optional<Slot> pick(AnyPolicy& policy, const PolicyConfig& config, const Hosts& hosts,
                                       const Occasion& occasion, Dice& dice, const Rules& rules = {});
/// An attempt at a backend has ended, after `took`. Returns whether that makes the policy skip the backend.
bool ended(AnyPolicy& policy, const Hosts& hosts, Slot slot, bool good, Duration took, Monotonic now);

}  // namespace orrery::balancing
