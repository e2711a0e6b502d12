// Labels use the system's own words wherever the trace has them.
#include "tools/render/diagrams/sequence/event_text.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <variant>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tools/render/diagrams/heading.hpp"

namespace orrery::diagrams::sequence {
namespace {

std::string with_spaces(std::string name) {
  std::ranges::replace(name, '_', ' ');
  return name;
}

std::string timer_text(const std::string& name) {
  return with_spaces(name) + (name.ends_with("timeout") || name.ends_with("timer") ? "" : " timer");
}

std::string result_text(const Operation& operation, const OperationStep& step) {
  if (operation.outcome == OperationPhase::unknown) return operation.label + ": outcome unknown";
  if (operation.outcome == OperationPhase::fail)
    return operation.label + ": failed" + (operation.result.empty() ? "" : ", " + operation.result);
  const nlohmann::ordered_json fields = step.result.parse();
  if (fields.is_object() && fields.size() == 1 && fields.front().is_number())
    return fmt::format("{}: {} {}", operation.label, with_spaces(fields.begin().key()), operation.result);
  return operation.label + ": " + (operation.result.empty() ? "ok" : operation.result);
}

std::string status_text(const StatusChanged& changed) {
  if (changed.status == NodeStatus::up) return changed.why == "resume" ? "resumes" : "restarts";
  if (changed.status == NodeStatus::paused) return changed.why == "disk" ? "waits for its disk" : "pauses";
  if (changed.status == NodeStatus::halted) return "halts: " + changed.why;
  if (changed.why == "all") return "crashes: the disk loses everything";
  const std::size_t loss = changed.why.find(':');
  return "crashes" + (loss == std::string::npos ? "" : changed.why.substr(loss));
}

/// "commit 2 → 5, voted for n1 → none". The role and the term have a label of their own, and hashes say nothing.
std::string state_text(const TraceHeader& header, const FaceChanged& before, const FaceChanged& after) {
  constexpr std::size_t fields_max = 3;
  constexpr std::size_t value_size_max = 12;
  const auto plain = [](const nlohmann::ordered_json& value) -> std::string {
    const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
    return value.is_null() || text.empty() ? "none" : text;
  };
  const nlohmann::ordered_json old_fields = before.face.parse();
  const nlohmann::ordered_json new_fields = after.face.parse();
  std::vector<std::string> changes;
  for (const auto& [name, value] : new_fields.items()) {
    if (!value.is_primitive() || !old_fields.contains(name) || old_fields[name] == value) continue;
    const std::string from = plain(old_fields[name]);
    const std::string to = plain(value);
    if (to == after.role || (header.rank && header.rank->field == name)) continue;
    if (changes.size() < fields_max && std::max(from.size(), to.size()) <= value_size_max)
      changes.push_back(fmt::format("{} {} → {}", with_spaces(name), from, to));
  }
  return joined(changes);
}

std::string truncation_text(std::uint64_t first, Index count, bool at_restart) {
  const std::string entries =
      count == 1 ? fmt::format("entry {}", first) : fmt::format("entries {} to {}", first, first + count - 1);
  return (at_restart ? "has lost log " : "discards log ") + entries;
}

std::string fault_text(const FaultPhase& fault) {
  std::string text = fault.label.empty() ? with_spaces(fault.verb) : fault.label;
  if (fault.start) return text;
  return (fault.groups.empty() ? "ended: " : "healed: ") + text;
}

}  // namespace

std::string name_in_words(const std::string& name) {
  std::string words;
  for (const char each : with_spaces(name)) {
    const bool is_upper = each >= 'A' && each <= 'Z';
    if (is_upper && !words.empty() && words.back() != ' ') words += ' ';
    words += is_upper ? static_cast<char>(each - 'A' + 'a') : each;
  }
  return words;
}

std::string fact_text(const TraceHeader& header, std::size_t reporter, const FactObserved& fact) {
  const std::string label = fact.label.empty() ? name_in_words(fact.type) : fact.label;
  std::set<std::string> others;
  for (const nlohmann::ordered_json& field : fact.body.parse())
    for (const nlohmann::ordered_json& value : field) {  // a single value iterates over itself
      const std::string name = value.is_string() ? value.get<std::string>() : "";
      if (node_called(header.nodes, name).value_or(reporter) != reporter && !has_word(label, name)) others.insert(name);
    }
  return others.size() == 1 ? fmt::format("{} ({})", label, *others.begin()) : label;
}

std::string text_of(const EventGraph& graph, Index event) {
  const Event& own = graph.events[event];
  const TraceFile& trace = graph.recording->trace;
  const auto& what = graph.record(event).what;
  switch (own.kind) {
    case Event::Kind::message:
      return graph.flight(event).label;
    case Event::Kind::timer:
      return timer_text(std::get<TimerFired>(what).timer);
    case Event::Kind::invoke:
      return graph.story().operations[own.detail].label;
    case Event::Kind::result:
      return result_text(graph.story().operations[own.detail], std::get<OperationStep>(what));
    case Event::Kind::role:
      return with_spaces(graph.role(event).words());
    case Event::Kind::state:
      return state_text(trace.header, std::get<FaceChanged>(trace.records[own.detail].what),
                        std::get<FaceChanged>(what));
    case Event::Kind::truncation:
      return truncation_text(std::get<LogChanged>(what).from, own.detail,
                             graph.is(graph.cause(event), Event::Kind::status));
    case Event::Kind::fact:
    case Event::Kind::unlabeled_fact:
      return fact_text(trace.header, own.node, std::get<FactObserved>(what));
    case Event::Kind::status:
      return status_text(std::get<StatusChanged>(what));
    case Event::Kind::fault:
      return fault_text(std::get<FaultPhase>(what));
    case Event::Kind::note:
      return std::get<NoteSaid>(what).text;
    case Event::Kind::violation:
      break;
  }
  return {};
}

std::string fate_text(const Flight& flight) {
  if (flight.fate == Fate::delivered) return {};
  if (flight.fate == Fate::in_flight) return "not delivered";
  if (flight.why == "queue") return "lost: queue full";
  return flight.why == "corrupt" ? "corrupted" : "lost";
}

bool is_refusal(const EventGraph& graph, Index event) {
  if (graph.is(event, Event::Kind::result))
    return graph.story().operations[graph.events[event].detail].outcome != OperationPhase::ok;
  if (const auto* const fact = std::get_if<FactObserved>(&graph.record(event).what))
    return std::ranges::count(graph.recording->trace.header.refusals, fact->type) > 0;
  if (!graph.is(event, Event::Kind::message) || !graph.story().types[graph.flight(event).type].reply) return false;
  constexpr std::array words{"no", "refused", "reject", "rejected", "denied"};
  return std::ranges::any_of(words, [&](const char* word) { return has_word(graph.flight(event).label, word); });
}

}  // namespace orrery::diagrams::sequence
