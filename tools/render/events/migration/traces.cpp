// The guesses fit the built-in systems as they were when traces had no declarations, so they never need to grow.
#include "tools/render/events/migration/traces.hpp"

#include <algorithm>
#include <array>
#include <sstream>
#include <string>
#include <variant>
#include <vector>

#include "tools/render/events/identifier_words.hpp"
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

}  // namespace

void migrate_trace(TraceFile& trace) {
  if (trace.header.declares_meaning) return;
  trace.header.declares_meaning = true;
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

}  // namespace orrery::diagrams
