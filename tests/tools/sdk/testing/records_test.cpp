// A C++ test reports state records, and is checked by the specifications.
#include <string>

#include <doctest/doctest.h>

#include "tests/tools/sdk/testing/support.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::testing::records_test {
namespace {

struct SavedVote {
  std::string vote;
  ORRERY_DESCRIBE(SavedVote, vote);
};

/// Votes for n2 in term 1, and tells it. If `waits_for_disk` is false, the message leaves before the vote is durable.
auto raft_voter(bool waits_for_disk) {
  return [waits_for_disk](Node& node) -> Task<> {
    const bool has_voted = !node.recovered<SavedVote>().empty();
    node.observe(spec::RaftRecord{.term = has_voted ? 1U : 0U, .vote = has_voted ? "n2" : ""});
    co_await node.sleep(10ms);
    node.append(SavedVote{"n2"});
    node.observe(spec::RaftRecord{.term = 1, .vote = "n2"});
    if (waits_for_disk) node.sync_before_sending();
    node.send(node.id("n2"), Ask{});
  };
}

Task<> raft_candidate(Node& node) {
  node.observe(spec::RaftRecord{.role = spec::RaftRole::candidate, .term = 1});
  for (;;) co_await node.receive<Ask>();
}

/// Syncs one record, and then writes two that belong together. At each start, it observes if it has both or neither.
Task<> write_pair(Node& node) {
  node.observe(Seen{node.recovered<Ask>().size() == node.recovered<Answer>().size() ? 1 : 0});
  co_await node.persist(Seen{7});
  node.append(Ask{5});
  co_await node.persist(Answer{5});
}

TEST_CASE_FIXTURE(Fixture, "the diagram of two holders of a lock has the server that granted both") {
  test.conforms_to("lock").node("server", echo).nodes("client", 2, [](Node& node) -> Task<> {
    const auto grant = co_await node.call<Answer>(node.id("server"), Ask{}, 100ms);
    if (grant) node.observe(spec::LockRecord{.state = spec::LockState::held});
  });
  const Report report = test.fuzz({.seeds = 1});
  REQUIRE(report.violated == "lock.belief_exclusion");
  const std::string diagram = tools::read_file(report.diagram).value_or("");
  CHECK(diagram.find(">server<") != std::string::npos);
  CHECK(diagram.find(">Answer") != std::string::npos);
}

}  // namespace

TEST_CASE_FIXTURE(Fixture, "a report names the disk records that a sync made durable, and that a crash lost or kept") {
  test.node("n1", write_pair).always("whole", [](Seen seen) { return seen.value == 1; });
  const Report report = test.explore({.crashes = 1});
  for (const char* words :
       {"n1 syncs `Seen value=7`", ": loses `Answer value=5`, and keeps the unsynced `Ask value=5`"})
    CHECK_MESSAGE(report.text.find(words) != std::string::npos, text_of(report));
}

TEST_CASE_FIXTURE(Fixture, "a vote in a record binds a node once a message has left, which may wait for the disk") {
  for (const bool waits_for_disk : {true, false}) {
    Test voting = test;
    voting.node("n1", raft_voter(waits_for_disk)).node("n2", raft_candidate).conforms_to("raft");
    const Report report = voting.explore({.crashes = 1});
    CHECK_MESSAGE(report.violated == (waits_for_disk ? "" : "raft.monotonic_term"), text_of(report));
    CHECK(report.passed == waits_for_disk);
  }
}

TEST_CASE_FIXTURE(Fixture, "a test's report lists the rules that its records lack fields for") {
  test.node("n1", raft_voter(true)).node("n2", raft_candidate).conforms_to("raft");
  for (const Report& report : {test.run(), test.fuzz({.seeds = 2})}) {
    CHECK_MESSAGE(report.passed, text_of(report));
    CHECK(report.text.find(R"(no raft record has "commit": raft.monotonic_commit_index)") != std::string::npos);
  }
}

TEST_CASE_FIXTURE(Fixture, "a specification that is unknown, or that gets no record, is no pass") {
  test.node("n1", raft_voter(true)).node("n2", raft_candidate);
  const Report idle = Test(test).conforms_to("lock").fuzz({.seeds = 2});
  CHECK(!idle.passed);
  CHECK(idle.text.find(R"(no rule of "lock" was evaluated on a LockRecord)") != std::string::npos);
  CHECK(test.conforms_to("paxos").run().text.find("expected one of raft, lock, ring") != std::string::npos);
}

}  // namespace orrery::testing::records_test
