// Each rule searches backward from the violation and takes the last few matches.
#include "tools/render/diagrams/sequence/evidence.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <span>
#include <sstream>
#include <tuple>
#include <utility>
#include <variant>

#include "sim/language/text_values.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/sequence/details.hpp"
#include "tools/render/diagrams/sequence/event_text.hpp"

namespace orrery::diagrams::sequence {
namespace {

constexpr std::size_t named_nodes_max = 4;
constexpr std::size_t operations_on_key_max = 4;
constexpr std::size_t facts_per_node_max = 2;
constexpr std::size_t history_per_node_max = 6;
constexpr std::size_t unlabeled_facts_max = 2;
constexpr std::size_t unlabeled_facts_searched = 300;

/// The words of a label after its first, which is the verb.
std::vector<std::string> arguments_of(std::string label) {
  std::ranges::replace_if(
      label, [](char each) { return each == ',' || each == '"' || each == '(' || each == ')'; }, ' ');
  std::istringstream words(label);
  std::vector<std::string> arguments;
  std::string word;
  for (words >> word; words >> word;) arguments.push_back(word);
  return arguments;
}

bool is_number(const std::string& word) { return word.find_first_not_of("0123456789") == std::string::npos; }

/// A printed message has the names of all its fields, whether they matter or not.
std::string without_braces(const std::string& text) {
  std::string rest;
  int depth = 0;
  for (const char each : text) {
    if (each == '{') ++depth;
    if (depth == 0) rest += each;
    if (each == '}' && depth > 0) --depth;
  }
  return rest;
}

/// So that "13.9" does not name 13.
std::string without_decimals(std::string text) {
  for (std::size_t at = 1; at + 1 < text.size(); ++at)
    if (text[at] == '.' && is_number({text[at - 1], text[at + 1]})) text[at] = '_';
  return text;
}

/// The words that follow any of `markers`, without punctuation around them.
std::set<std::string> words_after(const std::set<std::string>& markers, const std::string& text) {
  std::istringstream words(text);
  std::set<std::string> found;
  for (std::string word, previous; words >> word; previous = word) {
    word.erase(word.find_last_not_of(".,:;)") + 1).erase(0, word.find_first_not_of("(#"));
    if (markers.contains(previous)) found.insert(word);
  }
  return found;
}

class EvidenceSearch {
 public:
  EvidenceSearch(const EventGraph& graph, Index violation)
      : graph_(graph),
        violation_(violation),
        said_(std::get<ClaimViolated>(graph.record(violation).what)),
        integers_(without_decimals(said_.evidence)) {}

  Evidence run() && {
    found_.events.insert(violation_);
    found_.prose = " " + name_in_words(graph_.story().violations.front().title + " " + without_braces(said_.evidence));
    const Index own = graph_.events[violation_].node;
    found_.last = violation_;
    if (said_.shown)
      for (const Index event : last(1, [&](Index each) {
             return graph_.events[each].node == own && graph_.events[each].step != none &&
                    origin(each).time <= said_.shown;
           }))
        found_.last = event;
    add_handler(last_step());
    for (Index node = 0; node < graph_.story().nodes.size(); ++node)
      if (node == own || (found_.nodes.size() < named_nodes_max && names(graph_.story().nodes[node].name)))
        add_node(node);
    add_named_events();
    add_operations();
    add_precedents();
    found_.events.merge(last(facts_per_node_max, [&](Index event) { return is_fact_with_named_number(event); }));
    add_unlabeled_facts();
    add_state_after_restart();
    found_.is_about_clients = !found_.keys.empty() || std::ranges::any_of(found_.nodes, [&](Index node) {
      return graph_.story().is_client(node);
    });
    return std::move(found_);
  }

 private:
  [[nodiscard]] bool names(const std::string& word) const {
    return has_word(is_number(word) ? integers_ : said_.evidence, word);
  }

