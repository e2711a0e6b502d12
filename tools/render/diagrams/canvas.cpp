// How shapes are written in DOT: a line is an edge between two invisible nodes, a box is a pinned node, and bold text
// is an HTML-like label in a fixed-size table (a bold font name would be wrong in browsers). Long quoted strings are
// continued on the next line, because Graphviz accepts at most 16,384 characters at a time.
#include "tools/render/diagrams/canvas.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/encodings.hpp"
#include "tools/base/console/text.hpp"
#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kPointsPerInch = 72.0;
constexpr std::size_t kOpaqueColor = 7;  // characters: "#RRGGBB"
// The fraction of a text that a box may hide: its rectangle is taller than its letters.
constexpr double kCoveredMost = 0.15;
constexpr std::size_t kQuotedMax = 12'000;  // characters in a line of a quoted string
constexpr double kBaselineShift = 0.9;      // Graphviz sets a line of text slightly high in its box

// Rounds half away from zero to `scale` parts first, so that no result is ever a negative zero.
std::string fixed(double value, int decimals) {
  const long long scale = decimals == 2 ? 100 : 10'000;
  const long long parts = std::llround(value * static_cast<double>(scale));
  const long long magnitude = parts < 0 ? -parts : parts;
  return fmt::format("{}{}.{:0{}}", parts < 0 ? "-" : "", magnitude / scale, magnitude % scale, decimals);
}

std::string points(double value) { return fixed(value, 2); }
std::string inches(double value) { return fixed(value / kPointsPerInch, 4); }
std::string at(Point p) { return points(p.x) + "," + points(-p.y); }

/// `text` for use between the quotes of a DOT string: control characters become blanks.
std::string escape_dot(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '"' || c == '\\') {
      out += '\\';
      out += c;
    } else if (c == '&') {
      out += "&amp;";
    } else if (static_cast<unsigned char>(c) < 32) {
      out += ' ';
    } else {
      out += c;
    }
  }
  return out;
}

/// Graphviz expands escapes such as `\N` even in HTML-like labels.
std::string with_doubled_backslashes(std::string_view text) {
  std::string doubled;
  for (const char c : text) doubled += c == '\\' ? "\\\\" : std::string(1, c);
  return doubled;
}

/// Graphviz reads the escapes of a tooltip twice.
std::string tooltip_attribute(std::string_view key, std::string_view tooltip) {
  if (tooltip.empty()) return {};
  return fmt::format(", {}=\"{}\"", key, escape_dot(with_doubled_backslashes(tooltip)));
}

std::string box_attributes(const BoxStyle& style) {
  std::string words;
  const auto add = [&words](std::string_view word) {
    if (!words.empty()) words += ',';
    words += word;
  };
  if (!style.fill.empty()) add("filled");
  if (style.rounded) add("rounded");
  if (style.dashed) add("dashed");
  if (words.empty()) words = "solid";
  const bool outlined = !style.stroke.empty();
  std::string out =
      fmt::format("style=\"{}\", color=\"{}\", penwidth={}", words, outlined ? style.stroke : Color("#00000000"),
                  points(outlined ? style.stroke_width : 0));
  if (!style.fill.empty()) out += fmt::format(", fillcolor=\"{}\"", style.fill);
  return out;
}

/// Splits quoted strings that are too long with a backslash and a newline, which Graphviz ignores.
std::string folded(std::string_view dot) {
  std::string out;
  out.reserve(dot.size() + dot.size() / kQuotedMax * 2);
  bool quoted = false;
  std::size_t length = 0;
  for (std::size_t i = 0; i < dot.size(); ++i) {
    const char c = dot[i];
    if (c == '"') {
      quoted = !quoted;
      length = 0;
    } else if (c == '\n') {
      quoted = false;  // strings contain no raw newline, so the earlier quote was inside a bold label
    } else if (quoted && ++length > kQuotedMax) {
      out += "\\\n";
      length = 1;
    }
    out += c;
    if (c == '\\' && i + 1 < dot.size()) out += dot[++i];  // an escape sequence stays together
  }
  return out;
}

}  // namespace

