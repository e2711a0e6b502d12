// Feeds the record of service from attempts to acquire locks. A client that gives up and tries again has made two
// attempts. One that does not get the lock has met contention if somebody uses the lock then or later. So only the
// attempts since the lock was last in use count as failed, and against the lock instead of their client.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "algorithms/process/service.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::spec {

/// In each RequestSource, `kind` is the name of the lock.
class LockAttempts {
 public:
  /// Does nothing if the client is waiting already.
  void begin(const RequestSource& client, Duration now) { waiting_since_.try_emplace(client, now); }
  [[nodiscard]] bool is_waiting(const RequestSource& client) const { return waiting_since_.contains(client); }
  /// Does nothing unless the client is waiting.
  void give_up(const RequestSource& client, Duration now, bool has_timed_out = false) {
    if (const auto wait = waiting_since_.extract(client))
      locks_[client.kind].unexplained.push_back({.asked = wait.mapped(),
                                                 .ended = now,
                                                 .source = record_.number_of(client),
                                                 .result = RequestResult::failed,
                                                 .has_timed_out = has_timed_out});
  }
  /// Also for a renewal, which ends no wait.
  void acquire(const RequestSource& client, Duration now) {
    if (const auto wait = waiting_since_.extract(client))
      record_.add(client, wait.mapped(), now, RequestResult::served);
    note_use(client.kind, now);
  }
  /// The lock has been in use until `until`, which is not in the future.
  void note_use(const std::string& name, Duration until) {
    Lock& lock = locks_[name];
    lock.free_since = std::max(lock.free_since, until);
    std::size_t explained = 0;
    for (; explained < lock.unexplained.size() && lock.unexplained[explained].ended <= until; ++explained) {
      ServiceRecord::Request attempt = lock.unexplained[explained];
      attempt.result = RequestResult::contended;
      record_.add(attempt);
    }
    if (explained > 0) lock.unexplained.drop_front(explained);
  }
  /// Its processes are gone.
  void forget(NodeId node) {
    std::erase_if(waiting_since_, [node](const auto& each) { return each.first.node == node; });
  }

  /// `holder_of(lock)` returns the RequestSource of a client that uses the lock now, or nothing.
  [[nodiscard]] Service service(const WorldView& world, Duration now, const auto& holder_of) const {
    LockAttempts present = *this;
    for (const auto& [client, since] : waiting_since_) present.locks_.try_emplace(client.kind);
    for (const auto& [name, lock] : std::map(present.locks_))
      if (const auto holder = holder_of(name)) {
        present.note_use(name, now);
        present.record_.add(*holder, now, now, RequestResult::served);
      }
    for (const auto& [client, since] : waiting_since_) {
      const Duration free_since = present.locks_.at(client.kind).free_since;
      if (!world.up(client.node)) continue;
      if (since < free_since) present.record_.add(client, since, free_since, RequestResult::contended);
      if (free_since < now)
        present.record_.add({no_node, "", client.kind}, std::max(since, free_since), now, RequestResult::waiting);
    }
    for (const auto& [name, lock] : present.locks_)
      for (std::size_t i = 0; i < lock.unexplained.size(); ++i) {
        const ServiceRecord::Request& attempt = lock.unexplained[i];
        present.record_.add({no_node, "", name}, std::max(attempt.asked, lock.free_since), attempt.ended,
                            attempt.result);
      }
    return {.record = std::move(present.record_), .samples_needed = 1};  // a leader may keep its lock for ever
  }

 private:
  struct Lock {
    Duration free_since{};
    Chunked<ServiceRecord::Request> unexplained;  // attempts that were given up since then
  };

  ServiceRecord record_;
  std::map<RequestSource, Duration> waiting_since_;
  std::map<std::string, Lock> locks_;
};

}  // namespace orrery::spec
