// Stories of what goes beyond the core: pre-vote, check-quorum, transfer, members, snapshots, reads without an entry.
// Server 0 usually leads term 1; clients follow the servers.
#include <chrono>

#include "algorithms/raft/commands.hpp"
#include "tests/algorithms/raft/stories.hpp"

namespace orrery::raft::test {

namespace {

using std::chrono::milliseconds;

/// As many writes as `count`, seen by `nodes` and the client, who is the last of them.
void write(Cluster& cluster, int count, const std::vector<std::uint32_t>& nodes) {
  for (int i = 0; i < count; ++i) {
    cluster.ask(nodes.back(), put_command("x", "v"));
    cluster.settle(among(nodes));
  }
  cluster.drop();
}
/// Later than any server waits for a leader before it listens to another.
void wait_long(Cluster& cluster) { cluster.advance(milliseconds(1000)); }

void asks_after_a_vote(Cluster& cluster) {
  cluster.elect(0, {1});
  cluster.drop();
  wait_long(cluster);
  cluster.stand(1);
}
void late_yes_to_a_pre_vote(Cluster& cluster) {
  cluster.stand(0);
  cluster.deliver(type<PreVote>());
  const auto late = cluster.take(type<PreVoteReply>() && from(2));
  cluster.deliver(type<PreVoteReply>());
  cluster.drop();
  cluster.put(late);
  cluster.deliver(votes());
  cluster.drop();
  cluster.elect(1, {2});
}
void two_halves_of_a_joint_configuration(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.ask(5, Message::of(SetVoters{{"0", "3", "4"}}));
  cluster.deliver(to(0));
  cluster.settle(among({0, 3, 4}));
  cluster.drop();
  cluster.elect(3, {0, 4});
  cluster.drop();
  cluster.elect(1, {2});
}
void asks_from_an_old_term(Cluster& cluster) {
  cluster.elect(0, {1});
  cluster.drop();
  wait_long(cluster);
  cluster.stand(2);
  cluster.settle(votes());
}
void deposed_leader_speaks(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.elect(1, {2});
  cluster.drop();
  cluster.heartbeat(0);
  cluster.deliver(to(2));
}
void first_question(Cluster& cluster) {
  cluster.stand(0);
  cluster.deliver(type<PreVote>());
}
void old_leader_returns_at_once(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.crash(0);
  cluster.restart(0);
  cluster.stand(0);
  cluster.deliver(type<PreVote>());
}
void leader_is_gone(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.crash(0);
  wait_long(cluster);
  cluster.stand(1);
  cluster.settle();
}
void hands_over(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.ask(3, Message::of(TransferLeadership{"1"}));
  cluster.settle();
}
void short_log_asks(Cluster& cluster) {
  cluster.elect(0, {1, 2});
  cluster.settle(among({0, 1}));
  cluster.drop();
  wait_long(cluster);
  cluster.stand(2);
  cluster.deliver(type<PreVote>());
}
void stands_against_a_leader(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.heartbeat(0);
  cluster.settle();
  cluster.stand(2);
  cluster.deliver(type<RequestVote>() && to(1));
}
void first_append_comes_again(Cluster& cluster) {
  cluster.elect(0, {1, 2});
  const auto late = cluster.copies(type<AppendEntries>() && to(1));
  cluster.settle();
  write(cluster, 4, {0, 1, 2, 3});
  cluster.put(late);
  cluster.settle();
  write(cluster, 1, {0, 1, 2, 3});
}
void lacks_the_last_of_a_snapshot(Cluster& cluster) {
  cluster.elect(0, {1, 2});
  cluster.deliver(type<AppendEntries>());
  cluster.deliver(type<AppendEntriesReply>());
  cluster.drop(to(2));
  write(cluster, 2, {0, 1, 3});
  for (int i = 0; i < 2; ++i) cluster.heartbeat(0);
  for (int i = 0; i < 20; ++i) cluster.deliver([](const Flight&) { return true; });
}
/// Server 2 knows nothing yet, and the others have compacted all that it lacks.
void compact_without_server_2(Cluster& cluster) {
  cluster.elect(0, {1});
  cluster.settle(among({0, 1}));
  write(cluster, 5, {0, 1, 3});
}
void snapshot_of_an_older_term(Cluster& cluster) {
  compact_without_server_2(cluster);
  cluster.elect(1, {0});
  cluster.settle();
  cluster.heartbeat(1);
  cluster.settle();
}
void snapshot_comes_twice(Cluster& cluster) {
  compact_without_server_2(cluster);
  cluster.heartbeat(0);
  std::vector<Flight> late;
  for (int i = 0; i < 10 && late.empty(); ++i) {
    late = cluster.copies(type<InstallSnapshot>());
    cluster.deliver([](const Flight&) { return true; });
  }
  cluster.settle();
  write(cluster, 1, {0, 1, 2, 3});
  cluster.put(late);
  cluster.settle();
}
void snapshot_over_a_conflict(Cluster& cluster) {
  cluster.elect(2, {1});
  cluster.drop();
  for (std::uint32_t i = 0; i < 12; ++i) {
    cluster.ask(3, put_command("x", "lost"), {2});
    cluster.deliver(to(2));
    cluster.advance(std::chrono::seconds(2));
    cluster.fire(3, kv::Client::retry_timer);
  }
  cluster.drop();
  cluster.elect(0, {1});
  cluster.drop();
  cluster.elect(0, {1});
  cluster.settle(among({0, 1}));
  write(cluster, 5, {0, 1, 3});
  for (int i = 0; i < 3; ++i) {
    cluster.heartbeat(0);
    for (int each = 0; each < 10; ++each) cluster.deliver([](const Flight&) { return true; });
  }
}
void leader_after_a_snapshot(Cluster& cluster) {
  lead_everywhere(cluster);
  write(cluster, 5, {0, 1, 2, 3});
  cluster.elect(1, {2});
  cluster.settle();
}
void snapshot_while_a_server_joins(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.ask(4, Message::of(AddServer{"3"}));
  cluster.settle();
}
void new_leader_is_asked_to_add(Cluster& cluster) {
  cluster.elect(0, {1});
  cluster.ask(4, Message::of(AddServer{"3"}));
  cluster.deliver(to(0) && type<kv::Request>());
}
void asked_for_two_changes(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.ask(4, Message::of(AddServer{"3"}));
  cluster.ask(5, Message::of(RemoveServer{"2"}));
  cluster.deliver(to(0));
}
void voter_does_not_know_of_its_vote(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.ask(4, Message::of(AddServer{"3"}));
  cluster.settle(among({0, 1, 2, 4}));
  cluster.crash(0);
  cluster.drop();
  cluster.stand(1);
  cluster.deliver(type<RequestVote>() && to(3));
}
void learner_keeps_up(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.ask(4, Message::of(AddServer{"3"}));
  for (int i = 0; i < 50; ++i) {
    cluster.settle();
    cluster.advance(Options().heartbeat);
    cluster.heartbeat(0);
  }
}
void stranger_misses_a_leader(Cluster& cluster) { cluster.stand(2); }
void asked_to_remove_itself(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.ask(3, Message::of(RemoveServer{"0"}));
  cluster.deliver(to(0));
}
void removed_leader_returns(Cluster& cluster) {
  asked_to_remove_itself(cluster);
  cluster.drop();
  cluster.crash(0);
  cluster.restart(0);
  cluster.stand(0);
}
void leader_is_lost_in_a_joint_configuration(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.ask(5, Message::of(SetVoters{{"1", "3", "4"}}));
  cluster.deliver(to(0));
  for (int i = 0; i < 3; ++i) cluster.heartbeat(0);
  for (int i = 0; i < 6; ++i) {
    cluster.deliver(type<AppendEntries>());
    cluster.drop(type<AppendEntriesReply>() && from(1));
    cluster.drop(type<AppendEntriesReply>() && from(2));
    cluster.deliver(type<AppendEntriesReply>());
  }
  cluster.crash(0);
  cluster.drop();
  cluster.elect(1, {2, 3, 4});
  cluster.settle();
  cluster.heartbeat(1);
  cluster.settle();
}
void read_before_anything_is_committed(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.ask(3, put_command("x", "new"));
  cluster.settle(among({0, 1, 3}) && [](const Flight& flight) {
    const auto* append = flight.message.as<AppendEntries>();
    return append == nullptr || !append->entries.empty();
  });
  cluster.crash(0);
  cluster.drop();
  cluster.elect(1, {2});
  cluster.drop();
  cluster.ask(4, Message::of(kv::Get{"x"}), {1});
  cluster.deliver(to(1));
  cluster.heartbeat(1);
  cluster.deliver(to(2));
  cluster.deliver(to(1));
}
void lease_that_began_late(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.heartbeat(0);
  cluster.deliver(type<AppendEntries>());
  cluster.advance(milliseconds(140));
  cluster.deliver(type<AppendEntriesReply>());
  cluster.drop();
  cluster.advance(milliseconds(60));
  cluster.elect(2, {1});
  cluster.drop();
  cluster.ask(3, Message::of(kv::Get{"x"}), {0});
  cluster.deliver(to(0));
}

void brings_what_it_read_back(Cluster& cluster) {
  cluster.elect(0, {1});
  cluster.settle(among({0, 1}));
  write(cluster, 3, {0, 1, 3});
  cluster.crash(0);
  cluster.restart(0);
  cluster.elect(0, {1, 2});
  cluster.settle();
}
void change_is_cut_off(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.ask(4, Message::of(AddServer{"3"}));
  cluster.deliver(to(0));
  cluster.drop();
  cluster.elect(1, {2});
  cluster.settle(among({0, 1, 2}));
}

void nobody_answers(Cluster& cluster) {
  lead_everywhere(cluster);
  for (int i = 0; i < 30; ++i) {
    cluster.advance(milliseconds(50));
    cluster.heartbeat(0);
    cluster.drop();
  }
}
void deposed_leader_is_told(Cluster& cluster) {
  deposed_leader_speaks(cluster);
  cluster.deliver(to(0));
}
void hands_over_to_nobody(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.crash(1);
  cluster.ask(3, Message::of(TransferLeadership{"1"}));
  for (int i = 0; i < 12; ++i) {
    cluster.settle(among({0, 2, 3}));
    cluster.advance(milliseconds(50));
    cluster.heartbeat(0);
  }
  cluster.ask(4, put_command("x", "v"));
  cluster.deliver(to(0));
}
void empty_disk_is_asked(Cluster& cluster) {
  lead_everywhere(cluster);
  cluster.replace(1);
  cluster.elect(2, {1});
}

const OptionValues asking{{"pre_vote", true}};
const OptionValues compacting{{"snapshot_every", std::int64_t{2}}, {"keep_entries", std::int64_t{0}}};
OptionValues founded_by(std::vector<NodeId> members, OptionValues more = {}) {
  more["members"] = std::move(members);
  more["catch_up_rounds"] = std::int64_t{0};
  return more;
}
const std::vector<NodeId> first_three{{0}, {1}, {2}};

}  // namespace

std::vector<Story> feature_stories() {
  return {
      {"raft.prevote_clears_vote", "raft.vote_once", {3, 0, {}, asking, {}}, asks_after_a_vote},
      {"raft.prevote_reply_as_vote", "raft.elected_by_quorum", {3, 0, {}, asking, {}}, late_yes_to_a_pre_vote},
      {"raft.union_quorum",
       "raft.elected_by_quorum",
       {5, 1, {}, founded_by(first_three), {}},
       two_halves_of_a_joint_configuration},
      {"raft.prevote_low_term_ignored", "raft.prevote_is_honest", {3, 0, {}, asking, {}}, asks_from_an_old_term},
      {"raft.checkquorum_livelock", "raft.old_terms_answered", {3, 0, {}, {}, {}}, deposed_leader_speaks},
      {"raft.prevote_resets_contact", "raft.prevote_binds_nobody", {3, 0, {}, asking, {}}, first_question},
      {"raft.prevote_rejects_old_leader", "raft.prevote_is_honest", {3, 0, {}, asking, {}}, old_leader_returns_at_once},
      {"raft.leader_id_kept", "raft.prevote_is_honest", {3, 0, {}, asking, {}}, leader_is_gone},
      {"raft.leader_id_kept", "raft.leader_elected", {3, 0, {}, asking, {"raft.prevote_is_honest"}}, leader_is_gone},
      {"raft.prevote_no_log_check", "raft.prevote_is_honest", {3, 0, {}, asking, {}}, short_log_asks},
      {"raft.transfer_blocked", "raft.transferee_stands", {3, 1, {}, asking, {}}, hands_over},
      {"raft.prevote_term_not_learnt", "raft.higher_term_adopted", {3, 0, {}, asking, {}}, asks_from_an_old_term},
      {"raft.removed_server_disrupts",
       "raft.keeps_to_leader",
       {3, 0, {}, {{"check_quorum", true}}, {}},
       stands_against_a_leader},
      {"raft.prev0_append", "raft.leader_has_its_term", {3, 1, {}, compacting, {}}, first_append_comes_again},
      {"raft.prev0_append",
       "raft.log_matching",
       {3, 1, {}, compacting, {"raft.leader_has_its_term"}},
       first_append_comes_again},
      {"raft.snapshot_boundary_ae", "raft.retry_not_empty", {3, 1, {}, compacting, {}}, lacks_the_last_of_a_snapshot},
      {"raft.term_from_snapshot", "raft.monotonic_term", {3, 1, {}, compacting, {}}, snapshot_of_an_older_term},
      {"raft.stale_snapshot_installed",
       "raft.committed_log_append_only",
       {3, 1, {}, compacting, {}},
       snapshot_comes_twice},
      {"raft.stale_snapshot_installed",
       "raft.monotonic_applied_index",
       {3, 1, {}, compacting, {"raft.committed_log_append_only", "raft.monotonic_commit_index"}},
       snapshot_comes_twice},
      {"raft.conflicting_suffix_kept",
       "raft.snapshot_is_committed",
       {3, 1, {}, compacting, {}},
       snapshot_over_a_conflict},
      {"raft.snapshot_loses_data", "raft.serial_applied_once", {3, 1, {}, compacting, {}}, leader_after_a_snapshot},
      {"raft.uncommitted_config_in_snapshot",
       "raft.snapshot_is_committed",
       {4, 1, {}, founded_by(first_three, {{"snapshot_every", std::int64_t{1}}}), {}},
       snapshot_while_a_server_joins},
      {"raft.change_before_noop",
       "raft.config_safety",
       {4, 1, {}, founded_by(first_three), {}},
       new_leader_is_asked_to_add},
      {"raft.two_pending", "raft.config_safety", {4, 2, {}, founded_by(first_three), {}}, asked_for_two_changes},
      {"raft.learner_refuses_vote",
       "raft.vote_not_withheld",
       {4, 1, {}, founded_by(first_three), {}},
       voter_does_not_know_of_its_vote},
      {"raft.learner_campaigns",
       "raft.only_voters_stand",
       {3, 0, {}, founded_by({{0}, {1}}), {}},
       stranger_misses_a_leader},
      {"raft.leader_removes_itself_early", "raft.serves_until_replaced", {3, 1, {}, {}, {}}, asked_to_remove_itself},
      {"raft.joint_never_left",
       "raft.configuration_settles",
       {5, 1, {}, founded_by(first_three), {}},
       leader_is_lost_in_a_joint_configuration},
      {"raft.premature_retirement", "raft.serves_until_replaced", {3, 1, {}, {}, {}}, removed_leader_returns},
      {"raft.readindex_before_noop",
       "raft.answers_are_fresh",
       {3, 2, {}, {{"reads", std::string("read_index")}}, {}},
       read_before_anything_is_committed},
      {"raft.lease_from_receive",
       "raft.lease_safety",
       {3, 1, {}, {{"reads", std::string("lease")}}, {}},
       lease_that_began_late},
      {"raft.sizes_forgotten",
       "raft.append_within_limits",
       {3, 1, {}, {{"max_bytes_per_append", std::int64_t{1}}}, {}},
       brings_what_it_read_back},
      {"raft.config_not_rolled_back",
       "raft.configuration_of_log",
       {4, 1, {}, founded_by(first_three), {}},
       change_is_cut_off},
      {"raft.check_quorum_ignored", "raft.leads_by_quorum", {3, 0, {}, {{"check_quorum", true}}, {}}, nobody_answers},
      {"raft.no_timer_after_leading", "raft.waits_for_leader", {3, 0, {}, {}, {}}, deposed_leader_is_told},
      {"raft.transfer_never_ends", "raft.takes_requests", {3, 2, {}, {}, {}}, hands_over_to_nobody},
      {"raft.lost_disk_votes", "raft.lost_disk_has_no_vote", {3, 0, {}, {}, {}}, empty_disk_is_asked},
      {"raft.catch_up_never_ends", "raft.commands_end", {4, 1, {}, {{"members", first_three}}, {}}, learner_keeps_up},
  };
}

}  // namespace orrery::raft::test
