// The names and descriptions of the properties of a replicated table. table_judge.cpp runs their checkers.
#include "algorithms/locking/invariants/service/lock_claims.hpp"

#include <array>

namespace orrery::locking {

std::span<const ClaimInfo> lock_claim_infos() {
  using enum ClaimKind;
  static constexpr std::array infos{
      titled("The service grants a lock to one client at a time",
             {"lock.server_exclusion",
              step,
              "A lock has either one exclusive holder or any number of shared holders: a writer excludes all other "
              "clients.",
              {}}),
      ClaimInfo{"lock.permits", step, "A semaphore never has more holders than permits.", {}},
      titled("Fencing tokens increase with each grant",
             {"lock.tokens_grow",
              step,
              "Each grant of a lock has a higher fencing token than the previous grant, even across leader changes.",
              {}}),
      titled("A release never frees another client's lock",
             ClaimInfo{
                 "lock.release_frees_own", step, "A release frees only a lock that the releasing client holds.", {}}),
      titled("Expired sessions get no locks",
             {"lock.only_the_living",
              step,
              "No lock is granted to a session that has ended: its client must open a new session.",
              {}}),
      titled("Locks are granted in FIFO order",
             {"lock.fifo", step, "A lock is granted in the order of its queue, and no client skips ahead.", {}}),
      titled("No herd effect",
             {"lock.no_herd",
              step,
              "Releasing a lock wakes only the clients that can acquire it now: one exclusive waiter, or the waiters "
              "that can share it. Waking more is what ZooKeeper's documentation calls the herd effect.",
              {}}),
      ClaimInfo{"lock.no_lost_wakeup", step, "No client waits for a lock that could be granted to it.", {}},
      titled("A lock acquired twice is free after two releases",
             {"lock.reentrancy",
              step,
              "A reentrant lock becomes free after its holder has released it as many times as it acquired it.",
              {}}),
      titled("No lock is granted during its lock-delay",
             {"lock.lock_delay",
              step,
              "After a holder's session expires, its lock is not granted to any client until the lock-delay has passed "
              "(Chubby, 2006, §2.4).",
              {}}),
      titled("No deadlock",
             {"lock.no_deadlock",
              step,
              "With deadlock detection enabled, the wait-for graph of the clients has no cycle, and only "
              "a request that would close one is refused as a deadlock.",
              {}}),
      titled("Clients acquire locks only in their turn",
             {"lock.taken_in_turn",
              step,
              "A client considers a lock acquired only when it is the holder in the service's order and its session is "
              "alive (etcd, issue 11456).",
              {}}),
      titled("A released lock is free",
             {"lock.released",
              step,
              "A client completes a release only after the service has freed the lock. A lock that its holder has "
              "forgotten would block all other clients (Curator, issue 595).",
              {}}),
      titled("No client has two keys for one lock",
             {"lock.no_orphan",
              step,
              "No client creates two keys to queue for one lock. The first, which it may have forgotten, would block "
              "all other clients (ZooKeeper's documentation, Recipes and Solutions, the note on GUIDs).",
              {}}),
      titled("No client passes a barrier early",
             ClaimInfo{"lock.barrier",
                       step,
                       "No client passes a barrier until the required number of clients have arrived (ZooKeeper's "
                       "documentation, Recipes and Solutions).",
                       {}}),
      rule_claim("lock.no_forgotten_place", "No client blocks a lock that it has given up",
                 "A client that has released a lock, or has failed to acquire it, neither holds nor waits for it in a "
                 "session that it still renews. It gives up one that it has acquired only in a release."),
      sometimes_claim("lock.queued", "A client waits for a lock.", "use more clients than locks"),
      titled("The session of a silent client expires",
             sometimes_claim("lock.session_expired",
                             "A session expires because the service has received nothing from its client.",
                             "a client that is down, paused or partitioned for longer than `ttl`")),
  };
  static_assert(infos.size() == table_claim_count);
  return infos;
}

}  // namespace orrery::locking
