// One pass over the records. A record belongs to the handler that its node ran last, because handlers never overlap.
#include "tools/render/events/event_graph.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>

#include "tools/render/events/label_meaning.hpp"
#include "tools/render/events/log_losses.hpp"
#include "tools/render/events/state_records.hpp"

namespace orrery::diagrams {
namespace {

class GraphBuilder {
 public:
  GraphBuilder(const Recording& recording, bool with_unlabeled_facts)
      : graph_{&recording},
        model_(recording.model),
        has_unlabeled_facts_(with_unlabeled_facts || !model_.violations.empty()),
        roles_(model_),
        logs_(model_),
        nodes_(model_.nodes.size()) {}

  EventGraph build() && {
    for (const TraceRecord& record : graph_.recording->trace.records) {
      std::visit([&](const auto& what) { this->take(record, what); }, record.what);
      ++record_;
    }
    return std::move(graph_);
  }

 private:
  using Kind = Event::Kind;

  struct Requests {
    std::vector<Index> unanswered;
    Index last = none;
  };

  struct NodeState {
    Index step = none;
    TraceTime step_time = -1;
    std::vector<Index> writers;  // the steps that changed its state since the last sync
    std::vector<Index> synced;   // during a sync: the steps that waited for it
    bool is_syncing = false;
    Index face = none;  // a record
    Index invoke = none;
    bool was_down = false;
  };

  Index add(const TraceRecord& record, Kind kind, Index detail = none) {
    graph_.events.push_back({.kind = kind,
                             .origin = record_,
                             .record = record_,
                             .detail = detail,
                             .node = record.node ? static_cast<Index>(*record.node) : none});
    return static_cast<Index>(graph_.events.size() - 1);
  }

  void begin_step(const TraceRecord& record, Index trigger) {
    NodeState& node = nodes_[record.node.value()];
    node.step = static_cast<Index>(graph_.steps.size());
    node.step_time = record.time;
    node.synced.clear();
    node.is_syncing = false;
    graph_.steps.push_back({trigger});
    if (trigger != none) graph_.events[trigger].handler = node.step;
  }

  Event& add_effect(const TraceRecord& record, Kind kind, Index detail = none, Index step = none) {
    const NodeState& node = nodes_[record.node.value()];
    if (node.step == none || node.step_time != record.time) begin_step(record, none);
    if (step == none) step = node.step;
    graph_.steps[step].effects.push_back(add(record, kind, detail));
    graph_.events.back().step = step;
    graph_.events.back().follows_sync = node.is_syncing;
    return graph_.events.back();
  }

  void take(const TraceRecord& /*record*/, const auto& /*not_drawn*/) {}

  /// Replies that waited for a sync leave in the order of their requests. Any other answers the last request.
  Index request_of(const Flight& reply) {
    auto& [unanswered, last] = requests_[{reply.to, reply.from, model_.types[reply.type].family}];
    const std::vector<Index>& synced = nodes_[reply.from].synced;
    if (!synced.empty())
      std::erase_if(unanswered, [&](Index request) { return graph_.events[request].handler < synced.front(); });
    const Index request = synced.empty() || unanswered.empty() ? last : unanswered.front();
    std::erase(unanswered, request);
    return request;
  }

  void take(const TraceRecord& record, const Sent& sent) {
    const Flight& flight = model_.flights[flights_];
    const Index request = model_.types[flight.type].reply ? request_of(flight) : none;
    const Index handler = request == none ? none : graph_.events[request].handler;
    const std::vector<Index>& synced = nodes_[flight.from].synced;
    const bool waited = handler != none && !synced.empty() && handler >= synced.front();
    in_flight_[sent.message] = static_cast<Index>(graph_.events.size());
    Event& event = add_effect(record, Kind::message, flights_++, waited ? handler : none);
    event.request = request;
    event.invoke = nodes_[model_.is_client(flight.from) ? flight.from : flight.to].invoke;
    event.is_repeat = !seen_messages_.emplace(flight.from, flight.to, flight.fate, event.invoke, flight.label).second &&
                      (request == none || (graph_.events[request].is_repeat && event.step == handler));
    // A request that is passed on is as new as its cause, and so is one that a client is told to send again.
    const Index cause = graph_.steps[event.step].trigger;
    if (graph_.is(cause, Kind::message) && !graph_.events[cause].is_repeat &&
        (model_.is_client(flight.from) || graph_.events[cause].request == none))
      event.is_repeat = false;
  }