Rect text_rect(Point at, std::string_view text, const TextStyle& style) {
  const double width = text_width(text, style.size, style.bold);
  if (style.align == Align::left) at.x += width / 2;
  if (style.align == Align::right) at.x -= width / 2;
  return around(at, width, style.size * 1.1);
}

void Canvas::section(std::string_view name) {
  Element comment;
  comment.words = name;
  elements_.push_back(std::move(comment));
}

void Canvas::shape(Point center, double width, double height, std::string attributes, std::optional<DrawnText> text) {
  elements_.push_back(
      {Element::Kind::shape, {center}, width, height, std::nullopt, {}, std::move(attributes), std::move(text)});
}

void Canvas::box(const Rect& rect, const BoxStyle& style, std::string_view tooltip) {
  if (muted_) return;
  shape(rect.center(), rect.width(), rect.height(), box_attributes(style) + tooltip_attribute("tooltip", tooltip));
  elements_.back().opaque = style.fill.size() == kOpaqueColor;
}

void Canvas::line(const std::vector<Point>& points, const LineStyle& style, std::string_view tooltip) {
  std::vector<Point> control{points.front()};
  for (std::size_t i = 1; i < points.size(); ++i) {
    const Point a = points[i - 1];
    const Point b = points[i];
    control.push_back({a.x + (b.x - a.x) / 3, a.y + (b.y - a.y) / 3});
    control.push_back({a.x + (b.x - a.x) * 2 / 3, a.y + (b.y - a.y) * 2 / 3});
    control.push_back(b);
  }
  spline(control, style, tooltip);
}

void Canvas::curve(const std::vector<Point>& points, const LineStyle& style, std::string_view tooltip) {
  spline(points, style, tooltip);
}

// The spline of an edge with an arrow head stops short of the end by the head's length; "e,x,y" names the end itself.
void Canvas::spline(const std::vector<Point>& control, const LineStyle& style, std::string_view tooltip) {
  if (muted_) return;
  const Point end = control.back();
  Element line{Element::Kind::line, control, 0, 0, std::nullopt, end, {}};
  if (style.head != "none") {
    const Point before = control[control.size() - 4];
    const double length = std::sqrt((end.x - before.x) * (end.x - before.x) + (end.y - before.y) * (end.y - before.y));
    const double keep = length > 0 ? std::max(0.0, length - style.head_size * 10) / length : 1;
    const std::size_t first = control.size() - 4;
    for (std::size_t i = first + 1; i < control.size(); ++i) {
      line.places[i] = {before.x + (control[i].x - before.x) * keep, before.y + (control[i].y - before.y) * keep};
    }
    line.head = end;
  }
  line.words = fmt::format("color=\"{}\", penwidth={}, style=\"{}\", arrowhead={}, arrowsize={}{}", style.color,
                           points(style.width), style.dash, style.head, points(style.head_size),
                           tooltip_attribute("edgetooltip", tooltip));
  elements_.push_back(std::move(line));
}

void Canvas::text(Point where, std::string_view text, const TextStyle& style, std::optional<double> until) {
  if (text.empty() || muted_) return;
  // The box is much wider than the text, so that another font's metrics move nothing.
  const double width = text_width(text, style.size, style.bold) * 1.3 + 30;
  const double height = style.size * 1.7;
  Point center{where.x, where.y + kBaselineShift};
  // Graphviz keeps a margin of nothing (margin=0) but sets \l and \r lines flush with the box.
  if (style.align == Align::left) center.x += width / 2;
  if (style.align == Align::right) center.x -= width / 2;
  std::string words =
      fmt::format("fontsize={}, fontcolor=\"{}\", style=\"solid\", label=", points(style.size), style.color);
  if (style.bold) {
    const char* align = style.align == Align::left ? "LEFT" : style.align == Align::right ? "RIGHT" : "CENTER";
    words += fmt::format(
        "<<TABLE BORDER=\"0\" CELLBORDER=\"0\" CELLPADDING=\"0\" CELLSPACING=\"0\" FIXEDSIZE=\"TRUE\" "
        "WIDTH=\"{0}\" HEIGHT=\"{1}\"><TR><TD ALIGN=\"{2}\" FIXEDSIZE=\"TRUE\" WIDTH=\"{0}\" "
        "HEIGHT=\"{1}\"><B>{3}</B></TD></TR></TABLE>>",
        static_cast<int>(width), static_cast<int>(height), align,
        tools::escape_xml_line(with_doubled_backslashes(text)));
  } else {
    const char* end = style.align == Align::left ? "\\l" : style.align == Align::right ? "\\r" : "";
    words += fmt::format("\"{}{}\"", escape_dot(text), end);
  }
  shape(center, width, height, std::move(words),
        DrawnText{text_rect(where, text, style), std::string(text), style.size, false, until});
}

