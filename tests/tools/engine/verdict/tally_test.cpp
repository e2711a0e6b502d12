// The tally: only a count closes an obligation, and the order and grouping of runs change nothing.
#include "tools/engine/verdict/tally.hpp"

#include <random>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "tools/engine/verdict/tally_json.hpp"
#include "tools/report/verdict/tally_text.hpp"

namespace orrery::tools::tally_test {
namespace {

Obligation unmet(const std::string& id, DoubtKind kind = DoubtKind::unexercised,
                 ObligationLevel level = ObligationLevel::wanted, std::string cause = {}) {
  return {id, 0, level, {"unchecked.x", kind, "no " + id}, true, std::move(cause)};
}

Obligation met(const std::string& id) { return {id, 1, ObligationLevel::waived}; }

Tally tally_of(const std::vector<std::vector<Obligation>>& runs) {
  Tally tally;
  for (const std::vector<Obligation>& each : runs)
    tally.add({.seed = tally.runs + 1, .obligations = each, .evidence = PassEvidence{}});
  return tally;
}

trace::Json json_of(const Tally& tally) {
  trace::Json json;
  add_tally_json(tally, json);
  return json;
}

TEST_CASE("only a run that meets an obligation closes it") {
  Obligation reworded = unmet("a");
  reworded.doubt.reason = "other words";
  CHECK(exit_status_of(tally_of({{unmet("a")}, {}})) == undecided);
  CHECK(exit_status_of(tally_of({{unmet("a")}, {reworded}})) == undecided);
  CHECK(exit_status_of(tally_of({{unmet("a")}, {met("b")}})) == undecided);
  CHECK(exit_status_of(tally_of({{unmet("a")}, {unmet("a", DoubtKind::unexercised, ObligationLevel::waived)}})) ==
        undecided);
  CHECK(exit_status_of(tally_of({{unmet("a")}, {met("a")}})) == as_expected);
}

TEST_CASE("no run makes up for a suspicion or an unfinished check") {
  for (const DoubtKind kind : {DoubtKind::suspicion, DoubtKind::unfinished})
    CHECK(exit_status_of(tally_of({{unmet("a", kind)}, {met("a")}})) == undecided);
}

TEST_CASE("the evidence has to come from one run") {
  const Obligation faults = unmet("faults", DoubtKind::no_evidence);
  const Obligation load = unmet("load", DoubtKind::no_evidence);
  CHECK(exit_status_of(tally_of({{faults}, {load}})) == undecided);
  CHECK(exit_status_of(tally_of({{faults}, {load}, {}})) == as_expected);
}

TEST_CASE("the level of an open obligation gives the exit status") {
  const auto status = [](ObligationLevel level) {
    return exit_status_of(tally_of({{unmet("a", DoubtKind::unexercised, level)}}));
  };
  CHECK(status(ObligationLevel::waived) == as_expected);
  CHECK(status(ObligationLevel::wanted) == undecided);
  CHECK(status(ObligationLevel::expected) == finding);
}

TEST_CASE("a failed run defers what it might have met, unless its bug is known") {
  Tally tally = tally_of({{unmet("a")}});
  tally.add({.seed = 2, .failure = campaign::Failure{}});
  CHECK(exit_status_of(tally) == finding);
  CHECK(tally.listed(ObligationState::deferred).size() == 1);
  tally.known = 1;
  CHECK(exit_status_of(tally) == undecided);
}

TEST_CASE("an obligation that is disproved fails, although a run has counted it") {
  Tally tally = tally_of({{met("a")}});
  tally.add_disproved("a", "too slow");
  CHECK(exit_status_of(tally) == finding);
}

TEST_CASE("doubts with one cause are shown as that cause") {
  const auto caused = [](const std::string& id, const std::string& cause) {
    return unmet(id, DoubtKind::unexercised, ObligationLevel::wanted, cause);
  };
  const std::vector<DoubtText> chain = doubt_texts(tally_of({{caused("a", "b"), caused("b", "c"), unmet("c")}}));
  REQUIRE(chain.size() == 1);
  CHECK(chain.front().obligation.id == "c");
  CHECK(chain.front().effects.size() == 2);
  CHECK(doubt_texts(tally_of({{caused("a", "b"), met("b")}})).size() == 1);
  const std::vector<DoubtText> cycle = doubt_texts(tally_of({{caused("a", "c"), caused("b", "c"), caused("c", "b")}}));
  REQUIRE(cycle.size() == 1);
  CHECK(cycle.front().obligation.id == "b");
}

TEST_CASE("shards that went through JSON add up to the whole") {
  std::mt19937 random(7);  // NOLINT(bugprone-random-generator-seed): the test has to repeat
  for (int round = 0; round < 200; ++round) {
    Tally whole;
    std::vector<Tally> shards(1 + random() % 3, Tally{.is_partial = true});
    for (std::uint64_t seed = 1; seed <= 5; ++seed) {
      campaign::SeedRecord run{.seed = seed, .evidence = PassEvidence{}};
      for (const std::string_view kind : enum_names<DoubtKind>) {
        const std::string id(kind);
        if (random() % 2 == 0) continue;
        run.obligations.push_back(
            unmet(id, value_named<DoubtKind>(kind).value(), static_cast<ObligationLevel>(random() % 3)));
        run.obligations.back().doubt.reason += std::to_string(random() % 3);
        if (random() % 4 == 0) run.obligations.back() = met(id);
      }
      whole.add(run);
      shards[random() % shards.size()].add(run);
    }
    Tally merged;
    for (const Tally& shard : shards) {
      Tally read;
      read_tally_json(json_of(shard), read);
      merged.join(read);
    }
    CHECK(json_of(merged) == json_of(whole));
  }
}

}  // namespace
}  // namespace orrery::tools::tally_test
