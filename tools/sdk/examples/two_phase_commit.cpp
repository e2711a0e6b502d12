// Two-phase commit with presumed abort. The planted bug: the coordinator answers before its decision is on disk.
#include <doctest/doctest.h>
#include <orrery/test.hpp>
using namespace std::chrono_literals;
using orrery::Node, orrery::Task;

struct Prepare {
  ORRERY_DESCRIBE(Prepare);
};
struct Vote {
  bool yes;
  ORRERY_DESCRIBE(Vote, yes);
};
struct Inquire {
  ORRERY_DESCRIBE(Inquire);
};
struct Decision {
  bool commit;
  ORRERY_DESCRIBE(Decision, commit);
};

Task<bool> decide(Node& node, bool bug) {
  if (!node.recovered<Prepare>().empty()) co_return !node.recovered<Decision>().empty();  // only commits are logged
  co_await node.persist(Prepare{});
  const auto votes = co_await node.call_all<Vote>(node.group("member"), Prepare{}, 100ms);
  const auto in_favor = std::ranges::count_if(votes, [](const auto& vote) { return vote->yes; });
  if (in_favor < std::ssize(node.group("member"))) co_return false;
  node.append(Decision{true});
  if (!bug) co_await node.sync();
  co_return true;
}

Task<> coordinator(Node& node, bool bug) {
  const bool commit = co_await decide(node, bug);
  for (;;) node.reply(co_await node.receive<Inquire>(), Decision{commit});
}

Task<> member(Node& node, std::optional<bool>& committed) {
  std::vector<Vote> votes = node.recovered<Vote>();
  if (votes.empty()) {
    const auto request = co_await node.receive<Prepare>(200ms);
    votes.push_back({request && node.random(4) < 3});
    co_await node.persist(votes.back());
    if (request) node.reply(request, votes.back());
  }
  if (!votes.back().yes) committed = false;
  while (!committed.has_value())  // after a vote in favor, only the coordinator may decide
    if (const auto decision = co_await node.call<Decision>(node.id("coordinator"), Inquire{}, 100ms))
      committed = decision->commit;
  node.observe(Decision{*committed});
}

orrery::Test commit_test(bool bug) {
  orrery::Test test("two-phase commit");
  test.node("coordinator", [bug](Node& node) { return coordinator(node, bug); }).nodes("member", 2, member);
  test.always("atomic", [](Decision decision, std::set<bool>& outcomes) {
    outcomes.insert(decision.commit);
    return outcomes.size() == 1;
  });
  test.eventually("all decide", 1s, [](const orrery::Cluster& cluster) {
    return std::ranges::all_of(cluster.states<std::optional<bool>>(), &std::optional<bool>::has_value);
  });
  return test;
}

TEST_CASE("two-phase commit is atomic") {
  CHECK(commit_test(false).sometimes("commits", [](Decision decision) { return decision.commit; }).fuzz());
  // The model checker looks only for deadlocks, so liveness is left to the fuzzer.
  CHECK(commit_test(false).dismiss("unchecked.liveness").explore({.crashes = 1, .timers = 0}));
}

TEST_CASE("a decision that is not on disk breaks it") {
  CHECK(commit_test(true).fuzz().violated == "atomic");
  CHECK(commit_test(true).explore({.crashes = 1, .timers = 0}).violated == "atomic");
}