void Canvas::shape(std::string_view name, Point center, double size, const BoxStyle& style, std::string_view label,
                   const TextStyle& text, std::string_view tooltip) {
  if (muted_) return;
  shape(center, size, size,
        fmt::format("shape={}, {}, label=\"{}\", fontsize={}, fontcolor=\"{}\"{}", name, box_attributes(style),
                    escape_dot(label), points(text.size), text.color, tooltip_attribute("tooltip", tooltip)));
}

void Canvas::add(const Canvas& other, Point by) {
  const auto move = [&](Point& point) { point = {point.x + by.x, point.y + by.y}; };
  for (Element element : other.elements_) {
    for (Point& place : element.places) move(place);
    if (element.head) move(*element.head);
    move(element.end);
    if (element.text) {
      Rect& rect = element.text->rect;
      rect = {rect.left + by.x, rect.top + by.y, rect.right + by.x, rect.bottom + by.y};
      if (element.text->until) *element.text->until += by.x;
    }
    elements_.push_back(std::move(element));
  }
}

void Canvas::clear_right_of(double x, const Rect& plot) {
  const auto ends_there = [&](Element& element) {
    if (element.kind == Element::Kind::comment) return false;
    Point& place = element.places.front();
    if (place.y < plot.top || place.y > plot.bottom) return false;
    if (element.kind == Element::Kind::line) {
      if (element.end.x <= x && place.x <= x) return false;
      const bool is_level = element.end.y == place.y && element.places.size() == 4 && !element.head;
      if (!is_level || place.x >= x) return true;
      for (Point& each : element.places) each.x = std::min(each.x, x);
      element.end.x = x;
      return false;
    }
    const double left = element.text ? element.text->rect.left : place.x - element.width / 2;
    const double right = place.x + element.width / 2;
    if (left >= x || (element.text && element.text->until.value_or(x) > x)) return true;
    if (element.text || right <= x || element.words.starts_with("shape=")) return false;  // a mark stays whole
    element.width = x - left;
    place.x = (left + x) / 2;
    return false;
  };
  std::erase_if(elements_, ends_there);
}

std::optional<double> Canvas::cut_from(std::string_view section) {
  const auto begin = std::find_if(elements_.begin(), elements_.end(), [&](const Element& element) {
    return element.kind == Element::Kind::comment && element.words == section;
  });
  if (begin == elements_.end()) return std::nullopt;
  elements_.erase(begin, elements_.end());
  double bottom = 0;
  for (const Element& element : elements_) {
    for (const Point& place : element.places)
      bottom = std::max(bottom, element.text ? element.text->rect.bottom : place.y + element.height / 2);
  }
  return bottom;
}

void Canvas::drop(std::string_view section) {
  bool within = false;
  std::erase_if(elements_, [&](const Element& element) {
    if (element.kind == Element::Kind::comment) within = element.words == section;
    return within;
  });
}

std::vector<DrawnText> Canvas::texts() const {
  std::vector<DrawnText> texts;
  std::vector<Rect> boxes;  // those drawn after the current text
  for (std::size_t i = elements_.size(); i-- > 0;) {
    const Element& element = elements_[i];
    if (element.opaque) boxes.push_back(around(element.places.front(), element.width, element.height));
    if (!element.text) continue;
    DrawnText text = *element.text;
    const Rect& rect = text.rect;
    double hidden = 0;
    for (const Rect& box : boxes) {
      if (!overlap(rect, box)) continue;
      const double width = std::min(rect.right, box.right) - std::max(rect.left, box.left);
      const double height = std::min(rect.bottom, box.bottom) - std::max(rect.top, box.top);
      hidden = std::max(hidden, width * height / (rect.width() * rect.height()));
    }
    if (hidden > 1 - kCoveredMost) continue;
    text.covered = hidden > kCoveredMost;
    texts.push_back(std::move(text));
  }
  std::reverse(texts.begin(), texts.end());
  return texts;
}

