// Redlock's step 5, for all leases: a client whose attempt fails releases the lock at every server that it asked.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::locking {

class AttemptChecker {
 public:
  /// Also for a client that restarts, since it has forgotten whom it asked.
  void forget(NodeId client) {
    std::erase_if(attempts_, [&](const OpenAttempt& each) { return each.owner.client == client; });
  }
  void on_take(const LockStep& step, NodeId server, const SetNx& take) {
    const OpenAttempt* earlier = find(step.node);
    if (earlier != nullptr && earlier->owner != take.owner) on_end(step, Outcome::fail);
    OpenAttempt* attempt = find(step.node);
    if (attempt == nullptr) attempt = &attempts_.emplace_back(OpenAttempt{take.owner, take.lock, {}, {}});
    attempt->asked.push_back(server);
  }
  /// A replica that sends the client elsewhere has granted nothing.
  void on_reply(const LockStep& step, const LeaseReply& reply) {
    if (reply.status != LeaseStatus::elsewhere) return;
    if (OpenAttempt* attempt = find(step.node)) std::erase(attempt->asked, step.from);
  }

  void on_free(NodeId server, const Free& free) {
    for (OpenAttempt& attempt : attempts_)
      if (attempt.owner == free.owner && attempt.lock == free.lock) attempt.released.push_back(server);
  }
  void on_end(const LockStep& step, Outcome outcome) {
    const OpenAttempt* attempt = find(step.node);
    if (attempt == nullptr) return;
    if (outcome != Outcome::ok) check_released(step, *attempt);
    forget(step.node);
  }

 private:
  struct OpenAttempt {
    Owner owner;
    std::string lock;
    std::vector<NodeId> asked;
    std::vector<NodeId> released;
  };

  OpenAttempt* find(NodeId client) {
    return find_where(attempts_, [&](const OpenAttempt& each) { return each.owner.client == client; });
  }
  static void check_released(const LockStep& step, const OpenAttempt& attempt) {
    for (const NodeId server : attempt.asked)
      step.check(Claim::unlocks_all, std::ranges::find(attempt.released, server) != attempt.released.end(), [&] {
        return cited(step.world, "{} fails to acquire {} and does not release it at {}, which may have granted it",
                     step.node, CitedKey{attempt.lock}, server);
      });
  }

  std::vector<OpenAttempt> attempts_;  ///< at most one for each client
};

}  // namespace orrery::locking
