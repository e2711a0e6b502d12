// Each rule of the Raft specification, with the shortest records that violate it and the nearest that do not.
#include "algorithms/spec/raft_checker.hpp"

#include <functional>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/spec/raft_voters.hpp"
#include "tests/algorithms/spec/scripted_raft.hpp"

namespace orrery::spec::scripted::raft_checker_test {
namespace {

ServerIds ids_in(unsigned bits) {
  ServerIds ids;
  for (unsigned i = 0; i < 5; ++i)
    if ((bits >> i & 1U) != 0) ids.insert(std::to_string(i));
  return ids;
}

}  // namespace

TEST_CASE_FIXTURE(RaftScript, "raft records: a term has one leader, however briefly") {
  report(n1, {.role = follower});
  report(n2, {.role = leader});
  CHECK(violated() == "raft.election_safety");
  CHECK(script.evidence() == "term 1 has two leaders: n1 and n2");
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a leader may print its log again, but not change it") {
  append(n1, leader, 1, {{1, "a"}, {1, "b"}});
  CHECK(violated() == "");
  append(n1, leader, 2, {});
  CHECK(violated() == "raft.leader_append_only");
}

TEST_CASE_FIXTURE(RaftScript, "raft records: logs that share an entry share all before it") {
  SUBCASE("another entry") { append(n2, follower, 1, {{1, "x"}}); }
  SUBCASE("another predecessor") {
    append(n1, leader, 2, {{1, "b"}});
    report(n2, {.role = follower, .term = 3, .from = 2, .entries = {{2, "b"}, {3, "c"}}});
    append(n3, follower, 2, {{1, "b"}, {3, "c"}});
  }
  CHECK(violated() == "raft.log_matching");
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a new leader has the committed entries, or a snapshot of them") {
  commit_b_without_n3();
  SUBCASE("neither") {
    report(n3, {.role = leader, .term = 2});
    CHECK(violated() == "raft.leader_completeness");
    CHECK(script.cites().index == 2);
  }
  SUBCASE("a snapshot") {
    report(n3, {.role = leader, .term = 2, .base = 2});
    CHECK(violated() == "");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a stale entry is never committed, but a snapshot may cover it") {
  commit_b_without_n3();
  report(n3, {.role = follower, .term = 2, .from = 2, .entries = {{2, "stale"}}});
  SUBCASE("committed") {
    report(n3, {.role = follower, .commit = 2});
    CHECK(violated() == "raft.state_machine_safety");
  }
  SUBCASE("covered") {
    report(n3, {.role = follower, .commit = 2, .base = 2, .base_term = 1});
    CHECK(violated() == "");
  }
  SUBCASE("in the snapshot") {
    report(n3, {.role = follower, .base = 2, .base_term = 2});
    CHECK(violated() == "raft.snapshot_is_committed");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: terms and votes do not go back while a server runs") {
  SUBCASE("term") {
    report(n2, {.role = follower, .term = 0});
    CHECK(violated() == "raft.monotonic_term");
  }
  SUBCASE("vote") {
    report(n2, {.role = follower, .vote = ""});
    CHECK(violated() == "raft.vote_once");
  }
  SUBCASE("a new term has a new vote") {
    report(n2, {.role = follower, .term = 2});
    report(n2, {.role = follower, .vote = "n3"});
    CHECK(violated() == "");
  }
  SUBCASE("a crash before any message") {
    script.restart(n2);
    report(n2, {.role = follower, .term = 0, .vote = ""});
    CHECK(violated() == "");
  }
  SUBCASE("a leader's vote") {
    report(n1, {.role = leader, .term = 2, .vote = "n3"});
    CHECK(violated() == "raft.leader_never_votes");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: only a restart lowers the commit index") {
  commit_b_without_n3();
  script.restart(n1);
  report(n1, {.role = follower, .commit = 1});
  CHECK(violated() == "");
  report(n1, {.role = follower, .commit = 0});
  CHECK(violated() == "raft.monotonic_commit_index");
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a leader's indexes for a follower") {
  for (const NodeId node : {n1, n2})
    append(node, node == n1 ? leader : follower, 2, std::vector<RaftEntry>(4, {1, "b"}));
  report(n1, {.role = leader, .match = {{"n2", 5}}, .next = {{"n2", 6}}});
  SUBCASE("match goes back") {
    report(n1, {.role = leader, .match = {{"n2", 4}}});
    CHECK(violated() == "raft.monotonic_match_index");
  }
  SUBCASE("next goes back") {
    report(n1, {.role = leader, .next = {{"n2", 5}}});
    CHECK(violated() == "raft.next_above_match");
  }
  SUBCASE("both are forgotten") {
    report(n1, {.role = leader, .match = {{"n2", 0}}, .next = {{"n2", 0}}});
    CHECK(violated() == "");
  }
  SUBCASE("a new term") {
    report(n1, {.role = leader, .term = 2, .match = {{"n2", 1}}});
    CHECK(violated() == "");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a leader commits an old entry only with one of its own term") {
  report(n2, {.role = leader, .term = 2, .from = 2, .entries = {{2, "b"}}});
  append(n3, follower, 2, {{2, "b"}});
  SUBCASE("alone") {
    report(n2, {.role = leader, .commit = 1});
    CHECK(violated() == "raft.never_commit_previous_terms");
  }
  SUBCASE("together") {
    report(n2, {.role = leader, .commit = 2});
    CHECK(violated() == "");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a commit needs a quorum of the voters") {
  append(n1, leader, 2, {{1, "b"}});
  std::string expected = "raft.quorum_log";
  SUBCASE("one of three") {}
  SUBCASE("a learner's copy") { append(n2, RaftRole::learner, 2, {{1, "b"}}); }
  SUBCASE("only the new half of a joint configuration") {
    report(n1, {.role = leader, .voters = Ids{"n1"}, .old_voters = Ids{"n1", "n2", "n3"}});
  }
  SUBCASE("the only voter") {
    report(n1, {.role = leader, .voters = Ids{"n1"}});
    expected = "";
  }
  report(n1, {.role = leader, .commit = 2});
  CHECK(violated() == expected);
}

TEST_CASE_FIXTURE(RaftScript, "raft records: committed entries stay") {
  commit_b_without_n3();
  SUBCASE("on a server that knows") {
    report(n2, {.role = follower, .commit = 2});
    append(n2, follower, 2, {});
    CHECK(violated() == "raft.committed_log_append_only");
  }
  SUBCASE("on a quorum") {
    script.restart(n2);
    append(n2, follower, 1, {{1, "a"}});
    CHECK(violated() == "raft.quorum_log lost");
  }
  SUBCASE("a leader's own write may be lost") {
    append(n3, follower, 2, {{1, "b"}});
    script.restart(n1);
    append(n1, follower, 1, {{1, "a"}});
    CHECK(violated() == "");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: state machines agree at an index") {
  report(n1, {.role = leader, .applied = 1, .digest = "x"});
  report(n2, {.role = follower, .applied = 1, .digest = "y"});
  CHECK(violated() == "raft.state_machines_agree");
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a leader changes one voter at a time") {
  report(n1, {.role = leader, .commit = 1, .voters = Ids{"n1", "n2", "n3"}});
  report(n1, {.role = leader, .voters = Ids{"n1", "n2", "n3", "n4"}});
  CHECK(violated() == "");
  report(n1, {.role = leader, .voters = Ids{"n1", "n2", "n5", "n6"}});
  CHECK(violated() == "raft.config_safety");
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a follower that only gets snapshots has not caught up") {
  script.stop(n3);
  commit_b_without_n3();
  report(n2, {.role = follower, .commit = 2});
  CHECK(has_caught_up());
  script.resume(n3);
  report(n3, {.role = follower, .base = 2});
  CHECK(!has_caught_up());
  report(n3, {.role = follower, .commit = 2});
  CHECK(has_caught_up());
}

TEST_CASE_FIXTURE(RaftScript, "raft records: rules that lack their fields are listed") {
  CHECK(
      script.checker().unchecked_rules(
          {"raft.state_machines_agree", "raft.snapshot_is_committed", "raft.monotonic_applied_index"}) ==
      Ids{R"(not checked, because no raft record has "match": raft.persisted_before_promise, raft.match_index_replicated, )"
          R"(raft.monotonic_match_index)",
          R"(not checked, because no raft record has "match" or "next": raft.next_above_match)",
          R"(not checked, because no raft record has "voters": raft.only_voters_stand, raft.config_safety)"});
}

TEST_CASE("raft records: configurations overlap unless a plain search finds disjoint majorities") {
  for (unsigned a = 1; a < 32; ++a)
    for (unsigned b = 1; b < 32; ++b) {
      const RaftVoters first{ids_in(a)};
      const RaftVoters second{ids_in(b)};
      bool can_split = false;
      for (unsigned side = 0; side < 32; ++side) {
        const auto is_on_side = [on_side = ids_in(side)](const std::string& id) { return on_side.contains(id); };
        can_split = can_split || (first.has_quorum(is_on_side) && second.has_quorum(std::not_fn(is_on_side)));
      }
      CHECK(first.overlaps(second) == !can_split);
    }
}

}  // namespace orrery::spec::scripted::raft_checker_test
