// The model checker varies what the fuzzer varies, and both keep to the faults that a test allows.
#include "tests/support/tiers.hpp"
#include "tests/tools/sdk/testing/support.hpp"

namespace orrery::testing::variation {
namespace {

using doctest::Contains;

bool is_zero(Seen seen) { return seen.value == 0; }

Task<> ask_server(Node& node) { co_return node.send(node.id("server"), Ask{}); }

std::string doubt_of(const Report& report) { return report.doubts.size() == 1 ? report.doubts[0].name : report.text; }

TEST_CASE_FIXTURE(Fixture, "time passes while a message is in flight, and the counterexample keeps only that delay") {
  const auto lease = [](Duration length) {
    return [length](Node& node) -> Task<> {
      co_await node.receive<Ask>();
      const Duration until = node.now() + length;
      co_await node.receive<Ask>();
      node.observe(Seen{node.now() > until ? 1 : 0});
    };
  };
  test.nodes("client", 2, ask_server).always("held", is_zero);
  const Report report = Test(test).node("server", lease(200ms)).explore();
  CHECK(report.violated == "held");
  CHECK(text_of(report) == Contains(", minimized)"));
  const Report open = test.node("server", lease(1h)).explore();
  CHECK_FALSE(open);
  CHECK(doubt_of(open) == "unchecked.timing");
  CHECK(test.dismiss("unchecked.timing").explore());
}

TEST_CASE_FIXTURE(Fixture, "a late message changes the order of two timers") {
  test.node("client", ask_server).always("in order", is_zero).node("server", [](Node& node) -> Task<> {
    node.set_timer(100ms, Answer{1});
    const auto first = co_await node.receive<Ask, Answer>();
    node.observe(Seen{});
    if (first.as<Answer>()) co_return;
    node.set_timer(50ms, Answer{0});
    const auto timer = co_await node.receive<Answer>();
    node.observe(Seen{timer->value});
  });
  CHECK(test.explore().violated == "in order");
}

TEST_CASE_FIXTURE(Fixture, "small random choices are enumerated, also at boot, and wide ones are sampled") {
  const auto choosing = [&](int count, int bad, bool sleeps) {
    return Test(test).always("fine", is_zero).node("a", [=](Node& node) -> Task<> {
      if (sleeps) co_await node.sleep(1ms);
      node.observe(Seen{node.random(count) == bad ? 1 : 0});
    });
  };
  for (const bool sleeps : {false, true}) {
    CAPTURE(sleeps);
    CHECK(choosing(10, 7, sleeps).explore().violated == "fine");
    CHECK(choosing(10, 10, sleeps).explore().verdict == Report::Verdict::passed);
    CHECK(choosing(100, 57, sleeps).explore().violated == "fine");
    const Report open = choosing(100, 100, sleeps).explore();
    CHECK(doubt_of(open) == "unchecked.choices");
    CHECK(text_of(open) == Contains("only sampled: random"));
  }
}

TEST_CASE_FIXTURE(Fixture, "equal random choices of two nodes are replayed on the right node") {
  test.nodes("a", 2, [](Node& node) -> Task<> {
    co_await node.sleep(1ms);
    node.observe(Seen{node.random(2)});
  });
  test.always("not both", [](Seen seen, int& sum) { return (sum += seen.value) < 2; });
  CHECK(test.explore().violated == "not both");
}

TEST_CASE_FIXTURE(Fixture, "a crash keeps every prefix of the unsynced records") {
  test.always("not 23", is_zero).node("a", [](Node& node) -> Task<> {
    node.observe(Seen{node.recovered<Ask>().size() == 23 ? 1 : 0});
    for (int i = 0; i < 40; ++i) node.append(Ask{i});
    co_return;
  });
  const Report report = test.explore({.crashes = 1});
  CHECK(report.violated == "not 23");
  CHECK(text_of(report) != Contains("minimized"));  // so it was not found by sampling
}

struct Read {
  struct Request {
    ORRERY_DESCRIBE(Request);
  };
};
struct Erase {
  struct Request {
    ORRERY_DESCRIBE(Request);
  };
};
struct Table {
  int last = 0;
  ORRERY_DESCRIBE(Table, last);
  using Messages = Handles<Read::Request, Erase::Request>;
  void on(Node& node, const Received<Read::Request>&) { node.observe(Seen{std::exchange(last, 0)}); }
  void on(Node&, const Received<Erase::Request>&) { last = 1; }
};

TEST_CASE_FIXTURE(Fixture, "two types with one name are different messages") {
  test.node("table", Table{}).always("in order", is_zero).node("client", [](Node& node) -> Task<> {
    node.send(node.id("table"), Read::Request{});
    co_return node.send(node.id("table"), Erase::Request{});
  });
  CHECK(test.faults({}).explore().violated == "in order");
}

struct Philosopher {
  int forks = 0;
  ORRERY_DESCRIBE(Philosopher, forks);
};

Task<> fork_on_table(Node& node) {
  for (;;) {
    const auto take = co_await node.receive<Ask>();
    node.reply(take, Answer{});
    co_await node.receive<Seen>();
  }
}

TEST_CASE_FIXTURE(Fixture, "a deadlock is a run that ends while a liveness property has never been true") {
  const auto dinner = [&](bool has_order) {
    const auto philosopher = [has_order](Node& node, Philosopher& self) -> Task<> {
      for (std::size_t first = has_order ? 0 : node.id().value % 2; self.forks < 2; ++self.forks) {
        node.send(node.group("fork")[(first + static_cast<std::size_t>(self.forks)) % 2], Ask{});
        co_await node.receive<Answer>();
      }
      node.broadcast(node.group("fork"), Seen{});
    };
    return Test(test)
        .nodes("fork", 2, fork_on_table)
        .nodes("guest", 2, philosopher)
        .eventually("all eat", 1s, [](const Cluster& cluster) {
          return std::ranges::all_of(cluster.states<Philosopher>(), [](Philosopher each) { return each.forks == 2; });
        });
  };
  const Report report = dinner(false).explore();
  CHECK(report.violated == "all eat");
  CHECK(text_of(report) == Contains("guest1 waits at variation_test.cpp:"));
  CHECK(doubt_of(dinner(true).explore()) == "unchecked.liveness");
}

TEST_CASE_FIXTURE(Fixture, "there is no proof for FIFO links that may lose messages") {
  test.node("client", ask_server).node("server", echo).always("fine", [](const Cluster&) { return true; });
  CHECK(doubt_of(test.faults({.reordering = false}).explore()) == "unchecked.fault");
  CHECK(test.faults({.loss = false, .partitions = false, .reordering = false}).explore().doubts.empty());
}

struct Idle {
  ORRERY_DESCRIBE(Idle);
  using Messages = Handles<Ask>;
  static void on_start(Node& node) {
    node.observe(Seen{static_cast<int>(node.recovered<Ask>().size())});
    node.append(Ask{});
    node.sync_before_sending();
  }
  static void on(Node& node, const Received<Ask>&) { node.observe(Answer{}); }
};

TEST_CASE_FIXTURE(Fixture,
                  "no search has more nodes down than the test allows, or restarts a crash-stop node" * tier::slow()) {
  const auto at_most_down = [&](std::size_t most, Faults faults) {
    return Test(test).nodes("a", 3, Idle{}).faults(std::move(faults)).always("enough", [most](const Cluster& cluster) {
      return cluster.states<Idle>().size() + most >= 3;
    });
  };
  const auto without_restarts = [&](Faults faults) {
    return at_most_down(3, std::move(faults)).always("once", is_zero);
  };
  const auto failures = [](const Test& each) {
    return (each.fuzz({.seeds = 100, .shrink_time = 0s}) ? 0 : 1) + (each.explore({.crashes = 3}) ? 0 : 1);
  };
  CHECK(failures(at_most_down(2, {.max_down = 2})) == 0);
  CHECK(failures(at_most_down(1, {.max_down = 2})) == 2);
  CHECK(failures(at_most_down(1, {.crash_stop = {"a"}})) == 2);
  CHECK(failures(without_restarts({.crash_stop = {"a"}})) == 0);
  CHECK(failures(without_restarts({.crash_stop = {"a1", "a2"}})) == 2);
}

TEST_CASE_FIXTURE(Fixture, "a node that starts late is down until then") {
  test.node("server", Idle{}).node("client", ask_server).starts_late("server", 300ms, 400ms);
  test.always("absent",
              [](const Cluster& cluster) { return cluster.now() >= 300ms || cluster.states<Idle>().empty(); });
  test.always("late", [](Seen, const Cluster& cluster) { return cluster.now() >= 300ms && cluster.now() <= 400ms; });
  test.eventually("starts", 1s, [](const Cluster& cluster) { return !cluster.states<Idle>().empty(); });
  CHECK(test.fuzz({.seeds = 5}));
  CHECK(text_of(test.run()) != Contains("observes Answer"));
  CHECK(text_of(test.starts_late("nobody", 0s, 1s).run()) == Contains("starts_late(): there is no node or group"));
}

TEST_CASE_FIXTURE(Fixture, "neither a crash nor the end of the run comes before a late start") {
  test.node("a", [](Node& node) -> Task<> { co_return node.observe(Seen{}); }).starts_late("a", 3s, 3100ms);
  test.always("late", [](Seen, const Cluster& cluster) { return cluster.now() >= 2900ms; });
  CHECK(test.explore({.crashes = 1}).verdict != Report::Verdict::violated);
  test.eventually("starts", 1s, [](Seen) { return true; });
  CHECK(test.fuzz({.seeds = 10}));
  CHECK(test.always("never starts", [](Seen) { return false; }).run().violated == "never starts");
}

TEST_CASE_FIXTURE(Fixture, "a node's message to itself does not survive its crash, and can be a step") {
  test.node("a", [](Node& node) -> Task<> {
    const int boot = static_cast<int>(node.recovered<Answer>().size());
    co_await node.persist(Answer{boot});
    node.send(node.id(), Answer{boot});
    const auto own = co_await node.receive<Answer>();
    node.observe(Seen{own->value - boot});
  });
  CHECK(Test(test).always("own", is_zero).fuzz({.seeds = 1, .first_seed = 200}));
  CHECK(test.always("never", [](Seen) { return false; }).explore().violated == "never");
}

TEST_CASE_FIXTURE(Fixture,
                  "a storm of messages is reported, although its beginning is no longer known" * tier::slow()) {
  test.always("fine", is_zero).node("a", [](Node& node) -> Task<> {
    for (int i = 0; i < 100; ++i) node.send(node.id(), Ask{});
    for (;; node.send(node.id(), Ask{})) co_await node.receive<Ask>();
  });
  CHECK(test.run().verdict == Report::Verdict::violated);
}

}  // namespace
}  // namespace orrery::testing::variation