void Canvas::drop_half_hidden() {
  const std::vector<DrawnText> drawn = texts();
  std::erase_if(elements_, [&](const Element& element) {
    return element.text && std::any_of(drawn.begin(), drawn.end(), [&](const DrawnText& text) {
             return text.covered && text.text == element.text->text && text.rect.left == element.text->rect.left &&
                    text.rect.top == element.text->rect.top;
           });
  });
}

std::vector<Canvas::Element> Canvas::pieces_beside(const Element& line, const std::vector<Rect>& rects) {
  constexpr double shortest = 12;  // the strokes of a cross stay whole
  constexpr double stub = 0.1;     // the piece of shaft that gives the head its direction
  const Point a = line.places.front();
  const Point b = line.places.back();
  const auto point = [&](double share) { return Point{a.x + (b.x - a.x) * share, a.y + (b.y - a.y) * share}; };
  const auto distance = [](Point p, Point q) {
    return std::sqrt((q.x - p.x) * (q.x - p.x) + (q.y - p.y) * (q.y - p.y));
  };
  if (distance(a, line.end) < shortest || distance(point(1.0 / 3), line.places[1]) > stub) return {line};  // or a curve
  std::vector<std::pair<double, double>> gaps;
  for (const Rect& rect : rects)
    if (const auto gap = part_within(a, b, rect)) gaps.push_back(*gap);
  if (gaps.empty()) return {line};
  std::sort(gaps.begin(), gaps.end());
  std::vector<Element> pieces;
  const auto add = [&](double from, double to) -> Element& {
    Element& piece = pieces.emplace_back(line);
    piece.places = {point(from), point(from + (to - from) / 3), point(from + (to - from) * 2 / 3), point(to)};
    return piece;
  };
  double from = 0;
  for (const auto& [begin, end] : gaps) {
    if (begin > from) {
      Element& piece = add(from, begin);
      piece.end = piece.places.back();
      piece.head.reset();
      const std::size_t head = piece.words.find("arrowhead=");
      piece.words.replace(head, piece.words.find(',', head) - head, "arrowhead=none");
    }
    from = std::max(from, end);
  }
  if (from < 1 || line.head) add(std::min(from, 1 - stub / std::max(distance(a, b), stub)), 1);
  return pieces;
}

