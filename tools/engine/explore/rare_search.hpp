// Model checking from the rare points of one run (rare_moments.hpp), for `explore --at rare` and for campaigns. No
// search order gets far in a state space of that size, so each point gets several small searches: all short runs, all
// short runs with the stalest messages redelivered, and long random walks with their own budgets and operations.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/scenario/load.hpp"
#include "tools/engine/explore/exploration.hpp"

namespace orrery::tools {

struct RareFinding {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  std::string claim;  ///< the reachability property that marks the point
  SearchStart start;
  SearchLimits limits;
  Exploration exploration;
};

struct RareSearch {
  std::uint64_t moments = 0;
  std::uint64_t states = 0;
  std::uint64_t events = 0;  ///< of the searches, and of the runs that led to their starting points
  bool run_fails = false;    ///< the run fails even without a search
  std::optional<RareFinding> found{};
  explore::CheckerUse checkers{};
};

/// Searches from the run of `seed` until a failure is found. `limits` apply to each point, except that `time` is the
/// total. If `order` is given, only that order is used, with the budget of `words`; otherwise all the searches
/// described above run. Throws BadInput if worlds can't be copied, and whatever explore_from() throws.
[[nodiscard]] RareSearch search_rare_moments(const scenario::Scenario& scenario, std::uint64_t seed,
                                             const StartWords& words, const SearchLimits& limits,
                                             std::optional<explore::Order> order);

}  // namespace orrery::tools
