// Policies that look at no load: random, round robin, and smooth weighted round robin, which interleaves: of weights
// 5, 1, 1 it makes a a b a c a a and not a a a a a b c (nginx, commit 52327e0627f4 of 2012).
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "algorithms/cluster/balancing/protocol/rules.hpp"
#include "algorithms/cluster/balancing/protocol/types.hpp"

namespace orrery::balancing {

/// Each candidate with a chance in proportion to its weight. O(candidates) where weights
/// differ.
struct Random {
  ORRERY_DESCRIBE_AS("RandomPolicy", Random);
  [[nodiscard]] Slot pick(const Hosts& hosts, const Occasion& occasion, Dice& dice);
};

/// One after the other, whatever their weights. O(log candidates).
struct RoundRobin {
  Slot next = 0;
  ORRERY_DESCRIBE_AS("RoundRobinPolicy", RoundRobin, next);
  [[nodiscard]] Slot pick(const Hosts& hosts, const Occasion& occasion, Dice& dice);
};

/// How smooth weighted round robin takes failures, as nginx does.
struct FailureRules {
  std::uint32_t max_fails = 0;                       ///< 0: failures change nothing
  Duration fail_timeout = std::chrono::seconds(10);  ///< and one who has failed so often is not picked for this long
  ORRERY_DESCRIBE(FailureRules, max_fails, fail_timeout);

  /// nginx times failures with a clock of whole seconds, which adds up to one to `fail_timeout`. It has no shorter
  /// unit, so a timeout with a fraction is exact.
  [[nodiscard]] Duration clock_tick() const {
    constexpr Duration second = std::chrono::seconds(1);
    return fail_timeout % second == Duration(0) ? second : Duration(1);
  }
};
/// What smooth weighted round robin remembers of one candidate's failures.
struct Failures {
  std::uint32_t lowered = 0;  ///< its effective weight is below its weight by this
  std::uint32_t fails = 0;
  Monotonic accessed{};  ///< when it failed last
  Monotonic checked{};   ///< likewise, or when it was picked again after the timeout
  ORRERY_DESCRIBE_AS("BalancedFailures", Failures, lowered, fails, accessed, checked);
};

/// Each pick adds its weight to every candidate's counter, takes the greatest (the first of equals) and subtracts the
/// sum of all weights from it. As long as candidates and weights stay the same, the counters are all 0 again after each
/// sum(w) / gcd(w) picks, in which each was picked exactly w / gcd(w) times. O(candidates).
///
/// With max_fails a failure lowers the candidate's effective weight by weight / max_fails, down to 0, and each pick
/// that it takes part in raises it by 1; it takes part in none while it has failed max_fails times and fail_timeout is
/// not over. If that leaves nobody, nobody is picked until it is over for one of them. Failures of an only backend
/// change nothing.
// source: nginx 1.29, src/http/ngx_http_upstream_round_robin.c, ngx_http_upstream_get_peer and _free_round_robin_peer;
// until 1.11.5 all was forgiven where nobody was left (CHANGES)
struct SmoothWeightedRoundRobin {
  std::vector<std::int64_t> current;  ///< by slot; their sum is 0
  std::uint64_t changes = 0;          ///< Hosts::changes as last seen: the counters begin anew with each
  FailureRules rules;
  std::vector<Failures> failures;  ///< by slot; empty: none since the last change
  ORRERY_DESCRIBE_AS("SmoothWeightedRoundRobinPolicy", SmoothWeightedRoundRobin, current, changes, rules, failures);
  [[nodiscard]] std::optional<Slot> pick(const Hosts& hosts, const Occasion& occasion, Dice& dice);
  /// One pick among `among` instead of all candidates. REQUIRES: `among` is not empty.
  [[nodiscard]] std::optional<Slot> pick_among(const Hosts& hosts, const std::vector<Slot>& among, Monotonic now,
                                               const Rules& protocol = {});
  /// An attempt has ended. Returns whether that makes it skip the backend.
  bool ended(const Hosts& hosts, Slot slot, bool good, Monotonic now);

 private:
  void begin_anew(const Hosts& hosts);
  [[nodiscard]] Monotonic coarse(Monotonic now) const { return now - now.time_since_epoch() % rules.clock_tick(); }
  [[nodiscard]] bool shunned(Slot slot, Monotonic now) const;
  [[nodiscard]] std::uint32_t effective(const Hosts& hosts, Slot slot) const;
};

}  // namespace orrery::balancing
