// A heat map of each node's load: the darker a cell, the more unanswered requests. Message families identify requests
// and replies, so the view depends on no algorithm. Bars below the cells are intervals such as an ejection.
#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/views/bars.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

constexpr std::size_t heat_shades = 8;

struct LoadChange {
  TraceTime time = 0;
  int by = 0;  ///< 0: the node crashes and loses its requests
};

struct NodeLoad {
  std::size_t node = 0;
  std::vector<double> means{};  ///< by bin
  int peak = 0;
};

std::map<std::size_t, std::vector<LoadChange>> load_changes_by_node(const RunModel& model) {
  std::set<std::size_t> answered;  // families
  for (const TraceMessageType& type : model.types)
    if (type.reply) answered.insert(type.family);
  std::map<std::size_t, std::vector<LoadChange>> changes;
  for (const Flight& flight : model.flights) {
    const TraceMessageType& type = model.types[flight.type];
    if (type.reply)
      changes[flight.from].push_back({flight.sent, -1});
    else if (flight.fate == Fate::delivered && answered.contains(type.family))
      changes[flight.to].push_back({flight.ended, 1});
  }
  for (const StatusSpan& span : model.statuses)
    if (span.status != NodeStatus::paused) changes[span.node].push_back({span.from, 0});
  return changes;
}

NodeLoad load_of_node(std::size_t node, std::vector<LoadChange> changes, const TimeBins& bins) {
  // At equal times replies sort last, so that the count never goes negative.
  sort_stably(changes, {}, [](const LoadChange& change) { return std::pair(change.time, -change.by); });
  changes.push_back({kNever, 0});
  NodeLoad load{node, std::vector<double>(bins.count)};
  int open = 0;
  TraceTime since = 0;
  for (const LoadChange& change : changes) {
    if (bins.window.meets(TimeSpan{since, change.time})) load.peak = std::max(load.peak, open);
    for (std::size_t bin = bins.index_of(since); open > 0 && bin <= bins.index_of(change.time); ++bin) {
      const TimeSpan cell = bins.span_of(bin);
      const TraceTime overlap = std::min(cell.to, change.time) - std::max(cell.from, since);
      if (overlap > 0)
        load.means[bin] += open * static_cast<double>(overlap) / static_cast<double>(cell.to - cell.from);
    }
    since = change.time;
    open = change.by == 0 ? 0 : std::max(0, open + change.by);
  }
  return load;
}

/// Each shade is for twice the load of the one before, in every diagram, so that diagrams can be compared.
std::size_t heat_shade_of(double load) {
  std::size_t shade = load > 0 ? 1 : 0;
  while (shade > 0 && shade < heat_shades && load * 4 >= static_cast<double>(1U << shade)) ++shade;
  return shade;
}

void add_heat_cells(LanePanel& panel, Index lane, const NodeLoad& load, const TimeBins& bins) {
  for (std::size_t bin = 0; bin < bins.count; ++bin) {
    const std::size_t shade = heat_shade_of(load.means[bin]);
    if (shade == 0) continue;
    if (bin == 0 || shade != heat_shade_of(load.means[bin - 1])) {
      Mark mark{.style = {Tone::heat, 100 * shade / heat_shades}};
      if (shade == heat_shades)
        mark.legend = fmt::format("{} or more", 1U << (shade - 3));
      else if (shade % 2 == 0)
        mark.legend = fmt::format("below {}", 1U << (shade - 2));
      panel.spans.push_back({std::move(mark), lane, {bins.span_of(bin).from}});
    }
    panel.spans.back().to = {bins.span_of(bin).to};
  }
}

std::vector<Scene> load_scenes(const ViewInput& input) {
  const TimeBins bins{input.window, 120};
  auto changes = load_changes_by_node(input.model);
  std::vector<NodeLoad> loads;
  for (const std::size_t node : input.nodes)
    if (!input.model.is_client(node)) loads.push_back(load_of_node(node, std::move(changes[node]), bins));
  std::erase_if(loads, [](const NodeLoad& load) { return load.peak == 0; });

  std::vector<std::string> omitted;
  if (const std::size_t lanes_max = input.options.size == PageSize::slide ? 11 : 40; loads.size() > lanes_max) {
    omitted.push_back(counted(loads.size() - lanes_max, "node") + " with less load");
    sort_stably(loads, std::greater(), &NodeLoad::peak);
    loads.resize(lanes_max);
    sort_stably(loads, {}, &NodeLoad::node);
  }

  LanePanel panel{.window = input.window};
  for (const NodeLoad& load : loads) {
    const Index lane = add_required_lane(panel, fmt::format("{}, max {}", input.name(load.node), load.peak), load.node);
    add_heat_cells(panel, lane, load, bins);
    add_status_overlays(panel, input.model, lane);
  }
  sort_stably(panel.spans, {}, [](const SpanMark& span) { return span.mark.style; });  // for the legend
  for (const Interval& interval : intervals_of(input.run.trace)) {
    const TraceInterval& kind = input.header.intervals[interval.kind];
    const Index lane = panel.lane_of(interval.node);
    if (kind.truth && lane != none && panel.window.meets(interval))
      panel.spans.push_back(interval_bar(input, interval, lane, {kind.name, {Tone::warning}}));
  }
  Scene scene = bar_scene(input, std::move(panel), omitted);
  scene.caption.emplace_back("darker: more concurrent requests");
  return {std::move(scene)};
}

}  // namespace

extern const View load_view{.name = "load",
                            .help = "concurrent requests at each node, as a heat map",
                            .takes = " from to nodes ",
                            .scenes = load_scenes,
                            .shows_consequences = true};

}  // namespace orrery::diagrams
