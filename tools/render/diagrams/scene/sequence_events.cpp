// Groups of events are offered in the order of their importance, which becomes their Mark::detail.
#include "tools/render/diagrams/scene/sequence_events.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <string_view>
#include <utility>
#include <variant>

#include "tools/render/diagrams/scene/hidden_fields.hpp"
#include "tools/render/diagrams/scene/lane_marks.hpp"
#include "tools/render/diagrams/scene/message_marks.hpp"
#include "tools/render/events/causes.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {

namespace {

/// Whether the scenario's author made it happen.
bool is_stimulus(const KeyEvent& key) {
  return key.kind == KeyEvent::Kind::note || key.kind == KeyEvent::Kind::fault || key.kind == KeyEvent::Kind::operation;
}

/// If scripted operations are the point, these are the nodes of the kinds that no client talks to, such as monitors.
std::set<Index> bystanders_of(const ViewInput& input) {
  const RunModel& model = input.model;
  const auto has = [&](KeyEvent::Kind kind) { return std::ranges::count(input.key_events, kind, &KeyEvent::kind) > 0; };
  if (!has(KeyEvent::Kind::operation) || has(KeyEvent::Kind::note)) return {};
  std::set<std::string_view> involved;
  for (const Flight& flight : model.flights)
    if (model.is_client(flight.from)) involved.insert({model.nodes[flight.from].kind, model.nodes[flight.to].kind});
  for (const FaceMark& face : model.faces)
    if (face.style == RoleStyle::active) involved.insert(model.nodes[face.node].kind);
  std::set<Index> nodes;
  for (Index node = 0; node < model.nodes.size(); ++node)
    if (!involved.contains(model.nodes[node].kind)) nodes.insert(node);
  return nodes;
}

class SequenceChooser {
 public:
  explicit SequenceChooser(const ViewInput& input)
      : input_(input), graph_(input.graph), filter_(input.model, input.options.only) {}

  SequenceEvents choose() && {
    require_key_events();
    for (const Index event : hits_) offer_group(broadcast_of(graph_, event));
    std::set<Index> cited_nodes;
    for (const Index event : cited_) cited_nodes.insert(graph_.events[event].node);
    for (const Index node : cited_nodes)
      if (node != none && input_.model.is_client(node)) offer_group(time_limits_of(graph_, node));
    for (const Index event : cited_)
      if (graph_.is(event, Kind::result)) offer_group(causes_of(graph_, event, effect_hops));
    for (const Index event : cited_) offer_group(round_around(event));
    for (const Index event : cited_) offer_group(operation_around(event));
    if (!cited_.empty()) offer_group(causes_of(graph_, cited_.front(), effect_hops));
    offer_brief_story();
    for (const auto* const events : {&reactions_, &stimuli_, &implied_})
      for (const Index event : *events)
        if (!is_explained_otherwise(event)) offer_group(round_around(event));
    for (const auto* const events : {&cited_, &reactions_, &stimuli_})
      for (const Index event : *events) {
        if (const Index result = graph_.events[event].result; result != none) {
          EventSet whole = full_explanation(graph_, event);
          whole.merge(full_explanation(graph_, result));
          offer_group(whole);
        }
        if (!is_explained_otherwise(event)) offer_group(full_explanation(graph_, event));
        offer_group(effects_of(graph_, graph_.events[event].step, round_hops));
      }
    offer_background();
    // A system without roles declares little, so its key events alone explain little.
    chosen_.pages =
        std::max<std::size_t>(input_.options.pages, is_short_failure() && input_.header.roles.empty() ? 2 : 1);
    return std::move(chosen_);
  }

 private:
  using Kind = Event::Kind;

  /// The direct causes, the messages that faults cost, the key events that are not required, and all replies at once.
  void offer_brief_story() {
    for (const Index event : reactions_) offer_group(direct_causes(event));
    for (const Index event : hits_) offer_group(round_around(event));
    for (const auto& [first, events] : minor_) offer_group(events);
    EventSet replies;
    for (const Index result : results_)
      if (graph_.is(graph_.cause(result), Kind::message)) replies.insert(graph_.cause(result));
    offer_group(replies);
  }

