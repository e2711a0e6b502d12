// Stories in which a bug does no harm yet: the invariant is violated by the step that has the bug.
#include "algorithms/raft/commands.hpp"
#include "tests/algorithms/raft/stories.hpp"

namespace orrery::raft::test {

namespace {

constexpr std::uint32_t first_client = 3;

void request_to_leader(Cluster& cluster, std::uint32_t client) {
  cluster.ask(client, put_command("x", "v"), {0});
  cluster.deliver(to(0) && type<kv::Request>());
}
void commit_writes(Cluster& cluster, int count, const std::vector<std::uint32_t>& nodes) {
  for (int i = 0; i < count; ++i) {
    request_to_leader(cluster, first_client);
    cluster.settle(among(nodes));
  }
  cluster.drop();
}
void retry_at_leader(Cluster& cluster) {
  cluster.fire(first_client, kv::Client::retry_timer);
  cluster.deliver(to(0) && type<kv::Request>());
}

void retry_while_pending(Cluster& cluster) {
  lead_everywhere(cluster);
  request_to_leader(cluster, first_client);
  retry_at_leader(cluster);
}
void retry_after_lost_answer(Cluster& cluster) {
  lead_everywhere(cluster);
  commit_writes(cluster, 1, {0, 1, 2});
  retry_at_leader(cluster);
}
void pipeline_is_full(Cluster& cluster) {
  lead_everywhere(cluster);
  for (std::uint32_t client = first_client; client < first_client + 5; ++client) request_to_leader(cluster, client);
  cluster.settle();
}
void follower_is_wiped(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.replace(2);
  cluster.heartbeat(0);
  cluster.settle();
}
void long_old_log_stands(Cluster& cluster) {
  lead_everywhere(cluster);
  request_to_leader(cluster, first_client);
  request_to_leader(cluster, first_client + 1);
  cluster.drop();
  cluster.elect(1, {2});
  cluster.deliver(type<AppendEntries>() && to(2));
  cluster.drop();
  cluster.crash(0);
  cluster.restart(0);
  cluster.stand(0);
  cluster.stand(0);
  cluster.deliver(type<RequestVote>() && to(2));
}
void old_heartbeat_follows_an_entry(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.heartbeat(0);
  const auto late = cluster.take(to(1));
  request_to_leader(cluster, first_client);
  cluster.deliver(to(1));
  cluster.put(late);
  cluster.deliver(to(1));
}
void catch_up_server_2(Cluster& cluster) {
  for (int i = 0; i < 3; ++i) {
    cluster.heartbeat(0);
    cluster.settle();
  }
}
void needs_two_snapshots(Cluster& cluster) {
  lead_everywhere(cluster);
  for (int i = 0; i < 2; ++i) {
    commit_writes(cluster, 5, {0, 1, first_client});
    catch_up_server_2(cluster);
  }
}
void chunk_reply_is_duplicated(Cluster& cluster) {
  lead_everywhere(cluster);
  commit_writes(cluster, 5, {0, 1, first_client});
  cluster.heartbeat(0);
  cluster.settle([](const Flight& flight) { return flight.message.as<InstallSnapshotReply>() == nullptr; });
  cluster.put(cluster.copies(type<InstallSnapshotReply>()));
  cluster.settle();
}
void restarts_from_a_snapshot(Cluster& cluster) {
  lead_everywhere(cluster);
  commit_writes(cluster, 5, {0, 1, 2, first_client});
  cluster.crash(1);
  cluster.restart(1);
}
void restarts_with_a_torn_record(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.slow_disk(1);
  request_to_leader(cluster, first_client);
  cluster.deliver(to(1));
  cluster.crash_torn(1);
  cluster.restart(1);
}
void read_overtakes_a_read_index(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.ask(first_client, Message::of(kv::Get{"x"}), {1});
  cluster.settle([](const Flight& flight) { return flight.message.as<ReadIndexReply>() == nullptr; });
  cluster.ask(first_client + 1, Message::of(kv::Get{"x"}), {1});
  cluster.deliver(type<kv::Request>());
  cluster.deliver(type<ReadIndexReply>());
}
/// The write arrives after the transfer's timeout, and before the operator's next retry.
void operator_retries_a_transfer(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.crash(1);
  cluster.ask(first_client, Message::of(TransferLeadership{"1"}), {0});
  for (int beat = 0; beat < 9; ++beat) {
    cluster.settle();
    if (beat < 5) retry_at_leader(cluster);
    cluster.advance(Options().heartbeat);
    cluster.heartbeat(0);
  }
  request_to_leader(cluster, first_client + 1);
}

}  // namespace

std::vector<Story> cause_stories() {
  const Setup plain{3, 5, {}, {}, {}};
  const Setup snapshots{3, 1, {}, {{"snapshot_every", std::int64_t{2}}, {"keep_entries", std::int64_t{0}}}, {}};
  Setup chunks = snapshots;
  chunks.options["snapshot_chunk"] = std::int64_t{16};
  const Setup read_index{3, 2, {}, {{"reads", std::string("read_index")}}, {}};
  return {
      {"raft.retry_storm", "raft.appends_for_a_reason", plain, retry_while_pending},
      {"raft.retry_not_answered", "raft.retry_is_answered", plain, retry_after_lost_answer},
      {"raft.resend_storm", "raft.resends_for_a_reason", plain, pipeline_is_full},
      {"raft.match_index_survives_wipe", "raft.match_index_acknowledged", plain, follower_is_wiped},
      {"raft.longer_log_wins", "raft.vote_up_to_date", plain, long_old_log_stands},
      {"raft.tail_cut_without_conflict", "raft.keeps_matching_entries", plain, old_heartbeat_follows_an_entry},
      {"raft.stale_snapshot_image", "raft.snapshot_is_committed", snapshots, needs_two_snapshots},
      {"raft.chunk_storm", "raft.resends_for_a_reason", chunks, chunk_reply_is_duplicated},
      {"raft.snapshot_without_sessions", "raft.state_machines_agree", snapshots, restarts_from_a_snapshot},
      {"raft.torn_tail_halts", "raft.restart_keeps_state", plain, restarts_with_a_torn_record},
      {"raft.read_index_for_all", "raft.reads_follow_a_quorum", read_index, read_overtakes_a_read_index},
      {"raft.retry_extends_transfer", "raft.takes_requests", plain, operator_retries_a_transfer},
  };
}

}  // namespace orrery::raft::test
