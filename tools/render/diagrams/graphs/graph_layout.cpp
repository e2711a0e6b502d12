// Graphviz's `dot` places the nodes and routes the edges. It gets only sizes, never a text, so the layout depends
// neither on the installed fonts nor on what users have named things.
#include <algorithm>
#include <deque>
#include <locale>
#include <sstream>

#include <fmt/format.h>

#include "tools/render/diagrams/layout/panel_area.hpp"
#include "tools/render/diagrams/output/render.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

constexpr double graph_name_size = 12, graph_text_size = 10;
constexpr double graph_line_spacing = 1.25;
constexpr double graph_padding = 7;
constexpr double points_per_inch = 72;

/// The wrapped text of a node or of an edge's label.
struct GraphText {
  struct Line {
    std::string text;
    double size = 0;
    const Mark* mark = nullptr;
    bool is_bold = false;
  };
  std::vector<Line> lines{};
  double width = 0, height = 0;

  void add(const Mark& mark, double size, bool is_bold) {
    constexpr double width_max = 200;
    if (mark.is_hidden) return;
    for (std::string& line : wrap_text(mark.text, width_max, size)) {
      width = std::max(width, text_width(line, size, is_bold));
      height += size * graph_line_spacing;
      lines.push_back({std::move(line), size, &mark, is_bold});
    }
  }
};

struct PlacedNode {
  const GraphPanel::Node* node = nullptr;
  GraphText text{};
  Point center{};

  [[nodiscard]] Rect box() const {
    return around(center, std::max(text.width, 20.0) + 3 * graph_padding, text.height + 2 * graph_padding);
  }
};

struct PlacedEdge {
  const GraphPanel::Edge* edge = nullptr;
  std::size_t tail = 0, head = 0;  ///< as dot gets them
  bool is_reversed = false;
  GraphText text{};
  Point label{};
  std::vector<Point> spline{};
};

struct PlacedGraph {
  std::vector<PlacedNode> nodes{};
  std::vector<PlacedEdge> edges{};
  double width = 0, height = 0;
};

/// Points each edge away from the first node. Otherwise dot would draw a cycle as a chain with one long edge back;
/// this way it becomes a ring.
void orient_edges(PlacedGraph& graph) {
  std::vector<std::size_t> depth(graph.nodes.size(), none);
  for (std::size_t root = 0; root < depth.size(); ++root) {
    if (depth[root] != none) continue;
    depth[root] = 0;
    for (std::deque<std::size_t> queue{root}; !queue.empty(); queue.pop_front())
      for (const PlacedEdge& edge : graph.edges) {
        const std::size_t other = edge.tail == queue.front() ? edge.head : edge.tail;
        if ((edge.tail != queue.front() && edge.head != queue.front()) || depth[other] != none) continue;
        depth[other] = depth[queue.front()] + 1;
        queue.push_back(other);
      }
  }
  for (PlacedEdge& edge : graph.edges) {
    edge.is_reversed = std::pair(depth[edge.head], edge.head) < std::pair(depth[edge.tail], edge.tail);
    if (edge.is_reversed) std::swap(edge.tail, edge.head);
  }
}

/// The visible nodes and edges with their sizes, but without positions yet.
PlacedGraph measured_graph(const GraphPanel& panel) {
  PlacedGraph graph;
  std::vector<std::size_t> places;
  for (const GraphPanel::Node& node : panel.nodes) {
    places.push_back(node.name.is_hidden ? none : graph.nodes.size());
    if (node.name.is_hidden) continue;
    GraphText& text = graph.nodes.emplace_back(PlacedNode{&node}).text;
    text.add(node.name, graph_name_size, true);
    for (const Mark& detail : node.details) text.add(detail, graph_text_size, detail.style.tone == Tone::strong);
  }
  for (const GraphPanel::Edge& edge : panel.edges)
    if (!edge.mark.is_hidden && places[edge.from] != none && places[edge.to] != none)
      graph.edges.emplace_back(PlacedEdge{&edge, places[edge.from], places[edge.to]})
          .text.add(edge.mark, graph_text_size, false);
  orient_edges(graph);
  return graph;
}

/// A label is an empty table of the text's size. An edge's color is its index, since dot may reorder the edges.
std::string layout_request(const PlacedGraph& graph, std::string_view direction) {
  std::string dot = fmt::format(
      "digraph {{ rankdir={}; nodesep=0.3; ranksep=0.4; node [shape=box, fixedsize=true, label=\"\"]; "
      "edge [dir=none];\n",
      direction);
  for (std::size_t i = 0; i < graph.nodes.size(); ++i) {
    const Rect box = graph.nodes[i].box();
    dot += fmt::format("{} [width={:.3f}, height={:.3f}];\n", i, (box.width() + 4) / points_per_inch,
                       (box.height() + 4) / points_per_inch);
  }
  for (std::size_t i = 0; i < graph.edges.size(); ++i) {
    const PlacedEdge& edge = graph.edges[i];
    dot += fmt::format(
        "{} -> {} [color=\"#{:06}\", label=<<TABLE><TR><TD WIDTH=\"{:.0f}\" HEIGHT=\"{:.0f}\"></TD></TR></TABLE>>];\n",
        edge.tail, edge.head, i, edge.text.width + 4, edge.text.height + 1);
  }
  return dot + "}\n";
}

