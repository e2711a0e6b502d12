// The preconditions of Raft's steps: records that violate each, whom the violation names and which events it cites, and
// the nearest records that a correct library prints.
#include <doctest/doctest.h>

#include "tests/algorithms/spec/scripted_raft.hpp"

namespace orrery::spec::scripted::raft_steps_test {

TEST_CASE_FIXTURE(RaftScript, "raft records: a leader needs the votes of a quorum in its term") {
  const auto stood = report(n2, {.role = candidate, .term = 2, .vote = "n2"});
  SUBCASE("the others have voted for another server") {
    const auto second = report(n3, {.role = candidate, .term = 2, .vote = "n3"});
    const auto third = report(n1, {.role = follower, .term = 2, .vote = "n3"});
    report(n2, {.role = leader});
    check_violated("raft.elected_by_quorum", n2, {stood, second, third});
    CHECK(script.evidence() == "n2 leads term 2 with the votes of only 1 of 3 voters");
  }
  SUBCASE("a vote of an earlier term") {
    const auto voted = report(n3, {.role = follower, .term = 2, .vote = "n2"});
    const auto again = report(n2, {.role = candidate, .term = 3, .vote = "n2"});
    report(n2, {.role = leader});
    check_violated("raft.elected_by_quorum", n2, {voted, again});
  }
  SUBCASE("a voter has moved on to a later term") {
    report(n3, {.role = follower, .term = 2, .vote = "n2"});
    report(n3, {.role = candidate, .term = 3, .vote = "n3"});
    report(n2, {.role = leader});
    CHECK(violated() == "");
  }
  SUBCASE("a vote names an ID that no server has") {
    report(n3, {.role = follower, .term = 2, .vote = "10.0.0.2"});
    report(n2, {.role = leader});
    CHECK(violated() == "");
  }
}

TEST_CASE("raft records: a server that reports no votes may have voted") {
  Script script(make_raft_checker());
  for (const NodeId node : {n2, n3}) script.report(node, RaftRecord{.term = 0});
  script.report(n1, RaftRecord{.role = leader, .term = 1, .vote = "n1"});
  CHECK(script.violated() == "");
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a vote goes only to a candidate whose log is up-to-date") {
  append(n1, leader, 2, {{1, "b"}});
  const auto stood = report(n3, {.role = candidate, .term = 2, .vote = "n3"});
  SUBCASE("the voter's log is longer") {
    const auto appended = append(n2, follower, 2, {{1, "b"}});
    report(n2, {.role = follower, .term = 2, .vote = "n3"});
    check_violated("raft.vote_up_to_date", n2, {2, stood, appended});
  }
  SUBCASE("the same record has the longer log") {
    report(n2, {.role = follower, .term = 2, .vote = "n3", .from = 2, .entries = {{1, "b"}}});
    CHECK(violated() == "");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a server stands only until its removal is committed") {
  const auto removed = report(n3, {.role = follower, .voters = Ids{"n1", "n2"}});
  report(n3, {.role = candidate, .term = 2});
  CHECK(violated() == "");
  report(n3, {.role = follower, .commit = 1});
  report(n3, {.role = candidate, .term = 3});
  check_violated("raft.only_voters_stand", n3, {removed});
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a removed server may stand if it does not vote for itself") {
  report(n3, {.role = follower, .commit = 1, .voters = Ids{"n1", "n2"}});
  report(n3, {.role = candidate, .term = 2, .vote = ""});
  CHECK(violated() == "");
  report(n3, {.role = candidate, .term = 3, .vote = "n3"});
  CHECK(violated() == "raft.only_voters_stand");
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a removed server needs a quorum of the others to lead") {
  report(n3, {.role = follower, .commit = 1, .voters = Ids{"n1", "n2"}});
  report(n3, {.role = candidate, .term = 2, .vote = ""});
  report(n2, {.role = follower, .term = 2, .vote = "n3"});
  report(n1, {.role = follower, .term = 2, .vote = ""});
  report(n3, {.role = leader});
  CHECK(violated() == "raft.elected_by_quorum");
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a leader that has voted for another is shown with that vote") {
  report(n3, {.role = candidate, .term = 2});
  const auto voted = report(n3, {.role = candidate, .vote = "n2"});
  report(n3, {.role = leader});
  check_violated("raft.leader_never_votes", n3, {voted});
}

TEST_CASE_FIXTURE(RaftScript, "raft records: only the leader of a term writes its entries") {
  SUBCASE("a follower") {
    append(n2, follower, 2, {{1, "b"}});
    check_violated("raft.leader_has_its_term", n2, {3});
  }
  SUBCASE("a candidate that loses") {
    const auto written = report(n2, {.role = candidate, .term = 2, .from = 2, .entries = {{2, "b"}}});
    report(n3, {.role = leader, .term = 2});
    check_violated("raft.candidate_term_not_in_log", n2, {written});
  }
  SUBCASE("a winner that reports its role late") {
    report(n2, {.role = candidate, .term = 2, .from = 2, .entries = {{2, "b"}}});
    report(n2, {.role = leader});
    CHECK(violated() == "");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: the terms in a log are in order") {
  const auto elected = report(n2, {.role = leader, .term = 3});
  const auto written = append(n2, leader, 2, {{3, "b"}});
  SUBCASE("they decrease") {
    append(n2, leader, 3, {{2, "c"}});
    check_violated("raft.mono_log", n2, {written});
  }
  SUBCASE("one is in the future") {
    append(n2, leader, 3, {{4, "c"}});
    check_violated("raft.mono_log future", n2, {elected});
  }
  SUBCASE("a follower has not saved the term yet") {
    append(n3, follower, 2, {{3, "b"}});
    CHECK(violated() == "");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a follower keeps the entries that its leader has") {
  const auto sent = append(n1, leader, 2, {{1, "b"}});
  const auto stored = append(n2, follower, 2, {{1, "b"}});
  SUBCASE("while it runs") {
    append(n2, follower, 2, {});
    check_violated("raft.cuts_only_conflicts", n2, {3, sent, stored});
  }
  SUBCASE("a later leader lacks them") {
    report(n3, {.role = leader, .term = 2});
    append(n2, follower, 2, {});
    CHECK(violated() == "");
  }
  SUBCASE("a crash before the acknowledgment") {
    report(n1, {.role = leader, .match = {{"n2", 1}}});
    script.restart(n2);
    report(n2, {.role = follower, .term = 1});
    append(n2, follower, 1, {{1, "a"}});
    CHECK(violated() == "");
  }
  SUBCASE("a crash after it") {
    const auto acknowledged = report(n1, {.role = leader, .match = {{"n2", 2}}});
    script.restart(n2);
    append(n2, follower, 1, {{1, "a"}});
    check_violated("raft.persisted_before_promise", n2, {stored, acknowledged});
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a follower has had the entry at its match index") {
  const auto sent = append(n1, leader, 2, {{1, "b"}});
  SUBCASE("never") {
    report(n1, {.role = leader, .match = {{"n2", 2}}});
    check_violated("raft.match_index_replicated", n1, {1, sent});
  }
  SUBCASE("until a later leader replaced it") {
    append(n2, follower, 2, {{1, "b"}});
    report(n3, {.role = leader, .term = 2, .from = 2, .entries = {{2, "c"}}});
    report(n2, {.role = follower, .term = 2, .from = 2, .entries = {{2, "c"}}});
    report(n1, {.role = leader, .match = {{"n2", 2}}});
    CHECK(violated() == "");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: whoever first commits an entry needs a quorum") {
  const auto sent = append(n1, leader, 2, {{1, "b"}});
  SUBCASE("a deposed leader") {
    report(n1, {.role = follower, .term = 2, .commit = 2});
    check_violated("raft.quorum_log follower", n1, {sent});
  }
  SUBCASE("a follower, before its leader reports the commit") {
    report(n2, {.role = follower, .commit = 2, .from = 2, .entries = {{1, "b"}}});
    CHECK(violated() == "");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: an entry may commit under the voters that it was appended with") {
  for (const NodeId node : {n1, n2}) append(node, node == n1 ? leader : follower, 2, {{1, "b"}});
  report(n1, {.role = leader, .commit = 1, .voters = Ids{"n1", "n2"}});
  report(
      n1,
      {.role = leader, .from = 3, .entries = {{1, "move"}}, .voters = Ids{"n1", "n3"}, .old_voters = Ids{"n1", "n2"}});
  append(n2, follower, 3, {{1, "move"}});
  report(n1, {.role = leader, .commit = 2});
  CHECK(violated() == "");
  report(n1, {.role = leader, .commit = 3});
  CHECK(violated() == "raft.quorum_log");
}

TEST_CASE_FIXTURE(RaftScript, "raft records: half of the voters can commit, unless other voters could elect a leader") {
  report(n1, {.role = leader, .voters = Ids{"n1", "n2"}});
  std::string expected = "raft.quorum_log";
  std::uint64_t last = 2;
  SUBCASE("the voters and an entry of this term are committed") {
    report(n1, {.role = leader, .commit = 1});
    append(n1, leader, 2, {{1, "b"}});
    expected = "";
  }
  SUBCASE("only an entry of an earlier term is") {
    report(n1, {.role = leader, .commit = 1});
    report(n1, {.role = leader, .term = 2, .from = 2, .entries = {{2, "b"}}});
  }
  SUBCASE("nothing is") { append(n1, leader, 2, {{1, "b"}}); }
  SUBCASE("a change of voters is not") {
    report(n1, {.role = leader, .commit = 1});
    report(n1, {.role = leader, .from = 2, .entries = {{1, "add"}}, .voters = Ids{"n1", "n2", "n3"}});
    append(n2, follower, 2, {{1, "add"}});
    report(n1, {.role = leader, .commit = 2});
    report(n1, {.role = leader, .from = 3, .entries = {{1, "remove"}}, .voters = Ids{"n1", "n3"}});
    last = 3;
  }
  REQUIRE(violated() == "");
  report(n1, {.role = leader, .commit = last});
  CHECK(violated() == expected);
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a leader may restore a backup after the end of its log") {
  SUBCASE("its followers install it") {
    report(n1, {.role = leader, .base = 5, .base_term = 1, .applied = 5});
    report(n2, {.role = follower, .base = 5, .base_term = 1, .applied = 5});
    CHECK(violated() == "");
  }
  SUBCASE("another leader commits an entry there") {
    report(n1, {.role = leader, .base = 2, .base_term = 1});
    report(n2, {.role = leader, .term = 2, .from = 2, .entries = {{2, "b"}}});
    report(n3, {.role = follower, .term = 2, .from = 2, .entries = {{2, "b"}}});
    report(n2, {.role = leader, .commit = 2});
    REQUIRE(violated() == "");
    report(n1, {.role = follower, .term = 2, .base = 2, .base_term = 1});
    CHECK(violated() == "raft.snapshot_is_committed");
  }
  SUBCASE("a follower may not") {
    report(n2, {.role = follower, .base = 2, .base_term = 1});
    CHECK(violated() == "raft.snapshot_is_committed uncommitted");
  }
  SUBCASE("a snapshot within the log is none") {
    report(n1, {.role = leader, .from = 2, .entries = {{1, "b"}}, .base = 2, .base_term = 1});
    CHECK(violated() == "raft.snapshot_is_committed uncommitted");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: applied, committed and last index are in order") {
  const auto sent = append(n1, leader, 2, {{1, "b"}});
  SUBCASE("a commit index beyond every log") {
    report(n2, {.role = follower, .commit = 100});
    check_violated("raft.applied_within_committed commit", n2, {1});
  }
  SUBCASE("an entry that no quorum has") {
    report(n1, {.role = leader, .applied = 2});
    check_violated("raft.applied_within_committed", n1, {sent});
  }
  SUBCASE("a commit that is reported later") {
    append(n2, follower, 2, {{1, "b"}});
    report(n1, {.role = leader, .applied = 2});
    CHECK(violated() == "");
  }
  SUBCASE("a snapshot that is not reported") {
    commit_b_without_n3();
    report(n3, {.role = follower, .commit = 2, .applied = 2});
    CHECK(violated() == "");
  }
  SUBCASE("a snapshot of an uncommitted entry") {
    report(n1, {.role = leader, .base = 2});
    check_violated("raft.snapshot_is_committed uncommitted", n1, {sent});
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a state machine goes back only to its snapshot") {
  commit_b_without_n3();
  const auto applied = report(n1, {.role = leader, .base = 0, .applied = 2});
  SUBCASE("to an entry") {
    report(n1, {.role = leader, .applied = 1});
    check_violated("raft.monotonic_applied_index", n1, {applied});
  }
  SUBCASE("to the snapshot") {
    report(n1, {.role = leader, .base = 1, .applied = 1});
    CHECK(violated() == "");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: an omitted digest is unchanged") {
  commit_b_without_n3();
  const auto first = report(n1, {.role = leader, .applied = 2, .digest = "ab"});
  report(n2, {.role = follower, .applied = 1, .digest = "a"});
  report(n2, {.role = follower, .applied = 2});
  check_violated("raft.state_machines_agree", n2, {first});
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a membership change waits for a commit") {
  report(n1, {.role = leader, .voters = Ids{"n1", "n2", "n3"}});
  const auto add = [&](std::uint64_t index, const Ids& voters) {
    return report(n1, {.role = leader, .from = index, .entries = {{1, "add"}}, .voters = voters});
  };
  const Ids four{"n1", "n2", "n3", "n4"};
  const Ids five{"n1", "n2", "n3", "n4", "n5"};
  SUBCASE("of an entry of the leader's term") {
    add(2, four);
    check_violated("raft.config_safety new-term", n1, {3});
  }
  SUBCASE("of the previous change") {
    report(n1, {.role = leader, .commit = 1});
    const auto previous = add(2, four);
    add(3, five);
    check_violated("raft.config_safety pending", n1, {previous});
  }
  SUBCASE("both") {
    report(n1, {.role = leader, .commit = 1});
    add(2, four);
    append(n2, follower, 2, {{1, "add"}});
    report(n1, {.role = leader, .commit = 2});
    add(3, five);
    CHECK(violated() == "");
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: an entry without an ID matches any other, and hides no conflict") {
  append(n1, leader, 2, {{1, "null"}});
  const auto known = append(n2, follower, 2, {{1, "b"}});
  CHECK(violated() == "");
  append(n3, follower, 2, {{1, "c"}});
  check_violated("raft.log_matching", n3, {known});
}

}  // namespace orrery::spec::scripted::raft_steps_test
