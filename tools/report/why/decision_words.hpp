// The text of `orrery why`: how the failure rate of reruns rises during a run, and at which event it rises most.
#pragma once

#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/search/futures.hpp"
#include "sim/trace/json_value.hpp"

namespace orrery::tools {

using trace::Json;

/// Whether the reruns support naming Decision::turning: the failure rate rises significantly, and at that very event.
[[nodiscard]] bool has_decisive_event(const sim::Decision& decision);

/// One row of the table: a step of the scenario, or an event if it has no steps. In a long run, similar rows are
/// omitted.
struct DecisionRow {
  std::string when;       ///< `3`: the step; `1.2s`: the time; empty: the start
  std::string what;       ///< as the scenario writes the step; or the event
  unsigned percent = 0;   ///< of the reruns from this point that fail
  bool decisive = false;  ///< the failure rate rose most here
};
[[nodiscard]] std::vector<DecisionRow> rows_of(const sim::Plan& plan, const sim::Decision& decision);

/// `The failure rate rises most at ...: 12 % of reruns fail from just before this event, and 94 % ...`
[[nodiscard]] std::string sentence_of(const sim::Plan& plan, const sim::Decision& decision);

/// The JSON form, with every point that was examined.
[[nodiscard]] Json decision_json(const sim::Plan& plan, const sim::Decision& decision);

}  // namespace orrery::tools
