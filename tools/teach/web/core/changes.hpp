// Turns a user's manual changes to a run into steps of its scenario. A changed run is just the run of a changed
// scenario, so it can be saved and reproduces the same digest anywhere.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include <nlohmann/json.hpp>

#include "algorithms/process/types.hpp"
#include "sim/scenario/load.hpp"
#include "tools/teach/web/core/timeline.hpp"

namespace orrery::web {

using Json = nlohmann::ordered_json;

/// An action of the scenario language, such as `{"crash": "n1", "for": "300ms"}`, and when it is applied.
struct Change {
  Duration at{};            ///< after everything that happens up to then
  std::uint32_t steps = 0;  ///< the scenario's own steps that are done by then
  Json action;
};

/// Returns the scenario as a self-contained, canonically formatted file with the changes inserted among its steps.
/// REQUIRES: `changes` are in execution order.
[[nodiscard]] std::string text_with(const scenario::Scenario& scenario, std::span<const Change> changes);

/// Removes from the scenario of `timeline` what holds only for its author's run: questions, expectations, and the
/// captions and range of its diagram. An expected violation stays if the run still ends in it.
[[nodiscard]] std::string without_lesson(const std::string& text, const Timeline& timeline);

}  // namespace orrery::web