/// Reads the positions of one graph in Graphviz's `plain` format, whose y axis points up. From left to right, dot puts
/// the first nodes at the bottom, so such a layout is mirrored.
PlacedGraph read_layout(std::istream& plain, PlacedGraph graph, bool is_mirrored) {
  const auto read_point = [&](std::istream& in) {
    Point inches;
    in >> inches.x >> inches.y;
    return Point{inches.x * points_per_inch,
                 is_mirrored ? inches.y * points_per_inch : graph.height - inches.y * points_per_inch};
  };
  for (std::string line; std::getline(plain, line) && line != "stop";) {
    std::istringstream in(line);
    in.imbue(std::locale::classic());
    std::string kind;
    std::size_t index = 0;
    in >> kind >> index;
    if (kind == "graph") {
      in >> graph.width >> graph.height;
      graph.width *= points_per_inch;
      graph.height *= points_per_inch;
    } else if (kind == "node") {
      graph.nodes.at(index).center = read_point(in);
    } else if (kind == "edge") {
      std::size_t count = 0;
      in >> index >> count;
      std::vector<Point> spline(count);
      for (Point& point : spline) point = read_point(in);
      in.seekg(static_cast<std::streamoff>(line.find(' ', line.rfind('>'))));
      const Point label = read_point(in);
      in.ignore(static_cast<std::streamsize>(line.size()), '#') >> index;
      PlacedEdge& edge = graph.edges.at(index);
      if (edge.is_reversed) std::ranges::reverse(spline);
      edge.spline = std::move(spline);
      edge.label = label;
    }
    if (in.fail()) throw RenderError("cannot read the layout that `dot` printed: " + line);
  }
  return graph;
}

/// From left to right, unless that is too large and from top to bottom is less so.
PlacedGraph placed_graph(const GraphPanel& panel, const PanelArea& area) {
  const PlacedGraph graph = measured_graph(panel);
  std::istringstream plain(plain_layout(layout_request(graph, "LR") + layout_request(graph, "TB")));
  const PlacedGraph across = read_layout(plain, graph, true);
  const PlacedGraph down = read_layout(plain, graph, false);
  const auto excess = [&](const PlacedGraph& each) {
    return std::max({1.0, each.width / area.width, area.is_slide() ? each.height / (area.height - area.reserved) : 0});
  };
  return excess(across) <= excess(down) ? across : down;
}

void paint_graph_text(Canvas& canvas, const GraphText& text, Point center, const Color& color) {
  double top = center.y - text.height / 2;
  for (const GraphText::Line& line : text.lines) {
    canvas.set_classes(classes_of("label", *line.mark));
    canvas.text({center.x, top + line.size * graph_line_spacing / 2}, line.text, {line.size, color, line.is_bold});
    top += line.size * graph_line_spacing;
  }
}

Canvas painted_graph(const PlacedGraph& graph, const Theme& theme) {
  Canvas canvas;
  for (const PlacedEdge& placed : graph.edges) {
    const Mark& mark = placed.edge->mark;
    const Paint paint = paint_of(mark.style, theme);
    canvas.set_classes(classes_of("edge", mark));
    canvas.curve(placed.spline, {paint.line, mark.style.tone == Tone::harm ? 2.2 : 1.4,
                                 placed.edge->is_dashed ? "dashed" : "solid", "normal", 0.7});
    paint_graph_text(canvas, placed.text, placed.label, paint.text);
  }
  for (const PlacedNode& placed : graph.nodes) {
    Paint paint = paint_of(placed.node->name.style, theme);
    paint.box.rounded = placed.node->is_rounded;
    canvas.set_classes(classes_of("vertex", placed.node->name));
    canvas.box(placed.box(), paint.box);
    paint_graph_text(canvas, placed.text, placed.center, paint.text_inside);
  }
  return canvas;
}

std::string graph_description(const GraphPanel& panel, const PlacedGraph& graph) {
  std::vector<std::string> sentences;
  for (const PlacedNode& placed : graph.nodes)
    for (const Mark& detail : placed.node->details)
      if (!detail.is_hidden) sentences.push_back(fmt::format("{}: {}.", placed.node->name.text, detail.text));
  for (const PlacedEdge& placed : graph.edges)
    sentences.push_back(fmt::format("{} to {}: {}.", panel.nodes[placed.edge->from].name.text,
                                    panel.nodes[placed.edge->to].name.text, placed.edge->mark.text));
  return joined(sentences, " ");
}

}  // namespace

std::vector<DrawnPanel> draw_panel(const GraphPanel& panel, const PanelArea& area) {
  const PlacedGraph graph = placed_graph(panel, area);
  DrawnPanel drawn{.width = std::max(area.width, graph.width),
                   .height = std::max(area.is_slide() ? area.height - area.reserved : graph.height + 2 * graph_padding,
                                      graph.height),
                   .alt = graph_description(panel, graph)};
  drawn.canvas.add(painted_graph(graph, area.theme),
                   {(drawn.width - graph.width) / 2, (drawn.height - graph.height) / 2});
  return {drawn};
}

}  // namespace orrery::diagrams
