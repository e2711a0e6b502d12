// Reads the marks that a view with lanes lists, as text that a test can compare.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/scene/view_input.hpp"
#include "tools/render/diagrams/views/all_views.hpp"

namespace orrery::diagrams::tests {

[[nodiscard]] inline LanePanel lane_panel_of(std::string_view view, TraceFile trace, const ViewOptions& options = {}) {
  const Recording recording = recording_of(std::move(trace));
  return std::get<LanePanel>(find_view(view)->scenes(ViewInput(recording, options)).at(0).parts.at(0).panel);
}

/// The labeled bars of the lanes with this name, with their times in milliseconds: "alive 0-30, dead 30-45".
[[nodiscard]] inline std::string bars_on(const LanePanel& panel, std::string_view lane) {
  constexpr TraceTime ms = 1'000'000;
  std::string text;
  for (const SpanMark& span : panel.spans) {
    if (span.lane == none || panel.lanes[span.lane].name.text != lane || span.mark.text.empty()) continue;
    text += fmt::format("{}{} {}-{}", text.empty() ? "" : ", ", span.mark.text, span.from.time / ms,
                        span.to.time == kNever ? "" : std::to_string(span.to.time / ms));
  }
  return text;
}

/// "n1|n2|downtime".
[[nodiscard]] inline std::string lane_names_of(const LanePanel& panel) {
  std::string text;
  for (const Lane& lane : panel.lanes) text += (text.empty() ? "" : "|") + lane.name.text;
  return text;
}

}  // namespace orrery::diagrams::tests
