// Uses all of <orrery/test.hpp> as commit 0640210 had it. Later versions must compile and pass this file unchanged.
// No check depends on the wording of a report, or on which run a seed produces.
#include <array>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <list>
#include <map>
#include <set>
#include <sstream>
#include <stdexcept>
#include <tuple>
#include <variant>

#include <doctest/doctest.h>
#include <orrery/test.hpp>

#include "algorithms/process/process.hpp"

// For the code of nodes, which runs in a forked process where doctest's macros have no effect.
#define EXPECT(...) ((__VA_ARGS__) ? void() : throw std::logic_error("expected " #__VA_ARGS__))

namespace kept {

using namespace std::chrono_literals;
using orrery::Call, orrery::Cluster, orrery::Duration, orrery::ExploreLimits, orrery::Faults, orrery::FuzzLimits;
using orrery::HistoryValue, orrery::Node, orrery::NodeId, orrery::Received, orrery::Report, orrery::Task, orrery::Test;
using std::filesystem::is_regular_file;

struct Add {
  int amount = 0;
  ORRERY_DESCRIBE(Add, amount);
};
struct Sum {
  int value = 0;
  ORRERY_DESCRIBE(Sum, value);
};
struct Done {
  ORRERY_DESCRIBE(Done);
};

/// A test without faults, which passes only if a node observes Done.
Test scripted(const std::string& name) {
  Test test(name);
  test.faults(Faults::none()).duration(1s);
  return test.eventually(
      "done", 1s, [](Done, bool& done) { done = true; }, [](bool& done) { return done; });
}

Task<> adder(Node& node, Sum& sum) {
  for (;;) {
    const Received<Add> add = co_await node.receive<Add>();
    sum.value += add->amount;
    node.reply(add, sum);
  }
}

Task<> inspect_surroundings(Node& node) {
  const std::vector<NodeId>& group = node.group("member");
  EXPECT(group == std::vector{node.id("member1"), node.id("member2")});
  EXPECT(node.id() == group.at(static_cast<std::size_t>(node.index())) && node.id() != orrery::no_node);
  EXPECT(node.peers() == std::vector{group.at(static_cast<std::size_t>(1 - node.index()))});
  EXPECT((group[0] < group[1]) == (group[0].value < group[1].value));
  const int number = node.random(3);
  const Duration time = node.random(10ms, 20ms);
  EXPECT(number >= 0 && number < 3 && time >= 10ms && time <= 20ms);
  const Duration start = node.now();
  const Duration wall_start = node.wall_clock();
  co_await node.sleep(time);
  EXPECT(node.now() - start >= time && node.wall_clock() > wall_start);
  node.observe(Done{});
}

TEST_CASE("names, clocks and random choices") {
  CHECK(scripted("names").nodes("member", 2, inspect_surroundings).run());
}

Task<> call_servers(Node& node) {
  const std::vector<NodeId>& servers = node.group("server");
  node.broadcast(servers, Add{1});
  for (int i = 0; i < 3; ++i) {
    const Received<Add, Sum> any = co_await node.receive<Add, Sum>();
    EXPECT(any && !any.as<Add>() && any.as<Sum>()->value == 1 && any.as<Sum>().from == any.from);
  }
  const Received<Sum> one = co_await node.call<Sum>(servers[0], Add{2}, 100ms);
  EXPECT(one.from == servers[0] && *one == Sum{3} && one.message.as<Sum>()->value == 3);
  const std::vector<Received<Sum>> all = co_await node.call_all<Sum>(servers, Add{}, 100ms);
  const std::vector<Received<Sum>> majority = co_await node.call_quorum<Sum>(servers, Add{}, 100ms);
  const std::vector<Received<Sum>> first = co_await node.call_quorum<Sum>(servers, Add{}, 100ms, 1);
  EXPECT(all.size() == 3 && majority.size() == 2 && first.size() == 1);

  const std::vector<NodeId> one_silent{servers[0], node.id()};
  const auto partial = co_await node.call_all<Sum>(one_silent, Add{}, 100ms);
  const auto no_quorum = co_await node.call_quorum<Sum>(one_silent, Add{}, 100ms);
  const auto no_reply = co_await node.call<Sum>(node.id(), Add{}, 100ms);
  const auto late = co_await node.receive<Sum>(100ms);
  EXPECT(partial.size() == 1 && no_quorum.empty() && !no_reply && !late && late.from == orrery::no_node);
  node.observe(Done{});
}

TEST_CASE("messages, calls and time-outs") {
  CHECK(scripted("calls").nodes("server", 3, adder).node("client", call_servers).run(7));
}

enum class Color { red, green };
struct Fields {
  std::tuple<bool, int, std::int64_t, std::uint8_t, std::uint16_t, std::uint32_t, std::uint64_t> numbers{};
  std::pair<Duration, std::chrono::milliseconds> times{1s, 2ms};
  std::vector<std::string> words{"a", "b"};
  std::array<Color, 2> colors{Color::green, Color::red};
  std::deque<int> queue{1};
  std::list<int> list{2};
  std::map<int, std::set<NodeId>> votes{{3, {orrery::no_node}}};
  std::optional<std::variant<Add, Sum>> choice{Sum{4}};
  Received<Add> request{};
  ORRERY_DESCRIBE(Fields, numbers, times, words, colors, queue, list, votes, choice, request);
};

TEST_CASE("all types of field, and the reply to a forwarded call") {
  Test test = scripted("fields");
  test.node("proxy", [](Node& node) -> Task<> {
    const auto add = co_await node.receive<Add>();
    node.send(node.id("server"), Fields{.request = add});
  });
  test.node("server", [](Node& node) -> Task<> {
    const auto fields = co_await node.receive<Fields>();
    EXPECT(*fields == Fields{.request = fields->request});
    node.reply(fields->request, Sum{fields->request->amount});
  });
  test.node("client", [](Node& node) -> Task<> {
    const auto sum = co_await node.call<Sum>(node.id("proxy"), Add{5}, 100ms);
    if (sum->value == 5) node.observe(Done{});
  });
  CHECK(test.run());
}

Task<int> doubled(Node& node, int value) {
  co_await node.sleep(10ms);
  if (value < 0) throw std::out_of_range("negative");
  co_return 2 * value;
}

Task<void> store(Task<int> task, int& result) { result = co_await task; }

Task<> use_tasks(Node& node, int& result) {
  Task<int> task = doubled(node, 1);
  task = doubled(node, 2);
  node.spawn(store(std::move(task), result));
  const bool early = co_await node.until([&] { return result != 0; }, 1ms);
  const bool later = co_await node.until([&] { return result != 0; });
  EXPECT(!early && later && result == 4);
  try {
    co_await store(doubled(node, -1), result);
  } catch (const std::out_of_range&) {
    node.observe(Done{});
  }
}

TEST_CASE("tasks are moved, spawned and awaited") { CHECK(scripted("tasks").node("a", use_tasks).run()); }

Task<> write_records(Node& node) {
  const std::vector<Add> records = node.recovered<Add>();
  if (records.empty()) {
    co_await node.persist(Add{1});
    node.append(Sum{2});
    co_await node.sync();
    node.append(Add{3});
    node.sync_before_sending();
  } else {
    EXPECT(records == std::vector{Add{1}, Add{3}} && node.recovered<Sum>() == std::vector{Sum{2}});
    node.observe(Done{});
  }
}

TEST_CASE("synced records survive a crash") {
  Test test = scripted("disk");
  test.node("a", write_records).scenario(R"({"faults+": [{"at": "500ms", "crash": "a", "for": "10ms"}]})");
  CHECK(test.run());
}

struct Alarms {
  int digits = 0;
  ORRERY_DESCRIBE(Alarms, digits);
  using Messages = orrery::Handles<Add, Sum>;

