// Each rule searches backward from the violation and takes the last few matches.
#include "tools/render/diagrams/sequence/evidence.hpp"

#include <algorithm>
#include <functional>
#include <sstream>
#include <utility>
#include <variant>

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
      label, [](char each) { return each == ',' || each == '"'; }, ' ');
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

class EvidenceSearch {
 public:
  EvidenceSearch(const EventGraph& graph, Index violation)
      : graph_(graph), violation_(violation), said_(std::get<ClaimViolated>(graph.record(violation).what)) {}

  Evidence run() && {
    found_.events.insert(violation_);
    found_.prose = " " + name_in_words(graph_.story().violations.front().title + " " + without_braces(said_.evidence));
    add_handler(graph_.events[violation_].step);
    const Index own = graph_.events[violation_].node;
    if (said_.shown) {
      const auto is_shown = [&](Index event) {
        return graph_.events[event].node == own && graph_.events[event].step != none &&
               graph_.time(event) <= said_.shown;
      };
      for (const Index event : last(1, is_shown)) add_handler(graph_.events[event].step);
    }
    for (Index node = 0; node < graph_.story().nodes.size(); ++node)
      if (node == own || (found_.nodes.size() < named_nodes_max && names(graph_.story().nodes[node].name)))
        add_node(node);
    add_operations();
    found_.events.merge(last(facts_per_node_max, [&](Index event) { return is_fact_with_named_number(event); }));
    add_unlabeled_facts();
    add_state_after_restart();
    return std::move(found_);
  }

 private:
  [[nodiscard]] bool names(const std::string& word) const { return has_word(said_.evidence, word); }

  [[nodiscard]] EventSet last(std::size_t count, const std::function<bool(Index)>& matches) const {
    EventSet found;
    for (Index event = violation_; event-- > 0 && found.size() < count;)
      if (matches(event)) found.insert(event);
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
      if (graph_.is(effect, Event::Kind::state))
        state = effect;
      else if (count++ < effects_max)
        found_.events.insert(effect);
    }
    if (state != none) found_.events.insert(state);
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
    add_history(history_per_node_max, is_fact_about);
    add_history(facts_per_node_max,
                [&](Index event) { return !follows_retry(event) && is_own(event, Event::Kind::fact); });
    const auto is_news = [&](Index event) {
      return graph_.is(event, Event::Kind::message) && !graph_.events[event].is_repeat &&
             graph_.flight(event).fate == Fate::delivered;
    };
    if (graph_.story().is_client(node))
      return add_history(1, [&](Index event) {
        return is_news(event) && graph_.events[event].node == node && has_time_limit(graph_, event);
      });
    // A violation without a handler is about something that did not happen, so what the node was last told matters.
    if (graph_.events[violation_].step == none)
      add_history(history_per_node_max / 2,
                  [&](Index event) { return is_news(event) && graph_.flight(event).to == node; });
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
  [[nodiscard]] int relevance(Index fact) const {
    const Event& own = graph_.events[fact];
    const auto says_the_same = [&](Index other) {
      return graph_.is(other, Event::Kind::role) || graph_.is(other, Event::Kind::invoke);
    };
    if (says_the_same(graph_.cause(fact)) || std::ranges::any_of(graph_.steps[own.step].effects, says_the_same))
      return 0;
    std::set<std::string> values;
    for (const Field& field : fields_of(graph_, fact))
      if (names(field.value) && field.value != graph_.story().nodes[own.node].name) values.insert(field.value);
    int sum = 3 * found_.count_named(name_in_words(type_name_of(graph_, fact)));
    for (const std::string& value : values) sum += is_number(value) ? 1 : 2;
    return own.step == graph_.events[violation_].step ? sum + 4 : sum;
  }

  /// Systems report facts for their checkers too. Those have no label, but they are what a violation refers to.
  void add_unlabeled_facts() {
    constexpr int relevance_min = 4;
    std::set<std::pair<int, Index>, std::greater<>> ranked;
    const auto is_unlabeled = [&](Index event) { return graph_.is(event, Event::Kind::unlabeled_fact); };
    for (const Index fact : last(unlabeled_facts_searched, is_unlabeled)) ranked.emplace(relevance(fact), fact);
    std::set<std::string> texts;
    for (const auto& [rank, fact] : ranked)
      if (rank >= relevance_min && texts.size() < unlabeled_facts_max && texts.insert(text_of(graph_, fact)).second)
        found_.events.insert(fact);
  }

  [[nodiscard]] bool is_fact_with_named_number(Index event) const {
    return graph_.is(event, Event::Kind::fact) && !graph_.events[event].is_repeat &&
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
