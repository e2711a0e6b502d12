// Properties must not rely on the checked server's memory, which is wrong exactly when they should be violated. These
// tests corrupt one field of a server and detect the result from its disk writes, messages and replies.
#include <doctest/doctest.h>

#include "algorithms/raft/commands.hpp"
#include "tests/algorithms/raft/stories.hpp"

namespace raft_spoilt_memory_test {

using namespace orrery;
using namespace orrery::raft;
using namespace orrery::raft::test;

namespace {

Setup founded_by_three() {
  return {5, 2, {}, {{"members", std::vector<NodeId>{{0}, {1}, {2}}}, {"catch_up_rounds", std::int64_t{0}}}, {}};
}

}  // namespace

TEST_CASE("a server that wrongly believes it has voted withholds its vote") {
  Cluster cluster({3, 0, {}, {}, {}});
  cluster.elect(0, {1});
  cluster.drop();
  cluster.stand(1);
  cluster.memory(2).term = {2};
  cluster.memory(2).voted_for = {0};  // a vote of term 1, kept over the term
  cluster.deliver(type<RequestVote>() && to(2));
  CHECK(cluster.broken() == "raft.vote_not_withheld");
}

TEST_CASE("a server that wrongly believes its log is durable acknowledges too early") {
  Cluster cluster({3, 0, {"raft.ack_before_durable"}, {}, {}});
  cluster.elect(0, {1, 2});
  cluster.slow_disk(1);
  cluster.memory(1).durable = {1000};
  cluster.deliver(type<AppendEntries>() && to(1));
  CHECK(cluster.broken() == "raft.persisted_before_promise");
}

TEST_CASE("a server that forgot a configuration uses an older one than its log has") {
  Cluster cluster(founded_by_three());
  lead_everywhere(cluster);
  cluster.ask(5, Message::of(AddServer{"3"}));
  cluster.settle();
  REQUIRE(cluster.broken() == "");
  Membership& membership = cluster.memory(1).membership.write();
  membership.configurations = {{{}, founding_configuration(std::vector<NodeId>{{0}, {1}, {2}})}};
  cluster.ask(6, put_command("x", "v"));
  cluster.settle();
  CHECK(cluster.broken() == "raft.configuration_of_log");
}

TEST_CASE("a leader that mistakes an older entry for the first of its term changes members too early") {
  Cluster cluster(founded_by_three());
  lead_everywhere(cluster);
  cluster.elect(1, {2});
  cluster.memory(1).term_begins = {1};
  cluster.ask(5, Message::of(AddServer{"3"}), {1});
  cluster.deliver(to(1) && type<kv::Request>());
  CHECK(cluster.broken() == "raft.config_safety");
}

TEST_CASE("a deposed leader that believes it has applied everything replies from its own state") {
  Cluster cluster({3, 2, {"raft.read_without_quorum"}, {}, {}});
  lead_everywhere(cluster);
  cluster.elect(1, {2});
  cluster.settle(among({1, 2}));
  cluster.ask(3, put_command("x", "new"), {1});
  cluster.settle(among({1, 2, 3}));
  cluster.memory(0).applied_index = {1000};
  cluster.ask(4, Message::of(kv::Get{"x"}), {0});
  cluster.deliver(to(0) && type<kv::Request>());
  CHECK(cluster.broken() == "raft.answers_are_fresh");
}

TEST_CASE("a leader that mistakes an old state for the newest returns stale data") {
  Cluster cluster({3, 1, {}, {{"reads", std::string("read_index")}}, {}});
  lead_everywhere(cluster);
  const kv::AnyStateMachine old = cluster.server(0).machine.state;
  cluster.ask(3, put_command("x", "new"));
  cluster.settle();
  cluster.ask(3, Message::of(kv::Get{"x"}));
  cluster.settle();
  REQUIRE(cluster.broken() == "");
  cluster.memory(0).machine.state = old;
  cluster.ask(3, Message::of(kv::Get{"x"}));
  cluster.settle();
  CHECK(cluster.broken() == "raft.answers_are_fresh");
}

TEST_CASE("a deposed leader that believes its lease is valid serves reads under it") {
  Cluster cluster({3, 1, {}, {{"reads", std::string("lease")}}, {}});
  lead_everywhere(cluster);
  cluster.heartbeat(0);
  cluster.settle();
  cluster.advance(std::chrono::seconds(1));
  cluster.elect(1, {2});
  cluster.drop();
  cluster.memory(0).duties.write().lease_from = Monotonic(std::chrono::hours(1));
  cluster.ask(3, Message::of(kv::Get{"x"}), {0});
  cluster.deliver(to(0) && type<kv::Request>());
  CHECK(cluster.broken() == "raft.lease_safety");
}

TEST_CASE("a match index that no follower acknowledged is reported before it leads to a commit") {
  Cluster cluster({5, 1, {}, {}, {"raft.match_index_acknowledged"}});
  cluster.elect(0, {1, 2});
  cluster.settle();
  cluster.heartbeat(0);
  cluster.deliver(type<AppendEntries>() && to(1));
  cluster.ask(5, put_command("x", "v"), {0});
  cluster.deliver(type<kv::Request>());
  REQUIRE(cluster.broken() == "");
  cluster.memory(0).match_index[1] = {2};
  cluster.deliver(type<AppendEntriesReply>());
  CHECK(cluster.broken() == "raft.commits_what_a_quorum_has");
  CHECK(cluster.evidence().find("has match index 2") != std::string::npos);
  CHECK(cluster.server(0).commit_index == LogIndex{1});
}

TEST_CASE("a state that differs from the installed snapshot is reported before it is used") {
  Cluster cluster({3, 1, {}, {{"snapshot_every", std::int64_t{2}}, {"keep_entries", std::int64_t{0}}}, {}});
  cluster.elect(0, {1});
  cluster.settle(among({0, 1}));
  for (int i = 0; i < 5; ++i) {
    cluster.ask(3, put_command("x", "v"), {0});
    cluster.settle(among({0, 1, 3}));
  }
  cluster.drop();
  cluster.heartbeat(0);
  std::vector<Flight> again;
  for (int i = 0; i < 10 && again.empty(); ++i) {
    again = cluster.copies(type<InstallSnapshot>());
    cluster.deliver(among({0, 2}));
  }
  REQUIRE(again.size() == 1);
  REQUIRE(cluster.server(2).applied_index == cluster.server(0).snapshots->last_index);
  REQUIRE(cluster.broken() == "");
  ++cluster.memory(2).machine.sessions_opened;
  cluster.put(again);
  cluster.deliver(type<InstallSnapshot>());
  CHECK(cluster.broken() == "raft.snapshots_travel_whole");
}

}  // namespace raft_spoilt_memory_test
