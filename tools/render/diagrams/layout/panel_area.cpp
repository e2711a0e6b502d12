// Shape repeats color where it can: what is pending, down or paused has a dashed outline.
#include "tools/render/diagrams/layout/panel_area.hpp"

#include <fmt/format.h>

namespace orrery::diagrams {

Paint paint_of(Style style, const Theme& theme) {
  const auto filled = [&](const Color& line, const Color& text, std::size_t percent = 100) {
    const Color fill = mixed_with_page(line, percent, theme);
    return Paint{{fill, ""}, line, text, readable_on(fill, theme)};
  };
  const auto dashed = [&](const Color& fill, const Color& line) {
    return Paint{{fill, line, 0.9, false, true}, line, theme.muted, theme.ink};
  };
  switch (style.tone) {
    case Tone::muted:
      return filled(theme.muted, theme.muted, 22);
    case Tone::strong:
      return filled(theme.ink, theme.ink);
    case Tone::fault:
      return filled(theme.cut, theme.cut_text);
    case Tone::operation:
    case Tone::decision:
      return filled(theme.operation, theme.ink);
    case Tone::harm:
      return filled(theme.violation, theme.violation);
    case Tone::good:
      return filled(theme.fact, theme.fact, 22);
    case Tone::warning:
      return filled(theme.owner(1).fill, theme.owner(1).text, 50);
    case Tone::bad:
      return filled(theme.violation, theme.violation, 32);
    case Tone::pending:
      return dashed(theme.background, theme.operation);
    case Tone::down:
      return dashed(theme.grid, theme.down_stroke);
    case Tone::paused:
      return dashed(theme.paused_fill, theme.paused_stroke);
    case Tone::owner:
      return filled(theme.owner(style.variant).fill, theme.owner(style.variant).text);
    case Tone::heat:
      return filled(theme.owner(0).fill, theme.ink, std::min<std::size_t>(style.variant, 100));
    case Tone::role: {
      const RoleLook& role = theme.roles.at(style.variant);
      return {{role.pill_fill, ""}, role.stroke, theme.ink, role.pill_text};
    }
    case Tone::request:
    case Tone::reply: {
      const MessageLook& message = theme.message(style.variant);
      return filled(message.line, message.text);
    }
    case Tone::plain:
    case Tone::note:
      break;
  }
  return {{theme.header_fill, theme.header_stroke, 0.6}, theme.ink, theme.ink, theme.ink};
}

void paint_number(Canvas& canvas, Point center, std::size_t number, const Color& color, const Theme& theme) {
  canvas.shape("circle", center, number_size, {color, ""}, "", {kTextLeast, color});
  canvas.text(center, std::to_string(number), {kTextLeast, readable_on(color, theme), true});
}

void paint_event_number(Canvas& canvas, Point center, const Mark& mark, const Theme& theme) {
  canvas.set_classes(classes_of("number", mark));
  canvas.shape("circle", center, number_size + 1.5, {theme.background, ""}, "", {kTextLeast, theme.ink});
  paint_number(canvas, center, mark.entry, theme.ink, theme);
}

std::string classes_of(std::string_view kind, const Mark& mark) {
  constexpr std::size_t records_max = 64;  // a plot or a folded event may stand for thousands
  std::string classes(kind);
  if (mark.is_numbered) classes += " entry";
  for (std::size_t i = 0; i < std::min(mark.records.size(), records_max); ++i)
    classes += fmt::format(" r{}", mark.records[i]);
  return classes;
}

}  // namespace orrery::diagrams
