// The ghost state of the claims: for each balancer the books that it should have. What it says happened is held against
// the messages that it sent and got; what the books conclude is their own arithmetic: none of it is the balancer's.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "algorithms/cluster/balancing/protocol/messages.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::balancing {

/// A backend as a balancer should see it. Times are true time.
struct SeenBackend {
  bool up = true;                   ///< by its checks
  bool by_checks = true;            ///< that counts
  bool told_out = false;            ///< its monitor says so
  std::uint32_t checks_failed = 0;  ///< in a row, up to now
  std::uint32_t checks_good = 0;
  std::uint64_t round = 0;  ///< of the last check that was sent to it
  Duration round_sent{};
  std::uint64_t answered_round = 0;  ///< of checks, the last that it answered in time
  std::uint64_t checked_well = 0;    ///< the number of the event of its last good check
  bool pooled = true;                ///< as operators have it, and the balancer's journal
  bool ejected = false;
  Duration ejected_at{};
  std::uint32_t ejections = 0;  ///< that count: each interval without one takes one off
  std::uint64_t errors = 0;     ///< in a row, since its last success or the end of its last ejection
  std::uint32_t good = 0;       ///< attempts that ended in this interval
  std::uint32_t all = 0;
  bool compared = false;  ///< its success rate was, at the end of the last interval
  double rate = 0;
  bool grows = false;  ///< it has come back at `back`, and its weight is whole only after a while
  Duration back{};
  std::uint32_t active = 0;
  std::uint64_t picks = 0;         ///< in the present period
  std::optional<Duration> failed;  ///< an attempt did, last
  Duration asked{};                ///< last
  [[nodiscard]] bool available() const { return pooled && (up || !by_checks) && !told_out && !ejected; }
};

/// An attempt that was sent and has not ended.
struct SeenAttempt {
  AttemptId id{};
  NodeId backend = no_node;
  Duration sent{};
  Monotonic sent_by_clock{};  ///< the balancer's, which times it out
  NodeId client = no_node;
  std::vector<NodeId> earlier{};  ///< the backends of its request's earlier attempts
  bool is_refused = false;        ///< its connection was
};

struct Books {
  const Options* options = nullptr;  ///< of this balancer
  std::multimap<AttemptId, SeenAttempt> attempts;
  std::vector<SeenAttempt> said;      ///< what the balancer says that it sends, until it is seen to
  Status last_status{};               ///< of the attempt that has ended last, which a retry follows at once
  std::uint64_t last_ended = 0;       ///< the number of the event in which it did
  std::vector<NodeId> tried;          ///< if that one has failed: the backends of its request, its own included
  std::vector<SeenBackend> backends;  ///< by slot
  std::uint64_t received = 0;         ///< requests
  std::uint64_t answered = 0;
  std::uint64_t active = 0;   ///< attempts
  std::uint64_t retries = 0;  ///< attempts that repeat another
  std::uint64_t available = 0;
  std::uint64_t pooled = 0;                    ///< backends that are to get requests
  std::vector<std::pair<Lsn, Pooled>> orders;  ///< of operators, in the journal
  std::uint64_t swept = 0;                     ///< the number of the event in which the last interval ended

  // weights and periods
  bool exact = true;          ///< all weights are whole, and have been since before the present period
  Duration exact_from{};      ///< where they are not: when they surely are again
  bool lowered = false;       ///< upset_cycle() was called since the candidates changed
  std::uint64_t picks = 0;    ///< in the present period
  std::uint64_t period = 0;   ///< how many there are in one
  std::uint64_t common = 1;   ///< greatest common divisor of the candidates' weights
  std::uint64_t weights = 0;  ///< the sum of the candidates', in units of `common`

  /// A weight was lowered or a backend skipped, so no period is exact until the candidates change.
  void upset_cycle() {
    lowered = true;
    exact = false;
    exact_from = Duration::max();
  }
};

struct Ghost {
  std::vector<Books> books;  ///< by balancer
  bool begun = false;
  /// Since the last fault, a backend has run out of memory or disk space, or a balancer's pool has been empty.
  bool has_run_out = false;
};

/// Whether `active` of `all` attempts are no more than ceil(factor * all * weight / weights). REQUIRES: active > 0, and
/// factor at most 1000; all * weights below 2^53.
[[nodiscard]] constexpr bool within_bound(std::uint64_t active, std::uint64_t all, Ratio factor, std::uint64_t weight,
                                          std::uint64_t weights) {
  constexpr std::uint64_t billion = 1'000'000'000;
  // (active - 1) * weights < factor * all * weight, the factor split into its whole part and the rest
  const auto parts = static_cast<std::uint64_t>(factor.parts_per_billion);
  const std::uint64_t fair = all * weight;
  const std::uint64_t left = (active - 1) * weights;
  const std::uint64_t whole = parts / billion * fair;
  if (left < whole) return true;
  const std::uint64_t more = left - whole;
  return more <= fair && more < (fair / billion * (parts % billion) + fair % billion * (parts % billion) / billion +
                                 (fair % billion * (parts % billion) % billion == 0 ? 0U : 1U));
}

/// Whether a weight is no more than a backend has that came back `since` ago, and whose whole weight comes after
/// `window`: its part in proportion to time, or the least share of it, or 1. REQUIRES: since >= 0, window at most 15
/// min.
[[nodiscard]] constexpr bool within_growth(std::uint32_t weight, std::uint32_t whole, Duration since, Duration window,
                                           Ratio least) {
  if (weight <= 1 || since >= window) return true;
  if (std::int64_t{weight} * window.count() <= std::int64_t{whole} * since.count()) return true;
  return std::int64_t{weight} * 1'000'000'000 <= std::int64_t{whole} * least.parts_per_billion;
}

/// Whether a rate of `rate` is further below the mean of `rates` than so many thousandths of their standard deviations;
/// rates are in parts per million, and one of them of rounding is forgiven in each step. `distance_squares`: the sum of
/// the squares of the distances of all rates from their mean.
[[nodiscard]] constexpr bool far_below(double rate, double mean, double distance_squares, std::size_t count,
                                       std::uint32_t deviations) {
  const double factor = double(deviations) / 1000;
  const double distance = mean - rate + 2 + factor;
  return distance > 0 && distance * distance * double(count) >= factor * factor * distance_squares;
}

}  // namespace orrery::balancing
