// The metrics that nodes report: a plot for each, with a line for each node and the thresholds, and below them the
// states that the monitor assigned to the nodes that were ever unhealthy. The trace's header declares all of these.
#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <stdexcept>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/views/bars.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

using MetricLine = std::vector<SeriesMark::Sample>;

struct MonitoredNode {
  std::size_t node = 0;
  std::vector<MetricLine> values{};    ///< by metric
  std::vector<MetricLine> averages{};  ///< likewise, as its first monitor smooths them
  std::optional<std::size_t> monitor{};
  std::vector<SpanMark> states{};
  bool was_unhealthy = false;
};

double value_or_zero(const SeriesMark::Sample& sample) { return sample.value.value_or(0); }

double peak_of_line(const MetricLine& line) {
  return line.empty() ? 0 : value_or_zero(std::ranges::max(line, {}, value_or_zero));
}

double peak_of_metric(const std::vector<MonitoredNode>& nodes, std::size_t metric) {
  double peak = 0;
  for (const MonitoredNode& node : nodes) peak = std::max(peak, peak_of_line(node.values[metric]));
  return peak;
}

bool reaches_threshold(const TraceGauges& gauges, const std::vector<MonitoredNode>& nodes) {
  for (std::size_t metric = 0; metric < gauges.lines.size(); ++metric) {
    const std::vector<double>& thresholds = gauges.lines[metric].thresholds;
    if (!thresholds.empty() && peak_of_metric(nodes, metric) >= thresholds.front()) return true;
  }
  return false;
}

void add_readings(std::vector<MetricLine>& lines, const TraceGauges& gauges, TraceTime time,
                  const nlohmann::ordered_json& fields) {
  for (std::size_t metric = 0; metric < lines.size(); ++metric)
    if (const auto value = fields.find(gauges.lines[metric].field); value != fields.end() && value->is_number())
      lines[metric].push_back({{time, time}, value->get<double>()});
}

void add_health_state(MonitoredNode& node, const TraceGauges& gauges, Instant at, const std::string& state) {
  const auto rank = std::ranges::find(gauges.states, state) - gauges.states.begin();
  if (!node.states.empty() && node.states.back().mark.text == state)  // another monitor agrees
    return node.states.back().mark.records.push_back(at.record);
  if (!node.states.empty()) node.states.back().to = at;
  const Tone tone = rank == 0 ? Tone::good : rank == 1 ? Tone::bad : Tone::harm;
  node.states.push_back({{.text = state, .style = {tone}, .records = {at.record}}, none, at});
}

/// Those that reported metrics.
std::vector<MonitoredNode> monitored_nodes(const ViewInput& input, const TraceGauges& gauges) {
  std::vector<MonitoredNode> nodes;
  nodes.reserve(input.nodes.size());
  const std::vector<MetricLine> empty(gauges.lines.size());
  for (const std::size_t node : input.nodes) nodes.push_back({node, empty, empty});
  for (Index index = 0; index < input.run.trace.records.size(); ++index) {
    const TraceRecord& record = input.run.trace.records[index];
    const auto* const fact = std::get_if<FactObserved>(&record.what);
    if (fact == nullptr) continue;
    const bool is_state = fact->type == gauges.state;
    const bool is_sample = fact->type == gauges.sampled;
    if (!is_state && !(input.window.contains(record.time) && (is_sample || fact->body.member("average")))) continue;
    const nlohmann::ordered_json body = fact->body.parse();
    const auto named = node_called(input.model.nodes, body.value(gauges.whom, std::string()));
    const auto node = std::ranges::find(nodes, named.value_or(none), &MonitoredNode::node);
    if (node == nodes.end()) continue;
    if (is_state) {
      add_health_state(*node, gauges, {record.time, index}, body.value(gauges.state_field, std::string()));
    } else if (is_sample) {
      add_readings(node->values, gauges, record.time, body);
    } else if (!node->monitor || node->monitor == record.node) {
      node->monitor = record.node;
      add_readings(node->averages, gauges, record.time, body.at("average"));
    }
  }
  std::erase_if(nodes, [](const MonitoredNode& node) { return node.values.empty() || node.values.front().empty(); });
  for (MonitoredNode& node : nodes) {
    std::erase_if(node.states, [&](const SpanMark& bar) {
      return !input.window.meets(TimeSpan{bar.from.time, bar.to.time});
    });
    node.was_unhealthy =
        std::ranges::any_of(node.states, [](const SpanMark& bar) { return bar.mark.style.tone != Tone::good; });
  }
  return nodes;
}

