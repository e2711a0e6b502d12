// The lane engine: selects what fits, places lanes and instants, and paints each page. Rows continue on the next page
// in time; a time axis is never split, so its pages divide the lanes instead.
#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <map>
#include <numeric>
#include <ranges>
#include <set>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/lanes/labels.hpp"
#include "tools/render/diagrams/lanes/lane_places.hpp"
#include "tools/render/diagrams/lanes/time_places.hpp"
#include "tools/render/diagrams/layout/page_text.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams::lane_engine {

namespace {

/// The labeled marks of the page in order of time. If there are many, those of least detail.
std::string alt_text(const Sheet& sheet) {
  constexpr std::size_t sentences_max = 60;
  struct Sentence {
    const Mark* mark;
    Instant at;
    Index lane = none, receiver = none;
    bool is_lost = false;
  };
  const LanePanel& panel = sheet.panel;
  const TimePlaces& times = sheet.times;
  std::vector<Sentence> sentences;
  const auto add = [&](const Sentence& sentence, Range along) {
    if (!sentence.mark->text.empty() && along.within(times.along).size() >= 0 &&
        sheet.is_revealed(sentence.at.time, *sentence.mark) && !sheet.is_blank(*sentence.mark))
      sentences.push_back(sentence);
  };
  for (const SeriesMark& series : panel.series) add({&series.mark, {}, series.lane}, times.along);
  for (std::size_t i = 0; i < panel.points.size(); ++i)
    add({&panel.points[i].mark, panel.points[i].at, panel.points[i].lane}, {times.points[i], times.points[i]});
  for (std::size_t i = 0; i < panel.spans.size() && panel.has_labeled_bars(); ++i)
    add({&panel.spans[i].mark, panel.spans[i].from, panel.spans[i].lane}, times.spans[i]);
  for (std::size_t i = 0; i < panel.arrows.size(); ++i) {
    const ArrowMark& arrow = panel.arrows[i];
    add({&arrow.mark, arrow.sent, arrow.from, arrow.to,
         arrow.fate == Fate::lost && sheet.is_revealed(arrow.ended.time)},
        times.arrows[i]);
  }
  sort_stably(sentences, {}, [](const Sentence& each) { return each.mark->detail; });
  if (sentences.size() > sentences_max) sentences.erase(sentences.begin() + sentences_max, sentences.end());
  sort_stably(sentences, {}, &Sentence::at);
  std::vector<std::string> texts;
  for (const Sentence& each : sentences) {
    std::string& text = texts.emplace_back(each.lane == none ? "" : panel.lanes[each.lane].name.text);
    if (each.receiver != none) text += " to " + panel.lanes[each.receiver].name.text;
    text += (text.empty() ? "" : ": ") + each.mark->text + (each.is_lost ? " (lost)." : ".");
  }
  return joined(texts, " ");
}

struct PaintedPage {
  DrawnPanel drawn{};
  std::vector<std::string> labels_omitted{};
};

PaintedPage paint_page(const LanePanel& panel, const LanePlaces& places, const TimePlaces& times,
                       const PanelArea& area) {
  const Orientation orientation{panel.direction == Direction::down};
  const Range across{orientation.is_down ? places.across.low : 0, places.across.high};
  const double length = orientation.is_down ? times.along.high : std::max(times.along.high, area.width);
  Sheet sheet{panel,       places,
              times,       area,
              orientation, LabelSpace(orientation.rect(across, {orientation.is_down ? times.along.low : 0, length}))};
  if (!orientation.is_down) sheet.space.block({0, places.across.low, times.along.low - 3, places.extent});
  for (const ReservedLabel& reserved : times.labels) sheet.space.block(reserved.rect);
  paint_frame(sheet);
  paint_rules(sheet);
  paint_plots(sheet);
  paint_bars(sheet);
  paint_arrows(sheet);
  paint_points(sheet);
  const LabelOutcome labels = place_labels(sheet);
  for (const Canvas* layer : {&sheet.backings, &sheet.symbols, &sheet.texts}) sheet.shapes.add(*layer, {});
  sheet.shapes.set_classes("");
  const Point size = orientation.point(places.extent, length);
  return {{std::move(sheet.shapes), size.x, size.y, alt_text(sheet), times.window, labels.crowding}, labels.omitted};
}

/// The lanes without as many optional ones as must go, those of most detail first.
std::vector<Index> lanes_that_fit(const LanePanel& panel, const std::vector<double>& sizes, double space) {
  const std::vector<std::size_t> details = lane_details(panel);
  std::vector<Index> lanes(panel.lanes.size());
  std::iota(lanes.begin(), lanes.end(), Index{0});
  sort_stably(lanes, {},
              [&](Index lane) { return details[lane] == required ? required : panel.lanes[lane].name.detail; });
  const auto is_optional = [&](Index lane) {
    return details[lane] != required && panel.lanes[lane].name.detail != required;
  };
  double size = std::accumulate(sizes.begin(), sizes.end(), 0.0);

  for (; lanes.size() > 1 && size > space && is_optional(lanes.back()); lanes.pop_back()) size -= sizes[lanes.back()];
  std::ranges::sort(lanes);
  return lanes;
}

/// One line that names as many of the omitted lanes and labels as fit; empty if there are none.
std::string omissions(const LanePanel& panel, const std::vector<Index>& kept, std::vector<std::string> items,
                      double width) {
  constexpr std::size_t names_max = 5;
  std::vector<std::string> names;
  for (Index lane = 0; lane < panel.lanes.size(); ++lane)
    if (!std::ranges::binary_search(kept, lane)) names.push_back(panel.lanes[lane].name.text);
  if (!names.empty())
    items.insert(items.begin(), names.size() > names_max ? counted(names.size(), "more lane") : joined(names));
  std::string line;
  for (std::size_t more = 0; !items.empty(); ++more, items.pop_back()) {
    line = "not shown: " + joined(items, "; ") + (more > 0 ? "; and " + counted(more, "more label") : "");
    if (text_width(line, label_size) <= width) break;
  }
  return fit_text(line, width, label_size);
}

/// Divides the lanes among the fewest pages, about equally.
std::vector<std::vector<Index>> lanes_by_page(const std::vector<Index>& lanes, const std::vector<double>& sizes,
                                              double space) {
  double total = 0;
  for (const Index lane : lanes) total += sizes[lane];
  const double even = total / std::max(1.0, std::ceil(total / std::max(space, 1.0)));
  std::vector<std::vector<Index>> pages(1);
  double used = 0;
  for (const Index lane : lanes) {
    if (used > 0 && (used >= even || used + sizes[lane] > space)) {
      pages.emplace_back();
      used = 0;
    }
    pages.back().push_back(lane);
    used += sizes[lane];
  }
  return pages;
}

/// A line below the lanes says what is omitted. Its space is only reserved, by starting over, once it is needed.
std::vector<DrawnPanel> draw_to_scale(const LanePanel& panel, const PanelArea& area, bool has_omissions = false) {
  PanelArea above = area;
  above.reserved += has_omissions ? label_line : 0;
  const std::vector<double> sizes = least_lane_sizes(panel, above);
  const double space = space_for_lanes(panel, above);
  const std::vector<Index> kept = lanes_that_fit(panel, sizes, space);
  // If time runs down, the page grows instead of being divided, because arrows need both of their lanes.
  const double page_space = panel.direction == Direction::down ? std::numeric_limits<double>::max() : space;
  std::vector<DrawnPanel> pages;
  for (const std::vector<Index>& lanes : lanes_by_page(kept, sizes, page_space)) {
    const LanePanel part = part_on_lanes(panel, lanes);
    const TimePlaces times = place_to_scale(part, above);
    PaintedPage painted = paint_page(part, place_lanes(part, above, times.axis ? &*times.axis : nullptr), times, above);
    DrawnPanel& page = pages.emplace_back(std::move(painted.drawn));
    const std::string omitted = omissions(panel, kept, std::move(painted.labels_omitted), area.width);
    if (omitted.empty()) continue;
    if (!has_omissions) return draw_to_scale(panel, area, true);
    page.canvas.text({0, page.height + label_line / 2}, omitted, {label_size, area.theme.muted, false, Align::left});
    page.height += label_line;
  }
  return pages;
}

std::vector<std::size_t> distinct_details(const LanePanel& panel) {
  std::set<std::size_t> details;
  for (const PointMark& point : panel.points) details.insert(point.mark.detail);
  for (const ArrowMark& arrow : panel.arrows) details.insert(arrow.mark.detail);
  return {details.begin(), details.end()};
}

/// The panel with as much detail as fits on its pages, or on those that the marks of least detail need. Unless several
/// pages were asked for, a detail does not fit either if it adds a tangle of slanted arrows, or an arrow that a page
/// break cuts.
LanePanel with_fitting_detail(const LanePanel& whole, const PanelArea& area) {
  constexpr std::size_t open_arrows_max = 6;
  const std::vector<std::size_t> details = distinct_details(whole);
  if (details.size() <= 1) return with_details(whole, details);
  const LanePanel base = with_details(whole, std::span(details).first(1));
  const LanePlaces base_places = place_lanes(base, area, nullptr);
  const RowCounts least = count_rows(base, base_places, area, none);
  const std::size_t pages = std::max(whole.pages, least.pages);
  const double extent =
      std::max(base_places.extent, whole.direction == Direction::down ? area.width : area.height - area.reserved);
  const auto fits = [&](std::span<const std::size_t> chosen) {
    const LanePanel panel = with_details(whole, chosen);
    const LanePlaces places = place_lanes(panel, area, nullptr);
    if (places.extent > extent + 0.01) return false;
    const RowCounts counts = count_rows(panel, places, area, pages);
    const bool is_clear =
        counts.cut_arrows <= least.cut_arrows && counts.open_arrows <= std::max(least.open_arrows, open_arrows_max);
    return counts.pages <= pages && (is_clear || whole.pages > 1);
  };
  const auto fits_up_to = [&](std::size_t detail) {
    return fits({details.begin(), std::ranges::upper_bound(details, detail)});
  };
  return with_details(whole, {details.begin(), std::partition_point(details.begin() + 1, details.end(), fits_up_to)});
}

std::vector<DrawnPanel> draw_in_rows(const LanePanel& whole, const PanelArea& area) {
  const LanePanel panel = with_fitting_detail(whole, area);
  const LanePlaces places = place_lanes(panel, area, nullptr);
  std::vector<DrawnPanel> pages;
  place_in_rows(panel, places, area,
                [&](const TimePlaces& times) { pages.push_back(paint_page(panel, places, times, area).drawn); });
  return pages;
}

/// One for each number. Those that are withheld, or that lie outside the window, are hidden and keep their space.
std::vector<Mark> captions_of(const LanePanel& panel, const ViewOptions& options, TimeSpan window) {
  std::map<std::size_t, Mark> captions;
  const auto add = [&](Mark mark, TraceTime time) {
    mark.is_hidden = time > options.reveal.value_or(kNever) || is_blank(mark, options) ||
                     !window.contains(std::clamp(time, panel.window.from, panel.window.to));
    if (has_caption(panel, mark)) captions.emplace(mark.entry, std::move(mark));
  };
  for (const PointMark& point : panel.points) add(point.mark, point.at.time);
  for (const ArrowMark& arrow : panel.arrows) add(arrow.mark, arrow.sent.time);
  for (const SpanMark& span : panel.spans) add(span.mark, span.from.time);
  return captions | std::views::values | std::ranges::to<std::vector>();
}

/// The margin lies along the time axis, so captions never change its scale, which two runs may share. Rows
/// have no scale, and have it at their end if their lanes need the height.
std::vector<DrawnPanel> draw_with_captions(const LanePanel& panel, const PanelArea& area) {
  const double height = area.height - area.reserved;
  const double lanes = std::ranges::fold_left(least_lane_sizes(panel, area), 0.0, std::plus());
  const bool is_beside =
      panel.direction == Direction::down || (!panel.axis && lanes + height / 5 > space_for_lanes(panel, area));
  const auto margin_for = [&](TimeSpan window) {
    return draw_captions(captions_of(panel, area.options, window), is_beside ? area.width * 0.27 : area.width,
                         is_beside ? height : height / 6, area.options);
  };
  const DrawnPanel whole = margin_for(panel.window);
  PanelArea rest = area;
  if (whole.height > 0) (is_beside ? rest.width : rest.height) -= (is_beside ? whole.width : whole.height) + margin_gap;
  std::vector<DrawnPanel> pages = panel.axis ? draw_to_scale(panel, rest) : draw_in_rows(panel, rest);
  if (whole.height == 0) return pages;
  for (DrawnPanel& page : pages) {
    const Point corner = is_beside ? Point{page.width + margin_gap, 0} : Point{0, page.height + margin_gap};
    if (!is_beside)
      page.canvas.line({{0, page.height + 1}, {area.width, page.height + 1}}, {area.theme.muted, 0.8, "dotted"});
    page.canvas.add(margin_for(page.window.value_or(panel.window)).canvas, corner);
    page.width = std::max(page.width, corner.x + whole.width);
    page.height = std::max(page.height, corner.y + whole.height);
  }
  return pages;
}

}  // namespace

}  // namespace orrery::diagrams::lane_engine

namespace orrery::diagrams {

std::vector<DrawnPanel> draw_panel(const LanePanel& panel, const PanelArea& area) {
  return lane_engine::draw_with_captions(lane_engine::visible_part(panel), area);
}

}  // namespace orrery::diagrams
