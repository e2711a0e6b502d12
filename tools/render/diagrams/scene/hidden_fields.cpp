// A field matters if it is a time limit, or if it varies among events of a type that is close to the violation.
#include "tools/render/diagrams/scene/hidden_fields.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/sorting.hpp"
#include "tools/render/events/causes.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {

namespace {

constexpr std::size_t hidden_fields_max = 2;

struct BodyField {
  std::string name;  ///< in words
  std::string value;

  [[nodiscard]] bool is_duration() const { return value.front() >= '1' && value.front() <= '9' && value.back() == 's'; }
};

/// "[n1 2 alive, n3 1 dead]" for a list of objects, each by its first fields.
std::string compact_json(const nlohmann::ordered_json& value) {
  constexpr std::size_t members_max = 3;
  if (value.is_primitive()) return value.is_string() ? value.get<std::string>() : value.dump();
  std::vector<std::string> parts;
  for (const auto& [name, part] : value.items())
    if (name != "$type" && !part.is_null() && (value.is_array() || parts.size() < members_max))
      parts.push_back(compact_json(part));
  return value.is_array() ? "[" + joined(parts) + "]" : joined(parts, " ");
}

/// Adds the fields that are short enough to read, including nested ones. The first of a name wins.
void collect_body_fields(const nlohmann::ordered_json& object, std::vector<BodyField>& fields) {
  constexpr std::size_t value_size_max = 9;  // longer numbers are hashes and identifiers
  constexpr std::size_t list_size_max = 44;
  for (const auto& [key, value] : object.items()) {
    if (key == "$type" || value.empty()) continue;
    if (value.is_object()) {
      collect_body_fields(value, fields);
      continue;
    }
    const BodyField field{name_in_words(key), compact_json(value)};
    // Without their names, the fields of a list's elements only make sense if each element starts with a name.
    const bool is_table = value.is_array() && !value.front().is_primitive();
    if (is_table && (field.value[1] < 'A' || field.value.rfind('[') != 0)) continue;
    if (!field.value.empty() && field.value.size() <= (value.is_array() ? list_size_max : value_size_max) &&
        std::ranges::count(fields, field.name, &BodyField::name) == 0)
      fields.push_back(field);
  }
}

/// The type and the body of a message or a fact; null for other events.
std::pair<std::string_view, const JsonText*> payload_of(const EventGraph& graph, Index event) {
  const auto& what = graph.recording->trace.records[graph.events[event].origin].what;
  if (const auto* const sent = std::get_if<Sent>(&what)) return {sent->type, &sent->body};
  if (const auto* const fact = std::get_if<FactObserved>(&what)) return {fact->type, &fact->body};
  return {};
}

std::vector<BodyField> body_fields(const EventGraph& graph, Index event) {
  std::vector<BodyField> fields;
  if (const nlohmann::ordered_json body = payload_of(graph, event).second->parse(); body.is_object())
    collect_body_fields(body, fields);
  return fields;
}

/// Whether the label or the ends of the arrow already show the value. A term may be part of a word, as in "T2".
bool is_evident(const EventGraph& graph, Index event, const std::string& label, const BodyField& field) {
  if (const auto node = node_called(graph.model().nodes, field.value))
    if (*node == graph.events[event].node || (graph.is(event, Event::Kind::message) && *node == graph.flight(event).to))
      return true;
  const std::optional<TraceRank>& rank = graph.recording->trace.header.rank;
  if (rank && field.name == rank->field && has_word(label, rank->letter + field.value)) return true;
  return has_word(label, name_in_words(field.value)) || has_word(label, field.value) ||
         (field.value.front() == '[' && (label.contains('[') || !graph.is(event, Event::Kind::message)));
}

/// The values that one field has in the events of one type.
struct FieldValues {
  BodyField first;
  std::map<std::string, std::string> by_label{};
  bool varies = false;
  bool distinguishes = false;  ///< events with the same label
  bool is_hidden = false;      ///< by some label

