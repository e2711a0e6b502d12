// The metrics that nodes report, with time running to the right: a plot for each metric, with a line for each node and
// the thresholds, and below them the state that the monitor assigned to each node that was ever unwell. The trace's
// header declares the metrics and the states.
#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/strip_picture.hpp"
#include "tools/render/diagrams/text_metrics.hpp"
#include "tools/render/diagrams/views/reactions.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::size_t kMetricPlotsOnSlide = 2;
constexpr std::size_t kStateRowsOnSlide = 4;
constexpr std::size_t kStateRowsOnPage = 12;
constexpr double kMetricPlots = 330;  // the height of all plots together
constexpr double kLowScale = 0.2;     // the top of a plot whose fractions are all small
constexpr double kMetricRowMost = 170;
constexpr double kMetricRowLeast = 56;
constexpr std::size_t kHysteresisThresholds = 3;
constexpr double kMetricWords = 8.5;
constexpr std::size_t kMetricPoints = 400;

struct MetricPoint {
  TraceTime time = 0;
  double value = 0;
};

double highest_of(const std::vector<MetricPoint>& points) {
  double most = 0;
  for (const MetricPoint& point : points) most = std::max(most, point.value);
  return most;
}

struct StateSpan {
  TraceTime from = 0, to = 0;
  std::string state;
};
struct MetricNode {
  std::size_t node = 0;
  std::vector<std::vector<MetricPoint>> lines;               // by metric
  std::map<std::size_t, std::vector<MetricPoint>> averages;  // likewise, as the monitor smooths them
  std::vector<StateSpan> states;
};

class MetricsPicture : StripPicture {
 public:
  MetricsPicture(const Recording& recording, const ViewOptions& options) : StripPicture(recording, options) {
    if (!trace_.header.gauges) throw std::invalid_argument("the nodes of this system do not report metrics");
    gather(nodes_asked_for(recording.story, options));
    if (nodes_.empty())
      throw std::invalid_argument("no node reported metrics in this run; check that the scenario has a monitor");
    std::stable_partition(nodes_.begin(), nodes_.end(), [&](const MetricNode& node) { return was_unwell(node); });
    choose_plots();
    if (plots_.empty()) return;
    std::ranges::stable_sort(nodes_, std::greater(), [&](const MetricNode& node) {
      return std::pair(was_unwell(node), highest_of(node.lines[plots_.front()]));
    });
  }

  Figure draw() {
    const double height = std::min(kMetricRowMost, kMetricPlots / std::max(1.0, static_cast<double>(plots_.size())));
    std::vector<StripRow> rows(plots_.size(), {"", height, false, false, kMetricRowLeast});
    const std::size_t states_most = is_slide_high(page_) ? kStateRowsOnSlide : kStateRowsOnPage;
    const auto unwell = static_cast<std::size_t>(
        std::ranges::count_if(nodes_, [&](const MetricNode& node) { return was_unwell(node); }));
    for (std::size_t i = 0; i < std::min(unwell, states_most); ++i) rows.push_back({name(nodes_[i].node) + " state"});
    if (unwell > states_most) omitted_.push_back("the states of " + counted(unwell - states_most, "node"));
    fill_slide();
    reactions_ = reactions_in(trace_, story_, window_, page_, {});
    lay_out(not_shown(omitted_), rows);
    paint_frame();
    for (std::size_t row = 0; row < plots_.size(); ++row) paint_plot(row, plots_[row]);
    for (std::size_t row = plots_.size(); row < rows.size(); ++row) paint_states(row, nodes_[row - plots_.size()]);
    paint_violations();
    return finished("metrics", paint_below(legend()), alt());
  }

 private:
  [[nodiscard]] const TraceGauges& gauges() const { return *trace_.header.gauges; }

