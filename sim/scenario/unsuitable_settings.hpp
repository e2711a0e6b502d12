// Finds the settings that are outside their sensible ranges, defaults included. They are legal and often harmless, so
// only the report of a run that does not work names them (sim/run/settings_remarks.cpp).
#pragma once

#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/scenario/json_document.hpp"

namespace orrery::scenario {

/// A sentence for each of the few worst, the worst first. `document` is the plan's scenario with its picks. If they
/// choose its settings, the sentences have no values, so that a campaign can count equal ones.
[[nodiscard]] std::vector<std::string> unsuitable_settings(const sim::Plan& plan, const JsonValue& document);

}  // namespace orrery::scenario
