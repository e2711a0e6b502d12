// Simulated replay of a real node detects a runtime that violates its contract. Each test corrupts one item in the
// records of a correct runtime.
#include "sim/world/twins.hpp"

#include <functional>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "algorithms/raft/messages.hpp"
#include "sim/scenario/load.hpp"
#include "tools/real/host/hosted.hpp"

namespace orrery::host::twins_test {
namespace {

using sim::RealEvent;

/// One server of three under a host without sockets or files, whose events are kept; the others only start.
class Told : public sim::Twins::Reality, private Hosted::Surroundings {
 public:
  Told() {
    setup_.parts = setup_.system->bind(setup_.system_setup);
    setup_.choices = std::make_shared<sim::Quiet>();
    Surroundings& surroundings = *this;
    for (NodeId node{}; node.value < 3; ++node.value) {
      Hosted hosted(node, setup_.parts.server(node), surroundings, luck_);
      starts_.push_back({.kind = EventKind::start, .node = node, .records = setup_.parts.founding(node)});
      hosted.take(starts_.back(), true);
      if (node.value > 0) continue;
      const Monotonic due = hosted.first_timer().value().due;
      events = {{.kind = EventKind::timer, .now = due}, {.kind = EventKind::durable, .upto = {2}, .now = due}};
      for (RealEvent& event : events) hosted.take(event, true);
    }
    restart = starts_.front();
    restart.picks.clear();
    restart.records.push_back(appended_);
    Hosted({0}, setup_.parts.server({0}), surroundings, luck_).take(restart, true);
  }

  /// Why the twin differs; empty: it does not.
  std::string difference() {
    try {
      sim::Twins twins(static_cast<const sim::WorldSetup&>(setup_), nullptr, starts_, *this, {});
      for (const RealEvent& event : events) twins.follow(event);
      twins.restart({0}, Lose::unsynced);
      CHECK(twins.followed() == 6);
      return {};
    } catch (const sim::TwinDiffers& differs) {
      const std::string words = differs.what();
      return words.substr(words.find('('));
    }
  }

  std::vector<RealEvent> events;  ///< it stands for election, and its vote is durable
  RealEvent restart;

 private:
  RealEvent boot(NodeId) override { return restart; }
  void pass_on(const sim::Envelope&) override {}
  void transmit(const sim::Envelope&) override {}
  void append(NodeId, const Message& record) override { appended_ = record; }
  void checkpoint(NodeId, const Checkpoint&) override {}
  void sync(NodeId, Lsn) override {}
  void observe(NodeId, const Message&) override {}
  void finish(NodeId, const Finish&) override {}

  sim::Plan setup_ =
      scenario::load("three.json", R"({"name": "three", "duration": "1s", "system": {"kind": "raft", "nodes": 3}})",
                     catalog())
          .front();
  KernelLuck luck_;
  std::vector<RealEvent> starts_;
  Message appended_;
};

TEST_CASE_FIXTURE(Told, "a host holds a request for votes back until the vote is durable, as its twin does") {
  CHECK(events[0].sent.empty());
  CHECK(events[1].sent.size() == 2);
  CHECK(difference().empty());
}

TEST_CASE_FIXTURE(Told, "twins notice a send that has not waited for the disk") {
  std::swap(events[0].sent, events[1].sent);
  CHECK(difference() == "(timer): it sends 2 messages, but its simulated replay sends 0 different ones");
}

TEST_CASE_FIXTURE(Told, "twins notice a timer that is early") {
  events[0].now -= Duration(1);
  CHECK(difference() == "(timer): that timer is not due");
}

TEST_CASE_FIXTURE(Told, "twins notice a process that does something else with the same luck") {
  events[0].picks.at(0).answer ^= 2U;
  CHECK(difference() == "(timer): its simulated replay, with the same clocks and random choices, behaves differently");
}

TEST_CASE_FIXTURE(Told, "twins notice a message that nobody has sent") {
  events.push_back({.kind = EventKind::deliver, .from = {1}, .message = Message::of(raft::TimeoutNow{})});
  CHECK(difference() == "(deliver TimeoutNow from n2): no node has sent it this message");
}

TEST_CASE_FIXTURE(Told, "twins notice a journal that has lost what was synced") {
  restart.records.pop_back();
  CHECK(difference() == "(start): its write-ahead log lost record 2, which was synced");
}

}  // namespace
}  // namespace orrery::host::twins_test