  void gather(const std::vector<std::size_t>& wanted) {
    std::map<std::size_t, MetricNode> by_node;
    std::map<std::size_t, std::optional<std::size_t>> monitors;  // the first of each node
    for (const TraceRecord& record : trace_.records) {
      const auto* fact = std::get_if<FactObserved>(&record.what);
      if (fact == nullptr ||
          (fact->type != gauges().sampled && fact->type != gauges().state && !fact->body.member("average")))
        continue;
      const auto body = fact->body.parse();
      const auto node = node_called(story_.nodes, body.value(gauges().whom, std::string()));
      if (!node || std::find(wanted.begin(), wanted.end(), *node) == wanted.end()) continue;
      MetricNode& row = by_node[*node];
      row.node = *node;
      row.lines.resize(gauges().lines.size());
      if (fact->type == gauges().sampled) {
        for (std::size_t i = 0; i < row.lines.size(); ++i)
          row.lines[i].push_back({record.time, body.value(gauges().lines[i].field, 0.0)});
      } else if (fact->type != gauges().state) {
        if (monitors.emplace(*node, record.node).first->second == record.node)
          add_averages(row, record.time, body["average"]);
      } else {
        if (!row.states.empty()) row.states.back().to = record.time;
        row.states.push_back({record.time, story_.end, body.value(gauges().state_field, std::string())});
      }
    }
    for (auto& each : by_node)
      if (!each.second.lines.front().empty()) nodes_.push_back(std::move(each.second));
  }

  void add_averages(MetricNode& row, TraceTime time, const nlohmann::ordered_json& averages) const {
    for (std::size_t i = 0; i < gauges().lines.size() && shows(time); ++i)
      if (const auto value = averages.find(gauges().lines[i].field); value != averages.end() && value->is_number())
        row.averages[i].push_back({time, value->get<double>()});
  }

  // The thresholds apply to the average, so without it the states would seem to change late.
  [[nodiscard]] bool has_average(std::size_t metric) const {
    const auto found = nodes_.front().averages.find(metric);
    return found != nodes_.front().averages.end() && found->second.size() > 1;
  }

  [[nodiscard]] bool was_unwell(const MetricNode& node) const {
    return std::ranges::any_of(node.states,
                               [&](const StateSpan& span) { return badness(span.state) > 0 && meets(span); }) ||
           std::ranges::any_of(story_.statuses,
                               [&](const StatusSpan& span) { return span.node == node.node && meets(span); });
  }

  // Above 1 if the metric crossed its middle threshold. Otherwise how much it moved, relative to that.
  [[nodiscard]] double interest_of(std::size_t metric) const {
    const std::vector<double>& thresholds = gauges().lines[metric].thresholds;
    const double limit = thresholds.empty() ? 0 : thresholds[thresholds.size() / 2];
    const double peak = most_of(metric);
    if (limit <= 0) return 0;
    const double lowest = std::ranges::min(nodes_.front().lines[metric], {}, &MetricPoint::value).value;
    return (peak > limit ? peak : peak - lowest) / limit;
  }

  // A slide has a second plot only if that metric crossed a threshold too.
  void choose_plots() {
    std::vector<std::string> flat;
    for (std::size_t metric = 0; metric < gauges().lines.size(); ++metric) {
      if (most_of(metric) <= 0)
        flat.push_back(gauges().lines[metric].field);
      else
        plots_.push_back(metric);
    }
    std::ranges::stable_sort(plots_, std::greater(), [&](std::size_t metric) { return interest_of(metric); });
    while (is_slide_high(page_) && plots_.size() > 1 &&
           (plots_.size() > kMetricPlotsOnSlide || interest_of(plots_.back()) <= 1)) {
      omitted_.push_back(gauges().lines[plots_.back()].field);
      plots_.pop_back();
    }
    if (!flat.empty()) omitted_.push_back(joined(flat) + ", always 0");
  }

  [[nodiscard]] double most_of(std::size_t metric) const {
    double most = 0;
    for (const MetricNode& node : nodes_) most = std::max(most, highest_of(node.lines[metric]));
    return most;
  }

  // 0: well. States are told from the best to the worst.
  [[nodiscard]] std::size_t badness(const std::string& state) const {
    const auto found = std::find(gauges().states.begin(), gauges().states.end(), state);
    return found == gauges().states.end() ? 0 : static_cast<std::size_t>(found - gauges().states.begin());
  }
  [[nodiscard]] BoxStyle look_of(std::size_t bad) const {
    const std::size_t most = std::max<std::size_t>(gauges().states.size() - 1, 1);
    if (bad == 0) return {theme_.fact + "30", "", 0};
    return {theme_.violation + fmt::format("{:02X}", 120 * bad / most), "", 0};
  }

