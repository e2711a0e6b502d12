// Runs mutants against the rules of a reference model. A mutant listed under the damage it causes normally runs without
// those rules, which would stop the run at the cause. Here they are enabled.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/pins.hpp"
#include "tests/support/swarm.hpp"

namespace orrery::rules {

inline bool is_rule(std::string_view claim, std::span<const ClaimInfo> infos) {
  return std::ranges::any_of(infos, [&](const ClaimInfo& info) { return info.early && info.name == claim; });
}

/// Those that are listed for no rule.
inline std::vector<MutantSpec> of_harm(std::span<const MutantSpec> mutants, std::span<const ClaimInfo> infos) {
  std::vector<MutantSpec> harmful;
  for (const MutantSpec& mutant : mutants)
    if (!is_rule(mutant.breaks, infos)) harmful.push_back(mutant);
  return harmful;
}

/// What is run with a mutant and a seed.
using Plans = std::function<sim::Plan(const std::string& mutant, std::uint64_t seed)>;
inline Plans of_swarm(const std::string& path) {
  return [path, loaded = std::map<std::string, scenario::Scenario>()](const std::string& mutant,
                                                                      std::uint64_t seed) mutable {
    if (!loaded.contains(mutant)) loaded.emplace(mutant, swarm::load(path, {mutant}));
    return scenario::plan_of(loaded.at(mutant), seed);
  };
}

/// Whether the mutant violates this rule first with one of the first seeds.
inline bool falls(const Plans& plans, const std::string& mutant, const std::string& rule) {
  const std::string name = plans(mutant, 1).system->name + " " + mutant + " " + rule;
  return pins::find_seed(name, 600, [&](std::uint64_t seed) {
    sim::Plan plan = plans(mutant, seed);
    std::erase_if(plan.claims, [&](const sim::ClaimSetup& setup) { return setup.name == rule; });
    return swarm::violates(plan, seed, rule);
  });
}

/// Whether a seed of the swarm violates this invariant first, with the group `protocol` and without the reference
/// model.
inline bool finds_by_protocol(const std::string& path, const std::string& mutant, const std::string& invariant) {
  scenario::LoadOptions options;
  options.mutants = {mutant};
  options.set = {{"check+", R"(["!reference", "protocol"])"}};
  const auto loaded = scenario::load_scenarios(path, *swarm::text_of(path), catalog(), swarm::text_of, options).at(0);
  return pins::find_seed(path + " " + mutant + " " + invariant, 200, [&](std::uint64_t seed) {
    return swarm::violates(scenario::plan_of(loaded, seed), seed, invariant);
  });
}

/// Each mutant violates its declared rule, as does each of `causes` (mutant and rule), and every rule is covered.
inline void all_fall(const Plans& plans, std::span<const MutantSpec> mutants, std::span<const ClaimInfo> infos,
                     std::map<std::string, std::string> causes) {
  for (const MutantSpec& mutant : mutants)
    if (is_rule(mutant.breaks, infos)) causes[mutant.name] = mutant.breaks;
  std::set<std::string> fallen;
  for (const auto& cause : causes) {
    CAPTURE(cause.first);
    CHECK(falls(plans, cause.first, cause.second));
    fallen.insert(cause.second);
  }
  for (const ClaimInfo& info : infos) {
    CAPTURE(info.name);
    if (info.early) CHECK(fallen.count(std::string(info.name)) == 1);
  }
}

}  // namespace orrery::rules
