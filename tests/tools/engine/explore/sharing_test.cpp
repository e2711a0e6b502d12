// Tests that expanders which share their moves find what one alone finds, without repeating each other's work.
#include <array>
#include <cstdint>
#include <limits>
#include <memory_resource>
#include <optional>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "algorithms/catalog.hpp"
#include "sim/explore/expander.hpp"
#include "sim/explore/search.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/support/tiers.hpp"
#include "tools/engine/explore/shared_moves.hpp"
#include "tools/engine/explore/start.hpp"

namespace orrery::tools::sharing_test {
namespace {

using Record = std::vector<std::uint64_t>;

struct Searched {
  std::uint64_t successors = 0;  // a hash of all of them, in order
  std::uint64_t events = 0;
  std::optional<std::vector<explore::Choice>> failure{};
};

/// Gives the jobs to `count` expanders in turn.
Searched searched(const std::string& members, std::uint32_t count, explore::MoveExchange* exchange) {
  const std::string text = fmt::format(R"({{"name": "small", "duration": "1s", {}}})", members);
  const SearchStart start = start_of(scenario::load_scenarios("small.json", text, catalog()).front(), {});
  constexpr std::uint64_t memory = 1U << 28U;
  std::array expanders{explore::Expander(start.world, start.budget, start.equivalence, memory),
                       explore::Expander(start.world, start.budget, start.equivalence, memory)};
  if (exchange != nullptr)
    for (explore::Expander& each : expanders) each.share_through(*exchange);
  explore::Search search({}, std::numeric_limits<std::uint32_t>::max(), expanders.front().root_digest(),
                         *std::pmr::new_delete_resource());
  Searched result;
  for (std::uint32_t turn = 0; !search.failure() && search.states() < (sanitized ? 3'000 : 8'000); ++turn) {
    const std::optional<explore::Job> job = search.next_job(100);
    if (!job) break;
    const explore::Expansion expansion = expanders.at(turn % count).expand(job->paths);
    for (const explore::Successor& each : expansion.successors)
      result.successors = mix(mix(result.successors, mix(each.digest, each.used.word())), mix(each.choice, each.look));
    search.take(*job, expansion);
  }
  result.events = search.events();
  result.failure = search.failure();
  return result;
}

TEST_CASE("two expanders that share their moves find the same successors as one, and repeat fewer events" *
          tier::slow()) {
  for (const std::string members : {
           R"("system": {"kind": "raft", "nodes": 3}, "explore": {"crashes": 1, "duplicates": 1, "timers": 1})",
           R"("system": {"kind": "raft", "nodes": 2}, "network": {"ordered": true},
              "explore": {"crashes": 2, "drops": 1, "partitions": 1, "timers": 1})",
           R"("system": {"kind": "raft", "nodes": 3, "pre_vote": true}, "explore": {"timers": 3, "wipes": 1})",
           R"("system": {"kind": "raft", "nodes": 1}, "check": ["raft", "linearizable"],
              "explore": {"ops": ["put x 1", "c2: get x", "c3: put x 2"]})",
           R"("system": {"kind": "lease-lock", "lease": "30ms"},
              "explore": {"ops": ["acquire L", "c2: acquire L"], "crashes": 1})",
       }) {
    INFO(members);
    SharedMoves exchange(1U << 26U);
    const Searched shared = searched(members, 2, &exchange);
    CHECK(shared.successors == searched(members, 1, nullptr).successors);
    CHECK(shared.events < searched(members, 2, nullptr).events);
  }
}

TEST_CASE("shared moves change neither a counterexample nor, when many are overwritten, the successors") {
  SharedMoves smallest(0);
  const std::string buggy = R"("system": {"kind": "raft", "nodes": 3}, "mutants": ["raft.ack_before_durable"])";
  const Searched alone = searched(buggy, 1, nullptr);
  CHECK(alone.failure.has_value());
  CHECK(searched(buggy, 2, &smallest).failure == alone.failure);

  SharedMoves overflowing(0);
  const std::string correct = R"("system": {"kind": "raft", "nodes": 3}, "explore": {"terms": 2})";
  CHECK(searched(correct, 2, &overflowing).successors == searched(correct, 1, nullptr).successors);
}

TEST_CASE("a shared record is found unchanged or not at all") {
  SharedMoves moves(0);
  const auto record_of = [](std::uint64_t number) { return Record(1 + number % 40, mix(number, 1)); };
  constexpr std::uint64_t count = 10'000;
  Record found;
  CHECK_FALSE(moves.find(0, found));
  for (std::uint64_t number = 0; number < count; ++number) moves.publish(mix(number, 0), record_of(number));
  std::uint64_t kept = 0;
  for (std::uint64_t number = 0; number < count; ++number) {
    if (!moves.find(mix(number, 0), found)) continue;
    ++kept;
    REQUIRE(found == record_of(number));
  }
  CHECK(kept > count / 20);
  CHECK(kept < count / 2);
  CHECK(moves.find(mix(count - 1, 0), found));

  moves.publish(1, Record(100'000));
  CHECK_FALSE(moves.find(1, found));
}

}  // namespace
}  // namespace orrery::tools::sharing_test
