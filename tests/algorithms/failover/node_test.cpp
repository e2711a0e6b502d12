// Tests one failover node in isolation, with late messages, duplicates and messages from a replica with a replaced
// disk.
#include "algorithms/failover/protocol/node.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <utility>
#include <variant>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/failover/scenario/initial.hpp"
#include "algorithms/kv/commands.hpp"
#include "tests/algorithms/failover/processes.hpp"

namespace failover_node_test {

using namespace orrery;
using namespace orrery::failover;
using namespace orrery::failover::test;
using namespace std::chrono_literals;

namespace {

/// A node whose disk writes all at once.
class Alone {
 public:
  Alone(const Options& options, NodeId self) : config_(three_and_three(options)), node_(config_, self), self_(self) {
    Durable durable;
    for (const Message& record : founding_records(*config_, self)) durable.records.push_back({++appended_, record});
    during([&](Context& context) { node_.on_start(context, durable); });
  }

  template <class M>
  void hears(NodeId from, const M& message) {
    during([&](Context& context) { node_.on(context, from, message); });
  }
  void fires(TimerId timer) {
    during([&](Context& context) { node_.on_timer(context, timer); });
  }
  /// Lets time pass in which the node does nothing, whatever is due.
  void pauses(Duration time) { now_ += time; }
  /// The client's request with this serial.
  void asked_to_put(std::uint64_t serial) {
    hears(client, kv::Request{{client, 1}, {serial}, Message::of(kv::Put{"x", "1"})});
  }
  void is_promoted(Epoch epoch) { hears(m1, Promote{config_in(epoch)}); }
  /// Two of three monitors acknowledge a heartbeat that is sent now.
  void gets_a_lease() {
    for (const NodeId monitor : {m1, m2}) hears(monitor, BeatAck{now_.time_since_epoch(), {1}, config_in({1})});
  }

  [[nodiscard]] NodeFace face() const { return node_.face(); }
  /// The messages of this type that the node has sent to anyone since the last call.
  template <class M>
  std::vector<M> said() {
    std::vector<M> all;
    for (const Effect& effect : effects_) {
      const auto* send = std::get_if<Send>(&effect);
      const auto* fact = std::get_if<Observe>(&effect);
      const Message* message = send != nullptr ? &send->message : fact != nullptr ? &fact->fact : nullptr;
      if (message != nullptr && message->as<M>() != nullptr) all.push_back(*message->as<M>());
    }
    effects_.clear();
    return all;
  }
  /// The deadline of the most recently set timer, or 0 if it was not set.
  [[nodiscard]] Duration due(TimerId timer) const {
    Duration after{};
    for (const Effect& effect : effects_)
      if (const auto* set = std::get_if<SetTimer>(&effect); set != nullptr && set->timer == timer) after = set->after;
    return after;
  }

 private:
  [[nodiscard]] ShardConfig config_in(Epoch epoch) const {
    ShardConfig config = config_->first_config(0);
    config.epoch = epoch;
    return config;
  }
  template <class Handler>
  void during(const Handler& handler) {
    Context context(self_, {now_, {}}, picker_, effects_, appended_);
    handler(context);
    node_.on_durable(context, appended_);
  }

