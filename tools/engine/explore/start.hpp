// The initial state and the bounds of a search. A search always starts at the end of a scenario's steps, the last of
// which is a freeze, so every counterexample is that scenario with additional steps.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/budget.hpp"
#include "sim/explore/state_equivalence.hpp"
#include "sim/scenario/load.hpp"
#include "sim/trace/json_value.hpp"

namespace orrery::tools {

using trace::Json;

/// Options given in addition to the scenario's own `explore`.
struct StartWords {                         // NOLINT(bugprone-exception-escape): JSON moves without throwing
  Json budget = Json::object();             ///< members of `explore`
  std::optional<std::uint64_t> operations;  ///< how many operations to take from its workloads
  std::optional<Duration> at;               ///< a time in its run; nullopt: the very start
  bool at_end = false;                      ///< start after its last step
  bool exact = false;                       ///< see equivalence_of()
};

struct SearchStart {  // NOLINT(bugprone-exception-escape): likewise
  Json document;      ///< a scenario whose steps end there
  sim::Plan plan;
  sim::World world;
  explore::Budget budget;
  explore::StateEquivalence equivalence;
  std::vector<std::string> operations;      ///< the text of each entry in Budget::asks
  std::vector<sim::WrittenClaim> left_out;  ///< properties written in the scenario that `plan` lacks
  bool is_at_boot = false;
};

/// Throws BadInput if the point in time or an operation does not exist, or if this system's worlds can't be copied.
[[nodiscard]] SearchStart start_of(const scenario::Scenario& scenario, const StartWords& words);
/// Throws BadInput if the scenario's system runs unmodified binaries.
void refuse_programs(const scenario::Scenario& scenario);

/// Replaces the clients' operations with `count` operations chosen uniformly from the scenario's workloads.
void draw_operations(SearchStart& start, std::uint64_t count, std::uint64_t luck);

}  // namespace orrery::tools