/// Keeps the lowest and the highest sample of each bin, so that no peak is lost, and adds a gap wherever the node was
/// down.
MetricLine drawable_line(const MetricLine& line, const ViewInput& input, std::size_t node) {
  const TimeBins bins{input.window, 200};
  MetricLine kept;
  for (auto first = line.begin(); first != line.end();) {
    const auto last = std::find_if(first, line.end(), [&](const SeriesMark::Sample& sample) {
      return bins.index_of(sample.time.from) != bins.index_of(first->time.from);
    });
    const auto [lowest, highest] = std::ranges::minmax_element(first, last, {}, value_or_zero);
    kept.push_back(*lowest);
    if (highest != lowest) kept.push_back(*highest);
    first = last;
  }
  for (const StatusSpan& status : input.model.statuses)
    if (status.node == node) kept.push_back({{status.from, status.from}, std::nullopt});
  sort_stably(kept, {}, [](const SeriesMark::Sample& sample) { return sample.time.from; });
  return kept;
}

/// Three thresholds are a hysteresis: the first leads back to the best state, and the others into the next two.
ValueAxis metric_axis(const TraceGauges& gauges, const std::vector<double>& thresholds, double peak) {
  constexpr double low_scale = 0.2;
  ValueAxis axis{.max = peak < low_scale ? low_scale : std::ceil(peak)};
  const bool is_hysteresis = thresholds.size() == 3 && gauges.states.size() >= 3;
  for (std::size_t i = 0; i < thresholds.size() && thresholds[i] <= axis.max; ++i) {
    const std::string name = is_hysteresis ? gauges.states[i] + (i == 0 ? " <" : " >") : "threshold";
    axis.levels.push_back({thresholds[i], fmt::format("{} {}", name, thresholds[i]), true});
  }
  for (const double level : {0.0, axis.max / 2, axis.max}) axis.levels.push_back({level, fmt::format("{}", level)});
  return axis;
}

/// The first nodes get colors of their own. The thresholds apply to the average, so without its line the states would
/// seem to change late.
void add_metric_plot(LanePanel& panel, const ViewInput& input, const std::vector<MonitoredNode>& nodes,
                     std::size_t metric) {
  const TraceGauges& gauges = input.header.gauges.value();
  const Index lane =
      panel.add_lane({.text = gauges.lines[metric].field, .detail = required},
                     metric_axis(gauges, gauges.lines[metric].thresholds, peak_of_metric(nodes, metric)));
  const std::size_t named = input.options.size == PageSize::a4 ? 5 : 3;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const MonitoredNode& node = nodes[i];
    Mark mark{.style = {Tone::muted}, .node = static_cast<Index>(node.node)};
    if (i == named) mark.text = counted(nodes.size() - named, "other");
    if (i < named) {
      mark.text = fmt::format("{}, max {:.3g}", input.name(node.node), peak_of_line(node.values[metric]));
      mark.style = {Tone::owner, i};
    }
    const auto form = i == 0 || node.was_unhealthy ? SeriesMark::Form::line : SeriesMark::Form::thin_line;
    panel.series.push_back({mark, lane, form, drawable_line(node.values[metric], input, node.node)});
    if (i > 0 || node.averages[metric].size() < 2) continue;
    panel.series.push_back({{.text = "its moving average", .style = {Tone::strong}, .node = mark.node},
                            lane,
                            SeriesMark::Form::thin_line,
                            drawable_line(node.averages[metric], input, node.node)});
  }
}