void Canvas::part_lines_for_words() {
  constexpr double gap = 1;        // between the words and the line
  constexpr double shortest = 40;  // a line not much longer than the text height would disappear
  constexpr double narrowest = 4;  // of a letter
  struct Words {
    Rect rect;
    std::size_t box;  // the box that contains them, which hides lines drawn before it
  };
  std::vector<Words> boxes;  // that are wide enough for a letter
  for (std::size_t i = 0; i < elements_.size(); ++i)
    if (const Element& box = elements_[i]; box.opaque && box.width >= narrowest)
      boxes.push_back({around(box.places.front(), box.width, box.height), i});
  std::vector<Words> words;
  for (std::size_t i = 0; i < elements_.size(); ++i) {
    if (!elements_[i].text) continue;
    const Rect& rect = elements_[i].text->rect;
    const double middle = rect.center().y;
    Words own{rect, 0};
    for (const auto& [box, at] : boxes)
      if (box.left <= rect.left && rect.right <= box.right && box.top <= middle && middle <= box.bottom) own.box = at;
    if (own.box <= i) words.push_back(own);  // else it is hidden
  }
  std::vector<Element> parted;
  parted.reserve(elements_.size());
  for (std::size_t i = 0; i < elements_.size(); ++i) {
    Element& element = elements_[i];
    const Point a = element.places.empty() ? Point{} : element.places.front();
    const Point b = element.end;
    const bool upright = a.x == b.x;
    const bool is_straight = element.kind == Element::Kind::line && element.places.size() == 4;
    if (is_straight && (element.head || (!upright && a.y != b.y))) {
      std::vector<Rect> rects;
      for (const auto& [rect, box] : words)
        if (box <= i) rects.push_back({rect.left - gap, rect.top, rect.right + gap, rect.bottom});
      for (Element& piece : pieces_beside(element, rects)) parted.push_back(std::move(piece));
      continue;
    }
    // Along the line, and across it.
    const auto along = [&](Point p) { return upright ? p.y : p.x; };
    const auto point = [&](double at) { return upright ? Point{a.x, at} : Point{at, a.y}; };
    double from = std::min(along(a), along(b));
    const double to = std::max(along(a), along(b));
    std::vector<std::pair<double, double>> gaps;
    if (is_straight && to - from >= shortest)
      for (const auto& [rect, box] : words) {
        if (box > i) continue;
        const Rect room{rect.left - gap, rect.top - gap, rect.right + gap, rect.bottom + gap};
        const double across = upright ? a.x : a.y;
        const auto [first, last] = upright ? std::pair(room.left, room.right) : std::pair(room.top, room.bottom);
        const auto [begin, end] = upright ? std::pair(room.top, room.bottom) : std::pair(room.left, room.right);
        if (first < across && across < last && from < end && begin < to) gaps.emplace_back(begin, end);
      }
    if (gaps.empty()) {
      parted.push_back(std::move(element));
      continue;
    }
    std::sort(gaps.begin(), gaps.end());
    gaps.emplace_back(to, to);
    for (const auto& [begin, end] : gaps) {
      if (begin > from) {
        Element part = element;
        part.places = {point(from), point(from + (begin - from) / 3), point(from + (begin - from) * 2 / 3),
                       point(begin)};
        part.end = part.places.back();
        parted.push_back(std::move(part));
      }
      from = std::max(from, end);
    }
  }
  elements_ = std::move(parted);
}

std::string Canvas::dot(std::string_view name, double width, double height, const Color& background,
                        double zoom) const {
  std::string whole = fmt::format(
      "digraph {} {{\n"
      "  graph [bgcolor=\"{}\", splines=line, notranslate=true, pad=0, viewport=\"{},{},{},{},{}\", "
      "fontname=\"Helvetica,Arial,sans-serif\"];\n"
      "  node [shape=box, label=\"\", fixedsize=true, width=0.0100, height=0.0100, margin=0, penwidth=0, "
      "fontname=\"Helvetica,Arial,sans-serif\"];\n"
      "  edge [fontname=\"Helvetica,Arial,sans-serif\"];\n",
      name, background, points(width * zoom), points(height * zoom), zoom == 1 ? "1" : fixed(zoom, 4),
      points(width / 2), points(-height / 2));
  auto out = std::back_inserter(whole);
  int nodes = 0;
  for (const Element& element : elements_) {
    if (element.kind == Element::Kind::comment) {
      fmt::format_to(out, "  // {}\n", tools::visible(element.words));
    } else if (element.kind == Element::Kind::shape) {
      fmt::format_to(out, "  n{} [pos=\"{}!\", width={}, height={}, {}];\n", ++nodes, at(element.places.front()),
                     inches(element.width), inches(element.height), element.words);
    } else {
      std::string pos = element.head ? fmt::format("e,{} ", at(*element.head)) : std::string();
      for (const Point& place : element.places) pos += at(place) + " ";
      pos.pop_back();
      const int from = ++nodes;
      const int to = ++nodes;
      fmt::format_to(out, "  n{} [pos=\"{}!\", shape=point, style=invis];\n", from, at(element.places.front()));
      fmt::format_to(out, "  n{} [pos=\"{}!\", shape=point, style=invis];\n", to, at(element.end));
      fmt::format_to(out, "  n{} -> n{} [pos=\"{}\", {}];\n", from, to, pos, element.words);
    }
  }
  whole += "}\n";
  return folded(whole);
}

}  // namespace orrery::diagrams
