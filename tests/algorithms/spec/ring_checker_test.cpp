// Each rule of the ring specification: what a correct ring may do, and the smallest history that violates it.
#include "algorithms/spec/ring_checker.hpp"

#include <doctest/doctest.h>

#include "tests/algorithms/spec/scripted_records.hpp"

namespace orrery::spec::scripted::ring_checker_test {

namespace {

/// Each letter of `members` adds 1 to the weight of that member. Letter i of `owners` is the owner of the key `ki`; a
/// dot leaves that key out.
RingRecord ring_record(std::string_view members, std::string_view owners, std::optional<Ratio> balance = {}) {
  RingRecord record{.balance = balance};
  for (const char member : members) record.members[{member}].parts_per_billion += 1'000'000'000;
  for (std::size_t i = 0; i < owners.size(); ++i)
    if (owners[i] != '.') record.owners[fmt::format("k{}", i)] = owners[i];
  return record;
}

}  // namespace

TEST_CASE("ring records: keys follow joins, departures and weights") {
  Script run(make_ring_checker());
  run.report(n1, ring_record("ab", "aabb"));
  run.report(n1, ring_record("abc", "c.c."));
  run.report(n2, ring_record("abc", "cacb"));
  run.report(n1, ring_record("aabc", "a..."));
  run.report(n1, ring_record("acd", "d..c"));
  run.report(n1, ring_record("", ""));
  run.report(n1, ring_record("ab", "aabb"));
  run.restart(n2);
  run.report(n2, ring_record("e", "e"));
  CHECK(run.violated() == "");
}

TEST_CASE("ring records: a new process does not inherit the owners of one that has exited") {
  Script run(make_ring_checker());
  run.report(n1, ring_record("ab", "ab"));
  run.report(n1, ProcessEnded{});
  run.report(n1, ring_record("c", ""));
  CHECK(run.violated() == "");
}

TEST_CASE("ring records: an owner is a member") {
  Script run(make_ring_checker());
  run.report(n1, ring_record("ab", "ab"));
  SUBCASE("a listed key") { run.report(n2, ring_record("a", "ab")); }
  SUBCASE("a key that stays with a member that has left") { run.report(n1, ring_record("a", "")); }
  SUBCASE("a ring without members") { run.report(n1, ring_record("", ".b")); }
  REQUIRE(run.violated() == "ring.owners_are_members");
  CHECK(run.cites().keys == std::vector<std::string>{"k1"});
}

TEST_CASE("ring records: equal members give equal owners") {
  Script run(make_ring_checker());
  run.report(n1, ring_record("ab", "ab"));
  SUBCASE("on another node, also for keys that it does not list again") {
    run.report(n2, ring_record("a", "aa"));
    run.report(n2, ring_record("ab", ""));
    REQUIRE(run.violated() == "ring.agree other-node");
    CHECK(run.evidence() == "n2 assigns k1 to a, but with the same members n1 assigned it to b");
    CHECK(run.cites().events == std::vector<std::uint64_t>{1});
  }
  SUBCASE("after a restart") {
    run.restart(n1);
    run.report(n1, ring_record("ab", "ba"));
    CHECK(run.violated() == "ring.agree same-node");
  }
}

TEST_CASE("ring records: a key moves only if it has to") {
  Script run(make_ring_checker());
  run.report(n1, ring_record("abc", "abc"));
  SUBCASE("a join") {
    run.report(n1, ring_record("abcd", "b"));
    REQUIRE(run.violated() == "ring.monotone");
    CHECK(run.evidence() == "n1 moves k0 from a to b when d joins");
  }
  SUBCASE("a departure") { run.report(n1, ring_record("ab", "b.a")); }
  SUBCASE("away from a member that gains weight") { run.report(n1, ring_record("aabc", "b")); }
  CHECK(run.violated() == "ring.monotone");
}

TEST_CASE("ring records: the stated balance applies by weight, and to later records") {
  Script run(make_ring_checker());
  run.report(n1, ring_record("aab", "aaaaab", Ratio{1'250'000'000}));
  CHECK(run.violated() == "");
  run.report(n1, ring_record("ab", ""));
  REQUIRE(run.violated() == "ring.balanced");
  CHECK(run.evidence() == "n1 assigns 5 of 6 keys to a, more than 1.25 times its fair share of 3.0");
}

}  // namespace orrery::spec::scripted::ring_checker_test
