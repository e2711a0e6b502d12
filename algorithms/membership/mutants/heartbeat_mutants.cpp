// Describes each seeded bug, and names the property that it should violate first.
#include "algorithms/membership/mutants/heartbeat_mutants.hpp"

namespace orrery::membership {

std::vector<MutantSpec> heartbeat_mutant_specs() {
  return {
      {"heartbeats.learns_outages",
       "the long gap between heartbeats during an outage is kept as a sample, so an outage lengthens the detector's "
       "timeout",
       "heartbeats.outage_not_learned", "Akka does not record the interval of a node that was unavailable"},
      {"heartbeats.never_trusts_again", "a node stays suspected after its heartbeats resume", "heartbeats.accuracy",
       "invented for Orrery, not taken from a bug report"},
      {"heartbeats.judges_once", "after its first suspicion, a node stops checking the others",
       "heartbeats.completeness", "invented for Orrery, not taken from a bug report"},
      {"heartbeats.beats_before_written",
       "a restarted node sends heartbeats before its new generation number (its count of restarts) is on disk",
       "heartbeats.counts_its_lives", "invented for Orrery, not taken from a bug report"},
      {"heartbeats.beats_drift",
       "each heartbeat is scheduled one interval after the previous one was sent, so delays accumulate",
       "heartbeats.beats_on_time", "invented for Orrery; Chen's detector expects heartbeats on a fixed schedule"},
      {"heartbeats.old_life_believed",
       "a late heartbeat from before a restart is accepted because only its sequence number is compared",
       "heartbeats.trusts_fresh_heartbeats", "invented for Orrery, not taken from a bug report"},
  };
}

}  // namespace orrery::membership
