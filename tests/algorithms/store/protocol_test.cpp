// The store tells its story: nodes die, join, lose their disks; routers are late; clients are told the truth.
#include <chrono>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/process/ring_shown.hpp"
#include "algorithms/store/protocol/rules.hpp"
#include "sim/world/observer.hpp"
#include "tests/algorithms/store/stories.hpp"

namespace store_protocol_test {

using namespace orrery;
using namespace orrery::store;
using namespace orrery::store::test;
using namespace std::chrono_literals;

namespace {

const Coordinator& coordinator(const sim::Plan& plan, const sim::World& world) {
  return *world.process(node_of(plan, "coordinator")).as<Coordinator>();
}
const Storage& storage(const sim::Plan& plan, const sim::World& world, const std::string& name) {
  return *world.process(node_of(plan, name)).as<Storage>();
}
/// The rings that pictures are drawn from, in their order.
struct RingsSeen final : sim::Observer {
  std::vector<RingShown> rings;
  void on_fact(const sim::World&, NodeId, const Message& fact) override {
    if (const auto* ring = fact.as<RingShown>()) rings.push_back(*ring);
  }
};
/// How many storage nodes have the key with this value.
std::size_t copies(const sim::World& world, const std::string& key, const std::string& value) {
  std::size_t count = 0;
  for (std::uint32_t i = 0; i < world.node_count(); ++i)
    if (const Storage* node = world.process({i}).as<Storage>())
      if (node->entry(key).version != Version{} && node->entry(key).value == value) ++count;
  return count;
}

constexpr const char* writes = R"("workload": [{"id": "w", "clients": "c1", "ops": [
    {"id": "one", "at": "1s", "op": "put x 1"}, {"id": "two", "at": "1100ms", "op": "get x"},
    {"id": "late", "at": "8s", "op": "get x"}]}])";

}  // namespace

TEST_CASE("the first ring is of all servers, and a write is on as many nodes as there are replicas") {
  const sim::Plan plan = story(writes);
  const sim::World world = world_at(plan, 2s);
  CHECK(coordinator(plan, world).face().epoch == Epoch{1});
  CHECK(coordinator(plan, world).face().members == 4);
  CHECK(copies(world, "x", "1") == 3);
  std::uint64_t keys = 0;
  for (const char* name : {"n1", "n2", "n3", "n4"}) keys += storage(plan, world, name).face().keys;
  CHECK(keys == 3);
  const sim::RunResult result = sim::run(plan, 1);
  CHECK(result.as_expected);
  CHECK(result.operations.at("two") == "ok 1");
}

TEST_CASE("a node that dies leaves the ring, and its data moves to the others from the surviving replicas") {
  for (const char* name : {"n1", "n2", "n3", "n4"}) {
    CAPTURE(name);
    const sim::Plan plan = story(writes + std::string(R"(, "faults": [{"at": "2s", "crash": ")") + name + R"("}])");
    const sim::World world = world_at(plan, 7s);
    CHECK(coordinator(plan, world).face().epoch == Epoch{2});
    CHECK(coordinator(plan, world).face().oldest == Epoch{2});
    const NodeId dead = node_of(plan, name);
    std::size_t alive = 0;
    for (const char* other : {"n1", "n2", "n3", "n4"})
      if (other != std::string(name)) alive += storage(plan, world, other).entry("x").version == Version{} ? 0U : 1U;
    CHECK(alive == 3);
    CHECK(!world.up(dead));
    CHECK(sim::run(plan, 1).operations.at("late") == "ok 1");
  }
}

TEST_CASE("a node that joins takes over what is its own, and nobody keeps more copies than there are replicas") {
  const sim::Plan plan =
      story(std::string(writes) + R"(, "faults": [{"id": "join", "at": "2s", "op": "join spare1", "client": "admin"}])",
            R"("spares": 1, "vnodes": 64)");
  CHECK(storage(plan, world_at(plan, 1900ms), "spare1").face().role == StorageRole::outside);
  const sim::World world = world_at(plan, 7s);
  CHECK(coordinator(plan, world).face().members == 5);
  CHECK(storage(plan, world, "spare1").face().role == StorageRole::member);
  CHECK(copies(world, "x", "1") == 3);
  CHECK(sim::run(plan, 1).operations.at("join") == "ok");
}

TEST_CASE("what an operator can't have is refused") {
  const sim::Plan plan = story(
      R"("workload": [{"id": "w", "clients": "admin", "ops": [
         {"id": "nobody", "at": "1s", "op": "join n9", "expect": "fail"},
         {"id": "fourth", "op": "leave n4"}, {"id": "third", "op": "leave n3"}]}])");
  const sim::RunResult result = sim::run(plan, 1);
  CHECK(result.operations.at("nobody") == "fail");
  CHECK(result.operations.at("fourth") == "ok");
  CHECK(result.operations.at("third") == "fail");  // three replicas need three nodes
}

