// Lays out a ring and its numbers: the captions, the summary, the bar of all keys, and a bar for each node. The numbers
// stand beside the ring in a wide area, and below it otherwise.
#include <algorithm>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/layout/page_text.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"
#include "tools/render/diagrams/state/mark_paint.hpp"
#include "tools/render/diagrams/state/ring_circle.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

std::uint64_t keys_in(const RingPanel::Bar& bar) {
  std::uint64_t keys = 0;
  for (const RingPanel::Segment& segment : bar) keys += segment.keys;
  return keys;
}

/// Draws from the top down.
class RingNumbers {
 public:
  RingNumbers(const PanelArea& area, double width)
      : options_(area.options), theme_(area.theme), drawn_{.width = width} {}

  DrawnPanel draw(const RingPanel& panel, double height) && {
    if (!panel.captions.empty()) {
      drawn_ = draw_captions(panel.captions, drawn_.width, height * (panel.loads.empty() ? 0.6 : 0.3), options_);
      drawn_.height += 8;
    }
    for (const Mark& line : panel.summary) draw_line(line, panel.captions.empty() && &line == &panel.summary.front());
    draw_total(panel.total);
    draw_loads(panel.loads_title, panel.loads, height);
    return std::move(drawn_);
  }

 private:
  void draw_line(const Mark& mark, bool is_large) {
    if (mark.is_hidden) return;
    const TextStyle style{is_large ? 13 : label_size, paint_of(mark.style, theme_).text, is_large, Align::left};
    drawn_.canvas.set_classes(classes_of("summary", mark));
    const double bold_factor = is_large ? 1.1 : 1;
    for (const std::string& line : wrap_text(mark.text, drawn_.width / bold_factor, style.size)) {
      drawn_.canvas.text({0, drawn_.height + style.size * 0.6}, line, style);
      drawn_.height += style.size * 1.25;
    }
    drawn_.alt += mark.text + ". ";
  }

  /// `rect` has the place of the bar, and the width of one key.
  void draw_bar(const RingPanel::Bar& bar, const Rect& rect, bool is_faint = false) {
    double left = rect.left;
    for (const RingPanel::Segment& segment : bar) {
      const double right = left + rect.width() * static_cast<double>(segment.keys);
      BoxStyle style = (segment.is_pale ? pale_paint_of : paint_of)(segment.mark.style, theme_).box;
      if (is_faint) style = {paint_of(segment.mark.style, theme_).line + (segment.is_pale ? "33" : "77"), ""};
      drawn_.canvas.set_classes(classes_of("bar", segment.mark));
      if (right > left && !segment.mark.is_hidden) drawn_.canvas.box({left, rect.top, right, rect.bottom}, style);
      left = right;
    }
  }

  void draw_total(const RingPanel::Bar& total) {
    constexpr double swatch = 7;
    if (keys_in(total) == 0) return;
    draw_bar(total, {0, drawn_.height + 4, drawn_.width / static_cast<double>(keys_in(total)), drawn_.height + 13});
    double y = drawn_.height + 21;
    double x = 0;
    for (const RingPanel::Segment& segment : total) {
      if (segment.mark.is_hidden) continue;
      const double width = swatch + 3 + text_width(segment.mark.text, kTextLeast);
      if (x > 0 && x + width > drawn_.width) {
        x = 0;
        y += label_line;
      }
      drawn_.canvas.box(around({x + swatch / 2, y}, swatch, swatch), paint_of(segment.mark.style, theme_).box);
      drawn_.canvas.text({x + swatch + 3, y}, segment.mark.text, {kTextLeast, theme_.ink, false, Align::left});
      drawn_.alt += segment.mark.text + ". ";
      x += width + 9;
    }
    drawn_.height = y + label_line / 2;
  }

  void draw_heading(const std::string& text, const TextStyle& style) {
    drawn_.canvas.set_classes({});
    drawn_.canvas.text({0, drawn_.height + label_line / 2}, text, style);
    drawn_.height += label_line + 1;
  }

