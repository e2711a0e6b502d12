// The state machine of roles as this run went through it, with a count for each transition. A trace does not say which
// other transitions are possible, so none is drawn.
#include <algorithm>
#include <map>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/scene/asked.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

/// A node enters a state: one of the header's roles, or the state after them, which is being down.
struct StateEntry {
  Instant at;
  Index state = none;  ///< none: the node is up and has no role
  bool is_restart = false;
};

struct RoleMachine {
  struct State {
    Mark name;
    TraceTime time = 0;  ///< summed over all nodes
    std::size_t term_changes = 0;
    bool occurs = false;
  };
  std::vector<State> states{};
  std::map<std::pair<Index, Index>, std::vector<Index>> transitions{};  ///< their records, by source and target
};

/// For each node, in the order of the run.
std::vector<std::vector<StateEntry>> state_entries(const ViewInput& input) {
  const std::vector<TraceRole>& roles = input.header.roles;
  std::vector<std::vector<StateEntry>> entries(input.model.nodes.size());
  for (const FaceMark& face : input.model.faces)
    if (const auto role = std::ranges::find(roles, face.role, &TraceRole::name); role != roles.end())
      entries[face.node].push_back({{face.time, face.record}, static_cast<Index>(role - roles.begin())});
  for (const StatusSpan& span : input.model.statuses) {
    if (span.status == NodeStatus::paused) continue;
    entries[span.node].push_back({{span.from, span.record}, static_cast<Index>(roles.size())});
    if (span.to != kNever) entries[span.node].push_back({{span.to, span.end_record}, none, true});
  }
  for (std::vector<StateEntry>& own : entries) sort_stably(own, {}, &StateEntry::at);
  return entries;
}

/// A node restarts in its previous role, unless it enters another state at the same time.
void add_state_history(RoleMachine& machine, const std::vector<StateEntry>& entries, TimeSpan window) {
  const Index down = static_cast<Index>(machine.states.size() - 1);
  Index state = none;
  Index role = none;
  for (std::size_t i = 0; i < entries.size() && entries[i].at.time <= window.to; ++i) {
    const auto& [at, entered, is_restart] = entries[i];
    const TraceTime until = i + 1 < entries.size() ? entries[i + 1].at.time : kNever;
    if (is_restart && until == at.time) continue;
    const Index previous = std::exchange(state, is_restart ? role : entered);
    if (state != down) role = state;
    if (state == none || until < window.from) continue;
    RoleMachine::State& current = machine.states[state];
    current.occurs = true;
    current.time += std::min(until, window.to) - std::max(at.time, window.from);
    if (at.time < window.from) continue;
    if (state != previous) current.name.records.push_back(at.record);
    if (state == previous && state != down) ++current.term_changes;
    if (state != previous && previous != none) machine.transitions[{previous, state}].push_back(at.record);
  }
}

GraphPanel::Node state_vertex(const RoleMachine::State& state, const TraceHeader& header) {
  constexpr TraceTime millisecond = 1'000'000;
  const TraceTime rounded = (state.time + millisecond / 2) / millisecond * millisecond;
  GraphPanel::Node node{state.name};
  node.details.push_back({fmt::format("{}, {}", counted(state.name.records.size(), "time"), time_text(rounded))});
  if (header.rank && state.term_changes > 0)
    node.details.push_back(
        {counted(state.term_changes, (header.rank->field == "rank" ? "term" : header.rank->field) + " change")});
  return node;
}

std::vector<Scene> states_scenes(const ViewInput& input) {
  if (input.header.roles.empty())
    throw std::invalid_argument("this view needs a system whose nodes have roles, and this one declares none");
  RoleMachine machine;
  for (const TraceRole& role : input.header.roles) machine.states.push_back({{role.name, style_of(role.style)}});
  machine.states.push_back({{"down", {Tone::down}}});
  const std::vector<std::vector<StateEntry>> entries = state_entries(input);
  for (const std::size_t node : input.nodes)
    if (!input.model.is_client(node)) add_state_history(machine, entries[node], input.window);

  GraphPanel panel;
  std::vector<Index> vertices;
  std::vector<std::string> unused;
  for (const RoleMachine::State& state : machine.states) {
    vertices.push_back(static_cast<Index>(panel.nodes.size()));
    if (state.occurs)
      panel.nodes.push_back(state_vertex(state, input.header));
    else
      unused.push_back(state.name.text);
  }
  for (const auto& [ends, records] : machine.transitions)
    panel.edges.push_back({{.text = counted(records.size(), "time"), .records = records, .detail = required},
                           vertices[ends.first],
                           vertices[ends.second]});

  Scene scene = scene_for(input, input.window);
  scene.caption = {window_text(input.window, input.model)};
  if (!unused.empty()) scene.caption.push_back("never entered: " + joined(unused));
  scene.remarks = {"A box says how often a role was entered, and how long all nodes together spent in it."};
  scene.parts.push_back({std::move(panel)});
  return {scene};
}

}  // namespace

extern const View states_view{.name = "states",
                              .help = "a state diagram of the roles, with the number of transitions between them",
                              .takes = " from to nodes ",
                              .scenes = states_scenes};

}  // namespace orrery::diagrams
