// A cluster at one instant: its nodes with their state, the messages between them, and the partitions.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/scene/mark.hpp"
#include "tools/render/events/run_model.hpp"

namespace orrery::diagrams {

/// A node's place depends only on the order of the nodes and on their `block` and `longest_captions`, so it stays the
/// same in all frames that agree on those.
struct ClusterPanel {
  struct Node {
    Mark name;  ///< its style is the node's role or status
    bool is_client = false;
    std::size_t block = 0;         ///< the nodes of a block stand together, and walls stand between blocks
    std::vector<Mark> captions{};  ///< in order of importance; one in Tone::fault also tints the node's surroundings
    std::vector<std::string> longest_captions{};  ///< space is kept for these
    double timer = 0;                             ///< the time until its timeout, from 0 to 1
  };
  struct Wall {
    Mark mark;
    std::size_t block = 0;  ///< it stands before this one
  };
  struct Message {
    Mark mark;
    Index from = none, to = none;  ///< indices into `nodes`
    Fate fate = Fate::delivered;   ///< so far
  };

  std::vector<Node> nodes{};  ///< ordered by block; blocks are numbered from 0 without gaps
  std::vector<Wall> walls{};
  std::vector<Message> messages{};  ///< at most one from each node to each other node
};

inline void visit_marks(ClusterPanel& panel, const MarkVisitor& visit) {
  for (ClusterPanel::Node& node : panel.nodes) {
    visit(node.name);
    for (Mark& caption : node.captions) visit(caption);
  }
  for (ClusterPanel::Wall& wall : panel.walls) visit(wall.mark);
  for (ClusterPanel::Message& message : panel.messages) visit(message.mark);
}

}  // namespace orrery::diagrams
