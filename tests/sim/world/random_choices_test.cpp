// How equal random choices are told apart, and how pins replace them.
#include "sim/world/random_choices.hpp"

#include <chrono>
#include <cstdint>
#include <memory>

#include <doctest/doctest.h>

namespace orrery::sim::random_choices_test {
namespace {

using namespace std::chrono_literals;

constexpr Site site_timeout("test.timeout");

TEST_CASE("random choices: equal choices are numbered from the beginning of the outermost scope") {
  RandomChoices choices(std::make_shared<Quiet>(), false);
  for (int event = 0; event < 2; ++event) {
    const RandomChoices::Scope outer(choices);
    CHECK(choices.next_repetition(1, 2, 3) == 0);
    CHECK(choices.next_repetition(1, 9, 3) == 0);
    {
      const RandomChoices::Scope inner(choices);
      CHECK(choices.next_repetition(1, 2, 3) == 1);
    }
    const RandomChoices::Scope another(choices);
    CHECK(choices.next_repetition(1, 2, 3) == 2);
  }
}

TEST_CASE("random choices: ordinals count through the whole run, and separately in each fork") {
  RandomChoices choices(std::make_shared<Quiet>(), true);
  for (std::uint32_t event = 0; event < 2; ++event) {
    const RandomChoices::Scope scope(choices);
    CHECK(choices.next_repetition(1, 2, 3) == (PickAddress::is_ordinal | event));
  }
  RandomChoices fork = choices;
  CHECK(fork.next_repetition(1, 2, 3) == (PickAddress::is_ordinal | 2U));
  CHECK(choices.next_repetition(1, 2, 3) == (PickAddress::is_ordinal | 2U));
}

TEST_CASE("random choices: a pin replaces one duration of one node, within its range") {
  RandomChoices choices(std::make_shared<Quiet>(), false);
  const auto choose = [&](NodeId node) { return choices.apply_pins(node, site_timeout, 15ms, {10ms, 20ms}); };
  choices.pin({1}, site_timeout, 2, 1s);
  CHECK(choose({0}) == 15ms);
  CHECK(choose({1}) == 15ms);
  CHECK(choices.has_unused_pin({1}, site_timeout));
  CHECK(choose({1}) == 20ms);
  CHECK(!choices.has_unused_pin({1}, site_timeout));
  CHECK(choose({1}) == 15ms);
}

}  // namespace
}  // namespace orrery::sim::random_choices_test
