// Every lane gets its least size first. Columns then become equally wide. Bands get lines for their labels, and what
// remains goes to the plots, or to all bands if a slide has no plot.
#include "tools/render/diagrams/lanes/lane_places.hpp"

#include <cmath>
#include <numeric>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

constexpr double times_width = 38;   // left of the columns
constexpr double times_height = 17;  // below the bands
constexpr double tier_size = label_line + 2.5;
constexpr double plot_size_min = 34;
constexpr TextLook name_look{.is_bold = true, .size = name_size};

double sum_of(const std::vector<double>& sizes) { return std::accumulate(sizes.begin(), sizes.end(), 0.0); }

/// Gives each interval the first level on which it overlaps no earlier one.
std::vector<std::size_t> levels_of(const std::vector<Range>& intervals) {
  std::vector<std::size_t> order(intervals.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  sort_stably(order, {}, [&](std::size_t each) { return intervals[each].low; });
  std::vector<std::size_t> levels(intervals.size());
  std::vector<double> ends;
  for (const std::size_t each : order) {
    const auto vacant = std::ranges::find_if(ends, [&](double end) { return end <= intervals[each].low; });
    levels[each] = static_cast<std::size_t>(vacant - ends.begin());
    ends.resize(std::max(ends.size(), levels[each] + 1));
    ends[levels[each]] = intervals[each].high;
  }
  return levels;
}

std::size_t level_count(const std::vector<std::size_t>& levels) {
  return levels.empty() ? 0 : std::ranges::max(levels) + 1;
}

/// Where a label is expected: from `at` on, or before it at the end of the axis.
Range label_range(const Mark& mark, TextLook look, double at, const TimeAxis& axis) {
  const double width = mark.is_numbered ? number_width : text_width(mark.text, look.size, look.is_bold) + 14;
  return at + width > axis.end() ? Range{at - width, at + 5} : Range{at - 5, at + width};
}

/// To the right of the columns, for the headings of sections.
double margin_width(const LanePanel& panel, const PanelArea& area) {
  constexpr double fraction_max = 0.36;
  double width = 0;
  for (const PointMark& point : panel.points)
    if (point.symbol == Symbol::heading)
      width =
          std::max(width, text_block(point.mark.text, look_of(point), area.width * fraction_max - margin_gap).width +
                              margin_gap);
  return width;
}

std::vector<double> column_widths(const LanePanel& panel, const PanelArea& area) {
  std::vector<double> widths = least_lane_sizes(panel, area);
  if (widths.empty()) return widths;
  const double space = space_for_lanes(panel, area);
  const auto count = static_cast<double>(widths.size());
  const bool can_be_equal = std::ranges::max(widths) * count <= space;
  const double spare = std::max(0.0, space - sum_of(widths));
  for (double& width : widths) width = can_be_equal ? space / count : width + spare / count;
  return widths;
}

LanePlaces place_columns(const LanePanel& panel, const PanelArea& area) {
  LanePlaces places;
  double at = times_width;
  for (const double width : column_widths(panel, area)) {
    const std::string& name = panel.lanes[places.lanes.size()].name.text;
    places.lanes.push_back({{at, at + width}, at + width / 2, text_block(name, name_look, width - 2)});
    at += width;
  }
  const double margin = margin_width(panel, area);
  places.extent = std::max(at + margin, area.width);
  places.across = {times_width, places.extent - margin};
  places.points.assign(panel.points.size(), times_width + 6);
  return places;
}

TextBlock band_name(const LanePanel& panel, const PanelArea& area, Index lane) {
  const bool is_above_plot = panel.has_labeled_bars() && panel.lanes[lane].axis;
  return text_block(panel.lanes[lane].name.text, name_look, area.width * (is_above_plot ? 0.9 : 0.17));
}

/// A band from top to bottom: the key and the plot, if any, then the line with its bars.
struct BandSizes {
  double key = 0, plot = 0, above = 0, below = 0;

  [[nodiscard]] double total() const { return key + plot + above + below; }
};

/// The entries follow the lane's name and continue on further lines. Returns the height of all.
double place_key(const LanePanel& panel, const PanelArea& area, Index lane, LanePlace& place) {
  Point corner{place.name.width + key_gap, 0};
  double bottom = std::max(place.name.height, label_line);
  for (Index index = 0; index < panel.series.size(); ++index) {
    const SeriesMark& series = panel.series[index];
    if (series.lane != lane || series.mark.text.empty()) continue;
    TextBlock text = text_block(series.mark.text, look_of(series.mark), area.width - swatch_size - key_gap);
    const double width = swatch_size + text.width;
    if (corner.x + width > area.width) corner = {key_gap, bottom};
    bottom = std::max(bottom, corner.y + text.height);
    place.key.push_back({index, corner, std::move(text)});
    corner.x += width + key_gap;
  }
  return bottom + 8;
}

/// Stacks the bars of each lane. Returns whether the lane has any.
std::vector<bool> stack_bars(const LanePanel& panel, LanePlaces& places) {
  constexpr double stack_size_max = 6 * (bar_size + 1);
  std::vector<std::vector<Index>> bars(panel.lanes.size());
  std::vector<bool> has_bars(panel.lanes.size());
  places.tracks.assign(panel.spans.size(), 0);
  for (Index index = 0; index < panel.spans.size() && panel.has_labeled_bars(); ++index) {
    const SpanMark& span = panel.spans[index];
    if (is_bar(span)) has_bars[span.lane] = true;
    if (span.form == SpanMark::Form::bar) bars[span.lane].push_back(index);
  }
  for (Index lane = 0; lane < bars.size(); ++lane) {
    std::vector<Range> times;
    for (const Index bar : bars[lane])
      times.push_back({static_cast<double>(panel.spans[bar].from.time), static_cast<double>(panel.spans[bar].to.time)});
    const std::vector<std::size_t> levels = levels_of(times);
    for (std::size_t i = 0; i < levels.size(); ++i) places.tracks[bars[lane][i]] = levels[i];
    LanePlace& place = places.lanes[lane];
    place.tracks = std::max<std::size_t>(level_count(levels), 1);
    place.track_size = std::min(place.track_size, stack_size_max / static_cast<double>(place.tracks));
  }
  return has_bars;
}

/// Fills in all that does not depend on the size of the bands, and returns their least sizes.
std::vector<BandSizes> measure_bands(const LanePanel& panel, const PanelArea& area, LanePlaces& places) {
  places.lanes.resize(panel.lanes.size());
  const std::vector<bool> has_bars = stack_bars(panel, places);
  std::vector<BandSizes> bands;
  for (Index lane = 0; lane < panel.lanes.size(); ++lane) {
    LanePlace& place = places.lanes[lane];
    place.name = band_name(panel, area, lane);
    const double stack = place.track_size * static_cast<double>(place.tracks - 1);
    if (panel.has_labeled_bars() && panel.lanes[lane].axis) {
      const double half = has_bars[lane] ? bar_size / 2 + 3 : 0;
      bands.push_back({place_key(panel, area, lane, place), plot_size_min, half, std::max(half + stack, 6.0)});
    } else {
      const double half = std::max(place.name.height, label_line) / 2 + 3;
      const double state = panel.has_labeled_bars() ? 0 : label_line;
      const bool has_bracket = std::ranges::any_of(
          panel.spans, [&](const SpanMark& span) { return span.lane == lane && span.form == SpanMark::Form::bracket; });
      bands.push_back(
          {0, 0, half, std::max(half + state, stack + bar_size / 2 + 1) + (has_bracket ? number_width : 0)});
    }
  }
  return bands;
}

/// How many lines of labels each lane could use.
std::vector<double> label_tiers(const LanePanel& panel, const TimeAxis& axis) {
  constexpr std::size_t tiers_max = 4;
  std::vector<std::vector<Range>> labels(panel.lanes.size());
  const auto add = [&](Index lane, const Mark& mark, TextLook look, TraceTime time) {
    if (lane != none && !mark.text.empty()) labels[lane].push_back(label_range(mark, look, axis.at(time), axis));
  };
  for (const PointMark& point : panel.points)
    if (!point.mark.is_numbered) add(point.lane, point.mark, look_of(point), point.at.time);
  for (const Bundle& bundle : bundles_of(panel)) {
    const ArrowMark& arrow = panel.arrows[bundle.front()];
    add(arrow.to > arrow.from ? arrow.from + 1 : arrow.from, arrow.mark, look_of(arrow.mark), arrow.sent.time);
  }
  for (const SpanMark& span : panel.spans) {
    if (!is_bar(span)) continue;
    const double length = axis.at(span.to.time) - axis.at(span.from.time);
    const double needed = text_width(span.mark.text, label_size) + 4;
    const auto divides_bar = [&](const PointMark& point) {
      return point.lane == span.lane && span.from.time < point.at.time && point.at.time < span.to.time;
    };
    if (length < needed || (length < 2 * needed && std::ranges::any_of(panel.points, divides_bar)))
      add(span.lane, span.mark, look_of(span.mark), span.from.time);
  }
  std::vector<double> tiers;
  tiers.reserve(labels.size());
  for (Index lane = 0; lane < labels.size(); ++lane)
    tiers.push_back(
        panel.lanes[lane].axis ? 0 : static_cast<double>(std::min(level_count(levels_of(labels[lane])), tiers_max)));
  return tiers;
}

/// Stacks the points that concern all lanes above the bands, in at most `space`. Returns the height that they take.
double place_header(const LanePanel& panel, const TimeAxis* axis, double space, LanePlaces& places) {
  std::vector<Index> points;
  for (Index index = 0; index < panel.points.size(); ++index)
    if (panel.points[index].lane == none) points.push_back(index);
  sort_stably(points, {}, [&](Index index) { return panel.points[index].at; });
  std::vector<Range> labels(points.size());
  for (std::size_t i = 0; i < points.size() && axis != nullptr; ++i) {
    const PointMark& point = panel.points[points[i]];
    const double at = axis->at(point.at.time);
    labels[i] = label_range(point.mark, look_of(point), at, *axis);
    // A label that would run into the next symbol goes to the left if it can.
    const Range left{at + 5 - labels[i].size(), at + 5};
    const bool is_left_free = left.low >= (i == 0 ? 0 : labels[i - 1].high);
    if (is_left_free && i + 1 < points.size() && axis->at(panel.points[points[i + 1]].at.time) < labels[i].high + 5)
      labels[i] = left;
  }
  const std::vector<std::size_t> levels = levels_of(labels);
  const auto tiers = std::min(level_count(levels), static_cast<std::size_t>(std::max(1.0, space / tier_size)));
  const double height = tiers == 0 ? 0 : static_cast<double>(tiers) * tier_size + 3;
  places.points.assign(panel.points.size(), 0);
  for (std::size_t i = 0; i < points.size(); ++i)
    places.points[points[i]] = levels[i] < tiers ? (static_cast<double>(levels[i]) + 0.5) * tier_size + 1 : height + 2;
  return height;
}

/// Hands out up to `spare` points, one line of labels at a time, alternately above and below a lane. Returns the rest.
double add_label_lines(std::vector<BandSizes>& bands, const std::vector<double>& tiers, double spare) {
  for (int tier = 0;; ++tier) {
    const auto wanting = static_cast<double>(std::ranges::count_if(tiers, [&](double count) { return count > tier; }));
    if (wanting == 0 || spare <= 0) return spare;
    const double size = std::min(tier_size, spare / wanting);
    for (std::size_t lane = 0; lane < bands.size(); ++lane)
      if (tiers[lane] > tier) (tier % 2 == 0 ? bands[lane].above : bands[lane].below) += size;
    spare -= size * wanting;
  }
}

void grow_bands(std::vector<BandSizes>& bands, const std::vector<double>& tiers, double spare, bool fills) {
  constexpr double plot_growth_on_paper = 80;
  constexpr double label_share = 0.3;  // of the spare height, if there are plots
  const auto plots = static_cast<double>(std::ranges::count_if(bands, [](const auto& band) { return band.plot > 0; }));
  const double for_labels = plots > 0 ? spare * label_share : spare;
  spare += add_label_lines(bands, tiers, for_labels) - for_labels;
  const auto count = static_cast<double>(bands.size());
  const double padding = plots > 0 ? std::min(4.0, spare * 0.1 / count) : std::min(fills ? 44.0 : 10.0, spare / count);
  for (BandSizes& band : bands) {
    band.above += band.plot > 0 ? 0 : padding / 2;
    band.below += band.plot > 0 ? padding : padding / 2;
    if (band.plot == 0) continue;
    const double share = (spare - padding * count) / plots;
    band.plot += fills ? share : std::min(share, plot_growth_on_paper);
  }
}

/// Tints end and walls stand halfway between two lanes, whichever of them the space was added for.
void center_boundaries(std::vector<LanePlace>& lanes) {
  for (std::size_t i = 1; i < lanes.size(); ++i) {
    LanePlace& upper = lanes[i - 1];
    const double last_track = upper.line + upper.track_size * static_cast<double>(upper.tracks - 1);
    if (lanes[i].plot.size() == 0) upper.band.high = lanes[i].band.low = (last_track + lanes[i].line) / 2;
  }
}

LanePlaces place_bands(const LanePanel& panel, const PanelArea& area, const TimeAxis* axis) {
  constexpr double rows_tiers = 4;
  LanePlaces places;
  std::vector<BandSizes> bands = measure_bands(panel, area, places);
  double spare = area.height - area.reserved - times_height;
  for (const BandSizes& band : bands) spare -= band.total();
  double at = place_header(panel, axis, std::min(spare * 0.6, area.height / 4), places);
  const std::vector<double> tiers = axis != nullptr ? label_tiers(panel, *axis) : std::vector(bands.size(), rows_tiers);
  if (!bands.empty()) grow_bands(bands, tiers, std::max(0.0, spare - at), area.is_slide());
  places.across.low = at;
  for (std::size_t lane = 0; lane < bands.size(); ++lane) {
    const BandSizes& band = bands[lane];
    LanePlace& place = places.lanes[lane];
    place.band = {at, at + band.total()};
    place.plot = {at + band.key, at + band.key + band.plot};
    place.line = place.plot.high + band.above;
    at = place.band.high;
  }
  center_boundaries(places.lanes);
  places.across.high = bands.empty() ? at + 3 * tier_size : at;
  places.extent = places.across.high + times_height;
  return places;
}

}  // namespace