TEST_CASE("a router with an old ring is told so, and does it again") {
  const sim::Plan plan = story(std::string(writes) + R"(, "faults": [{"at": "2s", "op": "leave n4", "client": "admin"},
          {"id": "deaf", "at": "1900ms", "drop": "RingUpdate coordinator->routers", "until": "9s"}])");
  const sim::World before = world_at(plan, 7900ms);
  CHECK(before.process(node_of(plan, "router1")).as<Router>()->face().epoch == Epoch{1});
  CHECK(coordinator(plan, before).face().epoch == Epoch{2});
  const sim::World after = world_at(plan, 8500ms);
  CHECK(after.process(node_of(plan, "router1")).as<Router>()->face().epoch == Epoch{2});
  const sim::RunResult result = sim::run(plan, 1);
  CHECK(result.as_expected);
  CHECK(result.operations.at("late") == "ok 1");
}

TEST_CASE("a router that missed a change, and that nobody asks for anything, asks for the ring itself") {
  const sim::Plan plan =
      story(R"("faults": [{"id": "deaf", "at": "1900ms", "drop": "RingUpdate coordinator->router1", "for": "3s"},
          {"at": "2s", "op": "leave n4", "client": "admin"}])");
  const auto epoch = [&](const sim::World& world) {
    return world.process(node_of(plan, "router1")).as<Router>()->face().epoch;
  };
  CHECK(epoch(world_at(plan, 4800ms)) == Epoch{1});
  CHECK(epoch(world_at(plan, 9s)) == Epoch{2});
}

TEST_CASE("a put that reached no router goes to the next one, and is certain") {
  for (const std::string router : {"router1", "router2"}) {
    CAPTURE(router);
    const sim::Plan plan = story(R"("workload": [{"id": "w", "clients": "c1", "ops": [
            {"id": "put", "at": "2s", "op": "put x 1"}]}], "faults": [{"at": "1s", "crash": ")" +
                                     router + R"("}])",
                                 "", 4, 2);
    CHECK(sim::run(plan, 1).operations.at("put") == "ok");
  }
}

TEST_CASE("the ring is shown with the owner of each key and those that have its copies") {
  RingsSeen seen;
  (void)sim::run(story("", R"("shown_keys": 10)"), 1, &seen);
  REQUIRE(seen.rings.size() == 1);
  REQUIRE(seen.rings.front().keys.size() == 10);
  for (const RingKey& key : seen.rings.front().keys) {
    std::set<NodeId> holders(key.copies.begin(), key.copies.end());
    holders.insert(key.owner);
    CHECK(key.copies.size() == 2);
    CHECK(holders.size() == 3);
  }
  std::uint64_t keys = 0;
  for (const RingLoad& load : seen.rings.front().loads) keys += load.keys;
  CHECK(keys == 10);
}

TEST_CASE("the ring is shown again when it changes, with what did") {
  RingsSeen seen;
  CHECK(sim::run(story(R"("faults": [{"at": "2s", "op": "leave n4", "client": "admin"}])", R"("shown_keys": 10)"), 1,
                 &seen)
            .as_expected);
  REQUIRE(seen.rings.size() == 2);
  CHECK(seen.rings.front().change.empty());
  CHECK(seen.rings.back().change == "n4 leaves");
}

TEST_CASE("who asks a second time gets the answer to its own question, whoever asked meanwhile") {
  const sim::Plan plan = story(R"("workload": [
          {"id": "w", "clients": "c1", "ops": [{"id": "first", "at": "1s", "op": "get a"}]},
          {"id": "v", "clients": "c2", "ops": [{"id": "second", "at": "1010ms", "op": "get b"}]}],
         "faults": [{"at": "900ms", "drop": "Answer#2 router1->c1"}])");
  const sim::RunResult result = sim::run(plan, 1);
  CHECK(result.operations.at("first") == "ok none");
  CHECK(result.operations.at("second") == "ok none");
}