  [[nodiscard]] Index last_step() const { return graph_.events[found_.last].step; }

  [[nodiscard]] const TraceRecord& origin(Index event) const {
    return graph_.recording->trace.records[graph_.events[event].origin];
  }

  [[nodiscard]] EventSet last(std::size_t count, const std::function<bool(Index)>& matches) const {
    EventSet found;
    for (Index event = found_.last + 1; event-- > 0 && found.size() < count;)
      if (event != violation_ && matches(event)) found.insert(event);
    return found;
  }

  void add_handler(Index step) {
    constexpr std::size_t effects_max = 12;
    if (step == none) return;
    const Step& handler = graph_.steps[step];
    if (handler.trigger != none) found_.events.insert(handler.trigger);
    std::size_t count = 0;
    Index state = none;
    for (const Index effect : handler.effects) {
      if (graph_.is(effect, Event::Kind::unlabeled_fact) || text_of(graph_, effect).empty()) continue;
      if (graph_.is(effect, Event::Kind::message) && graph_.flight(effect).to == graph_.flight(effect).from) continue;
      if (graph_.is(effect, Event::Kind::state))
        state = effect;
      else if (count++ < effects_max)
        found_.events.insert(effect);
    }
    const auto is_result = [&](Index effect) { return graph_.is(effect, Event::Kind::result); };
    const bool is_bookkeeping =
        graph_.is(handler.trigger, Event::Kind::invoke) || std::ranges::any_of(handler.effects, is_result);
    if (state != none && !is_bookkeeping) found_.events.insert(state);
  }

  /// The events that the sentence names or that begin with a note, each with its handler. Many nodes act at a round
  /// time, so a time selects only among the nodes that are named.
  void add_named_events() {
    const std::set<std::string> times = words_after({"at", "from", "since", "to"}, said_.evidence);
    std::set<std::string> numbers = words_after({"event"}, said_.evidence);
    for (Index event = 0; event < violation_; ++event)
      if (graph_.is(event, Event::Kind::note) && !graph_.is(event + 1, Event::Kind::note) && begins_event(event))
        numbers.insert(std::to_string(origin(event).event));
    for (Index event = 0; event < violation_; ++event) {
      const Event& own = graph_.events[event];
      const std::size_t node = own.kind == Event::Kind::message ? graph_.flight(event).to : own.node;
      const bool is_named = numbers.contains(std::to_string(graph_.record(event).event)) ||
                            (own.handler != none && std::ranges::count(found_.nodes, node) > 0 &&
                             graph_.time(event) > 0 && times.contains(sim::text_of(Duration(graph_.time(event)))));
      if (!is_named) continue;
      if (own.step == none || own.kind == Event::Kind::message) found_.events.insert(event);
      add_handler(own.step == none || own.kind == Event::Kind::message ? own.handler : own.step);
    }
  }

  [[nodiscard]] bool begins_event(Index event) const {
    const Index record = graph_.events[event].origin;
    return record > 0 && graph_.recording->trace.records[record - 1].event != origin(event).event;
  }

  /// Many invariants compare two facts of one type, such as two grants or two votes. The last handler has the second.
  void add_precedents() {
    if (last_step() == none) return;
    constexpr std::size_t effects_max = 24;
    const std::span<const Index> effects = graph_.steps[last_step()].effects;
    for (const Index second : effects.last(std::min(effects.size(), effects_max))) {
      const std::string type = type_name_of(graph_, second);
      if (type.empty() || graph_.is(second, Event::Kind::message) ||
          found_.count_named(name_in_words(type) + " " + text_of(graph_, second)) == 0)
        continue;
      EventSet first = last(1, [&](Index event) {
        const Event& own = graph_.events[event];
        return own.step != last_step() && std::ranges::count(found_.nodes, own.node) > 0 &&
               type_name_of(graph_, event) == type && count_named_fields(event) >= count_named_fields(second);
      });
      if (!first.empty() && count_named_fields(second) > 0) found_.events.insert({*first.begin(), second});
    }
  }

