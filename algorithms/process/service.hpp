// A service is what a system does for its clients, together with the liveness property that is violated if they are not
// served again after the faults (recovery.hpp). It comes from Parts::service, or from a checker if it depends on
// what happens in the run.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/doubt.hpp"
#include "algorithms/process/recovery.hpp"
#include "algorithms/process/service_record.hpp"

namespace orrery {

/// A service as it is at one point in time.
struct Service {
  /// What the system owes its clients, given its options and the permanent faults.
  enum class Promise : std::uint8_t {
    none,
    some,  ///< that not all of their requests fail
    full   ///< that they succeed as before
  };
  /// How the operations of a kind of workload count, if not as ordinary load.
  enum class Role : std::uint8_t {
    administrative,  ///< not at all
    disruptive,      ///< likewise, and all others are `competing` with them, as with planned failovers
    conflicting,     ///< one with Outcome::fail was refused
    competing        ///< any that does not succeed was refused
  };
  using Workloads = std::map<std::string_view, Role>;

  std::string_view property{};  ///< empty: there is none, so a drop is only a doubt
  /// Its checker requires something else as well, such as a leader. Workloads are owed nothing while it excuses that.
  bool has_own_condition = false;
  Promise promise = Promise::full;
  std::optional<Workloads> workloads{};  ///< if set, the simulator adds the operations of all workloads to the record
  ServiceRecord record{};                ///< with the requests that are still waiting
  Duration excused{};                    ///< see RecoveryTerms
  std::uint32_t samples_needed = RecoveryTerms().samples_needed;
  /// Set if the record rests on guesses: the suspicion that stands for a finding.
  const DoubtSpec& (*suspicion_of)(const Recovery& finding) = nullptr;
  /// What the system knows about why the requests of a client fail, or with no_node those of any. May return nothing.
  std::function<std::string(NodeId client)> explain{};
  ServiceRecord unanswered{};  ///< further requests that are still waiting, which only measurements count
};

/// A second base class for a Judge.
class ServiceChecker {
 public:
  virtual ~ServiceChecker() = default;
  /// The result is valid while the checker and the world do not change.
  [[nodiscard]] virtual Service service(const WorldView& world, Duration now) const = 0;
};

}  // namespace orrery
