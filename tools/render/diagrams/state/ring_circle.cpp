// The labels determine the radius: first those of the tokens are tried, then one name for each owner, then none.
// The keys of walks are labeled in each case.
#include "tools/render/diagrams/state/ring_circle.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"
#include "tools/render/diagrams/state/circle.hpp"

namespace orrery::diagrams {

namespace {

using RingLabels = std::vector<RingPanel::Position>;

constexpr double ring_band = 14;
constexpr double ring_outer_arc = ring_band / 2 + 4;  ///< from the middle of the band, like the next
constexpr double ring_label_gap = ring_band / 2 + 13;
constexpr double ring_bare_margin = ring_outer_arc + 2;  ///< around a ring without labels
constexpr double ring_radius_min = 36;
constexpr double ring_radius_max = 130;
constexpr double ring_stop = 8;        ///< the diameter of a walk's stop
constexpr std::size_t ring_many = 60;  ///< more keys are small dots, and more tokens have no ticks

RingLabels visible_labels(RingLabels labels) {
  std::erase_if(labels,
                [](const RingPanel::Position& label) { return label.mark.is_hidden || label.mark.text.empty(); });
  return labels;
}

/// Each owner's name, at the middle of its longest arc, and the tokens that have a number.
RingLabels owner_labels(const RingPanel& panel) {
  std::map<Style, const RingPanel::Arc*> longest;
  for (const auto* arcs : {&panel.arcs, &panel.previous_arcs})
    for (const RingPanel::Arc& arc : *arcs)
      if (const RingPanel::Arc*& best = longest[arc.mark.style];
          best == nullptr || (!arc.mark.text.empty() && arc.turns > best->turns))
        best = &arc;
  RingLabels labels;
  std::ranges::copy_if(panel.tokens, std::back_inserter(labels),
                       [](const auto& token) { return token.mark.is_numbered; });
  for (const auto& [style, arc] : longest) labels.push_back({arc->mark, std::fmod(arc->from + arc->turns / 2, 1.0)});
  return labels;
}

double ring_label_size(const Mark& mark) { return mark.is_numbered ? entry_size - 1 : kTextLeast; }
double ring_label_height(const RingPanel::Position& label) {
  return label.mark.is_numbered ? number_width : label_line;
}
double ring_label_width(const RingPanel::Position& label) {
  return text_width(label.mark.text, ring_label_size(label.mark), true) + 2 +
         (label.mark.is_numbered ? number_width : 0);
}

/// For each walk, the first track inside the ring on which it meets no earlier walk.
std::vector<std::size_t> walk_tracks(const std::vector<RingPanel::Walk>& walks) {
  constexpr double stop_turns = 0.04;  // the space that a stop may need
  const auto reaches = [&](const RingPanel::Walk& walk, const RingPanel::Walk& other) {
    const auto turns_to = [&](double at) { return std::fmod(at - walk.key.at + 1, 1.0); };
    const double stops = stop_turns * static_cast<double>(walk.stops.size());
    return turns_to(other.key.at) < turns_to(walk.stops.back().at) + stops;
  };
  std::vector<std::size_t> tracks;
  for (const RingPanel::Walk& walk : walks) {
    std::set<std::size_t> taken;
    for (std::size_t i = 0; i < tracks.size(); ++i)
      if (reaches(walk, walks[i]) || reaches(walks[i], walk)) taken.insert(tracks[i]);
    for (tracks.push_back(0); taken.contains(tracks.back());) ++tracks.back();
  }
  return tracks;
}

/// Rectangles that touch a circle around (0, 0) from outside (`side` 1) or inside (-1), each near its label's position.
/// Nullopt if some overlap.
std::optional<std::vector<Rect>> ring_label_rects(const RingLabels& labels, double radius, double side) {
  // The distance along the circle that clears a label: beside it near the top, or below it near the sides.
  const auto extent = [&](const RingPanel::Position& label) {
    const Circular at = circular(label.at);
    return std::min(ring_label_width(label) / std::max(std::abs(at.cosine), 0.01),
                    ring_label_height(label) / std::max(std::abs(at.sine), 0.01));
  };
  if (static_cast<double>(labels.size()) * label_line > radians_per_turn * radius) return std::nullopt;
  for (const double slack : {1.0, 1.1, 1.25, 1.45, 1.7}) {
    std::vector<double> wanted;
    std::vector<double> gaps;
    for (std::size_t i = 0; i < labels.size(); ++i) {
      wanted.push_back(labels[i].at);
      gaps.push_back(slack * (extent(labels[i]) + extent(labels[(i + 1) % labels.size()])) / 2 / radians_per_turn /
                     radius);
    }
    const std::optional<std::vector<double>> angles = kept_apart(wanted, gaps);
    if (!angles) break;
    std::vector<Rect> rects;
    for (std::size_t i = 0; i < labels.size(); ++i) {
      const Circular at = circular((*angles)[i]);
      const double width = ring_label_width(labels[i]);
      const double height = ring_label_height(labels[i]);
      const Rect rect =
          around({at.sine * (radius + side * width / 2), -at.cosine * (radius + side * height / 2)}, width, height - 1);
      if (std::ranges::any_of(rects, [&](const Rect& other) { return overlap(rect, other); })) break;
      rects.push_back(rect);
    }
    if (rects.size() == labels.size()) return rects;
  }
  return std::nullopt;
}

/// Draws around (0, 0).
class RingCircle {
 public:
  RingCircle(const RingPanel& panel, const Theme& theme, double radius)
      : panel_(panel), theme_(theme), radius_(radius) {}

