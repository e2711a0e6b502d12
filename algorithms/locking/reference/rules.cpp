// Names and descriptions of the per-step rules. Each is violated at the step that has the bug, before any harm is done.
#include "algorithms/locking/reference/rules.hpp"

#include <array>
#include <string_view>
#include <utility>

namespace orrery::locking {

std::span<const ClaimInfo> rule_infos() {
  static constexpr std::array infos{
      rule_claim("lock.grants_what_is_free", "A lock is granted if and only if it is free",
                 "A server grants an available lock, with the next fencing token, to the client that requests it, and "
                 "refuses or queues all other requests."),
      rule_claim(
          "lock.frees_what_is_owned", "Only the holder can release a lock",
          "A server frees a lock when its holder releases it, and tells any other client that it is not the holder."),
      rule_claim(
          "lock.expires_on_time", "Leases and sessions expire on time",
          "A server expires a lease or a session as soon as its time is up on the server's own clock, and not before."),
      rule_claim("lock.extends_what_is_held", "Only the holder can extend a lease",
                 "A server extends a lease if and only if it has not expired and belongs to the requesting client."),
      rule_claim("lock.answers_when_safe", "A change is acknowledged once it is durable",
                 "A server acknowledges a change as soon as it is on disk and on enough replicas, and not before."),
      rule_claim("lock.restarts_from_disk", "A server recovers from its disk",
                 "A restarted server resumes from the state in its log. One that has lost its leases refuses requests "
                 "until they must have expired."),
      rule_claim("lock.replicates_in_order", "Replicas get every change in order",
                 "A primary sends each change to its replicas, and its full state with each heartbeat. A replica "
                 "applies changes without gaps and acknowledges what it has."),
      rule_claim("lock.follows_newest_epoch", "Servers follow the newest epoch",
                 "A server follows the newest epoch that it learns of. It starts its own epoch, as primary, when it "
                 "has not heard from the primary for its failover timeout."),
      rule_claim("lock.sessions_follow_log", "The log determines which sessions are open",
                 "A session is open from the log entry that opens it until an entry that expires it, unless a renewal "
                 "reached the log first. Requests are answered according to whether their session is open."),
      rule_claim("lock.keys_follow_log", "The log determines which keys exist",
                 "Keys are created and listed according to the log. Each has a unique revision and exists until it is "
                 "deleted or its session ends."),
      rule_claim(
          "lock.wakes_who_waits", "Waiters are woken",
          "A blocked request is answered when the command that it is waiting for is applied, and at no other time."),
      rule_claim("lock.request_served", "A leader serves each request",
                 "A leader appends a new request to its log, and answers a duplicate with the original response."),
      rule_claim("lock.delay_ends_on_time", "A lock-delay ends on time",
                 "A leader makes a lock available again exactly when its lock-delay (the waiting time after its "
                 "holder's session expired) has passed on the leader's clock."),
      rule_claim("lock.time_left_noted", "A leader checkpoints the remaining session times",
                 "With checkpoints enabled, a leader periodically logs how much time is left for each session whose "
                 "client has gone silent."),
      rule_claim("lock.fences_older_tokens", "The storage rejects only stale tokens",
                 "With fencing, the storage rejects a write if and only if it has seen a newer fencing token."),
      rule_claim("lock.writes_kept", "The storage acknowledges only durable writes",
                 "The storage logs each value with the newest fencing token, and replies once the record is on disk."),
      rule_claim(
          "lock.answer_fits_question", "A reply counts only for its own request",
          "A reply counts once, and only for the request that it answers. No two requests have the same number."),
      rule_claim("lock.asks_again", "A client retries until it gets a reply",
                 "A client retries, at the next server or the one that it is redirected to, until it gets a reply or "
                 "times out."),
      rule_claim("lock.taken_by_quorum", "A lock is acquired from a quorum, in time",
                 "A client acquires a lock if and only if a quorum of servers has granted it and the lease, timed from "
                 "the request, has not expired."),
      rule_claim("lock.follows_recipe", "A client follows its locking protocol",
                 "A client opens a session, and then requests, waits for and acquires the lock by following the "
                 "locking protocol that the option `recipe` selects (ZooKeeper's, etcd's or Consul's)."),
      rule_claim("lock.failed_attempt_undone", "A failed attempt is undone",
                 "A client that fails to acquire a lock, or gives up, releases whatever it may have been granted."),
      rule_claim(
          "lock.renews_what_it_holds", "A client renews only what it holds",
          "A client renews its leases or its session on time, and never renews one that it has lost or given up."),
      rule_claim("lock.belief_ends_on_time", "A client uses a lock exactly as long as it is valid",
                 "A client works under a lock until it is told that it has lost the lock, or until its local lease, "
                 "timed from its last answered request, expires."),
      rule_claim(
          "lock.release_seen_through", "A release is confirmed",
          "A client releases the lock that it acquired, and reports success only after the service has replied."),
      rule_claim(
          "lock.writes_under_own_lock", "A client writes with its own token",
          "A client writes with the fencing token of the lock that it acquired last, and reports the storage's reply."),
      sometimes_claim("lock.stale_answer", "A client receives a reply to a request that is no longer pending.",
                      "delayed or duplicated replies"),
      titled("A renewal arrives after its lease or session has expired",
             sometimes_claim("lock.late_renewal", "A renewal reaches a server after its lease or session has expired.",
                             "delayed renewals, or a paused client")),
      titled("A lock is granted to a waiter that a new leader cannot notify",
             sometimes_claim("lock.woken_unheard",
                             "A waiting client is granted the lock while the leader has no pending request from that "
                             "client to reply to.",
                             "leaders that fail while clients are waiting")),
  };
  static_assert(infos.size() == static_cast<std::size_t>(Rule::woken_unheard) + 1);
  return infos;
}

void add_rules(System& system, std::span<const Rule> rules) {
  BundleSpec own{"reference", {}};
  for (const Rule rule : rules) {
    const ClaimInfo& info = rule_infos()[static_cast<std::size_t>(rule)];
    for (BundleSpec& bundle : system.bundles) bundle.claims.emplace_back(info.name);
    if (info.kind == ClaimKind::step) own.claims.emplace_back(info.name);
  }
  system.bundles.push_back(std::move(own));
}

}  // namespace orrery::locking