  void paint_states(std::size_t row, const MetricNode& node) {
    canvas_.section(strip_.what[row].name);
    std::vector<LabeledBar> bars;
    for (const StateSpan& span : node.states) {
      if (!meets(span)) continue;
      bars.push_back({strip_.bar(row, span.from, span.to, 1), {span.state}, theme_.ink});
      canvas_.box(bars.back().box, look_of(badness(span.state)), span.state);
      seen_.insert(badness(span.state));
    }
    for (const StatusSpan& span : story_.statuses) {  // an outline, since the monitor may not know it yet
      if (span.node != node.node || !meets(span)) continue;
      BoxStyle outline = status_style(span);
      outline.fill.clear();
      canvas_.box(strip_.bar(row, span.from, span.to, 0), outline);
    }
    label_bars(bars);  // one that is too short for its label has the shade of its state
  }

  [[nodiscard]] Color line_color(std::size_t index, std::size_t named) const {
    return index < named ? theme_.owner(index).fill : theme_.muted;
  }

  // The first `named` nodes have a color of their own.
  [[nodiscard]] std::vector<KeyEntry> key_of_nodes(std::size_t metric, std::size_t named) const {
    std::vector<KeyEntry> key;
    for (std::size_t i = 0; i < named; ++i) {
      std::vector<MetricPoint> points = nodes_[i].lines[metric];
      std::erase_if(points, [&](const MetricPoint& point) { return !shows(point.time); });
      key.push_back(
          {fmt::format("{}, max {:.3g}", name(nodes_[i].node), highest_of(points)), line_color(i, named), true});
      if (i == 0 && has_average(metric)) key.push_back({"its moving average", theme_.ink, true});
    }
    if (named < nodes_.size()) key.push_back({counted(nodes_.size() - named, "other"), theme_.muted, true});
    return key;
  }

  // Three thresholds are a hysteresis: the first leads back to the best state, and the others into the next two.
  [[nodiscard]] std::string threshold_text(const std::vector<double>& thresholds, std::size_t i) const {
    if (thresholds.size() != kHysteresisThresholds || gauges().states.size() < kHysteresisThresholds)
      return fmt::format("threshold {}", thresholds[i]);
    return fmt::format("{} {} {}", gauges().states[i], i == 0 ? '<' : '>', thresholds[i]);
  }

  // A line has a gap where its node was down.
  [[nodiscard]] std::vector<std::vector<MetricPoint>> segments_of(const MetricNode& node, std::size_t metric) const {
    std::vector<std::vector<MetricPoint>> segments;
    for (const MetricPoint& point : node.lines[metric]) {
      if (!shows(point.time)) continue;
      const auto interrupts = [&](const StatusSpan& span) {
        return span.node == node.node && segments.back().back().time <= span.from && span.from < point.time;
      };
      if (segments.empty() || std::ranges::any_of(story_.statuses, interrupts)) segments.emplace_back();
      segments.back().push_back(point);
    }
    return segments;
  }

  void paint_plot(std::size_t row, std::size_t metric) {
    const TraceGauges::Line& gauge = gauges().lines[metric];
    std::size_t named = std::min(nodes_.size(), theme_.owners.size());
    while (named > 0 && !key_fits(gauge.field, key_of_nodes(metric, named))) --named;
    const Rect plot = paint_key(row, gauge.field, key_of_nodes(metric, named));
    const double top = most_of(metric) < kLowScale ? kLowScale : std::ceil(most_of(metric));
    const auto y = [&](double value) { return plot.bottom - 2 - value / top * (plot.height() - 2); };
    paint_scale(plot, gauge.thresholds, top, y);
    for (std::size_t i = nodes_.size(); i-- > 0;)
      for (const std::vector<MetricPoint>& segment : segments_of(nodes_[i], metric)) {
        std::vector<Point> points;
        for (const MetricPoint& point : without_crowd(segment))
          points.push_back({strip_.x(point.time), y(point.value)});
        if (points.size() > 1)
          canvas_.line(points, {line_color(i, named), was_unwell(nodes_[i]) ? 2.0 : 1.2},
                       name(nodes_[i].node) + " " + gauge.field);
      }
    if (named == 0 || !has_average(metric)) return;
    std::vector<Point> average;
    for (const MetricPoint& point : without_crowd(nodes_.front().averages.at(metric)))
      average.push_back({strip_.x(point.time), y(point.value)});
    canvas_.line(average, {theme_.ink, 0.9});
  }

