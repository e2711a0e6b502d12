// What nodes measured of themselves, time to the right: for each node a row for each metric, with its thresholds as
// dotted lines, and behind them what was said of the node: the darker, the worse. Which facts tell that, the header
// says; so the picture knows no metric by name.
#include <algorithm>
#include <functional>
#include <limits>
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
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::size_t kMetricPlotsOnPage = 18;
constexpr std::size_t kMetricPlotsOnSlide = 3;
constexpr double kMetricRow = 46;
constexpr double kMetricRowLeast = 28;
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
  std::vector<std::vector<MetricPoint>> lines;  // by metric
  std::vector<StateSpan> states;
  std::set<std::size_t> drawn;  // metrics
};

class MetricsPicture : StripPicture {
 public:
  MetricsPicture(const Recording& recording, const ViewOptions& options) : StripPicture(recording, options) {
    if (!trace_.header.gauges) throw std::invalid_argument("the nodes of this system do not report metrics");
    gather(nodes_asked_for(recording.story, options));
    if (nodes_.empty())
      throw std::invalid_argument("no node reported metrics in this run; check that the scenario has a monitor");
    choose_plots(!options.nodes.empty());
  }

  Figure draw() {
    std::vector<StripRow> rows;
    for (const MetricNode& node : nodes_) {
      if (was_unwell(node)) rows.push_back({name(node.node) + " state"});
      for (const std::size_t metric : node.drawn)
        rows.push_back(
            {name(node.node) + " " + gauges().lines[metric].field, kMetricRow, false, false, kMetricRowLeast});
    }
    lay_out(not_shown(omitted_), rows);
    paint_frame();
    std::size_t row = 0;
    for (const MetricNode& node : nodes_) {
      if (was_unwell(node)) paint_states(row++, node);
      for (const std::size_t metric : node.drawn) paint_row(row++, node, metric);
    }
    paint_violations();
    return finished("metrics", paint_below(legend()), alt());
  }

 private:
  [[nodiscard]] const TraceGauges& gauges() const { return *trace_.header.gauges; }

  void gather(const std::vector<std::size_t>& wanted) {
    std::map<std::size_t, MetricNode> by_node;
    for (const TraceRecord& record : trace_.records) {
      const auto* fact = std::get_if<FactObserved>(&record.what);
      if (fact == nullptr || (fact->type != gauges().sampled && fact->type != gauges().state)) continue;
      const auto body = fact->body.parse();
      const auto node = node_called(story_.nodes, body.value(gauges().whom, std::string()));
      if (!node || std::find(wanted.begin(), wanted.end(), *node) == wanted.end()) continue;
      MetricNode& row = by_node[*node];
      row.node = *node;
      row.lines.resize(gauges().lines.size());
      if (fact->type == gauges().sampled) {
        for (std::size_t i = 0; i < row.lines.size(); ++i)
          row.lines[i].push_back({record.time, body.value(gauges().lines[i].field, 0.0)});
      } else {
        if (!row.states.empty()) row.states.back().to = record.time;
        row.states.push_back({record.time, story_.end, body.value(gauges().state_field, std::string())});
      }
    }
    for (auto& each : by_node)
      if (!each.second.lines.front().empty()) nodes_.push_back(std::move(each.second));
  }

  [[nodiscard]] bool was_unwell(const MetricNode& node) const {
    return std::ranges::any_of(node.states,
                               [&](const StateSpan& span) { return badness(span.state) > 0 && meets(span); }) ||
           std::ranges::any_of(story_.statuses,
                               [&](const StatusSpan& span) { return span.node == node.node && meets(span); });
  }

  // The peak of a metric, relative to its highest threshold.
  [[nodiscard]] double severity(const MetricNode& node, std::size_t metric) const {
    const std::vector<double>& thresholds = gauges().lines[metric].thresholds;
    const double limit = thresholds.empty() ? 0 : std::ranges::max(thresholds);
    return limit > 0 ? highest_of(node.lines[metric]) / limit : 0;
  }

  // Keeps the plots that fit: first those of unwell nodes, and those that come closest to their thresholds.
  // `every_node`: each node keeps at least one.
  void choose_plots(bool every_node) {
    std::vector<std::pair<MetricNode*, std::size_t>> plots;
    std::vector<std::string> flat;
    for (std::size_t metric = 0; metric < gauges().lines.size(); ++metric) {
      if (most_of(metric) <= 0)
        flat.push_back(gauges().lines[metric].field);
      else
        for (MetricNode& node : nodes_) plots.emplace_back(&node, metric);
    }
    std::ranges::stable_sort(plots, std::greater(), [&](const auto& plot) {
      return severity(*plot.first, plot.second) * (was_unwell(*plot.first) ? 2 : 1);
    });
    const std::size_t most = is_slide_high(page_) ? kMetricPlotsOnSlide : kMetricPlotsOnPage;
    std::size_t kept = 0;
    for (const auto& [node, metric] : plots)
      if (every_node && node->drawn.empty() && node->drawn.insert(metric).second) ++kept;
    for (const auto& [node, metric] : plots)
      if (kept < most && node->drawn.insert(metric).second) ++kept;
    if (kept < plots.size()) {
      omitted_.push_back(counted(plots.size() - kept, "other plot"));
      std::erase_if(nodes_, [](const MetricNode& node) { return node.drawn.empty(); });
    }
    if (!flat.empty()) omitted_.push_back(joined(flat) + ", always 0");
  }

