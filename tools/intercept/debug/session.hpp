// What all ways of looking into a node share. A session observes a run, and acts when the run has reached a point in
// time or is over.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/run/end_observer.hpp"
#include "tools/intercept/nodes/machine.hpp"

namespace orrery::programs {

/// The standard streams of the person who is debugging. They are duplicates, because the process that makes a run has
/// its own redirected.
struct UserStreams {
  UserStreams();

  /// Prints a line on `error`.
  void note(std::string_view text) const;

  Descriptor input;
  Descriptor output;
  Descriptor error;
};

class DebugSession : public sim::EndObserver {
 public:
  /// The exit status for `orrery`.
  [[nodiscard]] int status() const { return status_; }

 protected:
  int status_ = 0;
};

/// Null if the node does not run a program.
[[nodiscard]] Machine* machine_in(const sim::World& world, NodeId node);

/// `wanted`, or else the node that violated a property, or else the only one that runs a program. Throws BadInput.
[[nodiscard]] NodeId node_to_debug(const sim::World& world, std::optional<NodeId> wanted);

/// "redis at 5.04s, event 812", and the violated property if there is one.
[[nodiscard]] std::string point_in_run(const sim::World& world, NodeId node);

/// The node's processes with this PID or name. If `wanted` is empty, all of them, but shells only if there is nothing
/// else. Throws BadInput if there is none.
[[nodiscard]] std::vector<TracedProcess*> processes_to_debug(const sim::World& world, NodeId node,
                                                             const std::string& wanted);
/// The same. Throws BadInput unless there is exactly one.
[[nodiscard]] TracedProcess& process_to_debug(const sim::World& world, NodeId node, const std::string& wanted);

/// "process 3 (redis-server *:6379)".
[[nodiscard]] std::string label_of_process(const TracedProcess& process);

}  // namespace orrery::programs
