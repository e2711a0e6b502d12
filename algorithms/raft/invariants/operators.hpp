// Bounded liveness of operators' commands: a leader finishes or abandons each membership change and transfer.
#pragma once

#include <cstdint>

#include "algorithms/raft/invariants/server_event.hpp"

namespace orrery::raft {

class OperatorChecker {
 public:
  void on_boot(const ServerEvent& event) { leaders_.on_boot(event); }
  /// The server is elected, logs a configuration, or begins a transfer, which suspends membership changes.
  void restart(const ServerEvent& event) { leaders_[event.step.node] = {.is_open = true}; }
  [[nodiscard]] bool is_open(NodeId leader) const { return leaders_[leader].is_open; }
  [[gnu::noinline]] void on_reply(const ServerEvent& event);
  void on_heartbeat(const ServerEvent& event);

 private:
  struct Leader {
    bool is_open = false;  ///< a command may be unfinished
    std::int64_t rounds = 0;
    Duration round_began{};
    LogIndex target{};         ///< the end of its log at that time
    ServerSet acknowledged{};  ///< `target`, in this round
    ServerSet replied{};       ///< in any round
  };

  [[nodiscard]] static bool is_round_complete(const ServerEvent& event, const Leader& leader, ServerSet joining);

  PerReplica<Leader> leaders_;
};

}  // namespace orrery::raft
