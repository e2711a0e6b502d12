// Describes each seeded bug, and names the property that it should violate first.
#include "algorithms/transactions/mutants/mutants.hpp"

#include <string>

namespace orrery::transactions {

[[gnu::cold]] std::vector<MutantSpec> mutant_specs() {
  const std::string adya = "Adya, Weak Consistency, MIT 1999";
  const std::string critique = "Berenson et al., A Critique of ANSI SQL Isolation Levels, SIGMOD 1995";
  const std::string elle = "Kingsbury and Alvaro, Elle, VLDB 2020";
  return {
      {"transactions.writes_in_place",
       "each append takes effect immediately instead of at commit, which causes dirty writes and dirty reads (Adya's "
       "anomalies G0, G1b and G1c)",
       "transactions.read_uncommitted", adya},
      {"transactions.retry_is_new",
       "an unanswered commit is retried as a new commit, which appends the same element twice",
       "transactions.read_uncommitted", elle},
      {"transactions.commit_overwrites",
       "a commit overwrites each list with the one from its snapshot, so reads disagree on the order of the appends",
       "transactions.read_uncommitted", elle},
      {"transactions.abort_keeps_writes",
       "a commit that conflicts is not rolled back, so aborted writes are read (Adya's anomaly G1a) and built upon",
       "transactions.read_committed", adya},
      {"transactions.own_writes_unseen", "a read does not see its own transaction's appends: internal inconsistency",
       "transactions.snapshot_isolation", elle},
      {"transactions.snapshot_moves",
       "each read takes a new snapshot, which causes read skew (Adya's anomaly G-single)",
       "transactions.snapshot_isolation", critique},
      {"transactions.nothing_validated", "commits are never aborted, which causes lost updates",
       "transactions.snapshot_isolation", critique},
      {"transactions.cache_over_old_snapshot",
       "a client keeps an old snapshot and overlays its own later commits, so clients see commits in different orders "
       "(long fork, the anomaly G-nonadjacent)",
       "transactions.snapshot_isolation", "Cerone and Gotsman, Analysing Snapshot Isolation, PODC 2016"},
      {"transactions.reads_not_validated",
       "a commit validates only the keys that it writes, which causes write skew (Adya's anomaly G2-item)",
       "transactions.serializable", critique},
      {"transactions.old_snapshot",
       "a client reuses its snapshot for several transactions, which causes stale reads (the anomaly "
       "G-single-realtime)",
       "transactions.strict_serializable",
       "Daudjee and Salem, Lazy Database Replication with Snapshot Isolation, VLDB 2006"},
  };
}

}  // namespace orrery::transactions
