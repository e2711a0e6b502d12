// A failing walk is made again to record it, so the others record nothing.
#include "tools/engine/explore/walk_search.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/explore/walks.hpp"
#include "tools/engine/explore/boots.hpp"

namespace orrery::tools {
namespace {

void count_walk(const explore::Walk& walk, SearchCounts& counts) {
  counts.states += walk.moves + 1;
  counts.transitions += walk.moves;
  counts.events += walk.events;
  counts.checkers.add(walk.checkers);
  counts.levels.resize(std::max<std::size_t>(counts.levels.size(), walk.depth + 1));
  for (std::size_t depth = 0; depth <= walk.depth; ++depth) ++counts.levels[depth];
}

}  // namespace

Exploration walks_from(const SearchStart& start, const SearchLimits& limits, SearchTimer& timer, std::uint64_t states,
                       const explore::Sampled& known) {
  constexpr std::uint32_t usual_moves = 200;
  constexpr std::uint64_t walks_per_boot = 4;
  const std::uint32_t moves = limits.depth == SearchLimits().depth ? usual_moves : limits.depth;
  const bool samples = limits.samples && limits.proves;
  Boots boots(start);
  std::optional<explore::Walker> walker;
  Exploration result{Exploration::End::found, {.levels = {0}}};
  SearchCounts& counts = result.counts;
  counts.checkers.sampled = known;
  for (std::uint64_t number = limits.first_walk;; ++number) {
    if (!walker || (boots.have_choices() && number % walks_per_boot == 0)) {
      InitialState initial = boots.sample(number);
      result.acts = std::move(initial.boots);
      if (!initial.world) return result;
      walker.emplace(*std::move(initial.world), start.budget, start.equivalence, samples);
      counts.checkers.sampled.add(boots.sampled());
    }
    if (samples && counts.checkers.sampled.timing) walker->vary_timing();
    const sim::MilestoneMark milestones;
    const explore::Walk walk = walker->walk(number, moves);
    count_walk(walk, counts);
    if (walk.fails) {
      milestones.rewind();
      static_cast<void>(walker->walk(number, moves, &result.acts));
      return result;
    }
    if (const std::optional<Exploration::End> limit = timer.limit_reached(counts.states)) return {*limit, counts};
    if (counts.states >= states) return {Exploration::End::states, counts};
    if (timer.is_report_due()) limits.progress(counts);
  }
}

}  // namespace orrery::tools
