// The statistics that every kind of lock has, because they rest only on what its clients report.
#pragma once

#include <string>
#include <vector>

#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/process/measure.hpp"

namespace orrery::locking {

[[nodiscard]] inline std::vector<MeasureSpec> client_measures() {
  using Kind = MeasureSpec::Kind;
  return {
      {.name = "lock.takeover",
       .about = "time from when a lock's holder crashes, pauses or is partitioned from most servers, until a client "
                "next acquires that lock. A holder that returns and still has the lock gives no sample",
       .kind = Kind::takeover,
       .fact = &type_of<HoldBegan>(),
       .field = "lock",
       .title = "takeover time",
       .releases = {&type_of<HoldEnded>(), &type_of<HoldLost>()}},
      {.name = "lock.wait",
       .about = "how long a client waited for a lock that it acquired, or has waited when the run ends",
       .kind = Kind::value,
       .fact = &type_of<HoldBegan>(),
       .field = "waited",
       .title = "lock wait time",
       .start = {.fact = &type_of<Wanted>(), .ends_with_operation = true}},
      titled("locks acquired",
             {"lock.taken", "how often a client acquired a lock", Kind::count, &type_of<HoldBegan>()}),
      titled("abandoned acquisitions",
             {"lock.forgone", "how often a client gave up on acquiring a lock", Kind::count, &type_of<Forgone>()}),
      titled("locks lost",
             {"lock.lost", "how often a client learned that it had lost a lock", Kind::count, &type_of<HoldLost>()}),
      titled("fenced writes", {"lock.fenced", "writes that were rejected because of a stale fencing token", Kind::count,
                               &type_of<WriteFenced>()}),
  };
}

[[nodiscard]] inline std::vector<std::string> main_lock_measures() {
  return {"lock.takeover", "lock.wait", "lock.lost", "lock.forgone", "lock.taken"};
}

}  // namespace orrery::locking
