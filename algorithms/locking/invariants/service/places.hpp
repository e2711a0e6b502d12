// The invariant that a client does not forget its place in a lock: Redlock's step 5, for locks that are bound to
// sessions. Such a place never expires while its client renews the session.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "algorithms/locking/commands.hpp"
#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/invariants/service/holders.hpp"
#include "algorithms/locking/protocol/service/lock_commands.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::locking {

class PlaceChecker {
 public:
  void on_start(NodeId client) { clients_.erase(client); }
  void on_operation(NodeId client, const Message& command) { clients_[client].command = command; }
  void on_granted(const LockGranted& fact) { clients_[fact.client].unchecked.insert(fact.lock); }

  void on_finish(NodeId client, Outcome outcome) {
    Client& own = clients_[client];
    const Message command = std::exchange(own.command, {});
    const std::string* lock = lock_of_operation(command);
    if (lock == nullptr) return;
    own.unchecked.insert(*lock);
    if (command.as<Release>() == nullptr) {
      if (outcome == Outcome::ok) ++own.acquired[*lock];
    } else if (std::uint64_t* count = find_value(own.acquired, *lock); count != nullptr && --*count == 0) {
      own.acquired.erase(*lock);
    }
  }

  void on_request(const TableStep& step, const Message& command, const HolderChecker& holders) {
    Client& own = clients_[step.node];
    if (command.as<Open>() != nullptr) own.acquired.clear();
    if (const auto* drop = command.as<Drop>(); drop != nullptr && own.command.as<Release>() == nullptr)
      step.check(TableClaim::no_forgotten_place, !own.acquired.contains(drop->lock), [&] {
        return cited(step.world, "{} gives up {}, which it has acquired and not released", step.node,
                     CitedKey{drop->lock});
      });
    const auto* keepalive = command.as<KeepAlive>();
    if (keepalive == nullptr) return;
    const std::string* busy = lock_of_operation(own.command);
    for (const std::string& lock : std::exchange(own.unchecked, {})) {
      if (busy != nullptr && *busy == lock) continue;  // it is checked after that operation
      const std::uint64_t* acquired = find_value(own.acquired, lock);
      step.check(
          TableClaim::no_forgotten_place,
          holders.places_of(lock, keepalive->session) <= (acquired == nullptr ? 0 : *acquired), [&] {
            return cited(
                step.world,
                "{} renews a session that still holds or waits for {}, which it has released or failed to acquire",
                step.node, CitedKey{lock});
          });
    }
  }

 private:
  struct Client {
    Message command;                                ///< of its current operation
    std::map<std::string, std::uint64_t> acquired;  ///< how often it holds each lock, by the outcomes of its operations
    std::set<std::string> unchecked;                ///< the locks that it has dealt with since its last keepalive
  };

  /// The lock that the operation acquires or releases; null if there is none.
  static const std::string* lock_of_operation(const Message& command) {
    if (const auto* acquire = command.as<Acquire>()) return &acquire->lock;
    if (const auto* once = command.as<TryAcquire>()) return &once->lock;
    if (const auto* share = command.as<Share>()) return &share->lock;
    if (const auto* permit = command.as<Permit>()) return &permit->lock;
    if (const auto* meet = command.as<Meet>()) return &meet->barrier;
    const auto* release = command.as<Release>();
    return release == nullptr ? nullptr : &release->lock;
  }

  std::map<NodeId, Client> clients_;
};

}  // namespace orrery::locking
