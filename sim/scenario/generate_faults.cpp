// Draws a few of the faults that a configuration tolerates. They last from much less than its timers to more than them.
#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/text_values.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/needs.hpp"
#include "sim/scenario/generate_parts.hpp"

namespace orrery::scenario {
namespace {

struct FaultPattern {
  std::string_view verb;
  std::string_view rest;  ///< of the JSON object after the verb: {0} is the target, and {1} a duration
  bool always_fires = true;
};

constexpr std::array fault_patterns = std::to_array<FaultPattern>({
    {"crash", R"("1 of {0}", "for": "{1}")"},
    {"crash", R"("1 of {0}", "lose": "torn", "for": "{1}")"},
    {"crash", R"("{0}", "for": "{1}")"},
    {"pause", R"("1 of {0}", "for": "{1}")"},
    {"slow", R"("1 of {0}", "factor": 10, "for": "{1}")"},
    {"isolate", R"("1 of {0}", "for": "{1}")"},
    {"isolate", R"("1 of {0}", "direction": "in", "for": "{1}")"},
    {"isolate", R"("1 of {0}", "direction": "out", "for": "{1}")"},
    {"cut", R"("1 of {0}<->majority of all", "for": "{1}")", false},
    {"degrade", R"("{0}<->all", "loss": 0.3, "for": "{1}")"},
    {"delay", R"("{0}->all", "by": "0s..{1}", "probability": 0.3, "for": "{1}")", false},
    {"duplicate", R"("{0}->all", "by": "0s..{1}", "probability": 0.3, "for": "{1}")", false},
    {"disk_stall", R"("1 of {0}", "for": "{1}")"},
    {"clock_jump", R"("1 of {0}", "by": "-{1}..{1}")"},
});

struct AimedFault {
  const FaultPattern* pattern;
  std::string target;
};

std::vector<std::string> applicable(const sim::Plan& plan, const std::vector<ConfigurationSpace::Target>& targets) {
  std::vector<std::string> selectors;
  for (const ConfigurationSpace::Target& target : targets)
    if (sim::has_what_it_needs(plan, target.needs)) selectors.push_back(target.nodes);
  return selectors;
}

std::vector<std::string> present_node_kinds(const sim::Plan& plan) {
  std::vector<std::string> kinds{"servers", "clients"};
  for (const AddedNodes& group : plan.system->added) kinds.push_back(group.name);
  std::erase_if(kinds, [&](const std::string& kind) { return nodes_of_kind(plan.system_setup, kind).empty(); });
  return kinds;
}

std::vector<AimedFault> tolerated_faults(const sim::Plan& plan, const std::vector<std::string>& targets) {
  std::vector<AimedFault> faults;
  for (const std::string& target : targets)
    for (const FaultPattern& pattern : fault_patterns)
      if (tolerates(plan, pattern.verb, target)) faults.push_back({&pattern, target});
  return faults;
}

}  // namespace

bool tolerates(const sim::Plan& plan, std::string_view fault, std::string_view target) {
  const std::string aimed = fmt::format("{}:{}", fault, target);
  return std::ranges::none_of(plan.system->space.limitations, [&](const ConfigurationSpace::Limitation& each) {
    return (sim::has_word(each.faults, fault) || sim::has_word(each.faults, aimed)) &&
           sim::has_what_it_needs(plan, each.when);
  });
}

/// Each fault has a `chance`, so that the budget may skip it and it need not find a target.
void generate_faults(JsonValue& root, const sim::Plan& plan, const Sampler& random, FaultTimes times) {
  std::vector<std::string> faults;
  const auto add = [&](const std::vector<AimedFault>& candidates, bool recurs) {
    if (candidates.empty()) return;
    const Sampler own = random[fmt::to_string(faults.size())];
    const auto [pattern, target] = own.one_of(candidates);
    const Duration lasting = own["for"].between(times.scale / (own["brief"].one_in(3) ? 100 : 2), 3 * times.scale);
    const Duration time = own["when"].between(times.period / (recurs ? 10 : 4), times.period / 2);
    faults.push_back(fmt::format(R"({{"id": "fault{}", "chance": 1, "{}": "{}", "{}": {}}})", faults.size() + 1,
                                 recurs ? "every" : "at",
                                 sim::text_of(recurs ? Spread::exponential(time) : Spread::fixed(time)), pattern->verb,
                                 fmt::format(fmt::runtime(pattern->rest), target, sim::text_of(lasting))));
  };
  std::vector<std::string> targets = present_node_kinds(plan);
  std::vector<AimedFault> certain = tolerated_faults(plan, targets);
  const std::string& required = plan.system->space.required_fault;
  std::erase_if(certain, [&](const AimedFault& each) {
    if (required.empty()) return !each.pattern->always_fires;
    return required != each.pattern->verb && required != fmt::format("{}:{}", each.pattern->verb, each.target);
  });
  add(certain, false);
  std::ranges::copy(applicable(plan, plan.system->space.roles), std::back_inserter(targets));
  const std::vector<AimedFault> all = tolerated_faults(plan, targets);
  for (std::uint32_t count = random["count"].below(5); count > 0; --count) add(all, true);

  const std::vector<std::string> expendable = applicable(plan, plan.system->space.expendable);
  if (!expendable.empty() && random["permanent"].one_in(4))
    faults.push_back(fmt::format(R"({{"id": "gone", "chance": 1, "at": "{}", "crash": "1 of {}", "permanent": true}})",
                                 sim::text_of(Spread::uniform(times.period / 2, times.period)),
                                 random["gone"].one_of(expendable)));
  supply(root, "faults", fmt::format("[{}]", fmt::join(faults, ", ")));
  if (tolerates(plan, "majority") && root.find("budget") == nullptr)
    supply(root, "budget.nodes", fmt::to_string(plan.system_setup.servers.size()));
}

}  // namespace orrery::scenario
