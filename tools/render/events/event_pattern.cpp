// Patterns are matched against the trace and not in the simulator, so they also work on a saved run.
#include "tools/render/events/event_pattern.hpp"

#include <algorithm>
#include <array>
#include <compare>
#include <map>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/sorting.hpp"
#include "sim/language/text_values.hpp"
#include "sim/language/value_error.hpp"
#include "sim/language/words.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {
namespace {

using PatternTerm = EventPattern::Term;
using FieldValue = nlohmann::ordered_json;

PatternTerm condition_term(std::string_view text) {
  const sim::Conjunction literals = sim::parse_condition(text).any_of.front();
  PatternTerm term{.atom = literals.front().atom};
  if (literals.size() > 1 || literals.front().negated || std::holds_alternative<sim::ComparisonAtom>(*term.atom))
    throw sim::ValueError("expected an event, found a condition on the state", text, 0);
  if (const auto* const message = std::get_if<sim::MessageAtom>(&*term.atom)) {
    term.name = message->messages.pattern.value_or(sim::MessagePattern());
    term.link = message->messages.link;
  } else if (const auto* const fact = std::get_if<sim::FactAtom>(&*term.atom)) {
    term.name = {fact->type, false, fact->tests, {}};
    term.by = fact->by;
  }
  return term;
}

PatternTerm parse_pattern_term(std::string_view text) {
  const std::vector<std::string_view> words = sim::words_in(text);
  const bool has_keyword =
      words.size() > 1 && (words[1] == "is" || sim::has_word("sent delivered lost fact op fault", words[0]));
  if (has_keyword || text == "healed") return condition_term(text);
  PatternTerm term;
  if (const std::size_t by = find_unquoted(text, " by "); by != std::string_view::npos) {
    term.by = sim::parse_nodes(text.substr(by + 4));
    text = text.substr(0, by);
  }
  const std::size_t name_end = text.contains("->") ? text.size() : find_unquoted(text, " ");
  const sim::Messages messages = sim::parse_messages(text.substr(0, name_end));
  term.name = messages.pattern.value_or(sim::MessagePattern());
  term.link = messages.link;
  for (const std::string_view value : sim::words_in(text.substr(std::min(name_end, text.size()))))
    term.values.emplace_back(value);
  return term;
}

FieldValue body_of(const EventGraph& graph, Index event) {
  const auto& what = graph.recording->trace.records[graph.events[event].origin].what;
  if (const auto* const sent = std::get_if<Sent>(&what)) return sent->body.parse();
  const auto* const fact = std::get_if<FactObserved>(&what);
  return fact == nullptr ? FieldValue() : fact->body.parse();
}

std::string field_text(const FieldValue& value) {
  if (value.is_object()) return value.value("$type", "");
  if (value.is_array()) return std::to_string(value.size());
  if (value.is_null()) return "nobody";
  return value.is_string() ? value.get<std::string>() : value.dump();
}

std::partial_ordering compare_field(const std::string& text, const sim::Literal& literal) {
  if (const auto* const number = std::get_if<sim::Decimal>(&literal)) {
    const FieldValue value = FieldValue::parse(text, nullptr, false);
    return value.is_number() ? value.get<double>() <=> number->to_double() : std::partial_ordering::unordered;
  }
  if (const auto* const duration = std::get_if<Duration>(&literal)) {
    try {
      return sim::parse_duration(text) <=> *duration;
    } catch (const sim::ValueError&) {
      return std::partial_ordering::unordered;
    }
  }
  const auto* const quoted = std::get_if<sim::Quoted>(&literal);
  return text <=> (quoted != nullptr ? quoted->text : sim::text_of(literal));
}

bool passes_test(FieldValue value, const sim::FieldTest& test) {
  for (const sim::Name& field : test.field) {
    if (!value.contains(field.text)) return false;
    value = FieldValue(value[field.text]);
  }
  const std::partial_ordering order = compare_field(field_text(value), test.value);
  const std::string_view accepted = sim::text_of(test.comparison);
  if (accepted == "!=") return std::is_neq(order);
  return (std::is_eq(order) && accepted.ends_with('=')) || (std::is_lt(order) && accepted.starts_with('<')) ||
         (std::is_gt(order) && accepted.starts_with('>'));
}

/// Whether the node is among those that the selector names at this record.
bool is_selected_node(const RunModel& model, const sim::Nodes& selector, std::size_t node, Index record) {
  const auto has_role = [&](const std::string& role) {
    auto face = std::ranges::upper_bound(model.faces, record, {}, &FaceMark::record);
    while (face != model.faces.begin())
      if ((--face)->node == node) return face->role == role;
    return false;
  };
  const auto is_among = [&](const sim::Nodes& member) { return is_selected_node(model, member, node, record); };
  const auto has_node = [&](const sim::Term& term) {
    using enum sim::Term::Kind;
    const TraceNode& own = model.nodes[node];
    if (term.kind == any_of) return std::ranges::any_of(term.members, is_among);
    if (term.kind != name) return term.kind == all || own.kind == (term.kind == servers ? "server" : "client");
    return sim::contains(std::array{own.name, own.kind, own.zone}, term.name.text) || has_role(term.name.text);
  };
  return node != none && selector.quantity == sim::Quantity() &&
         std::ranges::all_of(selector.terms, [&](const sim::Term& term) {
           return term.tests.empty() && !term.argument && has_node(term) != term.negated;
         });
}

/// The one who acts, or those whom a fault hits.
std::vector<std::size_t> actors_of(const EventGraph& graph, Index event) {
  const auto* const fault = std::get_if<FaultPhase>(&graph.record(event).what);
  return fault != nullptr ? fault->nodes : std::vector<std::size_t>{graph.events[event].node};
}

bool has_value(const EventGraph& graph, Index event, const std::string& value) {
  const auto is_node = [&](std::size_t node) { return graph.model().nodes[node].name == value; };
  if (std::ranges::any_of(actors_of(graph, event), is_node)) return true;
  if (graph.is(event, Event::Kind::invoke)) return sim::has_word(graph.operation(event).label, value);
  const FieldValue body = body_of(graph, event);
  if (graph.is(event, Event::Kind::message) &&
      (is_node(graph.flight(event).to) || (body.contains("bytes") && has_word(graph.flight(event).label, value))))
    return true;
  return std::ranges::any_of(body.flatten(), [&](const FieldValue& each) { return has_word(field_text(each), value); });
}

bool is_in_state(const EventGraph& graph, Index event, const sim::OperationAtom& atom) {
  using enum sim::OperationAtom::State;
  if (!graph.is(event, atom.state == invoked ? Event::Kind::invoke : Event::Kind::result)) return false;
  const Operation& operation = graph.operation(event);
  if (std::get<OperationStep>(graph.recording->trace.records[operation.record].what).name != atom.id.text) return false;
  if (atom.state == invoked || atom.state == done) return true;
  if (atom.state == unknown) return operation.outcome == OperationPhase::unknown;
  return operation.outcome == (atom.state == ok ? OperationPhase::ok : OperationPhase::fail);
}

bool is_atom(const EventGraph& graph, Index event, const sim::Atom& atom) {
  const Event& own = graph.events[event];
  const auto* const fault = std::get_if<FaultPhase>(&graph.record(event).what);
  if (const auto* const message = std::get_if<sim::MessageAtom>(&atom)) {
    using enum sim::MessageAtom::Moment;
    const Fate fate = message->moment == lost ? Fate::lost : Fate::delivered;
    return own.kind == Event::Kind::message && (message->moment == sent || graph.flight(event).fate == fate);
  }
  if (const auto* const operation = std::get_if<sim::OperationAtom>(&atom))
    return is_in_state(graph, event, *operation);
  if (const auto* const named = std::get_if<sim::FaultAtom>(&atom))
    return fault != nullptr && fault->id == named->id.text &&
           fault->start == (named->state == sim::FaultAtom::State::started);
  if (const auto* const is = std::get_if<sim::IsAtom>(&atom))
    return own.kind == Event::Kind::role && graph.role(event).role_changed &&
           is_selected_node(graph.model(), is->left, own.node, own.record) &&
           is_selected_node(graph.model(), is->right, own.node, own.record);
  if (std::holds_alternative<sim::FactAtom>(atom))
    return std::holds_alternative<FactObserved>(graph.record(event).what);
  const auto ends_later = [&](const FaultSpan& span) {
    return span.end_record != none && span.end_record > own.record;
  };
  return fault != nullptr && !fault->start && std::ranges::none_of(graph.model().fault_spans, ends_later);
}

/// Whether the event meets all of the term but its name and its ordinals.
bool meets_conditions(const EventGraph& graph, Index event, const PatternTerm& term) {
  const auto is_among = [&](const sim::Nodes& nodes, std::size_t node) {
    return is_selected_node(graph.model(), nodes, node, graph.events[event].origin);
  };
  if (term.link) {
    if (!graph.is(event, Event::Kind::message)) return false;
    const auto links = [&](std::size_t from, std::size_t to) {
      return is_among(term.link->from, from) && is_among(term.link->to, to);
    };
    const Flight& flight = graph.flight(event);
    if (!links(flight.from, flight.to) && !(term.link->both_ways && links(flight.to, flight.from))) return false;
  }
  return (!term.by ||
          std::ranges::any_of(actors_of(graph, event), [&](std::size_t node) { return is_among(*term.by, node); })) &&
         std::ranges::all_of(term.name.tests,
                             [&](const sim::FieldTest& test) { return passes_test(body_of(graph, event), test); }) &&
         std::ranges::all_of(term.values, [&](const std::string& value) { return has_value(graph, event, value); });
}

/// How a name may differ: not at all, in case and underscores, or as "granted" does from `LockGranted`.
enum class Spelling : std::uint8_t { exact, any_case, one_word };

class NameMatcher {
 public:
  NameMatcher(const sim::MessagePattern& pattern, Spelling spelling)
      : spelling_(spelling), wanted_(letters_of(pattern.type.text)), is_prefix_(pattern.prefix) {}

