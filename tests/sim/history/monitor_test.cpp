// The checker that goes along: it gives the verdict of the one that sees all at once, and forgets what is over.
#include "sim/history/monitor.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/sim/history/brute_force.hpp"

namespace history_monitor_test {

using namespace orrery;
using namespace orrery::history;
using namespace orrery::history::test;

namespace {

HistoryValue value_of(const Values& values, ValueId id) {
  switch (values.kind(id)) {
    case ValueKind::flag:
      return id == Values::yes;
    case ValueKind::integer:
      return values.number(id);
    case ValueKind::text:
      return std::string(values.text_of(id));
    case ValueKind::nil:
    case ValueKind::list:
    case ValueKind::word:
    case ValueKind::set:
    case ValueKind::map:
      break;
  }
  return {};
}

/// Tells the monitor what happened, in its order; one process a name, so that unknown ones may stay open.
/// With `commits`, random operations are reported as committed between the events.
Verdict follow(Monitor& monitor, const History& history, Dice* commits = nullptr) {
  struct Event {
    Position at;
    std::size_t operation;
    bool ends;
  };
  std::vector<Event> events;
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const history::Operation& each = history.operations[i];
    events.push_back({each.invoked, i, false});
    if (each.returned != never) events.push_back({each.returned, i, true});
    // A client that gave up says so before it asks again.
    if (each.outcome == Outcome::fail) events.push_back({each.invoked, i, true});
  }
  std::stable_sort(events.begin(), events.end(), [](const Event& a, const Event& b) { return a.at < b.at; });
  const auto call_of = [&](const history::Operation& each) {
    return HistoryCall{each.call, "x", value_of(history.values, each.argument), value_of(history.values, each.second)};
  };
  for (const Event& event : events) {
    while (commits != nullptr && !commits->in(6)) {
      const std::uint32_t which = commits->below(static_cast<std::uint32_t>(history.operations.size()));
      monitor.commit(which, call_of(history.operations[which]));
    }
    const history::Operation& each = history.operations[event.operation];
    const auto process = static_cast<std::uint32_t>(event.operation);
    if (!event.ends)
      monitor.invoke(process, call_of(each), Duration(0));
    else
      monitor.finish(process, each.outcome, value_of(history.values, each.result), Duration(0));
  }
  monitor.settle();
  return monitor.verdict();
}

}  // namespace

TEST_CASE("whatever order a system claims to have committed in, the verdict is that of trying all orders") {
  for (const std::string_view model : {"cas-register", "key-value", "queue"}) {
    std::uint32_t without_search = 0;
    for (std::uint64_t seed = 1; seed <= 3000; ++seed) {
      History history = small_history(model, seed, 6);
      history.initial = Values::nil;  // as in a simulation
      CAPTURE(listing(history));
      Monitor monitor(*model_named(model));
      monitor.try_commit_order();
      Dice dice(seed);
      REQUIRE(follow(monitor, history, &dice) == (has_an_order(history, model) ? Verdict::yes : Verdict::no));
      if (monitor.follows_commit_order()) ++without_search;
    }
    CHECK(without_search > 100);
  }
}

TEST_CASE("going along gives the verdict of trying all orders") {
  for (const std::string_view model : {"register", "cas-register", "key-value", "queue"}) {
    CAPTURE(model);
    for (std::uint64_t seed = 1; seed <= 3'000; ++seed) {
      const History history = small_history(model, seed, 3 + static_cast<std::uint32_t>(seed % 6));
      if (history.initial != Values::nil) continue;  // its objects begin with nothing
      Monitor monitor(*model_named(model));
      const bool expected = has_an_order(history, model);
      CAPTURE(seed);
      CAPTURE(listing(history));
      REQUIRE((follow(monitor, history) == Verdict::yes) == expected);
    }
  }
}

TEST_CASE("a stale read is told with what the object held") {
  Monitor monitor(*model_named("key-value"));
  const auto done = [&](const HistoryCall& call, const HistoryValue& result) {
    monitor.invoke(0, call, Duration(1));
    monitor.finish(0, Outcome::ok, result, Duration(2));
  };
  done({Call::write, "x", std::string("1"), {}}, {});
  done({Call::write, "x", std::string("2"), {}}, {});
  CHECK(monitor.verdict() == Verdict::yes);
  done({Call::read, "x", {}, {}}, std::string("1"));
  REQUIRE(monitor.broken());
  CHECK(monitor.verdict() == Verdict::no);
  CHECK(monitor.broken()->text == "read x -> \"1\"");
  CHECK(monitor.broken()->states == "\"2\"");
}

TEST_CASE("a write of unknown outcome may take effect long after, once") {
  Monitor monitor(*model_named("register"));
  const auto done = [&](const HistoryCall& call, const HistoryValue& result) {
    monitor.invoke(0, call, Duration(0));
    monitor.finish(0, Outcome::ok, result, Duration(0));
  };
  monitor.invoke(1, {Call::write, "", std::int64_t{7}, {}}, Duration(0));
  monitor.finish(1, Outcome::unknown, {}, Duration(0));
  for (std::int64_t i = 0; i < 5; ++i) {
    done({Call::write, "", i, {}}, {});
    done({Call::read, "", {}, {}}, i);
  }
  done({Call::read, "", {}, {}}, std::int64_t{7});
  CHECK(monitor.verdict() == Verdict::yes);
  done({Call::write, "", std::int64_t{1}, {}}, {});
  done({Call::read, "", {}, {}}, std::int64_t{7});
  CHECK(monitor.verdict() == Verdict::no);
}