  /// The message that led to the event. A reply comes with the earlier ones of its round, which make up a quorum.
  [[nodiscard]] EventSet direct_causes(Index event) const {
    const Index cause = graph_.cause(event);
    if (!graph_.is(cause, Kind::message) || graph_.is(event, Kind::message)) return {};
    const Index request = graph_.events[cause].request;
    if (request == none || is_refusal(graph_, cause)) return {cause};
    if (chosen_.bystanders.contains(graph_.events[cause].node)) return {};
    EventSet replies{cause};
    for (const Index each : round_of(graph_, request))
      if (graph_.events[each].request != none && graph_.flight(each).fate == Fate::delivered &&
          graph_.events[each].record < graph_.events[cause].record)
        replies.insert(each);
    return replies;
  }

  /// The first hops of a successful operation would be half a round, and one lost message is enough for a fault.
  [[nodiscard]] bool is_explained_otherwise(Index event) const {
    if (graph_.is(event, Kind::fault)) return !hits_.empty();
    return graph_.is(event, Kind::invoke) && graph_.operation(event).outcome == OperationPhase::ok;
  }

  /// The group of key events that this one is drawn with if there is room, by its first event; none if it is required.
  /// A lifeline shows a role anyway, so the same change on many nodes needs no label.
  [[nodiscard]] Index minor_group(const KeyEvent& key) const {
    constexpr std::ptrdiff_t many = 3;
    if (key.is_cited || key.kind != KeyEvent::Kind::decision || key.is_takeover) return none;
    if (chosen_.bystanders.contains(key.node)) return key.event;
    const auto is_alike = [&](const KeyEvent& other) {
      return graph_.is(other.event, Kind::role) && other.label == key.label && !other.is_implied;
    };
    if (!graph_.is(key.event, Kind::role) || std::ranges::count_if(input_.key_events, is_alike) < many) return none;
    return std::ranges::find_if(input_.key_events, is_alike)->event;
  }

  /// How the system started up needs no explanation if the point is what happens to it later.
  void require_key_events() {
    const std::span keys(input_.key_events);
    chosen_.bystanders = bystanders_of(input_);
    const bool is_failure = std::ranges::count(keys, KeyEvent::Kind::violation, &KeyEvent::kind) > 0;
    bool is_starting = !input_.options.from && std::ranges::any_of(keys, is_stimulus);
    bool follows_note = false;
    for (std::size_t i = 0; i < keys.size(); ++i) {
      const KeyEvent& key = keys[i];
      is_starting = is_starting && !is_stimulus(key);
      if (key.event == none || key.kind == KeyEvent::Kind::workload) continue;
      const bool is_aside = is_starting || key.is_incidental || chosen_.bystanders.contains(key.node);
      if (key.is_implied && !is_aside) (is_hidden_loss(key) ? hits_ : implied_).push_back(key.event);
      if (key.is_implied) continue;
      if (const Index group = minor_group(key); group != none && !follows_note) {
        minor_[group].insert(key.event);
        continue;
      }
      if (key.is_takeover) restated_.insert(key.repeats.begin(), key.repeats.end());
      require(key, keys.subspan(i + 1));
      if (key.is_cited || key.kind == KeyEvent::Kind::violation)
        explain_cited(key);
      else if (!is_aside)
        explain(key, is_failure, follows_note);
      follows_note = key.kind == KeyEvent::Kind::note;
    }
    std::ranges::reverse(cited_);
  }

  /// In a failure, why roles changed is part of the evidence.
  void explain(const KeyEvent& key, bool is_failure, bool follows_note) {
    (is_stimulus(key) ? stimuli_ : reactions_).push_back(key.event);
    if (graph_.is(key.end, Kind::result)) results_.push_back(key.end);
    if (is_failure && graph_.is(key.event, Kind::role) && !is_lost_contest(key))
      offer_all(direct_causes(key.event), required);
    if (key.kind != KeyEvent::Kind::fault && (follows_note || (!is_failure && is_lost_contest(key))))
      offer_all(round_around(key.event), required);
  }

  /// All that the handler of a violation did is shown, including messages that had no time to arrive.
  void explain_cited(const KeyEvent& key) {
    cited_.push_back(key.event);
    if (graph_.is(key.end, Kind::result)) {
      cited_.push_back(key.end);
      require_exchange(graph_.cause(key.end));
    }
    require_exchange(key.cause);
    const bool is_deferred = !graph_.is(key.cause, Kind::message) || graph_.events[key.event].follows_sync;
    if (is_deferred && graph_.is(key.event, Kind::fact) && !input_.model.is_client(key.node))
      offer_all(last_arrival_before(key.event), required);
    const Index step = graph_.events[key.event].step;
    if (key.kind != KeyEvent::Kind::violation) return;
    offer_facts_about_keys(key.event);
    if (step == none) return explain_standstill(key.event);
    for (const Index effect : graph_.steps[step].effects)
      if (graph_.is(effect, Kind::message) || (graph_.is(effect, Kind::fact) && !is_beside_result(effect)))
        offer(effect, required);
  }

