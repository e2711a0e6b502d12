// Labels and sentences use the system's own words wherever the trace has them. Sentences give times as the reports and
// the scenario language do: 1.17s.
#include "tools/render/events/wording.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <variant>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/visit.hpp"
#include "tools/base/console/text.hpp"
#include "tools/render/events/fault_wording.hpp"
#include "tools/render/events/label_meaning.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

std::string with_spaces(std::string name) {
  std::ranges::replace(name, '_', ' ');
  return name;
}

std::string timer_text(const std::string& name) {
  return with_spaces(name) +
         (name.ends_with("timeout") || name.starts_with("timeout_") || name.contains("timer") ? "" : " timer");
}

std::string result_text(const Operation& operation, const OperationStep& step) {
  if (operation.outcome == OperationPhase::unknown) return operation.label + ": outcome unknown";
  if (operation.outcome == OperationPhase::fail)
    return operation.label + ": failed" + (operation.result.empty() ? "" : ", " + operation.result);
  const nlohmann::ordered_json fields = step.result.parse();
  if (fields.is_object() && fields.size() == 1 && fields.front().is_number() && !operation.result.empty())
    return fmt::format("{}: {} {}", operation.label, with_spaces(fields.begin().key()), operation.result);
  return operation.label + ": " + (operation.result.empty() ? "ok" : operation.result);
}

/// "loses `Credit amount=5`, and keeps the unsynced `Debit amount=5`"; empty if the crash names no records.
std::string unsynced_records_text(const StatusChanged& crash, std::string_view quote) {
  std::vector<std::string> parts;
  if (!crash.lost.empty()) parts.push_back("loses " + disk_records_text(crash.lost, quote));
  if (!crash.kept.empty()) parts.push_back("keeps the unsynced " + disk_records_text(crash.kept, quote));
  return joined(parts, ", and ");
}

std::string disk_remark(const StatusChanged& crash, std::string_view quote) {
  if (const std::string named = unsynced_records_text(crash, quote); !named.empty()) return ": " + named;
  return crash_reason(crash).disk.empty() ? "" : ": the disk " + crash_reason(crash).disk;
}

std::string status_text(const StatusChanged& changed, std::string_view quote = "") {
  if (changed.status == NodeStatus::up) return changed.why == "resume" ? "resumes" : "restarts";
  if (changed.status == NodeStatus::paused) return changed.why == "disk" ? "waits for its disk" : "pauses";
  if (changed.status == NodeStatus::halted) return "halts: " + changed.why;
  return crash_reason(changed).lose == "all" ? "crashes: the disk loses everything"
                                             : "crashes" + disk_remark(changed, quote);
}

bool has_fact(const EventGraph& graph, Index step, const std::string& label) {
  return std::ranges::any_of(graph.steps[step].effects, [&](Index effect) {
    return graph.is(effect, Event::Kind::fact) && std::get<FactObserved>(graph.record(effect).what).label == label;
  });
}

/// The fields of a state, followed by those of its nested objects, where the name is not taken.
nlohmann::ordered_json state_fields(const FaceChanged& state) {
  const nlohmann::ordered_json outer = state.face.parse();
  nlohmann::ordered_json fields = outer;
  for (const nlohmann::ordered_json& nested : outer)
    if (outer.is_object() && nested.is_object())
      for (const auto& [name, value] : nested.items())
        if (!fields.contains(name)) fields[name] = value;
  return fields;
}

/// "last index 2 → 5, voted for n1 → none". Omits hashes and what has a label of its own: the role, a value that a fact
/// reports, and the term unless a restart changed it. Numbers that decrease come first, since most only grow.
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
      state_fields(std::get<FaceChanged>(trace.records[graph.events[event].detail].what));
  const nlohmann::ordered_json new_fields = state_fields(after);
  std::vector<std::string> changes;
  std::ptrdiff_t decreases = 0;
  for (const auto& [name, value] : new_fields.items()) {
    if (!value.is_primitive() || !old_fields.contains(name) || old_fields[name] == value) continue;
    const std::string from = plain(old_fields[name]);
    const std::string to = plain(value);
    if (has_fact(graph, graph.events[event].step, name.substr(0, name.find('_')) + " " + to)) labeled.insert(to);
    if (labeled.contains(to) || (hides_rank && trace.header.rank->field == name)) continue;
    if (std::max(from.size(), to.size()) > value_size_max) continue;
    const bool goes_back = value.is_number() && old_fields[name].is_number() && value < old_fields[name];
    changes.insert(goes_back ? changes.begin() + decreases++ : changes.end(),
                   fmt::format("{} {} → {}", with_spaces(name), from, to));
  }
  changes.resize(std::min(changes.size(), fields_max));
  return joined(changes);
}

