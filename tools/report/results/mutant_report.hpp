// What `orrery mutants` says of its campaigns: a line for each, beside what it took others to find such a mistake, and
// for each strategy how many mistakes it found and how soon.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/system.hpp"
#include "sim/scenario/load.hpp"
#include "sim/search/strategy.hpp"
#include "tools/base/console/console.hpp"
#include "tools/report/results/mutant_score.hpp"

namespace orrery::tools {

/// Not a mistake: a claim that no run can keep, which every campaign must find.
inline constexpr std::string_view canary = "canary";

/// One campaign: one mutant, in one scenario, by one strategy.
struct MutantCell {
  std::string mutant;
  std::string source;
  PublishedEffort published;
  sim::StrategyKind strategy{};
  scenario::Scenario scenario;
  std::shared_ptr<const scenario::Scenario> right{};  ///< without the mutant; null of the canary
};
/// By cell; nothing: it was interrupted before that one was done.
using MutantScores = std::vector<std::optional<MutantScore>>;

/// A strategy over all its mutants; the canary is none.
struct StrategyTotal {
  sim::StrategyKind strategy{};
  std::uint64_t mutants = 0;
  std::uint64_t found = 0;
  /// After so many seeds half of all mutants were found, so that a strategy gains nothing by missing the difficult
  /// ones. Nothing: fewer than half were, or nobody knows when.
  std::optional<std::uint64_t> median_seeds{};
};
/// In the order in which the cells name the strategies. REQUIRES: cells.size() == scores.size().
[[nodiscard]] std::vector<StrategyTotal> totals_of(const std::vector<MutantCell>& cells, const MutantScores& scores);

/// A table for each scenario, and a line for each strategy.
void write_mutant_table(Console& console, const std::vector<MutantCell>& cells, const MutantScores& scores);

}  // namespace orrery::tools
