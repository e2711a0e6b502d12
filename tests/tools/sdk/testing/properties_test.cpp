// The properties of an orrery::Test, and the reports on them.
#include <filesystem>

#include "tests/support/tiers.hpp"
#include "tests/tools/sdk/testing/support.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::testing::properties {
namespace {

using doctest::Contains;

Task<> counter(Node& node, bool syncs) {
  for (int last = static_cast<int>(node.recovered<Answer>().size());;) {
    const auto ask = co_await node.receive<Ask>();
    node.append(Answer{++last});
    if (syncs) co_await node.sync();
    node.reply(ask, Answer{last});
  }
}

Task<> ask_twice(Node& node) {
  for (int i = 0; i < 2; ++i) {
    node.invoke(Call::add, "count", 1);
    const auto answer = co_await node.call<Answer>(node.id("server"), Ask{}, 100ms);
    if (!answer) continue;
    node.complete(answer->value);
    node.observe(Seen{answer->value});
  }
}

Test counter_test(bool syncs) {
  return Test("counter").node("server", [syncs](Node& node) { return counter(node, syncs); }).node("client", ask_twice);
}

bool is_new(Seen seen, std::set<int>& earlier) { return earlier.insert(seen.value).second; }

TEST_CASE_FIXTURE(Fixture, "a failure has its seed, steps and diagram, and stays red until the bug is fixed") {
  const Test buggy = counter_test(false).always("is unique", is_new);
  const Report report = buggy.fuzz();
  REQUIRE_MESSAGE(report.violated == "is unique", report);
  CHECK(text_of(report) == Contains("minimized"));
  CHECK(text_of(report) == Contains("server crashes"));
  CHECK(text_of(report) == Contains("client receives `Answer value=1` from server"));
  CHECK(std::filesystem::exists(report.diagram));
  CHECK(buggy.run(report.seed.value()).violated == "is unique");
  const Report again = buggy.recheck(report.file);
  CHECK_FALSE(again);
  CHECK(again.violated == "is unique");
  CHECK(std::filesystem::exists(again.file));

  const Test fixed = counter_test(true).always("is unique", is_new);
  CHECK(fixed.fuzz({.seeds = 200}));
  CHECK(fixed.recheck(report.file));
}

TEST_CASE_FIXTURE(Fixture, "a minimized failure has no delay that the test rules out, so it passes after the fix" *
                               tier::slow()) {
  test.node("server", echo).always("answered", [](Seen answered) { return answered.value == 1; });
  const auto with_timeout = [&](Duration timeout) {
    return Test(test).node("client", [timeout](Node& node) -> Task<> {
      const auto answer = co_await node.call<Answer>(node.id("server"), Ask{}, timeout);
      node.observe(Seen{answer ? 1 : 0});
    });
  };
  const Report report = with_timeout(15ms).fuzz();
  REQUIRE(report.violated == "answered");
  CHECK(with_timeout(21ms).recheck(report.file));
}

TEST_CASE_FIXTURE(Fixture, "a minimized failure has no longer fault than the test allows") {
  test.node("server", echo).always("answered", [](Seen answered) { return answered.value == 1; });
  test.scenario(R"({"faults+": [{"at": "0s", "pause": "server", "for": "100ms"}]})");
  const auto with_timeout = [&](Duration timeout) {
    return Test(test).node("client", [timeout](Node& node) -> Task<> {
      const auto answer = co_await node.call<Answer>(node.id("server"), Ask{}, timeout);
      node.observe(Seen{answer ? 1 : 0});
    });
  };
  const Report report = with_timeout(50ms).fuzz();
  REQUIRE(text_of(report) == Contains(", minimized)"));
  CHECK(with_timeout(121ms).recheck(report.file));
}

TEST_CASE_FIXTURE(Fixture, "a minimized failure does not move a crash to a reliable node" * tier::slow()) {
  // The bug needs a crash and a random choice. A crash of peer2 would fail in the same way, and more simply.
  const auto with_bug = [](bool has_bug) {
    const auto code = [has_bug](Node& node) -> Task<> {
      const bool may_repeat = node.index() == 1 || (has_bug && node.random(16) == 5);
      if (!node.recovered<Ask>().empty() && may_repeat) node.observe(Seen{1});
      node.observe(Seen{0});
      co_await node.persist(Ask{});
    };
    return Test("boots").nodes("peer", 2, code).faults({.reliable = {"peer2"}}).always("once", [](Seen repeated) {
      return repeated.value == 0;
    });
  };
  const Report report = with_bug(true).fuzz();
  REQUIRE(report.violated == "once");
  CHECK(text_of(report) != Contains("peer2 crashes"));
  CHECK(with_bug(false).recheck(report.file));
}

TEST_CASE_FIXTURE(Fixture, "neither minimizing nor rechecking moves a fault from the time that the test gave it") {
  test.node("server", [](Node& node) -> Task<> {
    node.observe(Seen{});
    co_return;
  });
  test.scenario(R"({"faults+": [{"at": "1s", "crash": "server", "for": "10ms"}]})");
  const auto restarts_at = [&](Duration time) {
    return Test(test).always(
        "on time", [time](Seen, const Cluster& cluster) { return cluster.now() == 0s || cluster.now() == time; });
  };
  const Report report = restarts_at(1s).fuzz();
  REQUIRE(report.violated == "on time");
  CHECK(restarts_at(1010ms).recheck(report.file));
}

TEST_CASE_FIXTURE(Fixture, "the report of a long run shows its early faults and their end, and saves all steps") {
  test.node("server", echo).node("client", [](Node& node) -> Task<> {
    for (int i = 0; i < 100; ++i) co_await node.call<Answer>(node.id("server"), Ask{i}, 30ms);
    node.observe(Seen{});
  });
  test.scenario(R"({"faults+": [{"at": "0s", "isolate": "server", "for": "20ms"}]})");
  const Report report = test.always("unfinished", [](Seen) { return false; }).run();
  CHECK(text_of(report) == Contains("`Ask value=0` from client to server is lost"));
  CHECK(text_of(report) == Contains("server is reachable again"));
  CHECK(text_of(report) == Contains(" steps omitted"));
  CHECK(text_of(report) != Contains("value=50"));
  CHECK(tools::read_file(folder.at("sample/steps.txt")).value_or("").find("value=50") != std::string::npos);
}

TEST_CASE_FIXTURE(Fixture, "a counterexample stays red after an edit that invalidates its steps") {
  // Without faults, only the model checker lets the time-out come first.
  test.node("server", echo).always("answered", [](Seen answered) { return answered.value == 1; });
  const auto with_client = [&](bool logs_first) {
    return Test(test).node("client", [logs_first](Node& node) -> Task<> {
      if (logs_first) co_await node.persist(Ask{});
      const auto answer = co_await node.call<Answer>(node.id("server"), Ask{}, 1s);
      node.observe(Seen{answer ? 1 : 0});
    });
  };
  CHECK(with_client(true).recheck(with_client(false).explore().file).violated == "answered");
}

TEST_CASE_FIXTURE(Fixture, "a reliable node crashes in neither search") {
  Test buggy = counter_test(false).always("unique", is_new);
  CHECK_FALSE(buggy.explore({.crashes = 1, .timers = 1}));
  CHECK(buggy.faults({.reliable = {"server"}}).explore({.crashes = 1, .timers = 1}));
  CHECK(buggy.fuzz({.seeds = 200}));
}

TEST_CASE_FIXTURE(Fixture, "a lambda's captures are copied with the world") {
  const auto unique = [earlier = std::set<int>()](Seen seen) mutable { return is_new(seen, earlier); };
  CHECK(counter_test(false).always("unique", unique).explore({.crashes = 1, .timers = 1}).violated == "unique");
  CHECK(counter_test(true).always("unique", unique).explore({.crashes = 1, .timers = 1}));
}

TEST_CASE_FIXTURE(Fixture, "a captured constant does not keep the model checker from merging states") {
  const auto states_with = [](auto invariant) {
    return counter_test(true).always("fine", invariant).explore({.crashes = 1, .timers = 1}).states;
  };
  CHECK(states_with([most = 5U](const Cluster& cluster) { return cluster.group("client").size() < most; }) ==
        states_with([](const Cluster& cluster) { return cluster.group("client").size() < 5; }));
}

TEST_CASE_FIXTURE(Fixture, "linearizability catches a lost and a repeated increment" * tier::slow()) {
  const auto checked = [](bool syncs) {
    return counter_test(syncs).linearizable("counter").faults({.duplicates = false});
  };
  CHECK(checked(true).fuzz({.seeds = 200}));
  CHECK(checked(true).explore({.crashes = 1, .timers = 1}));
  CHECK(checked(false).fuzz().violated == "linearizable");
  CHECK(text_of(checked(true).explore({.duplicates = 1})) == Contains("cannot be linearized"));
}

TEST_CASE_FIXTURE(Fixture, "an operation that never ends does not hide a violation") {
  test.nodes("client", 2, [](Node& node) -> Task<> {
    node.invoke(Call::read, "x");
    co_await node.sleep(node.index() == 0 ? 1h : 1ms);
    node.complete(7);
  });
  CHECK(test.linearizable().run().violated == "linearizable");
}

TEST_CASE_FIXTURE(Fixture, "a test does not pass if its operations keep failing") {
  const auto with_failures_from = [this](int first_failure) {
    Test own = test;
    own.node("client", [first_failure](Node& node) -> Task<> {
      for (int i = 0;; ++i) {
        node.invoke(Call::read, "x");
        co_await node.sleep(50ms);
        if (i < first_failure || i % 4 != 0)
          node.complete(0);
        else
          node.fail();
      }
    });
    return own.linearizable("counter").faults(Faults::none()).duration(60s).run();
  };
  CHECK(with_failures_from(1'000'000));
  CHECK(text_of(with_failures_from(400)) == Contains("were refused from 20"));
}

TEST_CASE_FIXTURE(Fixture, "a lambda that never runs is a doubt that names its type") {
  Test vacuous = counter_test(true).always(
      "unique", [](Answer answer, std::set<int>& seen) { seen.insert(answer.value); },
      [](Seen each, std::set<int>& seen) { return !seen.contains(each.value); });
  for (const Report& report : {vacuous.run(), vacuous.fuzz({.seeds = 20}), vacuous.explore({.timers = 0})}) {
    CHECK_FALSE(report.passed);
    CHECK(report.text.c_str() == Contains(R"(the lambda of "unique" that takes Answer never ran)"));
  }
  CHECK(vacuous.dismiss("unchecked.property").fuzz({.seeds = 20}).passed);
}

TEST_CASE_FIXTURE(Fixture, "writes without a completed read check nothing") {
  test.node("client", [](Node& node) -> Task<> {
    node.invoke(Call::write, "x", 1);
    node.complete();
    node.invoke(Call::read, "x");
    co_return;
  });
  CHECK(text_of(test.fuzz({.seeds = 2})) == Contains("has no property"));
  CHECK(text_of(test.linearizable().fuzz({.seeds = 2})) == Contains("never evaluated"));
}

TEST_CASE_FIXTURE(Fixture, "a stuck run shows where each task waits") {
  test.node("server", echo).node("client", [](Node& node, bool& is_done) -> Task<> {
    node.send(node.id("server"), Ask{});
    co_await node.receive<Answer>();
    is_done = true;
  });
  test.eventually("done", 1s, [](const Cluster& cluster) {
    return std::ranges::count(cluster.states<bool>(), false, [](bool each) { return each; }) == 0;
  });
  CHECK(test.fuzz({.seeds = 20}));
  const Report report = test.faults({}).fuzz();
  CHECK(text_of(report) == Contains("client waits at properties_test.cpp:"));
  CHECK(text_of(report) == Contains(" for Answer\n"));
}

TEST_CASE_FIXTURE(Fixture, "a property that nothing exercises does not pass") {
  const Test checked = counter_test(true).always("unique", is_new);
  const Test idle = Test(checked).always("idle", [](Ask) { return false; });
  CHECK(text_of(idle.fuzz({.seeds = 5})) == Contains(R"("idle" was never evaluated)"));
  CHECK(text_of(idle.explore()) == Contains(R"("idle" was never evaluated)"));
  CHECK(text_of(Test(checked).sometimes("zero", [](Seen seen) { return seen.value == 0; }).fuzz({.seeds = 5})) ==
        Contains(R"("zero" was never true)"));
  CHECK_FALSE(checked.explore({.depth = 1}));
  CHECK_FALSE(counter_test(true).explore());
  CHECK(text_of(
            Test(checked).always("typo", [](const Cluster& cluster) { return cluster.states<Ask>().empty(); }).run()) ==
        Contains("no node has a state of that type"));
}

std::string doubts_in(const Report& report) {
  std::string names;
  for (const Doubt& each : report.doubts) names += (names.empty() ? "" : " ") + each.name;
  return names;
}

TEST_CASE_FIXTURE(Fixture, "a campaign without faults is undecided, and does not pass") {
  Test checked = counter_test(true).always("unique", is_new).faults(Faults::none());
  const Report report = checked.fuzz({.seeds = 3});
  CHECK((!report && report.verdict == Report::Verdict::undecided));
  CHECK(report.evidence == "0 faults fired, 0 checks after a fault");
  CHECK(doubts_in(report) == "evidence.faults");
  CHECK(text_of(report) == Contains(R"(with faults(); or call dismiss("evidence.faults") to)"));
  CHECK(Test(checked).dismiss("evidence.faults").fuzz({.seeds = 3}).verdict == Report::Verdict::passed);
  CHECK(text_of(Test(checked).dismiss("faults").run()) == Contains("expected one of evidence.faults"));
  CHECK(checked.run());
  CHECK(checked.faults({}).fuzz({.seeds = 10}).verdict == Report::Verdict::passed);
}

TEST_CASE_FIXTURE(Fixture, "a test does not pass with a property that was not checked") {
  const ExploreLimits limits{.crashes = 1, .depth = 8, .timers = 0};
  Test checked = counter_test(true).always("unique", is_new).faults(Faults::none());
  CHECK(Test(checked).explore(limits).verdict == Report::Verdict::passed);
  Test idle = Test(checked).always("idle", [](Ask) { return false; });
  CHECK_FALSE(idle.fuzz({.seeds = 2}));
  CHECK_FALSE(idle.run());
  CHECK_FALSE(checked.eventually("answered", 1s, [](Seen) { return true; }).explore(limits));
  CHECK(checked.dismiss("unchecked.liveness").explore(limits));
}

TEST_CASE_FIXTURE(Fixture, "a test finds a violation, and confirms its fix" * tier::slow()) {
  const auto checked = [](bool syncs) { return counter_test(syncs).always("unique", is_new); };
  for (const Report& found : {checked(false).explore({.crashes = 1, .timers = 1}), checked(false).fuzz()}) {
    CHECK(found.verdict == Report::Verdict::violated);
    CHECK(checked(false).recheck(found.file).verdict == Report::Verdict::violated);
    CHECK(checked(true).recheck(found.file));
  }
}

TEST_CASE_FIXTURE(Fixture, "a history that is too hard to check leaves a test undecided") {
  test.linearizable("counter").node("client", [](Node& node) -> Task<> {
    node.invoke(Call::read, "x");
    node.complete(0);
    for (int i = 1; i < 25; ++i) node.invoke(Call::add, "x", 1 << i);
    node.invoke(Call::read, "x");
    node.complete(0xaaaaaa);
    co_return;
  });
  for (const Report& report : {test.run(), test.fuzz({.seeds = 1}), test.explore()}) {
    CHECK_FALSE(report);
    CHECK_MESSAGE(doubts_in(report) == "unchecked.linearizable", report);
  }
}

struct Greeter {
  std::set<NodeId> greeted_by;
  ORRERY_DESCRIBE(Greeter, greeted_by);
  using Messages = Handles<Ask>;
  static void on_start(Node& node) { node.broadcast(node.peers(), Ask{}); }
  void on(Node& node, const Received<Ask>& hello) {
    greeted_by.insert(hello.from);
    node.observe(Seen{});
  }
};

TEST_CASE_FIXTURE(Fixture, "the model checker merges equal states of handler classes and properties") {
  test.nodes("peer", 4, Greeter{}).always("few", [](Seen, int& count) { return ++count <= 12; });
  const Report report = test.explore();
  CHECK(report);
  CHECK(report.states == 1U << 12U);  // each of 12 messages has arrived or not
}

TEST_CASE_FIXTURE(Fixture, "a mistake in a test's definition is one sentence") {
  CHECK(text_of(test.run()) == Contains("has no nodes"));
  test.node("a", echo);
  CHECK(text_of(Test(test).node("a", echo).run()) == Contains("defined twice"));
  CHECK(text_of(Test(test).nodes("b", 0, echo).run()) == Contains("expected 1 to"));
  CHECK(text_of(Test(test).node("b c", echo).run()) == Contains("cannot name a node"));
  CHECK(text_of(Test(test).faults({.reliable = {"b"}}).run()) == Contains("no node or group"));
  CHECK(text_of(Test(test).linearizable("stack").run()) == Contains("expected one of register"));
  CHECK(text_of(Test(test).always("p", [](Seen) {}).run()) == Contains("no lambda that returns bool"));
  CHECK(text_of(Test(test).always("p", [](Seen&) { return true; }).run()) == Contains("looks at nothing"));
  CHECK(text_of(Test(test).scenario("{").run()) == Contains("scenario():1:"));
  CHECK(text_of(Test(test).scenario(R"({"netwrok": {}})").fuzz()) == Contains("network"));
}

TEST_CASE_FIXTURE(Fixture, "any text can name a test or a property") {
  for (const char* name : {"2PC", "../<b>\"x\"", "\u00fcber", "linearizable", "all"})
    CHECK(Test(name).node("server", echo).node("client", ask_twice).always(name, is_new).run(3).violated == name);
}

}  // namespace
}  // namespace orrery::testing::properties
