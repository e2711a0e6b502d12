// Compares the model checker with an unoptimized search: same verdicts, counterexample lengths and observable states.
#include <algorithm>
#include <limits>
#include <memory_resource>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "algorithms/catalog.hpp"
#include "algorithms/raft/system.hpp"
#include "sim/explore/expander.hpp"
#include "sim/explore/search.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tools/dev/bench/plain_search.hpp"
#include "tools/engine/explore/frozen.hpp"
#include "tools/engine/explore/start.hpp"
#include "tools/engine/shrink/act_steps.hpp"

namespace orrery::tools::plain_test {
namespace {

SearchStart start_for(const std::string& system, const std::string& budget, const std::string& more = "") {
  const std::string text = fmt::format(
      R"({{"name": "small", "duration": "1s", "system": {{{}}}, "explore": {{{}}}{}}})", system, budget, more);
  return start_of(scenario::load_scenarios("small.json", text, catalog()).front(), {});
}

std::string raft_of(int nodes, const std::string& options = "") {
  return fmt::format(R"("kind": "raft", "nodes": {}{})", nodes, options);
}

struct Seen {
  std::uint64_t states = 0;
  std::optional<std::uint32_t> fails_after;
  std::set<std::uint32_t> looks;
};

/// As Successor::look.
std::uint32_t look_of(const sim::World& world, const explore::StateEquivalence& equivalence) {
  const explore::Renamings renamings(equivalence.exchanged);
  std::vector<std::uint64_t> lanes(renamings.count());
  for (std::uint32_t i = 0; i < world.node_count(); ++i) {
    explore::LaneDigest face(equivalence, renamings);
    face.node({i});
    if (world.up({i})) world.node({i}).face.visit_with(face);
    for (std::size_t lane = 0; lane < lanes.size(); ++lane) lanes[lane] += face.lanes()[lane];
  }
  return static_cast<std::uint32_t>(*std::ranges::min_element(lanes));
}

Seen searched(const SearchStart& start, const explore::StateEquivalence& equivalence, explore::Order order = {},
              std::uint64_t memory = 1U << 30U) {
  explore::Expander expander(
      start.world, start.budget, equivalence, memory,
      order == explore::Order::breadth ? explore::Reduction::sleep_sets : explore::Reduction::none);
  explore::Search search(order, std::numeric_limits<std::uint32_t>::max(), expander.root_digest(),
                         *std::pmr::new_delete_resource());
  Seen seen;
  seen.looks.insert(look_of(start.world, equivalence));
  while (!search.failure()) {
    const std::optional<explore::Job> job = search.next_job();
    if (!job) break;
    const explore::Expansion expansion = expander.expand(job->paths);
    for (const explore::Successor& each : expansion.successors) seen.looks.insert(each.look);
    search.take(*job, expansion);
  }
  seen.states = search.states();
  if (search.failure()) seen.fails_after = static_cast<std::uint32_t>(search.failure()->size());
  return seen;
}

Seen searched_plainly(const SearchStart& start, bool with_looks) {
  Seen seen;
  const bench::PlainResult plain =
      bench::plain_search(start.world, start.budget, start.equivalence.timeless, 300'000, [&](const sim::World& world) {
        if (with_looks) seen.looks.insert(look_of(world, start.equivalence));
      });
  REQUIRE((plain.exhausted || plain.fails_after));
  seen.states = plain.states;
  seen.fails_after = plain.fails_after;
  return seen;
}

TEST_CASE("small systems have the same observable states as in the unoptimized search, and pass in both" *
          tier::slow()) {
  struct Small {
    std::string system, budget, more{};
  };
  const std::string ordered = R"(, "network": {"ordered": true})";
  const std::string echo = R"("kind": "echo", "nodes": 1)";
  const std::string lease = R"("kind": "lease-lock", "lease": "30ms")";
  const std::vector<Small> systems{
      {raft_of(1), R"("terms": 2, "crashes": 2, "ops": "put x 1")"},
      {raft_of(1), R"("ops": ["put x 1", "c2: get x"], "duplicates": 1)", R"(, "check": ["raft", "linearizable"])"},
      {raft_of(1, R"(, "snapshot_every": 1, "keep_entries": 0)"), R"("terms": 2, "crashes": 1, "ops": "put x 1")"},
      {raft_of(2), R"("terms": 2)"},
      {raft_of(2), R"("timers": 2)"},
      {raft_of(2), R"("crashes": 1, "drops": 1)"},
      {raft_of(2), R"("duplicates": 1)"},
      {raft_of(2), R"("ops": "put x 1")"},
      {raft_of(2), R"("wipes": 1, "timers": 0)"},
      {raft_of(2), R"("terms": 2, "crashes": 1, "instant_disks": true)"},
      {raft_of(2), R"("terms": 2, "drops": 1)", ordered},
      {raft_of(2), R"("crashes": 1, "timers": 1)", ordered},
      {raft_of(2, R"(, "pre_vote": true)"), R"("timers": 2)"},
      {raft_of(2, R"(, "check_quorum": true)"), R"("timers": 1)"},
      {raft_of(3), R"("instant_disks": true)"},
      {raft_of(3), R"("instant_disks": true, "drops": 1)", ordered},
      {echo, R"("ops": ["say a", "say b"], "crashes": 1, "timers": 1)"},
      {echo, R"("ops": ["say a", "c2: say b"], "duplicates": 1, "timers": 0)"},
      {lease, R"("ops": ["acquire L", "c2: acquire L"], "timers": 1)"},
      {lease, R"("ops": ["acquire L", "write R v", "release L"], "crashes": 1, "timers": 1)"},
  };
  for (const Small& small : systems) {
    INFO(small.system, " ", small.budget, small.more);
    const SearchStart start = start_for(small.system, small.budget, small.more);
    const Seen own = searched(start, start.equivalence);
    const Seen plain = searched_plainly(start, true);
    CHECK_FALSE(own.fails_after);
    CHECK_FALSE(plain.fails_after);
    CHECK(plain.looks.size() > 4);
    // The unoptimized search ignores time, so it merges states that differ.
    if (start.equivalence.timeless)
      CHECK(own.looks == plain.looks);
    else
      CHECK(std::ranges::includes(own.looks, plain.looks));
  }
}

TEST_CASE("two candidates that never time out again are a deadlock") {
  const auto fails_after = [](const std::string& mutants) {
    const SearchStart start = start_for(raft_of(2), R"("terms": 2, "instant_disks": true)", mutants);
    return searched(start, start.equivalence).fails_after;
  };
  CHECK(fails_after(R"(, "mutants": ["raft.candidate_waits_forever"])") == 3U);  // two timeouts, and a wait
  CHECK_FALSE(fails_after(""));
}

TEST_CASE("each Raft mutant gets the unoptimized search's verdict and an equally short counterexample" * tier::slow()) {
  const std::vector<std::string> budgets{R"("terms": 2, "instant_disks": true)", R"("duplicates": 1)"};
  std::set<std::string> refuted;
  std::size_t tried = 0;
  for (const MutantSpec& mutant : raft::system().mutants) {
    if (++tried % 4 != 1 && !need::is_met(need::no_sanitizer())) continue;
    for (const std::string& budget : budgets) {
      INFO(mutant.name, " ", budget);
      SearchStart start = start_for(raft_of(2), budget, fmt::format(R"(, "mutants": ["{}"])", mutant.name));
      start.budget.finds_deadlocks = false;  // the plain search checks only invariants
      const Seen own = searched(start, start.equivalence);
      CHECK(own.fails_after == searched_plainly(start, false).fails_after);
      if (own.fails_after) refuted.insert(mutant.name);
    }
  }
  CHECK(refuted.size() >= (need::no_sanitizer().is_present ? 15 : 2));
}

TEST_CASE("three servers have ten times fewer states than in the unoptimized search" * tier::slow()) {
  const SearchStart start = start_for(raft_of(3), "");
  CHECK(searched(start, start.equivalence).states * 10 < searched_plainly(start, false).states);
}

TEST_CASE("the states are the same in any search order and when the cache is cleared repeatedly") {
  const SearchStart start = start_for(raft_of(3), "");
  const Seen by_breadth = searched(start, start.equivalence);
  CHECK(searched(start, start.equivalence, explore::Order::breadth, 0).states == by_breadth.states);
  CHECK(searched(start, start.equivalence, explore::Order::depth).looks == by_breadth.looks);
  CHECK(searched(start, start.equivalence, explore::Order::novelty).looks == by_breadth.looks);
}

TEST_CASE("a message of a node to itself is a step that a scenario can have") {
  const SearchStart start = start_for(raft_of(2), "");
  sim::World world = start.world;
  for (int i = 0; i < 2; ++i) world.step(world.first_pending()->id);  // it stands, and its vote is on disk
  const sim::PendingEvent request = *world.first_pending();
  REQUIRE(request.kind == EventKind::deliver);
  const Message message = *request.message;
  world.drop_in_flight(request.id);
  world.inject(request.from, request.from, message, world.now());
  const std::vector<explore::Choice> first_move{explore::choice_of(0, 0)};
  const auto acts = explore::Expander(world, start.budget, start.equivalence, 0).acts_of(first_move);
  Json file = start.document;
  file["steps"].push_back(step_for(start.plan, acts.at(0)));
  CHECK(file["steps"].back()["deliver"] == fmt::format("RequestVote all->{}", world.name(request.from)));
  CHECK_NOTHROW(static_cast<void>(scenario::load("own.json", file.dump(), catalog())));
}

TEST_CASE("a checker's own state distinguishes otherwise equal states") {
  // A former leader with no trace of its leadership differs from other nodes only in the checker's state.
  const SearchStart start = start_for(raft_of(1), R"("crashes": 1)");
  const auto digests_after = [&](int syncs) {
    sim::World world = start.world;
    world.step(world.first_pending()->id);
    for (int i = 0; i < syncs; ++i) world.step(world.first_pending()->id);
    world.crash({0}, syncs == 0 ? sim::Lose::nothing : sim::Lose::unsynced);
    world.restart({0});
    return std::pair(world.state_digest(), explore::Expander(world, start.budget, start.equivalence, 0).root_digest());
  };
  CHECK(digests_after(0).first == digests_after(1).first);
  CHECK(digests_after(0).second != digests_after(1).second);
}

}  // namespace
}  // namespace orrery::tools::plain_test
