// The names and descriptions of the rules of locks, in the order of the enum LockRule in lock_checker.cpp.
#include <chrono>

#include "algorithms/spec/lock_checker.hpp"

namespace orrery::spec {

[[gnu::cold]] const Specification& lock_specification() {
  using enum ClaimKind;
  static const Specification specification(
      "lock",
      {rule("lock.belief_exclusion", step, "held", "One client at a time believes that it holds the lock",
            "No more clients than a lock has permits believe that they hold it. A belief ends with a release, a crash "
            "or the end of its lease."),
       rule("lock.never_resurrected", step, "held lease_ms", "An expired lease is never extended",
            "A client does not renew a lease that has expired if another client has held the lock in the meantime."),
       rule("lock.belief_within_grant", step, "held granted", "A client's belief ends before its grant does",
            "A client believes that it holds a lock only while the service's grant to it lasts (Gray and Cheriton, "
            "1989)."),
       rule("lock.server_exclusion", step, "granted", "The service grants a lock to one client at a time",
            "The service never has more valid grants of a lock than the lock has permits."),
       rule("lock.tokens_grow", step, "token", "Fencing tokens increase with each grant",
            "Each new holder of a lock has a higher fencing token than all earlier ones."),
       rule("lock.resource_never_goes_back", step, "written token",
            "The resource rejects late writes from earlier holders",
            "A resource never accepts a fencing token after it has accepted a higher one (Kleppmann, 2016)."),
       rule("lock.progress", eventually, "waiting held", "A waiting client eventually acquires the lock",
            "A lock that clients wait for, or keep trying, is eventually held by some client, if all servers are up.",
            std::chrono::seconds(15))});
  return specification;
}

}  // namespace orrery::spec
