// Invariants of responses to clients: none is stale, and a retry gets the original response (thesis §6.3, §6.4).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "algorithms/kv/client.hpp"
#include "algorithms/kv/state_machine.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/invariants/apply.hpp"
#include "algorithms/raft/invariants/reads.hpp"
#include "algorithms/raft/invariants/server_event.hpp"

namespace orrery::raft {

class ResponseChecker {
 public:
  void on_session_opened(NodeId client, kv::SessionId session);
  void on_invoke(std::uint64_t event, const kv::Client& client, const Config& config, const ApplyChecker& applied);
  void on_success(const kv::Client& client, const ApplyChecker& applied);
  void on_response(const ServerEvent& event, const kv::Reply& reply, const ApplyChecker& applied,
                   const ReadChecker& reads);
  void recall(const GhostNotes& notes) const;
  /// The highest index whose result a client has received.
  [[nodiscard]] LogIndex answered() const { return answered_; }

 private:
  struct Invocation {
    kv::SessionId session{};
    kv::Serial serial{};
    std::uint64_t event = 0;
    LogIndex answered{};                       ///< answered() when it was invoked
    kv::SessionId answer_to{};                 ///< the session of `answer`
    Message answer{};                          ///< the first response
    Message read{};                            ///< for a read that bypasses the log: its command
    std::optional<kv::AnyStateMachine> known;  ///< for such a read: the state at `answered`
  };

  /// Null if the client has invoked another operation since.
  [[nodiscard]] const Invocation* find(const kv::Reply& reply) const {
    for (const Invocation& each : *invocations_)
      if (each.session == reply.session && each.serial == reply.serial) return &each;
    return nullptr;
  }

  /// The state at answered(). Takes time linear in the entries answered since the last call.
  const kv::AnyStateMachine& answered_state(const kv::AnyStateMachine& empty, const ApplyChecker& applied);
  /// Whether the read has this result in the state `invoked.known` or in a later one.
  static bool is_fresh(const ServerEvent& event, const Invocation& invoked, const Message& result,
                       const ApplyChecker& applied);

  Cow<std::vector<Invocation>> invocations_;  // the latest of each client
  LogIndex answered_{};
  std::optional<kv::AnyStateMachine> replayed_;  // the state at replayed_upto_
  LogIndex replayed_upto_{};
};

}  // namespace orrery::raft
