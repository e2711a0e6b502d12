// The default deadline of a liveness property is a sum of the waits that recovery can take: the system's timers, and
// the delays of the scenario's network, disks and clients.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/process/types.hpp"

namespace orrery {

/// How slow a scenario is without faults. Each value is that of the worst link, disk, clock or client, and a
/// distribution counts with Spread::upper().
struct ScenarioDelays {
  Duration round_trip{};        ///< a message, one sync at its receiver, and the reply
  Ratio loss{};                 ///< the probability that a message does not arrive
  Ratio drift{};                ///< how far a clock's rate differs from real time
  Duration request_interval{};  ///< a client's time between generated operations
  Duration request_timeout{};   ///< the `timeout` of a workload; 0: none has one

  /// How many attempts an exchange of so many messages needs, so that all fail in fewer than one case in a million.
  /// At least 1 and at most 100.
  [[nodiscard]] std::int64_t attempts(std::uint32_t messages = 2) const;
};

/// One term of a deadline, such as 10 election timeouts.
struct DeadlineTerm {
  std::int64_t count = 1;
  std::string what;  ///< the name of an option, or a few words such as "round trip"
  Duration each{};
};
using DeadlineTerms = std::vector<DeadlineTerm>;

/// At most a year.
[[nodiscard]] Duration sum_of(const DeadlineTerms& terms);
/// Such as `10 x election_timeout 300ms + round trip 12ms`.
[[nodiscard]] std::string sum_text(const DeadlineTerms& terms);

}  // namespace orrery
