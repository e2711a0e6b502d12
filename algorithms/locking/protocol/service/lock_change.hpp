// Applies one command to a lock table. It knows the table, the requester and the consequences so far, so that each
// command takes a few lines.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "algorithms/locking/protocol/service/lock_table.hpp"

namespace orrery::locking {

class LockChange {
 public:
  LockChange(LockTable& table, const kv::Asker& asker, kv::Consequences& consequences)
      : table_(table), asker_(asker), consequences_(consequences) {}

  Message expire(const Expire& command);
  Message end_delay(const EndDelay& command);
  Message take(const Take& command);
  Message drop(const Drop& command);

  /// Grants the lock to waiters from the front of the queue, until one cannot have it. Returns how many got it.
  std::uint64_t grant_in_order(LockRecord& lock);
  /// Removes a waiter from the queue. Its request is refused, unless its session has expired.
  /// REQUIRES: the session is in the queue.
  void remove_waiter(LockRecord& lock, kv::SessionId session, bool expired);

 private:
  static Message done(Token token = {}) { return Message::of(Taken{token}); }
  static Message denied(Denial why) { return Message::of(Denied{why}); }
  [[nodiscard]] const LockTableRules& rules() const;
  template <class Fact>
  void tell(Fact fact) {
    fact.command = table_.commands;
    consequences_.facts.push_back(Message::of(std::move(fact)));
  }

  Token grant(LockRecord& lock, kv::SessionId session, Mode mode, std::uint64_t place);
  /// Takes the session out of the lock, whether it is a holder or a waiter.
  void leave(LockRecord& lock, kv::SessionId session, bool expired);
  /// Forgets a lock that has no holder, no waiter and no delay.
  void tidy(const std::string& key);

  LockTable& table_;
  const kv::Asker& asker_;
  kv::Consequences& consequences_;
};

}  // namespace orrery::locking
