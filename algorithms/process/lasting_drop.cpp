#include "algorithms/process/lasting_drop.hpp"

#include <algorithm>

namespace orrery {
namespace {

/// The stretch from `first` on that has the most failures beyond the fraction `allowed` (Kadane's algorithm).
std::optional<Drop> worst_stretch(const std::vector<bool>& has_failed, std::size_t first, double allowed) {
  std::optional<Drop> worst;
  double most = 0;
  double excess = 0;
  for (std::size_t begin = first, i = first; i < has_failed.size(); ++i) {
    excess += (has_failed[i] ? 1 : 0) - allowed;
    if (excess <= 0) {
      excess = 0;
      begin = i + 1;
    } else if (excess >= most) {
      most = excess;
      worst = {begin, i + 1};
    }
  }
  return worst;
}

std::size_t longest_series_of_successes(const std::vector<bool>& has_failed, const Drop& drop) {
  std::size_t longest = 0;
  for (std::size_t length = 0, i = drop.begin; i < drop.end; ++i) {
    length = has_failed[i] ? 0 : length + 1;
    longest = std::max(longest, length);
  }
  return longest;
}

}  // namespace

std::optional<Drop> lasting_drop(const std::vector<bool>& has_failed, double usual_failures) {
  const double allowed = usual_failures + (1 - usual_failures) / 10;
  std::optional<Drop> drop = worst_stretch(has_failed, 0, allowed);
  while (drop && has_failed.size() - drop->end >= 3 * (longest_series_of_successes(has_failed, *drop) + 1))
    drop = worst_stretch(has_failed, drop->end, allowed);
  return drop;
}

/// Sums the beta-binomial distribution outward from `seen`, in multiples of that term, which itself could underflow.
double probability_of(const FailureCount& seen, const FailureBelief& belief) {
  constexpr double decisive = 1e12;
  const auto n = static_cast<double>(seen.all);
  const auto ratio_to_next = [&](std::size_t failures) {
    const auto k = static_cast<double>(failures);
    return (n - k) * (belief.failures + k) / ((k + 1) * (belief.successes + n - k - 1));
  };
  double at_least = 1;
  double term = 1;
  for (std::size_t k = seen.failed; k < seen.all && at_least < decisive; ++k) {
    term *= ratio_to_next(k);
    at_least += term;
  }
  double fewer = 0;
  term = 1;
  for (std::size_t k = seen.failed; k > 0 && fewer < decisive * at_least; --k) {
    term /= ratio_to_next(k - 1);
    fewer += term;
  }
  return at_least / (at_least + fewer);
}

}  // namespace orrery