  [[nodiscard]] std::ptrdiff_t count_named_fields(Index fact) const {
    return std::ranges::count_if(fields_of(graph_, fact), [&](const Field& field) { return names(field.value); });
  }

  [[nodiscard]] bool follows_retry(Index event) const {
    const Index cause = graph_.cause(event);
    return cause != none && graph_.events[cause].is_repeat;
  }

  void add_node(Index node) {
    found_.nodes.push_back(node);
    const auto is_own = [&](Index event, Event::Kind kind) {
      return graph_.is(event, kind) && graph_.events[event].node == node;
    };
    const auto is_role_change = [&](Index event) {
      return is_own(event, Event::Kind::role) && !graph_.events[event].is_repeat && graph_.role(event).role_changed;
    };
    const auto is_fact_about = [&](Index event) {
      return !follows_retry(event) && graph_.is(event, Event::Kind::fact) &&
             has_word(text_of(graph_, event), graph_.story().nodes[node].name);
    };
    found_.events.merge(last(1, is_role_change));
    found_.events.merge(last(1, [&](Index event) { return is_own(event, Event::Kind::fact); }));
    found_.events.merge(last(facts_per_node_max, is_fact_about));
    for (const Index term : last(1, [&](Index event) { return is_own(event, Event::Kind::role); }))
      if (!graph_.events[term].is_repeat) found_.history.push_back(term);
    add_history(history_per_node_max, is_fact_about);
    std::set<std::string> types;  // a routine fact must not crowd out the others
    add_history(history_per_node_max / 2, [&](Index event) {
      return !follows_retry(event) && is_own(event, Event::Kind::fact) &&
             types.insert(type_name_of(graph_, event)).second;
    });
    const auto is_news = [&](Index event) {
      return graph_.is(event, Event::Kind::message) && !graph_.events[event].is_repeat &&
             graph_.flight(event).fate == Fate::delivered;
    };
    if (graph_.story().is_client(node))
      return add_history(1, [&](Index event) {
        return is_news(event) && graph_.events[event].node == node && has_time_limit(graph_, event);
      });
    // A violation without a handler is about something that did not happen, so what the node was last told matters.
    if (last_step() == none)
      add_history(history_per_node_max / 2,
                  [&](Index event) { return is_news(event) && graph_.flight(event).to == node; });
    if (found_.count_named("timer") > 0)
      add_history(history_per_node_max / 2, [&](Index event) {
        return is_own(event, Event::Kind::timer) && types.insert(text_of(graph_, event)).second;
      });
    add_history(1, [&](Index event) { return is_own(event, Event::Kind::state) && !text_of(graph_, event).empty(); });
  }

  void add_history(std::size_t count, const std::function<bool(Index)>& matches) {
    const EventSet earlier = last(count, [&](Index event) { return !found_.events.contains(event) && matches(event); });
    found_.history.insert(found_.history.end(), earlier.rbegin(), earlier.rend());
  }

  /// The difference to the state before the crash is what the node has forgotten.
  void add_state_after_restart() {
    found_.events.merge(last(facts_per_node_max, [&](Index event) {
      return graph_.is(event, Event::Kind::state) && graph_.is(graph_.cause(event), Event::Kind::status) &&
             !text_of(graph_, event).empty();
    }));
  }

  /// How much a fact has in common with the violation. A number counts less than a name, since it may match by chance.
  /// Negative if another label says the same.
  [[nodiscard]] int relevance(Index fact) const {
    const Event& own = graph_.events[fact];
    const auto says_the_same = [&](Index other) {
      return (graph_.is(other, Event::Kind::role) && graph_.role(other).role_changed) ||
             graph_.is(other, Event::Kind::invoke);
    };
    if (says_the_same(graph_.cause(fact)) || std::ranges::any_of(graph_.steps[own.step].effects, says_the_same))
      return -1;
    std::set<std::string> values;
    for (const Field& field : fields_of(graph_, fact))
      if (names(field.value) && field.value != graph_.story().nodes[own.node].name) values.insert(field.value);
    int sum = 3 * found_.count_named(name_in_words(type_name_of(graph_, fact)));
    for (const std::string& value : values) sum += is_number(value) ? 1 : 2;
    return own.step == last_step() ? sum + 4 : sum;
  }

