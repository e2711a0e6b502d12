// Tests deduplication: one bug is one finding even if it violates several properties, and two bugs are two findings.
#include "tools/engine/fuzz/same_cause.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/engine/verdict/record.hpp"

namespace orrery::campaign::same_cause_test {
namespace {

/// How many seeds each of the groups has that a campaign with these mistakes ends with.
std::vector<int> groups_with(const std::vector<std::string>& mutants) {
  std::vector<std::string> arguments{"fuzz", "scenarios/raft/chaos.json", "--seeds", "1..200", "--jobs", "2", "--json"};
  for (const std::string& each : mutants) arguments.insert(arguments.end(), {"--mutant", each});
  const tools::Ran ran = tools::orrery(arguments);
  CAPTURE(ran.err);
  REQUIRE(ran.status == 1);
  std::vector<int> seeds;
  const Json report = Json::parse(ran.out);
  for (const Json& group : report.at("groups")) seeds.push_back(group.at("seeds").get<int>());
  return seeds;
}

}  // namespace

// Hundreds of seeds take a sanitizer minutes.
TEST_CASE("a bug that violates several properties is one group" * tier::slow()) {
  NEEDS(need::no_sanitizer());
  // It violates three properties. A single seed is too little evidence to merge groups.
  const std::vector<int> groups = groups_with({"raft.truncate_on_stale_ae"});
  CHECK(std::ranges::count_if(groups, [](int seeds) { return seeds > 1; }) == 1);
  CHECK(groups.size() <= 2);
}

TEST_CASE("two bugs stay two groups" * tier::slow()) {
  NEEDS(need::no_sanitizer());
  CHECK(groups_with({"raft.commit_past_verified", "raft.duplicate_vote_count"}).size() == 2);
}

TEST_CASE("how likely it is to see something so often by chance") {
  CHECK(chance_of_at_least(1, 2, 0.5) == doctest::Approx(0.75));
  CHECK(chance_of_at_least(8, 8, 0.5) == doctest::Approx(1 / 256.0));
  CHECK(chance_of_at_least(0, 3, 0.1) == doctest::Approx(1));
}

}  // namespace orrery::campaign::same_cause_test
