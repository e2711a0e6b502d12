// The requests that each node was sent over time, as bar charts with a common scale and the node's capacity.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tools/render/diagrams/legend.hpp"
#include "tools/render/diagrams/strip.hpp"

namespace orrery::diagrams {

class RequestLoad {
 public:
  /// Counts the messages of this type. REQUIRES: the story and the theme outlive this object.
  RequestLoad(const Story& story, const Theme& theme, const std::string& type, TimeSpan window);

  [[nodiscard]] bool has_requests(std::size_t node) const { return bins_.contains(node); }
  /// Widens the scale for a node that will be painted. REQUIRES: has_requests(node).
  void include(std::size_t node);
  void paint(Canvas& canvas, const Strip& strip, std::size_t row, std::size_t node) const;
  /// Adds the entries for the included nodes.
  void explain(std::vector<LegendEntry>& entries) const;

 private:
  struct Bin {
    double arrived = 0;
    double lost = 0;
  };

  /// The requests that a node can serve in one bin; 0 if unknown.
  [[nodiscard]] double capacity(std::size_t node) const;

  const Story& story_;
  const Theme& theme_;
  TraceTime bin_length_;
  std::map<std::size_t, std::vector<Bin>> bins_;  // by node
  double top_ = 0;                                // of the scale, in requests
  bool has_capacity_ = false;
  bool has_overload_ = false;
  bool has_losses_ = false;
};

}  // namespace orrery::diagrams
