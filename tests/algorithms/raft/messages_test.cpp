// A leader sends each follower only what it lacks. Bugs here violate no guarantee, but cost messages and time.
#include <string>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "tests/algorithms/raft/stories.hpp"

namespace raft_messages_test {

using namespace orrery;
using namespace orrery::raft;
using namespace orrery::raft::test;

namespace {

/// Delivers until all is quiet. Returns how often a follower refused what it was sent.
std::size_t refusals(Cluster& cluster) {
  const auto refuses = [](const Flight& flight) {
    const auto* reply = flight.message.as<AppendEntriesReply>();
    return reply != nullptr && !reply->success;
  };
  std::size_t refused = 0;
  while (!cluster.flying().empty()) {
    refused += cluster.copies(refuses).size();
    cluster.deliver([](const Flight&) { return true; });
  }
  return refused;
}

}  // namespace

TEST_CASE("after a snapshot a leader goes on with the entry that follows it") {
  for (const int commands : {5, 6}) {  // to the snapshot's end, and beyond
    Cluster cluster({3, 1, {}, {{"snapshot_every", std::int64_t{2}}, {"keep_entries", std::int64_t{0}}}, {}});
    cluster.elect(0, {1});
    cluster.settle(among({0, 1}));
    for (int i = 0; i < commands; ++i) {
      cluster.ask(3, put_command("x", "1"));
      cluster.settle(among({0, 1, 3}));
    }
    cluster.drop();
    cluster.heartbeat(0);
    CHECK(refusals(cluster) == 0);
    CHECK(cluster.server(2).log.last_index() == cluster.server(0).log.last_index());
  }
}

TEST_CASE("a heartbeat follows the last entry of each follower, not of another that is behind") {
  Cluster cluster({3, 1, {}, {}, {}});
  cluster.elect(0, {1, 2});
  cluster.settle();
  for (int i = 0; i < 3; ++i) {
    cluster.ask(3, put_command("x", "1"));
    cluster.settle(among({0, 2, 3}));
  }
  cluster.drop();
  cluster.heartbeat(0);
  cluster.settle(among({0, 2}));
  cluster.deliver(to(1));
  cluster.deliver(from(1));  // it refuses: the leader goes back, for this one alone
  cluster.drop();
  cluster.heartbeat(0);
  const auto sent = [&](std::uint32_t follower) {
    const auto flights = cluster.copies(type<AppendEntries>() && to(follower));
    REQUIRE(flights.size() == 1);
    return flights.front().message.as<AppendEntries>()->prev_log_index;
  };
  CHECK(sent(1) < cluster.server(0).log.last_index());
  CHECK(sent(2) == cluster.server(0).log.last_index());
}

TEST_CASE("after silence a leader resends from a follower's last known entry and is not rejected") {
  Cluster cluster({3, 1, {}, {}, {}});
  lead_everywhere(cluster);
  cluster.ask(3, put_command("x", "1"));
  cluster.settle(among({0, 2, 3}));
  cluster.drop();
  cluster.heartbeat(0);
  cluster.settle(among({0, 2}));
  cluster.drop();
  cluster.heartbeat(0);
  CHECK(refusals(cluster) == 0);
  CHECK(cluster.server(1).log.last_index() == cluster.server(0).log.last_index());
}

TEST_CASE("thesis §6.4: a read asks a quorum at once, and waits for no other heartbeat") {
  Cluster cluster({3, 1, {}, {{"reads", "read_index"}}, {}});
  lead_everywhere(cluster);
  cluster.ask(3, Message::of(kv::Get{"x"}));
  cluster.settle();
  CHECK(cluster.outcomes().size() == 1);
}

TEST_CASE("entries still in flight are not resent with the next heartbeat") {
  Cluster cluster({3, 1, {}, {}, {}});
  lead_everywhere(cluster);
  cluster.ask(3, put_command("x", "1"));
  cluster.deliver(type<kv::Request>());
  const auto late = cluster.take(to(1));
  cluster.heartbeat(0);
  for (const Flight& flight : cluster.copies(type<AppendEntries>() && to(1)))
    CHECK(flight.message.as<AppendEntries>()->prev_log_index == cluster.server(0).log.last_index());
  cluster.put(late);
  cluster.settle();
  CHECK(cluster.server(1).log.last_index() == cluster.server(0).log.last_index());
}

TEST_CASE("a follower sent entries that its snapshot covers requests the entry after the snapshot") {
  Cluster cluster({3, 1, {}, {{"snapshot_every", std::int64_t{2}}, {"keep_entries", std::int64_t{0}}}, {}});
  lead_everywhere(cluster);
  cluster.ask(3, put_command("x", "1"));
  cluster.deliver(type<kv::Request>());
  const auto early = cluster.copies(type<AppendEntries>() && to(1));
  REQUIRE(early.size() == 1);
  cluster.settle();
  for (int i = 0; i < 5; ++i) {
    cluster.ask(3, put_command("x", "1"));
    cluster.settle();
  }
  cluster.put(early);
  cluster.deliver(to(1));
  const auto answers = cluster.copies(type<AppendEntriesReply>() && from(1));
  REQUIRE(answers.size() == 1);
  const auto& reply = *answers.front().message.as<AppendEntriesReply>();
  CHECK_FALSE(reply.success);
  CHECK(reply.conflict_index == cluster.server(1).log.base_index + 1);
}

TEST_CASE("a leader persists a command immediately") {
  const std::string text = R"({"name": "alone", "luck": "quiet", "duration": "5s", "disk": {"sync": "1ms"},
      "system": {"kind": "raft", "nodes": 1}, "check": ["raft"],
      "workload": [{"clients": "c1", "ops": [{"id": "w", "at": "2s", "op": "put x 1"}]}]})";
  CHECK(sim::run(scenario::load("alone.json", text, catalog()).front(), 1).operations.at("w") == "ok");
}

}  // namespace raft_messages_test
