// A storyboard steps through the key events of a run. Each frame has their sentences, the cluster just after them with
// the messages that explain them, and beside it the data that the cluster manages.
#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/scene/log_marks.hpp"
#include "tools/render/diagrams/scene/ring_marks.hpp"
#include "tools/render/diagrams/scene/story_frames.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

/// Up to `count` nodes: first those of the key events and those that take an active role, and then those of the most
/// messages. Each side of a partition shares one weight, so a minority comes first. In a large cluster, auxiliary nodes
/// without a part are omitted.
std::vector<std::size_t> story_nodes(const ViewInput& input, const std::vector<StoryFrame>& frames, std::size_t count) {
  constexpr double key_weight = 100;
  std::vector<double> weights(input.model.nodes.size());
  for (const FaceMark& face : input.model.faces)
    if (face.style == RoleStyle::active && face.time <= input.window.to) weights[face.node] = key_weight;
  for (const StoryFrame& frame : frames) {
    for (const Index node : frame.nodes)
      if (node != none) weights[node] += key_weight;
    for (const Index message : frame.moment.messages) {
      ++weights[input.graph.flight(message).from];
      ++weights[input.graph.flight(message).to];
    }
    for (const Index record : frame.records)
      if (const auto* const fault = std::get_if<FaultPhase>(&input.run.trace.records[record].what))
        for (const std::vector<std::size_t>& group : fault->groups)
          for (const std::size_t node : group) weights[node] += key_weight / static_cast<double>(group.size());
  }
  std::vector<std::size_t> nodes = input.nodes;
  sort_stably(nodes, std::greater{}, [&](std::size_t node) { return weights[node]; });
  constexpr std::size_t small_cluster = 6;
  if (nodes.size() > small_cluster && input.options.nodes.empty())
    std::erase_if(nodes, [&](std::size_t node) {
      return weights[node] == 0 && input.model.nodes[node].kind != "server" && !input.model.is_client(node);
    });
  nodes.resize(std::min(count, nodes.size()));
  std::ranges::sort(nodes);
  return nodes;
}

/// The ring, the locks or the logs, for each instant; empty if the run has none of them.
std::vector<Part> data_parts(const ViewInput& input, const std::vector<std::size_t>& nodes,
                             const std::vector<Instant>& instants, const std::vector<ClusterSnapshot>& snapshots) {
  constexpr std::size_t log_columns = 12;
  std::vector<Part> parts;
  const auto rings = input.header.ring ? ring_panels(input, instants) : std::vector<std::optional<RingPanel>>{};
  if (!rings.empty() && rings.back()) {
    for (const std::optional<RingPanel>& each : rings) {
      RingPanel ring = each.value_or(RingPanel{});
      ring.summary.resize(std::min<std::size_t>(ring.summary.size(), 1));
      ring.total.clear();
      parts.push_back({std::move(ring)});
    }
  } else if (!snapshots.back().locks.rows.empty()) {
    for (const ClusterSnapshot& snapshot : snapshots) parts.push_back({snapshot.locks, "Locks, as granted"});
  } else if (input.header.log) {
    for (GridPanel& logs : log_panels(input, instants, log_columns)) {
      std::erase_if(logs.rows, [&](const GridRow& row) { return std::ranges::count(nodes, row.name.node) == 0; });
      for (GridRow& row : logs.rows) row.state = {};
      parts.push_back({std::move(logs), fmt::format("Logs, filled if known to be {}", input.header.log->settled)});
    }
  }
  return parts;
}

/// Only "the" is capitalized, as any other first word may be a name.
std::string frame_headline(std::vector<std::string> sentences) {
  for (std::string& sentence : sentences)
    if (sentence.starts_with("the ")) sentence[0] = 'T';
  return joined(sentences, ". ");
}

std::vector<Scene> storyboard_scenes(const ViewInput& input) {
  constexpr double data_width = 0.34;
  if (input.run.trace.records.empty())
    throw std::invalid_argument("expected a run with at least one event, found none");
  std::size_t omitted = 0;
  const std::vector<StoryFrame> frames = story_frames(input, omitted);
  std::vector<ClusterMoment> moments(frames.size());
  std::ranges::transform(frames, moments.begin(), &StoryFrame::moment);
  std::vector<Instant> instants(frames.size());
  std::ranges::transform(moments, instants.begin(), &ClusterMoment::at);

  const bool has_data = input.header.ring || input.header.log || input.header.waits;
  const std::vector<std::size_t> nodes = story_nodes(input, frames, has_data ? 10 : 12);
  std::vector<std::size_t> absent;
  std::ranges::set_difference(input.nodes, nodes, std::back_inserter(absent));
  std::vector<ClusterSnapshot> snapshots = cluster_snapshots(input, nodes, moments);
  std::vector<Part> data = data_parts(input, nodes, instants, snapshots);

  std::vector<Scene> scenes;
  for (std::size_t i = 0; i < frames.size(); ++i) {
    Scene& scene = scenes.emplace_back(scene_for(input, input.window));
    scene.is_frame = true;
    if (frames[i].kind != KeyEvent::Kind::violation) scene.violation.reset();
    scene.headline = frame_headline(frames[i].sentences);
    if (!frames[i].note.empty() && !scene.headline.empty()) scene.caption.push_back(scene.headline);
    if (!frames[i].note.empty()) scene.headline = frames[i].note;
    if (frames[i].entry != nullptr) scene.entries = {input.entry_mark(*frames[i].entry)};
    if (frames.size() > 1) scene.caption.push_back(fmt::format("frame {} of {}", i + 1, frames.size()));
    if (instants[i].time > 0) scene.caption.push_back("at " + rounded_time_text(instants[i].time));
    const std::vector<std::string>& faults = snapshots[i].faults;
    if (!faults.empty()) scene.caption.push_back("fault: " + faults.back());
    if (faults.size() > 1) scene.caption.push_back(counted(faults.size() - 1, "more fault"));
    if (!absent.empty())
      scene.caption.push_back(
          fmt::format("not drawn: {} ({})", counted(absent.size(), "node"), node_names(input, absent)));
    if (omitted > 0) scene.note = fmt::format("{} omitted; --pages all draws every one", counted(omitted, "event"));
    scene.parts.push_back({.panel = std::move(snapshots[i].cluster), .width = data.empty() ? 1 : 1 - data_width});
    if (!data.empty()) scene.parts.emplace_back(std::move(data[i])).width = data_width;
    scene.visit_marks([](Mark& mark) { mark.legend.clear(); });  // a legend in only some frames would move the nodes
  }
  return scenes;
}

}  // namespace

extern const View storyboard_view{
    .name = "storyboard",
    .help =
        "the cluster at each key event, one frame each: roles, votes, messages, partitions, logs, locks and the ring",
    .takes = " from to event pages nodes packets ",
    .scenes = storyboard_scenes,
    .decodes_packets = true};

}  // namespace orrery::diagrams