  [[nodiscard]] bool matches(const EventGraph& graph, Index event) {
    if (wanted_.empty()) return true;
    const bool has_type =
        graph.is(event, Event::Kind::message) || std::holds_alternative<FactObserved>(graph.record(event).what);
    return (spelling_ != Spelling::one_word || has_type) &&
           std::ranges::any_of(names_of(graph, event), [&](const std::string& name) { return matches(name); });
  }

 private:
  [[nodiscard]] std::string letters_of(const std::string& name) const {
    return spelling_ == Spelling::exact ? name : sim::replaced(name_in_words(name), " ", "");
  }

  [[nodiscard]] bool matches(const std::string& name) {
    const auto [known, is_new] = results_.try_emplace(name);
    if (is_new && spelling_ != Spelling::one_word)
      known->second = is_prefix_ ? letters_of(name).starts_with(wanted_) : letters_of(name) == wanted_;
    else if (is_new)
      known->second = sim::has_word(name_in_words(name), wanted_);
    return known->second;
  }

  Spelling spelling_;
  std::string wanted_;
  bool is_prefix_;
  std::map<std::string, bool> results_;  // a run has millions of events, but few names
};

std::vector<Index> events_of_term(const EventGraph& graph, const PatternTerm& term) {
  std::vector<Index> found;
  const auto collect = [&](Spelling spelling, const auto& is_candidate) {
    NameMatcher name(term.name, spelling);
    for (Index event = 0; event < graph.events.size(); ++event)
      if (is_candidate(event) && name.matches(graph, event) && meets_conditions(graph, event, term))
        found.push_back(event);
    return !found.empty();
  };
  if (term.atom) {
    collect(Spelling::any_case, [&](Index event) { return is_atom(graph, event, *term.atom); });
    const auto* const message = std::get_if<sim::MessageAtom>(&*term.atom);
    if (message != nullptr && message->moment != sim::MessageAtom::Moment::sent)
      sort_stably(found, {}, [&](Index event) { return graph.events[event].record; });
    return found;
  }
  for (const Spelling spelling : {Spelling::exact, Spelling::any_case, Spelling::one_word})
    for (const NamedKind& kind : named_kinds)
      if (collect(spelling, [&](Index event) { return is_of_kind(graph, event, kind); })) return found;
  // The name of a key means the last ring that has it.
  const std::optional<TraceRing>& ring = graph.recording->trace.header.ring;
  const auto is_key = [&](const FieldValue& key) { return key.contains("name") && key["name"] == term.name.type.text; };
  for (auto event = static_cast<Index>(graph.events.size()); ring && event-- > 0;) {
    const auto* const fact = std::get_if<FactObserved>(&graph.record(event).what);
    if (fact != nullptr && fact->type == ring->shown &&
        std::ranges::any_of(FieldValue(fact->body.parse()["keys"]), is_key))
      return {event};
  }
  return found;
}

}  // namespace

