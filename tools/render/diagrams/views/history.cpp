// The client history: a bar for each operation from its invocation to its result. A long run is cut to the operations
// around the first violation or the first fault.
#include <algorithm>
#include <map>
#include <set>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/views/bars.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

/// Two brief steps of a script that follow each other at once, and return nothing, share a label.
void join_brief_steps(LanePanel& panel, const std::vector<const Operation*>& operations) {
  std::map<Index, SpanMark*> unpaired;  // by lane
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const Operation& step = *operations[i];
    SpanMark& bar = panel.spans[i];
    SpanMark* const previous = std::exchange(unpaired[bar.lane], nullptr);
    if (!step.scripted || step.outcome != OperationPhase::ok || !step.result.empty() ||
        !is_brief(panel, {step.from, step.to}))
      continue;
    if (previous != nullptr && previous->to.time == step.from)
      previous->mark.text += ", " + std::exchange(bar.mark.text, "");
    else
      unpaired[bar.lane] = &bar;
  }
}

std::vector<Scene> history_scenes(const ViewInput& input) {
  const std::vector<Operation>& operations = input.model.operations;
  std::set<std::size_t> clients;
  std::vector<TraceTime> starts;
  for (const Operation& operation : operations) {
    if (!std::ranges::binary_search(input.nodes, operation.node)) continue;
    clients.insert(operation.node);
    starts.push_back(operation.from);
  }
  if (clients.empty()) throw std::invalid_argument("expected client operations, found none in this run");

  const std::size_t labels_per_lane = input.options.size == PageSize::a4 ? 12 : 8;
  const std::size_t limit = std::min(input.options.message_limit(), labels_per_lane * clients.size());
  LanePanel panel{.window = limited_window(input, std::move(starts), input.options.max_messages.value_or(limit))};
  for (const std::size_t client : clients) add_required_lane(panel, input.name(client), client);
  std::vector<const Operation*> drawn;  // one for each bar
  for (const Operation& operation : operations) {
    if (!panel.window.meets(operation) || !clients.contains(operation.node)) continue;
    panel.spans.push_back(operation_bar(operation, panel.lane_of(operation.node)));
    drawn.push_back(&operation);
  }

  const auto is_too_short = [&](const SpanMark& bar) {
    return bar.to.time - bar.from.time < (panel.window.to - panel.window.from) / 200;
  };
  if (2 * std::ranges::count_if(panel.spans, is_too_short) > std::ssize(panel.spans))
    panel.axis = TimeMode::compressed;
  else
    join_brief_steps(panel, drawn);

  std::string count = counted(panel.spans.size(), "operation");
  if (panel.spans.size() < operations.size()) count += fmt::format(" of {}", operations.size());
  Scene scene = bar_scene(input, std::move(panel));
  scene.caption.push_back(count);
  return {std::move(scene)};
}

}  // namespace

extern const View history_view{.name = "history",
                               .help = "the clients' operations and their outcomes, faults as bands",
                               .takes = " from to messages nodes ",
                               .scenes = history_scenes,
                               .shows_consequences = true,
                               .draws_only_state = true};

}  // namespace orrery::diagrams
