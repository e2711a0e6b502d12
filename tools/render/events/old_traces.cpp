// The guesses fit the built-in systems as they were when traces had no declarations, so they never need to grow.
#include "tools/render/events/old_traces.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <variant>
#include <vector>

#include "sim/language/text_values.hpp"
#include "sim/language/words.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

bool sounds_like_refusal(const TraceHeader& header, const Sent& sent) {
  constexpr std::array words{"no", "refused", "reject", "rejected", "denied", "error", "overloaded"};
  const auto type = std::ranges::find(header.messages, sent.type, &TraceMessageType::type);
  return type != header.messages.end() && type->reply && find_word(sent.label, "ok") != 0 &&
         std::ranges::any_of(words, [&](const char* word) { return has_word(sent.label, word); });
}

Significance guessed_significance(const TraceHeader& header, const FactObserved& fact) {
  constexpr std::array routine{"Committed", "SnapshotTaken", "HoldBegan", "WriteAccepted", "Raised"};
  if (std::ranges::count(header.refusals, fact.type) > 0) return Significance::harm;
  const bool is_routine = fact.label.empty() || std::ranges::count(routine, fact.type) > 0;
  return is_routine ? Significance::routine : Significance::decision;
}

void guess_declarations(TraceFile& trace) {
  constexpr std::size_t scripted_operations_max = 24;
  std::vector<OperationStep*> invocations;
  for (TraceRecord& record : trace.records) {
    if (auto* const sent = std::get_if<Sent>(&record.what)) sent->refusal |= sounds_like_refusal(trace.header, *sent);
    if (auto* const fact = std::get_if<FactObserved>(&record.what))
      fact->significance = std::max(fact->significance, guessed_significance(trace.header, *fact));
    auto* const step = std::get_if<OperationStep>(&record.what);
    if (step != nullptr && step->phase == OperationPhase::invoke) invocations.push_back(step);
  }
  for (OperationStep* const step : invocations) {
    step->scripted |= invocations.size() <= scripted_operations_max;
    std::string verb;
    if (step->key.empty()) std::istringstream(step->label) >> verb >> step->key;
  }
}

/// The words that follow one of the markers, without the punctuation around them.
std::set<std::string> words_after_markers(const std::set<std::string>& markers, const std::string& text) {
  std::istringstream words(text);
  std::set<std::string> found;
  for (std::string word, previous; words >> word; previous = word) {
    word.erase(word.find_last_not_of(".,:;)") + 1).erase(0, word.find_first_not_of("(#"));
    if (markers.contains(previous)) found.insert(word);
  }
  return found;
}

/// Many nodes act at a round time, so a time counts only at the nodes that are cited.
void guess_times(const TraceFile& trace, std::optional<std::size_t> own, ClaimViolated& violated) {
  std::set<std::string> times = words_after_markers({"at", "from", "since", "to"}, violated.evidence);
  std::erase_if(times, [](const std::string& word) { return !word.ends_with('s') || !sim::is_digit(word.front()); });
  for (const TraceRecord& record : trace.records) {
    if (times.empty()) return;
    if (!record.node || record.time == 0) continue;
    const bool is_named = std::ranges::count(violated.nodes, *record.node) > 0;
    if ((!is_named && record.node != own) || times.erase(sim::text_of(Duration(record.time))) == 0) continue;
    violated.times.push_back(static_cast<std::uint64_t>(record.time));
    if (!is_named) violated.nodes.push_back(*record.node);
  }
}

void guess_citations(const TraceFile& trace, std::optional<std::size_t> own, ClaimViolated& violated) {
  for (std::size_t node = 0; node < trace.header.nodes.size(); ++node)
    if (has_word(violated.evidence, trace.header.nodes[node].name)) violated.nodes.push_back(node);
  for (const std::string& word : words_after_markers({"event"}, violated.evidence))
    if (const auto event = sim::number_in<std::uint64_t>(word)) violated.events.push_back(*event);
  for (const std::string& word : words_after_markers({"index", "entry"}, violated.evidence))
    violated.index = std::max(violated.index, sim::number_in<std::uint64_t>(word));
  guess_times(trace, own, violated);
  std::set<std::string> seen{"", "a"};
  for (const TraceRecord& record : trace.records) {
    const auto* const step = std::get_if<OperationStep>(&record.what);
    if (step == nullptr || !seen.insert(step->key).second || sim::number_in<std::uint64_t>(step->key)) continue;
    if (has_word(violated.evidence, step->key)) violated.keys.push_back(step->key);
  }
}

}  // namespace

void infer_meaning(TraceFile& trace) {
  if (!trace.header.declares_meaning) guess_declarations(trace);
  trace.header.declares_meaning = true;
  for (TraceRecord& record : trace.records) {
    auto* const violated = std::get_if<ClaimViolated>(&record.what);
    if (violated != nullptr && violated->events.empty() && violated->nodes.empty() && violated->times.empty() &&
        violated->keys.empty() && !violated->index)
      guess_citations(trace, record.node, *violated);
  }
}

}  // namespace orrery::diagrams
