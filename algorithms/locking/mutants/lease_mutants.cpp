// What each mutant does wrong and the claim that should fall first. A mistake that two recipes can make has a line in
// the lists of both.
#include "algorithms/locking/mutants/lease_mutants.hpp"

#include <string_view>
#include <utility>

namespace orrery::locking {

namespace {

struct Row {
  Mutant mutant;
  std::string_view rule;  ///< the rule that it replaces
  MutantSpec spec;
  std::string_view needs{};
};

const std::vector<Row>& lease_rows() {
  static const std::vector<Row> rows{
      {Mutant::release_without_compare,
       "LeaseServerRules::may_release",
       {"lock.release_without_compare", "a release deletes the lock without checking which client holds it",
        "lock.release_frees_own", "Redis's guide to distributed locks warns against unlocking with a plain DEL"}},
      {Mutant::extends_what_is_over,
       "LeaseServerRules::lease_to_extend",
       {"lock.extends_what_is_over", "a server extends a lease that has already expired", "lock.never_resurrected",
        "compare CURATOR-604, etcd#11456"}},
      {Mutant::no_expiry,
       "LeaseServerRules::remove_expired",
       {"lock.no_expiry", "a lock never expires unless its holder releases it", "lock.progress",
        "a known Redis pitfall: a client takes a lock with SETNX and dies before it sends EXPIRE"}},
      {Mutant::no_delayed_restart,
       "LeaseServerRules::must_delay_restart",
       {"lock.no_delayed_restart", "a server that has lost its locks in a restart resumes serving immediately",
        "lock.server_exclusion", "Redis's guide to distributed locks recommends delayed restarts to prevent this"}},
      {Mutant::token_starts_anew,
       "LeaseServerRules::last_token_at_takeover",
       {"lock.token_starts_anew", "a server resets its fencing token counter when it restarts", "lock.tokens_grow",
        "invented for Orrery; Chubby and etcd avoid this bug by storing the generation number and the revision on "
        "disk"}},
      {Mutant::fence_not_durable,
       "StorageRules::token_to_persist",
       {"lock.fence_not_durable", "the storage forgets the highest fencing token that it has seen when it crashes",
        "lock.resource_never_goes_back", "invented for Orrery, not taken from a bug report"}},
      {Mutant::lease_from_the_reply,
       "LeaseClientRules::lease_start",
       {"lock.lease_from_the_reply", "a client times its lease from the reply instead of from the request",
        "lock.belief_exclusion",
        "violates a rule in Gray and Cheriton (1989); Chubby avoids this bug with a conservative lease timeout at the "
        "client"}},
      {Mutant::never_doubts,
       "LeaseClientRules::deadline",
       {"lock.never_doubts",
        "a client ignores lease expiry and assumes that it holds the lock until it is told otherwise",
        "lock.belief_exclusion", "CURATOR-206, consul#1843"}},
      {Mutant::renewal_gives_up,
       "LeaseClientRules::outlasts_missed_renewal",
       {"lock.renewal_gives_up", "a client stops renewing its lease after the first missing reply",
        "lock.not_given_up_early", "consul PR#912"}},
      {Mutant::renewal_not_counted,
       "LeaseClientRules::end_after_renewal",
       {"lock.renewal_not_counted", "a client renews its lease but does not update its own expiry time",
        "lock.not_given_up_early", "invented for Orrery, not taken from a bug report"}},
      {Mutant::answers_before_disk,
       "LeaseServerRules::is_on_disk",
       {"lock.answers_before_disk", "a server acknowledges a change before it is on disk", "lock.answers_when_safe",
        "invented for Orrery, not taken from a bug report"}},
      {Mutant::fence_not_checked,
       "StorageRules::is_stale",
       {"lock.fence_not_checked", "the storage records the fencing tokens of writes but does not compare them",
        "lock.fences_older_tokens", "invented for Orrery, not taken from a bug report"}},
      {Mutant::takes_any_answer,
       "LeaseClientRules::is_reply_to",
       {"lock.takes_any_answer", "a client accepts a late reply to an earlier request as the reply to its current one",
        "lock.answer_fits_question", "invented for Orrery, not taken from a bug report"}},
      {Mutant::renews_what_is_lost,
       "LeaseClientRules::must_renew",
       {"lock.renews_what_is_lost", "a client keeps renewing a lock that it considers lost",
        "lock.renews_what_it_holds", "invented for Orrery, not taken from a bug report"}},
      {Mutant::writes_unchecked,
       "LeaseClientRules::may_write",
       {"lock.writes_unchecked",
        "a client ignores the option `check_before_write` and writes after it has lost the lock",
        "lock.writes_under_own_lock", "invented for Orrery, not taken from a bug report"}},
      {Mutant::skips_changes,
       "LeaseServerRules::is_next_change",
       {"lock.skips_changes",
        "a replica applies a change although it missed the previous one; has an effect only if there are replicas",
        "lock.replicates_in_order", "invented for Orrery, not taken from a bug report"},
       "nodes>1"},
      {Mutant::follows_old_primary,
       "LeaseServerRules::is_stale_epoch",
       {"lock.follows_old_primary",
        "a server follows a primary from an older epoch than its own; has an effect only if there are replicas",
        "lock.follows_newest_epoch", "invented for Orrery, not taken from a bug report"},
       "nodes>1"},
      {Mutant::asks_one_server,
       "LeaseClientRules::next_server",
       {"lock.asks_one_server",
        "a client keeps retrying an unresponsive server and never tries another; has an effect only if there are "
        "replicas",
        "lock.asks_again", "invented for Orrery, not taken from a bug report"},
       "nodes>1"},
      {Mutant::renewal_postponed,
       "LeaseClientRules::starts_renewal_timer",
       {"lock.renewal_postponed", "each acquisition restarts the timer that renews all of a client's locks",
        "lock.holder_keeps_lock", "a bug that Orrery's own client had"}},
      {Mutant::grants_look_expired,
       "LeaseClientRules::lease_start",
       {"lock.grants_look_expired",
        "a client times its lease with the wrong clock, and discards every grant as expired", "lock.free_lock_acquired",
        "invented for Orrery, not taken from a bug report"}},
      {Mutant::no_unlock_all,
       "LeaseClientRules::servers_to_unlock",
       {"lock.no_unlock", "a client that gets no reply in time does not release the lock that it may have been granted",
        "lock.unlocks_all", "Redis's guide to distributed locks requires unlocking after a failed attempt"}},
      {Mutant::rounds_start_anew,
       "LeaseClientRules::rounds_at_boot",
       {"lock.rounds_start_anew", "a restarted client numbers its requests from 1 again", "lock.requests_distinct",
        "invented for Orrery, not taken from a bug report"}},
      {Mutant::retries_at_once,
       "LeaseClientRules::time_to_retry",
       {"lock.retries_at_once", "a client that is refused a lock tries again without waiting", "lock.bounded_messages",
        "Redis's guide to distributed locks requires a random delay before a retry"}},
      {Mutant::fences_own_token,
       "StorageRules::is_stale",
       {"lock.fences_own_token", "the storage also rejects the newest token, so a holder can write only once",
        "lock.fenced_only_if_stale", "invented for Orrery, not taken from a bug report"}},
      {Mutant::answers_one_sync,
       "StorageRules::awaits_next_sync",
       {"lock.answers_one_sync", "the storage forgets to acknowledge a write that arrives during a sync",
        "lock.stored_is_answered", "invented for Orrery, not taken from a bug report"}},
  };
  return rows;
}

const std::vector<Row>& redlock_rows() {
  static const std::vector<Row> rows{
      {Mutant::no_clock_check,
       "LeaseClientRules::lease_start",
       {"lock.redlock_no_clock_check",
        "a client that has collected its grants does not check whether the lease expired while it waited for them",
        "lock.belief_exclusion",
        "Kleppmann (2016) describes a client that pauses while its grants are in flight and receives them after they "
        "expired"}},
      {Mutant::no_unlock_all,
       "LeaseClientRules::servers_to_unlock",
       {"lock.redlock_no_unlock_all",
        "a client that fails to acquire a lock from a majority does not release it at the servers that granted it",
        "lock.unlocks_all",
        "Redis's guide to distributed locks requires unlocking all instances after a failed attempt"}},
      {Mutant::no_delayed_restart,
       "LeaseServerRules::must_delay_restart",
       {"lock.redlock_no_delayed_restart", "a server that has lost its locks in a restart resumes serving immediately",
        "lock.belief_exclusion",
        "Kleppmann (2016); Redis's guide to distributed locks recommends delayed restarts to prevent this"}},
      {Mutant::quorum_of_half,
       "LeaseClientRules::quorum",
       {"lock.redlock_quorum_of_half", "a client treats exactly half of the servers as a quorum",
        "lock.belief_exclusion", "invented for Orrery, not taken from a bug report"}},
      {Mutant::counts_answers,
       "LeaseClientRules::counts_reply",
       {"lock.redlock_counts_answers", "a client counts replies instead of distinct servers", "lock.belief_exclusion",
        "invented for Orrery; Raft avoids this bug by counting each voter once"}},
      {Mutant::lease_from_the_reply,
       "LeaseClientRules::lease_start",
       {"lock.redlock_lease_from_the_reply", "a client times its lease from the replies instead of from the requests",
        "lock.belief_exclusion",
        "violates a rule in Redis's guide to distributed locks: a lock is valid for the lease minus the time taken to "
        "acquire it"}},
      {Mutant::never_doubts,
       "LeaseClientRules::deadline",
       {"lock.redlock_never_doubts",
        "a client ignores lease expiry and assumes that it holds the lock until it is told otherwise",
        "lock.belief_exclusion", "CURATOR-206, consul#1843"}},
      {Mutant::renewal_gives_up,
       "LeaseClientRules::outlasts_missed_renewal",
       {"lock.redlock_renewal_gives_up", "a client stops renewing its lease after the first missing reply",
        "lock.not_given_up_early", "consul PR#912"}},
      {Mutant::extends_what_is_over,
       "LeaseServerRules::lease_to_extend",
       {"lock.redlock_extends_what_is_over", "a server extends a lease that has already expired",
        "lock.never_resurrected", "compare CURATOR-604, etcd#11456"}},
      {Mutant::no_expiry,
       "LeaseServerRules::remove_expired",
       {"lock.redlock_no_expiry", "a lock never expires unless its holder releases it", "lock.progress",
        "a known Redis pitfall: a client takes a lock with SETNX and dies before it sends EXPIRE"}},
      {Mutant::release_without_compare,
       "LeaseServerRules::may_release",
       {"lock.redlock_release_without_compare", "a release deletes the lock without checking which client holds it",
        "lock.release_frees_own", "Redis's guide to distributed locks warns against unlocking with a plain DEL"}},
      {Mutant::renewal_not_counted,
       "LeaseClientRules::end_after_renewal",
       {"lock.redlock_renewal_not_counted", "a client renews its lease but does not update its own expiry time",
        "lock.not_given_up_early", "invented for Orrery, not taken from a bug report"}},
      {Mutant::retries_at_once,
       "LeaseClientRules::time_to_retry",
       {"lock.redlock_retries_at_once", "a client that is refused a lock tries again without waiting",
        "lock.bounded_messages", "Redis's guide to distributed locks requires a random delay before a retry"}},
  };
  return rows;
}

std::vector<MutantSpec> specs_of(const std::vector<Row>& rows) {
  std::vector<MutantSpec> specs;
  specs.reserve(rows.size());
  for (const Row& row : rows) specs.emplace_back(replacing(row.rule, row.spec)).needs = row.needs;
  return specs;
}

Mutants<Mutant> switched(const std::vector<Row>& rows, std::uint64_t bits) {
  std::uint64_t on = 0;
  for (std::size_t i = 0; i < rows.size(); ++i)
    if ((bits >> i & 1U) != 0) on |= std::uint64_t{1} << static_cast<unsigned>(rows[i].mutant);
  return Mutants<Mutant>(on);
}

}  // namespace

std::vector<MutantSpec> lease_mutant_specs() { return specs_of(lease_rows()); }
std::vector<MutantSpec> redlock_mutant_specs() { return specs_of(redlock_rows()); }
Mutants<Mutant> lease_mutants(std::uint64_t bits) { return switched(lease_rows(), bits); }
Mutants<Mutant> redlock_mutants(std::uint64_t bits) { return switched(redlock_rows(), bits); }

}  // namespace orrery::locking
