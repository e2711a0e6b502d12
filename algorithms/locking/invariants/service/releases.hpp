// Invariants about releases: the service frees a lock only at its holder's request or when the session expires, and a
// client reports a release as done only after that.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "algorithms/kv/wire.hpp"
#include "algorithms/locking/invariants/service/holders.hpp"
#include "algorithms/locking/invariants/service/lock_claims.hpp"
#include "algorithms/locking/protocol/service/lock_facts.hpp"

namespace orrery::locking {

class ReleaseChecker {
 public:
  /// A client that restarts has no operation, but a release that it sent earlier may still take effect.
  void on_start(NodeId client);
  void on_request(const TableStep& step, const kv::Request& request, const HolderChecker& holders);
  void on_freed(const TableStep& step, const LockFreed& fact);
  void on_expired(kv::SessionId session);
  void on_finish(const TableStep& step, Outcome outcome, const HolderChecker& holders);

 private:
  /// A release that a client has requested.
  struct GivenBack {
    kv::SessionId session{};
    std::string lock;
    std::uint64_t count = 0;  ///< how many times it held the lock when it first asked
    bool current = true;      ///< its operation has not ended
    bool freed = false;
  };

  /// Returns whether the release was outstanding, which it no longer is.
  bool take_outstanding(kv::SessionId session, const std::string& lock);

  std::vector<GivenBack> given_back_;  ///< until the operation has ended
  /// The locks that were not freed by the end of the operation. The request may still arrive.
  std::map<kv::SessionId, std::set<std::string>> outstanding_;
};

}  // namespace orrery::locking
