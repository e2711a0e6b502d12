// What clients experienced, as Jepsen plots it, with time running to the right and faults as bands: the latency of each
// operation on a logarithmic scale, completed operations per second, and each backend's share of the requests. Each
// plot has its key in the line above it, so the diagram needs no legend on a slide.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <functional>
#include <map>
#include <numeric>
#include <set>
#include <stdexcept>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/sequence/event_text.hpp"
#include "tools/render/diagrams/strip_picture.hpp"
#include "tools/render/diagrams/sweep_axes.hpp"
#include "tools/render/diagrams/views/reactions.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kLatencyPlot = 130;
constexpr double kCountPlot = 85;
constexpr double kCountPlotLeast = 38;
constexpr double kScaleLabelsApart = 10;
constexpr double kLatencyDot = 2;
constexpr double kProbeMark = 6;
constexpr std::size_t kOperationsInBin = 30;  // enough for shares that are more than noise
constexpr std::size_t kOperationsInBinWithoutShares = 6;
constexpr std::size_t kPlotBinsLeast = 12;
constexpr std::size_t kPlotBinsMost = 60;
constexpr TraceTime kLatencyLeast = 1'000;  // a logarithmic scale has no zero
constexpr TraceTime kHalfDecade = 3;
constexpr double kNanosInSecond = 1e9;
constexpr std::array kEndings{OperationPhase::ok, OperationPhase::fail, OperationPhase::unknown};

// One color of a stacked bar chart.
struct CountSeries {
  std::string name;
  Color fill;
  std::vector<std::size_t> counts{};  // by bin

  [[nodiscard]] std::size_t total() const { return std::accumulate(counts.begin(), counts.end(), std::size_t{0}); }
};

std::vector<KeyEntry> key_of_stack(const std::vector<CountSeries>& stack) {
  std::vector<KeyEntry> key(stack.size());
  std::ranges::transform(stack, key.begin(), [](const CountSeries& each) { return KeyEntry{each.name, each.fill}; });
  return key;
}

double stack_height(const std::vector<CountSeries>& stack, std::size_t bin) {
  std::size_t sum = 0;
  for (const CountSeries& series : stack) sum += series.counts[bin];
  return static_cast<double>(sum);
}

// A timeout that is counted at its end seems to outlast its cause.
TraceTime counted_at(const Operation& operation) {
  return operation.outcome == OperationPhase::ok ? operation.to : operation.from;
}

