// Each letter from `a` to `p` encodes four bits, with the first coverage point in the lowest bit.
#include "tools/engine/campaign/deeds.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "algorithms/process/enum_names.hpp"
#include "sim/plan/backend.hpp"
#include "sim/plan/fault_kinds.hpp"

namespace orrery::campaign {
namespace {

constexpr std::size_t deeds_in_a_letter = 4;

std::string message_deed(std::string_view type) { return fmt::format("message {}", type); }
std::string fact_deed(std::string_view type) { return fmt::format("fact {}", type); }
std::string fault_deed(sim::Verb verb) { return fmt::format("fault {}", name_of(verb)); }

/// The other verbs control a run, end a fault, or need files, which only unmodified binaries have.
bool breaks_something(sim::Verb verb, const System& system) {
  if (sim::needs_machine(verb)) return sim::backend_of(system).runs_binaries;
  return !sim::fault_kind(verb).is(sim::FaultKind::benign);
}

}  // namespace

std::vector<std::string> deeds_of(const System& system) {
  std::set<std::string> deeds;
  for (const MessageSpec& message : system.messages) deeds.insert(message_deed(message.type->name));
  for (const FactSpec& fact : system.facts) deeds.insert(fact_deed(fact.type->name));
  for (const std::string_view name : enum_names<sim::Verb>)
    if (const auto verb = value_named<sim::Verb>(name); verb && breaks_something(*verb, system))
      deeds.insert(fault_deed(*verb));
  return {deeds.begin(), deeds.end()};
}

std::string deeds_done(const sim::Plan& plan, const sim::RunResult& result) {
  const std::vector<std::string> deeds = deeds_of(*plan.system);
  std::string done((deeds.size() + deeds_in_a_letter - 1) / deeds_in_a_letter, 'a');
  const auto note = [&](const std::string& deed) {
    const auto found = std::ranges::lower_bound(deeds, deed);
    if (found == deeds.end() || *found != deed) return;
    const auto place = static_cast<std::size_t>(found - deeds.begin());
    char& letter = done[place / deeds_in_a_letter];
    letter = static_cast<char>('a' + ((letter - 'a') | 1 << place % deeds_in_a_letter));
  };
  for (const std::string_view type : result.delivered) note(message_deed(type));
  for (const std::string_view type : result.observed) note(fact_deed(type));
  for (std::size_t i = 0; i < result.faults.size(); ++i)
    if (result.faults[i].fired > 0) note(fault_deed(plan.faults[i].verb));
  return done;
}

bool is_done(const std::string& done, std::size_t place) {
  const std::size_t letter = place / deeds_in_a_letter;
  return letter < done.size() && ((done[letter] - 'a') >> place % deeds_in_a_letter & 1) != 0;
}

}  // namespace orrery::campaign