  void draw_loads(const Mark& title, const std::vector<RingPanel::Load>& all, double height) {
    constexpr double row_max = 24;
    std::vector<const RingPanel::Load*> loads;
    for (const RingPanel::Load& load : all)
      if (!load.name.is_hidden) loads.push_back(&load);
    if (loads.empty()) return;
    drawn_.height += 6;
    draw_heading(title.text, {label_size, theme_.ink, true, Align::left});

    const auto rows = static_cast<std::size_t>(std::max(2.0, (height - drawn_.height) / label_line));
    const std::size_t omitted = loads.size() > rows ? loads.size() + 1 - rows : 0;
    sort_stably(loads, {}, [](const RingPanel::Load* load) { return load->name.detail; });
    loads.resize(loads.size() - omitted);
    std::ranges::sort(loads);  // pointers into `all`, so this restores its order
    const double row = (height - drawn_.height) / static_cast<double>(loads.size() + (omitted > 0 ? 1 : 0));
    draw_load_rows(loads, std::clamp(row, label_line, row_max));
    if (omitted > 0)
      draw_heading("and " + counted(omitted, "more node"), {kTextLeast, theme_.muted, false, Align::left});
  }

  void draw_load_rows(const std::vector<const RingPanel::Load*>& loads, double row) {
    const auto widest = [&](auto width_of) { return width_of(*std::ranges::max_element(loads, {}, width_of)); };
    const auto counts_width = [&](bool is_short) {
      return widest([&](const auto* load) { return text_width(mark_text(load->count, is_short), kTextLeast) + 4; });
    };
    const double left = widest([](const auto* load) { return text_width(load->name.text, label_size, true) + 6; });
    const double counts = std::max(counts_width(true), std::min(counts_width(false), (drawn_.width - left) / 2));
    const std::uint64_t most =
        widest([](const auto* load) { return std::max(keys_in(load->bar), keys_in(load->before)); });
    const double per_key =
        std::max(drawn_.width - left - counts, 10.0) / static_cast<double>(std::max<std::uint64_t>(most, 1));
    for (const RingPanel::Load* load : loads) {
      const double y = drawn_.height + row / 2;
      const double split = y - row * (load->before.empty() ? 0.3 : 0.14);
      draw_bar(load->before, {left, y - row * 0.38, left + per_key, split - 0.5}, true);
      draw_bar(load->bar, {left, split, left + per_key, y + row * 0.32});
      drawn_.canvas.set_classes(classes_of("name", load->name));
      drawn_.canvas.text({0, y}, load->name.text,
                         {label_size, paint_of(load->name.style, theme_).text, true, Align::left});
      const double end = left + per_key * static_cast<double>(std::max(keys_in(load->bar), keys_in(load->before)));
      draw_count(load->count, {end + 4, y}, row);
      drawn_.alt += fmt::format("Keys of {}: {}. ", load->name.text, mark_text(load->count, false));
      drawn_.height += row;
    }
  }

  void draw_count(const Mark& count, Point at, double row) {
    std::vector<std::string> lines =
        wrap_text(mark_text(count, false), std::max(drawn_.width - at.x, 40.0) + 0.1, kTextLeast);
    if (static_cast<double>(lines.size()) * label_line > row + 1) lines = {mark_text(count, true)};
    drawn_.canvas.set_classes(classes_of("count", count));
    at.y -= (static_cast<double>(lines.size()) - 1) * label_line / 2;
    for (const std::string& line : lines) {
      drawn_.canvas.text(at, line, {kTextLeast, theme_.ink, false, Align::left});
      drawn_.width = std::max(drawn_.width, at.x + text_width(line, kTextLeast));
      at.y += label_line;
    }
  }

  const ViewOptions& options_;
  const Theme& theme_;
  DrawnPanel drawn_;
};

}  // namespace

std::vector<DrawnPanel> draw_panel(const RingPanel& panel, const PanelArea& area) {
  const double height = area.height - area.reserved;
  if (panel.arcs.empty()) return {RingNumbers(area, area.width).draw(panel, height)};

  const bool is_beside = area.width > 1.4 * height && !(panel.summary.empty() && panel.loads.empty());
  const double ring_width = !is_beside            ? area.width
                            : panel.loads.empty() ? area.width * 0.66
                                                  : std::min(area.width * 0.54, height + 90);
  const double numbers_left = is_beside ? ring_width + 8 : 0;
  const double numbers_height = is_beside ? height : std::min(height / 2, height - ring_height_min());
  const DrawnPanel numbers = RingNumbers(area, area.width - numbers_left).draw(panel, numbers_height);
  DrawnPanel page = draw_ring_circle(panel, area.theme, ring_width, is_beside ? height : height - numbers.height);
  const double numbers_top = is_beside ? std::max(0.0, (page.height - numbers.height) / 2) : page.height;
  page.canvas.add(numbers.canvas, {numbers_left, numbers_top});
  page.width = numbers_left + numbers.width;
  page.height = std::max(page.height, numbers_top + numbers.height);
  page.alt = "A hash ring. " + numbers.alt;
  return {std::move(page)};
}

}  // namespace orrery::diagrams
