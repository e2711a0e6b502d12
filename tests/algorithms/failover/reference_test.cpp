// Tests the failover reference model in isolation, on the cases that its comments discuss.
#include "algorithms/failover/reference/reference.hpp"

#include <chrono>
#include <cstdint>
#include <initializer_list>

#include <doctest/doctest.h>

#include "tests/algorithms/failover/processes.hpp"

namespace failover_reference_test {

using namespace orrery;
using namespace std::chrono_literals;

namespace {

/// n1, with a log whose entries are of these epochs; it follows the last of them.
failover::reference::Node node_with_log(std::initializer_list<std::uint64_t> epochs) {
  failover::reference::Node node;
  node.self = failover::test::n1;
  for (const std::uint64_t epoch : epochs) node.log.push_back({{epoch}, {}});
  node.seen.epoch = node.epoch_at(node.last());
  node.durable = node.last();
  return node;
}

}  // namespace

TEST_CASE("reference model: only a conflict truncates a log") {
  const failover::reference::Node node = node_with_log({1, 1, 2, 2});
  const auto late = failover::reference::take(node, {{2}, {1}, {1}, {{{1}, {}}}, {}, {}});
  CHECK(late.ok);
  CHECK(late.index.value == 2);
  CHECK(late.kept.value == 4);
  const auto conflicting = failover::reference::take(node, {{3}, {1}, {1}, {{{1}, {}}, {{3}, {}}}, {}, {}});
  CHECK(conflicting.index.value == 3);
  CHECK(conflicting.kept.value == 2);
  CHECK_FALSE(failover::reference::take(node, {{1}, {}, {}, {}, {}, {}}).ok);
}

TEST_CASE("reference model: while the in-sync set changes, writes wait for both the old and the new set") {
  using failover::test::n1, failover::test::n2, failover::test::n3;
  failover::Options options;
  options.replication = failover::Replication::sync;
  failover::reference::Node node = node_with_log({1, 1, 1});
  node.replicas = {{n2, {}, {}, {3}}, {n3, {}, {}, {1}}};
  node.config.in_sync = {n1, n2};
  CHECK(failover::reference::settled(node, options).value == 3);
  node.proposed = failover::ShardConfig{0, {1}, 2, n1, {1}, {n1, n2, n3}};
  CHECK(failover::reference::settled(node, options).value == 1);
}

TEST_CASE("reference model: a lease starts at the last heartbeat that a majority acknowledged") {
  CHECK(failover::reference::lease_begin({300ms, 100ms, 200ms}) == 200ms);
  CHECK(failover::reference::lease_begin({300ms, 100ms, 200ms, 400ms}) == 200ms);
  CHECK(failover::reference::lease_begin({300ms, Duration::min(), Duration::min()}) == Duration::min());
}

}  // namespace failover_reference_test