  Index end_flight(std::uint64_t message) {
    const auto entry = in_flight_.extract(message);
    if (!entry) return none;
    graph_.events[entry.mapped()].record = record_;
    return entry.mapped();
  }

  void take(const TraceRecord& record, const Delivered& delivered) {
    const Index message = end_flight(delivered.message);
    begin_step(record, message);
    if (message == none) return;
    const Flight& flight = graph_.flight(message);
    const TraceMessageType& type = model_.types[flight.type];
    if (type.reply) return;
    constexpr std::size_t unanswered_max = 16;  // many messages never get a reply
    auto& [unanswered, last] = requests_[{flight.from, flight.to, type.family}];
    if (unanswered.size() == unanswered_max) unanswered.erase(unanswered.begin());
    unanswered.push_back(message);
    last = message;
  }

  void take(const TraceRecord& /*record*/, const Lost& lost) { end_flight(lost.message); }
  void take(const TraceRecord& record, const TimerFired& /*timer*/) { begin_step(record, add(record, Kind::timer)); }
  void take(const TraceRecord& record, const NoteSaid& /*note*/) { add(record, Kind::note); }

  void take(const TraceRecord& record, const Durable& /*sync*/) {
    NodeState& node = nodes_[record.node.value()];
    node.synced = std::exchange(node.writers, {});
    node.is_syncing = true;
    if (!node.synced.empty()) node.step = node.synced.back();
    node.step_time = record.time;
  }

  void take(const TraceRecord& record, const FaceChanged& /*face*/) {
    NodeState& node = nodes_[record.node.value()];
    if (const FaceMark* const role = roles_.at(record); role != nullptr) {
      add_effect(record, Kind::role, static_cast<Index>(role - model_.faces.data())).is_repeat =
          node.face == none || role->words().empty();
      // Under load, every candidate lacks the last few entries.
      if (role->style == RoleStyle::active ||
          (role->style == RoleStyle::contending && (model_.operations.empty() || model_.operations.back().scripted)))
        add_log_loss(record, "lacks ", logs_.missing(role->node, role->style == RoleStyle::active));
    }
    if (node.face != none) add_effect(record, Kind::state, node.face);
    node.face = record_;
    const Index trigger = node.step == none ? none : graph_.steps[node.step].trigger;
    const bool is_start = trigger == none || graph_.is(trigger, Kind::status);
    if (!node.is_syncing && !is_start) node.writers.push_back(node.step);
  }

  void add_log_loss(const TraceRecord& record, const std::string& verb, const std::string& entries) {
    if (entries.empty()) return;
    add_effect(record, Kind::log_loss, static_cast<Index>(graph_.log_losses.size()));
    graph_.log_losses.push_back(verb + entries);
  }

  void take(const TraceRecord& record, const LogChanged& log) {
    const std::size_t node = record.node.value();
    const Index step = nodes_[node].step_time == record.time ? nodes_[node].step : none;
    const Index cause = step == none ? none : graph_.steps[step].trigger;
    std::optional<std::size_t> source;
    if (graph_.is(cause, Kind::message) && graph_.events[cause].request == none &&
        model_.nodes[graph_.events[cause].node].kind == model_.nodes[node].kind)
      source = graph_.events[cause].node;
    add_log_loss(record, graph_.is(cause, Kind::status) ? "has lost " : "discards ", logs_.apply(node, log, source));
    if (!log.cells.empty() && step != none) graph_.steps[step].appends = true;
  }

  void take(const TraceRecord& record, const FactObserved& fact) {
    if (!fact.label.empty() || fact.significance != Significance::routine)
      add_effect(record, Kind::fact).is_repeat =
          fact.type == sync_fact || !seen_facts_.emplace(record.node.value(), fact.label, fact.body.text()).second;
    else if (has_unlabeled_facts_)
      add_effect(record, Kind::unlabeled_fact).is_repeat = true;
  }

