// What coroutines and handler classes can do, and how their mistakes are reported.
#include <stdexcept>

#include "algorithms/process/process.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/sdk/testing/support.hpp"

namespace orrery::testing::nodes {
namespace {

using doctest::Contains;

Task<int> doubled(Node& node, int value) {
  if (value < 0) co_await node.sleep(1ms);
  if (value == -1) throw std::out_of_range("minus one (sic)");
  co_return 2 * value;
}

Task<> report_after(Node& node, int milliseconds) {
  co_await node.sleep(1ms * milliseconds);
  node.observe(Seen{milliseconds});
}

TEST_CASE_FIXTURE(Fixture, "nested tasks return values and exceptions, and spawned ones run concurrently") {
  test.node("a", [](Node& node) -> Task<> {
    node.spawn(report_after(node, 30));
    node.spawn(report_after(node, 20));
    int sum = co_await doubled(node, -2);
    for (int i = 0; i < 200'000; ++i) sum += co_await doubled(node, 1);  // would overflow a growing stack
    try {
      co_await doubled(node, -1);
    } catch (const std::out_of_range&) {
      node.observe(Seen{sum});
    }
  });
  CHECK(seen() == "399996 20 30");
}

Task<> hold_lock(Node& node, bool& is_held, Duration patience) {
  const bool is_free = co_await node.until([&] { return !is_held; }, patience);
  node.observe(Seen{static_cast<int>(node.now() / (is_free ? 1ms : -1ms))});
  if (!is_free) co_return;
  is_held = true;
  co_await node.sleep(10ms);
  is_held = false;
}

TEST_CASE_FIXTURE(Fixture, "a condition is still true when its task resumes") {
  test.node("a", [](Node& node, bool& is_held) {
    for (const Duration patience : {99ms, 99ms, 15ms}) node.spawn(hold_lock(node, is_held, patience));
    return hold_lock(node, is_held, 99ms);
  });
  CHECK(seen() == "0 10 -15 20");
}

TEST_CASE_FIXTURE(Fixture, "unread messages wait in their order, and receive selects by type") {
  test.node("a", [](Node& node) -> Task<> {
    node.send(node.id(), Ask{1});
    node.send(node.id(), Answer{2});
    node.send(node.id(), Answer{3});
    node.send(node.id(), Ask{4});
    co_await node.sleep(100ms);
    const auto first = co_await node.receive<Answer>();
    node.observe(Seen{first->value});
    for (;;) {
      const auto any = co_await node.receive<Ask, Answer>(1ms);
      if (!any) break;
      node.observe(Seen{any.as<Ask>() ? any.as<Ask>()->value : any.as<Answer>()->value});
    }
  });
  CHECK(seen() == "2 1 3 4");
}

TEST_CASE_FIXTURE(Fixture, "under all faults, a reply answers its own call, and a quorum has distinct members") {
  test.faults({}).duration(500ms).nodes("server", 3, echo).node("client", [](Node& node) -> Task<> {
    for (;;) {
      const int value = node.random(1'000'000);
      const auto replies = co_await node.call_quorum<Answer>(node.group("server"), Ask{value}, 20ms);
      if (replies.empty()) continue;
      node.observe(Seen{replies.size() == 2 && replies[0].from != replies[1].from && replies[0]->value == value &&
                        replies[1]->value == value});
    }
  });
  CHECK(test.always("right", [](Seen right) { return right.value == 1; }).fuzz({.seeds = 100}));
}

TEST_CASE_FIXTURE(Fixture, "a reply to an earlier boot is discarded, even if no time has passed") {
  test.node("server", echo).node("client", [](Node& node) -> Task<> {
    const int value = node.random(2);
    const auto reply = co_await node.call<Answer>(node.id("server"), Ask{value}, 20ms);
    if (reply) node.observe(Seen{reply->value - value});
  });
  CHECK(test.always("right", [](Seen error) { return error.value == 0; }).explore({.crashes = 2}));
}

TEST_CASE_FIXTURE(Fixture, "after a time-out, call_all gives what has arrived and call_quorum gives nothing") {
  test.nodes("server", 3, [](Node& node) { return node.index() == 0 ? report_after(node, 1) : echo(node); });
  test.node("client", [](Node& node) -> Task<> {
    const auto all = co_await node.call_all<Answer>(node.group("server"), Ask{}, 50ms);
    const auto three = co_await node.call_quorum<Answer>(node.group("server"), Ask{}, 50ms, 3);
    for (const std::size_t size : {all.size(), three.size()}) node.observe(Seen{static_cast<int>(size)});
  });
  CHECK(seen() == "1 2 0");
}

struct Alarms {
  ORRERY_DESCRIBE(Alarms);
  using Messages = Handles<Ask>;
  static void on_start(Node& node) {
    for (const int value : {1, 2, 3}) node.set_timer(10ms * value, Ask{value});
    node.set_timer(40ms, Ask{1});
    node.cancel_timer(Ask{2});
  }
  static void on(Node& node, const Received<Ask>& ask) { node.observe(Seen{ask->value}); }
};

TEST_CASE_FIXTURE(Fixture, "a timer is restarted and canceled by its value") {
  test.node("a", Alarms{});
  CHECK(seen() == "3 1");
}

TEST_CASE_FIXTURE(Fixture, "a canceled timer is not received, even if it has fired") {
  test.node("a", [](Node& node) -> Task<> {
    Alarms::on_start(node);
    co_await node.sleep(100ms);
    node.cancel_timer(Ask{3});
    const auto ask = co_await node.receive<Ask>();
    node.observe(Seen{ask->value});
  });
  CHECK(seen() == "1");
}

struct Plain final : ProcessOf<Plain, std::variant<Ask>> {
  Seen state;
  void on(Context& context, NodeId from, const Ask& ask) { context.send(from, Answer{state.value += ask.value}); }
};

TEST_CASE_FIXTURE(Fixture, "a Process needs only the handlers that it uses, and is a node like the others") {
  test.node("plain", Plain()).node("client", [](Node& node) -> Task<> {
    node.send(node.id("plain"), Ask{5});
    const auto answer = co_await node.receive<Answer>();
    node.send(answer.from, *answer);
  });
  CHECK(text_of(test.run()) == Contains("plain has no handler for Answer"));
  test.always("small", [](const Cluster& cluster) { return cluster.state<Seen>(cluster.id("plain"))->value < 5; });
  CHECK(text_of(test.run()) == Contains("plain has Seen{value: 5}"));
}

struct Farewell {
  Node& node;
  ~Farewell() { node.observe(Seen{-1}); }  // NOLINT(bugprone-exception-escape)
};

TEST_CASE_FIXTURE(Fixture, "a crash keeps synced records, and destructors have no effects") {
  test.node("a", [](Node& node) -> Task<> {
    const Farewell farewell{node};
    node.observe(Seen{static_cast<int>(node.recovered<Ask>().size())});
    co_await node.persist(Ask{});
    node.append(Ask{});
    co_await node.sleep(1h);
  });
  test.scenario(R"({"luck": "quiet", "faults+": [{"at": "1s", "crash": "a", "for": "1ms"}]})");
  test.dismiss("evidence.checks");
  CHECK(seen() == "0 1");
}

struct Unwanted {
  ORRERY_DESCRIBE(Unwanted);
};

Task<> mistaken(Node& node, std::size_t mistake) {
  co_await node.sleep(1ms);
  const NodeId server = node.id(mistake == 0 ? "sever" : "server");
  if (mistake == 1) node.send(server, Unwanted{});
  if (mistake == 2) co_await node.call<Seen>(server, Ask{}, 1s);
  if (mistake == 3) co_await doubled(node, -1);
  if (mistake == 4) node.send(no_node, Ask{});
  if (mistake == 5) node.complete();
  if (mistake == 6) node.observe(Seen{Received<Ask>()->value});
}

TEST_CASE_FIXTURE(Fixture, "a node's mistake is one sentence, from fuzzing and from model checking" * tier::slow()) {
  const std::array sentences{R"(there is no node "sever"; expected one of server, client)",
                             "server has no handler for Unwanted",
                             "client expects Seen as the reply to Ask, but got Answer",
                             "client threw an exception: minus one (sic)\n",
                             "client sends Ask to a node that does not exist",
                             "client calls complete() without an invoke()",
                             "client uses an empty Received"};
  test.node("server", echo).always("true", [](const Cluster&) { return true; });
  for (std::size_t i = 0; i < sentences.size(); ++i) {
    Test copy = test;
    copy.node("client", [i](Node& node) { return mistaken(node, i); });
    CHECK(text_of(copy.fuzz({.seeds = 1})) == Contains(sentences.at(i)));
    CHECK(text_of(copy.explore()) == Contains(sentences.at(i)));
  }
}

TEST_CASE_FIXTURE(Fixture, "a mistake at boot is reported like any other") {
  test.node("a", [](Node& node) { return report_after(node, node.random(0)); });
  test.always("true", [](const Cluster&) { return true; });
  for (const Report& report : {test.run(), test.fuzz({.seeds = 1}), test.explore()}) {
    CHECK(text_of(report) == Contains("a calls random(0)"));
    CHECK(report.text.find("internal error") == std::string::npos);
  }
}

TEST_CASE_FIXTURE(Fixture, "a static variable is reported as nondeterminism") {
  test.node("server", echo).node("client", [](Node& node) -> Task<> {
    for (static int calls = 0;;) co_await node.call<Answer>(node.id("server"), Ask{++calls}, 20ms);
  });
  test.always("true", [](const Cluster&) { return true; });
  CHECK(text_of(test.explore({.depth = 5})) == Contains("sent[1].value of client in event 2"));
  CHECK(text_of(test.fuzz({.seeds = 60})) == Contains("not deterministic"));
}

TEST_CASE_FIXTURE(Fixture, "a coroutine that the compiler gets wrong is refused, and never skipped") {
  test.node("a", [](Node& node) -> Task<> {
    if (!co_await node.receive<Ask>(1ms)) node.observe(Seen{1});
  });
  const std::string result = seen();
  INFO(result);
  CHECK((result == "1" || result.find("miscompiles") != std::string::npos));
}

}  // namespace
}  // namespace orrery::testing::nodes
