// Writes an ELF core file of a stopped process, as described in core(5). The kernel could do so only by killing the
// process, and would put the file where the host's core_pattern says.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "tools/intercept/debug/session.hpp"

namespace orrery::programs {

/// Writes the file when the run is over. on_end() throws BadInput.
class CoreSession final : public DebugSession {
 public:
  /// `user` must outlive it. For `node` and `process` see session.hpp.
  CoreSession(const UserStreams& user, std::optional<NodeId> node, std::string process, std::string path)
      : user_(user), node_(node), process_(std::move(process)), path_(std::move(path)) {}

  void on_end(const sim::World& world) override;

 private:
  const UserStreams& user_;
  std::optional<NodeId> node_;
  std::string process_;
  std::string path_;
};

}  // namespace orrery::programs
