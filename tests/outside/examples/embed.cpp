// Runs a Raft cluster with three seeds. Then forks a run, crashes a node in the copy, and compares the digests.
#include <chrono>
#include <iostream>

#include "algorithms/catalog.hpp"
#include "sim/run.hpp"
#include "sim/scenario/load.hpp"
#include "sim/world.hpp"

int main() {
  using namespace orrery;
  using namespace std::chrono_literals;
  const char* text = R"({"name": "embedded", "duration": "5s", "system": {"kind": "raft", "nodes": {"pick": [3, 5]}},
    "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "50/s"}], "check": ["raft"]})";
  const scenario::Scenario loaded = scenario::load_scenarios("embedded.json", text, catalog()).front();

  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const sim::RunResult result = sim::run(scenario::plan_of(loaded, seed), seed);
    std::cout << "seed " << seed << ": " << name_of(result.outcome) << " after " << result.events << " events\n";
  }

  sim::World world = sim::make_world(scenario::plan_of(loaded, 7), 7);
  world.run_until(1s);
  sim::World other = world;
  other.crash(NodeId{0}, sim::Lose::unsynced);
  world.run_until(2s);
  other.run_until(2s);
  std::cout << "with and without the crash: " << (world.digest() == other.digest() ? "the same" : "another")
            << " world\n";
}
