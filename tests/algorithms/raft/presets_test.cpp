// The preset for etcd. tests/system/presets.py compares it with the real servers.
#include <span>
#include <string>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "algorithms/raft/system.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"

namespace raft_presets_test {

using namespace orrery;

namespace {

bool keeps_leader_when_follower_rejoins(const std::string& options) {
  const std::string text =
      fmt::format(R"({{"name": "story", "duration": "30s", "system": {{"kind": "raft", "nodes": 3, {}}},)"
                  R"( "faults": [{{"at": "10s", "isolate": "1 of follower", "for": "10s"}}],)"
                  R"( "expect": {{"stats": {{"raft.leader_changes": 1}}}}}})",
                  options);
  const System* const system = &raft::system();
  return sim::run(scenario::load("story.json", text, std::span(&system, 1)).front(), 1).as_expected;
}

}  // namespace

TEST_CASE("with etcd's preset, a follower that rejoins does not depose the leader") {
  CHECK(keeps_leader_when_follower_rejoins(R"("preset": "etcd-3.5")"));
  CHECK_FALSE(keeps_leader_when_follower_rejoins(R"("preset": "etcd-3.5", "pre_vote": false)"));
}

}  // namespace raft_presets_test