  /// If the event is a message, requires it and the request that it answers.
  void require_exchange(Index event) {
    if (!graph_.is(event, Kind::message)) return;
    offer(event, required);
    offer(graph_.events[event].request, required);
  }

  /// A node may act on a message only after a timer has fired, or after its disk has synced.
  [[nodiscard]] EventSet last_arrival_before(Index event) const {
    for (auto step = graph_.steps.rbegin(); step != graph_.steps.rend(); ++step)
      if (graph_.is(step->trigger, Kind::message) && graph_.flight(step->trigger).to == graph_.events[event].node &&
          graph_.events[step->trigger].record < graph_.events[event].record)
        return {step->trigger};
    return {};
  }

  /// The last few facts that have a cited key among their values, even routine ones.
  void offer_facts_about_keys(Index violation) {
    constexpr std::size_t facts_max = 6;
    const std::vector<std::string>& keys = std::get<ClaimViolated>(graph_.record(violation).what).keys;
    std::map<std::string, std::map<Index, Index>> first_reports;  // by label and node
    for (Index event = violation; event-- > 0 && first_reports.size() < facts_max;) {
      const auto* const fact = std::get_if<FactObserved>(&graph_.record(event).what);
      const auto is_value = [&](const std::string& key) {
        return fact->body.text().find(":\"" + key + '"') != std::string::npos;
      };
      if (fact != nullptr && !input_.model.is_client(graph_.events[event].node) && std::ranges::any_of(keys, is_value))
        first_reports[text_of(graph_, event)][graph_.events[event].node] = event;
    }
    for (const auto& [label, by_node] : first_reports) {
      ++groups_;
      for (const auto& [node, event] : by_node) offer(event, groups_);
    }
  }

  /// A violation of liveness has no handler. It is explained by how the last operation failed, and by the states in
  /// which the nodes of the key events stay.
  void explain_standstill(Index violation) {
    std::set<Index> nodes;
    for (const KeyEvent& key : input_.key_events) nodes.insert(key.node);
    EventSet states;
    Index failure = none;
    for (Index event = violation; event-- > 0;) {
      const Index node = graph_.events[event].node;
      if (failure == none && graph_.is(event, Kind::result) && is_refusal(graph_, event)) failure = event;
      if (!graph_.is(event, Kind::state) || !nodes.contains(node) || text_of(graph_, event).empty()) continue;
      states.insert(event);
      nodes.erase(node);
    }
    if (failure != none) offer_group(round_around(failure));
    offer_all(states, required);
  }

  /// That a crashed node receives nothing is obvious. What a fault of the network did can only be seen in a message.
  [[nodiscard]] bool is_hidden_loss(const KeyEvent& key) const {
    return key.kind == KeyEvent::Kind::fault_effect && graph_.flight(key.event).where != LossPlace::receiver;
  }

  [[nodiscard]] bool is_lost_contest(const KeyEvent& key) const {
    const auto is_role = [&](Index event) { return graph_.is(event, Kind::role); };
    return is_role(key.event) &&
           (std::ranges::any_of(key.repeats, is_role) || graph_.role(key.event).style == RoleStyle::contending);
  }

  void require(const KeyEvent& key, std::span<const KeyEvent> later) {
    if (graph_.is(key.event, Kind::invoke)) return require_operation(key, later);
    const bool is_folded = std::ranges::any_of(key.repeats, [&](Index each) { return graph_.is(each, Kind::fault); });
    for (const Index event : {key.event, key.end}) {
      const EventSet statuses = graph_.is(event, Kind::fault) && !is_folded ? statuses_of(event) : EventSet();
      for (const Index status : statuses) offer(status, required);
      if (statuses.empty())
        offer(event, required);
      else
        chosen_.absorbed[*statuses.begin()] = event;
    }
  }