  void take(const TraceRecord& record, const OperationStep& step) {
    if (step.phase == OperationPhase::invoke) {
      const Index invoke = add(record, Kind::invoke, operations_++);
      open_operations_[step.id] = invoke;
      nodes_[record.node.value()].invoke = invoke;
      begin_step(record, invoke);
    } else if (const auto open = open_operations_.extract(step.id)) {
      add_effect(record, Kind::result, graph_.events[open.mapped()].detail).invoke = open.mapped();
      graph_.events[open.mapped()].result = static_cast<Index>(graph_.events.size() - 1);
      nodes_[record.node.value()].invoke = none;
    }
  }

  void take(const TraceRecord& record, const StatusChanged& changed) {
    const bool is_down = changed.status != NodeStatus::up;
    const bool was_down = std::exchange(nodes_[record.node.value()].was_down, is_down);
    if (changed.status == NodeStatus::crashed) nodes_[record.node.value()].writers.clear();
    if (changed.status == NodeStatus::halted)
      add_effect(record, Kind::status);
    else
      begin_step(record, is_down || was_down ? add(record, Kind::status) : none);
  }

  void take(const TraceRecord& record, const FaultPhase& fault) {
    if (is_fault(fault) && (fault.verb != "op" || label_parts(fault).is_note)) add(record, Kind::fault);
  }

  void take(const TraceRecord& record, const ClaimViolated& /*violation*/) {
    if (record.node)
      add_effect(record, Kind::violation);
    else
      add(record, Kind::violation);
  }

  EventGraph graph_;
  const RunModel& model_;
  bool has_unlabeled_facts_;
  FaceCursor roles_;
  LogLosses logs_;
  std::vector<NodeState> nodes_;
  Index record_ = 0;
  Index flights_ = 0;
  Index operations_ = 0;
  std::map<std::uint64_t, Index> in_flight_;
  std::map<std::string_view, Index> open_operations_;
  std::map<std::tuple<std::size_t, std::size_t, std::size_t>, Requests> requests_;  // by sender, receiver and family
  std::set<std::tuple<std::size_t, std::size_t, Fate, Index, std::string_view>> seen_messages_;
  std::set<std::tuple<std::size_t, std::string_view, std::string_view>> seen_facts_;
};

}  // namespace

bool EventGraph::is_declared_fact(Index event) const {
  return is(event, Event::Kind::fact) &&
         std::get<FactObserved>(record(event).what).significance != Significance::routine;
}

bool EventGraph::declares_fact(Index event) const {
  return std::ranges::any_of(steps[events[event].step].effects, [&](Index each) { return is_declared_fact(each); });
}

/// If another node answered in the end, that request takes the place of the first, whose receiver would seem to have
/// answered.
EventSet requests_of(const EventGraph& graph, Index invoke) {
  const auto is_request = [&](Index event) {
    const auto verb = [](const std::string& label) { return label.substr(0, label.find(' ')); };
    return graph.is(event, Event::Kind::message) &&
           verb(graph.flight(event).label) == verb(graph.operation(invoke).label);
  };
  EventSet first;
  for (const Index effect : graph.steps[graph.events[invoke].handler].effects)
    if (is_request(effect)) first.insert(effect);
  const Index result = graph.events[invoke].result;
  const Index reply = result == none ? none : graph.cause(result);
  const Index answered = reply == none ? none : graph.events[reply].request;
  const auto has_same_receiver = [&](Index event) { return graph.flight(event).to == graph.flight(answered).to; };
  return is_request(answered) && std::ranges::none_of(first, has_same_receiver) ? EventSet{answered} : first;
}

Index reply_with(const EventGraph& graph, Index result) {
  const Index reply = graph.is(result, Event::Kind::result) ? graph.cause(result) : none;
  const Index request = reply == none ? none : graph.events[reply].request;
  if (request == none) return none;
  const EventSet requests = requests_of(graph, graph.events[result].invoke);
  return requests.size() == 1 && graph.flight(*requests.begin()).label == graph.flight(request).label ? reply : none;
}

EventGraph graph_of(const Recording& recording, bool with_unlabeled_facts) {
  return GraphBuilder(recording, with_unlabeled_facts).build();
}

}  // namespace orrery::diagrams
