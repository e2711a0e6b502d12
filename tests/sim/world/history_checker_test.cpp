// The linearizability check without a world, on a register with two clients.
#include "sim/world/history_checker.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include <doctest/doctest.h>

#include "tests/sim/world/part_fixture.hpp"

namespace orrery::sim::history_checker_test {
namespace {

using namespace std::chrono_literals;

/// The command "read" reads, "ping" is outside the model, and any other text is written.
std::optional<HistoryCall> call_of(const Message& command) {
  const std::string& text = command.as<probe::Note>()->text;
  if (text == "ping") return std::nullopt;
  if (text == "read") return HistoryCall{Call::read, "x", {}, {}};
  return HistoryCall{Call::write, "x", text, {}};
}

HistoryValue result_of(const Message& result) { return result.as<probe::Note>()->text; }

struct Register : PartFixture {
  System system;
  std::shared_ptr<WorldSetup> setup = probe::probes(1, 2);
  Checkers checkers{*setup};

  Register() {
    system.history = {"register", call_of, result_of};
    setup->system = &system;
    setup->linearizable = true;
  }
  /// A whole operation, which takes 1 ms.
  void operate(HistoryChecker& checker, NodeId client, const char* command, const char* result = nullptr) {
    const Outstanding operation{{1}, 0, now};
    checker.on_invoke(checkers, client, operation, Message::of(probe::Note{command}));
    now += 1ms;
    const Message response = result != nullptr ? Message::of(probe::Note{result}) : Message();
    checker.on_finish(context(), checkers, client, operation, {operation.id, Outcome::ok, response});
  }
};

TEST_CASE_FIXTURE(Register, "history checker: a stale read is a violation by its client") {
  HistoryChecker checker(*setup, checkers);
  operate(checker, {1}, "old");
  operate(checker, {1}, "ping");
  operate(checker, {1}, "new");
  operate(checker, {2}, "read", "new");
  CHECK(violations.empty());
  operate(checker, {2}, "read", "old");
  checker.settle(context());
  REQUIRE(!violations.empty());
  CHECK(violations.front().claim == "linearizable");
  CHECK(violations.front().node == NodeId{2});
  CHECK(checker.report()->checks > 0);
}

TEST_CASE_FIXTURE(Register, "history checker: it does nothing unless the setup asks for it") {
  setup->linearizable = false;
  HistoryChecker checker(*setup, checkers);
  operate(checker, {1}, "read", "never written");
  checker.settle(context());
  CHECK(violations.empty());
  CHECK(!checker.report());
  CHECK(checker.monitor() == nullptr);
}

}  // namespace
}  // namespace orrery::sim::history_checker_test
