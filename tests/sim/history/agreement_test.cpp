// The checkers against a judge that tries every order, on small histories of each model: the search, the frontier and
// the shortcuts give its verdict each time. ORRERY_HISTORY_COUNT=1000000 makes it a million of each.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "sim/history/check.hpp"
#include "sim/history/frontier.hpp"
#include "sim/history/structure.hpp"
#include "tests/sim/history/brute_force.hpp"

namespace history_agreement_test {

using namespace orrery::history;
using namespace orrery::history::test;

namespace {

std::uint64_t histories_of_each() {
  const char* asked = std::getenv("ORRERY_HISTORY_COUNT");
  return asked != nullptr ? std::stoull(asked) : 4'000;
}

struct Counts {
  std::uint64_t right = 0;
  std::uint64_t wrong = 0;
  std::uint64_t by_structure = 0;        ///< parts
  std::uint64_t wrong_by_structure = 0;  ///< of them
};

/// Of all parts: one that is not linearizable makes it so.
Verdict together(Verdict a, Verdict b) {
  if (a == Verdict::no || b == Verdict::no) return Verdict::no;
  return a == Verdict::unknown ? a : b;
}

}  // namespace

TEST_CASE("on small histories every checker agrees with trying all orders") {
  for (const Model* model : models()) {
    CAPTURE(model->name());
    Counts counts;
    for (std::uint64_t seed = 1; seed <= histories_of_each(); ++seed) {
      History history = small_history(model->name(), seed, 3 + static_cast<std::uint32_t>(seed % 6));
      const bool expected = has_an_order(history, model->name());
      ++(expected ? counts.right : counts.wrong);
      Verdict searched = Verdict::yes;
      Verdict advanced = Verdict::yes;
      Verdict judged = Verdict::yes;
      for (const Part& part : parts_of(history, *model)) {
        const State initial = model->initial(history.values, history.initial);
        const Found found = search(part.operations, *model, initial, history.values, 1'000'000);
        const Found also = advance(part.operations, *model, initial, history.values, 1'000'000);
        const Judged whole = judge(part, *model, history.values, history.initial);
        searched = together(searched, found.verdict);
        advanced = together(advanced, also.verdict);
        judged = together(judged, whole.verdict);
        const bool by_structure = whole.by == "structure";
        counts.by_structure += by_structure ? 1U : 0U;
        counts.wrong_by_structure += by_structure && whole.verdict == Verdict::no ? 1U : 0U;
        if (found.verdict == Verdict::no && found.broken_at != also.broken_at) {
          CAPTURE(seed);
          CAPTURE(listing(history));
          REQUIRE(found.broken_at == also.broken_at);
        }
      }
      const Verdict wanted = expected ? Verdict::yes : Verdict::no;
      if (searched == wanted && advanced == wanted && judged == wanted) continue;
      CAPTURE(seed);
      CAPTURE(listing(history));
      REQUIRE(searched == wanted);
      REQUIRE(advanced == wanted);
      REQUIRE(judged == wanted);
    }
    MESSAGE(model->name() << ": " << counts.right << " linearizable, " << counts.wrong << " not, "
                          << counts.by_structure << " parts decided by structure, " << counts.wrong_by_structure
                          << " of them wrong");
    CHECK(counts.right > histories_of_each() / 10);
    CHECK(counts.wrong > histories_of_each() / 20);
    CHECK(counts.by_structure > histories_of_each() / 20);
    CHECK(counts.wrong_by_structure > histories_of_each() / 100);
    CHECK(counts.by_structure - counts.wrong_by_structure > histories_of_each() / 50);
  }
}

namespace {

/// Overlapping operations on few values, a third of them of unknown outcome. One result in twelve is of a stale value.
History contended_history(std::uint64_t seed, std::uint32_t size) {
  using orrery::Call, orrery::Outcome;
  Dice dice(seed);
  History history;
  history.keys = {"x"};
  Values& values = history.values;
  const auto letter = [&] { return values.of(std::string(1, static_cast<char>('a' + dice.below(4)))); };
  std::vector<ValueId> held{Values::nil};
  for (std::uint32_t i = 0; i < size; ++i) {
    constexpr std::array calls{Call::read, Call::write, Call::append, Call::append, Call::cas, Call::cas, Call::erase};
    const ValueId stale = held[i - dice.below(std::min(i + 1, 3U))];
    const ValueId seen = dice.in(12) ? stale : held.back();
    orrery::history::Operation own{
        .call = calls[dice.below(calls.size())], .process = i, .argument = letter(), .second = letter()};
    if (own.call == Call::cas && stale != Values::nil) own.argument = stale;
    const bool is_known = !dice.in(3);
    const bool takes_effect = is_known || dice.in(2);
    held.push_back(takes_effect ? static_cast<ValueId>(model_named("key-value")->step(held.back(), own, values))
                                : held.back());
    own.invoked = (Position{size} + i - dice.below(is_known ? 3 : size)) * 2 * size + i;
    if (is_known) {
      own.outcome = Outcome::ok;
      own.returned = ((Position{size} + i + dice.below(3)) * 2 + 1) * size + i;
      if (own.call == Call::read) own.result = seen;
      if (own.call == Call::cas) own.result = Values::flag(seen == own.argument);
      if (own.call == Call::erase) own.result = Values::flag(seen != Values::nil);
    }
    history.processes.push_back(std::to_string(i));
    if (is_known || own.call != Call::read) history.operations.push_back(own);
  }
  std::ranges::sort(history.operations, {}, &orrery::history::Operation::invoked);
  return history;
}

}  // namespace

TEST_CASE("with many unknown outcomes, the frontier finds the same first wrong result as the search") {
  const Model& model = *model_named("key-value");
  std::uint64_t wrong = 0;
  for (std::uint64_t seed = 1; seed <= histories_of_each(); ++seed) {
    History history = contended_history(seed, 6 + static_cast<std::uint32_t>(seed % 12));
    const Found expected = search(history.operations, model, Values::nil, history.values, 20'000);
    if (expected.verdict == Verdict::unknown) continue;
    const Found found = advance(history.operations, model, Values::nil, history.values, 1'000'000);
    CAPTURE(seed);
    CAPTURE(listing(history));
    REQUIRE(found.verdict == expected.verdict);
    REQUIRE(found.broken_at == expected.broken_at);
    wrong += found.verdict == Verdict::no ? 1U : 0U;
  }
  CHECK(wrong > histories_of_each() / 100);
}

}  // namespace history_agreement_test