  /// 0: not worth showing. A constant duration was set, such as a lease, while a varying one was measured. A request
  /// carries what its receiver decides on, so there it is enough that a number varies.
  [[nodiscard]] int weight(bool is_close, bool is_request) const {
    if (!is_hidden) return 0;
    if (first.is_duration()) return is_request && !varies ? 3 : 0;
    if (!is_close) return 0;
    if (first.value.front() == '[') return 3;
    const bool is_number = first.value.find_first_of("0123456789") != std::string::npos;
    return static_cast<int>(distinguishes) + static_cast<int>(is_request && varies && is_number);
  }
};

/// The names of the fields to show for these events of one type.
std::set<std::string> fields_to_show(const EventGraph& graph, const std::vector<Index>& events, bool is_close) {
  std::vector<FieldValues> all;
  for (const Index event : events) {
    const std::string label = text_of(graph, event);
    for (const BodyField& field : body_fields(graph, event)) {
      auto known = std::ranges::find(all, field.name, [](const FieldValues& each) { return each.first.name; });
      if (known == all.end()) known = all.insert(known, {field});
      known->varies |= field.value != known->first.value;
      known->distinguishes |= known->by_label.emplace(label, field.value).first->second != field.value;
      known->is_hidden |= !is_evident(graph, event, label, field);
    }
  }
  const bool is_request =
      graph.is(events.front(), Event::Kind::message) && graph.events[events.front()].request == none;
  sort_stably(all, std::greater{}, [&](const FieldValues& field) { return field.weight(is_close, is_request); });
  std::set<std::string> names;
  for (const FieldValues& field : all)
    if (field.weight(is_close, is_request) > 0 && names.size() < hidden_fields_max) names.insert(field.first.name);
  return names;
}

/// Whether a reply waited for the disk matters if its sender crashed later, or if it is evidence about stored data. A
/// trace records syncs but not writes, so a change of state stands for a write.
std::string sync_text(const EventGraph& graph, Index message, const EventSet& cited) {
  const Event& own = graph.events[message];
  const auto is_later_crash = [&](const StatusSpan& status) {
    return status.node == own.node && status.status == NodeStatus::crashed && status.record > own.origin;
  };
  const auto is_alike = [&](Index event) {
    const Index own_message = graph.is(event, Event::Kind::message) ? event : graph.cause(event);
    return graph.is(own_message, Event::Kind::message) &&
           graph.flight(own_message).label == graph.flight(message).label;
  };
  const auto cites_keys = [&](Index event) {
    const auto* const violation = std::get_if<ClaimViolated>(&graph.record(event).what);
    return violation != nullptr && !violation->keys.empty();
  };
  const auto is_of_this_handler = [&](Index event) {
    return graph.is(event, Event::Kind::violation) && graph.events[event].step == own.step;
  };
  const bool is_evidence = (std::ranges::any_of(cited, is_alike) && std::ranges::any_of(cited, cites_keys)) ||
                           (graph.steps[own.step].appends && std::ranges::any_of(cited, is_of_this_handler));
  if (own.request == none || (!is_evidence && std::ranges::none_of(graph.model().statuses, is_later_crash))) return {};
  if (own.follows_sync) return "after fsync";
  const auto is_sync = [](const TraceRecord& record) { return std::holds_alternative<Durable>(record.what); };
  const auto is_write = [&](Index effect) { return graph.is(effect, Event::Kind::state); };
  const bool is_early = graph.cause(message) == own.request && !graph.flight(message).refusal &&
                        std::ranges::any_of(graph.steps[own.step].effects, is_write) &&
                        std::ranges::any_of(graph.recording->trace.records, is_sync);
  return is_early ? "without fsync" : "";
}

/// "attempt 3" for a request that its client keeps sending. A second one mostly follows a redirection.
std::string attempt_text(const EventGraph& graph, Index message) {
  const Event& own = graph.events[message];
  if (own.invoke == none || own.request != none || graph.events[own.invoke].node != own.node) return {};
  std::set<Index> steps;
  for (Index event = own.invoke; event <= message; ++event)
    if (graph.is(event, Event::Kind::message) && graph.events[event].node == own.node &&
        graph.flight(event).label == graph.flight(message).label)
      steps.insert(graph.events[event].step);
  return steps.size() > 2 ? fmt::format("attempt {}", steps.size()) : "";
}

/// Whether the event is a request that is labeled as its operation, or the reply to one. Its other fields are the
/// client's bookkeeping.
bool restates_operation(const EventGraph& graph, Index event) {
  const Event& own = graph.events[event];
  return own.kind == Event::Kind::message && own.invoke != none &&
         graph.flight(own.request == none ? event : own.request).label == graph.operation(own.invoke).label;
}

/// The types of the cited events, of what the violation's handler sent, and of the round that led to it. If a client
/// noticed the violation, what servers send each other belongs to a lower layer.
std::set<std::string_view> types_close_to(const EventGraph& graph, const EventSet& cited) {
  EventSet close = cited;
  if (!cited.empty()) close.merge(causes_of(graph, *cited.rbegin(), round_hops));
  for (const Index event : cited) {
    close.merge(causes_of(graph, event, 1));
    if (graph.is(event, Event::Kind::violation)) close.merge(effects_of(graph, graph.events[event].step, 1));
  }
  std::set<std::string_view> types;
  const RunModel& model = graph.model();
  const Index last_node = cited.empty() ? none : graph.events[*cited.rbegin()].node;
  for (const Index event : close) {
    const bool is_among_servers = graph.is(event, Event::Kind::message) && model.nodes[graph.flight(event).from].kind ==
                                                                               model.nodes[graph.flight(event).to].kind;
    if (is_among_servers && last_node != none && model.is_client(last_node)) continue;
    types.insert(payload_of(graph, event).first);
    if (const Index request = graph.events[event].request; request != none)
      types.insert(payload_of(graph, request).first);
  }
  return types;
}

}  // namespace

