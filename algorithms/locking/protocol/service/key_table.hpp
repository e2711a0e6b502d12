// A table of keys that are bound to sessions: the part that ZooKeeper, etcd and Consul have in common, as a pure state
// machine. It gives out no locks; it keeps order, tells who waits, and forgets the keys of sessions that are over. For
// who watches it says whom the order entitles, which is the truth that a client's belief is held against.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/kv/shared_map.hpp"
#include "algorithms/kv/state_machine.hpp"
#include "algorithms/locking/protocol/service/key_commands.hpp"
#include "algorithms/locking/protocol/service/rules_in_state.hpp"
#include "algorithms/locking/protocol/service/sessions.hpp"

namespace orrery::locking {

class KeyTableRules;

/// What a table is set to. Part of its state: all servers must agree.
struct KeySettings {
  bool delay = false;  ///< after the session of its owner expires, a key waits for EndDelay
  ORRERY_DESCRIBE(KeySettings, delay);
};

struct OrderedKey {
  ChildKey key;
  bool entitled = false;  ///< by the order of the keys: the lock is its maker's
  ORRERY_DESCRIBE(OrderedKey, key, entitled);
};
/// Somebody who waits for an answer.
struct KeyWatcher {
  kv::SessionId session{};
  kv::Serial serial{};
  Token of{};         ///< the key that is to go; 0: the owner that is to change
  bool flag = false;  ///< it waits for the flag
  ORRERY_DESCRIBE(KeyWatcher, session, serial, of, flag);
};
/// What stands under one name.
struct ParentKey {
  std::string key;
  std::vector<OrderedKey> children;
  std::uint64_t sequence = 0;  ///< given out
  kv::SessionId owner{};       ///< of no client: there is none
  Token owned{};               ///< revision at which the owner came to own it
  Token index{};               ///< revision at which its owner changed last
  bool flag = false;           ///< was raised
  std::uint64_t delay = 0;     ///< the number of the delay that must end first; 0: there is none
  std::vector<KeyWatcher> watchers;
  ORRERY_DESCRIBE(ParentKey, key, children, sequence, owner, owned, index, flag, delay, watchers);
};

/// Complexity of a command: linear in the keys and watchers of its parent, and in the number of sessions; quadratic in
/// those who come to share a lock at once.
struct KeyTable {
  KeySettings settings;
  RulesInState<KeyTableRules> rules;
  kv::SharedRecords<ParentKey> parents;
  SessionList sessions;
  Token revision{};
  std::uint64_t delays = 0;
  std::vector<EndDelay> delayed;  ///< what is to end them, in the order in which they began
  std::uint64_t commands = 0;

  [[nodiscard]] static bool understands(const Message& command);
  /// AwaitGone, AwaitChange and AwaitFlag may have no result: it comes late. See StateMachine::apply.
  Message apply(const Message& command, const kv::Asker& asker, kv::Consequences& consequences);

  ORRERY_DESCRIBE(KeyTable, settings, rules, parents, sessions, revision, delays, delayed, commands);
};

/// Whether the order gives the lock to child number `place`: no other that excludes it stands before it.
[[nodiscard]] bool is_entitled(const std::vector<OrderedKey>& children, std::size_t place);

}  // namespace orrery::locking
