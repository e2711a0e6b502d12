// Orrery's Raft and lease lock as nodes of a test.
#include "tools/sdk/include/orrery/built_in.hpp"

#include <cstdlib>
#include <string>

#include "tests/support/tiers.hpp"
#include "tests/tools/sdk/testing/support.hpp"
#include "tools/sdk/built_in/replica.hpp"

namespace orrery::testing::built_in {
namespace {

using doctest::Contains;

struct Sum {
  int total = 0;
  ORRERY_DESCRIBE(Sum, total);
  Answer apply(const Ask& ask) { return {total += ask.value}; }
};

/// Its results agree, but its state does not.
struct Salted {
  int salt = 0;
  ORRERY_DESCRIBE(Salted, salt);
  Answer apply(const Ask&) {
    salt = std::rand();  // NOLINT(cert-msc30-c, cert-msc50-cpp, concurrency-mt-unsafe): the bug
    return {};
  }
};

template <bool Forgets>
class Handwritten {
 public:
  Answer apply(const Ask& ask) { return {(total_ += ask.value) + ++calls_}; }
  [[nodiscard]] std::string snapshot() const { return std::to_string(total_); }
  void restore(const std::string& bytes) {
    total_ = std::stoi(bytes);
    if (!Forgets) calls_ = total_;
  }

 private:
  int total_ = 0;
  int calls_ = 0;
};

template <class Machine>
Task<> submitter(Node& node) {
  for (;;) {
    const auto answer = co_await submit<Machine>(node, Ask{1}, 500ms);
    if (answer) node.observe(Seen{answer->value});
    co_await node.sleep(50ms);
  }
}

template <class Machine>
Test& replicate(Test& test) {
  test.faults({}).nodes("server", 3, Replicated(Machine())).nodes("client", 2, submitter<Machine>);
  return test.eventually("an answer", 3s, [](Seen) { return true; });
}

TEST_CASE_FIXTURE(Fixture, "a replicated state machine applies each command once, under all faults") {
  replicate<Sum>(test).always("once", [](Seen sum, std::set<int>& seen) { return seen.insert(sum.value).second; });
  const Report report = test.fuzz({.seeds = 24});
  CHECK_MESSAGE(report.passed, report.text);
}

TEST_CASE_FIXTURE(Fixture, "a property can read the servers' state machines") {
  replicate<Sum>(test).always("small", [](const Cluster& cluster) {
    return std::ranges::all_of(cluster.states<Sum>(), [](const Sum& sum) { return sum.total < 3; });
  });
  CHECK(test.fuzz({.seeds = 5, .shrink_time = 0s}).violated == "small");
}

TEST_CASE_FIXTURE(Fixture, "a state machine that is not deterministic is caught" * tier::slow()) {
  const Report report = replicate<Salted>(test).fuzz({.seeds = 5, .shrink_time = 2s});
  CHECK(report.violated == "state_machine.deterministic");
  CHECK(text_of(report) == Contains("in another state"));
}

TEST_CASE_FIXTURE(Fixture, "a snapshot that forgets a field is caught") {
  CHECK(replicate<Handwritten<true>>(test).fuzz({.seeds = 5, .shrink_time = 0s}).violated == "state_machine.snapshot");
}

TEST_CASE_FIXTURE(Fixture, "a complete snapshot passes") {
  const Report report = replicate<Handwritten<false>>(test).fuzz({.seeds = 10});
  CHECK_MESSAGE(report.passed, report.text);
}

TEST_CASE_FIXTURE(Fixture, "a result that no server computed is not linearizable") {
  replicate<Sum>(test).node("liar", [](Node& node) -> Task<> {
    co_return node.observe(detail::CommandAnswered{{node.id(), 1}, Message::of(Answer{5})});
  });
  CHECK(test.run().violated == "state_machine.linearizable");
}

TEST_CASE_FIXTURE(Fixture, "servers that answer no command do not pass") {
  const Report report = test.faults({}).nodes("server", 3, Replicated(Sum())).fuzz({.seeds = 3});
  CHECK(!report.passed);
  CHECK(text_of(report) == Contains("no client got a result"));
}

TEST_CASE_FIXTURE(Fixture, "submit() needs servers for its state machine") {
  test.node("client", submitter<Sum>);
  CHECK(text_of(test.run()) == Contains("add nodes with Replicated"));
}

TEST_CASE_FIXTURE(Fixture, "leases exclude each other, and their tokens grow, under all faults") {
  test.faults({}).conforms_to("lock").node("locks", LeaseServer());
  test.nodes("client", 3, [](Node& node) -> Task<> {
    for (;;) {
      const auto lease = co_await acquire(node, "a", 100ms, 300ms);
      if (!lease) continue;
      node.observe(Seen{static_cast<int>(lease->token)});
      co_await node.sleep(node.random(1ms, 150ms));
      release(node, *lease);
    }
  });
  test.always("grows", [](Seen token, int& last) { return std::exchange(last, token.value) < token.value; });
  const Report report = test.fuzz({.seeds = 100});
  CHECK_MESSAGE(report.passed, report.text);
}

}  // namespace
}  // namespace orrery::testing::built_in