  Canvas draw(const RingLabels& labels, const std::vector<Rect>& rects) && {
    const bool has_keys = !panel_.keys.empty() || !panel_.moved_keys.empty();
    for (const RingPanel::Arc& arc : panel_.arcs) draw_arc(arc, radius_, ring_band, has_keys ? "66" : "");
    for (const RingPanel::Arc& arc : panel_.previous_arcs) draw_arc(arc, radius_ + ring_outer_arc, 3, "");
    if (panel_.tokens.size() <= ring_many)
      for (const RingPanel::Position& token : panel_.tokens) draw_token(token);
    draw_labels(labels, rects, radius_ + ring_band / 2, true);

    const std::vector<std::size_t> tracks = walk_tracks(panel_.walks);
    const double inner = radius_ - ring_band / 2;
    for (std::size_t i = 0; i < tracks.size(); ++i) {
      const double pitch = std::min(13.0, inner * 0.7 / static_cast<double>(std::ranges::max(tracks) + 1));
      if (!panel_.walks[i].key.mark.is_hidden)
        draw_walk(panel_.walks[i], inner - pitch * static_cast<double>(tracks[i] + 1));
    }
    constexpr std::size_t moved_max = 12;  // the lines to more names would cross
    const RingLabels moved =
        tracks.empty() && panel_.moved_keys.size() <= moved_max ? visible_labels(panel_.moved_keys) : RingLabels();
    if (const auto inside = ring_label_rects(moved, inner - 10, -1))
      draw_labels(moved, *inside, radius_ - ring_band / 4, false);
    const std::size_t keys = panel_.keys.size() + panel_.moved_keys.size();
    const bool are_keys_numbered = !tracks.empty() && panel_.walks.front().key.mark.is_numbered;
    const double dot = keys > (are_keys_numbered ? ring_many / 2 : ring_many) ? 3.2 : 6;
    draw_keys(panel_.keys, dot, {"", theme_.background, dot / 12});
    draw_keys(panel_.moved_keys, dot * 1.35, {"", theme_.ink, dot / 4});
    for (const RingPanel::Walk& walk : panel_.walks) draw_keys({walk.key}, 7, {"", theme_.background, 0.8});
    return std::move(canvas_);
  }

 private:
  void draw_arc(const RingPanel::Arc& arc, double radius, double width, const char* opacity) {
    if (arc.mark.is_hidden) return;
    const Color color = paint_of(arc.mark.style, theme_).line + opacity;
    canvas_.set_classes(classes_of("arc", arc.mark));
    // Graphviz distorts a curve that is much shorter than it is wide, so such an arc is a line across the band.
    if (const double length = arc.turns * radians_per_turn * radius; length < 2) {
      const double middle = arc.from + arc.turns / 2;
      canvas_.line({on_circle({}, radius - width / 2, middle), on_circle({}, radius + width / 2, middle)},
                   {color, std::max(length, 0.35)});
    } else {
      canvas_.curve(arc_points({}, radius, arc.from, std::min(arc.turns, 1.0)), {color, width}, arc.mark.text);
    }
  }

  void draw_token(const RingPanel::Position& token) {
    if (token.mark.is_hidden) return;
    canvas_.set_classes(classes_of("token", token.mark));
    const auto draw_tick = [&](double reach, const LineStyle& style) {
      canvas_.line({on_circle({}, radius_ - reach, token.at), on_circle({}, radius_ + reach, token.at)}, style,
                   token.mark.text);
    };
    draw_tick(ring_band / 2 + (token.is_hollow ? 3 : 1),
              {paint_of(token.mark.style, theme_).line, token.is_hollow ? 5.0 : 2.0});
    if (token.is_hollow) draw_tick(ring_band / 2 + 1.8, {theme_.background, 2.6});
  }

