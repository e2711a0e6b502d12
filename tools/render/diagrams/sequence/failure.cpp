// The order of the explanations decides what a small page shows. If the evidence is about clients, what they asked and
// were told comes before the rounds between servers, which usually belong to a lower layer.
#include "tools/render/diagrams/sequence/failure.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/sequence/causes.hpp"
#include "tools/render/diagrams/sequence/event_text.hpp"

namespace orrery::diagrams::sequence {
namespace {

class FailureExplainer {
 public:
  FailureExplainer(const EventGraph& graph, const std::vector<Index>& allowed, Subject& subject)
      : graph_(graph),
        subject_(subject),
        evidence_(subject.evidence),
        backward_(std::make_reverse_iterator(std::ranges::upper_bound(allowed, evidence_.last)), allowed.rend()) {}

  void run() && {
    const std::vector<Index> evidence(evidence_.events.rbegin(), evidence_.events.rend());
    const std::vector<Index> key_events(subject_.events.rbegin(), subject_.events.rend());
    if (graph_.events[evidence_.last].step == none) explain_standstill();
    explain_history(true);
    if (evidence_.is_about_clients) explain_requests(key_events);
    add(causes_of(graph_, evidence_.last, evidence_.is_about_clients ? round_hops : effect_hops));
    for (const Index event : evidence) add(brief_explanation(graph_, event));
    explain_history(false);
    if (!evidence_.is_about_clients)
      for (const Index event : evidence) add(causes_of(graph_, event, effect_hops));
    subject_.essential = subject_.explanations.size();

    for (const Index node : evidence_.nodes) explain_node(node);
    for (const Index event : key_events) add(brief_explanation(graph_, event));
    for (const Index event : evidence) add(full_explanation(graph_, event));
    if (evidence_.is_about_clients) return;
    explain_contests();
    for (const Index event : key_events) add(full_explanation(graph_, event));
  }

 private:
  using Kind = Event::Kind;

  void add(EventSet group) { subject_.explanations.push_back(std::move(group)); }

  /// The last matching events, the last first.
  [[nodiscard]] std::vector<Index> last(std::size_t count, Kind kind, const std::function<bool(Index)>& matches) const {
    std::vector<Index> found;
    for (auto each = backward_.begin(); each != backward_.end() && found.size() < count; ++each)
      if (graph_.is(*each, kind) && matches(*each)) found.push_back(*each);
    return found;
  }

  [[nodiscard]] bool is_news(Index message) const {
    return !graph_.events[message].is_repeat && graph_.flight(message).fate != Fate::in_flight;
  }

  [[nodiscard]] std::size_t keys_in(Index event) const {
    const std::string text = text_of(graph_, event);
    std::set<std::string> found;
    for (const std::string& key : evidence_.keys)
      if (has_word(text, key)) found.insert(key);
    return found.size();
  }

  /// The first occurrence of each label with at least this many of the evidence's keys and values, the last first.
  void explain_keys(Kind kind, std::size_t keys_min) {
    constexpr std::size_t searched_max = 200;
    constexpr std::size_t labels_max = 8;
    const auto matches = [&](Index each) {
      return (kind != Kind::message || (is_news(each) && graph_.events[each].request == none)) &&
             keys_in(each) >= keys_min;
    };
    std::map<std::string, Index> by_label;
    for (const Index event : last(searched_max, kind, matches)) by_label[text_of(graph_, event)] = event;
    EventSet firsts;
    for (const auto& [label, event] : by_label) firsts.insert(event);
    for (const Index event : last(labels_max, kind, [&](Index each) { return firsts.contains(each); }))
      add(kind == Kind::message ? broadcast_of(graph_, event) : EventSet{event});
  }

  /// What a client sent and received during an operation. Before a message names a key, it only finds a server or opens
  /// a session.
  [[nodiscard]] EventSet messages_of(Index invoke) const {
    constexpr std::size_t messages_max = 8;
    const std::vector<Index> all = last(
        messages_max, Kind::message, [&](Index each) { return graph_.events[each].invoke == invoke && is_news(each); });
    const auto first = std::find_if(all.rbegin(), all.rend(), [&](Index each) { return keys_in(each) > 0; });
    return {first == all.rend() ? all.rbegin() : first, all.rend()};
  }