std::string report_time(TraceTime time) { return print_duration(tools::round_ms(Duration(time))); }

const std::string& actor_of(const EventGraph& graph, Index event) {
  return graph.model().nodes[graph.events[event].node].name;
}

std::string node_list(const EventGraph& graph, const auto& nodes) {
  std::vector<std::string> names;
  names.reserve(nodes.size());
  for (const std::size_t node : nodes) names.push_back(graph.model().nodes[node].name);
  return joined(names);
}

/// "term" or "epoch". REQUIRES: the system has one.
std::string term_word(const EventGraph& graph) {
  const std::string& field = graph.recording->trace.header.rank.value().field;
  return field == "rank" ? "term" : field;
}

std::string term_number(const EventGraph& graph, Index role) {
  return graph.role(role).rank.substr(graph.recording->trace.header.rank.value().letter.size());
}

/// "leader in term 2".
std::string role_phrase(const EventGraph& graph, Index event) {
  std::string role = with_spaces(graph.role(event).role);
  if (graph.role(event).rank.empty()) return role;
  return fmt::format("{}{}in {} {}", role, role.empty() ? "" : " ", term_word(graph), term_number(graph, event));
}

std::string status_sentence(const EventGraph& graph, Index event) {
  const auto& changed = std::get<StatusChanged>(graph.record(event).what);
  if (changed.status == NodeStatus::crashed && crash_reason(changed).lose == "unsynced")
    return actor_of(graph, event) + " crashes (power failure)" + disk_remark(changed, "`");
  return actor_of(graph, event) + " " + status_text(changed, "`");
}

std::string message_sentence(const EventGraph& graph, Index event) {
  const Flight& flight = graph.flight(event);
  const std::string& receiver = graph.model().nodes[flight.to].name;
  if (flight.fate == Fate::delivered)
    return fmt::format("{} receives {}`{}` from {}", receiver, flight.copy ? "a duplicate of " : "", flight.label,
                       actor_of(graph, event));
  return fmt::format("`{}` from {} to {} is {}", flight.label, actor_of(graph, event), receiver, fate_text(flight));
}

bool is_slow(const Operation& operation) {
  constexpr TraceTime prompt_max = 100'000'000;
  return operation.to - operation.from > prompt_max;
}

/// A failure has a key event of its own, so only a successful result is given here.
std::string invocation_sentence(const EventGraph& graph, Index event) {
  const Operation& operation = graph.operation(event);
  std::string start = fmt::format("{} invokes `{}`", actor_of(graph, event), operation.label);
  if (operation.outcome != OperationPhase::ok) return start;
  const std::string result = text_of(graph, graph.events[event].result).substr(operation.label.size());
  return start + result + (is_slow(operation) ? " at " + report_time(operation.to) : "");
}

std::string result_sentence(const EventGraph& graph, Index event) {
  const Operation& operation = graph.operation(event);
  const std::string start = fmt::format("{}'s `{}`", actor_of(graph, event), operation.label);
  if (operation.outcome == OperationPhase::unknown) return start + " ends with an unknown outcome";
  return start + (operation.outcome == OperationPhase::ok ? " succeeds" : " fails") +
         (operation.result.empty() ? "" : ": " + operation.result);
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
  if (fact.label.empty() && fact.significance == Significance::routine && !fact.summary.empty()) return fact.summary;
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
      return graph.model().operations[own.detail].label;
    case Event::Kind::result:
      return result_text(graph.model().operations[own.detail], std::get<OperationStep>(what));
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
      return fault_text(graph.model(), std::get<FaultPhase>(what));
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
  if (graph.is(event, Event::Kind::result)) return graph.operation(event).outcome != OperationPhase::ok;
  if (const auto* const fact = std::get_if<FactObserved>(&graph.record(event).what))
    return fact->significance == Significance::harm;
  return graph.is(event, Event::Kind::message) && graph.flight(event).refusal;
}

