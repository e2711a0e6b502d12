// Wording for the steps of a run that several export formats share.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <string_view>

#include "algorithms/process/enum_names.hpp"
#include "tools/render/events/records.hpp"
#include "tools/render/events/run_model.hpp"

namespace orrery::exports {

/// "done:", before the operation.
[[nodiscard]] inline std::string_view words_of_step(const diagrams::OperationStep& step) {
  static constexpr std::array<std::string_view, 4> words{"invokes", "done:", "failed:", "outcome unknown:"};
  return words.at(static_cast<std::size_t>(step.phase));
}

/// Whether a node comes up for the first time, and not after a crash or a pause.
[[nodiscard]] inline bool is_first_boot(const diagrams::RunModel& model, const diagrams::TraceRecord& record,
                                        const diagrams::StatusChanged& changed) {
  const auto ends_here = [&](const diagrams::StatusSpan& span) {
    return span.node == record.node && span.to == record.time;
  };
  return changed.status == diagrams::NodeStatus::up && std::ranges::none_of(model.statuses, ends_here);
}

[[nodiscard]] inline std::string_view words_of_status(const diagrams::StatusChanged& changed) {
  return changed.status == diagrams::NodeStatus::up ? "up again" : name_of(changed.status);
}

}  // namespace orrery::exports
