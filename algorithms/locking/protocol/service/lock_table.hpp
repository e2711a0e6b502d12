// The lock table: a pure state machine for locks that are exclusive, shared or counted, held again by their holder or
// not, given out in the order of a queue, with tokens that only grow. Sessions hold locks; when one is over, what it
// held is free, after a delay if so wished. Nothing here reads a clock: that a session or a delay is over is a command.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/kv/shared_map.hpp"
#include "algorithms/kv/state_machine.hpp"
#include "algorithms/locking/protocol/service/rules_in_state.hpp"
#include "algorithms/locking/protocol/service/sessions.hpp"

namespace orrery::locking {

class LockTableRules;

/// What a table is set to. Part of its state: all servers must agree.
struct LockSettings {
  bool reentrant = false;
  bool deadlock_detection = false;
  bool delay = false;  ///< after a session expires, its locks wait for EndDelay
  ORRERY_DESCRIBE(LockSettings, reentrant, deadlock_detection, delay);
};

struct LockHolder {
  kv::SessionId session{};
  Mode mode{};
  Token token{};
  std::uint64_t count = 1;  ///< takes that were not dropped yet
  ORRERY_DESCRIBE(LockHolder, session, mode, token, count);
};
struct LockWaiter {
  kv::SessionId session{};
  kv::Serial serial{};
  Mode mode{};
  std::uint64_t place = 0;
  ORRERY_DESCRIBE(LockWaiter, session, serial, mode, place);
};
/// A lock that somebody has or waits for, or that is under a delay.
struct LockRecord {
  std::string key;
  std::uint32_t permits = 1;  ///< holders that there may be in Mode::permit
  std::vector<LockHolder> holders;
  std::vector<LockWaiter> queue;
  std::uint64_t delay = 0;  ///< the number of the delay that must end first; 0: there is none
  ORRERY_DESCRIBE(LockRecord, key, permits, holders, queue, delay);
};
/// Complexity of a command: linear in the holders and waiters of its lock and in the number of sessions; with deadlock
/// detection, in what waits for what.
struct LockTable {
  LockSettings settings;
  RulesInState<LockTableRules> rules;
  kv::SharedRecords<LockRecord> locks;
  SessionList sessions;
  Token last{};              ///< given out
  std::uint64_t places = 0;  ///< in queues, given out
  std::uint64_t delays = 0;
  std::vector<EndDelay> delayed;  ///< what is to end them, in the order in which they began
  std::uint64_t commands = 0;

  [[nodiscard]] static bool understands(const Message& command);
  /// A `Take` that waits has no result: it comes late. See StateMachine::apply.
  Message apply(const Message& command, const kv::Asker& asker, kv::Consequences& consequences);

  ORRERY_DESCRIBE(LockTable, settings, rules, locks, sessions, last, places, delays, delayed, commands);
};

}  // namespace orrery::locking
