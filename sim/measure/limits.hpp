// Checks an entry of `expect.stats` against a pool of samples. A limit is met if it holds however the unfinished
// samples end, missed if it holds in none of those cases, and otherwise stays unchecked.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/measure/pool.hpp"
#include "sim/plan/plan.hpp"

namespace orrery::sim {

enum class LimitState : std::uint8_t { unchecked, met, missed };

struct LimitCheck {
  LimitState state = LimitState::unchecked;
  std::string actual{};  ///< the figure; `>2s` is a lower bound
  std::string doubt{};   ///< why it is unchecked; empty if there is no sample
  std::string remedy{};
  std::optional<std::uint64_t> seed{};  ///< of the run that has the most to do with the miss or the doubt
};

/// Without a summary, the test applies to each sample.
[[nodiscard]] LimitCheck check_limit(const Expectation::Statistic& limit, const Pool& pool);

/// Rounds the samples of one run, but none of them across a bound of the limit. So its verdict stays exact, unless that
/// needs a ratio that is close to the limit, or a confidence interval, which are then left unchecked.
void round_for_limit(const Expectation::Statistic& limit, Pool& pool);

/// Whether a test can only be checked on all runs together, as that of a mean can. An upper limit on a maximum, a lower
/// limit on a minimum and a test without a summary hold if they hold for each run.
[[nodiscard]] bool needs_all_runs(const Expectation::Statistic& limit);

/// Whether its figure grows with the number of runs, so that it says nothing about a campaign.
[[nodiscard]] bool depends_on_run_count(const Expectation::Statistic& limit);

/// `< 1s`, or `published 287ms within 0.1 (a paper)`.
[[nodiscard]] std::string expected_text(const Expectation::Statistic& limit);

}  // namespace orrery::sim
