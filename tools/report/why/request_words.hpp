// What `orrery why` says about unmodified binaries: requests instead of segments and timers, and what the nodes
// printed.
#pragma once

#include <string>
#include <vector>

#include "sim/search/futures.hpp"
#include "tools/render/diagrams/draw.hpp"

namespace orrery::tools {

/// For each of the decision's points in time, the request or reply that its event concerns, such as `redis receives
/// GET n from api`. Empty for a fault, and where the node has exchanged no message yet.
[[nodiscard]] std::vector<std::string> requests_at_moments(const diagrams::Recording& recording,
                                                           const sim::Decision& decision);

/// The decision with those texts in place of its own.
[[nodiscard]] sim::Decision with_requests(sim::Decision decision, const diagrams::Recording& recording);

struct ChosenRequests {
  struct Line {
    trace::TraceTime sent = 0;
    std::string text;  ///< such as `redis -> api: 10 (lost)`
  };
  std::string reason;  ///< why these were chosen
  std::vector<Line> lines;
};

/// The messages that the diagram of the violation shows. Reruns say nothing about the cause of a failure that is
/// certain from the start, as a minimized one is, but these usually do.
[[nodiscard]] ChosenRequests requests_behind_violation(const diagrams::Recording& recording);

struct NodeOutput {
  std::string node;
  std::vector<std::string> lines;  ///< printable UTF-8
};

/// The last lines of each node that has printed any.
[[nodiscard]] std::vector<NodeOutput> last_output(const diagrams::Recording& recording);

}  // namespace orrery::tools