std::string sentence_of(const EventGraph& graph, Index event) {
  const auto& what = graph.record(event).what;
  switch (graph.events[event].kind) {
    case Event::Kind::message:
      return message_sentence(graph, event);
    case Event::Kind::timer:
      return fmt::format("{}'s {} fires", actor_of(graph, event), text_of(graph, event));
    case Event::Kind::invoke:
      return invocation_sentence(graph, event);
    case Event::Kind::result:
      return result_sentence(graph, event);
    case Event::Kind::role:
      return fmt::format("{} is {}", actor_of(graph, event), role_phrase(graph, event));
    case Event::Kind::status:
      return status_sentence(graph, event);
    case Event::Kind::log_loss:
      return fmt::format("{} {}", actor_of(graph, event), text_of(graph, event));
    case Event::Kind::fact:
    case Event::Kind::unlabeled_fact:
      if (const std::string& summary = std::get<FactObserved>(what).summary; !summary.empty()) return summary;
      [[fallthrough]];
    case Event::Kind::state:
      return fmt::format("{}: {}", actor_of(graph, event), text_of(graph, event));
    case Event::Kind::fault:
      return fault_sentence(graph.model(), std::get<FaultPhase>(what));
    case Event::Kind::violation:
      return std::get<ClaimViolated>(what).claim + " is violated" +
             (graph.events[event].node == none ? "" : " at " + actor_of(graph, event));
    case Event::Kind::note:
      break;
  }
  return text_of(graph, event);
}

std::string end_sentence_of(const EventGraph& graph, const KeyEvent& key) {
  if (key.end == none) return {};
  const bool is_result = graph.is(key.end, Event::Kind::result);
  if (is_result && (is_refusal(graph, key.end) || !is_slow(graph.operation(key.end)))) return {};
  return sentence_of(graph, key.end);
}

std::string step_down_sentence(const EventGraph& graph, Index role) {
  return actor_of(graph, role) + " steps down" +
         (graph.role(role).role.empty() ? "" : " and is " + role_phrase(graph, role));
}

std::string disk_records_text(const std::vector<std::string>& labels, std::string_view quote) {
  constexpr std::size_t listed_max = 3;
  std::vector<std::string> listed;
  for (const std::string& label : labels)
    if (listed.size() < listed_max) listed.push_back(fmt::format("{0}{1}{0}", quote, label));
  return joined(listed) +
         (labels.size() > listed_max ? " and " + counted(labels.size() - listed_max, "more record") : "");
}

std::string disk_loss_sentence(const EventGraph& graph, Index status) {
  const auto& crash = std::get<StatusChanged>(graph.record(status).what);
  if (!crash.lost.empty()) return actor_of(graph, status) + "'s disk " + unsynced_records_text(crash, "`");
  const CrashReason reason = crash_reason(crash);
  if (reason.disk.empty()) return {};
  return fmt::format("{}'s disk {}{}", actor_of(graph, status), reason.disk,
                     reason.keeps_some ? ", chosen at random" : "");
}

std::string cited_operation_sentence(const EventGraph& graph, Index invoke) {
  const Operation& operation = graph.operation(invoke);
  if (operation.outcome == OperationPhase::ok) return invocation_sentence(graph, invoke);
  return invocation_sentence(graph, invoke) +
         text_of(graph, graph.events[invoke].result).substr(operation.label.size());
}

std::string vacancy_sentence(const std::string& role, TraceTime since) {
  return fmt::format("there has been no {} since {}", with_spaces(role), report_time(since));
}

std::string still_down_sentence(const EventGraph& graph, Index status) {
  const bool is_paused = std::get<StatusChanged>(graph.record(status).what).status == NodeStatus::paused;
  return fmt::format("{} is still {}", actor_of(graph, status), is_paused ? "paused" : "down");
}

std::string still_contending_sentence(const EventGraph& graph, Index role) {
  return fmt::format("{} is still {}", actor_of(graph, role), role_phrase(graph, role));
}

std::string still_waiting_sentence(const EventGraph& graph, Index invoke) {
  return fmt::format("{}'s `{}` has not returned", actor_of(graph, invoke), graph.operation(invoke).label);
}

void say_until(KeyEvent& key, TraceTime end) { key.sentence += ", until " + report_time(end); }

void say_already(KeyEvent& key, std::string_view state) { key.sentence += fmt::format(" (already {})", state); }

void say_interval(const EventGraph& graph, KeyEvent& key) {
  key.end = key.occurrences.back();
  key.label = time_text(graph.time(key.end) - key.at.time);
  key.sentence = fmt::format("{} from `{}` to `{}`", key.label, text_of(graph, key.event), text_of(graph, key.end));
}

