// Several doubts with one cause are shown as that cause.
#include "tools/report/verdict/tally_text.hpp"

#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::tools {

std::string evidence_text(const PassEvidence& evidence) {
  return fmt::format("{} fired, {} succeeded, {} after a fault", counted(evidence.faults_fired, "fault"),
                     counted(evidence.operations_succeeded, "operation"),
                     counted(evidence.checks_after_fault, "check"));
}

std::string obligations_text(const Tally& tally) {
  if (tally.obligations.empty()) return "";
  std::map<ObligationState, std::uint64_t> counts;
  for (const auto& [id, each] : tally.obligations) ++counts[tally.state_of(each)];
  std::string text = counted(counts[ObligationState::met], "obligation") + " met";
  for (const auto& [state, count] : counts)
    if (state != ObligationState::met) text += fmt::format(", {} {}", grouped(count), name_of(state));
  return text;
}

std::string outcome_text(const Tally& tally, const ListedObligation& obligation) {
  if (obligation.state != ObligationState::met) return obligation.doubt.reason;
  if (obligation.runs_met == 0) return fmt::format("in {}", counted(tally.runs_with_evidence, "run"));
  return counted(obligation.met, "time") + (tally.runs > 1 ? " in " + counted(obligation.runs_met, "run") : "");
}

std::vector<std::string> DoubtText::details() const {
  std::vector<std::string> lines;
  lines.reserve(effects.size() + 1);
  for (const std::string& effect : effects) lines.push_back("also: " + effect);
  if (!remedy.empty()) lines.push_back(remedy);
  return lines;
}

std::vector<DoubtText> doubt_texts(const Tally& tally, sim::Audience audience) {
  const std::vector<ListedObligation> open = tally.listed(ObligationState::open);
  std::map<std::string_view, std::vector<std::string>> effects;  // by their root cause
  std::set<std::pair<std::string_view, std::string_view>> seen;  // a script may have many equal operations
  for (const ListedObligation& each : open)
    if (seen.emplace(each.root_cause, each.doubt.reason).second) effects[each.root_cause].push_back(each.doubt.reason);
  std::vector<DoubtText> texts;
  for (const ListedObligation& each : open) {
    if (!each.root_cause.empty()) continue;
    const bool has_frequency = each.runs_unmet > 0 && tally.passing_runs > 1;
    const std::string frequency =
        has_frequency ? fmt::format(", in {} of {}", grouped(each.runs_unmet), counted(tally.passing_runs, "run")) : "";
    DoubtText& text =
        texts.emplace_back(DoubtText{each, fmt::format("{}{}: {}", each.doubt.name, frequency, each.doubt.reason)});
    text.remedy = sim::full_remedy(each.doubt, each.can_dismiss, audience);
    text.effects = std::move(effects[each.id]);
  }
  sort_stably(texts, {}, [](const DoubtText& each) { return each.obligation.doubt.name; });
  return texts;
}

}  // namespace orrery::tools