  // The thresholds are part of the scale. Where they are close, their labels move apart.
  void paint_scale(const Rect& plot, const std::vector<double>& thresholds, double top,
                   const std::function<double(double)>& y) {
    std::vector<double> taken{plot.top - kMetricWords};
    for (std::size_t i = thresholds.size(); i-- > 0;) {
      if (thresholds[i] > top) continue;
      const double level = y(thresholds[i]);
      canvas_.line({{plot.left, level}, {plot.right, level}}, threshold_line());
      taken.push_back(std::max(taken.back() + kMetricWords,
                               std::min(level, plot.bottom - kMetricWords * static_cast<double>(i + 1))));
      canvas_.text({plot.left - 4, taken.back()}, fit_text(threshold_text(thresholds, i), plot.left - 6, kMetricWords),
                   {kMetricWords, theme_.ink, false, Align::right});
    }
    for (const double level : {0.0, top / 2, top})
      if (std::ranges::none_of(taken, [&](double at) { return std::abs(at - y(level)) < kMetricWords - 1; }))
        paint_level(y(level), fmt::format("{}", level));
  }
  [[nodiscard]] LineStyle threshold_line() const { return {theme_.muted, 0.7, "dashed"}; }

  // Of each stretch its lowest and its highest: a peak is never left out.
  [[nodiscard]] static std::vector<MetricPoint> without_crowd(const std::vector<MetricPoint>& points) {
    if (points.size() <= kMetricPoints) return points;
    const std::size_t stretch = 2 * points.size() / kMetricPoints + 1;
    std::vector<MetricPoint> kept;
    for (std::size_t i = 0; i < points.size(); i += stretch) {
      const auto from = points.begin() + static_cast<std::ptrdiff_t>(i);
      const auto to = points.begin() + static_cast<std::ptrdiff_t>(std::min(i + stretch, points.size()));
      const auto [lowest, highest] =
          std::minmax_element(from, to, [](const MetricPoint& a, const MetricPoint& b) { return a.value < b.value; });
      kept.push_back(lowest < highest ? *lowest : *highest);
      if (lowest->value != highest->value) kept.push_back(lowest < highest ? *highest : *lowest);
    }
    if (kept.back().time != points.back().time) kept.push_back(points.back());
    return kept;
  }

  [[nodiscard]] std::vector<LegendEntry> legend() const {
    std::vector<LegendEntry> entries{line_entry("thresholds", threshold_line())};
    for (const std::size_t bad : seen_) entries.push_back(box_entry(gauges().states[bad], look_of(bad), 8));
    explain_statuses(entries);
    return entries;
  }

  [[nodiscard]] std::string alt() const {
    std::string text = alt_title("Metrics of");
    for (const MetricNode& node : nodes_) {
      text += " " + name(node.node) + ":";
      for (std::size_t i = 0; i < gauges().lines.size(); ++i) {
        text +=
            fmt::format("{} {} at most {:.3g}", i == 0 ? "" : ",", gauges().lines[i].field, highest_of(node.lines[i]));
      }
      for (const StateSpan& span : node.states) text += fmt::format("; {} from {}", span.state, time_text(span.from));
      text += ".";
    }
    return text;
  }

  std::vector<MetricNode> nodes_;     // those that were unwell come first
  std::vector<std::size_t> plots_;    // metrics
  std::vector<std::string> omitted_;  // for the caption
  std::set<std::size_t> seen_;        // states that are drawn
};

}  // namespace

std::vector<Figure> draw_metrics(const Recording& recording, const ViewOptions& options) {
  return {MetricsPicture(recording, options).draw()};
}

}  // namespace orrery::diagrams