/// Above 1 if the metric crossed its middle threshold. Otherwise how much it moved, relative to that threshold.
double interest_of_metric(const TraceGauges& gauges, const std::vector<MonitoredNode>& nodes, std::size_t metric) {
  const std::vector<double>& thresholds = gauges.lines[metric].thresholds;
  const double limit = thresholds.empty() ? 0 : thresholds[thresholds.size() / 2];
  const double peak = peak_of_metric(nodes, metric);
  const MetricLine& first = nodes.front().values[metric];
  if (limit <= 0 || first.empty()) return 0;
  return (peak > limit ? peak : peak - value_or_zero(std::ranges::min(first, {}, value_or_zero))) / limit;
}

/// The most interesting first. A slide has a second plot only if that metric crossed a threshold too.
std::vector<std::size_t> plotted_metrics(const ViewInput& input, const std::vector<MonitoredNode>& nodes,
                                         std::vector<std::string>& omitted) {
  const TraceGauges& gauges = input.header.gauges.value();
  const auto interest = [&](std::size_t metric) { return interest_of_metric(gauges, nodes, metric); };
  std::vector<std::size_t> metrics;
  std::vector<std::string> zeros;
  for (std::size_t metric = 0; metric < gauges.lines.size(); ++metric) {
    if (peak_of_metric(nodes, metric) > 0)
      metrics.push_back(metric);
    else
      zeros.push_back(gauges.lines[metric].field);
  }
  sort_stably(metrics, std::greater(), interest);
  while (input.options.size == PageSize::slide && metrics.size() > 1 &&
         (metrics.size() > 2 || interest(metrics.back()) <= 1)) {
    omitted.push_back(gauges.lines[metrics.back()].field);
    metrics.pop_back();
  }
  if (!zeros.empty()) omitted.push_back(joined(zeros) + ", always 0");
  return metrics;
}

std::vector<Scene> metrics_scenes(const ViewInput& input) {
  if (!input.header.gauges) throw std::invalid_argument("the nodes of this system do not report metrics");
  std::vector<MonitoredNode> nodes = monitored_nodes(input, *input.header.gauges);
  if (nodes.empty())
    throw std::invalid_argument("no node reported metrics in this run; check that the scenario has a monitor");
  if (input.options.is_view_automatic && input.model.operations.size() >= distribution_min &&
      !reaches_threshold(*input.header.gauges, nodes))
    throw std::invalid_argument("no metric reaches a threshold, so the workload says more");
  sort_stably(nodes, std::greater(), &MonitoredNode::was_unhealthy);
  std::vector<std::string> omitted;
  const std::vector<std::size_t> metrics = plotted_metrics(input, nodes, omitted);
  sort_stably(nodes, std::greater(), [&](const MonitoredNode& node) {
    return std::pair(node.was_unhealthy, metrics.empty() ? 0 : peak_of_line(node.values[metrics.front()]));
  });

  LanePanel panel{.window = input.window};
  for (const std::size_t metric : metrics) add_metric_plot(panel, input, nodes, metric);
  if (!panel.series.empty()) sum_up(panel.series.front().mark, input, is_traffic);
  const std::size_t states_max = input.options.size == PageSize::slide ? 4 : 12;
  const auto unhealthy = static_cast<std::size_t>(std::ranges::count_if(nodes, &MonitoredNode::was_unhealthy));
  for (MonitoredNode& node : std::span(nodes).first(std::min(unhealthy, states_max))) {
    const Index lane = add_required_lane(panel, input.name(node.node) + " state", node.node);
    for (SpanMark& bar : node.states) panel.spans.emplace_back(std::move(bar)).lane = lane;
  }
  if (unhealthy > states_max) omitted.push_back("the states of " + counted(unhealthy - states_max, "node"));
  return {bar_scene(input, std::move(panel), omitted)};
}

}  // namespace

extern const View metrics_view{.name = "metrics",
                               .help = "the metrics that nodes report about themselves, with thresholds and states",
                               .takes = " from to nodes ",
                               .scenes = metrics_scenes,
                               .shows_consequences = true};

}  // namespace orrery::diagrams
