// Failover through a log: what a registry takes, and what a monitor does before an entry is committed.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <variant>

#include <doctest/doctest.h>

#include "algorithms/failover/protocol/monitor.hpp"
#include "algorithms/failover/protocol/registry.hpp"
#include "tests/algorithms/failover/processes.hpp"

namespace failover_log_test {

using namespace orrery;
using namespace orrery::failover;
using namespace orrery::failover::test;

namespace {

Options through_a_log() {
  Options options;
  options.decided_by = Decision::raft;
  return options;
}

Registry first_registry(const Config& config) { return *config.log->machine.as<Registry>(); }
Message named(Epoch epoch, std::uint64_t version, NodeId primary) {
  return Message::of(Configure{{0, epoch, version, primary, epoch, {n1, n2, n3}}});
}

/// The epoch in which the monitor confirms a lease to n1, primary of epoch 1.
Epoch granted(Monitor& monitor) {
  FirstPicker picker;
  Effects effects;
  Lsn appended{};
  Context context(m1, {}, picker, effects, appended);
  static std::int64_t beats = 0;
  monitor.on(context, n1, NodeBeat{Duration(++beats), Duration(1), {1}, true, true, {}, {}, true});
  for (const Effect& effect : effects)
    if (const auto* send = std::get_if<Send>(&effect))
      if (const auto* ack = send->message.as<BeatAck>()) return ack->granted;
  return {};
}

}  // namespace

TEST_CASE("an epoch has one primary, and none once the next epoch is open") {
  Registry registry = first_registry(*three_and_three(through_a_log()));
  CHECK(registry.take(named({1}, 2, n1)));        // another in-sync set
  CHECK_FALSE(registry.take(named({1}, 3, n2)));  // another primary of the same epoch
  CHECK_FALSE(registry.take(named({2}, 1, n2)));  // an epoch that nobody has opened
  CHECK(registry.take(Message::of(OpenEpoch{0, {2}})));
  CHECK_FALSE(registry.take(Message::of(OpenEpoch{0, {2}})));
  CHECK_FALSE(registry.take(named({1}, 3, n1)));  // the old primary has no say any more
  CHECK(registry.take(named({2}, 1, n2)));
  CHECK_FALSE(registry.take(named({2}, 2, n3)));
  CHECK(registry.shards[0].config.primary == n2);
}

TEST_CASE("a monitor renews no lease of a primary whose role an entry of its log takes away, committed or not") {
  const auto config = three_and_three(through_a_log());
  Monitor monitor(config, m1);
  FirstPicker picker;
  Effects effects;
  Lsn appended{};
  Context context(m1, {}, picker, effects, appended);
  monitor.on_start(context, {});
  CHECK(granted(monitor) == Epoch{1});

  const Registry decided = first_registry(*config);
  Registry logged = decided;
  CHECK(logged.take(Message::of(OpenEpoch{0, {2}})));
  monitor.heed(context, decided, logged, false, true);
  CHECK(granted(monitor) == Epoch{});

  monitor.heed(context, decided, decided, false, true);  // the entry was cut off: it was never committed
  CHECK(granted(monitor) == Epoch{1});
}

}  // namespace failover_log_test
