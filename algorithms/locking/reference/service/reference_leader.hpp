// The reference model of a leader's timers: when it may, and when it must, log the expiry of a session or a lock-delay.
// It checks its table 16 times per ttl, and times each silence from the first check that shows it. A leader whose table
// lags behind the log may not have seen a silence yet, so each start time is known only within two bounds.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>

#include "algorithms/locking/reference/service/reference.hpp"

namespace orrery::locking::reference {

/// A leader's state during one term.
struct Leader {
  /// Bounds on when the leader first saw something, by its own clock.
  struct Since {
    Monotonic earliest{};
    std::optional<Monotonic> latest;  ///< empty: it may not have seen it yet
  };
  struct Silence {
    std::uint64_t renewals = 0;
    Since since;
  };
  std::map<kv::SessionId, Silence> silences;
  std::map<std::uint64_t, Since> delays;  ///< by number
  Monotonic noted{};                      ///< when a checkpoint was last due; of any term
};

/// One periodic check of the table by a leader.
struct Look {
  Monotonic now{};
  raft::LogIndex applied{};       ///< its table has the log up to here
  bool behind = false;            ///< the log has later entries
  std::span<const Message> said;  ///< the commands that it has put into the log
  const WorldView& world;         ///< for node names
};

struct Breach {
  Rule rule{};
  kv::SessionId session{no_node};  ///< the session concerned, if any
  std::string how;
};

/// The first rule that this check violates.
[[nodiscard]] std::optional<Breach> look(const LockOptions& options, const Service& service, Leader& leader,
                                         const Look& at);

}  // namespace orrery::locking::reference