EventPattern::EventPattern(std::string_view text) {
  for (std::size_t end = 0; (end = find_unquoted(text, " or ")) != std::string_view::npos; text.remove_prefix(end + 4))
    terms_.push_back(parse_pattern_term(sim::trimmed(text.substr(0, end))));
  terms_.push_back(parse_pattern_term(sim::trimmed(text)));
}

EventSet EventPattern::matches(const EventGraph& graph) const {
  EventSet all;
  for (const Term& term : terms_) {
    const std::vector<Index> found = events_of_term(graph, term);
    const sim::Ordinals ordinals = term.name.ordinals.value_or(sim::Ordinals());
    for (std::size_t i = ordinals.first - 1; i < std::min<std::size_t>(found.size(), ordinals.last.value_or(none)); ++i)
      all.insert(found[i]);
  }
  return all;
}

std::set<std::string> EventPattern::tested_fields() const {
  std::set<std::string> pointers;
  for (const Term& term : terms_)
    for (const sim::FieldTest& test : term.name.tests) {
      std::string pointer;
      for (const sim::Name& field : test.field) pointer += "/" + field.text;
      pointers.insert(std::move(pointer));
    }
  return pointers;
}

std::string EventPattern::mismatch(const EventGraph& graph) const {
  for (const Term& term : terms_) {
    if (events_of_term(graph, term).size() >= term.name.ordinals.value_or(sim::Ordinals()).first) continue;
    const std::string& name = term.name.type.text;
    if (name.empty()) return "it does not happen in this run";
    const std::vector<Index> named = events_of_term(graph, {.name = {term.name.type, term.name.prefix, {}, {}}});
    if (named.empty()) return fmt::format("nothing in this run is called \"{}\"", name);
    const FieldValue body = body_of(graph, named.front());
    return fmt::format(
        "{} occurs {}, but never in this way, or with these nodes, values, fields or ordinals (a caption needs a colon "
        "before it). The first: {}{}",
        name, counted(named.size(), "time"), sentence_of(graph, named.front()),
        body.is_null() ? "" : ", with " + sim::cut_to(body.dump(), 300));
  }
  return {};
}

