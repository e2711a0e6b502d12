// Compares model checking with and without partial-order reduction, job by job.
#include <limits>
#include <memory_resource>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "algorithms/catalog.hpp"
#include "sim/explore/expander.hpp"
#include "sim/explore/independence.hpp"
#include "sim/explore/search.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/support/tiers.hpp"
#include "tools/engine/explore/start.hpp"

namespace orrery::tools::reduction_test {
namespace {

struct Compared {
  bool same = true;
  bool fails = false;
  std::uint64_t left_out = 0;
};

SearchStart start_with(const std::string& members) {
  const std::string text = fmt::format(R"({{"name": "small", "duration": "1s", {}}})", members);
  return start_of(scenario::load_scenarios("small.json", text, catalog()).front(), {});
}

/// Both are given the same jobs for as long as they have found the same states by the same paths.
Compared compared(const std::string& members, std::uint64_t most_states) {
  const SearchStart start = start_with(members);
  constexpr std::uint64_t memory = 1U << 28U;
  constexpr std::uint32_t any_depth = std::numeric_limits<std::uint32_t>::max();
  explore::Expander one_order(start.world, start.budget, start.equivalence, memory, explore::Reduction::sleep_sets);
  explore::Expander both_orders(start.world, start.budget, start.equivalence, memory, explore::Reduction::none);
  explore::Search reduced({}, any_depth, one_order.root_digest(), *std::pmr::new_delete_resource());
  explore::Search full({}, any_depth, both_orders.root_digest(), *std::pmr::new_delete_resource());
  const auto standing = [](const explore::Search& search) {
    return std::tuple(search.states(), search.transitions(), search.failure());
  };
  Compared result;
  while (result.same && !full.failure() && full.states() < most_states) {
    const std::optional<explore::Job> job = full.next_job(1'000);
    if (!job) break;
    const explore::Job own = reduced.next_job(1'000).value();
    full.take(*job, both_orders.expand(job->paths));
    reduced.take(own, one_order.expand(own.paths));
    result.same = own.paths == job->paths && standing(reduced) == standing(full);
  }
  result.fails = full.failure().has_value();
  result.left_out = reduced.left_out();
  return result;
}

TEST_CASE("partial-order reduction finds the same states by the same paths" * tier::slow()) {
  struct Small {
    std::string what, members;
  };
  const std::vector<Small> systems{
      {"servers that are exchanged, and a budget that covers",
       R"("system": {"kind": "raft", "nodes": 3}, "explore": {"crashes": 1, "duplicates": 1, "timers": 1})"},
      {"a judge that remembers who led and voted",
       R"("system": {"kind": "raft", "nodes": 3}, "explore": {"terms": 2, "instant_disks": true})"},
      {"a crash that breaks the connection on which another sends",
       R"("system": {"kind": "raft", "nodes": 2}, "network": {"ordered": true},
          "explore": {"crashes": 2, "drops": 1, "partitions": 1, "timers": 1})"},
      {"timers that move the clock of all",
       R"("system": {"kind": "raft", "nodes": 3, "pre_vote": true}, "explore": {"timers": 3, "wipes": 1})"},
      {"an operation that ends before another begins, or does not",
       R"("system": {"kind": "raft", "nodes": 1}, "check": ["raft", "linearizable"],
          "explore": {"ops": ["put x 1", "c2: get x", "c3: put x 2"]})"},
      {"a system that says nothing of itself",
       R"("system": {"kind": "lease-lock", "lease": "30ms"},
          "explore": {"ops": ["acquire L", "c2: acquire L"], "crashes": 1})"},
  };
  for (const Small& small : systems) {
    INFO(small.what);
    const Compared result = compared(small.members, sanitized ? 2'000 : 10'000);
    CHECK(result.same);
    CHECK(result.left_out > 100);
  }
}

TEST_CASE("with partial-order reduction a property of several nodes is violated in the same run") {
  for (const std::string mutant : {"ack_before_durable", "no_uptodate_check", "stale_vote_count"}) {
    INFO(mutant);
    const Compared result = compared(fmt::format(R"("system": {{"kind": "raft", "nodes": 3}}, "mutants": ["raft.{}"],
        "explore": {{"terms": 2, "instant_disks": {}}})",
                                                 mutant, mutant[0] != 'a'),
                                     100'000);
    CHECK(result.same);
    CHECK(result.fails);
    CHECK(result.left_out > 0);
  }
}

TEST_CASE("two transitions are independent only if both orders were seen, and a search takes both") {
  using explore::Outcome;
  const SearchStart start = start_with(R"("system": {"kind": "raft", "nodes": 2})");
  const explore::Situations situations(start.world, start.budget, start.equivalence);
  // From situation 0, move 1 leads to 1 and move 2 to 2; both together lead to 3.
  const Outcome first{.move = 1, .situation = 1};
  const Outcome second{.move = 2, .situation = 3};
  const Outcome early{.move = 2, .situation = 2};
  const Outcome late{.move = 1, .situation = 3};
  const auto commute = [&](const Outcome& last, const Outcome& other_first, const Outcome& other_last) {
    explore::KnownMoves known;
    known.add(0, std::span(&other_first, 1), 1);
    known.add(2, std::span(&other_last, 1), 1);
    return explore::commute(known, situations, 0, {{0}, first}, {{1}, last});
  };
  const auto failing = [](Outcome outcome) {
    outcome.fails = true;
    return outcome;
  };
  const auto idle = [](Outcome outcome) {
    outcome.idle = true;
    return outcome;
  };
  CHECK(commute(second, early, late));
  // A property that reads the other node is violated in only one order.
  CHECK_FALSE(commute(failing(second), early, late));
  CHECK_FALSE(commute(second, failing(early), late));
  CHECK_FALSE(commute(second, early, failing(late)));
  CHECK_FALSE(commute(second, idle(early), late));
  CHECK_FALSE(commute(second, early, idle(late)));
  CHECK_FALSE(commute(second, early, {.move = 1, .situation = 4}));
  CHECK_FALSE(commute(second, early, {.move = 5, .situation = 3}));
}

}  // namespace
}  // namespace orrery::tools::reduction_test