  void on_start(Node& node) {
    for (const int digit : {1, 2, 3}) node.set_timer(100ms * digit, Add{digit});
    node.set_timer(400ms, Add{1});
    node.cancel_timer(Add{2});
  }
  void on(Node& node, const Received<Add>& timer) {
    digits = 10 * digits + timer->amount;
    node.send(node.id("process"), *timer);
  }
  void on(Node& node, Received<Sum> sum) {
    if (digits == 931 && sum->value == 4) node.observe(Done{});
  }
};

struct AdderProcess final : orrery::ProcessOf<AdderProcess, std::variant<Add>> {
  Sum state;
  void on(orrery::Context& context, NodeId from, const Add& add) { context.send(from, Sum{state.value += add.amount}); }
};

TEST_CASE("timers, handler classes and processes, and what properties see of them") {
  Test test = scripted("handlers");
  test.node("alarms", Alarms{9}).node("process", AdderProcess()).nodes("idle", 2, adder);
  test.scenario(R"({"faults+": [{"at": "100ms", "crash": "idle2", "for": "800ms"}]})");
  test.always("states", [](const Done&, const Cluster& cluster) {
    std::multiset<int> sums;
    for (const Sum& sum : cluster.states<Sum>()) sums.insert(sum.value);
    return sums == std::multiset{0, 4} && cluster.state<Sum>(cluster.group("idle").at(1)) == nullptr &&
           cluster.observer() == cluster.id("alarms") && cluster.state<Alarms>(cluster.observer())->digits == 931;
  });
  test.always("time", [](const Cluster& cluster, Duration& last) {
    return std::exchange(last, cluster.now()) <= cluster.now();
  });
  test.sometimes("late", [limit = 400ms](Done, const Cluster& cluster) { return cluster.now() >= limit; });
  CHECK(test.fuzz({.seeds = 2}));
  CHECK_FALSE(Test(test).sometimes("never", [](Done) { return false; }).fuzz({.seeds = 1}));
  CHECK(test.eventually("never", 1s, [](Done) { return false; }).run().violated == "never");
}

Task<> use_key(Node& node) {
  node.invoke(Call::read, "x");
  node.complete(std::optional<std::string>());
  node.invoke(Call::write, "x", "a");
  node.complete();
  node.invoke(Call::write, "x", "refused");
  node.fail();
  node.invoke(Call::append, "x", "b");
  node.complete();
  node.invoke(Call::cas, "x", "ab", "c");
  node.complete(true);
  node.invoke(Call::read, "x");
  node.complete(std::optional<std::string>("c"));
  node.invoke(Call::erase, "x");
  node.observe(Done{});
  co_return;
}

struct Operation {
  Call call;
  HistoryValue argument{};
  HistoryValue result{};
};

Report check_history(const std::string& model, const std::vector<Operation>& operations) {
  const auto client = [operations](Node& node) -> Task<> {
    for (const Operation& each : operations) {
      node.invoke(each.call, "x", each.argument);
      node.complete(each.result);
      co_await node.sleep(1ms);
    }
    node.observe(Done{});
  };
  return scripted("history").node("client", client).linearizable(model).run();
}

TEST_CASE("linearizability, with every model and operation") {
  CHECK(scripted("key").node("client", use_key).linearizable().run());
  CHECK(check_history("register", {{Call::write, 1}, {Call::read, {}, 1}}));
  CHECK(check_history("counter", {{Call::add, 2}, {Call::add, 3, 5}, {Call::read, {}, 5}}));
  CHECK(check_history("queue", {{Call::enqueue, 1}, {Call::dequeue, {}, 1}, {Call::dequeue}}));
  CHECK(
      check_history("set", {{Call::add, 1}, {Call::contains, 1, true}, {Call::remove, 1}, {Call::contains, 1, false}}));
  CHECK(check_history("mutex", {{Call::acquire}, {Call::release}, {Call::acquire}}));
  CHECK(check_history("key-value", {{Call::write, 1}, {Call::read, {}, 2}}).violated == "linearizable");
}

bool is_positive(const Sum& sum) { return sum.value > 0; }

/// With a negative amount, every run violates the invariant.
Test deposit(int amount) {
  Test test("deposit");
  test.node("server", adder).node("client", [amount](Node& node) -> Task<> {
    node.observe(Sum{1});  // so that the invariant is evaluated under any faults
    const auto sum = co_await node.call<Sum>(node.id("server"), Add{amount}, 100ms);
    if (sum) node.observe(*sum);
  });
  return test.faults(Faults::none()).duration(100ms).always("positive", is_positive);
}

std::array<bool, 8> kinds_in(const Faults& faults) {
  return {faults.clock_errors, faults.crashes,    faults.delays, faults.duplicates,
          faults.loss,         faults.partitions, faults.pauses, faults.reordering};
}

TEST_CASE("options and their defaults") {
  const Faults all{.clock_errors = true,
                   .crashes = true,
                   .delays = true,
                   .duplicates = true,
                   .loss = true,
                   .partitions = true,
                   .pauses = true,
                   .reordering = true,
                   .reliable = {"client"}};
  CHECK((kinds_in({}) == kinds_in(all) && Faults().reliable.empty()));
  CHECK(kinds_in(Faults::none()) == std::array<bool, 8>{});
  CHECK(deposit(1).faults(all).fuzz({.seeds = 5}));
  const FuzzLimits fuzz;
  CHECK((fuzz.seeds == 1000 && fuzz.first_seed == 1 && fuzz.shrink_time == 20s));
  const ExploreLimits explore;
  CHECK((explore.crashes == 0 && !explore.depth && explore.duplicates == 0 && explore.timers == 4 &&
         explore.wall_time == 60s));
}

TEST_CASE("a failure is reported, saved and rechecked") {
  const Test wrong = deposit(-1);
  CHECK(wrong.run(3).seed == 3U);
  const Report report = wrong.fuzz({.seeds = 1, .first_seed = 5, .shrink_time = 1s});
  CHECK((!report && !report.passed && report.violated == "positive" && report.seed == 5U));
  CHECK((is_regular_file(report.file) && is_regular_file(report.diagram)));
  std::ostringstream printed;
  printed << report;
  CHECK((!report.text.empty() && printed.str() == report.text));
  CHECK_FALSE(wrong.recheck(report.file));
  CHECK(deposit(1).recheck(report.file));
}

TEST_CASE("model checking") {
  const Report right = deposit(1).explore({.crashes = 1, .depth = 6, .duplicates = 1, .timers = 1, .wall_time = 300s});
  CHECK(right);
  CHECK((right.states > 1 && right.violated.empty() && !right.seed && right.file.empty() && right.diagram.empty()));
  const Report wrong = deposit(-1).explore();
  CHECK((!wrong && wrong.violated == "positive" && is_regular_file(wrong.file)));
}

TEST_CASE("an invalid definition or an exception in a node does not pass") {
  CHECK_FALSE(deposit(1).node("server", adder).fuzz());
  CHECK_FALSE(
      deposit(1).node("thrower", [](Node& node, int& result) { return store(doubled(node, -1), result); }).run());
}

TEST_CASE("main runs a command and returns its exit status") {
  std::array<std::string, 3> words{"library_test", "run", "-q"};
  std::array<char*, 4> arguments{words[0].data(), words[1].data(), words[2].data(), nullptr};
  CHECK(deposit(1).main(3, arguments.data()) == 0);
  CHECK(deposit(-1).main(3, arguments.data()) == 1);
}

}  // namespace kept
