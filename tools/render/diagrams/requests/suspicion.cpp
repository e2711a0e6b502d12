// An identifier outweighs a fault and a repetition together. Among equal calls the later one wins, because a violation
// ends the run: whatever an earlier fault did was survived for longer.
#include "tools/render/diagrams/requests/suspicion.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace orrery::diagrams::requests {
namespace {

constexpr double match_weight = 10;
constexpr double repeat_weight = 5;
constexpr double hit_weight = 4;
constexpr double adjacent_weight = 3;
constexpr double lateness_weight = 1;

std::optional<std::size_t> last_call_of(const Activity& activity, const ViolationMark& violation) {
  std::optional<std::size_t> last;
  for (std::size_t i = 0; i < activity.calls.size(); ++i) {
    const traffic::Message& first = activity.messages[activity.calls[i].messages.front()];
    if (first.from == violation.node && first.sent.time <= violation.time) last = i;
  }
  return last;
}

/// Counts retries as one.
std::size_t distinct_requests(const Activity& activity, const std::vector<std::size_t>& calls) {
  std::set<std::string_view> texts;
  for (const std::size_t call : calls) texts.insert(activity.messages[activity.calls[call].messages.front()].text);
  return texts.size();
}

/// Uses the first class of candidates that some call mentions, other than the final one. A word that most requests
/// mention identifies nothing. If some words are rare, common ones are dropped.
void match_identifiers(const Activity& activity, const ViolationMark& violation, Suspicion& suspicion) {
  constexpr std::size_t few_requests = 8;
  std::vector<std::size_t> all(activity.calls.size());
  std::iota(all.begin(), all.end(), 0);
  const std::size_t total = distinct_requests(activity, all);
  const auto& cites = std::get<ClaimViolated>(activity.recording->trace.records[violation.record].what);
  for (const Words& candidates : identifier_candidates(cites.keys)) {
    std::map<std::string, std::vector<std::size_t>> mentions;
    for (const std::size_t call : all)
      for (const std::string& word : activity.calls[call].words)
        if (call != suspicion.final_call && candidates.contains(word)) mentions[word].push_back(call);
    std::size_t fewest = total;
    for (const auto& [word, calls] : mentions) fewest = std::min(fewest, distinct_requests(activity, calls));
    const std::size_t limit = std::max(few_requests, fewest <= few_requests ? total / 4 : total / 2);
    for (const auto& [word, calls] : mentions) {
      const std::size_t count = distinct_requests(activity, calls);
      if (count > limit || node_called(activity.recording->model.nodes, word)) continue;
      suspicion.identifiers.insert(word);
      for (const std::size_t call : calls) suspicion.calls[call].match += 1 / std::sqrt(static_cast<double>(count));
    }
    if (!suspicion.identifiers.empty()) return;
  }
}

bool went_wrong(const Activity& activity, const Call& call) {
  return std::ranges::any_of(call.messages, [&](std::size_t index) {
    const traffic::Message& message = activity.messages[index];
    return message.is_error || message.kind == traffic::Message::Kind::hang_up || activity.is_held_up(index);
  });
}

void match_faults(const Activity& activity, Suspicion& suspicion) {
  constexpr TraceTime aftermath = 500'000'000;  // a restart or a reconnection takes a while
  const std::vector<FaultSpan>& faults = activity.recording->model.fault_spans;
  const std::vector<Call>& calls = activity.calls;
  for (std::size_t f = 0; f < faults.size(); ++f) {
    const FaultSpan& fault = faults[f];
    std::optional<std::size_t> previous;
    std::optional<std::size_t> next;
    bool has_hit = false;
    for (std::size_t i = 0; i < calls.size() && (!next || calls[i].from - aftermath <= fault.to); ++i) {
      if (!affects(activity, fault, calls[i])) continue;
      if (calls[i].to < fault.from) previous = i;
      if (calls[i].from >= fault.to && !next) next = i;
      if (calls[i].to < fault.from || calls[i].from - aftermath > fault.to || !went_wrong(activity, calls[i])) continue;
      has_hit = true;
      if (suspicion.calls[i].is_hit && calls[i].from > fault.to) continue;  // an earlier match may be better
      suspicion.calls[i].is_hit = true;
      suspicion.calls[i].fault = f;
    }
    // A clock step, or a crash between two requests, leaves no mark on any message.
    for (const std::optional<std::size_t> call : {previous, next})
      if (call && !has_hit && !suspicion.calls[*call].fault) suspicion.calls[*call].fault = f;
  }
}

void match_repeats(const Activity& activity, Suspicion& suspicion) {
  constexpr std::size_t repeats_max = 4;
  constexpr std::size_t requests_per_repeat_min = 8;
  using CallsByText = std::map<std::string_view, std::vector<std::size_t>>;
  std::map<std::string, CallsByText> by_kind;
  for (std::size_t i = 0; i < activity.calls.size(); ++i)
    for (const std::size_t index : activity.calls[i].messages)
      if (const traffic::Message& message = activity.messages[index];
          message.kind == traffic::Message::Kind::request && message.arrived.happens())
        by_kind[without_digits(message.text)][message.text].push_back(i);
  for (const auto& [kind, by_text] : by_kind) {
    const auto repeated = std::ranges::count_if(by_text, [](const auto& each) { return each.second.size() > 1; });
    if (static_cast<std::size_t>(repeated) * requests_per_repeat_min > by_text.size()) continue;
    for (const auto& [text, calls] : by_text)
      if (calls.size() > 1 && calls.size() <= repeats_max)
        for (const std::size_t call : calls) suspicion.calls[call].repeats = calls;
  }
}

}  // namespace