  /// The changes of status that say all that this start or end of a fault says: restarts, and crashes that lose data.
  [[nodiscard]] EventSet statuses_of(Index fault) const {
    const auto& phase = std::get<FaultPhase>(graph_.record(fault).what);
    EventSet statuses;
    if (!changes_status(phase)) return statuses;
    const bool goes_down = phase.start && phase.verb != "restart";
    for (const Index event : events_in(graph_, {graph_.time(fault), graph_.time(fault)})) {
      const auto* const changed = std::get_if<StatusChanged>(&graph_.record(event).what);
      if (changed == nullptr || std::ranges::count(phase.nodes, graph_.events[event].node) == 0) continue;
      const bool is_key = std::ranges::count(input_.key_events, event, &KeyEvent::event) > 0;
      if (goes_down ? is_key && phase.nodes.size() == 1 : changed->status == NodeStatus::up) statuses.insert(event);
    }
    return statuses;
  }

  /// The first messages of an operation that have its label. If another node answered in the end, that request takes
  /// their place, or the first receiver would seem to have answered.
  [[nodiscard]] EventSet requests_of(const KeyEvent& key) const {
    const auto is_request = [&](Index event) {
      return graph_.is(event, Kind::message) && graph_.flight(event).label == key.label;
    };
    EventSet first;
    for (const Index effect : graph_.steps[graph_.events[key.event].handler].effects)
      if (is_request(effect)) first.insert(effect);
    const Index reply = key.end == none ? none : graph_.cause(key.end);
    const Index answered = reply == none ? none : graph_.events[reply].request;
    const auto has_same_receiver = [&](Index event) { return graph_.flight(event).to == graph_.flight(answered).to; };
    return is_request(answered) && std::ranges::none_of(first, has_same_receiver) ? EventSet{answered} : first;
  }

  /// The invocation needs no label if its request has the same, or if its result follows before anything else starts.
  void require_operation(const KeyEvent& key, std::span<const KeyEvent> later) {
    for (const Index request : requests_of(key))
      if (!key.is_incidental && offer(request, required)) chosen_.unlabeled.insert(key.event);
    const auto next = std::ranges::find_if(later, is_stimulus);
    const bool has_result = key.end != none && !is_beside_fact(key.end) && offer(key.end, required);
    if (has_result && key.repeats.empty() && (next == later.end() || next->at.record > graph_.events[key.end].record))
      chosen_.absorbed[key.end] = key.event;
    else
      offer(key.event, required);
  }

  /// Whether a key event of the same handler says the same, as "holds L" does for a result and for a client's role.
  [[nodiscard]] bool is_beside_fact(Index event) const {
    return std::ranges::any_of(input_.key_events, [&](const KeyEvent& key) {
      return graph_.is(key.event, Kind::fact) && graph_.events[key.event].step == graph_.events[event].step;
    });
  }

  /// Whether the result of an operation that is shown says the same as this fact or role of its client.
  [[nodiscard]] bool is_beside_result(Index event) const {
    if (!graph_.is(event, Kind::fact) && !graph_.is(event, Kind::role)) return false;
    return std::ranges::any_of(graph_.steps[graph_.events[event].step].effects, [&](Index effect) {
      return graph_.is(effect, Kind::result) && chosen_.details.contains(effect);
    });
  }

  /// Returns whether the options allow the event.
  bool offer(Index event, std::size_t detail) {
    if (event == none || !input_.window.contains(graph_.time(event)) || !is_allowed(input_, filter_, event))
      return false;
    chosen_.details[event].insert(detail);
    return true;
  }

  /// Skips what another label says, and messages that were still on their way when the run ended.
  void offer_all(const EventSet& events, std::size_t detail) {
    for (const Index event : events) {
      const Event& own = graph_.events[event];
      const bool is_absorbed = own.kind == Kind::invoke && chosen_.absorbed.contains(own.result);
      const bool is_clients = own.kind == Kind::result || (own.kind == Kind::role && input_.model.is_client(own.node));
      const bool is_pending = own.kind == Kind::message && graph_.flight(event).fate == Fate::in_flight;
      const bool is_restated =
          (is_clients && is_beside_fact(event)) || is_beside_result(event) || restated_.contains(event);
      if (!is_absorbed && !is_pending && !is_restated && !is_handshake(event)) offer(event, detail);
    }
  }

  /// A reply that is no refusal but makes a client send the same request to the same node again, or that second
  /// request.
  [[nodiscard]] bool is_handshake(Index event) const {
    if (!graph_.is(event, Kind::message) || graph_.events[event].invoke == none) return false;
    const Index reply = graph_.events[event].request == none ? graph_.cause(event) : event;
    if (!graph_.is(reply, Kind::message) || graph_.flight(reply).refusal) return false;
    const Event& own = graph_.events[reply];
    if (own.request == none || own.handler == none) return false;
    return std::ranges::any_of(graph_.steps[own.handler].effects, [&](Index next) {
      return graph_.is(next, Kind::message) && !chosen_.details.contains(next) &&
             graph_.events[next].invoke == own.invoke && graph_.flight(next).to == own.node &&
             graph_.flight(next).label == graph_.flight(own.request).label;
    });
  }

