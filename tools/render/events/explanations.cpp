#include "tools/render/events/explanations.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <variant>
#include <vector>

#include "tools/render/events/causes.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {
namespace {

class Explainer {
 public:
  Explainer(const EventGraph& graph, std::span<const KeyEvent> keys, const ExplanationLimits& limits)
      : graph_(graph), keys_(keys), last_first_(keys.rbegin(), keys.rend()), limits_(limits) {}

  Explanations run() && {
    for (const KeyEvent& key : keys_)
      if (key.event != none && !key.is_implied) add_key_event(key);
    if (std::ranges::any_of(keys_, [](const KeyEvent& key) { return !key.occurrences.empty(); }))
      return std::move(found_);
    const auto violation = std::ranges::find(keys_, KeyEvent::Kind::violation, &KeyEvent::kind);
    if (violation != keys_.end()) add_violation(violation->event);
    for (const KeyEvent& key : last_first_)
      if (key.is_cited) add_evidence(key, ++rank_);
    add_causes();
    const bool has_message = std::ranges::any_of(found_, [&](const auto& each) { return is_message(each.first); });
    if (violation != keys_.end())
      add_lead_up(violation->event);
    else if (limits_.wants_background || !has_message)
      for (Index event = 0; event < graph_.events.size() && has_room(); ++event) offer_background(event, false);
    return std::move(found_);
  }

 private:
  using Kind = Event::Kind;
  static constexpr std::size_t labels_of_round = 4;  // a candidacy, its request, and two kinds of reply

  [[nodiscard]] bool is_message(Index event) const { return graph_.is(event, Kind::message); }
  [[nodiscard]] bool has_room() const { return labels_.size() < limits_.labels; }
  [[nodiscard]] std::pair<Index, std::string> label_of(Index event) const {
    return {round_number(graph_, event), text_of(graph_, event)};
  }

  void require(Index event, std::size_t rank = 0) {
    if (event == none || !limits_.window.contains(graph_.time(event))) return;
    const auto is_server = [&](std::size_t node) { return graph_.model().nodes[node].kind == "server"; };
    if (is_about_clients_ && is_message(event) && is_server(graph_.flight(event).from) &&
        is_server(graph_.flight(event).to))
      return;
    found_.emplace(event, rank);
    labels_.insert(label_of(event));
  }

  /// Adds the group if all of it fits. What a client does is in its operations, and a repeat is no news.
  void offer(EventSet group, std::size_t labels_max = 0) {
    std::erase_if(group, [&](Index event) {
      if (event == none) return true;
      if (is_message(event)) return graph_.flight(event).fate == Fate::in_flight;
      const Event& own = graph_.events[event];
      return own.kind == Kind::invoke || own.kind == Kind::timer || graph_.model().is_client(own.node) ||
             restates_key(event);
    });
    std::set<std::pair<Index, std::string>> labels = labels_;
    for (const Index event : group) labels.insert(label_of(event));
    if (labels.size() > std::max(limits_.labels, labels_max)) return;
    ++rank_;
    for (const Index event : group) require(event, rank_);
  }

  [[nodiscard]] bool restates_key(Index event) const {
    return std::ranges::any_of(keys_, [&](const KeyEvent& key) { return std::ranges::count(key.repeats, event) > 0; });
  }

  void add_key_event(const KeyEvent& key) {
    if (key.kind == KeyEvent::Kind::shown) return;
    labels_.insert(label_of(key.event));
    if (key.kind == KeyEvent::Kind::fault && key.end != none) labels_.insert(label_of(key.end));
    if (!graph_.is(key.event, Kind::invoke) || key.is_incidental) return;
    for (const Index request : requests_of(graph_, key.event)) found_.emplace(request, 0);
  }

  /// In the order of their value to a reader.
  void add_causes() {
    for (std::size_t i = 0; i + 1 < keys_.size(); ++i)
      if (keys_[i].kind == KeyEvent::Kind::note && keys_[i + 1].event != none) offer(round_around(keys_[i + 1].event));
    for (const KeyEvent& key : last_first_)
      if (key.is_takeover && is_reaction(key)) add_election(key.event);
    for (const KeyEvent& key : keys_)
      if (is_reaction(key) && is_step_down(key)) require(key.cause);
    for (const KeyEvent& key : keys_)
      if (is_lost_contest(key)) offer(round_around(key.event), limits_.labels + labels_of_round);
    for (const KeyEvent& key : keys_)
      if (graph_.is(key.event, Kind::log_loss)) offer(refusals_before(key.event));
    for (const KeyEvent& key : keys_)
      if (key.kind == KeyEvent::Kind::fault_effect && graph_.flight(key.event).where != LossPlace::receiver)
        offer(graph_.events[key.event].request == none ? broadcast_of(graph_, key.event) : round_around(key.event));
    for (const KeyEvent& key : last_first_)
      if (is_reaction(key)) offer(direct_causes(key.event));
    for (const KeyEvent& key : keys_)
      if (graph_.is(key.end, Kind::result) && is_message(graph_.cause(key.end))) offer({graph_.cause(key.end)});
    for (const KeyEvent& key : keys_)
      if (is_reaction(key) && !graph_.is(key.event, Kind::role)) offer(round_around(key.event));
  }

