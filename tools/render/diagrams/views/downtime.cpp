// The durations are those of the run's statistics, so a diagram and a table of results agree.
#include "tools/render/diagrams/views/downtime.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

/// The statistics count from the time at which the node stopped serving, which a partitioned node does late.
std::string total_downtime_text(const ViewInput& input, const Handover& handover, TraceTime end) {
  std::string total = rounded_duration_text(end - handover.begins) + " total";
  for (const RoleSpan& span : role_spans(input.model))
    if (span.face->node == handover.lost && span.face->role == input.header.handover.value().role &&
        handover.begins < span.to && span.to < end)
      return fmt::format("{}, {} after step-down", total, rounded_duration_text(end - span.to));
  return total;
}

std::string phase_text(const Handover::Part& part) {
  return part.name + " " + rounded_duration_text(part.time.to - part.time.from);
}

/// A bar that is too short for its name gets an entry in the legend, and one that is too short to see stays gray.
void add_phase_bars(LanePanel& panel, const ViewInput& input, const Handover& handover, Index lane) {
  const std::vector<TraceHandover::Phase>& phases = input.header.handover.value().phases;
  const std::string& watchers = input.model.nodes[handover.watcher].kind;
  for (const Handover::Part& part : handover.parts) {
    const TraceTime percent = (part.time.to - part.time.from) / ((panel.window.to - panel.window.from) / 100 + 1);
    const auto phase = std::ranges::find(phases, part.name, &TraceHandover::Phase::name);
    Mark mark{.style = {Tone::muted}, .records = part.records};
    if (percent >= 2 && phase != phases.end())
      mark.style = {Tone::owner, static_cast<std::size_t>(phase - phases.begin())};
    if (percent >= 9) {
      mark.text = phase_text(part);
      mark.short_text = part.name;
    } else if (percent >= 2) {
      mark.legend = part.name;
    }
    sum_up(mark, input, [&](const KeyEvent& key) {
      const bool is_step =
          key.kind == KeyEvent::Kind::decision && key.node != none && input.model.nodes[key.node].kind == watchers;
      return key.kind == KeyEvent::Kind::workload || ((is_step || is_traffic(key)) && part.time.contains(key.at.time));
    });
    panel.spans.push_back({std::move(mark), lane, {part.time.from}, {part.time.to}});
  }
}

/// The total after the last phase, or a bar to the end of the run.
void add_downtime_result(LanePanel& panel, const ViewInput& input, const Handover& handover, Index lane) {
  const TraceHandover& spec = input.header.handover.value();
  const TraceTime last = handover.parts.back().time.to;
  if (end_of_downtime(spec, handover) != kNever) {
    const Mark total{.text = total_downtime_text(input, handover, last), .style = {Tone::strong}, .detail = required};
    return panel.points.push_back({total, lane, {last}, Symbol::text});
  }
  Mark stuck{.text = fmt::format("stuck at \"{}\": no {} for {}", spec.phases[handover.next_phase].name, spec.role,
                                 rounded_duration_text(input.model.end - handover.begins)),
             .style = {Tone::bad},
             .detail = required};
  sum_up(stuck, input, [](const KeyEvent& key) { return key.kind == KeyEvent::Kind::unresolved || is_traffic(key); });
  panel.spans.push_back({std::move(stuck), lane, {last}});
}

struct RequestRates {
  std::vector<double> delivered, lost;  ///< per second, by bin
};

void add_request_plot(LanePanel& panel, const ViewInput& input, std::size_t node, const RequestRates& rates,
                      double top) {
  const auto capacity = static_cast<double>(input.model.nodes[node].capacity);
  ValueAxis axis{.max = top, .levels = {{0, "0"}}};
  axis.levels.push_back(capacity > 0 ? ValueAxis::Level{capacity, fmt::format("capacity {}/s", capacity), true}
                                     : ValueAxis::Level{top, fmt::format("{:.0f}/s", top)});
  const Index lane =
      panel.add_lane({.text = "requests to " + input.name(node), .node = static_cast<Index>(node)}, axis);
  std::vector<double> served = rates.delivered;
  std::vector<double> excess(served.size());
  for (std::size_t bin = 0; capacity > 0 && bin < served.size(); ++bin) {
    served[bin] = std::min(served[bin], capacity);
    excess[bin] = rates.delivered[bin] - served[bin];
  }
  std::vector<double> heights;
  stack_columns(panel, lane, {.style = {Tone::operation}, .legend = "requests"}, served, heights);
  stack_columns(panel, lane, {.style = {Tone::harm}, .legend = "above capacity"}, excess, heights);
  stack_columns(panel, lane, {.style = {Tone::bad}, .legend = "requests lost"}, rates.lost, heights);
}

}  // namespace

std::string rounded_duration_text(TraceTime duration) {
  const TraceTime step = duration < 1'000'000 ? 1'000 : 1'000'000;
  return time_text((duration + step / 2) / step * step);
}

TraceTime end_of_downtime(const TraceHandover& spec, const Handover& handover) {
  return handover.next_phase + 1 >= spec.phases.size() ? handover.parts.back().time.to : kNever;
}

std::string phases_text(const Handover& handover) {
  std::vector<std::string> texts(handover.parts.size());
  std::ranges::transform(handover.parts, texts.begin(), phase_text);
  return "Phases: " + joined(texts);
}

void add_downtime_lanes(LanePanel& panel, const ViewInput& input, const std::vector<Handover>& handovers,
                        const std::string& name) {
  const auto overlap = [&](const Handover& earlier, const Handover& later) {
    return later.begins < end_of_downtime(input.header.handover.value(), earlier);
  };
  const bool are_concurrent = std::ranges::adjacent_find(handovers, overlap) != handovers.end();
  std::map<std::string, Index> lanes;  // by name
  for (const Handover& handover : handovers) {
    const auto [lane, is_new] = lanes.try_emplace(are_concurrent ? input.name(handover.lost) + " " + name : name);
    if (is_new) lane->second = add_required_lane(panel, lane->first);
    add_phase_bars(panel, input, handover, lane->second);
    add_downtime_result(panel, input, handover, lane->second);
  }
}

void add_request_plots(LanePanel& panel, const ViewInput& input) {
  constexpr std::size_t plots_max = 6;
  const TimeBins bins{panel.window, 40};
  const std::vector<double> zeros(bins.count);
  std::map<std::size_t, RequestRates> by_node;
  double top = 0;
  for (const Flight& flight : input.model.flights) {
    if (input.model.types[flight.type].type != input.header.handover.value().request ||
        !panel.window.contains(flight.sent) || !std::ranges::binary_search(input.nodes, flight.to) ||
        (by_node.size() == plots_max && !by_node.contains(flight.to)))
      continue;
    if (!by_node.contains(flight.to)) by_node[flight.to] = {zeros, zeros};
    RequestRates& rates = by_node[flight.to];
    const std::size_t bin = bins.index_of(flight.sent);
    (flight.fate == Fate::lost ? rates.lost : rates.delivered)[bin] += 1 / bins.seconds();
    top = std::max(
        {top, rates.delivered[bin] + rates.lost[bin], static_cast<double>(input.model.nodes[flight.to].capacity)});
  }
  for (const auto& [node, rates] : by_node) add_request_plot(panel, input, node, rates, top);
}

}  // namespace orrery::diagrams
