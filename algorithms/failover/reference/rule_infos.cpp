// Names and descriptions of the per-step rules. reference.cpp implements them as functions.
#include <array>

#include "algorithms/failover/reference/rules.hpp"

namespace orrery::failover {

std::span<const ClaimInfo> rule_infos() {
  static constexpr std::array infos{
      rule_claim("failover.on_disk_first", "Promises are durable before they are sent",
                 "Every log record is synced, and a vote, an acceptance, an acknowledgment or a report is sent only "
                 "after its record is on disk."),
      rule_claim(
          "failover.timers_set", "Every wait has a timer",
          "A timer is set for each heartbeat, round of log shipping, lease, queued request and call in progress."),
      rule_claim("failover.promoted_once", "A node is promoted at most once per epoch",
                 "A node becomes primary if and only if a coordinator promotes it, it is not still recovering from a "
                 "lost disk, and the epoch is neither one that it has led before nor superseded by a newer one."),
      rule_claim(
          "failover.newest_epoch_followed", "Nodes follow the newest epoch",
          "A node logs a newer epoch as soon as it learns that another node is primary in it, and at no other time."),
      rule_claim("failover.shipment_taken", "Replicas accept entries that match their log",
                 "A replica appends entries that continue its log, truncates it only at a conflict, and replies with "
                 "how far the logs match."),
      rule_claim("failover.whole_when_caught_up", "A node with a new disk recovers by catching up",
                 "A node that has lost its disk records that it has recovered exactly when it has received all "
                 "committed entries again."),
      rule_claim("failover.heartbeat_true", "Heartbeats are accurate",
                 "A heartbeat goes to every monitor and reports the node's epoch, its role and how much of its log is "
                 "on disk."),
      rule_claim("failover.serves_with_authority", "A primary serves exactly while it is allowed to",
                 "A node serves if and only if it is primary, its promotion is on disk, it has caught up, and it holds "
                 "a lease from a majority."),
      rule_claim("failover.log_shipped", "The primary ships its log",
                 "A primary ships the entries of its own log, starting at each replica's position, and leaves no "
                 "replica waiting."),
      rule_claim("failover.answers_when_settled", "Responses are sent on commit",
                 "A response is sent as soon as all the entries that it depends on are committed, and not before."),
      rule_claim("failover.answers_its_question", "Each request gets its own response",
                 "A node responds to each request once, to its sender, with the request's session and serial number "
                 "and the correct status."),
      rule_claim("failover.logged_once", "A write is logged once",
                 "A primary logs each new write for its shard, and never logs a duplicate."),
      rule_claim("failover.result_from_log", "Results match the commands in the log",
                 "Each result is what executing the commands in the node's log, in order, produces."),
      rule_claim("failover.in_sync_by_rule", "The in-sync set changes correctly",
                 "A primary proposes removing replicas that lag and adding those that have caught up, until the "
                 "monitors accept. It never proposes a set below the minimum size.",
                 "replication=sync"),
      rule_claim("failover.hands_over_all", "A primary hands over when its successor has caught up",
                 "A primary that is asked to hand over does so exactly when its successor has its whole log and no "
                 "response is pending.",
                 "failback=auto"),
      rule_claim("failover.votes_by_promise", "Votes respect promises",
                 "A monitor grants its vote if and only if the epoch is newer than any it has promised, or the same "
                 "candidate asks again. It logs the vote and replies with the configuration that it has accepted.",
                 "decided_by=quorum"),
      rule_claim("failover.lease_by_promise", "Monitors renew only the current primary's lease",
                 "A monitor acknowledges each new heartbeat. It renews a lease if and only if the sender is the "
                 "primary that it knows and it has promised no newer epoch."),
      rule_claim("failover.agrees_by_promise", "Monitors accept no configuration from an old epoch",
                 "A monitor stores and reports the newest configuration, and accepts none from an older epoch than it "
                 "has promised."),
      rule_claim("failover.vacancy_told", "Monitors report when a primary is down",
                 "A monitor tells the other monitors that a shard's primary is down if and only if that primary has "
                 "stopped sending heartbeats or is not serving."),
      rule_claim("failover.stands_with_cause", "No election starts without a cause",
                 "A monitor starts an election, in the next epoch, only if a quorum considers the primary down, a "
                 "handover is due, or an earlier epoch was left unfinished."),
      rule_claim("failover.stands_when_due", "An election starts when a quorum sees the primary down",
                 "A monitor that knows that a quorum considers the primary down, and has nothing to wait for, starts "
                 "an election within its election delay.",
                 "decided_by=quorum"),
      rule_claim("failover.waits_its_time", "Monitors observe their waiting periods",
                 "A monitor gives the coordinator that it voted for time to finish, replaces no primary within "
                 "`recovery_block` of the last failover, and requests no handover soon after a vote."),
      rule_claim("failover.works_for_its_promise", "A superseded coordinator abandons its epoch",
                 "A coordinator that has voted for another monitor, or learned of a newer primary, takes no further "
                 "action in its own epoch."),
      rule_claim("failover.majority_first", "Coordinators wait for a majority",
                 "A coordinator acts only with votes from a majority for its epoch, and promotes a node only after a "
                 "majority has stored the configuration."),
      rule_claim("failover.fences_first", "Coordinators fence before they choose",
                 "A coordinator chooses a different primary only after the old one has handed over, its lease has "
                 "expired, or its port is reported as fenced."),
      rule_claim("failover.successor_by_rule", "Each configuration builds on the previous one",
                 "A coordinator derives a shard's new configuration from the newest one that any of its voters "
                 "reported: the new primary must be eligible in that configuration, and the new in-sync replicas are "
                 "those that remain of the old ones."),
      rule_claim("failover.failover_goes_on", "Coordinators make progress",
                 "A coordinator takes each step as soon as it is allowed to: request votes, fence, choose a primary, "
                 "propose the configuration, and promote."),
      rule_claim("failover.primary_announced", "New primaries are announced",
                 "Once a new primary is serving, a monitor announces it to the clients and tells operators that their "
                 "request is complete."),
      rule_claim("failover.port_kept", "A controller blocks exactly the fenced epochs",
                 "A fencing controller forwards a node's responses unchanged, unless they are from an epoch that it "
                 "was asked to block. It remembers this across restarts.",
                 "fencing=controller"),
      rule_claim("failover.fence_reported", "Fencing is reported once it is in effect",
                 "A controller fences the ports that it is asked to fence, and reports completion to the requester.",
                 "fencing=controller"),
      rule_claim("failover.ends_by_its_answer", "A client matches each response to its request",
                 "A client completes a call with the result in the response that has its session and serial number, or "
                 "as unknown on a timeout."),
      rule_claim("failover.asks_the_same", "A retry is the same request",
                 "Each client call has a unique session and serial number, which every retry reuses."),
      rule_claim("failover.asks_the_newest_primary", "Clients contact the newest primary",
                 "A client first contacts the primary of the newest epoch that it knows of, and follows redirects."),
      titled("A node is promoted twice for the same epoch",
             sometimes_claim("failover.promotion_repeated",
                             "A node receives a second promotion for an epoch in which it has already been primary.",
                             "a duplicate of a `Promote` message arrives late: use the fault `duplicate`")),
      sometimes_claim("failover.coordinator_outvoted", "An elected coordinator votes for a rival in a newer epoch.",
                      "a coordinator is slow to fence while another monitor starts an election: apply the fault "
                      "`delay` to `FenceReport` or `AskVote` messages",
                      "decided_by=quorum"),
      titled("A response arrives during a later call",
             sometimes_claim("failover.late_answer",
                             "The response to an earlier call arrives while a later call is in progress.",
                             "apply the fault `delay` to `Answer` messages for longer than `client_retry`")),
      titled("A restarted primary receives a message from before its restart",
             sometimes_claim(
                 "failover.mail_for_last_life",
                 "A restarted node receives a message that was sent to it as primary before the restart.",
                 "crash a primary for 20 ms while the fault `delay` holds back `ShipReply` or `BeatAck` messages")),
      sometimes_claim("failover.primaries_fall", "A shard has four primaries within five seconds.",
                      "crash the primary every second"),
      sometimes_claim(
          "failover.primary_alone_in_sync", "A primary acknowledges a write while no replica is in sync.",
          "set `min_in_sync` to 0, and partition all replicas from the primary for longer than `drop_after`",
          "replication=sync"),
      sometimes_claim("failover.served_without_one", "A shard serves while one of its nodes has been down for 20 s.",
                      "crash a node permanently: the fault `crash` with `stays`"),
  };
  static_assert(infos.size() == rule_count);
  return infos;
}

}  // namespace orrery::failover
