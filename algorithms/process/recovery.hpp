// The one definition of recovery: from the deadline to the end of the run, clients that keep asking succeed as they did
// before the faults. It is applied to all requests together, and to those of each client, kind of operation and server.
// tools/docs/reference/recovery.md states it for users.
#pragma once

#include <cstdint>
#include <string>

#include "algorithms/process/service_record.hpp"

namespace orrery {

/// What a run gives the definition besides its record.
struct RecoveryTerms {
  Duration faults_began = Duration::max();  ///< max(): no fault has fired
  Duration faults_ended{};
  Duration now{};
  Duration limit{};    ///< how long the system may take to recover
  Duration excused{};  ///< a drop that is no longer than this is by design, as when a lease has to run out
  Duration timeout{};  ///< how long a client may wait for one request; 0 if that is unknown
  Ratio loss{};        ///< the probability that a message is lost without any fault
  std::uint32_t samples_needed = 10;  ///< so many successes after the faults show that the system has recovered
};

struct Recovery {
  /// From the best to the worst.
  enum class State : std::uint8_t {
    recovered,
    too_few_samples,
    fails_anyway,  ///< most requests fail without any fault
    starved,       ///< some clients are refused for longer than the limit, while others are served
    unclear,       ///< the last requests fail more often than before, but not for long or clearly enough to be sure
    dropped        ///< they clearly do, and have for longer than the limit
  };

  State state = State::recovered;
  std::string figures{};       ///< empty if it has recovered
  NodeId client = no_node;     ///< if the finding is about one client's requests
  bool is_about_part = false;  ///< it is about one kind of operation or one server
  bool is_total = false;       ///< none of those requests succeeds any more
  bool may_change = false;     ///< requests have failed so recently that the next ones may give another result

  /// Whether nobody is served at all.
  [[nodiscard]] bool is_outage() const { return is_total && !is_about_part && client == no_node; }
};

/// Complexity: n log n in the number of requests.
[[nodiscard]] Recovery recovery_of(const ServiceRecord& record, const RecoveryTerms& terms);

}  // namespace orrery
