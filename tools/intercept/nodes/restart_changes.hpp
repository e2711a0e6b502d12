// Applies the fault parameters new_command, new_image and new_address to the configuration when a node starts again.
#pragma once

#include <map>
#include <string>

#include "tools/intercept/jobs/coordinator.hpp"
#include "tools/intercept/nodes/config.hpp"
#include "tools/intercept/nodes/machine.hpp"

namespace orrery::programs {

class RestartChanges {
 public:
  /// Both must outlive it.
  RestartChanges(Config& config, Coordinator& coordinator) : config_(config), coordinator_(coordinator) {}

  /// Call before every start of the node's command. Throws tools::BadInput.
  void apply(NodeId node, Machine& machine);

 private:
  Config& config_;
  Coordinator& coordinator_;
  std::map<NodeId, std::string> original_commands_;
};

/// Checks the scenario's faults against the nodes that they are known to affect, and loads their images. Returns the
/// digest of each image. Throws tools::BadInput.
[[nodiscard]] Texts check_machine_faults(const Config& config);

}  // namespace orrery::programs