  /// Arrows from stop to stop. Stops that would touch move apart, and a line ties each to its token.
  void draw_walk(const RingPanel::Walk& walk, double radius) {
    const double stop_turns = ring_stop / radians_per_turn / radius;
    double from = walk.key.at;
    canvas_.set_classes(classes_of("walk", walk.key.mark));
    canvas_.line({on_circle({}, radius_ + ring_band / 2, from), on_circle({}, radius, from)}, {theme_.ink, 1.2});
    for (const RingPanel::Position& stop : walk.stops) {
      const double at = std::max(stop.at + (stop.at < walk.key.at ? 1 : 0), from + 1.4 * stop_turns);
      const Paint paint = paint_of(stop.mark.style, theme_);
      canvas_.set_classes(classes_of("walk", stop.mark));
      canvas_.curve(arc_points({}, radius, from, std::min(at - stop_turns / 2 - from, 1.0)),
                    {theme_.ink, 1.2, "solid", "normal", 0.45});
      canvas_.line({on_circle({}, radius_ - ring_band / 2, stop.at), on_circle({}, radius + ring_stop / 2, at)},
                   {paint.line, 1});
      canvas_.shape("circle", on_circle({}, radius, at), ring_stop,
                    {stop.is_hollow ? theme_.background : paint.line, paint.line}, stop.is_hollow ? "×" : "",
                    {kTextLeast, paint.text});
      from = at + stop_turns / 2;
    }
  }

  void draw_labels(const RingLabels& labels, const std::vector<Rect>& rects, double anchor_radius, bool is_bold) {
    for (std::size_t i = 0; i < labels.size(); ++i) {
      const Mark& mark = labels[i].mark;
      const Rect& rect = rects[i];
      const Point anchor = on_circle({}, anchor_radius, labels[i].at);
      canvas_.set_classes(classes_of("label", mark));
      canvas_.line({anchor, {std::clamp(anchor.x, rect.left, rect.right), std::clamp(anchor.y, rect.top, rect.bottom)}},
                   {theme_.muted, 0.5});
      const Color color = is_bold ? paint_of(mark.style, theme_).text : theme_.ink;
      // The number is on the side of the ring.
      const double side = !mark.is_numbered ? 0 : rect.center().x < anchor.x ? 1 : -1;
      canvas_.text({rect.center().x - side * number_width / 2, rect.center().y}, mark.text,
                   {ring_label_size(mark), mark.is_highlighted ? theme_.violation : color, is_bold});
      if (mark.is_numbered)
        paint_event_number(canvas_, {rect.center().x + side * (rect.width() - number_size) / 2, rect.center().y}, mark,
                           theme_);
    }
  }

  /// A dot that would cover its neighbor moves to the edge of the band, but never along it.
  void draw_keys(const RingLabels& keys, double size, BoxStyle style) {
    std::size_t crowd = 0;
    for (std::size_t i = 0; i < keys.size(); ++i) {
      const bool is_close = i > 0 && (keys[i].at - keys[i - 1].at) * radians_per_turn * radius_ < size * 0.8;
      crowd = is_close ? crowd + 1 : 0;
      if (keys[i].mark.is_hidden) continue;
      const double offset = (static_cast<double>((crowd + 1) % 3) - 1) * ring_band * 0.3;
      if (keys[i].mark.is_highlighted) style.stroke = theme_.violation;
      style.fill = paint_of(keys[i].mark.style, theme_).line;
      canvas_.set_classes(classes_of("key", keys[i].mark));
      canvas_.shape("circle", on_circle({}, radius_ + offset, keys[i].at), size, style, "", {kTextLeast, theme_.ink},
                    keys[i].mark.text);
    }
  }

  const RingPanel& panel_;
  const Theme& theme_;
  double radius_;  // of the middle of the band
  Canvas canvas_;
};

}  // namespace

double ring_height_min() { return 2 * (ring_radius_min + ring_bare_margin); }

DrawnPanel draw_ring_circle(const RingPanel& panel, const Theme& theme, double width, double height) {
  DrawnPanel drawn{.width = width};
  std::vector<RingLabels> choices{panel.tokens, owner_labels(panel), {}};
  for (RingLabels& labels : choices) {
    for (const RingPanel::Walk& walk : panel.walks) labels.push_back(walk.key);
    labels = visible_labels(std::move(labels));
    sort_stably(labels, {}, &RingPanel::Position::at);
  }
  choices.emplace_back();
  for (const RingLabels& labels : choices) {
    double widest = 0;
    for (const RingPanel::Position& label : labels) widest = std::max(widest, ring_label_width(label));
    const double margin = labels.empty()
                              ? ring_bare_margin
                              : ring_label_gap + ring_label_height(std::ranges::max(labels, {}, ring_label_height));
    const double radius = std::min({ring_radius_max, width / 2 - ring_label_gap - widest, height / 2 - margin});
    if (radius < ring_radius_min && !labels.empty()) continue;
    const double used = std::max(radius, ring_radius_min);
    const std::optional<std::vector<Rect>> rects = ring_label_rects(labels, used + ring_label_gap, 1);
    if (!rects) continue;
    drawn.height = 2 * (used + margin);
    drawn.canvas.add(RingCircle(panel, theme, used).draw(labels, *rects), {width / 2, drawn.height / 2});
    break;
  }
  return drawn;
}

}  // namespace orrery::diagrams