// To three significant digits: "17.6 ms".
std::string latency_text(TraceTime latency) {
  TraceTime step = 1;
  while (latency / step >= 1'000) step *= 10;
  return time_text((latency + step / 2) / step * step);
}

// The requests that balancers forward to backends or, in a system without backends, those that clients send.
std::vector<const Flight*> served_requests(const Story& story) {
  std::map<std::size_t, std::vector<const Flight*>> forwarded;  // by type; work is declared before health checks
  std::vector<const Flight*> direct;
  for (const Flight& flight : story.flights) {
    if (flight.copy || story.types[flight.type].reply) continue;
    if (story.nodes[flight.to].kind == "backends") forwarded[flight.type].push_back(&flight);
    if (story.is_client(flight.from) && !story.is_client(flight.to)) direct.push_back(&flight);
  }
  return forwarded.empty() ? direct : forwarded.begin()->second;
}

class PerformancePicture : StripPicture {
 public:
  PerformancePicture(const Recording& recording, const ViewOptions& options) : StripPicture(recording, options) {
    for (const Operation& operation : story_.operations)
      if (operation.outcome != OperationPhase::invoke && shows(counted_at(operation))) completed_.push_back(&operation);
    for (const Operation* command : operator_commands(story_)) std::erase(completed_, command);
    bins_ = std::clamp(completed_.size() / (has_one_server() ? kOperationsInBinWithoutShares : kOperationsInBin),
                       kPlotBinsLeast, kPlotBinsMost);
    count_attempts();
    share_scales_with(*this);
  }

  // Widens the scales so that they cover the other run too.
  void share_scales_with(const PerformancePicture& other) {
    for (const Operation* operation : other.completed_) {
      fastest_ = std::min(fastest_, operation->to - operation->from);
      slowest_ = std::max(slowest_, operation->to - operation->from);
    }
    const std::vector<CountSeries> outcomes = other.count_outcomes();
    for (std::size_t bin = 0; bin < other.bins_; ++bin)
      peak_ = std::max(peak_, stack_height(outcomes, bin) * kNanosInSecond / other.bin_length());
    for (const double rate : other.attempts_) peak_ = std::max(peak_, rate);
  }

  Figure draw() {
    const std::vector<CountSeries> outcomes = count_outcomes();
    const std::vector<CountSeries> shares = count_shares();
    // If retries and not one backend are the cause, the load needs the room.
    const bool has_shares = shares.size() > 1 && !has_one_server() &&
                            (attempts_.empty() || !is_slide_high(page_) || !has_only_load_faults());
    std::vector<StripRow> rows(has_shares ? 3 : 2, {"", kCountPlot, false, false, kCountPlotLeast});
    rows.front().height = kLatencyPlot;
    fill_slide();
    reactions_ = reactions_in(trace_, story_, window_, page_, {});
    mark_errors();
    lay_out({}, rows);
    paint_frame();
    const std::string latency_title = "latency (ok: " + latency_summary() + ")";
    paint_latency(paint_key(0, latency_title, latency_key(latency_title)));
    paint_throughput(outcomes);
    if (has_shares) paint_shares(shares);
    paint_violations();
    return finished("performance", paint_below({}), alt(outcomes, shares));
  }

 private:
  static constexpr const char* kShareTitle = "share of requests";

  [[nodiscard]] double bin_length() const {
    return static_cast<double>(std::max<TraceTime>(1, window_.to - window_.from)) / static_cast<double>(bins_);
  }
  [[nodiscard]] std::size_t bin_of(TraceTime time) const {
    const auto since = static_cast<double>(std::max<TraceTime>(0, time - window_.from));
    return std::min(static_cast<std::size_t>(since / bin_length()), bins_ - 1);
  }
  [[nodiscard]] double bin_left(std::size_t bin) const {
    return strip_.x(window_.from + static_cast<TraceTime>(bin_length() * static_cast<double>(bin)));
  }
  [[nodiscard]] LineStyle mean_line() const { return {theme_.ink, 1.2}; }
  [[nodiscard]] CountSeries look_of(OperationPhase outcome) const {
    if (outcome == OperationPhase::ok) return {"ok", theme_.fact + "70"};
    if (outcome == OperationPhase::fail) return {"failed", theme_.violation};
    return {"unknown (no reply)", theme_.violation + "70"};
  }

  [[nodiscard]] std::vector<CountSeries> count_outcomes() const {
    std::vector<CountSeries> stack;
    for (const OperationPhase outcome : kEndings) {
      CountSeries series = look_of(outcome);
      series.counts.resize(bins_);
      for (const Operation* operation : completed_)
        if (operation->outcome == outcome) ++series.counts[bin_of(counted_at(*operation))];
      series.name = fmt::format("{} {}", series.total(), series.name);
      if (series.total() > 0) stack.push_back(std::move(series));
    }
    return stack;
  }

  void count_attempts() {
    const std::vector<const Flight*> requests = served_requests(story_);
    if (requests.size() * 10 <= story_.operations.size() * 11 || story_.is_client(requests.front()->from)) return;
    attempts_.resize(bins_);
    for (const Flight* request : requests)
      if (shows(request->sent)) attempts_[bin_of(request->sent)] += kNanosInSecond / bin_length();
  }

  // A backend can answer with errors although no fault is injected.
  void mark_errors() {
    constexpr std::size_t backends_max = 2;
    std::map<std::size_t, std::vector<const Flight*>> errors;  // by backend
    for (const Flight& flight : story_.flights)
      if (shows(flight.sent) && story_.nodes[flight.from].kind == "backends" && sequence::is_refusal(story_, flight))
        errors[flight.from].push_back(&flight);
    if (errors.size() > backends_max) return;
    for (const auto& [node, own] : errors) {
      const auto count = std::ranges::count(own, own.front()->label, &Flight::label);
      reactions_.push_back({own.front()->sent, fmt::format("{} replies \"{}\"{}", name(node), own.front()->label,
                                                           count > 1 ? fmt::format(", first of {}", count) : "")});
    }
    std::ranges::stable_sort(reactions_, {}, &NoteMark::time);
  }

  // The other nodes then only redirect requests, and their shares would look like a failover.
  [[nodiscard]] bool has_one_server() const {
    std::set<std::size_t> serving;
    for (const FaceMark& mark : story_.faces)
      if (mark.style == RoleStyle::active && !story_.is_client(mark.node)) serving.insert(mark.node);
    const std::vector<const Flight*> requests = served_requests(story_);
    return serving.size() == 1 &&
           std::ranges::count(requests, *serving.begin(), &Flight::to) * 10 > std::ssize(requests) * 9;
  }

  [[nodiscard]] bool has_only_load_faults() const {
    const auto is_load = [](const FaultSpan& fault) { return fault.text.starts_with("load "); };
    return !story_.fault_spans.empty() && std::ranges::all_of(story_.fault_spans, is_load);
  }

  [[nodiscard]] bool has_fault(std::size_t node) const {
    return std::ranges::any_of(story_.fault_spans, [&](const FaultSpan& fault) {
      return meets(fault) && (std::ranges::count(fault.nodes, node) > 0 || has_word(fault.text, name(node)));
    });
  }

  // Nodes with a fault come first, since a share is easiest to read at the bottom of the stack. Nodes for which the key
  // has no space are summed up.
  [[nodiscard]] std::vector<CountSeries> count_shares() const {
    std::map<std::size_t, std::vector<std::size_t>> counts;  // by node
    for (const Flight* request : served_requests(story_))
      if (shows(request->sent)) ++counts.try_emplace(request->to, bins_).first->second[bin_of(request->sent)];
    std::vector<CountSeries> stack;
    for (const bool faulty : {true, false})
      for (const auto& [node, own] : counts)
        if (has_fault(node) == faulty) stack.push_back({name(node), theme_.owner(stack.size()).fill, own});
    const std::size_t all = stack.size();
    while (stack.size() > theme_.owners.size() || (stack.size() > 2 && !key_fits(kShareTitle, key_of_stack(stack)))) {
      CountSeries& rest = stack[stack.size() - 2];
      std::ranges::transform(rest.counts, stack.back().counts, rest.counts.begin(), std::plus());
      stack.pop_back();
      rest.name = counted(all - stack.size() + 1, "other");
      rest.fill = theme_.grid;
    }
    return stack;
  }

  // Of the operations that succeeded, as in the run's statistics.
  [[nodiscard]] std::string latency_summary() const {
    TraceTime sum = 0;
    TraceTime longest = 0;
    TraceTime count = 0;
    for (const Operation* operation : completed_) {
      if (operation->outcome != OperationPhase::ok) continue;
      sum += operation->to - operation->from;
      longest = std::max(longest, operation->to - operation->from);
      ++count;
    }
    if (count == 0) return "no operation succeeded";
    return fmt::format("mean {}, max {}", latency_text(sum / count), latency_text(longest));
  }

  [[nodiscard]] std::vector<KeyEntry> latency_key(const std::string& title) const {
    std::vector<KeyEntry> key{{"mean", theme_.ink, true}, {"one operation", look_of(OperationPhase::ok).fill}};
    while (!key.empty() && !key_fits(title, key)) key.pop_back();
    return key;
  }

  // Requests to backends that are not work, and that were lost.
  [[nodiscard]] std::vector<const Flight*> failed_probes() const {
    const std::vector<const Flight*> work = served_requests(story_);
    std::vector<const Flight*> lost;
    for (const Flight& flight : story_.flights)
      if (flight.fate == Fate::lost && shows(flight.sent) && story_.nodes[flight.to].kind == "backends" &&
          flight.type != work.front()->type && (lost.empty() || flight.label == lost.front()->label))
        lost.push_back(&flight);
    return lost;
  }

  // Paints a scale that covers all latencies, in steps of half a decade. Returns
  // the function from a latency to its y. REQUIRES: an operation completed.
  std::function<double(TraceTime)> paint_latency_scale(const Rect& plot) {
    std::vector<TraceTime> levels{kLatencyLeast};
    while (levels.front() <= fastest_ / 10) levels.front() *= 10;
    while (levels.size() < 2 || levels.back() * kHalfDecade < slowest_) levels.push_back(levels.back() * 10);
    const double decade = plot.height() / (static_cast<double>(levels.size()) - (levels.back() < slowest_ ? 0.5 : 1));
    const auto y = [plot, decade, low = static_cast<double>(levels.front())](TraceTime time) {
      return plot.bottom - decade * std::log10(std::max(1.0, static_cast<double>(time) / low));
    };
    const auto step = static_cast<std::size_t>(std::ceil(kScaleLabelsApart / decade));
    for (std::size_t i = (levels.size() - 1) % step; i < levels.size(); i += step)
      paint_level(y(levels[i]), time_text(levels[i]));
    return y;
  }

  void paint_latency(const Rect& plot) {
    if (completed_.empty()) return;
    const auto y = paint_latency_scale(plot);
    // Dots are snapped to a grid, so that their number is bounded by the size of the plot. Failures lie on top.
    std::set<std::tuple<OperationPhase, double, double>> dots;
    const auto snapped = [](double at) { return std::round(at / kLatencyDot) * kLatencyDot; };
    std::vector<std::pair<TraceTime, TraceTime>> sums(bins_);  // of latencies, and their number
    for (const Operation* operation : completed_) {
      const TraceTime latency = operation->to - operation->from;
      dots.emplace(operation->outcome, snapped(strip_.x(operation->from)), snapped(y(latency)));
      if (operation->outcome != OperationPhase::ok) continue;
      sums[bin_of(operation->from)].first += latency;
      ++sums[bin_of(operation->from)].second;
    }
    const double size = completed_.size() < kPlotBinsMost ? 2 * kLatencyDot : kLatencyDot;
    for (const auto& [outcome, left, top] : dots)
      canvas_.box(around({left, top}, size, size), {look_of(outcome).fill, "", 0});
    const auto mean = [&](std::size_t bin) {
      return Point{(bin_left(bin) + bin_left(bin + 1)) / 2, y(sums[bin].first / sums[bin].second)};
    };
    for (std::size_t bin = 1; bin < bins_; ++bin)
      if (sums[bin - 1].second > 0 && sums[bin].second > 0) canvas_.line({mean(bin - 1), mean(bin)}, mean_line());
  }

  // `full`: the count that would fill the height of the plot.
  void paint_stack(const Rect& plot, const std::vector<CountSeries>& stack, std::size_t bin, double full) {
    double bottom = plot.bottom;
    for (const CountSeries& series : stack) {
      if (series.counts[bin] == 0) continue;
      const double top = bottom - plot.height() * static_cast<double>(series.counts[bin]) / full;
      canvas_.box({bin_left(bin), top, bin_left(bin + 1), bottom}, {series.fill, theme_.background, 0.3});
      bottom = top;
    }
  }

  void paint_throughput(const std::vector<CountSeries>& outcomes) {
    std::vector<KeyEntry> key = key_of_stack(outcomes);
    if (!attempts_.empty()) key.push_back({"load with retries", theme_.ink, true});
    const Rect plot = paint_key(1, "throughput", key);
    const double seconds = bin_length() / kNanosInSecond;
    const auto step = static_cast<double>(tick_step(static_cast<std::int64_t>(peak_)));
    const double top = std::ceil(peak_ / step) * step;
    paint_level(plot.bottom, "0");
    paint_level(plot.top, fmt::format("{}/s", top));
    for (std::size_t bin = 0; bin < bins_; ++bin) paint_stack(plot, outcomes, bin, top * seconds);
    std::vector<Point> line(attempts_.size());
    for (std::size_t bin = 0; bin < line.size(); ++bin)
      line[bin] = {(bin_left(bin) + bin_left(bin + 1)) / 2, plot.bottom - plot.height() * attempts_[bin] / top};
    if (!line.empty()) canvas_.line(line, mean_line());
  }

  void paint_shares(const std::vector<CountSeries>& shares) {
    std::vector<KeyEntry> key = key_of_stack(shares);
    std::vector<const Flight*> probes = failed_probes();
    if (!probes.empty()) key.push_back({probes.front()->label + " failed", theme_.violation});
    if (probes.size() > kPlotBinsMost || !key_fits(kShareTitle, key)) probes.clear();
    if (probes.empty()) key.resize(shares.size());
    std::size_t all = 0;
    for (const CountSeries& series : shares) all += series.total();
    std::vector<KeyEntry> with_totals = key;
    for (std::size_t i = 0; all > 0 && i < shares.size(); ++i)
      with_totals[i].name +=
          fmt::format(": {} %{}", (100 * shares[i].total() + all / 2) / all, i == 0 ? " overall" : "");
    if (key_fits(kShareTitle, with_totals)) key = std::move(with_totals);
    const Rect plot = paint_key(2, kShareTitle, key);
    paint_level(plot.bottom, "0");
    paint_level(plot.top, "100 %");
    for (std::size_t bin = 0; bin < bins_; ++bin) paint_stack(plot, shares, bin, stack_height(shares, bin));
    for (const Flight* probe : probes)
      canvas_.box(around({strip_.x(probe->sent), plot.bottom}, kProbeMark, kProbeMark),
                  {theme_.violation, theme_.background, 0.8});
  }

  [[nodiscard]] std::string alt(const std::vector<CountSeries>& outcomes,
                                const std::vector<CountSeries>& shares) const {
    std::string text = fmt::format("{} Latency: {}.", alt_title("Performance of"), latency_summary());
    for (const CountSeries& series : outcomes) text += fmt::format(" {}.", series.name);
    for (const CountSeries& series : shares)
      text += fmt::format(" {}: {}.", series.name, counted(series.total(), "request"));
    return text + alt_violations();
  }

  std::vector<const Operation*> completed_;  // in the window
  std::vector<double> attempts_;  // requests to backends per second, by bin; empty unless over a tenth are retries
  std::size_t bins_ = 1;
  TraceTime fastest_ = kNever, slowest_ = 0;
  double peak_ = 1;  // operations per second
};

}  // namespace

std::vector<Figure> draw_performance(const Recording& recording, const ViewOptions& options) {
  return draw_performance_beside(recording, recording, options);
}

std::vector<Figure> draw_performance_beside(const Recording& recording, const Recording& other,
                                            const ViewOptions& options) {
  if (recording.story.operations.empty())
    throw std::invalid_argument("this view needs client operations, and this run has none; add a workload");
  PerformancePicture picture(recording, options);
  picture.share_scales_with(PerformancePicture(other, options));
  return {picture.draw()};
}

}  // namespace orrery::diagrams
