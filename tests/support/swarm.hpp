// What a swarm scenario is held against: a correct system comes through, every claim is judged, everything that must be
// seen is seen; and a known mistake makes the claim fall that it says it breaks.
#pragma once

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <functional>
#include <initializer_list>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "sim/search/strategy.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/sanitized.hpp"

namespace orrery::swarm {

inline std::optional<std::string> text_of(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  return std::string(std::istreambuf_iterator<char>(file), {});
}

/// REQUIRES: the file, with this variant, is one scenario.
inline scenario::Scenario load(const std::string& path, const std::vector<std::string>& mutants = {},
                               const std::string& variant = "") {
  scenario::LoadOptions options;
  options.mutants = mutants;
  options.variant = variant;
  return scenario::load_scenarios(path, *text_of(path), catalog(), text_of, options).at(0);
}

/// For a seed that is known to reach something in the swarm's longest run. Use the result with plan_of().
inline scenario::Scenario load_at_full_length(const std::string& path, const std::string& variant = "") {
  scenario::Scenario swarm = load(path, {}, variant);
  scenario::JsonValue& duration = *swarm.document.root.members.value_of("duration");
  if (const scenario::JsonValue* longest = duration.find("max")) duration = scenario::JsonValue(*longest);
  return swarm;
}

/// Runs 60 seeds, and more until every property has been exercised. Sanitized builds run only a few.
/// Claims whose names begin with `but` are another swarm's to judge and to reach.
inline void comes_through(const std::string& path, std::string_view but = "-") {
  std::map<std::string, std::uint64_t> checks;
  std::map<std::string, ClaimKind> kinds;
  std::set<std::string> reached;
  const scenario::Scenario swarm = load(path);
  const auto is_missing = [&](const auto& each) {
    const auto& [name, kind] = each;
    return !name.starts_with(but) && (checks[name] == 0 || (kind == ClaimKind::sometimes && !reached.contains(name)));
  };
  const auto needs_more = [&](std::uint64_t seed) { return seed <= 600 && std::ranges::any_of(kinds, is_missing); };
  for (std::uint64_t seed = 1; sanitized ? seed <= 4 : seed <= 60 || needs_more(seed); ++seed) {
    CAPTURE(seed);
    const sim::Plan plan = scenario::plan_of(swarm, seed);  // has the names of the claims that it writes
    const sim::RunResult result = sim::run(plan, seed);
    CHECK(result.as_expected);
    for (const sim::ClaimReport& claim : result.claims) {
      if (claim.ignored) continue;
      const std::string name(claim.info.name);
      checks[name] += claim.checks;
      kinds[name] = claim.info.kind;
      if (claim.holds) reached.insert(name);
    }
  }
  NEEDS(need::no_sanitizer());
  for (const auto& each : kinds) {
    const std::string& name = each.first;
    if (name.starts_with(but)) continue;
    CAPTURE(name);
    CHECK(checks[name] > 0);
    if (each.second == ClaimKind::sometimes) CHECK(reached.count(name) == 1);
  }
}

/// The same where events come in the order of random priorities: processes run late, as busy ones do.
inline void comes_through_late(const std::string& path, std::initializer_list<std::uint64_t> seeds) {
  const scenario::Scenario swarm = load_at_full_length(path);
  for (const std::uint64_t seed : seeds) {
    CAPTURE(seed);
    const sim::Attempted late = sim::run_attempt({sim::StrategyKind::pct}, scenario::plan_of(swarm, seed), {seed, {}});
    CHECK(late.result.as_expected);
  }
}

/// Whether `property` is the first that this run violates.
inline bool violates(const sim::Plan& plan, std::uint64_t seed, std::string_view property) {
  const sim::RunResult result = sim::run(plan, seed);
  return result.violation && result.violation->claim == property;
}

/// Runs seeds with each mutant until the claim that it says it breaks falls: where several fall to one mistake, the
/// seed decides which is first. Returns the claims that fell so.
inline std::set<std::string> finds(const std::string& path, std::span<const MutantSpec> mutants,
                                   std::uint64_t most_seeds = 600) {
  std::set<std::string> fallen;
  for (const MutantSpec& mutant : mutants) {
    CAPTURE(mutant.name);
    const scenario::Scenario swarm = load(path, {mutant.name});
    const bool is_found = pins::find_seed(path + " " + mutant.name, most_seeds, [&](std::uint64_t seed) {
      return violates(scenario::plan_of(swarm, seed), seed, mutant.breaks);
    });
    CHECK_MESSAGE(is_found, "no seed violates ", mutant.breaks);
    if (is_found) fallen.insert(mutant.breaks);
  }
  return fallen;
}

}  // namespace orrery::swarm
