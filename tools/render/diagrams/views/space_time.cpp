// The space-time diagram: all messages of a time range, to scale. If a page cannot hold them, repeats are omitted, and
// then the range is cut: it ends at the violation, or else starts shortly before the first fault, note or operation.
#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/scene/asked.hpp"
#include "tools/render/diagrams/scene/lane_marks.hpp"
#include "tools/render/diagrams/scene/message_marks.hpp"

namespace orrery::diagrams {

namespace {

struct SpaceTimePage {
  TimeSpan window;
  Thinned flights;
};

class SpaceTimePager {
 public:
  SpaceTimePager(const ViewInput& input, const Flights& flights)
      : input_(input), model_(input.model), flights_(flights), limit_(messages_per_page(input.options)) {}

  [[nodiscard]] std::vector<SpaceTimePage> pages() const {
    std::span<const std::size_t> rest = flights_.subspan(start());
    TraceTime from = input_.window.from;
    if (rest.size() < flights_.size()) from = std::max(from, sent(rest.front()) - usual_latency(model_) / 2);
    std::vector<SpaceTimePage> pages;
    do {
      Thinned flights = first_flights(model_, rest, limit_);
      if (flights.size() < rest.size() && !ends_at_violation()) flights = up_to_pause(rest, flights);
      rest = rest.subspan(flights.size());
      const TraceTime to = rest.empty() ? input_.window.to : std::max(from, sent(rest.front()) - 1);
      pages.push_back({{from, to}, std::move(flights)});
      if (!rest.empty()) from = std::min(to + 1, sent(rest.front()));
    } while (!rest.empty() && pages.size() < input_.options.pages);
    // Otherwise the last arrows would look as if they never arrived.
    TimeSpan& last = pages.back().window;
    const TraceTime arrival = extent_of(model_, pages.back().flights.drawn, last.to).to;
    last.to = std::min({arrival, last.to + (last.to - last.from) / 4, std::max(last.to, input_.window.to)});
    return pages;
  }

 private:
  [[nodiscard]] TraceTime sent(std::size_t flight) const { return model_.flights[flight].sent; }

  [[nodiscard]] std::size_t count_sent_before(TraceTime time) const {
    const auto later = std::ranges::lower_bound(flights_, time, {}, [&](std::size_t flight) { return sent(flight); });
    return static_cast<std::size_t>(later - flights_.begin());
  }

  [[nodiscard]] bool ends_at_violation() const {
    return !input_.options.from && !model_.violations.empty() && input_.window.contains(model_.violations.front().time);
  }

  /// The position of the first flight to draw.
  [[nodiscard]] std::size_t start() const {
    const ViewOptions& options = input_.options;
    if (options.from || first_flights(model_, flights_, limit_).size() == flights_.size()) return 0;
    if (options.to && options.pages > 1) return 0;
    if (ends_at_violation()) {
      const std::size_t end = count_sent_before(model_.violations.front().time + 1);
      return end - last_flights(model_, flights_.first(end), limit_).size();
    }
    for (const KeyEvent::Kind kind :
         {KeyEvent::Kind::shown, KeyEvent::Kind::fault, KeyEvent::Kind::note, KeyEvent::Kind::operation})
      if (const auto key = std::ranges::find(input_.key_events, kind, &KeyEvent::kind); key != input_.key_events.end())
        return last_round_before(key->at.time);
    return 0;
  }

  /// Of these flights, the position of the one that follows the longest pause. REQUIRES: 0 < first <= last.
  [[nodiscard]] std::size_t after_longest_pause(std::span<const std::size_t> flights, std::size_t first,
                                                std::size_t last) const {
    const auto pause_before = [&](std::size_t position) {
      return sent(flights[position]) - sent(flights[position - 1]);
    };
    std::size_t best = last;
    for (std::size_t position = last; position >= first; --position)
      if (pause_before(position) > 2 * pause_before(best)) best = position;
    return best;
  }

  /// The position of the last round before this time, which shows what was normal.
  [[nodiscard]] std::size_t last_round_before(TraceTime time) const {
    const std::size_t count = count_sent_before(time);
    const std::size_t reach = limit_ / 3 + 1;
    return count <= reach ? 0 : after_longest_pause(flights_, count - reach, count - 1);
  }