TEST_CASE("a node with another disk is another member, and gets its data back") {
  const sim::Plan plan = story(writes + std::string(R"(, "faults": [{"at": "2s", "replace": "n2"}])"), "", 3);
  const sim::World before = world_at(plan, 1900ms);
  const sim::World after = world_at(plan, 6s);
  CHECK(storage(plan, before, "n2").face().incarnation != storage(plan, after, "n2").face().incarnation);
  CHECK(coordinator(plan, after).face().epoch == Epoch{2});
  CHECK(copies(after, "x", "1") == 3);
  CHECK(sim::run(plan, 1).as_expected);
}

TEST_CASE("the coordinator's decisions survive its crash, and operations go on without it") {
  const sim::Plan plan =
      story(std::string(writes) + R"(, "faults": [{"at": "500ms", "op": "leave n4", "client": "admin"},
          {"at": "900ms", "crash": "coordinator", "for": "2s"}])");
  CHECK(sim::run(plan, 1).operations.at("two") == "ok 1");
  const sim::World world = world_at(plan, 5s);
  CHECK(coordinator(plan, world).face().epoch == Epoch{2});
  CHECK(coordinator(plan, world).face().members == 3);
}

TEST_CASE("nobody knows what became of a put whose router has started anew") {
  const sim::Plan plan = story(
      R"("workload": [{"id": "w", "clients": "c1", "ops": [{"id": "first", "at": "1s", "op": "put x 1"},
         {"id": "second", "at": "1100ms", "op": "put x 2"}, {"id": "read", "at": "3s", "op": "get x"}]}],
         "faults": [{"at": "1102500us", "crash": "router1", "for": "20ms"}])");
  const sim::RunResult result = sim::run(plan, 1);
  CHECK(result.operations.at("first") == "ok");
  CHECK(result.operations.at("second") == "unknown");
  CHECK(result.as_expected);  // linearizable all the same
}

TEST_CASE("a heavier node gets more of the ring") {
  const sim::Plan plan =
      story(R"("faults": [{"id": "heavier", "at": "2s", "op": "weight n1 3", "client": "admin"}])", R"("vnodes": 64)");
  const auto share = [&](const sim::World& world) {
    Config config;
    config.ring.vnodes = 64;
    config.rules = std::make_shared<const Rules>();
    for (const sim::NodeSetup& node : plan.nodes) config.names.push_back(node.name);
    config.zones.resize(plan.nodes.size());
    const Layout layout(coordinator(plan, world).state.view, config);
    std::uint64_t first = 0;
    for (Segment segment = 0; segment < layout.segment_count(); ++segment)
      if (layout.replicas(layout.newest(), segment).front().node == NodeId{0}) first += layout.width(segment) >> 32U;
    return first;
  };
  const std::uint64_t before = share(world_at(plan, 1900ms));
  const std::uint64_t after = share(world_at(plan, 4s));
  CHECK(before > (std::uint64_t{1} << 32U) / 8);
  CHECK(after > before * 3 / 2);  // from about 1/4 to about 1/2
}

TEST_CASE("a client that asks a storage node is refused, not obeyed") {
  const sim::Plan plan = story(
      R"("workload": [{"id": "w", "clients": "c1", "ops": [{"id": "wrong", "at": "1s", "op": "get x", "to": "n1"}]}])");
  CHECK(sim::run(plan, 1).operations.at("wrong") == "fail");
}

TEST_CASE("a router that has started anew takes no answer to its former self") {
  // Both gets are the first operations of a boot; the answers to the first come while the second waits for its own.
  const auto story_with = [](const char* mutants) {
    return story(std::string(R"("workload": [
          {"id": "w", "clients": "c1", "ops": [{"at": "1s", "op": "put a 1"}, {"at": "2s", "op": "get a"}]},
          {"id": "v", "clients": "c2", "ops": [{"id": "second", "at": "2072ms", "op": "get b"}]}],
         "faults": [{"at": "1500ms", "crash": "router1", "for": "20ms"}, {"at": "2050ms", "crash": "router1", "for": "20ms"},
           {"at": "1900ms", "delay": "ReadReply", "by": "300ms", "for": "600ms"}], "mutants": [)") +
                 mutants + "]");
  };
  const sim::RunResult right = sim::run(story_with(""), 1);
  CHECK(right.as_expected);
  CHECK(right.operations.at("second") == "ok none");
  const sim::RunResult wrong = sim::run(story_with(R"("store.answers_of_any_round")"), 1);
  REQUIRE(wrong.violation);
  CHECK(wrong.violation->claim == "linearizable");
}

