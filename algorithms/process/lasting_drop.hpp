// Statistics of a sequence of successes and failures: where the failures cluster, whether that lasts to the end, and
// how unlikely it is by chance. Only the four basic operations are used, so results are the same on every machine.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

namespace orrery {

struct FailureCount {
  std::size_t all = 0;     // layout: allow size_t-member, never encoded
  std::size_t failed = 0;  // layout: allow size_t-member, never encoded

  void add(bool has_failed) {
    ++all;
    failed += has_failed ? 1 : 0;
  }
  [[nodiscard]] double fraction() const {
    return all == 0 ? 0 : static_cast<double>(failed) / static_cast<double>(all);
  }
  [[nodiscard]] bool is_majority() const { return 2 * failed > all; }
};

/// The positions [begin, end) of a sequence. The first and the last are failures.
struct Drop {
  std::size_t begin = 0;  // layout: allow size_t-member, never encoded
  std::size_t end = 0;    // layout: allow size_t-member, never encoded
};

/// The stretch in which successes are more than a tenth rarer than `usual_failures` suggests, unless it is over. It is
/// over once the successes after it outnumber, three times over, the longest series of successes within it.
[[nodiscard]] std::optional<Drop> lasting_drop(const std::vector<bool>& has_failed, double usual_failures);

/// What is believed about the probability of a failure: a beta distribution with these parameters. Both are above 0.
struct FailureBelief {
  double failures = 1;
  double successes = 1;
};

/// The probability of at least as many failures as `seen`. Values below 1e-12 are not exact.
[[nodiscard]] double probability_of(const FailureCount& seen, const FailureBelief& belief);

}  // namespace orrery
