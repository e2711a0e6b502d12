// Describes each seeded bug, with the documented behavior that it breaks.
#include "algorithms/keyspace/mutants/mutants.hpp"

#include <string>

#include "algorithms/process/system.hpp"

namespace orrery::keyspace {

[[gnu::cold]] std::vector<MutantSpec> mutant_specs() {
  const std::string replies = "keyspace.replies";
  const auto redis = [](const std::string& command) { return "contradicts the Redis documentation of " + command; };
  const std::string locks = "contradicts the documentation of LOCK and UNLOCK";
  return {
      {"keyspace.exec_ignores_expiry", "EXEC runs although a watched key has expired", replies, redis("WATCH")},
      {"keyspace.watch_misses_removal", "EXEC runs although an absent watched key was created and removed again",
       replies, redis("WATCH")},
      {"keyspace.watch_misses_expire", "EXPIRE does not count as a change of a watched key", replies, redis("WATCH")},
      {"keyspace.set_keeps_expiry", "SET keeps the key's expiration time without KEEPTTL", replies, redis("SET")},
      {"keyspace.incr_clears_expiry", "INCR removes the key's expiration time", replies, redis("EXPIRE")},
      {"keyspace.incr_wraps", "INCR wraps around instead of reporting an overflow", replies, redis("INCR")},
      {"keyspace.expires_late", "a key still exists at the instant of its expiration time", replies,
       "an off-by-one error"},
      {"keyspace.long_expiry_shortened", "an expiration time after the year 2262 is silently shortened", replies,
       "an earlier version of this store"},
      {"keyspace.gt_expires_persistent_key", "EXPIRE GT gives an expiration time to a key that has none", replies,
       redis("EXPIRE")},
      {"keyspace.expired_keys_listed", "DBSIZE, KEYS and SCAN include keys that have expired", replies,
       redis("EXPIRE")},
      {"keyspace.scan_skips_keys", "the cursor of SCAN advances past keys that it has not returned", replies,
       redis("SCAN")},
      {"keyspace.unlock_ignores_owner", "UNLOCK releases another owner's lock", replies, locks},
      {"keyspace.renewal_changes_token", "renewing a lock changes its fencing token", replies, locks},
      {"keyspace.flush_resets_tokens", "fencing tokens start again from 1 after FLUSHDB", replies, locks},
      {"keyspace.read_ignores_expiry", "a member answers a read from its own copy although the key has expired",
       "keyspace.local_reads", redis("EXPIRE")},
      {"keyspace.stopped_script_keeps_writes", "a script that exceeds a limit keeps the writes that it has made",
       replies, redis("SCRIPT KILL")},
      {"keyspace.snapshot_drops_scripts", "a server that installs a snapshot loses the script cache",
       "keyspace.replicas_agree", "state that is missing from a snapshot"},
  };
}

}  // namespace orrery::keyspace
