// Steps execute in order, so a change is inserted after the steps that had completed when the user made it.
#include "tools/teach/web/core/changes.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "algorithms/process/visit.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/base/input/formatting.hpp"

namespace orrery::web {

std::string text_with(const scenario::Scenario& scenario, std::span<const Change> changes) {
  std::string text = tools::formatted(scenario::resolved(scenario));
  if (changes.empty()) return text;
  Json document = scenario::parse_json(text);
  Json steps = Json::array();
  std::size_t own = 0;
  const Json written = document.value("steps", Json::array());
  for (const Change& change : changes) {
    for (; own < change.steps && own < written.size(); ++own) steps.push_back(written[own]);
    Json step = Json::object();
    if (!scenario.plan.steps_only) step["at"] = print_duration(change.at);  // a steps-only scenario has no times
    step.update(change.action);
    steps.push_back(std::move(step));
  }
  for (; own < written.size(); ++own) steps.push_back(written[own]);
  document["steps"] = std::move(steps);
  return tools::formatted(scenario.file, document.dump());
}

std::string without_lesson(const std::string& text, const Timeline& timeline) {
  Json document = scenario::parse_json(text);
  const Json draw = document.value("draw", Json());
  for (const char* key : {"teach", "ask", "expect", "draw"}) document.erase(key);
  if (draw.contains("view")) document["draw"] = {{"view", draw["view"]}};
  const sim::Plan& plan = timeline.plan();
  const auto& ending = timeline.ending();
  if (ending && ending->violation && std::ranges::count(plan.expect.violates, ending->violation->claim) > 0)
    document["expect"] = {{"violates", ending->violation->claim}};
  return tools::formatted(plan.file, document.dump());
}

}  // namespace orrery::web
