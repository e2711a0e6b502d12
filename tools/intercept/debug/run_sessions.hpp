// The two aids to debugging that accompany an ordinary, checked run.
#pragma once

#include <filesystem>
#include <string_view>
#include <utility>

#include "tools/intercept/debug/session.hpp"

namespace orrery::programs {

/// Connects a node to the user, for debuggers that live inside the program, such as Python's breakpoint(). Until the
/// program first reads its standard input, the run is the same as without.
class TerminalSession final : public DebugSession {
 public:
  /// The descriptors must stay open during the run.
  TerminalSession(NodeId node, UserTerminal terminal) : node_(node), terminal_(terminal) {}

  /// Throws BadInput.
  void on_status(const sim::World& world, NodeId node, sim::Status status, std::string_view why) override;
  void on_end(const sim::World&) override {}

 private:
  NodeId node_;
  UserTerminal terminal_;
};

/// When the run is over, copies what each node has written to DIRECTORY/NODE/PATH, where PATH is as the node sees it.
class KeepFilesSession final : public DebugSession {
 public:
  explicit KeepFilesSession(std::filesystem::path directory) : directory_(std::move(directory)) {}

  /// Throws std::filesystem::filesystem_error.
  void on_end(const sim::World& world) override;

 private:
  std::filesystem::path directory_;
};

}  // namespace orrery::programs
