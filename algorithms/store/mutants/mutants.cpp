// What each mutant does wrong and the claim that should fall first. The mistakes are those that papers on moving data
// warn of and post-mortems tell of; the switches are ours.
#include "algorithms/store/mutants/mutants.hpp"

namespace orrery::store {

[[gnu::cold]] std::vector<MutantSpec> mutant_specs() {
  return {
      replacing("Rules::handoff_replaces",
                {"store.handoff_overwrites_newer",
                 "data from a handoff overwrites the local value, even a newer write that arrived in the meantime",
                 "store.no_acked_write_lost",
                 "invented for Orrery; Dynamo avoids this bug: its versions protect writes that are in flight during a "
                 "handoff "
                 "(DeCandia et al., 2007, §4.4)"}),
      replacing(
          "Rules::is_handoff_complete",
          {"store.owner_before_data",
           "the old ring configurations are dropped as soon as the new one is announced, before the data has moved",
           "store.no_acked_write_lost",
           "invented for Orrery; Vertical Paxos (2009) avoids this bug by waiting for the state transfer"}),
      replacing("Rules::serves",
                {"store.stale_router_accepted", "a storage node serves requests from routers in any epoch",
                 "store.reads_are_fresh",
                 "invented for Orrery; RAMBO (Gilbert, Lynch and Shvartsman) avoids this bug by accounting for stale "
                 "configurations"}),
      replacing("Rules::persist_view",
                {"store.epoch_not_durable", "a storage node does not persist its epoch", "store.monotonic_epoch",
                 "invented for Orrery; it is like a Paxos acceptor that forgets its promise"}),
      replacing("Rules::acknowledge",
                {"store.ack_before_durable", "a storage node acknowledges a write before it is on disk",
                 "store.no_acked_write_lost", "invented for Orrery; etcd had a similar bug (etcd#14370)"}),
      replacing(
          "Rules::must_write_back",
          {"store.no_read_repair",
           "a read returns the newest version that it found without writing it back to a majority",
           "store.reads_are_fresh", "Attiya, Bar-Noy and Dolev (1995) avoid this bug by making reads write back"}),
      replacing("Rules::new_incarnation",
                {"store.wiped_keeps_identity", "a node whose disk was replaced keeps its old identity",
                 "store.no_acked_write_lost",
                 "invented for Orrery; it models a node that has forgotten its data but still counts toward quorums"}),
      replacing("Rules::announce", {"store.same_epoch_twice", "the coordinator announces an epoch before it is on disk",
                                    "store.one_ring_per_epoch", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::hands_off",
                {"store.streams_everything", "a handoff transfers all of the sender's keys, not just those that moved",
                 "store.only_needed_moves", "invented for Orrery, not taken from a bug report"}),
      replacing(
          "Rules::schedule_pull_retry",
          {"store.pull_not_retried", "a node requests its new keys only once, and waits forever if there is no reply",
           "store.readable_again", "invented for Orrery, not taken from a bug report"}),
      replacing("hashing::ReplicaWalk::offer",
                {"store.replicas_on_one_host",
                 "replicas are the next virtual nodes on the ring, even if they belong to the same physical node",
                 "store.replicas_distinct",
                 "Dynamo (§4.3) avoids this bug: its preference list skips positions so that it has distinct physical "
                 "nodes"}),
      replacing("Rules::keeps",
                {"store.forgets_at_once", "a node deletes keys that moved to other nodes before those nodes have them",
                 "store.no_acked_write_lost", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::restart",
                {"store.put_begun_anew",
                 "a put that is interrupted by an epoch change gets a new version, and so takes effect twice",
                 "linearizable", "a real bug that fuzzing found in Orrery's own implementation"}),
      replacing("Rules::number_round",
                {"store.answers_of_any_round",
                 "a router counts a replica's reply to an earlier phase of an operation toward the quorum of the "
                 "current phase",
                 "store.reads_are_fresh", "a real bug that fuzzing found in Orrery's own implementation"}),
      replacing("Rules::persist_end_of_handoff",
                {"store.end_not_written", "the coordinator announces the end of a handoff but never writes it to disk",
                 "store.readable_again", "invented for Orrery; it models a decision that is not persisted"}),
      replacing(
          "Rules::epoch_to_report",
          {"store.synced_when_told",
           "a node reports in its heartbeat that it has all its data as soon as it learns of a new epoch, before the "
           "handoff",
           "store.reports_its_state", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::is_next_batch",
                {"store.any_part_counts",
                 "a node accepts a batch of handed-off keys without checking that it continues the previous batch, "
                 "even if it is "
                 "a delayed duplicate",
                 "store.answer_fits_question", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::counts_reply",
                {"store.answer_counts_twice", "a duplicated reply from one replica counts as two replies",
                 "store.answer_fits_question", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::is_reply_to",
                {"store.any_serial_counts",
                 "a client accepts the reply to an earlier operation as the reply to its current one",
                 "store.answer_fits_question", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::resend_to_replicas",
                {"store.replicas_asked_once", "a router does not retry a replica that has not replied",
                 "store.asks_the_replicas", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::first_configuration_to_read",
                {"store.newest_majority_only",
                 "during a handoff, a read waits for a majority of the new replicas only, and not also of the old ones",
                 "store.waits_for_majority", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::repeats_reply",
                {"store.answer_not_kept", "a request that is retried after its reply was lost gets no reply",
                 "store.carries_out_once", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::presume_alive",
                {"store.restart_suspects_all",
                 "after a restart, the coordinator treats every node that it has not heard from yet as failed",
                 "store.ring_follows_members", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::persist_command",
                {"store.order_not_written", "the coordinator does not persist join and leave requests",
                 "store.obeys_the_operator", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::may_change_router",
                {"store.put_to_next_router", "an unanswered put is sent to another router, which executes it again",
                 "store.client_asks_again", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::outcome_of_timeout",
                {"store.timeout_is_failure", "an operation that times out is reported as failed instead of unknown",
                 "store.client_tells_the_truth", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::write_replaces",
                {"store.last_write_wins", "a replica keeps the write that arrived last, even if its version is older",
                 "store.replica_keeps_newest", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::needs_new_epoch",
                {"store.weight_change_ignored", "the coordinator accepts a weight change, but starts no epoch for it",
                 "store.commands_complete", "invented for Orrery, not taken from a bug report"}),
  };
}

}  // namespace orrery::store
