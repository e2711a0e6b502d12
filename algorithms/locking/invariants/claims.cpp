// The names and descriptions of the properties that all lock systems share. judge.cpp runs their checkers.
#include "algorithms/locking/invariants/claims.hpp"

#include <array>
#include <chrono>

namespace orrery::locking {

std::span<const ClaimInfo> claim_infos() {
  using enum ClaimKind;
  static constexpr std::array infos{
      titled("The service grants a lock to one client at a time",
             {"lock.server_exclusion",
              step,
              "Mutual exclusion at the server: the service never grants a lock while its grant to another client is "
              "still valid.",
              {}}),
      titled("One client at a time believes that it holds the lock",
             {"lock.belief_exclusion",
              step,
              "Mutual exclusion at the clients: no two clients act in the belief that they hold the same lock. This is "
              "checked against each client's own report of its belief, and holds only under the algorithm's timing "
              "assumptions (Gray and Cheriton, 1989).",
              {}}),
      titled("The resource rejects late writes from earlier holders",
             {"lock.resource_never_goes_back",
              step,
              "A resource never accepts a write from an earlier holder of a lock after a write from a later holder "
              "(Kleppmann, 2016).",
              {}}),
      titled(
          "Fencing tokens increase with each grant",
          {"lock.tokens_grow", step, "Each grant of a lock has a higher fencing token than the previous grant.", {}}),
      titled("A release never frees another client's lock",
             ClaimInfo{
                 "lock.release_frees_own",
                 step,
                 "A release frees only the lock that the same attempt acquired, never another client's (Redis: compare "
                 "and delete).",
                 {}}),
      titled("An expired lease is never extended",
             {"lock.never_resurrected",
              step,
              "A lease that has expired is never extended: its client must acquire the lock again.",
              {}}),
      titled("Locks are not given up early",
             {"lock.not_given_up_early",
              step,
              "A client keeps a lock until its lease expires or it is told that it has lost the lock.",
              {}}),
      titled("A failed attempt unlocks all servers", {"lock.unlocks_all",
                                                      step,
                                                      "A client that fails to acquire a lock releases it at every "
                                                      "server that may have granted it (Redlock, step 5).",
                                                      {}}),
      titled("A waiting client eventually acquires the lock",
             ClaimInfo{"lock.progress", eventually,
                       "A lock that clients are waiting for is eventually held by some client.",
                       std::chrono::seconds(15)}),
      sometimes_claim("lock.waited", "A client fails to acquire a lock, retries and succeeds.",
                      "use more clients than locks"),
      sometimes_claim("lock.hold_lost", "A client learns that it has lost a lock.",
                      "a holder that is paused or partitioned for longer than its lease or session lasts"),
      sometimes_claim("lock.write_fenced", "A resource rejects a write from an earlier holder.",
                      "a holder that is paused until its lease or session expires, and writes after another client has "
                      "acquired the lock",
                      "fencing"),
      sometimes_claim("lock.lease_expired", "A lease expires because it was not extended.",
                      "a holder that is down, paused or partitioned for longer than `lease`"),
      titled("A holder that no fault reaches keeps its lock",
             {"lock.holder_keeps_lock",
              step,
              "A client that renews its locks does not let one expire while it runs on time and the servers answer it "
              "promptly.",
              {},
              "renew"}),
      titled(
          "Some client gets a free lock",
          {"lock.free_lock_acquired", eventually,
           "If clients keep requesting a lock that nobody holds, one of them acquires it. Giving up is not progress.",
           std::chrono::seconds(10)}),
  };
  static_assert(infos.size() == claim_count);
  return infos;
}

}  // namespace orrery::locking
