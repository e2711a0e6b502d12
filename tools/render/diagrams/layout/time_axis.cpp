// Each break makes the rest of the axis larger, which may make another gap long. So the longest gaps are cut first, for
// as long as that gains space.
#include "tools/render/diagrams/layout/time_axis.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <numeric>
#include <utility>

#include "algorithms/process/sorting.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kBreakHeight = 8;
constexpr double kGapPadding = 6;  // of idle time kept to scale on either side of a break
constexpr double kBreakLength = kBreakHeight + 2 * kGapPadding;
constexpr double kBreaksShareMax = 0.4;  // of the axis
constexpr double kTickGapMin = 32;
constexpr double kTickAir = 7;  // from a tick to a break
constexpr double kEventGapMax = 30;
constexpr double kEventTickGapMin = 13;

std::vector<TimeSpan> merged(TimeSpan window, std::vector<TimeSpan> spans) {
  spans.push_back({window.from, window.from});
  spans.push_back({window.to, window.to});
  for (TimeSpan& span : spans) {
    span.from = std::clamp(span.from, window.from, window.to);
    span.to = std::clamp(span.to, span.from, window.to);
  }
  sort_stably(spans,
              [](const TimeSpan& a, const TimeSpan& b) { return a.from != b.from ? a.from < b.from : a.to < b.to; });
  std::vector<TimeSpan> out{spans.front()};
  for (const TimeSpan& span : spans) {
    if (span.from <= out.back().to) {
      out.back().to = std::max(out.back().to, span.to);
    } else {
      out.push_back(span);
    }
  }
  return out;
}

// Every moment at which a span begins or ends, and the window's own ends.
std::vector<TimeSpan> active_in(TimeSpan window, const std::vector<TimeSpan>& active) {
  std::vector<TraceTime> times{window.from, window.to};
  for (const TimeSpan& span : active) {
    for (const TraceTime time : {span.from, span.to})
      if (window.from <= time && time <= window.to) times.push_back(time);
  }
  std::sort(times.begin(), times.end());
  times.erase(std::unique(times.begin(), times.end()), times.end());
  std::vector<TimeSpan> out;
  out.reserve(times.size());
  for (const TraceTime time : times) out.push_back({time, time});
  return out;
}

struct Breaks {
  std::vector<bool> broken;  // broken[i]: the gap before the i-th busy span
  double points_per_ns = 0;
};

// Cuts the gaps that would be at least twice as long as a break, and a sixteenth of the axis.
Breaks break_gaps(const std::vector<TimeSpan>& busy, const AxisLimits& limits) {
  const auto gap_before = [&](std::size_t i) { return static_cast<double>(busy[i].from - busy[i - 1].to); };
  std::vector<std::size_t> longest(busy.size() - 1);
  std::iota(longest.begin(), longest.end(), std::size_t{1});
  sort_stably(longest, std::greater{}, gap_before);
  auto scaled_ns = static_cast<double>(busy.back().to - busy.front().from);
  double length = limits.length_max;
  const auto scale = [&] { return std::min(limits.points_per_ns_max, length / std::max(scaled_ns, 1.0)); };
  std::vector<bool> broken(busy.size(), false);
  for (const std::size_t i : longest) {
    const bool is_long = gap_before(i) * scale() > std::max(2 * kBreakLength, limits.length_max / 16);
    const bool is_affordable = length - kBreakLength >= limits.length_max * (1 - kBreaksShareMax);
    if (!is_long || !is_affordable || scaled_ns <= gap_before(i)) break;
    broken[i] = true;
    scaled_ns -= gap_before(i);
    length -= kBreakLength;
  }
  return {std::move(broken), scale()};
}

}  // namespace

TimeAxis::TimeAxis(TimeSpan window, const std::vector<TimeSpan>& active, const AxisLimits& limits) {
  if (limits.mode == TimeMode::events) {
    lay_out_events(active_in(window, active), limits);
    return;
  }
  const std::vector<TimeSpan> busy =
      limits.mode == TimeMode::linear ? std::vector<TimeSpan>{window} : merged(window, active);
  const Breaks breaks = break_gaps(busy, limits);
  const std::vector<bool>& broken = breaks.broken;
  points_per_ns_ = breaks.points_per_ns;
  const auto padding = static_cast<TraceTime>(kGapPadding / points_per_ns_);
  stretches_.push_back({{window.from, window.from}, limits.begin, limits.begin});
  const auto extend = [this](TraceTime to) {
    Stretch& last = stretches_.back();
    last.end += static_cast<double>(to - last.time.to) * points_per_ns_;
    last.time.to = to;
  };
  for (std::size_t i = 0; i < busy.size(); ++i) {
    if (broken[i]) {
      extend(busy[i - 1].to + padding);
      const double at = stretches_.back().end;
      const TimeSpan skipped{busy[i - 1].to + padding, busy[i].from - padding};
      breaks_.push_back({at, at + kBreakHeight, skipped});
      stretches_.push_back({{skipped.to, skipped.to}, at + kBreakHeight, at + kBreakHeight});
    }
    extend(busy[i].to);
  }
  make_ticks();
}