  /// Even on a full page, nobody should seem to lead without votes.
  void add_election(Index role) {
    const EventSet round = direct_causes(role);
    offer(round);
    ++rank_;
    for (const Index event : round)
      if (graph_.events[event].request != none) require(event, rank_);
  }

  /// Even on a full page, a node should not seem to give up its role for no reason.
  [[nodiscard]] bool is_step_down(const KeyEvent& key) const {
    return graph_.is(key.event, Kind::role) && is_message(key.cause) && is_refusal(graph_, key.cause);
  }

  /// A candidacy in a term that nobody wins.
  [[nodiscard]] bool is_lost_contest(const KeyEvent& key) const {
    if (!graph_.is(key.event, Kind::role) || key.is_takeover || key.is_cited) return false;
    const FaceMark& role = graph_.role(key.event);
    const auto wins = [&](const FaceMark& other) {
      return other.rank == role.rank && other.style == RoleStyle::active;
    };
    return graph_.is(key.cause, Kind::timer) && !role.rank.empty() && std::ranges::none_of(graph_.model().faces, wins);
  }

  /// Whether the system did it, and not merely as it started up.
  [[nodiscard]] static bool is_reaction(const KeyEvent& key) {
    return key.event != none && !key.is_implied && !key.is_incidental &&
           (key.kind == KeyEvent::Kind::decision || key.kind == KeyEvent::Kind::harm);
  }

  /// The message that led to the event. A reply comes with its request, and with the earlier replies of its round.
  [[nodiscard]] EventSet direct_causes(Index event) const {
    const Index cause = graph_.cause(event);
    if (!is_message(cause) || is_message(event)) return {};
    if (graph_.events[cause].request == none || is_refusal(graph_, cause)) return {cause};
    EventSet round = round_around(cause);
    std::erase_if(round, [&](Index each) {
      return graph_.events[each].request != none && graph_.events[each].record > graph_.events[cause].record;
    });
    return round;
  }

  /// The message that led to the event, and each refused attempt before it.
  [[nodiscard]] EventSet refusals_before(Index event) const {
    EventSet attempts;
    for (Index request = graph_.cause(event); is_message(request);) {
      attempts.insert(request);
      const Index reply = graph_.cause(request);
      if (!is_message(reply) || !is_refusal(graph_, reply)) break;
      attempts.insert(reply);
      request = graph_.events[reply].request;
    }
    return attempts;
  }

  [[nodiscard]] EventSet round_around(Index event) const {
    const Event& own = graph_.events[event];
    if (own.kind != Kind::message) {
      EventSet round = brief_explanation(graph_, event);
      const bool begins_round = graph_.is(graph_.cause(event), Kind::timer);
      if (begins_round || own.kind == Kind::fact)
        round.merge(effects_of(graph_, own.step, begins_round ? round_hops : 1));
      return round;
    }
    const Index request = own.request == none ? event : own.request;
    EventSet round = round_of(graph_, request);
    for (const Index effect : graph_.steps[graph_.events[request].step].effects)
      if (graph_.is(effect, Kind::role) && !graph_.events[effect].is_repeat) round.insert(effect);
    return round;
  }

  /// What the cited event reacted to. A node may act on a message only after a timer has fired or its disk has synced.
  void add_evidence(const KeyEvent& key, std::size_t rank) {
    for (const Index message : {key.cause, graph_.is(key.end, Kind::result) ? graph_.cause(key.end) : none})
      if (is_message(message))
        for (const Index each : {message, graph_.events[message].request}) require(each, rank);
    if (is_message(key.event) && graph_.model().is_client(key.node)) add_outcome(graph_.events[key.event].invoke, rank);
    const bool is_deferred = !is_message(key.cause) || graph_.events[key.event].follows_sync;
    if (!is_deferred || !graph_.is(key.event, Kind::fact) || graph_.model().is_client(key.node)) return;
    for (auto step = graph_.steps.rbegin(); step != graph_.steps.rend(); ++step)
      if (is_message(step->trigger) && graph_.flight(step->trigger).to == key.node &&
          graph_.events[step->trigger].record < key.at.record)
        return require(step->trigger, rank);
  }