TEST_CASE("memory is that of what is open, however long the history is") {
  Monitor monitor(*model_named("key-value"));
  Dice dice(1);
  std::string value;
  std::uint32_t most = 0;
  for (std::uint64_t i = 0; i < 200'000; ++i) {
    const auto process = static_cast<std::uint32_t>(i % 7);
    const bool reads = dice.in(2);
    if (reads) {
      monitor.invoke(process, {Call::read, "k", {}, {}}, Duration(0));
      monitor.finish(process, Outcome::ok, value.empty() ? HistoryValue() : HistoryValue(value), Duration(0));
    } else {
      value = fmt::format("{}", i);
      monitor.invoke(process, {Call::write, "k", value, {}}, Duration(0));
      monitor.finish(process, Outcome::ok, {}, Duration(0));
    }
    most = std::max(most, monitor.values());
  }
  CHECK(monitor.verdict() == Verdict::yes);
  CHECK(monitor.judged() == 200'000);
  CHECK(monitor.remembered() <= 1);
  CHECK(most < 70'000);
}

TEST_CASE("returns that wait for one that tells more take neither patience nor room from others") {
  Monitor appends(*model_named("key-value"));
  for (std::uint32_t process = 0; process < 40; ++process) {
    appends.invoke(process, {Call::write, "x", fmt::format("w{}.", process), {}}, Duration(0));
    appends.finish(process, Outcome::unknown, {}, Duration(0));
  }
  for (int i = 0; i < 60; ++i) {
    appends.invoke(40, {Call::append, "x", fmt::format("a{}.", i), {}}, Duration(0));
    appends.finish(40, Outcome::ok, {}, Duration(0));
  }
  CHECK(appends.verdict() == Verdict::yes);

  Monitor adds(*model_named("counter"));
  const HistoryCall add{Call::add, "", std::int64_t{1}, {}};
  adds.invoke(0, add, Duration(0));
  adds.finish(0, Outcome::unknown, {}, Duration(0));
  for (int i = 0; i < 32; ++i) {
    adds.invoke(0, add, Duration(0));
    adds.finish(0, Outcome::ok, {}, Duration(0));
  }
  for (std::uint32_t process = 0; process < 64; ++process) adds.invoke(process, add, Duration(0));
  for (std::uint32_t process = 0; process < 64; ++process) adds.finish(process, Outcome::ok, {}, Duration(0));
  CHECK(adds.verdict() == Verdict::yes);
  adds.invoke(0, {Call::read, "", {}, {}}, Duration(0));
  adds.finish(0, Outcome::ok, std::int64_t{98}, Duration(0));
  CHECK(adds.verdict() == Verdict::no);
}

TEST_CASE("an append that overlaps a write is decided, however many appends have timed out") {
  for (const auto& [seen, verdict] : {std::pair("w.u7.u3.a.", Verdict::yes), std::pair("w.", Verdict::yes),
                                      std::pair("w.u7.u7.a.", Verdict::no), std::pair("a.", Verdict::no)}) {
    Monitor monitor(*model_named("key-value"));
    for (int i = 0; i < 30; ++i) {
      monitor.invoke(0, {Call::append, "x", fmt::format("u{}.", i), {}}, Duration(0));
      monitor.finish(0, Outcome::unknown, {}, Duration(0));
    }
    monitor.invoke(0, {Call::append, "x", std::string("a."), {}}, Duration(0));
    monitor.invoke(1, {Call::write, "x", std::string("w."), {}}, Duration(0));
    monitor.finish(0, Outcome::ok, {}, Duration(0));
    monitor.finish(1, Outcome::ok, {}, Duration(0));
    monitor.invoke(0, {Call::read, "x", {}, {}}, Duration(0));
    monitor.finish(0, Outcome::ok, std::string(seen), Duration(0));
    CHECK(monitor.verdict() == verdict);
  }
}

TEST_CASE("the states that are told are those before the operation, after all that had returned") {
  Monitor monitor(*model_named("set"));
  const HistoryCall remove{Call::remove, "", std::int64_t{1}, {}};
  monitor.invoke(0, {Call::add, "", std::int64_t{1}, {}}, Duration(0));
  monitor.finish(0, Outcome::ok, true, Duration(0));
  monitor.invoke(0, {Call::add, "", std::int64_t{7}, {}}, Duration(0));
  monitor.finish(0, Outcome::unknown, {}, Duration(0));
  monitor.invoke(1, remove, Duration(0));
  monitor.invoke(2, remove, Duration(0));
  monitor.finish(1, Outcome::ok, true, Duration(0));
  monitor.finish(2, Outcome::ok, true, Duration(0));
  REQUIRE(monitor.broken());
  CHECK(monitor.broken()->states == "[] or [7]");
}

TEST_CASE("what is too much to judge is said to be unknown") {
  Monitor monitor(*model_named("register"));
  for (std::uint32_t process = 0; process < 300; ++process) {
    monitor.invoke(process, {Call::write, "", std::int64_t{process}, {}}, Duration(0));
    monitor.finish(process, Outcome::unknown, {}, Duration(0));
  }
  CHECK(monitor.verdict() == Verdict::unknown);
}

TEST_CASE("a fork goes its own way") {
  Monitor monitor(*model_named("register"));
  monitor.invoke(0, {Call::write, "", std::int64_t{1}, {}}, Duration(0));
  Monitor fork = monitor;
  monitor.finish(0, Outcome::ok, {}, Duration(0));
  fork.finish(0, Outcome::fail, {}, Duration(0));
  for (Monitor* each : {&monitor, &fork}) {
    each->invoke(1, {Call::read, "", {}, {}}, Duration(0));
    each->finish(1, Outcome::ok, {}, Duration(0));
  }
  CHECK(monitor.verdict() == Verdict::no);
  CHECK(fork.verdict() == Verdict::yes);
}

}  // namespace history_monitor_test
