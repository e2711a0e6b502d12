// The lane engine: selects what fits, places lanes and instants, and paints each page. Rows continue on the next page
// in time; a time axis is never split, so its pages divide the lanes instead.
#include <cmath>
#include <limits>
#include <numeric>
#include <set>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/lanes/labels.hpp"
#include "tools/render/diagrams/lanes/lane_places.hpp"
#include "tools/render/diagrams/lanes/time_places.hpp"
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
  std::vector<Footnote> footnotes{};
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
  LabelOutcome labels = place_labels(sheet);
  sheet.shapes.add(sheet.texts, {});
  sheet.shapes.set_classes("");
  const Point size = orientation.point(places.extent, length);
  return {{std::move(sheet.shapes), size.x, size.y, alt_text(sheet), times.window, labels.crowding},
          std::move(labels.footnotes)};
}

/// Lists footnotes below the last page, several to a line, and on further pages if they do not fit.
void append_footnotes(std::vector<DrawnPanel>& pages, const std::vector<Footnote>& footnotes, const PanelArea& area) {
  constexpr double gap = 10;
  Point corner{0, pages.back().height + 2};
  for (const Footnote& footnote : footnotes) {
    const TextBlock text = text_block(footnote.mark.text, look_of(footnote.mark), area.width);
    if (corner.x > 0 && corner.x + text.width > area.width) corner = {0, pages.back().height};
    if (corner.y > 0 && corner.y + text.height > area.height - area.reserved + 0.01) {
      pages.push_back({.width = area.width});
      corner = {};
    }
    DrawnPanel& page = pages.back();
    const Rect rect{corner.x, corner.y, corner.x + text.width, corner.y + text.height};
    page.canvas.set_classes(classes_of("label", footnote.mark));
    if (footnote.is_shown)
      write_lines(page.canvas, text, rect, paint_of(footnote.mark.style, area.theme).text, area.theme, Align::left);
    page.canvas.set_classes("");
    page.height = std::max(page.height, rect.bottom);
    corner.x = rect.right + gap;
  }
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

Footnote omitted_lanes(const LanePanel& panel, const std::vector<Index>& kept) {
  constexpr std::size_t names_max = 5;
  std::vector<std::string> names;
  for (Index lane = 0; lane < panel.lanes.size(); ++lane)
    if (!std::ranges::binary_search(kept, lane)) names.push_back(panel.lanes[lane].name.text);
  return {
      {"not shown: " + (names.size() > names_max ? counted(names.size(), "more lane") : joined(names)), {Tone::muted}}};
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

struct ScaledPages {
  std::vector<DrawnPanel> pages{};
  bool footnotes_fit = true;
};

ScaledPages draw_above_footnotes(const LanePanel& panel, const PanelArea& area, double footnotes_height) {
  PanelArea above = area;
  above.reserved += footnotes_height;
  const std::vector<double> sizes = least_lane_sizes(panel, above);
  const double space = space_for_lanes(panel, above);
  const std::vector<Index> kept = lanes_that_fit(panel, sizes, space);
  // If time runs down, the page grows instead of being divided, because arrows need both of their lanes.
  const double page_space = panel.direction == Direction::down ? std::numeric_limits<double>::max() : space;
  ScaledPages result;
  for (const std::vector<Index>& lanes : lanes_by_page(kept, sizes, page_space)) {
    const LanePanel part = part_on_lanes(panel, lanes);
    const TimePlaces times = place_to_scale(part, above);
    PaintedPage page = paint_page(part, place_lanes(part, above, times.axis ? &*times.axis : nullptr), times, above);
    if (kept.size() < panel.lanes.size()) page.footnotes.push_back(omitted_lanes(panel, kept));
    result.pages.push_back(std::move(page.drawn));
    const std::size_t count = result.pages.size();
    append_footnotes(result.pages, page.footnotes, area);
    result.footnotes_fit &= result.pages.size() == count;
  }
  return result;
}

/// The lanes shrink until the footnotes fit below them, but keep more than half of the height.
std::vector<DrawnPanel> draw_to_scale(const LanePanel& panel, const PanelArea& area) {
  ScaledPages full = draw_above_footnotes(panel, area, 0);
  for (const double lines : {1, 2, 3, 5, 8}) {
    if (full.footnotes_fit || lines * label_line > (area.height - area.reserved) * 0.45) break;
    ScaledPages shrunk = draw_above_footnotes(panel, area, lines * label_line + 2);
    if (shrunk.footnotes_fit) return std::move(shrunk.pages);
  }
  return std::move(full.pages);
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

}  // namespace

}  // namespace orrery::diagrams::lane_engine

namespace orrery::diagrams {

std::vector<DrawnPanel> draw_panel(const LanePanel& panel, const PanelArea& area) {
  const LanePanel visible = lane_engine::visible_part(panel);
  return visible.axis ? lane_engine::draw_to_scale(visible, area) : lane_engine::draw_in_rows(visible, area);
}

}  // namespace orrery::diagrams
