// A directed graph with labels, such as a state machine or a wait-for graph.
#pragma once

#include <vector>

#include "tools/render/diagrams/scene/mark.hpp"

namespace orrery::diagrams {

struct GraphPanel {
  struct Node {
    Mark name;
    std::vector<Mark> details{};  ///< lines below the name
    bool is_rounded = true;
  };
  struct Edge {
    Mark mark;
    Index from = none, to = none;  ///< indices into `nodes`
    bool is_dashed = false;
  };

  std::vector<Node> nodes{};  ///< the first is at the left or at the top
  std::vector<Edge> edges{};
};

inline void visit_marks(GraphPanel& panel, const MarkVisitor& visit) {
  for (GraphPanel::Node& node : panel.nodes) {
    visit(node.name);
    for (Mark& detail : node.details) visit(detail);
  }
  for (GraphPanel::Edge& edge : panel.edges) visit(edge.mark);
}

}  // namespace orrery::diagrams