  std::shared_ptr<const Config> config_;
  Node node_;
  NodeId self_;
  FirstPicker picker_;
  Effects effects_;
  Lsn appended_{};
  Monotonic now_{1s};
};

Options without_fences() {
  Options options;
  options.fencing = Fencing::none;
  return options;
}
Options in_sync() {
  Options options = without_fences();
  options.replication = Replication::sync;
  return options;
}

}  // namespace

TEST_CASE("a primary whose lease expired during a pause rejects writes before any timer fires") {
  Alone node({}, n1);
  node.gets_a_lease();
  CHECK(node.face().role == Role::primary);
  node.pauses(10s);
  const Index before = node.face().last_index;
  node.asked_to_put(1);
  CHECK(node.face().last_index == before);
  const std::vector<Answer> answers = node.said<Answer>();
  REQUIRE(answers.size() == 1);
  CHECK(answers[0].status == AnswerStatus::not_primary);
  CHECK(answers[0].primary == no_node);
}

TEST_CASE("a replica that is asked for a write names the primary") {
  Alone node(without_fences(), n2);
  node.asked_to_put(1);
  const std::vector<Answer> answers = node.said<Answer>();
  REQUIRE(answers.size() == 1);
  CHECK(answers[0].status == AnswerStatus::not_primary);
  CHECK(answers[0].primary == n1);
}

TEST_CASE("a duplicate write is applied once and acknowledged twice") {
  Alone node(without_fences(), n1);
  node.asked_to_put(1);
  const Index written = node.face().last_index;
  CHECK(node.said<Acknowledged>().size() == 1);
  node.asked_to_put(1);
  CHECK(node.face().last_index == written);
  const std::vector<Acknowledged> again = node.said<Acknowledged>();
  REQUIRE(again.size() == 1);
  CHECK(again[0].index == written);
}

TEST_CASE("a reelected primary ignores a replica's acknowledgments from an older epoch") {
  Alone node(in_sync(), n1);
  node.is_promoted({3});
  node.asked_to_put(1);
  const Index written = node.face().last_index;
  for (const NodeId replica : {n2, n3}) node.hears(replica, ShipReply{{1}, true, written, founding_disk, {}});
  CHECK(node.face().settled < written);
  CHECK(node.said<Answer>().empty());
  for (const NodeId replica : {n2, n3}) node.hears(replica, ShipReply{{3}, true, written, founding_disk, {}});
  CHECK(node.face().settled == written);
  CHECK(node.said<Answer>().size() == 1);
}

TEST_CASE("a replica with a replaced disk has none of the old disk's data") {
  Alone node(in_sync(), n1);
  node.asked_to_put(1);
  const Index written = node.face().last_index;
  for (const NodeId replica : {n2, n3}) node.hears(replica, ShipReply{{1}, true, written, founding_disk, {}});
  CHECK(node.said<Answer>().size() == 1);
  const DiskId other = founding_disk + 1;
  node.hears(n2, ShipReply{{1}, false, {}, other, founding_disk});
  const std::vector<Ship> ships = node.said<Ship>();
  REQUIRE(ships.size() == 1);
  CHECK(ships[0].disk == other);
  CHECK(ships[0].prev_index == Index{});
}

TEST_CASE("unacknowledged entries are resent from the replica's last known position") {
  Alone node(without_fences(), n1);
  const Index known = node.face().last_index;
  for (const NodeId replica : {n2, n3}) node.hears(replica, ShipReply{{1}, true, known, founding_disk, {}});
  node.asked_to_put(1);
  node.fires(Node::beat_timer);
  node.said<Ship>();
  node.fires(Node::beat_timer);
  const std::vector<Ship> again = node.said<Ship>();
  REQUIRE(again.size() == 2);
  for (const Ship& ship : again) {
    CHECK(ship.prev_index == known);
    CHECK(ship.entries.size() == 1);
  }
}

TEST_CASE("a primary rejects writes until it abandons a handover, however often the handover is requested") {
  Alone node(without_fences(), n1);
  std::uint64_t writes = 0;
  const auto takes_a_write = [&] {
    node.fires(Node::beat_timer);
    node.said<Answer>();
    node.asked_to_put(++writes);
    return node.said<Answer>().at(0).status == AnswerStatus::done;
  };
  CHECK(takes_a_write());
  node.hears(m1, HandOver{{2}, n2});  // who lacks that write
  node.pauses(300ms);
  CHECK_FALSE(takes_a_write());
  node.hears(m1, HandOver{{2}, n2});
  node.pauses(300ms);
  CHECK(takes_a_write());
}

TEST_CASE("a log that is shipped in intervals is shipped at the end of each") {
  Options options = without_fences();
  options.ship_every = 50ms;
  Alone node(options, n1);
  CHECK(node.due(Node::ship_timer) == 50ms);
  for (const NodeId replica : {n2, n3})
    node.hears(replica, ShipReply{{1}, true, node.face().last_index, founding_disk, {}});
  node.said<Ship>();
  node.asked_to_put(1);
  CHECK(node.said<Ship>().empty());
  node.fires(Node::ship_timer);
  CHECK(node.due(Node::ship_timer) == 50ms);
  CHECK(node.said<Ship>().size() == 2);
}

}  // namespace failover_node_test