Range time_range(const LanePanel& panel, const PanelArea& area) {
  double names = 0;
  if (panel.direction == Direction::down) {
    for (const LanePlace& column : place_columns(panel, area).lanes) names = std::max(names, column.name.height);
    const double states = std::ranges::any_of(panel.spans, is_bar) ? label_line : 0;
    return {std::max(names, label_line) + states + 3, area.height};
  }
  for (Index lane = 0; lane < panel.lanes.size(); ++lane) {
    const std::optional<ValueAxis>& axis = panel.lanes[lane].axis;
    if (!axis || !panel.axis) {
      names = std::max(names, band_name(panel, area, lane).width + 16);
      continue;
    }
    for (const ValueAxis::Level& level : axis->levels) names = std::max(names, text_width(level.text, label_size) + 6);
  }
  return {std::max(names, panel.axis ? 30.0 : 56.0), area.width - 8};
}

std::vector<double> least_lane_sizes(const LanePanel& panel, const PanelArea& area) {
  std::vector<double> sizes;
  if (panel.direction == Direction::down) {
    for (const Lane& lane : panel.lanes)
      sizes.push_back(std::max(text_block(lane.name.text, name_look, 0).width + 3, 16.0));
    return sizes;
  }
  LanePlaces places;
  for (const BandSizes& band : measure_bands(panel, area, places)) sizes.push_back(band.total());
  return sizes;
}

double space_for_lanes(const LanePanel& panel, const PanelArea& area) {
  if (panel.direction == Direction::down) return area.width - times_width - margin_width(panel, area);
  const bool has_header = std::ranges::count(panel.points, none, &PointMark::lane) > 0;
  return area.height - area.reserved - times_height - (has_header ? tier_size + 3 : 0);
}

LanePlaces place_lanes(const LanePanel& panel, const PanelArea& area, const TimeAxis* axis) {
  LanePlaces places = panel.direction == Direction::down ? place_columns(panel, area) : place_bands(panel, area, axis);
  for (Index index = 0; index < panel.points.size(); ++index)
    if (const Index lane = panel.points[index].lane; lane != none) places.points[index] = places.lanes[lane].line;
  return places;
}

}  // namespace orrery::diagrams::lane_engine