// Moments stand as far apart as the page allows; between two of them time is stretched as it must be.
void TimeAxis::lay_out_events(const std::vector<TimeSpan>& moments, const AxisLimits& limits) {
  const double gap = std::min(kEventGapMax, limits.length_max / static_cast<double>(moments.size()));
  double at = limits.begin;
  for (const TimeSpan& moment : moments) {
    stretches_.push_back({moment, at, at});
    at += gap;
  }
  const double length = std::max(1.0, stretches_.back().end - limits.begin);
  points_per_ns_ =
      length / static_cast<double>(std::max<TraceTime>(1, stretches_.back().time.to - stretches_.front().time.from));
  choose_step();
  double labelled = limits.begin - kTickGapMin;
  for (const Stretch& stretch : stretches_) {
    if (stretch.begin - labelled < kEventTickGapMin) continue;
    labelled = stretch.begin;
    ticks_.push_back({stretch.begin, decimal(stretch.time.from, unit_ns_, 3)});
  }
}

double TimeAxis::at(TraceTime time) const {
  auto it = std::upper_bound(stretches_.begin(), stretches_.end(), time,
                             [](TraceTime t, const Stretch& stretch) { return t < stretch.time.from; });
  if (it == stretches_.begin()) return begin();
  const Stretch& stretch = *(it - 1);
  if (time <= stretch.time.to) return stretch.begin + static_cast<double>(time - stretch.time.from) * points_per_ns_;
  if (it == stretches_.end()) return end();
  const double share =
      static_cast<double>(time - stretch.time.to) / static_cast<double>(it->time.from - stretch.time.to);
  return stretch.end + (it->begin - stretch.end) * share;
}

void TimeAxis::choose_step() {
  static constexpr TraceTime kFactors[] = {1, 2, 5};
  step_ = 0;
  for (TraceTime decade = 1; step_ == 0; decade *= 10) {
    for (const TraceTime factor : kFactors) {
      const TraceTime candidate = decade * factor;
      if (step_ == 0 && static_cast<double>(candidate) * points_per_ns_ >= kTickGapMin) step_ = candidate;
    }
    if (decade > 1'000'000'000'000 && step_ == 0) step_ = decade;
  }
  // Decimals read better than long numbers: 4.5 s, not 4500 ms, and 3097.2 ms, not 3097200 µs.
  const TimeUnit unit = unit_for(std::max(step_, std::min(stretches_.back().time.to / 2, step_ * 100)));
  unit_ns_ = unit.ns;
  unit_ = unit.name;
}

void TimeAxis::make_ticks() {
  choose_step();
  for (const Stretch& stretch : stretches_) {
    // A tick's words would run into the break beside it.
    const double low = &stretch == &stretches_.front() ? stretch.begin : stretch.begin + kTickAir;
    const double high = &stretch == &stretches_.back() ? stretch.end : stretch.end - kTickAir;
    bool any = false;
    const auto add = [&](TraceTime t) {
      if (at(t) < low - 1e-6 || at(t) > high + 1e-6) return;
      ticks_.push_back({at(t), decimal(t, unit_ns_, 3)});
      any = true;
    };
    for (TraceTime t = (stretch.time.from + step_ - 1) / step_ * step_; t <= stretch.time.to; t += step_) add(t);
    if (any) continue;
    // A short stretch between two breaks still says when it is: the roundest moment that it holds.
    for (TraceTime finer = step_ / 2; finer >= 1 && !any; finer = finer % 5 == 0 ? finer / 5 : finer / 2) {
      for (TraceTime t = (stretch.time.from + finer - 1) / finer * finer; t <= stretch.time.to && !any; t += finer)
        add(t);
    }
  }
}

}  // namespace orrery::diagrams
