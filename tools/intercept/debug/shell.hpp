// Runs a shell or a command inside a node once the run is over. Simulated time passes while the command works or waits
// for other programs, and stands still while it waits for the user.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "tools/intercept/debug/session.hpp"

namespace orrery::programs {

struct ShellRequest {
  std::optional<NodeId> node;  ///< see node_to_debug()
  std::string line;            ///< for `sh -c`; empty: a shell
  bool heals = false;          ///< partitions and pauses
  bool is_quiet = false;       ///< prints no notes
};

/// Its status is the command's. on_end() throws BadInput and NotAllowed.
class ShellSession final : public DebugSession {
 public:
  /// `user` must outlive it.
  ShellSession(const UserStreams& user, ShellRequest request) : user_(user), request_(std::move(request)) {}

  void on_end(const sim::World& world) override;

 private:
  void describe(const sim::World& world, NodeId node) const;

  const UserStreams& user_;
  ShellRequest request_;
};

}  // namespace orrery::programs