EventSet time_limits_of(const EventGraph& graph, Index node) {
  std::set<std::size_t> types;
  EventSet requests;
  for (Index event = 0; event < graph.events.size(); ++event) {
    const Event& own = graph.events[event];
    if (own.kind != Event::Kind::message || own.node != node || own.request != none) continue;
    if (types.insert(graph.flight(event).type).second &&
        std::ranges::any_of(body_fields(graph, event), &BodyField::is_duration))
      requests.insert(event);
  }
  return requests;
}

std::string tested_fields(const EventGraph& graph, Index event, const std::set<std::string>& fields) {
  const JsonText* const text = payload_of(graph, event).second;
  if (text == nullptr || fields.empty()) return {};
  const nlohmann::ordered_json body = text->parse();
  const std::string label = text_of(graph, event);
  std::vector<std::string> parts;
  for (const std::string& pointer : fields) {
    const nlohmann::ordered_json::json_pointer path(pointer);
    if (!body.contains(path)) continue;
    const nlohmann::ordered_json& value = body.at(path);
    const BodyField field{name_in_words(path.back()),
                          value.is_array() ? std::to_string(value.size()) : compact_json(value)};
    // A number within a list of entries is the same only by chance.
    const bool is_shown =
        value.is_array() ? label.contains('[')
                         : field.value.empty() || is_evident(graph, event, label.substr(0, label.find('[')), field);
    if (!is_shown) parts.push_back(field.name + " " + field.value);
  }
  return joined(parts);
}

std::map<Index, std::string> hidden_fields(const EventGraph& graph, const EventSet& shown, const EventSet& cited) {
  std::map<std::string_view, std::vector<Index>> by_type;
  for (const Index event : shown)
    if (const auto [type, body] = payload_of(graph, event); body != nullptr) by_type[type].push_back(event);
  const std::set<std::string_view> close = types_close_to(graph, cited);
  std::map<std::string_view, std::set<std::string>> names_by_type;
  for (const auto& [type, events] : by_type) {
    const auto is_operation = [&](Index event) { return restates_operation(graph, event); };
    names_by_type[type] =
        fields_to_show(graph, events, close.contains(type) && std::ranges::none_of(events, is_operation));
  }
  // A reply that makes a client violate a property may not fit its latest request.
  for (const Index event : cited) {
    const Index reply = graph.is(event, Event::Kind::violation) ? graph.cause(event) : none;
    if (reply == none || graph.events[reply].request == none) continue;
    if (!graph.model().is_client(graph.events[event].node)) continue;
    Index request = event;
    while (!graph.is(request, Event::Kind::message) || graph.events[request].node != graph.events[event].node)
      --request;
    for (const BodyField& asked : body_fields(graph, request))
      for (const BodyField& answered : body_fields(graph, reply))
        if (asked.name == answered.name && asked.value != answered.value)
          for (const Index message : {request, reply})
            names_by_type[payload_of(graph, message).first].insert(asked.name);
  }
  std::map<Index, std::string> texts;
  for (const auto& [type, events] : by_type) {
    const std::set<std::string>& names = names_by_type[type];
    for (const Index event : events) {
      const std::string label = text_of(graph, event);
      std::vector<std::string> parts;
      for (const auto& [name, value] : body_fields(graph, event)) {
        const std::string part = joined({name, value}, " ");
        if (names.contains(name) && !has_word(label, part) && !has_word(label, fmt::format("({})", value)))
          parts.push_back(part);
      }
      if (graph.is(event, Event::Kind::message))
        parts.insert(parts.end(), {attempt_text(graph, event), sync_text(graph, event, cited)});
      std::erase(parts, "");
      if (!parts.empty()) texts[event] = joined(parts);
    }
  }
  return texts;
}

}  // namespace orrery::diagrams
