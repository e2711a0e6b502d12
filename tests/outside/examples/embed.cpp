// Runs a Raft cluster to the end. Then forks a second run, crashes a node in the copy, and compares the digests.
#include <chrono>
#include <iostream>

#include "algorithms/catalog.hpp"
#include "sim/run.hpp"
#include "sim/scenario/load.hpp"
#include "sim/world.hpp"

int main() {
  using namespace orrery;
  using namespace std::chrono_literals;
  const char* text = R"({"name": "embedded", "duration": "5s", "system": {"kind": "raft", "nodes": 3},
    "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "50/s"}], "check": ["raft"]})";
  const sim::Plan plan = scenario::load("embedded.json", text, catalog()).front();

  const sim::RunResult result = sim::run(plan, 7);
  std::cout << result.events << " events, " << (result.outcome == sim::RunOutcome::pass ? "all well" : "it broke")
            << '\n';

  sim::World world = sim::make_world(plan, 7);
  world.run_until(1s);
  sim::World other = world;
  other.crash(NodeId{0}, sim::Lose::unsynced);
  world.run_until(2s);
  other.run_until(2s);
  std::cout << "with and without the crash: " << (world.digest() == other.digest() ? "the same" : "another")
            << " world\n";
}