bool is_of_kind(const EventGraph& graph, Index event, const NamedKind& kind) {
  const Event& own = graph.events[event];
  if (own.kind == Event::Kind::role && (own.is_repeat || !graph.role(event).role_changed)) return false;
  if (own.kind == Event::Kind::fault && !std::get<FaultPhase>(graph.record(event).what).start) return false;
  return (own.kind == Event::Kind::unlabeled_fact ? Event::Kind::fact : own.kind) == kind.kind;
}

std::vector<std::string> names_of(const EventGraph& graph, Index event) {
  const auto& what = graph.recording->trace.records[graph.events[event].origin].what;
  if (const auto* const fact = std::get_if<FactObserved>(&what)) return {fact->type};
  if (const auto* const fault = std::get_if<FaultPhase>(&what)) return {fault->verb, fault->id};
  if (const auto* const face = std::get_if<FaceChanged>(&what)) return {face->role};
  if (graph.is(event, Event::Kind::timer)) return {sim::replaced(text_of(graph, event), " ", "_")};
  if (const auto* const step = std::get_if<OperationStep>(&what))
    return {step->label.substr(0, step->label.find(' ')), step->name};
  if (const auto* const changed = std::get_if<StatusChanged>(&what)) {
    if (changed->status == NodeStatus::up) return {changed->why == "resume" ? "resume" : "restart"};
    if (changed->status == NodeStatus::paused) return {"pause"};
    return {changed->status == NodeStatus::halted ? "halt" : "crash"};
  }
  const auto* const sent = std::get_if<Sent>(&what);
  if (sent == nullptr) return {};
  std::vector<std::string> names{sent->type};
  constexpr std::string_view type_key = R"("$type":")";  // parsing every body would take much longer
  const std::string& body = sent->body.text();
  for (std::size_t at = body.find(type_key); at != std::string::npos; at = body.find(type_key, at)) {
    at += type_key.size();
    names.push_back(body.substr(at, body.find('"', at) - at));
  }
  return names;
}

}  // namespace orrery::diagrams