void say_repeated(KeyEvent& key, std::size_t times, TraceTime last) {
  key.label += fmt::format(" ×{}", times);
  key.sentence += fmt::format(" ({} times, the last at {})", times, report_time(last));
}

void say_more_like_it(KeyEvent& key, std::size_t more, TraceTime last) {
  key.label += fmt::format(", and {} more", more);
  key.sentence += fmt::format(" (and {} more like it, the last at {})", more, report_time(last));
}

void say_after_vacancy(KeyEvent& key, TraceTime since) {
  if (since < key.at.time) key.sentence += fmt::format(", after {} without one", report_time(key.at.time - since));
}

void say_candidacy(const EventGraph& graph, KeyEvent& key) {
  if (graph.role(key.event).style == RoleStyle::contending) return;
  key.label = "candidate " + graph.role(key.event).rank;
  key.sentence = fmt::format("{} is candidate in {} {}", actor_of(graph, key.event), term_word(graph),
                             term_number(graph, key.event));
}

void say_lost(const EventGraph& graph, KeyEvent& key) {
  const Flight& first = graph.flight(key.event);
  std::set<std::size_t> receivers{first.to};
  for (const Index each : key.repeats)
    if (graph.events[each].step == graph.events[key.event].step && graph.flight(each).label == first.label)
      receivers.insert(graph.flight(each).to);
  key.sentence = fmt::format("`{}` from {} to {} is {}", first.label, actor_of(graph, key.event),
                             node_list(graph, receivers), fate_text(first));
  if (const std::size_t more = key.repeats.size() + 1 - receivers.size(); more > 0)
    key.sentence += fmt::format(" (and {})", counted(more, "more message"));
}

void say_workload(const EventGraph& graph, KeyEvent& key) {
  std::size_t count = 0;
  std::size_t succeeded = 0;
  for (const Operation& operation : graph.model().operations) {
    count += operation.scripted ? 0U : 1U;
    succeeded += !operation.scripted && operation.outcome == OperationPhase::ok ? 1U : 0U;
  }
  key.label = fmt::format("{} of {} succeed", succeeded, counted(count, "operation"));
  key.sentence = "the workload starts: " + key.label;
  key.is_implied = true;
}

void say_initial_log(const EventGraph& graph, KeyEvent& key, const LogChanged& log) {
  key.label = fmt::format("starts with {} log entries, the last of {} {}", log.from + log.cells.size() - 1,
                          graph.recording->trace.header.log.value().rank, log.cells.back().rank);
  key.sentence = graph.model().nodes[key.node].name + " " + key.label;
  key.is_implied = true;
}

void say_catch_up(const EventGraph& graph, KeyEvent& key, std::uint64_t first, std::uint64_t last) {
  const std::string entries =
      first >= last ? fmt::format("entry {}", last) : fmt::format("entries {} to {}", first, last);
  key.label = "catches up: " + entries;
  key.sentence = fmt::format("{} catches up with {} from {}", graph.model().nodes[key.node].name, "log " + entries,
                             actor_of(graph, key.event));
}

void say_failed_elections(const EventGraph& graph, const std::vector<KeyEvent*>& keys) {
  const auto elections = [&](std::size_t count, Index first, Index last) {
    return fmt::format("{} elections, {}s {} to {}", count, term_word(graph), term_number(graph, first),
                       term_number(graph, last));
  };
  std::set<std::size_t> candidates;
  std::map<std::string, Index> terms;
  for (KeyEvent* const key : keys) {
    candidates.insert(key->node);
    terms.emplace(graph.role(key->event).rank, key->event);
    for (const Index each : key->repeats) terms.emplace(graph.role(each).rank, each);
    if (!key->repeats.empty()) key->label = elections(key->repeats.size() + 1, key->event, key->repeats.back());
    key->is_implied = key != keys.front();
  }
  KeyEvent& first = *keys.front();
  const std::string who = node_list(graph, candidates);
  const bool is_alone = candidates.size() == 1;
  if (terms.size() > 1) {
    Index last = first.event;
    for (const auto& [term, start] : terms) last = std::max(last, start);
    first.sentence =
        fmt::format("{} {} {}, and {}", who, is_alone ? "starts" : "start", elections(terms.size(), first.event, last),
                    is_alone ? "wins none" : "none is elected");
  } else {
    first.sentence = fmt::format("{} {} in {} {}, and {} elected", who, is_alone ? "is candidate" : "are candidates",
                                 term_word(graph), term_number(graph, first.event), is_alone ? "is not" : "none is");
  }
}

}  // namespace orrery::diagrams