  /// The last replies to an operation, and its result. `invoke` may be none.
  void add_outcome(Index invoke, std::size_t rank) {
    std::size_t room = 3;
    for (auto event = static_cast<Index>(graph_.events.size()); event-- > invoke && room > 0;)
      if (graph_.events[event].invoke == invoke && (!is_message(event) || graph_.events[event].request != none)) {
        require(event, rank);
        --room;
      }
  }

  [[nodiscard]] bool is_servers_change(Index event) const {
    return graph_.is(event, Kind::state) && !graph_.model().is_client(graph_.events[event].node) &&
           !text_of(graph_, event).empty();
  }

  /// All that the handler of the violation sent, decided and changed, and why. A violation of liveness has no handler,
  /// and is explained by the states that nodes without a log stay in, and by how the last operation failed.
  void add_violation(Index violation) {
    const auto is_client = [&](std::size_t node) { return graph_.model().is_client(node); };
    const auto& cites = std::get<ClaimViolated>(graph_.record(violation).what);
    is_about_clients_ = graph_.recording->trace.header.waits && std::ranges::any_of(cites.nodes, is_client);
    const Index step = graph_.events[violation].step;
    if (step != none) {
      add_evidence(key_event_of(graph_, KeyEvent::Kind::cited, violation), 0);
      if (graph_.is(graph_.cause(violation), Kind::timer)) require(graph_.cause(violation));
      for (const Index effect : graph_.steps[step].effects)
        if (is_message(effect) || graph_.is_declared_fact(effect) || is_servers_change(effect) ||
            graph_.is(effect, Kind::result))
          require(effect);
      return;
    }
    const std::size_t labels_max = limits_.labels + 2 * labels_of_round;  // nothing else explains it
    for (const KeyEvent& key : keys_)
      if (key.node != none && !key.is_implied && !graph_.recording->trace.header.log)
        offer({last_state_of(key.node, violation)}, labels_max);
    for (Index event = violation; event-- > 0;)
      if (graph_.is(event, Kind::result) && is_refusal(graph_, event)) {
        if (is_message(graph_.cause(event))) require(graph_.cause(event));
        return offer(causes_of(graph_, event, round_hops), labels_max);
      }
  }

  [[nodiscard]] Index last_state_of(Index node, Index before) const {
    while (before-- > 0)
      if (graph_.is(before, Kind::state) && graph_.events[before].node == node && !text_of(graph_, before).empty())
        return before;
    return none;
  }

  /// What came just before the violation. In a minimized failure, even repeats matter.
  void add_lead_up(Index violation) {
    constexpr std::size_t messages_of_minimized = 30;
    const bool is_short = graph_.model().flights.size() <= messages_of_minimized;
    for (const KeyEvent& key : last_first_)
      if (key.is_cited) offer(causes_of(graph_, key.end == none ? key.event : key.end, round_hops));
    offer(causes_of(graph_, violation, effect_hops));
    for (const KeyEvent& key : keys_)
      if (key.is_implied && key.kind == KeyEvent::Kind::harm) offer({key.event});
    for (Index event = violation; is_short && event-- > 0 && has_room();) offer_background(event, true);
  }

  /// A system without roles shows what it does only in its state.
  void offer_background(Index event, bool with_repeats) {
    const Event& own = graph_.events[event];
    if (found_.contains(event) || !limits_.window.contains(graph_.time(event))) return;
    if (own.kind == Kind::message && (with_repeats || !own.is_repeat)) return offer(broadcast_of(graph_, event));
    const bool is_state = with_repeats && own.kind == Kind::state && graph_.recording->trace.header.roles.empty();
    if ((is_state || ((own.kind == Kind::fact || own.kind == Kind::role) && !own.is_repeat)) &&
        !text_of(graph_, event).empty())
      offer({event});
  }

  const EventGraph& graph_;
  std::span<const KeyEvent> keys_;
  std::vector<KeyEvent> last_first_;
  ExplanationLimits limits_;
  Explanations found_;
  std::set<std::pair<Index, std::string>> labels_;
  std::size_t rank_ = 0;
  bool is_about_clients_ = false;  // and their places in a queue, so replication is a lower layer
};

}  // namespace

Explanations explanations_of(const EventGraph& graph, std::span<const KeyEvent> keys, const ExplanationLimits& limits) {
  return Explainer(graph, keys, limits).run();
}

Index round_number(const EventGraph& graph, Index event) {
  if (!graph.is(event, Event::Kind::message)) return event;
  const Index request = graph.events[event].request;
  return graph.steps[graph.events[request == none ? event : request].step].effects.front();
}

}  // namespace orrery::diagrams
