// The transport without a world: where a message is lost, and when it is due otherwise.
#include "sim/world/transport.hpp"

#include <chrono>
#include <cstdint>
#include <memory>

#include <doctest/doctest.h>

#include "tests/sim/world/part_fixture.hpp"

namespace orrery::sim::transport_test {
namespace {

using namespace std::chrono_literals;
using probe::Log;

struct TwoNodes : PartFixture {
  std::shared_ptr<WorldSetup> setup = probe::probes(2);  // a message takes 1 ms
  NodeTable nodes = booted(*setup);
  Transport transport{*setup};

  void send() { transport.send(context(), nodes[{0}], {1}, Message::of(probe::Note{"hello"})); }
  bool next_arrives() {
    const Event delivery = pop();
    return transport.arrives(context(), delivery, nodes[{1}]);
  }
  void change_link(const LinkChange& change) { transport.change_network().lay({{{0}, {1}}}, change); }
};

TEST_CASE_FIXTURE(TwoNodes, "transport: a message arrives after the latency, later from a slow sender") {
  send();
  CHECK(next_arrives());
  CHECK(now == 1ms);
  nodes.write({0}).slowness = 3000;
  send();
  CHECK(next_arrives());
  CHECK(now == 4ms);
  CHECK(take_log() == Log{"send 1", "send 2"});
}

TEST_CASE_FIXTURE(TwoNodes, "transport: a partition drops what is sent during it, and what is due during it") {
  send();
  change_link(probe::cutting());
  send();
  CHECK(!next_arrives());
  CHECK(queue.empty());
  CHECK(take_log() == Log{"send 1", "send 2", "lose 2: partition", "lose 1: partition, on arrival"});
}

TEST_CASE_FIXTURE(TwoNodes, "transport: a receiver that is flaky or down loses the message") {
  send();
  send();
  take_log();
  nodes.write({1}).erring = billion;
  CHECK(!next_arrives());
  nodes.write({1}).status = Status::crashed;
  CHECK(!next_arrives());
  CHECK(take_log() == Log{"lose 1: erring, on arrival", "lose 2: crashed, on arrival"});
}

TEST_CASE_FIXTURE(TwoNodes, "transport: dropping a message on an ordered link also loses those behind it") {
  LinkChange ordered;
  ordered.ordered = true;
  change_link(ordered);
  for (int i = 0; i < 3; ++i) send();
  take_log();
  transport.drop(context(), nodes.pending(queue)[1].id);
  CHECK(next_arrives());
  CHECK(!next_arrives());
  CHECK(take_log() == Log{"lose 2: dropped", "lose 3: loss, on arrival"});
}

TEST_CASE_FIXTURE(TwoNodes, "transport: a duplicate has its own id") {
  send();
  transport.duplicate(context(), queue.top_id(), 5ms);
  CHECK(take_log() == Log{"send 1", "2 copies 1"});
  CHECK(pop().argument == 1);
  CHECK(pop().argument == 2);
  CHECK(now == 6ms);
}

TEST_CASE_FIXTURE(TwoNodes, "transport: a held message keeps its id, and escapes the rule when it is released") {
  MessageRule rule;
  rule.verb = RuleVerb::hold;
  const std::uint64_t id = transport.change_network().add_rule(rule);
  send();
  CHECK(queue.empty());
  now = 1s;
  for (const HeldMessage& held : transport.change_network().release(id))
    transport.send_held(context(), nodes[{0}], held);
  REQUIRE(queue.size() == 1);
  CHECK(pop().argument == 1);
  CHECK(now == 1001ms);
}

}  // namespace
}  // namespace orrery::sim::transport_test
