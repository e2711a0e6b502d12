// The drawing layer: shapes at given places become DOT text for `neato -n2`, which draws them exactly there.
// Graphviz lays out nothing: every node is pinned, every line brings its own spline, the viewport is fixed, and
// what is drawn later lies above what was drawn before (Graphviz paints in the order of declaration). Equal calls give
// equal bytes: numbers have a fixed count of decimals and no locale is asked.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/render/diagrams/output/geometry.hpp"
#include "tools/render/diagrams/output/theme.hpp"

namespace orrery::diagrams {

struct BoxStyle {
  Color fill;               // empty: not filled
  Color stroke;             // empty: no outline
  double stroke_width = 1;  // in points
  bool rounded = false;
  bool dashed = false;
};

struct LineStyle {
  Color color;
  double width = 1;            // in points
  std::string dash = "solid";  // solid, dashed or dotted
  std::string head = "none";   // a Graphviz arrow shape at the last point
  double head_size = 0.65;     // tenths of an inch, as Graphviz' arrowsize: the head is head_size * 10 points long
};

enum class Align { left, center, right };

struct TextStyle {
  double size = 9.5;  // in points
  Color color;
  bool bold = false;
  Align align = Align::center;
};

// The rectangle that a text occupies there, as Canvas::text aligns it.
[[nodiscard]] Rect text_rect(Point at, std::string_view text, const TextStyle& style);

// A text as it is placed on the page.
struct DrawnText {
  Rect rect;
  std::string text;
  double size = 0;       // in points
  bool covered = false;  // a box that was drawn later hides a part of it
};

class Canvas {
 public:
  // The SVG classes of all that is drawn from now on.
  void set_classes(std::string_view classes) {
    classes_ = classes.empty() ? "" : ", class=\"" + std::string(classes) + '"';
  }
  // A comment in the DOT text that names what follows.
  void section(std::string_view name);

  void box(const Rect& rect, const BoxStyle& style, std::string_view tooltip = {});

  // A straight line through the points. REQUIRES: at least two points.
  void line(const std::vector<Point>& points, const LineStyle& style, std::string_view tooltip = {});

  // A Bezier curve. REQUIRES: 3k+1 points, k >= 1.
  void curve(const std::vector<Point>& points, const LineStyle& style, std::string_view tooltip = {});

  // One line of text whose left end, middle or right end (as aligned) is at `at`, vertically centred there. An empty
  // text draws nothing.
  void text(Point at, std::string_view text, const TextStyle& style);

  // A filled shape of Graphviz ("octagon", "diamond" ...) with a short text in it.
  void shape(std::string_view name, Point center, double size, const BoxStyle& style, std::string_view label,
             const TextStyle& text, std::string_view tooltip = {});

  // Adds all of another drawing, offset by `by`.
  void add(const Canvas& other, Point by);

  // All texts that can be seen, in the order in which they were drawn. O(texts * elements).
  [[nodiscard]] std::vector<DrawnText> texts() const;

  // The whole graph, `zoom` times as large as it was drawn. REQUIRES: name is an identifier.
  [[nodiscard]] std::string dot(std::string_view name, double width, double height, const Color& background,
                                double zoom = 1) const;

 private:
  // The data from which a DOT node or edge is written, once the layout is final.
  struct Element {
    enum class Kind { comment, shape, line };
    Kind kind = Kind::comment;
    std::vector<Point> places;        // the middle of a shape; the Bezier points of a line
    double width = 0, height = 0;     // of a shape
    std::optional<Point> head;        // where the head of a line ends
    Point end;                        // of a line, head included
    std::string words;                // the comment, or the attributes other than positions
    std::optional<DrawnText> text{};  // set if the shape represents a text
    bool opaque = false;              // a box that hides what is below it
  };

  void spline(const std::vector<Point>& points, const LineStyle& style, std::string_view tooltip);
  void shape(Point center, double width, double height, std::string attributes, std::optional<DrawnText> text = {});

  std::vector<Element> elements_;
  std::string classes_;  // as an attribute
};

}  // namespace orrery::diagrams