  void explain_requests(const std::vector<Index>& key_events) {
    explain_keys(Kind::fact, 1);
    explain_keys(Kind::message, 2);
    for (const Index event : key_events)
      if (graph_.is(event, Kind::invoke) && (evidence_.keys.empty() || evidence_.events.contains(event)))
        add(messages_of(event));
    explain_keys(Kind::message, 1);
  }

  /// A liveness violation has no handler. It is explained by how the last operation ended, by the state in which the
  /// nodes stay, and by the last round of each type of request, the rarest first.
  void explain_standstill() {
    for (const Index result : last(1, Kind::result, [&](Index each) { return is_refusal(graph_, each); })) {
      EventSet group = causes_of(graph_, result, effect_hops);
      group.insert(result);
      add(std::move(group));
    }
    std::map<std::size_t, std::vector<Index>> requests;  // by type
    for (const Index event : backward_)
      if (graph_.is(event, Kind::message) && graph_.events[event].handler != none &&
          !graph_.story().types[graph_.flight(event).type].reply)
        requests[graph_.flight(event).type].push_back(event);
    std::set<std::pair<std::size_t, Index>> by_count;
    for (const auto& [type, all] : requests) by_count.emplace(all.size(), all.front());
    for (const auto& [count, request] : by_count) add(round_of(graph_, request));
    std::set<Index> nodes;
    for (const Index event : subject_.events) nodes.insert(graph_.events[event].node);
    for (const Index state : last(nodes.size(), Kind::state, [&](Index each) {
           const Index node = graph_.events[each].node;
           return nodes.contains(node) && !text_of(graph_, each).empty() && nodes.erase(node) > 0;
         }))
      add({state});
  }

  void explain_history(bool of_messages) {
    for (const Index event : evidence_.history) {
      const Index cause = graph_.cause(event);
      const bool is_requested = graph_.is(cause, Kind::message) && graph_.events[cause].request == none;
      if (of_messages && graph_.is(event, Kind::message)) add({event});
      if (!of_messages && graph_.time(event) > 0) add(is_requested ? EventSet{event, cause} : EventSet{event});
    }
  }

  /// The last messages that a node received and sent, and the last that did not reach it.
  void explain_node(Index node) {
    constexpr int messages_max = 2;
    int received = 0;
    int missed = 0;
    int sent = 0;
    for (const Index event : backward_) {
      if (!graph_.is(event, Kind::message) || graph_.events[event].is_repeat || subject_.events.contains(event))
        continue;
      const Flight& flight = graph_.flight(event);
      if (flight.from != node && flight.to != node) continue;
      if (flight.from == node && flight.fate == Fate::in_flight) continue;
      int& arrivals = flight.fate == Fate::delivered ? received : missed;
      if ((flight.from == node ? sent : arrivals)++ < messages_max) add(broadcast_of(graph_, event));
    }
  }

  void explain_contests() {
    constexpr std::size_t wins_max = 14;
    const auto has_style = [&](Index event, RoleStyle style) {
      return graph_.is(event, Kind::role) && graph_.role(event).style == style;
    };
    const auto is_win = [&](Index each) {
      return has_style(each, RoleStyle::active) && graph_.role(each).role_changed;
    };
    for (const Index win : last(wins_max, Kind::role, is_win)) {
      EventSet group = brief_explanation(graph_, win);
      group.insert(win);
      if (std::ranges::any_of(group, [&](Index each) { return has_style(each, RoleStyle::contending); }))
        add(std::move(group));
    }
  }

  const EventGraph& graph_;
  Subject& subject_;
  const Evidence& evidence_;
  std::vector<Index> backward_;  // the allowed events, from the last of the evidence back to the start
};

}  // namespace

void explain_failure(const EventGraph& graph, const std::vector<Index>& allowed, Subject& subject) {
  FailureExplainer(graph, allowed, subject).run();
}

}  // namespace orrery::diagrams::sequence
