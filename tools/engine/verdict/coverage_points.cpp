// Each letter from `a` to `p` encodes four bits, with the first coverage point in the lowest bit.
#include "tools/engine/verdict/coverage_points.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "algorithms/process/enum_names.hpp"
#include "sim/plan/backend.hpp"
#include "sim/plan/fault_kinds.hpp"

namespace orrery::campaign {
namespace {

constexpr std::size_t points_per_letter = 4;

std::string message_point(std::string_view type) { return fmt::format("message {}", type); }
std::string fact_point(std::string_view type) { return fmt::format("fact {}", type); }
std::string fault_point(sim::Verb verb) { return fmt::format("fault {}", name_of(verb)); }

/// The other verbs control a run, end a fault, or need files, which only unmodified binaries have.
bool breaks_something(sim::Verb verb, const System& system) {
  if (sim::needs_machine(verb)) return sim::backend_of(system).runs_binaries;
  return !sim::fault_kind(verb).is(sim::FaultKind::benign);
}

}  // namespace

std::vector<std::string> coverage_points_of(const System& system) {
  std::set<std::string> coverage_points;
  for (const MessageSpec& message : system.messages) coverage_points.insert(message_point(message.type->name));
  for (const FactSpec& fact : system.facts) coverage_points.insert(fact_point(fact.type->name));
  for (const std::string_view name : enum_names<sim::Verb>)
    if (const auto verb = value_named<sim::Verb>(name); verb && breaks_something(*verb, system))
      coverage_points.insert(fault_point(*verb));
  return {coverage_points.begin(), coverage_points.end()};
}

std::string coverage_of_run(const sim::Plan& plan, const sim::RunResult& result) {
  const std::vector<std::string> coverage_points = coverage_points_of(*plan.system);
  std::string done((coverage_points.size() + points_per_letter - 1) / points_per_letter, 'a');
  const auto note = [&](const std::string& point) {
    const auto found = std::ranges::lower_bound(coverage_points, point);
    if (found == coverage_points.end() || *found != point) return;
    const auto place = static_cast<std::size_t>(found - coverage_points.begin());
    char& letter = done[place / points_per_letter];
    letter = static_cast<char>('a' + ((letter - 'a') | 1 << place % points_per_letter));
  };
  for (const std::string_view type : result.delivered) note(message_point(type));
  for (const std::string_view type : result.observed) note(fact_point(type));
  for (std::size_t i = 0; i < result.faults.size(); ++i)
    if (result.faults[i].fired > 0) note(fault_point(plan.faults[i].verb));
  return done;
}

bool is_covered(const std::string& done, std::size_t place) {
  const std::size_t letter = place / points_per_letter;
  return letter < done.size() && ((done[letter] - 'a') >> place % points_per_letter & 1) != 0;
}

}  // namespace orrery::campaign
