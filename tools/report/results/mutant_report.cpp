// The table is as wide as its longest mutant. What others published has a column where a mutant of the scenario has
// such a figure.
#include "tools/report/results/mutant_report.hpp"

#include <algorithm>
#include <map>
#include <ostream>

#include <fmt/format.h>

#include "tools/base/console/text.hpp"
#include "tools/base/input/loading.hpp"

namespace orrery::tools {
namespace {

std::string published_text(const PublishedEffort& published) {
  return published.who.empty() ? "" : fmt::format("{} {}", published.who, published.effort);
}

/// A column of this width, and what is between it and the next; nothing for a column that is left out.
std::string column(std::string_view text, std::size_t width) {
  return width == 0 ? "" : fmt::format("{:<{}}  ", text, width);
}

}  // namespace

std::vector<StrategyTotal> totals_of(const std::vector<MutantCell>& cells, const MutantScores& scores) {
  std::vector<StrategyTotal> totals;
  std::map<sim::StrategyKind, std::vector<std::uint64_t>> seeds;  // of what was found
  for (std::size_t i = 0; i < cells.size(); ++i) {
    if (!scores[i] || cells[i].mutant == canary) continue;
    auto total = std::ranges::find(totals, cells[i].strategy, &StrategyTotal::strategy);
    if (total == totals.end()) total = totals.insert(total, {cells[i].strategy});
    ++total->mutants;
    if (!scores[i]->found) continue;
    ++total->found;
    if (scores[i]->attempts > 0)  // 0: its process died, nobody knows when
      seeds[total->strategy].push_back(scores[i]->attempts);
  }
  for (StrategyTotal& total : totals) {
    std::vector<std::uint64_t>& own = seeds[total.strategy];
    std::ranges::sort(own);
    if (const std::size_t middle = (total.mutants - 1) / 2; middle < own.size()) total.median_seeds = own[middle];
  }
  return totals;
}

void write_mutant_table(Console& console, const std::vector<MutantCell>& cells, const MutantScores& scores) {
  std::size_t width = 0;
  for (const MutantCell& cell : cells) width = std::max(width, cell.mutant.size());
  std::size_t published_width = 0;
  std::string file;
  for (std::size_t i = 0; i < cells.size(); ++i) {
    const MutantCell& cell = cells[i];
    if (const std::string label = label_of(cell.scenario.plan); label != file) {
      file = label;
      published_width = 0;
      for (std::size_t j = i; j < cells.size() && label_of(cells[j].scenario.plan) == file; ++j)
        published_width = std::max(published_width, published_text(cells[j].published).size());
      console.out << fmt::format("{}\n  {:<{}}  {:<8} {:>7} {:>12} {:>9} {:>6}  {}{}\n",
                                 console.painted(Paint::strong, file), "mutant", width, "strategy", "seeds", "events",
                                 "time", "steps", column("published", published_width), "what failed");
    }
    if (!scores[i]) continue;
    const MutantScore& score = *scores[i];
    console.out << fmt::format("  {:<{}}  {:<8} {:>7} {:>12} {:>9} {:>6}  {}{}\n", cell.mutant, width,
                               word_of(cell.strategy), grouped(score.attempts), grouped(score.events),
                               rough_time(score.wall_ns), score.shrunk.empty() ? "-" : std::to_string(score.steps),
                               column(published_text(cell.published), published_width),
                               score.found ? score.what : console.painted(Paint::bad, "not found"));
    if (score.also_right > 0)
      console.out << fmt::format("  {:<{}}  {} also fails without the mutant, in {} of these runs\n", "", width,
                                 score.right_fails, grouped(score.also_right));
  }
  for (const StrategyTotal& total : totals_of(cells, scores))
    console.out << fmt::format("{:<7} {} of {} found, {}\n", word_of(total.strategy), total.found, total.mutants,
                               total.median_seeds ? fmt::format("half of all mutants were found within {}",
                                                                counted(*total.median_seeds, "seed"))
                               : 2 * total.found < total.mutants ? "fewer than half"
                                                                 : "median unknown");
}

}  // namespace orrery::tools
