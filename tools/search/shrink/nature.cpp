// A liveness violation has no event that shows its cause, so the reason that it cites is compared instead. Checkers
// and binaries that give only free text are compared by their words.
#include "tools/search/shrink/nature.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "algorithms/process/assertion_names.hpp"
#include "sim/faults/budget.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/world/citations.hpp"
#include "tools/search/campaign/likeness.hpp"

namespace orrery::tools {
namespace {

bool is_of_word(char c) { return sim::is_letter(c) || sim::is_digit(c) || c == '_' || c == '-' || c == '.'; }

/// The words of a text, without node names and numbers. "knows" becomes "know", so singular and plural match.
std::vector<std::string> words_of(std::string_view text, const sim::Plan& plan) {
  std::vector<std::string> words;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t begin = at;
    while (at < text.size() && is_of_word(text[at])) ++at;
    std::string_view word = text.substr(begin, at - begin);
    if (word.empty()) {
      ++at;
      continue;
    }
    const bool is_name = std::ranges::any_of(plan.nodes, [&](const sim::NodeSetup& node) { return node.name == word; });
    while (!word.empty() && word.back() == '.') word.remove_suffix(1);
    if (is_name || word.size() < 4 || !std::ranges::all_of(word, sim::is_letter)) continue;
    if (word.ends_with('s')) word.remove_suffix(1);
    words.emplace_back(word);
  }
  std::ranges::sort(words);
  words.erase(std::unique(words.begin(), words.end()), words.end());
  return words;
}

/// Whether most words of the shorter text occur in the other.
bool have_similar_wording(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  std::vector<std::string> both;
  std::set_intersection(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(both));
  return 3 * both.size() >= 2 * std::min(a.size(), b.size());
}

}  // namespace

bool is_alike(std::string_view claim, const Nature& found, const Nature& other) {
  // The event in which a program fails says nothing about the cause, but its output does. An assertion names its cause.
  if (found.output && other.output) {
    if (!is_assertion(claim) && !have_similar_wording(*found.output, *other.output)) return false;
  } else if (!campaign::look_alike(claim, found.trail, other.trail)) {
    return false;
  }
  if ((other.under_fault && !found.under_fault) || (other.over_budget && !found.over_budget) ||
      (other.left_down && !found.left_down))
    return false;
  return found.reason == other.reason && have_similar_wording(found.reasons, other.reasons);
}

void NatureObserver::on_event(const sim::World& world, const sim::Event& event) {
  trail_.on_event(world, event);
  if (std::exchange(has_new_fault_, false) && !sim::servers_within_budget(world, plan_)) nature_.over_budget = true;
}

void NatureObserver::on_fault(const sim::World&, const FaultNote& note) {
  if (!note.once) in_force_ += note.start ? 1 : -1;
  // Among steps, a crashed node is no worse off than one that gets no messages. Only lasting damage counts there.
  const sim::FaultKind* const kind = sim::find_fault_kind(note.verb);
  if (note.start && kind != nullptr && kind->budget != sim::BudgetUse::none && kind->budget != sim::BudgetUse::clocks)
    has_new_fault_ = has_new_fault_ || !plan_.steps_only || kind->is(sim::FaultKind::kept_as_step);
}

void NatureObserver::on_violation(const sim::World& world, const sim::Violation& violation) {
  trail_.on_violation(world, violation);
  const auto is_down = [&](NodeId node) { return world.node(node).status == sim::Status::crashed; };
  nature_.left_down = plan_.system->runs_programs && std::ranges::any_of(plan_.system_setup.servers, is_down);
  nature_.reason = violation.cites.reason;
  if (violation.node != no_node) return;
  nature_.under_fault = in_force_ > 0;
  nature_.reason = sim::citations_of(world, violation).reason;
  if (!nature_.reason.empty()) return;
  const std::size_t reason = violation.evidence.find(": ");  // the reason follows the time waited
  if (reason != std::string::npos)
    nature_.reasons = words_of(std::string_view(violation.evidence).substr(reason), plan_);
}

Nature NatureObserver::nature(std::string_view signature) const {
  Nature nature = nature_;
  nature.trail = trail_.trail();
  if (!signature.empty()) nature.output = words_of(signature, plan_);
  return nature;
}

}  // namespace orrery::tools
