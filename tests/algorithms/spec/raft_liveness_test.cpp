// When the time limits of Raft's liveness rules run, and when they restart.
#include <chrono>

#include <doctest/doctest.h>

#include "tests/algorithms/spec/scripted_raft.hpp"

namespace orrery::spec::scripted::raft_liveness_test {

using namespace std::chrono_literals;

TEST_CASE_FIXTURE(RaftScript, "raft records: a leader is due while a quorum is up") {
  CHECK(!is_awaited(RaftRule::leader_elected));
  const auto resigned = report(n1, {.role = follower});
  CHECK(is_awaited(RaftRule::leader_elected));
  CHECK(obstacle(RaftRule::leader_elected).cites.events == Events{1, 2, resigned});
  script.stop(n2);
  CHECK(is_awaited(RaftRule::leader_elected));
  script.stop(n3);
  CHECK(!is_awaited(RaftRule::leader_elected));
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a leader is due while all voters are up, even if they disagree") {
  using Names = std::vector<std::string>;
  report(n1, {.role = follower, .voters = Names{"n2", "n3"}});
  report(n2, {.role = follower, .voters = Names{"n2", "n3"}});
  report(n3, {.role = follower, .voters = Names{"n1", "n3"}});
  CHECK(is_awaited(RaftRule::leader_elected));
  script.stop(n1);
  CHECK(!is_awaited(RaftRule::leader_elected));
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a leader whose quorum has left its term does not count") {
  for (const NodeId node : {n2, n3}) report(node, {.role = follower, .term = 2});
  CHECK(is_awaited(RaftRule::leader_elected));
}

TEST_CASE("raft records: a first leader is due once a server has stood twice") {
  Script script(make_raft_checker());
  const auto is_excused = [&] {
    return script.verdicts().marks()[static_cast<std::size_t>(RaftRule::leader_elected)].excused;
  };
  for (const NodeId node : {n1, n2, n3}) script.report(node, RaftRecord{.role = candidate, .term = 1});
  CHECK(is_excused());
  script.report(n1, RaftRecord{.role = candidate, .term = 2});
  CHECK(!is_excused());
}

TEST_CASE("raft records: a slow first election gives later ones more time") {
  for (const Duration first : {Duration(1s), Duration(10s)}) {
    Script script(make_raft_checker());
    const auto is_excused = [&] {
      return script.verdicts().marks()[static_cast<std::size_t>(RaftRule::leader_elected)].excused;
    };
    script.report(n1, RaftRecord{.term = 0});
    CHECK(is_excused());
    script.wait(first);
    script.report(n1, RaftRecord{.role = leader, .term = 1});
    script.report(n1, RaftRecord{.role = follower});
    script.wait(15s);
    script.tick(n1);
    CHECK(is_excused() == (first == 10s));
  }
}

TEST_CASE_FIXTURE(RaftScript, "raft records: a leader with a quorum commits its entries") {
  const auto wait = [&] {
    script.wait(2s);
    script.tick(n1);
  };
  SUBCASE("unless it reports commits only when it appends") {
    wait();
    CHECK(!is_awaited(RaftRule::progress));
  }
  SUBCASE("otherwise") {
    report(n1, {.role = leader, .commit = 1});
    const auto written = append(n1, leader, 2, {{1, "b"}});
    CHECK(!is_awaited(RaftRule::progress));
    wait();
    CHECK(is_awaited(RaftRule::progress));
    CHECK(obstacle(RaftRule::progress).cites.events == Events{written});
    commit_b_without_n3();
    wait();
    CHECK(!is_awaited(RaftRule::progress));
  }
}

TEST_CASE("raft records: a leader may back off for as long as its follower was away") {
  for (const Duration outage : {Duration(1s), Duration(11s), Duration(100s)}) {
    RaftScript run;
    run.script.stop(n3);
    run.commit_b_without_n3();
    run.report(n2, {.role = follower, .commit = 2});
    run.script.wait(outage);
    run.script.resume(n3);
    Duration last_restart{};
    for (Duration passed = 500ms; passed <= 30s; passed += 500ms) {
      run.script.wait(500ms);
      run.script.tick(n1);
      if (!run.is_awaited(RaftRule::catches_up)) last_restart = passed;
    }
    CHECK(last_restart == (outage == 1s ? 0s : 10s));
  }
}

}  // namespace orrery::spec::scripted::raft_liveness_test