bool affects(const Activity& activity, const FaultSpan& fault, const Call& call) {
  return fault.nodes.empty() || std::ranges::any_of(call.messages, [&](std::size_t index) {
           const traffic::Message& message = activity.messages[index];
           return std::ranges::count(fault.nodes, message.from) + std::ranges::count(fault.nodes, message.to) > 0;
         });
}

const StatusSpan* crash_in(const RunModel& model, const FaultSpan& fault) {
  const auto found = std::ranges::find_if(model.statuses, [&](const StatusSpan& span) {
    return span.status == NodeStatus::crashed && span.from == fault.from &&
           std::ranges::count(fault.nodes, span.node) > 0;
  });
  return found == model.statuses.end() ? nullptr : &*found;
}

Suspicion suspicion_of(const Activity& activity) {
  Suspicion suspicion{{}, {}, std::vector<CallSuspicion>(activity.calls.size())};
  const std::vector<ViolationMark>& violations = activity.recording->model.violations;
  if (!violations.empty()) {
    suspicion.final_call = last_call_of(activity, violations.front());
    match_identifiers(activity, violations.front(), suspicion);
  }
  match_faults(activity, suspicion);
  match_repeats(activity, suspicion);
  double best_match = 0;
  for (const CallSuspicion& call : suspicion.calls) best_match = std::max(best_match, call.match);
  for (std::size_t i = 0; i < suspicion.calls.size(); ++i) {
    CallSuspicion& call = suspicion.calls[i];
    if (call.match > 0) call.score += match_weight * call.match / best_match;
    if (!call.repeats.empty()) call.score += repeat_weight;
    if (call.fault) call.score += call.is_hit ? hit_weight : adjacent_weight;
    const traffic::Message& first = activity.messages[activity.calls[i].messages.front()];
    if (first.kind != traffic::Message::Kind::request) call.score /= 2;  // a part of a stream, or a failed connection
    // The first call that a fault hits is the one that it caught halfway, so those of one fault are rated alike.
    const RunModel& model = activity.recording->model;
    const TraceTime time = call.fault ? model.fault_spans[*call.fault].from : activity.calls[i].from;
    if (call.score > 0 && !violations.empty())
      call.score += lateness_weight * static_cast<double>(time) / static_cast<double>(model.end + 1);
  }
  return suspicion;
}

}  // namespace orrery::diagrams::requests
