// How shapes are written in DOT: a line is an edge between two invisible nodes, a box is a pinned node, and bold text
// is an HTML-like label in a fixed-size table (a bold font name would be wrong in browsers). Long quoted strings are
// continued on the next line, because Graphviz accepts at most 16,384 characters at a time.
#include "tools/render/diagrams/output/canvas.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/encodings.hpp"
#include "tools/base/console/text.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kPointsPerInch = 72.0;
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
  elements_.push_back({Element::Kind::shape,
                       {center},
                       width,
                       height,
                       std::nullopt,
                       {},
                       std::move(attributes) + classes_,
                       std::move(text)});
}

void Canvas::box(const Rect& rect, const BoxStyle& style, std::string_view tooltip) {
  shape(rect.center(), rect.width(), rect.height(), box_attributes(style) + tooltip_attribute("tooltip", tooltip));
  elements_.back().opaque = is_opaque(style.fill);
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
                           tooltip_attribute("edgetooltip", tooltip)) +
               classes_;
  elements_.push_back(std::move(line));
}

void Canvas::text(Point where, std::string_view text, const TextStyle& style) {
  if (text.empty()) return;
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
        DrawnText{text_rect(where, text, style), std::string(text), style.size});
}

void Canvas::shape(std::string_view name, Point center, double size, const BoxStyle& style, std::string_view label,
                   const TextStyle& text, std::string_view tooltip) {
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
    }
    elements_.push_back(std::move(element));
  }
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
