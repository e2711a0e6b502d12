// Each row becomes one item. A fault that lasts shades the diagram, and the lanes of its nodes.
#include "tools/render/diagrams/requests/row_scene.hpp"

#include <algorithm>
#include <map>

namespace orrery::diagrams::requests {
namespace {

using sequence::Index;
using sequence::Item;

std::vector<std::size_t> nodes_of_fault(const Story& story, const FaultSpan& fault) {
  for (const Cut& cut : story.cuts)
    if (cut.from == fault.from && cut.label == fault.text)
      return *std::ranges::min_element(cut.groups, {}, [](const auto& group) { return group.size(); });
  return fault.nodes;
}

std::vector<std::size_t> lanes_of(const std::vector<Row>& rows, const Story& story) {
  std::vector<std::size_t> lanes;
  std::map<std::size_t, std::size_t> depths;  // 0 for a pure client, 1 for the nodes that it calls, and so on
  const auto add = [&](std::size_t node, std::size_t depth) {
    if (depths.try_emplace(node, depth).second) lanes.push_back(node);
  };
  for (const Row& row : rows) {
    if (row.kind != Row::Kind::request) continue;
    add(*row.from, 0);
    add(*row.to, depths.at(*row.from) + 1);
  }
  for (const Row& row : rows) {
    for (const std::optional<std::size_t>& node : {row.from, row.to})
      if (node) add(*node, row.kind == Row::Kind::violation ? 0 : story.nodes.size());
    if (row.kind != Row::Kind::fault_start) continue;
    const std::vector<std::size_t> nodes = nodes_of_fault(story, story.fault_spans[row.fault]);
    if (nodes.size() == 1) add(nodes.front(), story.nodes.size());
  }
  std::ranges::stable_sort(lanes, {}, [&](std::size_t node) { return depths.at(node); });
  // The client that comes first in time is drawn next to the servers, and a final check on the outside.
  std::reverse(lanes.begin(), std::ranges::find_if(lanes, [&](std::size_t node) { return depths.at(node) > 0; }));
  if (story.keeps_order) std::ranges::sort(lanes);
  return lanes;
}

Item::Kind item_kind(Row::Kind kind) {
  switch (kind) {
    case Row::Kind::request:
      return Item::Kind::request;
    case Row::Kind::reply:
    case Row::Kind::failure:
      return Item::Kind::reply;
    case Row::Kind::note:
      return Item::Kind::fact;
    case Row::Kind::fault_start:
    case Row::Kind::fault_end:
      return Item::Kind::fault;
    case Row::Kind::violation:
      return Item::Kind::violation;
    default:
      return Item::Kind::gap;
  }
}

void add_fault_spans(sequence::Scene& scene, const std::vector<Row>& rows, Index start,
                     const std::vector<Index>& lanes) {
  const auto end = std::ranges::find_if(
      rows, [&](const Row& row) { return row.kind == Row::Kind::fault_end && row.fault == rows[start].fault; });
  const Index last = end == rows.end() ? sequence::none : static_cast<Index>(end - rows.begin());
  for (const Index lane : lanes) scene.spans.push_back({sequence::Span::Kind::fault, lane, start, last});
}

}  // namespace

sequence::Scene scene_of(const std::vector<Row>& rows, const Story& story) {
  sequence::Scene scene;
  std::map<std::size_t, Index> lane_of;
  for (const std::size_t node : lanes_of(rows, story)) {
    lane_of[node] = static_cast<Index>(scene.lanes.size());
    scene.lanes.push_back(story.nodes[node].name);
  }
  for (Index index = 0; index < rows.size(); ++index) {
    const Row& row = rows[index];
    Item& item = scene.items.emplace_back(Item{item_kind(row.kind), row.at.time, row.text, row.remark});
    item.is_refusal = row.kind == Row::Kind::failure || !row.remark.empty();
    if (row.is_muted) item.emphasis = sequence::Emphasis::faded;
    if (row.from && row.to)
      item.hops = {{lane_of.at(*row.from), lane_of.at(*row.to), row.stops_short ? Fate::lost : Fate::delivered}};
    else if (row.from)
      item.lane = lane_of.at(*row.from);
    if (row.kind != Row::Kind::fault_start || story.fault_spans[row.fault].moment) continue;
    std::vector<Index> shaded{sequence::none};
    for (const std::size_t node : nodes_of_fault(story, story.fault_spans[row.fault]))
      if (lane_of.contains(node)) shaded.push_back(lane_of.at(node));
    add_fault_spans(scene, rows, index, shaded);
  }
  return scene;
}

}  // namespace orrery::diagrams::requests
