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
  return with_spaces(name) + (name.ends_with("timeout") || name.find("timer") != std::string::npos ? "" : " timer");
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

bool has_fact(const EventGraph& graph, Index step, const std::string& label) {
  return std::ranges::any_of(graph.steps[step].effects, [&](Index effect) {
    return graph.is(effect, Event::Kind::fact) && std::get<FactObserved>(graph.record(effect).what).label == label;
  });
}

/// "last index 2 → 5, voted for n1 → none". Omits hashes and what has a label of its own: the role, a value that a fact
/// reports, and the term unless a restart changed it.
std::string state_text(const EventGraph& graph, Index event) {
  constexpr std::size_t fields_max = 3;
  constexpr std::size_t value_size_max = 12;
  const auto plain = [](const nlohmann::ordered_json& value) -> std::string {
    const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
    return value.is_null() || text.empty() ? "none" : text;
  };
  const TraceFile& trace = graph.recording->trace;
  const auto& after = std::get<FaceChanged>(graph.record(event).what);
  const bool hides_rank = trace.header.rank && !graph.is(graph.cause(event), Event::Kind::status);
  std::set<std::string> labeled{after.role};
  const nlohmann::ordered_json old_fields =
      std::get<FaceChanged>(trace.records[graph.events[event].detail].what).face.parse();
  const nlohmann::ordered_json new_fields = after.face.parse();
  std::vector<std::string> changes;
  for (const auto& [name, value] : new_fields.items()) {
    if (!value.is_primitive() || !old_fields.contains(name) || old_fields[name] == value) continue;
    const std::string from = plain(old_fields[name]);
    const std::string to = plain(value);
    if (has_fact(graph, graph.events[event].step, name.substr(0, name.find('_')) + " " + to)) labeled.insert(to);
    if (labeled.contains(to) || (hides_rank && trace.header.rank->field == name)) continue;
    if (changes.size() < fields_max && std::max(from.size(), to.size()) <= value_size_max)
      changes.push_back(fmt::format("{} {} → {}", with_spaces(name), from, to));
  }
  return joined(changes);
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
      return state_text(graph, event);
    case Event::Kind::log_loss:
      return graph.log_losses[own.detail];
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
  if (graph.is(event, Event::Kind::log_loss)) return true;
  if (graph.is(event, Event::Kind::result))
    return graph.story().operations[graph.events[event].detail].outcome != OperationPhase::ok;
  if (const auto* const fact = std::get_if<FactObserved>(&graph.record(event).what))
    return std::ranges::count(graph.recording->trace.header.refusals, fact->type) > 0;
  return graph.is(event, Event::Kind::message) && is_refusal(graph.story(), graph.flight(event));
}

bool is_refusal(const Story& story, const Flight& flight) {
  constexpr std::array words{"no", "refused", "reject", "rejected", "denied", "error", "overloaded"};
  return story.types[flight.type].reply && find_word(flight.label, "ok") != 0 &&
         std::ranges::any_of(words, [&](const char* word) { return has_word(flight.label, word); });
}

}  // namespace orrery::diagrams::sequence
