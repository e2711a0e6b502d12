// The paper's sentences, told with a cluster in slow motion. Every claim is judged after every event.
#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/raft/commands.hpp"
#include "tests/algorithms/raft/stories.hpp"

namespace raft_paper_test {

using namespace orrery;
using namespace orrery::raft;
using namespace orrery::raft::test;

using Terms = std::vector<std::uint64_t>;

TEST_CASE("§5.1: if one server's term is smaller, it updates to the larger; a leader out of date reverts to follower") {
  Cluster cluster({});
  cluster.stand(0);
  cluster.settle();
  CHECK(cluster.server(0).role == Role::leader);
  cluster.elect(1, {2});
  cluster.heartbeat(0);
  cluster.settle();
  CHECK(cluster.server(0).role == Role::follower);
  CHECK(cluster.server(0).term == Term{2});
  CHECK(cluster.holds(Claim::two_leaders));
  CHECK(cluster.holds(Claim::leader_elected));
  CHECK(cluster.broken() == "");
}

TEST_CASE("§5.2: a candidate wins with votes from a majority of the full cluster; each server votes for at most one") {
  Cluster cluster({5, 0, {}, {}, {}});
  CHECK_FALSE(cluster.holds(Claim::leader_elected));
  cluster.stand(0);
  cluster.stand(4);
  cluster.deliver(type<RequestVote>() && among({0, 1}));
  cluster.deliver(type<RequestVote>() && among({4, 3}));
  cluster.settle(votes() && among({0, 1, 3, 4}));
  CHECK(cluster.server(0).role == Role::candidate);
  CHECK(cluster.server(4).role == Role::candidate);
  cluster.deliver(type<RequestVote>() && from(0) && to(2));
  cluster.deliver(type<RequestVote>() && from(4) && to(2));
  cluster.settle(votes());
  CHECK(cluster.server(0).role == Role::leader);
  CHECK(cluster.server(4).role == Role::candidate);
  cluster.settle();
  CHECK(cluster.server(4).role == Role::follower);
  CHECK(cluster.server(4).leader == NodeId{0});
  CHECK(cluster.broken() == "");
}

TEST_CASE("thesis §9.5: who refuses a vote does not restart its timer; a candidate that steps down may, or keep it") {
  for (const bool keeps : {false, true}) {
    // Its own timer never begins: what fires then began when it stepped down.
    Cluster cluster({3, 0, {"raft.candidate_waits_forever"}, {{"keep_timer", keeps}}, {}},
                    {{0, journal_of(4, {1})}, {1, journal_of(1, {1, 1})}});
    cluster.stand(1);
    cluster.drop();
    cluster.stand(0);
    cluster.deliver(votes() && to(1));
    CHECK(cluster.server(1).role == Role::follower);
    CHECK(cluster.server(1).voted_for == no_node);
    cluster.stand(1);
    CHECK((cluster.server(1).role == Role::candidate) != keeps);
  }
}

TEST_CASE("§5.2: a vote is on disk before anybody hears of it") {
  Cluster cluster({});
  cluster.slow_disk(0);
  cluster.slow_disk(1);
  cluster.stand(0);
  CHECK(cluster.flying().empty());
  cluster.sync(0);
  cluster.deliver(votes() && to(1));
  CHECK(cluster.copies(type<RequestVoteReply>()).empty());
  cluster.sync(1);
  CHECK(cluster.copies(type<RequestVoteReply>()).size() == 1);
}

TEST_CASE("a cluster of one elects itself and commits when its disk says so") {
  Cluster cluster({1, 1, {}, {}, {}});
  cluster.slow_disk(0);
  cluster.stand(0);
  CHECK(cluster.server(0).role == Role::candidate);
  cluster.sync(0);
  CHECK(cluster.server(0).role == Role::leader);
  CHECK(cluster.server(0).commit_index == LogIndex{0});
  cluster.sync(0);
  CHECK(cluster.server(0).commit_index == LogIndex{1});
  cluster.ask(1, put_command("x", "1"));
  cluster.settle();
  CHECK(cluster.outcomes().empty());
  cluster.sync(0);
  cluster.settle();
  REQUIRE(cluster.outcomes().size() == 1);
  CHECK(cluster.outcomes().front().first == Outcome::ok);
  CHECK(cluster.broken() == "");
}

TEST_CASE("§5.3: an entry is committed once a majority has it; the followers learn that and apply it") {
  Cluster cluster({5, 1, {}, {}, {}});
  cluster.stand(0);
  cluster.settle();
  cluster.ask(5, put_command("x", "1"));
  cluster.deliver(type<kv::Request>());
  cluster.drop(to(3));
  cluster.drop(to(4));
  cluster.deliver(type<AppendEntries>() && to(1));
  cluster.settle(among({0, 1}));
  CHECK(cluster.server(0).commit_index == LogIndex{1});
  cluster.settle(among({0, 2}));
  CHECK(cluster.server(0).commit_index == LogIndex{2});
  cluster.settle();
  cluster.heartbeat(0);
  cluster.settle();
  cluster.heartbeat(0);
  cluster.settle();
  for (std::uint32_t i = 0; i < 5; ++i)
    CHECK(cluster.server(i).machine.state.as<kv::Store>()->pairs.find("x")->value == "1");
  CHECK(cluster.holds(Claim::progress));
  CHECK(cluster.broken() == "");
}

TEST_CASE(
    "§5.3: a leader sends its write to its disk and to its followers at once, and may commit before its own disk "
    "answers") {
  Cluster cluster({});
  cluster.stand(0);
  cluster.settle();
  cluster.slow_disk(0);
  cluster.ask(3, put_command("x", "1"));
  cluster.settle();
  CHECK(cluster.server(0).commit_index == LogIndex{2});
  CHECK(cluster.server(0).durable_index == LogIndex{1});
  CHECK(cluster.broken() == "");
}

TEST_CASE("§5.3: entries go out in batches, ahead of the answers") {
  Cluster cluster(
      {3, 3, {}, {{"max_entries_per_append", std::int64_t{2}}, {"max_entries_in_flight", std::int64_t{3}}}, {}});
  cluster.stand(0);
  cluster.settle();
  for (std::uint32_t client = 3; client < 6; ++client) cluster.ask(client, put_command("x", "1"));
  cluster.deliver(type<kv::Request>());
  CHECK(cluster.copies(type<AppendEntries>() && to(1)).size() == 3);  // one each, none waits for an answer
  cluster.settle();
  CHECK(cluster.outcomes().size() == 3);
  CHECK(cluster.broken() == "");
}

TEST_CASE("no more is on its way to a follower than allowed, and what waits goes out with the answers") {
  const auto ahead = [](const OptionValues& limits) {
    Cluster cluster({3, 5, {}, limits, {}});
    cluster.stand(0);
    cluster.settle();
    for (std::uint32_t client = 3; client < 8; ++client) cluster.ask(client, put_command("x", "1"));
    cluster.deliver(type<kv::Request>());
    const std::size_t messages = cluster.copies(type<AppendEntries>() && to(1)).size();
    cluster.settle();
    CHECK(cluster.outcomes().size() == 5);
    CHECK(cluster.terms(1).size() == 6);
    CHECK(cluster.broken() == "");
    return messages;
  };
  CHECK(ahead({}) == 5);
  CHECK(ahead({{"max_messages_in_flight", std::int64_t{2}}}) == 2);
  CHECK(ahead({{"max_bytes_in_flight", std::int64_t{1}}}) == 1);  // larger than allowed: alone
  CHECK(ahead({{"max_bytes_in_flight", std::int64_t{1'000'000}}}) == 5);
  CHECK(ahead({{"max_bytes_per_append", std::int64_t{1}}, {"max_bytes_in_flight", std::int64_t{1'000'000}}}) == 5);
}

TEST_CASE("thesis §5.1.2: by size, a snapshot is due when the log has outgrown both the limit and the last snapshot") {
  struct Compaction {
    std::uint64_t snapshots = 0;
    std::uint64_t longest_log = 0;
  };
  const auto after_writes_to = [](int keys) {
    Cluster cluster({3,
                     1,
                     {},
                     {{"snapshot_every", std::int64_t{1'000}},
                      {"snapshot_bytes", std::int64_t{4'000}},
                      {"keep_bytes", std::int64_t{2'500}}},
                     {}});
    lead_everywhere(cluster);
    Compaction seen;
    LogIndex last{};
    for (int i = 0; i < 64; ++i) {
      cluster.ask(3, put_command("key" + std::to_string(i % keys), std::string(1'000, 'x')));
      cluster.settle();
      const State& state = cluster.server(0);
      if (std::exchange(last, state.snapshots->last_index) != state.snapshots->last_index) ++seen.snapshots;
      seen.longest_log = std::max<std::uint64_t>(seen.longest_log, state.log.slots.size());
    }
    CHECK(cluster.broken() == "");
    return seen;
  };
  CHECK(after_writes_to(1).snapshots == 15);   // one for every four entries
  CHECK(after_writes_to(1).longest_log == 6);  // those four, and two that are kept
  CHECK(after_writes_to(64).snapshots == 4);   // the state doubles from each to the next
}

TEST_CASE("thesis §5.1: a piece of a snapshot that is lost is sent again; one that only comes twice was not lost") {
  for (const bool lost : {true, false}) {
    Cluster cluster({3,
                     1,
                     {},
                     {{"snapshot_every", std::int64_t{2}},
                      {"keep_entries", std::int64_t{0}},
                      {"snapshot_chunk", std::int64_t{100}}},
                     {}});
    cluster.elect(0, {1});
    cluster.settle(among({0, 1}));
    for (int i = 0; i < 5; ++i) {
      cluster.ask(3, put_command("x", "1"));
      cluster.settle(among({0, 1, 3}));
    }
    cluster.drop();
    const auto second = [](const Flight& flight) {
      const auto* piece = flight.message.as<InstallSnapshot>();
      return piece != nullptr && piece->offset > 0;
    };
    for (int i = 0; i < 20 && cluster.copies(second).empty(); ++i) {
      if (cluster.flying().empty()) cluster.heartbeat(0);
      cluster.deliver([](const Flight&) { return true; });
    }
    REQUIRE(cluster.copies(second).size() == 1);
    if (lost)
      cluster.drop();
    else
      cluster.put(cluster.copies(second));
    cluster.settle();
    CHECK_FALSE(cluster.holds(Claim::snapshot_resumed));
    cluster.heartbeat(0);
    cluster.settle();
    CHECK(cluster.server(2).log.last_index() == cluster.server(0).log.last_index());
    CHECK(cluster.holds(Claim::snapshot_resumed) == lost);
    CHECK(cluster.broken() == "");
  }
}

TEST_CASE("§5.2: each candidate draws its election timeout anew, so that split votes are rare and soon over") {
  Cluster cluster({3, 0, {}, {}, {}});
  cluster.memory(0).election_timeout = Duration(1);
  cluster.stand(0);
  CHECK(cluster.server(0).election_timeout > Duration(1));
}

TEST_CASE("thesis §4.2.1: who joins has no vote before it has caught up") {
  Cluster cluster({4, 1, {}, {{"members", std::vector<NodeId>{{0}, {1}, {2}}}}, {}});
  lead_everywhere(cluster);
  cluster.ask(4, Message::of(AddServer{"3"}));
  const auto votes = [&] {
    const Member* member = cluster.server(0).membership->configurations.back().configuration.find({3});
    return member != nullptr && member->voter;
  };
  for (int i = 0; i < 3; ++i) {
    cluster.settle(among({0, 1, 2, 4}));
    CHECK_FALSE(votes());
    CHECK(cluster.server(0).membership->face == ConfigurationFace{3, 1, false});
    cluster.heartbeat(0);
  }
  cluster.settle();
  CHECK(votes());
}

TEST_CASE("who has lost its disk has no vote before it has caught up again") {
  Cluster cluster({3, 1, {}, {}, {}});
  lead_everywhere(cluster);
  cluster.replace(1);
  cluster.heartbeat(0);
  while (cluster.server(0).membership->configurations.size() == 1 && !cluster.flying().empty())
    cluster.deliver(among({0, 1}));
  const Configuration& configuration = cluster.server(0).membership->configurations.back().configuration;
  REQUIRE(configuration.find({1}) != nullptr);
  CHECK(configuration.find({1})->joining);
  CHECK_FALSE(configuration.find({1})->voter);
}

TEST_CASE("thesis §9.6: who asks whether it may stand names no leader any more") {
  Cluster cluster({3, 0, {}, {{"pre_vote", true}}, {}});
  cluster.elect(0, {1, 2});
  cluster.settle();
  REQUIRE(cluster.server(1).leader == NodeId{0});
  cluster.stand(1);
  CHECK(cluster.server(1).leader == no_node);
}

TEST_CASE("thesis §3.10: a leader may hand over while some member is cut off") {
  for (const int silent : {0, 3}) {
    Cluster cluster({3, 1, {}, {}, {}});
    lead_everywhere(cluster);
    for (int i = 0; i < silent; ++i) {
      cluster.heartbeat(0);
      cluster.settle(among({0, 1}));
      cluster.drop();
    }
    cluster.ask(3, Message::of(TransferLeadership{"1"}));
    cluster.settle();
    CHECK(cluster.server(1).role == Role::leader);
    CHECK(cluster.holds(Claim::transfer_while_cut_off) == (silent > 0));
  }
}

TEST_CASE("figure 7: a leader repairs followers whose logs miss entries, have extra ones, or both") {
  Cluster cluster({7, 0, {}, {}, {}}, {
                                          {0, journal_of(7, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6})},
                                          {1, journal_of(6, {1, 1, 1, 4, 4, 5, 5, 6, 6})},
                                          {2, journal_of(4, {1, 1, 1, 4})},
                                          {3, journal_of(6, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6})},
                                          {4, journal_of(7, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7})},
                                          {5, journal_of(4, {1, 1, 1, 4, 4, 4, 4})},
                                          {6, journal_of(3, {1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3})},
                                      });
  cluster.stand(0);
  cluster.settle();
  CHECK(cluster.server(0).role == Role::leader);  // a, b, e, f vote for it; c and d have more
  const Terms expected{1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8};
  for (std::uint32_t i = 0; i < 7; ++i) CHECK(cluster.terms(i) == expected);
  CHECK(cluster.holds(Claim::conflict_backup_over_terms));
  CHECK(cluster.holds(Claim::entry_overwritten));
  CHECK(cluster.broken() == "");
}

TEST_CASE("figure 7: one rejection a conflicting term is enough") {
  Cluster cluster({3, 0, {}, {}, {}}, {
                                          {0, journal_of(7, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6})},
                                          {1, journal_of(7, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6})},
                                          {2, journal_of(3, {1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3})},
                                      });
  cluster.elect(0, {1});
  int rejections = 0;
  for (int i = 0; i < 20 && !cluster.flying().empty(); ++i) {
    cluster.deliver(to(2) && from(0));
    for (const Flight& flight : cluster.copies(from(2)))
      if (const auto* reply = flight.message.as<AppendEntriesReply>()) rejections += reply->success ? 0 : 1;
    cluster.deliver(to(0) && from(2));
  }
  CHECK(cluster.terms(2) == cluster.terms(0));
  CHECK(rejections == 2);
}

TEST_CASE("§5.4.2, figure 8: an old entry on a majority is not committed, and may be overwritten") {
  Cluster cluster({5, 0, {}, {{"max_entries_per_append", std::int64_t{1}}}, {}});
  tell_figure_8(cluster);
  CHECK(cluster.server(4).role == Role::leader);
  CHECK(cluster.terms(2) == cluster.terms(4));
  CHECK(cluster.terms(4)[1] == 3);
  CHECK(cluster.holds(Claim::entry_overwritten));
  CHECK(cluster.broken() == "");
}

TEST_CASE("§5.4.2: with an entry of its own term on a majority, a leader commits the old ones too") {
  Cluster cluster({});
  cluster.stand(0);
  cluster.settle();
  cluster.ask(3, put_command("x", "1"));
  cluster.deliver(type<kv::Request>());
  cluster.deliver(type<AppendEntries>() && to(1));
  cluster.crash(0);
  cluster.drop();
  cluster.stand(1);
  cluster.settle();
  CHECK(cluster.server(1).commit_index == LogIndex{3});
  CHECK(cluster.server(2).machine.state.as<kv::Store>()->pairs.find("x")->value == "1");
  CHECK(cluster.broken() == "");
}

TEST_CASE(
    "§5.5: a follower that crashes is asked again until it answers; nothing durable is lost, a torn tail is cut") {
  Cluster cluster({});
  cluster.stand(0);
  cluster.settle();
  cluster.slow_disk(2);
  cluster.ask(3, put_command("x", "1"));
  cluster.settle();
  CHECK(cluster.server(2).log.last_index() == LogIndex{2});
  cluster.crash_torn(2);
  cluster.restart(2);
  CHECK(cluster.server(2).log.last_index() == LogIndex{1});
  CHECK(cluster.server(2).commit_index == LogIndex{0});
  CHECK(cluster.holds(Claim::torn_tail_cut));
  cluster.heartbeat(0);
  cluster.drop(to(2));
  cluster.heartbeat(0);
  cluster.settle();
  cluster.sync(2);
  cluster.settle();
  cluster.heartbeat(0);
  cluster.settle();
  CHECK(cluster.server(2).machine.state.as<kv::Store>()->pairs.find("x")->value == "1");
  CHECK(cluster.broken() == "");
}

TEST_CASE("a journal that contradicts itself stops the server") {
  std::vector<Message> gap = journal_of(1, {1, 1});
  gap.erase(gap.begin() + 1);  // index 2 follows nothing
  Cluster contradicts({3, 0, {}, {}, {}}, {{1, gap}});
  CHECK(contradicts.halted(1) == "the records of the journal contradict each other");
  std::vector<Message> rotten = journal_of(1, {1, 1});
  rotten[0] = Message();
  Cluster corrupt({3, 0, {}, {}, {}}, {{1, rotten}});
  CHECK(corrupt.halted(1) == "a record of the journal before the last is corrupt");
}

TEST_CASE("a snapshot that can't be read stops the server: what it stood for is gone") {
  Cluster cluster({3, 1, {}, {{"snapshot_every", std::int64_t{2}}}, {}});
  lead_everywhere(cluster);
  for (int i = 0; i < 3; ++i) {
    cluster.ask(3, put_command("x", "1"));
    cluster.settle();
  }
  cluster.crash(1);
  cluster.rot_checkpoint(1);
  cluster.restart(1);
  CHECK(cluster.halted(1) == "the checkpoint in the journal is corrupt");
  CHECK(cluster.broken() == "");
}

TEST_CASE("§8: a request whose answer was lost is answered again, not carried out again") {
  Cluster cluster({});
  cluster.stand(0);
  cluster.settle();
  cluster.ask(3, Message::of(kv::AppendTo{"x", "a"}));
  cluster.settle([](const Flight& flight) { return flight.message.as<kv::Reply>() == nullptr; });
  cluster.drop();
  cluster.fire(3, kv::Client::retry_timer);  // asks server 1, which knows who leads
  cluster.settle();
  REQUIRE(cluster.outcomes().size() == 1);
  CHECK(cluster.outcomes().front().first == Outcome::ok);
  CHECK(cluster.server(0).machine.state.as<kv::Store>()->pairs.find("x")->value == "a");
  CHECK(cluster.holds(Claim::retried_applied_once));
  CHECK(cluster.broken() == "");
}

TEST_CASE("after a restart of all a new leader answers whoever asks it again, and nobody else its log knows of") {
  Setup setup;
  setup.clients = 20;
  Cluster cluster(setup);
  cluster.stand(0);
  cluster.settle();
  const auto replies = [&] { return cluster.copies(type<kv::Reply>()).size(); };
  for (std::uint32_t client = 3; client < 23; ++client) cluster.ask(client, put_command("x", std::to_string(client)));
  cluster.deliver(type<kv::Request>());
  CHECK(replies() == 0);
  cluster.settle(among({0, 1, 2}));
  CHECK(replies() == 20);
  cluster.drop();  // the answers too: all of them still wait

  for (std::uint32_t server = 0; server < 3; ++server) cluster.crash(server);
  for (std::uint32_t server = 0; server < 3; ++server) cluster.restart(server);
  cluster.stand(1);
  cluster.settle(among({0, 1, 2}));
  REQUIRE(cluster.server(1).role == Role::leader);
  CHECK(cluster.server(1).applied_index == LogIndex{22});  // the first leader's no-op, twenty requests, its own
  CHECK(replies() == 0);
  cluster.fire(7, kv::Client::retry_timer);
  cluster.settle();
  REQUIRE(cluster.outcomes().size() == 1);
  CHECK(cluster.outcomes().front().first == Outcome::ok);
  CHECK(cluster.broken() == "");
}

TEST_CASE(
    "§5.2: a leader cut off from the majority steps down with its uncommitted entries when it hears of its successor") {
  Cluster cluster({});
  cluster.stand(0);
  cluster.settle();
  cluster.ask(3, put_command("x", "1"));
  cluster.deliver(type<kv::Request>());
  cluster.drop();
  cluster.elect(1, {2});
  cluster.settle();
  CHECK(cluster.holds(Claim::deposed_with_uncommitted));
  CHECK(cluster.holds(Claim::entry_overwritten));
  CHECK(cluster.terms(0) == Terms{1, 2});
  CHECK(cluster.broken() == "");
}

TEST_CASE("thesis §6.4.1: a lease is over before the most impatient server can be elected") {
  Setup setup;
  setup.clients = 2;
  setup.options = {{"reads", std::string("lease")}};
  setup.per_node[NodeId{0}]["election_timeout"] =
      DurationRange{std::chrono::milliseconds(400), std::chrono::milliseconds(600)};
  Cluster cluster(setup);
  lead_everywhere(cluster);
  cluster.ask(4, Message::of(kv::Get{"x"}), {0});
  cluster.deliver(to(0));
  CHECK_FALSE(cluster.holds(Claim::lease_missed));  // it had none yet
  cluster.heartbeat(0);
  cluster.settle();
  cluster.advance(std::chrono::milliseconds(200));
  cluster.elect(2, {1});
  cluster.drop();
  cluster.ask(3, Message::of(kv::Get{"x"}), {0});
  cluster.deliver(to(0));
  CHECK(cluster.holds(Claim::lease_missed));
  CHECK(cluster.broken() == "");
}

}  // namespace raft_paper_test
