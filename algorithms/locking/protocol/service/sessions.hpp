// Sessions of a replicated service: who is taken for alive. What a client has is bound to its session and goes with it.
// Nothing here reads a clock: that nobody has heard of a session for its whole time is a command, which a leader gives.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/kv/sessions.hpp"
#include "algorithms/locking/protocol/service/lock_commands.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::locking {

/// A session that is open.
struct LockSession {
  kv::SessionId id{};
  Duration ttl{};
  Duration left{};  ///< of the ttl, as far as the log knows: see Checkpoint
  std::uint64_t renewals = 0;
  std::vector<std::string> locks;  ///< that it holds or waits for, or where it has keys; one may stand here twice
  ORRERY_DESCRIBE(LockSession, id, ttl, left, renewals, locks);
};

/// Whether the command is about a session alone, so that nothing else changes.
[[nodiscard]] bool is_of_sessions(const Message& command);

/// The decisions about sessions that both tables share. They are virtual only so that a test can replace one with a
/// bug.
class SessionRules {
 public:
  virtual ~SessionRules() = default;

  /// A renewal that reached the log first has been acknowledged, so its client relies on the session for another ttl.
  [[nodiscard]] virtual bool is_expiry_valid(const LockSession& session, const Expire& expiry) const {
    return session.renewals == expiry.renewals;
  }
  /// Chubby (2006), §2.4: requests of a holder whose session expired may still be in flight, so its lock stays
  /// unavailable until the lock-delay that has just begun is over. Returns that delay's number; 0 would mean none.
  [[nodiscard]] virtual std::uint64_t delay_to_await(std::uint64_t begun) const { return begun; }
};

/// Complexity: linear in the sessions for what adds or removes one, else logarithmic.
struct SessionList {
  Cow<std::vector<LockSession>> all;  ///< by id

  /// The session, or null if it is not open. Valid until the list changes.
  [[nodiscard]] const LockSession* find(kv::SessionId id) const;
  [[nodiscard]] LockSession* write(kv::SessionId id);
  /// Carries out one that is_of_sessions(): Open for the asker's own session, KeepAlive, Checkpoint.
  Message apply(const Message& command, kv::SessionId asker);
  /// Ends a session that was not kept alive meanwhile, and returns it as it was.
  std::optional<LockSession> expire(const Expire& command, const SessionRules& rules);

  ORRERY_DESCRIBE(SessionList, all);
};

}  // namespace orrery::locking
