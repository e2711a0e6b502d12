// A field matters if the violation names it, if it distinguishes events with equal labels, or if it is a time limit.
#include "tools/render/diagrams/sequence/details.hpp"

#include <algorithm>
#include <functional>
#include <variant>

#include <nlohmann/json.hpp>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/sequence/causes.hpp"
#include "tools/render/diagrams/sequence/event_text.hpp"

namespace orrery::diagrams::sequence {
namespace {

constexpr std::size_t field_value_max = 9;  // longer numbers are hashes and identifiers
constexpr std::size_t field_list_max = 44;
constexpr std::size_t shown_fields_max = 3;
constexpr std::size_t field_samples_max = 40;

/// "[n1 2 alive, n3 1 dead]" for a list of objects, each by its first fields.
std::string compact_text(const nlohmann::ordered_json& value) {
  if (value.is_primitive()) return value.is_string() ? value.get<std::string>() : value.dump();
  std::vector<std::string> parts;
  for (const auto& [name, part] : value.items())
    if (name != "$type" && !part.is_null() && (value.is_array() || parts.size() < shown_fields_max))
      parts.push_back(compact_text(part));
  return value.is_array() ? "[" + joined(parts) + "]" : joined(parts, " ");
}

/// Without their names, the fields of a list's elements only make sense if each element starts with a name.
bool is_readable_list(const nlohmann::ordered_json& list, const std::string& text) {
  return list.front().is_primitive() || (text[1] >= 'A' && text.rfind('[') == 0);
}

void collect_fields(const nlohmann::ordered_json& object, const std::string& prefix, std::vector<Field>& fields) {
  for (const auto& [name, value] : object.items()) {
    if (name == "$type" || value.empty()) continue;
    if (value.is_object()) {
      collect_fields(value, prefix + name + ".", fields);
      continue;
    }
    const std::string text = compact_text(value);
    if (value.is_array() && !is_readable_list(value, text)) continue;
    if (!text.empty() && text.size() <= (value.is_array() ? field_list_max : field_value_max))
      fields.push_back({prefix + name, name_in_words(name), text});
  }
}

/// Whether the label or the ends of the arrow show the value. A number may be part of a word, as in "T2".
bool is_evident(const EventGraph& graph, Index event, const std::string& label, const Field& field) {
  if (const auto node = node_called(graph.story().nodes, field.value))
    if (*node == graph.events[event].node || (graph.is(event, Event::Kind::message) && *node == graph.flight(event).to))
      return true;
  const std::optional<TraceRank>& rank = graph.recording->trace.header.rank;
  if (rank && field.name == rank->field && has_word(label, rank->letter + field.value)) return true;
  return has_word(label, name_in_words(field.value)) || has_word(label, field.value) ||
         (field.value.front() == '[' && label.find('[') != std::string::npos);
}

/// What the last events of one type have in a field.
struct FieldSamples {
  Field last;
  std::map<std::string, std::string> by_label{};
  bool is_unlabeled = false;
  bool varies = false;
  bool distinguishes = false;  // events with the same label
  bool is_hidden = false;      // by some label

  void add(const std::string& label, const std::string& value) {
    varies = varies || value != last.value;
    distinguishes = distinguishes || by_label.emplace(label, value).first->second != value;
  }

  [[nodiscard]] bool is_time_limit() const { return !varies && is_round_duration(last.value); }

