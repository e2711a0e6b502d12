// The reference model of the lock service: open sessions, lock holders and replies, as a pure function of the requests
// in log order. It shares no code with the real tables. The commands that a leader proposes based on its clock are
// modeled in reference_leader.hpp, and clients in reference_client.hpp.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "algorithms/kv/state_machine.hpp"
#include "algorithms/kv/wire.hpp"
#include "algorithms/locking/protocol/service/key_commands.hpp"
#include "algorithms/locking/protocol/service/lock_options.hpp"
#include "algorithms/locking/reference/rules.hpp"
#include "algorithms/raft/types.hpp"

namespace orrery::locking::reference {

struct Service {
  struct Session {
    Duration ttl{};
    Duration left{};  ///< remaining ttl, according to the log
    std::uint64_t renewals = 0;
    raft::LogIndex changed{};  ///< the last entry that changed it
  };
  /// A lock-delay: after its holder's session expires, a lock is not granted until a leader ends the delay.
  struct Delay {
    std::string lock;
    std::uint64_t number = 0;
    std::uint32_t permits = 1;  ///< of the lock
    raft::LogIndex began{};
    bool in_force = true;  ///< not superseded by a later delay of the same lock
  };
  /// In a table of locks: a session that has a lock, or waits for it.
  struct Ticket {
    kv::Asker asker;
    Take take;
    Token token{};  ///< 0 while it is waiting
    std::uint64_t count = 1;
  };
  /// In a table of keys: a waiting request, and the state stored under one name.
  struct Watch {
    enum class For : std::uint8_t { key, owner, flag };
    kv::Asker asker;
    For what{};
    Token key{};
  };
  struct Node {
    std::vector<ChildKey> keys;
    std::uint64_t sequence = 0;
    kv::SessionId owner{no_node};
    Token index{};  ///< the revision at which its owner last changed
    bool flag = false;
    std::vector<Watch> watches;
  };

  std::map<kv::SessionId, Session> sessions;  ///< the open sessions
  std::vector<Ticket> tickets;                ///< of all locks, in the order of the log
  std::map<std::string, Node> nodes;
  /// The names that an expiry may concern: those that were in use at the last one, or have been used since.
  std::set<std::string> recent;
  std::vector<Delay> delays;
  std::uint64_t delays_begun = 0;
  std::uint64_t tokens = 0;  ///< tokens issued; in a table of keys, revisions
};

/// The required reply to a request, and the rule that requires it.
struct Answer {
  kv::Asker to;
  Message result;  ///< empty: the request is still waiting
  Rule rule{};
};

/// Applies the entry at `index`. Returns its reply, and adds to `woken` the replies to requests that were waiting.
/// REQUIRES: it is the first copy of the request in the log.
[[nodiscard]] Answer apply(const LockOptions& options, Service& service, raft::LogIndex index,
                           const kv::Request& request, std::vector<Answer>& woken);

}  // namespace orrery::locking::reference
