// Step words: the steps of a replay as those of a scenario, by the names of nodes, timers and messages.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/shrink/step_replayer.hpp"
#include "sim/trace/json_value.hpp"

namespace orrery::tools {

using trace::Json;

/// Who is who in what is written.
struct StepNames {
  const System* system = nullptr;
  std::vector<std::string> nodes;  ///< by NodeId: servers, then clients
  std::uint32_t servers = 0;
  std::vector<Json> acts{};  ///< by ReplayStep::action: the step as it is written, with whom it is about
  std::vector<std::span<const std::string>> timers{};  ///< by NodeId, then by TimerId
};

/// The word for the timer that a step fires. Returns nullopt if it has none, or not the same at all of the step's
/// nodes.
[[nodiscard]] std::optional<std::string> timer_word(const sim::ReplayStep& step, const StepNames& names);

/// The words of an operation, such as `put`, `x`, `1`; nothing if a scenario can't ask for this command.
[[nodiscard]] std::optional<std::vector<std::string>> operation_words(const System& system, const Message& command);

/// One step. REQUIRES: operation_words() knows its command, and timer_word() its timer, if it has one.
[[nodiscard]] Json step_of(const sim::ReplayStep& step, const sim::StepReplayer& replayer, const StepNames& names);

/// A set of nodes: a name, `"all"`, `"servers"` or a list.
[[nodiscard]] Json nodes_of(sim::NodeSet set, const StepNames& names);

}  // namespace orrery::tools
