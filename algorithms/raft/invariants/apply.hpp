// Invariants of the state machines: all apply the same entries, and each request takes effect once, or never if it was
// reported as failed (Raft paper §5.4.3, §8).
#pragma once

#include <cstdint>
#include <vector>

#include "algorithms/kv/client.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/invariants/server_event.hpp"

namespace orrery::raft {

struct AppliedSerial {
  kv::SessionId session{};
  kv::Serial serial{};
  LogIndex index{};  ///< where it was first applied
};

class ApplyChecker {
 public:
  void on_applied(const ServerEvent& event);
  void on_finish(const Step& step, Verdicts& verdicts, const kv::Client& client, bool failed);
  void recall(const GhostNotes& notes) const;
  /// Whether the server skipped the entry at `index` in this event because its session had expired.
  static bool expired(const ServerEvent& event, LogIndex index);
  /// The session's latest applied request; all zeros if there is none.
  [[nodiscard]] AppliedSerial highest_of(kv::SessionId session) const;
  [[nodiscard]] kv::Serial highest_serial(kv::SessionId session) const { return highest_of(session).serial; }
  /// By index, from 1: the request that took effect there, if any. Kept only if reads bypass the log.
  [[nodiscard]] const Chunked<Message>& requests() const { return requests_; }

 private:
  struct AppliedEntry {
    std::uint64_t hash = 0;
    std::uint64_t distinct = 0;  ///< requests up to here, without duplicates
    std::uint64_t sessions = 0;  ///< that the state machine has after it
    Cause applied{};
  };
  struct SerialOf {
    kv::SessionId session{};
    kv::Serial serial{};
  };

  void extend_applied(const ServerEvent& event, LogIndex upto);
  void set_highest(const AppliedSerial& of_session);

  Chunked<AppliedEntry> applied_;            // by index, from 1
  Cow<std::vector<AppliedSerial>> highest_;  // by session
  Cow<std::vector<SerialOf>> failed_;        // operations that their clients reported as failed
  Chunked<Message> requests_;
};

}  // namespace orrery::raft
