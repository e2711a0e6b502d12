// What balancers say happened to them: all that the claims, the statistics and the pictures know of load balancing.
#pragma once

#include <cstdint>

#include "algorithms/cluster/balancing/protocol/messages.hpp"
#include "algorithms/cluster/balancing/protocol/outlier.hpp"

namespace orrery::balancing {

/// An attempt goes to a backend.
struct Dispatched {
  AttemptId attempt{};
  NodeId backend{};
  std::uint32_t active = 0;     ///< attempts that this balancer has under way there, with this one
  std::uint32_t weight = 0;     ///< that the backend was picked with, in thousandths
  std::uint64_t in_flight = 0;  ///< requests that this balancer has taken and not answered
  bool retry = false;
  bool panic = false;           ///< it was picked among all, available or not
  std::uint32_t available = 0;  ///< backends, as the balancer knows it
  ORRERY_DESCRIBE(Dispatched, attempt, backend, active, weight, in_flight, retry, panic, available);
};
/// An attempt has ended, for the balancer.
struct Concluded {
  AttemptId attempt{};
  NodeId backend{};
  Status status{};
  std::uint32_t active = 0;     ///< as above, without this one
  std::uint64_t in_flight = 0;  ///< as above, its own request among them
  bool retry = false;           ///< as dispatched
  Duration took{};
  ORRERY_DESCRIBE(Concluded, attempt, backend, status, active, in_flight, retry, took);
};
enum class RefusalCause : std::uint8_t {
  circuit,     ///< as many requests are under way and waiting as there may be
  no_backend,  ///< there is nobody to ask
  waited,      ///< for so long that nobody can be waiting for the answer any more
};
/// A request was refused by the balancer itself.
struct Refused {
  RefusalCause cause{};
  std::uint64_t active = 0;   ///< attempts under way
  std::uint64_t waiting = 0;  ///< requests that wait for one to end
  ORRERY_DESCRIBE(Refused, cause, active, waiting);
};
/// A failed attempt is not repeated, though it might be: the budget is used up.
struct RetryRefused {
  std::uint64_t retries = 0;  ///< under way
  ORRERY_DESCRIBE(RetryRefused, retries);
};
/// A health check is over.
struct Checked {
  NodeId backend{};
  bool answered = false;  ///< in time, and without an error
  Duration took{};  ///< until the answer, or until it was given up
  ORRERY_DESCRIBE(Checked, backend, answered, took);
};
/// Enough checks in a row said so.
struct HealthChanged {
  NodeId backend{};
  bool up = false;
  bool timed_out = false;  ///< the last of them did
  ORRERY_DESCRIBE(HealthChanged, backend, up, timed_out);
};
/// A backend has failed `max_fails` times, and gets no requests for `fail_timeout`.
struct Skipped {
  NodeId backend{};
  bool timed_out = false;  ///< the last attempt did
  ORRERY_DESCRIBE_AS("BackendSkipped", Skipped, backend, timed_out);
};
/// A backend is left out, or no longer, by what its monitor says.
struct WordChanged {
  NodeId backend{};
  bool out = false;
  bool expired = false;  ///< the monitor has said nothing for too long
  ORRERY_DESCRIBE(WordChanged, backend, out, expired);
};
struct Ejected {
  NodeId backend{};
  EjectionCause cause{};
  std::uint32_t times = 0;  ///< how many ejections count, this one included
  ORRERY_DESCRIBE(Ejected, backend, cause, times);
};
/// An interval of outlier detection is over: ejections end now, and success rates are compared.
struct Swept {
  std::uint32_t ejected = 0;  ///< backends, before that
  ORRERY_DESCRIBE(Swept, ejected);
};
/// An ejection is over.
struct Readmitted {
  NodeId backend{};
  ORRERY_DESCRIBE(Readmitted, backend);
};
/// The balancer begins to pick among all backends, or believes its checks again.
struct PanicChanged {
  bool on = false;
  std::uint64_t available = 0;
  ORRERY_DESCRIBE(PanicChanged, on, available);
};

}  // namespace orrery::balancing