  /// 0: not worth showing.
  [[nodiscard]] int weight(const Evidence& evidence) const {
    if (!is_hidden) return 0;
    const bool is_list = last.value.front() == '[';
    const bool is_word = !is_list && last.value.find_first_of("0123456789") == std::string::npos;
    if (is_word && varies && !distinguishes) return 0;  // the label says it in other words
    const bool is_unused = !varies && (last.value == "0" || last.value == "false");
    const int named = is_unused ? 0
                                : evidence.count_named(last.name) +
                                      static_cast<int>(is_unlabeled && has_word(evidence.prose, last.value));
    return 2 * (named + static_cast<int>(is_time_limit() || is_list)) + static_cast<int>(distinguishes) +
           static_cast<int>(varies && !is_word);
  }
};

std::vector<FieldSamples> sample_fields(const EventGraph& graph, const std::string& type, Index last) {
  std::vector<FieldSamples> all;
  std::size_t count = 0;
  for (Index event = last + 1; event-- > 0 && count < field_samples_max;) {
    if (type_name_of(graph, event) != type) continue;
    ++count;
    const std::string label = text_of(graph, event);
    for (const Field& field : fields_of(graph, event)) {
      auto known = std::ranges::find(all, field.path, [](const FieldSamples& each) { return each.last.path; });
      if (known == all.end()) known = all.insert(known, {field, {}, graph.is(event, Event::Kind::unlabeled_fact)});
      known->add(label, field.value);
      known->is_hidden = known->is_hidden || !is_evident(graph, event, label, field);
    }
  }
  return all;
}

}  // namespace

std::vector<Field> fields_of(const EventGraph& graph, Index event) {
  const auto& what = graph.recording->trace.records[graph.events[event].origin].what;
  nlohmann::ordered_json body;
  if (const auto* const sent = std::get_if<Sent>(&what)) body = sent->body.parse();
  if (const auto* const fact = std::get_if<FactObserved>(&what)) body = fact->body.parse();
  std::vector<Field> fields;
  if (body.is_object()) collect_fields(body, "", fields);
  return fields;
}

std::string type_name_of(const EventGraph& graph, Index event) {
  if (graph.is(event, Event::Kind::message)) return graph.story().types[graph.flight(event).type].type;
  const auto* const fact = std::get_if<FactObserved>(&graph.record(event).what);
  return fact == nullptr ? "" : fact->type;
}

bool is_round_duration(const std::string& value) {
  const std::size_t digits = std::min(value.find_first_not_of("0123456789"), value.size());
  return digits > 0 && value.front() != '0' &&
         (value.substr(digits) == "s" || value.substr(digits) == ".5s" || value.substr(digits) == "ms");
}

bool has_time_limit(const EventGraph& graph, Index event) {
  return std::ranges::any_of(fields_of(graph, event), is_round_duration, &Field::value);
}

Details::Details(const EventGraph& graph, const Evidence& evidence) : graph_(graph), evidence_(evidence) {
  const auto is_lower_layer = [&](Index message) {
    const std::vector<TraceNode>& nodes = graph.story().nodes;
    return evidence.is_about_clients && nodes[graph.flight(message).from].kind == nodes[graph.flight(message).to].kind;
  };
  for (const Index event : evidence.history)
    if (graph.is(event, Event::Kind::message)) key_types_.insert(type_name_of(graph, event));
  for (const Index event : evidence.events) {
    if (event == evidence.last)
      for (const Index cause : causes_of(graph, event, 2))
        if (graph.is(cause, Event::Kind::message) && !is_lower_layer(cause))
          last_types_.insert(type_name_of(graph, cause));
    key_types_.insert(type_name_of(graph, event));
    if (const Index request = graph.events[event].request; request != none)
      key_types_.insert(type_name_of(graph, request));
    for (const Index cause : causes_of(graph, event, 1)) key_types_.insert(type_name_of(graph, cause));
  }
}

const std::string& Details::of(Index event) {
  const auto [text, is_new] = texts_.try_emplace(event);
  const std::string type = type_name_of(graph_, event);
  if (!is_new || evidence_.events.empty() || type.empty()) return text->second;
  if (!paths_.contains(type)) paths_[type] = choose_paths(type);
  const std::string label = text_of(graph_, event);
  std::vector<std::string> parts;
  for (const Field& field : fields_of(graph_, event)) {
    const std::string part = field.name + " " + field.value;
    if (std::ranges::count(paths_[type], field.path) > 0 && !has_word(label, part))
      parts.push_back(field.value.front() == '[' && has_word(label, field.name) ? field.value : part);
  }
  if (graph_.is(event, Event::Kind::message) && key_types_.contains(type)) parts.push_back(sync_text(event));
  std::erase(parts, "");
  return text->second = joined(parts);
}

std::vector<std::string> Details::choose_paths(const std::string& type) const {
  std::vector<FieldSamples> fields = sample_fields(graph_, type, *evidence_.events.rbegin());
  const auto weight = [&](const FieldSamples& field) { return field.weight(evidence_); };
  std::ranges::stable_sort(fields, std::greater{}, weight);
  // A request carries what its receiver decides on, so there it is enough that a field varies.
  const auto declared = std::ranges::find(graph_.story().types, type, &TraceMessageType::type);
  const int weight_min = declared != graph_.story().types.end() && !declared->reply ? 1 : 2;
  std::vector<std::string> paths;
  std::set<std::string> names;
  for (const FieldSamples& field : fields) {
    const bool has_room = key_types_.contains(type) && paths.size() < shown_fields_max;
    const bool is_wanted = last_types_.contains(type) || field.is_unlabeled || field.is_time_limit() ||
                           field.last.value.front() == '[' || evidence_.count_named(field.last.name) > 0;
    if (is_wanted && weight(field) >= weight_min && (has_room || field.is_time_limit()) &&
        names.insert(field.last.name).second)
      paths.push_back(field.last.path);
  }
  return paths;
}

/// A trace records syncs but not writes, so the lack of a sync is only pointed out in messages like those of the
/// evidence.
std::string Details::sync_text(Index message) const {
  const bool is_about_disk = evidence_.count_named("disk durable persisted fsync") > 0;
  if (!is_about_disk && evidence_.count_named("lost") == 0) return {};
  const Event& own = graph_.events[message];
  if (own.follows_sync) return "after fsync";
  const auto is_alike = [&](Index event) {
    return graph_.is(event, Event::Kind::message) && graph_.flight(event).label == graph_.flight(message).label;
  };
  if (std::ranges::none_of(evidence_.events, is_alike)) return {};
  if (is_about_disk) return graph_.story().violations.front().node == own.node ? "without fsync" : "";
  const bool has_disk = std::ranges::any_of(
      graph_.events, [&](const Event& other) { return other.node == own.node && other.follows_sync; });
  const bool has_written = std::ranges::any_of(graph_.steps[own.step].effects,
                                               [&](Index effect) { return graph_.is(effect, Event::Kind::state); });
  return has_disk && has_written && own.request != none && graph_.cause(message) == own.request ? "without fsync" : "";
}

}  // namespace orrery::diagrams::sequence
