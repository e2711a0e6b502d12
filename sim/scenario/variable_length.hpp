// Runs of variable length, whose "duration" is an object. Most bugs show within seconds, so a campaign finds more of
// them with many short runs and a few long ones.
#pragma once

#include <optional>
#include <string_view>

#include "sim/scenario/binding.hpp"

namespace orrery::scenario {

/// Nothing if the value is missing or is something else, such as a condition.
[[nodiscard]] std::optional<Spread> time_in(const JsonValue& object, std::string_view key);

/// When the recovery period of the longest run begins. Nothing without a valid "duration.max".
[[nodiscard]] std::optional<Duration> written_fault_period(const JsonValue& root);

/// Applies "duration.faults" and removes it. The scenario is written for its longest run, so the times of its faults
/// and workloads are compressed to fit the shorter one. Invalid values are left for the binder to report. REQUIRES: the
/// picks are resolved.
void shorten_run(JsonValue& root);

/// Checks the keys of "duration", and returns the value that holds the length of the run. Null after an error.
[[nodiscard]] const JsonValue* length_in(const JsonValue& duration, const Reader& read);

/// Binds "duration.after_recovery" and "duration.grace". REQUIRES: the rest of the plan is bound.
void bind_variable_end(Binding& binding);

}  // namespace orrery::scenario