  /// Ends a full page within its last third of arrows, so that no round is torn in two.
  [[nodiscard]] Thinned up_to_pause(std::span<const std::size_t> rest, const Thinned& full) const {
    const auto earliest = std::ranges::upper_bound(rest, full.drawn[full.drawn.size() * 2 / 3]) - rest.begin();
    return thin(model_, rest.first(after_longest_pause(rest, static_cast<std::size_t>(earliest), full.size())));
  }

  const ViewInput& input_;
  const RunModel& model_;
  std::span<const std::size_t> flights_;
  std::size_t limit_;
};

/// Under load, a page has no room for the clients, unless most messages are theirs or they have key events.
std::vector<std::size_t> space_time_nodes(const ViewInput& input) {
  constexpr std::size_t messages_per_server_message = 3;
  std::vector<std::size_t> servers = input.nodes;
  std::erase_if(servers, [&](std::size_t node) {
    return input.model.is_client(node) && std::ranges::none_of(input.key_events, [&](const KeyEvent& key) {
             return key.node == node && key.kind != KeyEvent::Kind::workload;
           });
  });
  if (servers.size() == input.nodes.size() || !input.options.nodes.empty()) return input.nodes;
  const Flights all = flights_among(input, input.nodes, input.window);
  if (first_flights(input.model, all, messages_per_page(input.options)).size() == all.size()) return input.nodes;
  const bool servers_matter =
      flights_among(input, servers, input.window).size() * messages_per_server_message >= all.size();
  return servers_matter ? servers : input.nodes;
}

LanePanel without_idle_clients(const RunModel& model, const LanePanel& panel) {
  std::set<Index> kept;
  for (const ArrowMark& arrow : panel.arrows) kept.insert({arrow.from, arrow.to});
  for (const PointMark& point : panel.points) kept.insert(point.lane);
  kept.erase(none);
  for (Index lane = 0; lane < panel.lanes.size(); ++lane)
    if (!model.is_client(panel.lanes[lane].name.node)) kept.insert(lane);
  return kept.empty() ? panel : panel.with_lanes({kept.begin(), kept.end()});
}

Scene space_time_scene(const ViewInput& input, const std::vector<std::size_t>& nodes, const SpaceTimePage& page) {
  LanePanel panel = space_time_panel(input, nodes, page.window, page.flights.drawn);
  if (input.options.nodes.empty()) panel = without_idle_clients(input.model, panel);
  Scene scene = lane_scene(input, std::move(panel));
  scene.caption = {window_text(page.window, input.model)};
  if (!input.options.only.empty()) scene.caption.push_back("only " + joined(input.options.only));
  std::vector<std::string> omitted;
  if (!page.flights.repeated.empty()) omitted.push_back(repeats_text(input.model, page.flights.repeated));
  if (nodes.size() < input.nodes.size()) omitted.push_back(counted(input.nodes.size() - nodes.size(), "client"));
  if (!omitted.empty()) scene.caption.push_back("not shown: " + joined(omitted, "; "));
  return scene;
}

std::vector<Scene> space_time_scenes(const ViewInput& input) {
  const std::vector<std::size_t> nodes = space_time_nodes(input);
  const Flights flights = flights_among(input, nodes, input.window);
  const std::vector<SpaceTimePage> pages = SpaceTimePager(input, flights).pages();
  std::vector<Scene> scenes;
  for (const SpaceTimePage& page : pages) {
    scenes.push_back(space_time_scene(input, nodes, page));
    if (pages.size() > 1)
      scenes.back().title += fmt::format("{}page {} of {}", kSeparator, scenes.size(), pages.size());
  }
  if (const TraceTime rest = input.window.to - pages.back().window.to; rest > 0 && pages.size() > 1)
    scenes.back().caption.push_back(time_text(rest) + " more on further pages");
  if (pages.size() == 1 && pages.front().flights.size() < flights.size())
    scenes.front().note = fmt::format("{} of {} messages; --pages 2 shows more", pages.front().flights.drawn.size(),
                                      input.model.flights.size() + input.model.messages_dropped.value_or(0));
  return scenes;
}

}  // namespace

extern const View space_time_view{
    .name = "space-time",
    .help = "a space-time diagram: nodes side by side, time running downward, messages as arrows",
    .takes = " from to time messages pages nodes packets ",
    .scenes = space_time_scenes,
    .decodes_packets = true};

}  // namespace orrery::diagrams
