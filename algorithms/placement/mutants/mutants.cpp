// What each mutant does wrong and the claim that should fall first.
#include "algorithms/placement/mutants/mutants.hpp"

namespace orrery::placement {

[[gnu::cold]] std::vector<MutantSpec> mutant_specs() {
  return {
      {"hashing.modulo_instead_of_ring", "keys are placed by hash mod n", "hashing.monotone",
       "Karger et al. (1997) designed consistent hashing to avoid this"},
      {"hashing.wrap_off_by_one",
       "a key that hashes past the last point on the ring belongs to that last point instead of wrapping around to the "
       "first",
       "hashing.first_point", "invented for Orrery, not taken from a bug report"},
      {"hashing.replicas_on_one_host",
       "replica selection counts several virtual nodes of one physical node as different replicas",
       "hashing.replicas_distinct",
       "Dynamo (2007, §4.3) avoids this bug by skipping further virtual nodes of the same physical node"},
      {"hashing.ties_by_insertion", "points with equal hashes are ordered by when their nodes joined",
       "hashing.order_independent",
       "invented for Orrery; libmemcached avoids this bug by sorting points by hash and then by server"},
      {"hashing.weights_truncated", "weights are truncated to integers", "hashing.weights",
       "invented for Orrery, not taken from a bug report"},
      {"hashing.points_left_behind", "the points of a node that left stay on the ring", "hashing.owners_are_members",
       "invented for Orrery, not taken from a bug report"},
      {"hashing.cap_from_old_count",
       "after a membership change, node capacities are still computed from the old set of nodes", "hashing.cap",
       "invented for Orrery; Mirrokni et al. (2018) avoid this bug by recomputing capacities after every change"},
      {"hashing.points_in_a_row", "a node's points are adjacent on the ring, so they act as a single point",
       "hashing.balance", "invented for Orrery, not taken from a bug report"},
      {"hashing.newcomers_alike",
       "a joining node's points are computed before it has a name, so all joining nodes get the same points",
       "hashing.first_point", "haproxy/haproxy#3413: servers added at run time were hashed before they had an id"},
      {"hashing.command_numbers_reused",
       "a restarted operator reuses its command numbers, so the directory mistakes a new command for a duplicate",
       "hashing.commands_applied", "a bug that Orrery's own implementation once had"},
      {"hashing.retry_applied_again", "the directory applies a retried command a second time",
       "hashing.commands_applied", "invented for Orrery, not taken from a bug report"},
      {"hashing.acknowledged_before_disk", "the directory acknowledges a command before it is on disk",
       "hashing.commands_applied", "invented for Orrery, not taken from a bug report"},
  };
}

}  // namespace orrery::placement
