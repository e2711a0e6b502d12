// The mutants of the replicated lock services: what each does wrong, the rule that it replaces, and the property that
// it should violate first.
#include "algorithms/locking/mutants/service_mutants.hpp"

#include <string_view>
#include <utility>

namespace orrery::locking {

namespace {

struct LockRow {
  ServiceMutants on;
  std::string_view rule;  ///< the rule that it replaces
  MutantSpec spec;
};

template <class Bit>
constexpr std::uint64_t bit(Bit which) {
  return std::uint64_t{1} << static_cast<unsigned>(which);
}
constexpr ServiceMutants on(LockMutant mutant) { return {bit(mutant), 0, 0}; }
constexpr ServiceMutants on(TableMutant mutant) { return {0, bit(mutant), 0}; }
constexpr ServiceMutants on(KeyMutant mutant) { return {0, bit(mutant), 0}; }
constexpr ServiceMutants on(RecipeMutant mutant) { return {0, 0, bit(mutant)}; }

/// Of both services.
std::vector<LockRow> common_rows() {
  using enum LockMutant;
  return {
      {on(never_doubts),
       "LockClientRules::session_deadline",
       {"lock.client_never_doubts", "a client assumes that its session is alive until it is told otherwise",
        "lock.belief_exclusion", "CURATOR-206, consul#1843"}},
      {on(session_from_the_reply),
       "LockClientRules::session_start",
       {"lock.session_from_the_reply", "a client times its session from the reply instead of from the request",
        "lock.belief_exclusion", "violates a rule in Gray and Cheriton (1989)"}},
      {on(fence_not_durable),
       "StorageRules::token_to_persist",
       {"lock.storage_forgets_tokens", "the storage forgets the highest fencing token that it has seen when it crashes",
        "lock.resource_never_goes_back", "invented for Orrery, not taken from a bug report"}},
      {on(expires_at_once),
       "LockServerRules::has_timed_out",
       {"lock.expires_at_once",
        "a new leader immediately expires the sessions of clients that have not yet contacted it", "lock.session_kept",
        "violates a rule in Chubby (2006), §2.9, where a new master waits out the leases of the old one"}},
      {on(acts_in_jeopardy),
       "LockClientRules::suspend_locks",
       {"lock.acts_in_jeopardy",
        "a client keeps using its locks after its session may have expired (Chubby's jeopardy)",
        "lock.belief_exclusion", "violates a rule in Chubby (2006), §2.8"}},
      {on(forgets_release),
       "LockClientRules::request_release",
       {"lock.forgets_release", "a client sends a release once and does not retry if it is lost", "lock.released",
        "CURATOR-678"}},
  };
}

std::vector<LockRow> table_rows() {
  using enum TableMutant;
  return {
      {on(wakes_everybody),
       "LockTableRules::wake",
       {"lock.herd", "releasing a lock wakes all waiters, which must then request it again", "lock.no_herd",
        "ZooKeeper's documentation (Recipes and Solutions) calls this the herd effect"}},
      {on(readers_overtake),
       "LockTableRules::may_skip_queue",
       {"lock.readers_overtake", "a request for a shared lock does not queue behind a waiting writer", "lock.fifo",
        "the second readers-writers problem of Courtois, Heymans and Parnas (1971)"}},
      {on(waiters_overtaken),
       "LockTableRules::may_skip_queue",
       {"lock.waiters_overtaken",
        "a lock is granted to the next client that requests it, ahead of those that are waiting", "lock.fifo",
        "invented for Orrery, not taken from a bug report"}},
      {on(token_forgotten),
       "LockTableRules::issue_token",
       {"lock.token_forgotten", "a lock's fencing token counter is reset when no client holds it", "lock.tokens_grow",
        "invented for Orrery, not taken from a bug report"}},
      {on(one_permit_too_many),
       "LockTableRules::has_free_permit",
       {"lock.one_permit_too_many", "a semaphore grants one permit too many", "lock.permits",
        "invented for Orrery, not taken from a bug report"}},
      {on(drops_anybodys),
       "LockTableRules::session_to_drop",
       {"lock.drops_anybodys", "a release frees the lock without checking which client holds it",
        "lock.release_frees_own", "Redis's guide to distributed locks warns against unlocking with a plain DEL"}},
      {on(drops_all_at_once),
       "LockTableRules::count_after_drop",
       {"lock.drops_all_at_once", "one release undoes several reentrant acquisitions", "lock.reentrancy",
        "invented for Orrery, not taken from a bug report"}},
      {on(dead_keep_their_place),
       "LockTableRules::dequeue",
       {"lock.dead_keep_their_place", "an expired session stays in the wait queues and is granted the lock",
        "lock.only_the_living", "compare CURATOR-678: an orphaned node that blocks all other clients"}},
      {on(leaver_wakes_nobody),
       "LockTableRules::wake_after_waiter_left",
       {"lock.leaver_wakes_nobody",
        "when a client leaves a wait queue, the waiters that could now proceed are not woken", "lock.no_lost_wakeup",
        "invented for Orrery; it is like a lost wakeup with condition variables"}},
      {on(no_delay),
       "SessionRules::delay_to_await",
       {"lock.no_delay",
        "a lock is granted again immediately after its holder's session expires, without waiting for `lock_delay`",
        "lock.lock_delay", "invented for Orrery; Chubby's lock-delay prevents this (Burrows, 2006, §2.4)"}},
      {on(LockMutant::no_session_check),
       "LockClientRules::may_accept_lock",
       {"lock.no_session_check", "a client accepts a lock that it waited for although its session may have expired",
        "lock.taken_in_turn", "etcd#11456, found by Jepsen in 3.4.3"}},
  };
}

std::vector<LockRow> key_rows() {
  using enum KeyMutant;
  using enum RecipeMutant;
  return {
      {on(orphans_stay),
       "KeyTableRules::parents_to_clear",
       {"lock.orphans_stay",
        "the keys of an expired session are not deleted, so one of them eventually reaches the front of the queue and "
        "holds the lock",
        "lock.only_the_living", "compare CURATOR-678: an orphaned node that blocks all other clients"}},
      {on(sequence_as_token),
       "KeyTableRules::token_of_new_key",
       {"lock.sequence_as_token",
        "the fencing token is a key's sequence number within its parent directory, and that counter resets when the "
        "directory is empty",
        "lock.tokens_grow",
        "invented for Orrery; ZooKeeper's transaction ID (zxid) is a safe fencing token because it never resets"}},
      {on(owner_lost),
       "KeyTableRules::is_free",
       {"lock.owner_lost", "a key is granted to a client although another client owns it", "lock.server_exclusion",
        "invented for Orrery, not taken from a bug report"}},
      {on(delay_forgotten),
       "SessionRules::delay_to_await",
       {"lock.no_delay",
        "a lock is granted again immediately after its holder's session expires, without waiting for `lock_delay`",
        "lock.lock_delay", "invented for Orrery; see Consul's documentation on sessions"}},
      {on(makes_anew),
       "RecipeRules::must_look_before_create",
       {"lock.no_guid",
        "after a lost reply, a client creates its key again; the first key is orphaned and blocks all clients",
        "lock.no_orphan",
        "ZooKeeper's documentation (Recipes and Solutions) prevents this with a GUID in the key's name"}},
      {on(takes_old_keys),
       "RecipeRules::is_own_key",
       {"lock.takes_old_keys", "a client mistakes a key from its previous session for its current one", "lock.no_herd",
        "CURATOR-604"}},
      {on(watches_first),
       "RecipeRules::key_to_watch",
       {"lock.watches_first",
        "a waiting client watches the lock holder's key instead of the key just ahead of its own in the queue",
        "lock.no_herd", "ZooKeeper's documentation (Recipes and Solutions) calls this the herd effect"}},
      {on(passes_readers),
       "RecipeRules::excludes",
       {"lock.passes_readers", "a client that wants an exclusive lock does not wait for the shared holders",
        "lock.taken_in_turn", "invented for Orrery, not taken from a bug report"}},
      {on(passes_early),
       "RecipeRules::is_barrier_full",
       {"lock.passes_early", "a barrier opens when one client has yet to arrive", "lock.barrier",
        "invented for Orrery, not taken from a bug report"}},
      {{bit(LockMutant::no_session_check), 0, bit(no_look_at_own)},
       "RecipeRules::still_has_key",
       {"lock.no_session_check",
        "a client accepts a lock that it waited for without checking that its key and session still exist",
        "lock.taken_in_turn", "etcd#11456, found by Jepsen in 3.4.3"}},
  };
}

/// What goes wrong when sessions end, and when somebody is to be told.
std::vector<LockRow> session_rows(LockService service) {
  std::vector<LockRow> rows{
      {on(LockMutant::waits_in_vain),
       "LockClientRules::may_wait_in_session",
       {"lock.waits_in_vain", "a client whose session expires while it waits for a lock keeps waiting in that session",
        "lock.waits_alive", "etcd#19597"}},
      {on(LockMutant::never_expires),
       "LockServerRules::propose_expiry",
       {"lock.never_expires", "a session never expires, however long its client is silent", "lock.session_ends",
        "rustfs#5939: entries of owners that are gone never expire"}},
  };
  if (service == LockService::table) {
    rows.push_back(
        {on(TableMutant::grants_in_silence),
         "LockTableRules::notify",
         {"lock.grants_in_silence", "the next waiter is granted the lock but is not notified", "lock.told_again",
          "invented for Orrery; it is like a lost notification with condition variables"}});
    return rows;
  }
  rows.push_back(
      {on(KeyMutant::awaits_the_gone),
       "KeyTableRules::must_wait_for",
       {"lock.awaits_the_gone", "a client that starts to watch a key that has just been deleted waits forever",
        "lock.told_again", "CURATOR-527, apache/helix#44"}});
  rows.push_back(
      {on(RecipeMutant::keeps_old_place),
       "RecipeRules::key_to_resume_with",
       {"lock.keeps_old_place", "a client with a new session mistakes the key of its old session for its own",
        "lock.belief_exclusion", "CURATOR-696"}});
  return rows;
}

/// What the references tell at once, and other claims late or never.
std::vector<LockRow> step_rows(LockService service) {
  std::vector<LockRow> rows{
      {on(LockMutant::ignores_repeats),
       "LockServerRules::forward_to_raft",
       {"lock.ignores_repeats", "a retried request is dropped as a duplicate and never answered", "lock.request_served",
        "invented for Orrery, not taken from a bug report"}},
      {on(LockMutant::delay_cut_short),
       "LockServerRules::is_delay_over",
       {"lock.delay_cut_short",
        "a leader makes a lock available as soon as it sees that the lock's `lock_delay` has begun, instead of waiting "
        "it out",
        "lock.delay_ends_on_time", "invented for Orrery, not taken from a bug report"}},
      {on(LockMutant::notes_whole_time),
       "LockServerRules::time_left",
       {"lock.notes_whole_time",
        "when the leader logs how much time a silent client's session has left, it records the full `ttl`",
        "lock.time_left_noted", "invented for Orrery, not taken from a bug report"}},
  };
  if (service == LockService::table)
    rows.push_back(
        {on(TableMutant::expires_the_renewed),
         "SessionRules::is_expiry_valid",
         {"lock.expires_the_renewed", "an expiry entry ends a session although a renewal precedes it in the log",
          "lock.sessions_follow_log", "invented for Orrery, not taken from a bug report"}});
  return rows;
}

/// Each gives up or refuses what it should keep or grant.
std::vector<LockRow> overeager_rows() {
  return {
      {on(LockMutant::withdraws_held_lock),
       "LockClientRules::may_withdraw",
       {"lock.withdraws_held_lock",
        "a client whose second acquisition of a lock times out sends a release, which may undo the first",
        "lock.no_forgotten_place", "invented for Orrery, not taken from a bug report"}},
      {on(LockMutant::notes_half_time),
       "LockServerRules::time_left",
       {"lock.notes_half_time", "the leader logs only half of the time that a silent client's session has left",
        "lock.session_kept", "invented for Orrery, not taken from a bug report"}},
      {on(TableMutant::chain_as_deadlock),
       "LockTableRules::deadlock_of",
       {"lock.chain_as_deadlock",
        "a request is refused as a deadlock whenever the lock's holder waits for another lock", "lock.no_deadlock",
        "invented for Orrery, not taken from a bug report"}},
  };
}

const std::vector<LockRow>& lock_rows(LockService service) {
  static const auto with_common = [](LockService which, std::vector<LockRow> rows) {
    for (LockRow& row : common_rows()) rows.push_back(std::move(row));
    for (LockRow& row : session_rows(which)) rows.push_back(std::move(row));
    for (LockRow& row : step_rows(which)) rows.push_back(std::move(row));
    rows.push_back(
        {on(LockMutant::keepalive_follows_retries),
         "LockClientRules::keepalive_server",
         {"lock.keepalive_follows_retries",
          "a client sends keepalives to whichever server its waiting request is trying, and may drop their redirects",
          "lock.holder_keeps_lock", "a bug that Orrery's own client had"}});
    if (which == LockService::table)
      rows.push_back(
          {on(LockMutant::renews_without_pause),
           "LockClientRules::must_renew_at_once",
           {"lock.renews_without_pause", "a client sends the next keepalive as soon as the last one is answered",
            "lock.bounded_messages", "invented for Orrery, not taken from a bug report"}});
    rows.push_back(
        {on(LockMutant::timeout_keeps_session),
         "LockClientRules::abandon_session",
         {"lock.timeout_keeps_session",
          "a client whose release or withdrawal times out keeps renewing its session, and with it the lock",
          "lock.no_forgotten_place", "compare CURATOR-678: an orphaned node that blocks all other clients"}});
    if (which == LockService::keys)
      rows.push_back({on(KeyMutant::disowns_anybodys),
                      "KeyTableRules::may_disown",
                      {"lock.disowns_anybodys", "a release frees a key without checking which session owns it",
                       "lock.release_frees_own", "invented for Orrery, not taken from a bug report"}});
    if (which == LockService::table) rows.append_range(overeager_rows());
    return rows;
  };
  static const std::vector<LockRow> of_table = with_common(LockService::table, table_rows());
  static const std::vector<LockRow> of_keys = with_common(LockService::keys, key_rows());
  return service == LockService::table ? of_table : of_keys;
}

}  // namespace

[[gnu::cold]] std::vector<MutantSpec> lock_mutant_specs(LockService service) {
  std::vector<MutantSpec> specs;
  for (const LockRow& row : lock_rows(service)) specs.push_back(replacing(row.rule, row.spec));
  return specs;
}

ServiceMutants service_mutants(LockService service, std::uint64_t bits) {
  ServiceMutants all;
  const std::vector<LockRow>& rows = lock_rows(service);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if ((bits >> i & 1U) == 0) continue;
    all.of_nodes |= rows[i].on.of_nodes;
    all.of_table |= rows[i].on.of_table;
    all.of_recipe |= rows[i].on.of_recipe;
  }
  return all;
}

}  // namespace orrery::locking