  // What the top of a metric's rows stands for: one scale for all nodes, and for shares of a whole the whole.
  [[nodiscard]] double top_of(std::size_t metric) const { return std::max(1.0, most_of(metric)); }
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
    return {theme_.ink.substr(0, 7) + fmt::format("{:02X}", 76 * bad / most), "", 0};
  }

  // Names the states whose shades lie behind the node's plots, and shows when it was down.
  void paint_states(std::size_t row, const MetricNode& node) {
    canvas_.section(strip_.what[row].name);
    std::vector<LabeledBar> bars;
    const auto add = [&](const auto& span, const BoxStyle& style, const std::string& label) {
      bars.push_back({strip_.bar(row, span.from, span.to, 1), {label}, theme_.ink});
      canvas_.box(bars.back().box, style, label);
    };
    for (const StateSpan& span : node.states)
      if (meets(span)) add(span, look_of(badness(span.state)), span.state);
    for (const StatusSpan& span : story_.statuses)
      if (span.node == node.node && meets(span))
        add(span, status_style(span), span.status == NodeStatus::paused ? "paused" : "down");
    std::ranges::stable_sort(bars, {}, [](const LabeledBar& bar) { return bar.box.left; });
    label_bars(bars);  // the legend explains those that are too short
  }

  void paint_row(std::size_t row, const MetricNode& node, std::size_t metric) {
    const Rect& rect = strip_.rows[row];
    canvas_.section(strip_.what[row].name);
    for (const StateSpan& span : node.states) {
      const std::size_t bad = badness(span.state);
      const Rect stretch = strip_.stretch(row, span.from, span.to, 0);
      if (bad == 0 || stretch.width() <= 0) continue;
      canvas_.box(stretch, look_of(bad), span.state);
      seen_.insert(bad);
    }
    const double top = top_of(metric);
    const auto y = [&](double value) { return rect.bottom - 2 - value / top * (rect.bottom - rect.top - 5); };
    std::vector<double> dotted;
    for (const double threshold : gauges().lines[metric].thresholds) {
      if (threshold > top) continue;
      dotted.push_back(y(threshold));
      canvas_.line({{strip_.plot.left, dotted.back()}, {strip_.plot.right, dotted.back()}},
                   {theme_.muted, 0.6, "dotted"}, fmt::format("{}", threshold));
    }
    std::vector<MetricPoint> shown;
    for (const MetricPoint& point : node.lines[metric])
      if (shows(point.time)) shown.push_back(point);
    std::vector<Point> points;
    for (const MetricPoint& point : without_crowd(shown)) points.push_back({strip_.x(point.time), y(point.value)});
    if (points.size() > 1) canvas_.line(points, {theme_.message(0, false).line, 1.2}, strip_.what[row].name);
    const std::string words = fmt::format("max {:.3g}", highest_of(shown));
    canvas_.text(place_of_words(rect, text_width(words, kMetricWords), points, dotted), words,
                 {kMetricWords, theme_.ink, false, Align::right});
  }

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

  // The right end of a row's words: as far to the right as neither its line nor a threshold is behind them. Where that
  // is nowhere, where they meet least of the line.
  [[nodiscard]] static Point place_of_words(const Rect& row, double width, const std::vector<Point>& line,
                                            const std::vector<double>& dotted) {
    Point best;
    std::size_t fewest = std::numeric_limits<std::size_t>::max();
    for (double right = row.right - 2; right - width > row.left + 2; right -= width / 2) {
      for (const double middle : {row.top + 6, row.center().y, row.bottom - 7}) {
        const Rect place{right - width - 2, middle - kMetricWords * 0.55, right + 2, middle + kMetricWords * 0.55};
        std::size_t met = 0;
        for (const double at : dotted)
          if (place.top < at && at < place.bottom) ++met;
        for (std::size_t i = 1; i < line.size(); ++i) {
          const auto [high, low] = std::minmax(line[i - 1].y, line[i].y);
          if (overlap(place, {line[i - 1].x, high, line[i].x, low})) ++met;
        }
        if (met >= fewest) continue;
        fewest = met;
        best = {right, middle};
        if (met == 0) return best;
      }
    }
    return best;
  }

  [[nodiscard]] std::vector<LegendEntry> legend() const {
    std::vector<LegendEntry> entries{line_entry("one sample per interval", {theme_.message(0, false).line, 1.2}),
                                     line_entry("thresholds", {theme_.muted, 0.6, "dotted"})};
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

  std::vector<MetricNode> nodes_;
  std::vector<std::string> omitted_;  // for the caption
  std::set<std::size_t> seen_;        // states that are drawn
};

}  // namespace

std::vector<Figure> draw_metrics(const Recording& recording, const ViewOptions& options) {
  return {MetricsPicture(recording, options).draw()};
}

}  // namespace orrery::diagrams