TEST_CASE("a replica does not answer for a configuration that it has left behind") {
  const sim::Plan plan = story(std::string(R"("workload": [{"id": "w", "clients": "c1", "ops": [
          {"at": "1s", "op": "put x 1"}, {"id": "late", "at": "5s", "op": "get x"}]}], "faults": [
          {"at": "2s", "op": "join spare1", "client": "admin"},
          {"id": "deaf", "when": "fact HandOffEnded", "from": "1s", "drop": "RingUpdate coordinator->router1", "until": "9s"}])"),
                               R"("spares": 1, "vnodes": 64)");
  const sim::World before = world_at(plan, 4900ms);
  const auto oldest = [&](const sim::World& world) {
    return world.process(node_of(plan, "router1")).as<Router>()->state.view.stamp().oldest;
  };
  CHECK(coordinator(plan, before).face().oldest == Epoch{2});
  CHECK(oldest(before) == Epoch{1});
  CHECK(oldest(world_at(plan, 5100ms)) == Epoch{2});
  CHECK(sim::run(plan, 1).operations.at("late") == "ok 1");
}

TEST_CASE("nothing is owed where too few nodes are left for a first ring") {
  const sim::Plan plan = test::story(R"("faults": [{"crash": "n1", "stays": true}])", R"("replicas": 4)");
  CHECK(sim::run(plan, 1).as_expected);
}

TEST_CASE("a server that is to leave is in the first ring for as long as the replicas need it") {
  const sim::Plan plan = story(R"("workload": [{"id": "w", "clients": "c1", "ops": [
          {"id": "leave", "at": "10ms", "op": "leave n1"}, {"id": "write", "at": "3s", "op": "put x 1"}]}],
        "faults": [{"crash": "n4", "for": "5s"}])");
  const auto members_at = [&](Duration at) {
    const sim::World world = world_at(plan, at);
    std::vector<std::string> names;
    if (const View& view = coordinator(plan, world).state.view; !view.empty())
      for (const MemberOf& member : view.active.back().members)
        names.push_back(plan.nodes[member.identity.node.value].name);
    return names;
  };
  CHECK(members_at(900ms).empty());
  CHECK(members_at(2s) == std::vector<std::string>{"n1", "n2", "n3"});
  CHECK(members_at(9s) == std::vector<std::string>{"n2", "n3", "n4"});
  const sim::RunResult result = sim::run(plan, 1);
  CHECK(result.as_expected);
  CHECK(result.operations.at("leave") == "ok");
  CHECK(result.operations.at("write") == "ok");
}

TEST_CASE("the evidence says so if the store never had a ring") {
  const System* const the_system = &store::system();
  const std::string text = R"({"name": "waiting", "duration": "5s", "faults": [{"crash": "n4", "permanent": true}],
      "system": {"kind": "sharded-kv", "nodes": 4, "suspect_after": "20s"},
      "check": ["!defaults", {"property": "store.readable_again", "within": "3s"}]})";
  const sim::RunResult result = sim::run(scenario::load("waiting.json", text, std::span(&the_system, 1)).front(), 1);
  REQUIRE(result.violation);
  CHECK(result.violation->evidence.ends_with("coordinator has not formed the first ring"));
}

TEST_CASE("a spare that has joined counts toward the nodes that the first ring needs") {
  const auto run_with = [](const std::string& suspect_after, const std::string& fault) {
    const System* const the_system = &store::system();
    const std::string text = fmt::format(
        R"({{"name": "spare", "duration": "8s", "faults": [{{"crash": "n3", "permanent": true}}, {}],
            "system": {{"kind": "sharded-kv", "nodes": 3, "spares": 1, "suspect_after": "{}"}},
            "check": ["!defaults", {{"property": "store.readable_again", "within": "3s"}}]}})",
        fault, suspect_after);
    return sim::run(scenario::load("spare.json", text, std::span(&the_system, 1)).front(), 1);
  };
  const std::string join = R"({"at": "1s", "op": "join spare1", "client": "admin"})";
  const sim::RunResult too_slow = run_with("20s", join);
  REQUIRE(too_slow.violation);
  CHECK(too_slow.violation->evidence.ends_with("coordinator has not formed the first ring"));

  CHECK_FALSE(run_with("1s", join).violation);
  CHECK_FALSE(run_with("20s", R"({"at": "1s", "op": "leave spare1", "client": "admin"})").violation);
  CHECK_FALSE(run_with("20s", join + R"(, {"at": "1500ms", "crash": "spare1", "permanent": true})").violation);
}

}  // namespace store_protocol_test
