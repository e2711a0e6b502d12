// Every message and disk record of a bundled system survives serialization, so each system declares all its types.
#include "tools/real/host/wire.hpp"

#include <set>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "algorithms/raft/messages.hpp"
#include "sim/run/run.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tools/base/input/loading.hpp"

namespace orrery::host::wire_test {
namespace {

class RoundTrips final : public sim::Observer {
 public:
  explicit RoundTrips(const sim::Plan& plan)
      : codec_(*plan.system, *plan.system->bind(plan.system_setup).server({0})) {}

  void on_send(const sim::World&, sim::SendId, sim::Link, const Message& message, sim::SendId) override {
    take(message);
  }
  void on_event(const sim::World& world, const sim::Event& event) override {
    if (event.kind != EventKind::durable) return;
    const sim::Disk& disk = world.node(event.node).disk;
    if (disk.has_checkpoint() && checkpoints_.insert(disk.base()).second) take(disk.checkpoint());
    if (!disk.records().empty() && !disk.damaged()) take(disk.records().back());
  }

  std::set<std::string> wrong;
  std::uint64_t count = 0;

 private:
  void take(const Message& message) {
    ++count;
    std::string bytes;
    append_frame(bytes, message);
    std::string_view rest = bytes;
    try {
      if (codec_.take_frame(rest, 1U << 30U) != message || !rest.empty()) throw DecodeError("it is another");
    } catch (const DecodeError& error) {
      if (wrong.size() < 3) wrong.insert(print(message).substr(0, 200) + ": " + error.what());
    }
  }

  Codec codec_;
  std::set<Lsn> checkpoints_;
};

TEST_CASE("messages, records and checkpoints of the bundled scenarios survive serialization" * tier::slow()) {
  NEEDS(need::no_sanitizer());
  std::uint64_t count = 0;
  std::set<std::string> systems;
  for (const char* folder : {"cluster", "echo", "hashing", "keyspace", "locking", "raft", "transactions"})
    for (const tools::Target& target : tools::find_targets({std::string("scenarios/") + folder})) {
      const std::string text = tools::extended_file(target.file).text.value();
      const sim::Plan plan = scenario::load(target.file, text, catalog(), tools::extended_file).front();
      RoundTrips trips(plan);
      static_cast<void>(sim::run(plan, plan.seed, &trips, {.until_event = 6'000, .until_time = {}}));
      for (const std::string& each : trips.wrong) FAIL_CHECK(target.file, ": ", each);
      count += trips.count;
      systems.insert(plan.system->name);
    }
  CHECK(count > 100'000);
  CHECK(systems.size() >= 14);
}

TEST_CASE("a frame with a corrupted byte is rejected") {
  const Codec codec({&type_of<raft::TimeoutNow>()});
  std::string bytes;
  append_frame(bytes, Message::of(raft::TimeoutNow{{7}}));
  bytes.back() ^= 1;
  std::string_view rest = bytes;
  CHECK_THROWS_AS(static_cast<void>(codec.take_frame(rest, 100)), DecodeError);
}

}  // namespace
}  // namespace orrery::host::wire_test
