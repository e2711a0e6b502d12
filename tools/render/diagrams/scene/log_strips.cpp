#include "tools/render/diagrams/scene/log_strips.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <variant>

#include "tools/render/events/text.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {
namespace {

/// Whether the scenario sets up logs, a violation of liveness cites a message, or a numbered event loses entries or is
/// one server's refusal of another.
bool is_about_logs(const ViewInput& input) {
  const EventGraph& graph = input.graph;
  const auto is_reason = [&](Index event) {
    const bool is_among_servers =
        graph.is(event, Event::Kind::message) && !input.model.is_client(graph.flight(event).to);
    return graph.is(event, Event::Kind::log_loss) || (is_among_servers && is_refusal(graph, event));
  };
  return std::ranges::any_of(input.key_events, [&](const KeyEvent& key) {
    if (key.kind == KeyEvent::Kind::setup || input.had_no_effect(key)) return true;
    const Index step = key.number == 0 ? none : graph.events[key.event].step;
    return step != none && std::ranges::any_of(graph.steps[step].effects, is_reason);
  });
}

}  // namespace

void add_log_strips(LanePanel& panel, const ViewInput& input) {
  constexpr std::size_t entries_max = 12;
  if (!input.header.log || !input.filter.facts() || !is_about_logs(input)) return;
  const std::vector<TraceRecord>& records = input.run.trace.records;
  std::set<std::pair<std::uint64_t, std::size_t>> drawn;  // events of the simulator, and their nodes
  std::set<Index> comparisons;                            // records before which all logs are drawn
  for (const ArrowMark& arrow : panel.arrows) {
    if (arrow.fate == Fate::delivered)
      drawn.emplace(records[arrow.ended.record].event, panel.lanes[arrow.to].name.node);
    const auto* const sent = std::get_if<Sent>(&records[arrow.sent.record].what);
    if (arrow.mark.entry > 0 && sent != nullptr && sent->refusal) comparisons.insert(arrow.sent.record);
  }
  for (const KeyEvent& key : input.key_events) {
    if (key.event != none && !key.is_implied) drawn.emplace(input.graph.record(key.event).event, key.node);
    if ((key.number > 0 && input.graph.is(key.event, Event::Kind::fact)) || input.had_no_effect(key))
      comparisons.insert(key.at.record);
  }
  const bool has_setup = std::ranges::count(input.key_events, KeyEvent::Kind::setup, &KeyEvent::kind) > 0;

  std::map<std::size_t, std::vector<std::string>> logs;
  std::map<std::size_t, std::string> last_drawn;
  std::vector<PointMark> strips;
  bool is_short = true;
  const auto add_strip = [&](std::size_t node, Instant at) {
    const std::string text = joined(logs[node], " ");
    is_short = is_short && logs[node].size() <= entries_max;
    if (at.time >= input.window.from && std::exchange(last_drawn[node], text) != text)
      strips.push_back({{.text = text,
                         .style = {Tone::owner},
                         .detail = required,
                         .legend = "a log entry, with its " + input.header.log->rank},
                        panel.lane_of(node),
                        at,
                        Symbol::log});
  };
  for (Index index = 0; index < records.size() && records[index].time <= input.window.to; ++index) {
    const TraceRecord& record = records[index];
    if (!has_setup && !comparisons.empty() && index == *comparisons.begin())
      for (const auto& [node, terms] : logs) add_strip(node, {record.time, index - 1});
    const auto* const change = std::get_if<LogChanged>(&record.what);
    if (change == nullptr || !record.node || panel.lane_of(*record.node) == none) continue;
    std::vector<std::string>& terms = logs[*record.node];
    terms.resize(std::min<std::size_t>(change->from - 1, entries_max + 1), "·");
    for (const TraceLogCell& cell : change->cells) terms.push_back(std::to_string(cell.rank));
    if ((has_setup && record.time == 0) || (!strips.empty() && drawn.contains({record.event, *record.node})))
      add_strip(*record.node, {record.time, index});
  }
  if (is_short) panel.points.insert(panel.points.end(), strips.begin(), strips.end());
}

}  // namespace orrery::diagrams