  /// Systems report facts for their checkers too. Those have no label, but they are what a violation refers to.
  void add_unlabeled_facts() {
    constexpr int relevance_min = 4;
    std::set<std::tuple<int, bool, Index>, std::greater<>> ranked;
    std::map<std::string, std::vector<Index>> by_type;
    const auto is_unlabeled = [&](Index event) { return graph_.is(event, Event::Kind::unlabeled_fact); };
    for (const Index fact : last(unlabeled_facts_searched, is_unlabeled)) {
      ranked.emplace(relevance(fact), graph_.events[fact].node == graph_.events[violation_].node, fact);
      by_type[type_name_of(graph_, fact)].push_back(fact);
    }
    for (const auto& [type, facts] : by_type)  // in a minimized run, what happens once is seldom a coincidence
      if (facts.size() == 1 && relevance(facts.front()) >= 0) found_.history.push_back(facts.front());
    std::set<std::string> texts;
    for (const auto& [rank, is_own, fact] : ranked)
      if (rank >= relevance_min && texts.size() < unlabeled_facts_max && texts.insert(text_of(graph_, fact)).second)
        found_.events.insert(fact);
  }

  [[nodiscard]] bool is_fact_with_named_number(Index event) const {
    return graph_.is(event, Event::Kind::fact) && !graph_.events[event].is_repeat &&
           found_.count_named(text_of(graph_, event)) > 0 &&
           std::ranges::any_of(arguments_of(text_of(graph_, event)),
                               [&](const std::string& word) { return is_number(word) && names(word); });
  }

  /// A bare number or "a" in a sentence is seldom a key.
  [[nodiscard]] std::vector<std::string> named_arguments(Index operation) const {
    std::vector<std::string> words = arguments_of(graph_.story().operations[graph_.events[operation].detail].label);
    std::erase_if(words, [&](const std::string& word) { return is_number(word) || word == "a" || !names(word); });
    return words;
  }

  /// Operations of which both the key and the value are named are taken even if later ones have the same key.
  void add_operations() {
    std::set<Index> operations;
    for (const std::size_t named_min : {1U, 2U}) {
      const auto is_named = [&](Index event) {
        return graph_.is(event, Event::Kind::invoke) && named_arguments(event).size() >= named_min;
      };
      for (const Index invoke : last(operations_on_key_max, is_named)) {
        found_.events.insert(invoke);
        operations.insert(graph_.events[invoke].detail);
        for (std::string& key : named_arguments(invoke)) found_.keys.push_back(std::move(key));
      }
    }
    found_.events.merge(last(operations.size(), [&](Index event) {
      return graph_.is(event, Event::Kind::result) && operations.contains(graph_.events[event].detail);
    }));
  }

  const EventGraph& graph_;
  Index violation_;
  const ClaimViolated& said_;
  std::string integers_;
  Evidence found_;
};

}  // namespace

int Evidence::count_named(const std::string& words) const {
  constexpr std::size_t word_size_min = 4;
  constexpr std::size_t stem_size = 6;
  std::istringstream in(words);
  int count = 0;
  for (std::string word; in >> word;)
    if (word.size() >= word_size_min && prose.find(" " + word.substr(0, stem_size)) != std::string::npos) ++count;
  return count;
}

Evidence evidence_of(const EventGraph& graph, Index violation) { return EvidenceSearch(graph, violation).run(); }

}  // namespace orrery::diagrams::sequence
