// A table with a row for each link and a column for each type of message: how many were sent, how many of them were
// lost, and the latency of the rest.
#include <algorithm>
#include <map>
#include <stdexcept>

#include <fmt/format.h>

#include "tools/render/diagrams/scene/asked.hpp"
#include "tools/render/diagrams/scene/statistics.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams {

namespace {

struct LinkTraffic {
  std::size_t sent = 0, lost = 0;
  std::vector<TraceTime> latencies{};

  void add(const Flight& flight) {
    ++sent;
    if (flight.fate == Fate::lost) ++lost;
    if (flight.fate == Fate::delivered) latencies.push_back(flight.ended - flight.sent);
  }
};

using TrafficByType = std::map<std::size_t, LinkTraffic>;

GridCell link_cell(std::size_t column, LinkTraffic traffic) {
  GridCell cell{column, {fmt::format("{}", traffic.sent)}};
  if (traffic.lost > 0) {
    const bool is_most = 2 * traffic.lost >= traffic.sent;
    cell.mark = {.text = fmt::format("{}, {} lost", traffic.sent, traffic.lost),
                 .style = {is_most ? Tone::bad : Tone::warning},
                 .legend = is_most ? "half or more lost" : "some lost"};
  }
  std::ranges::sort(traffic.latencies);
  if (!traffic.latencies.empty())
    cell.second = {.text = time_text(quantile(traffic.latencies, 0.99)), .detail = required};
  return cell;
}

GridRow link_row(const std::string& name, const TrafficByType& traffic, const TrafficByType& columns) {
  GridRow row{{name}};
  for (const auto& [type, each] : traffic)
    row.cells.push_back(link_cell(static_cast<std::size_t>(std::distance(columns.begin(), columns.find(type))), each));
  return row;
}

std::vector<Scene> links_scenes(const ViewInput& input) {
  std::map<std::pair<std::size_t, std::size_t>, TrafficByType> links;
  TrafficByType totals;
  for (const Flight& flight : input.model.flights) {
    if (!input.window.contains(flight.sent) || !std::ranges::binary_search(input.nodes, flight.from) ||
        !std::ranges::binary_search(input.nodes, flight.to))
      continue;
    links[{flight.from, flight.to}][flight.type].add(flight);
    totals[flight.type].add(flight);
  }
  if (links.empty()) throw std::invalid_argument("expected messages in this part of the run, found none");
  GridPanel grid;
  for (const auto& [type, traffic] : totals) grid.columns.push_back({input.model.types[type].type});
  for (const auto& [link, traffic] : links)
    grid.rows.push_back(link_row(input.name(link.first) + " → " + input.name(link.second), traffic, totals));
  grid.rows.push_back(link_row("all links", totals, totals));
  Scene scene = scene_for(input, input.window);
  scene.caption = {window_text(input.window, input.model), "messages sent and lost, and their 99th percentile latency"};
  scene.is_wide = true;
  scene.parts.push_back({std::move(grid)});
  return {std::move(scene)};
}

}  // namespace

extern const View links_view{.name = "links",
                             .help = "messages sent and lost, and their latency, by link and type",
                             .takes = " from to nodes ",
                             .scenes = links_scenes};

}  // namespace orrery::diagrams