  void offer_group(const EventSet& events) { offer_all(events, ++groups_); }

  /// The last messages of the operation that the event's handler ended.
  [[nodiscard]] EventSet operation_around(Index event) const {
    constexpr std::size_t messages_max = 20;
    EventSet messages;
    if (graph_.events[event].step == none) return messages;
    for (const Index result : graph_.steps[graph_.events[event].step].effects) {
      if (!graph_.is(result, Kind::result)) continue;
      const Index invoke = graph_.events[result].invoke;
      for (Index each = result; each > invoke && messages.size() < messages_max; --each)
        if (graph_.is(each, Kind::message) && graph_.events[each].invoke == invoke && !graph_.events[each].is_repeat)
          messages.insert(each);
    }
    return messages;
  }

  [[nodiscard]] EventSet round_around(Index event) const {
    const Event& own = graph_.events[event];
    if (own.kind == Kind::message) {
      const Index request = own.request == none ? event : own.request;
      EventSet round = round_of(graph_, request);
      for (const Index effect : graph_.steps[graph_.events[request].step].effects)
        if (graph_.is(effect, Kind::role) && !graph_.events[effect].is_repeat) round.insert(effect);
      return round;
    }
    EventSet round = brief_explanation(graph_, event);
    if (own.kind != Kind::fault && own.kind != Kind::status) round.insert(event);
    // A reply means little without its request and the other replies.
    if (const Index cause = graph_.cause(event); graph_.is(cause, Kind::message)) round.merge(round_around(cause));
    if (graph_.is(graph_.cause(event), Kind::timer)) round.merge(effects_of(graph_, own.step, round_hops));
    if (own.kind == Kind::fact) round.merge(effects_of(graph_, own.step, 1));
    return round;
  }

  /// What else is new: before a violation, in a window that the user chose, or if the key events involve no message.
  void offer_background() {
    constexpr std::size_t pages_max = 16;
    const auto is_message = [&](const auto& entry) { return graph_.is(entry.first, Kind::message); };
    const ViewOptions& options = input_.options;
    const bool is_chosen = options.from || options.to || options.pages > 1;
    if (cited_.empty() && !is_chosen && std::ranges::any_of(chosen_.details, is_message)) return;
    std::vector<Index> events =
        events_in(graph_, {input_.window.from, cited_.empty() ? input_.window.to : graph_.time(cited_.front())});
    if (!cited_.empty()) std::ranges::reverse(events);
    const std::size_t last_group = groups_ + options.message_limit() * std::min(options.pages, pages_max);
    for (const Index event : events) {
      if (groups_ == last_group) break;
      if (chosen_.details.contains(event) || !is_background(event) || !is_allowed(input_, filter_, event)) continue;
      offer_group(graph_.is(event, Kind::message) ? broadcast_of(graph_, event) : EventSet{event});
    }
  }

  [[nodiscard]] bool is_short_failure() const {
    constexpr std::size_t messages_max = 30;
    return !cited_.empty() && input_.model.flights.size() <= messages_max;
  }

  /// In a minimized failure, even repeats matter. A system without roles shows what it does only in its state.
  [[nodiscard]] bool is_background(Index event) const {
    if (graph_.is(event, Kind::state))
      return is_short_failure() && input_.header.roles.empty() && !text_of(graph_, event).empty();
    if (graph_.is(event, Kind::message)) return is_short_failure() || !graph_.events[event].is_repeat;
    return (graph_.is(event, Kind::fact) || graph_.is(event, Kind::role)) && !graph_.events[event].is_repeat;
  }

  const ViewInput& input_;
  const EventGraph& graph_;
  Filter filter_;
  SequenceEvents chosen_;
  std::vector<Index> cited_;  // the last first
  std::vector<Index> hits_, reactions_, results_, stimuli_, implied_;
  std::map<Index, EventSet> minor_;  // see minor_group()
  EventSet restated_;                // facts that only announce a takeover
  std::size_t groups_ = 0;
};

}  // namespace

SequenceEvents sequence_events(const ViewInput& input) { return SequenceChooser(input).choose(); }

}  // namespace orrery::diagrams
