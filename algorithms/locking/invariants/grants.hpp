// Invariants about what lease servers grant: one holder at a time, growing tokens, and no release of another client's
// lock.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/spec/lock_rules.hpp"

namespace orrery::locking {

class GrantChecker {
 public:
  /// `independent`: each server is a service of its own, as in Redlock.
  explicit GrantChecker(bool independent) : independent_(independent) {}

  void on_granted(const LockStep& step, const Granted& granted);
  void on_extended(const LockStep& step, const Extended& extended);
  void on_freed(const LockStep& step, const Freed& freed);
  void on_expired(const LockStep& step, const Expired& expired);
  void on_takeover(NodeId server);
  void recall(Remembered& memory) const;

 private:
  /// A lease that a service has granted and not ended.
  struct Grant : spec::Tenure<Owner> {
    NodeId by = no_node;
  };
  /// A service and a lock. The service is a server, or no_node if all servers form one service.
  using Key = std::pair<NodeId, std::string>;

  [[nodiscard]] Key key_of(NodeId server, const std::string& lock) const {
    return {independent_ ? server : no_node, lock};
  }
  /// A replaced primary does not know what its successor has granted or ended, so only its new grants count.
  [[nodiscard]] bool replaced(NodeId server) const { return primary_ != no_node && primary_ != server; }

  bool independent_;
  std::map<Key, Grant> grants_;
  std::map<std::string, spec::Fence<Owner>> tokens_;  ///< by lock
  NodeId primary_ = no_node;                          ///< the server that took over last
};

}  // namespace orrery::locking
