// Model checking, from a request to a result. The search runs in a supervised process, so the code under test may
// crash or hang. `orrery explore` and orrery::Test both call this.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/base/input/loading.hpp"
#include "tools/engine/explore/exploration.hpp"
#include "tools/engine/explore/found_run.hpp"
#include "tools/engine/verdict/tally.hpp"

namespace orrery::tools {

struct ModelCheckRequest {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  const scenario::Scenario& scenario;
  StartWords start{};
  SearchLimits limits{};  ///< its `progress` is called in the process of the search
  /// Instead of one search, small ones from the points where each seed first reaches a reachability property.
  bool from_rare_points = false;
  std::optional<explore::Order> rare_order{};  ///< see search_rare_moments()
  std::string file{};  ///< for a counterexample; empty: one in the current directory, named after the scenario
  Overrides overrides{};  ///< that the scenario was loaded with, for the counterexample's origin
  std::function<void()> on_search_end{};              ///< called in the process of the search; may be empty
  std::function<void(std::string_view)> on_output{};  ///< gets that process's standard error; may be empty

  /// Sets where the search starts, as `--at` does: a time, "end" or "rare"; empty: at boot. Throws BadInput.
  void start_at(const std::string& point);
};

/// The start that the scenario's own `explore` names; empty if it names none.
[[nodiscard]] std::string written_start(const scenario::Scenario& scenario);

/// What a result applies to.
struct SearchScope {
  std::uint64_t seed = 0;
  Duration start{};
  explore::Order order{};
  std::uint32_t depth = 0;
  std::string size{};  ///< the nodes and the budget, in words
  std::uint64_t terms = 0;
  explore::Costs budget{};
  bool instant_disks = false;
  std::vector<std::pair<std::string, std::string>> operations{};  ///< each client and what it may ask
  std::vector<std::string> checked{};                             ///< properties
  std::vector<std::string> unchecked{};

  explore::StateEquivalence merging{};  ///< which states count as one
};

/// The searches from rare points.
struct RareSearches {
  std::uint64_t seeds = 0;
  std::uint64_t points = 0;
  std::vector<std::uint64_t> failing_seeds{};  ///< whose runs fail even without a search
  std::string property{};                      ///< that marks the point from which a counterexample was found
};

struct ModelCheck {
  std::string target;
  Exploration::End end{};
  SearchScope scope{};  ///< from rare points: only with a counterexample
  SearchCounts counts{};
  std::uint64_t sampling_walks = 0;
  std::optional<RareSearches> rare{};
  std::optional<FoundRun> found{};
  bool is_shortest = false;
  std::string file{};  ///< that has the counterexample
  std::uint64_t wall_ns = 0;
  PassEvidence evidence{};
  std::vector<Obligation> obligations{};
  std::string why_not_saved{};  ///< if the request named no file, and none could be written

  [[nodiscard]] Tally tally() const;
};

/// Throws BadInput, Nondeterminism and Defect. REQUIRES: this process has one thread.
[[nodiscard]] ModelCheck model_check(const ModelCheckRequest& request);

}  // namespace orrery::tools
