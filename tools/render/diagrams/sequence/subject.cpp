// Every key event gets a brief explanation before any gets a full one, except that whatever a note announces comes
// first. failure.hpp explains a violation.
#include "tools/render/diagrams/sequence/subject.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/filter.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/sequence/causes.hpp"
#include "tools/render/diagrams/sequence/failure.hpp"
#include "tools/render/diagrams/time_axis.hpp"

namespace orrery::diagrams::sequence {
namespace {

constexpr std::size_t faults_max = 16;
constexpr std::size_t role_changes_max = 14;
constexpr std::size_t background_max = 60;

/// The events that the options allow, in the order of the run.
std::vector<Index> allowed_events(const EventGraph& graph, const ViewOptions& options) {
  const Filter filter(graph.story(), options.only);
  const TimeSpan window = asked_window(options, graph.story().end);
  const std::vector<std::size_t> nodes = nodes_asked_for(graph.story(), options);
  const auto has = [&](std::size_t node) { return node == none || std::ranges::binary_search(nodes, node); };
  const auto passes = [&](Index event) {
    switch (graph.events[event].kind) {
      case Event::Kind::message:
        if (graph.flight(event).to == graph.flight(event).from && graph.story().types[graph.flight(event).type].reply)
          return false;
        return filter.passes(graph.flight(event)) && has(graph.flight(event).to);
      case Event::Kind::invoke:
      case Event::Kind::result:
        return filter.operations();
      case Event::Kind::timer:
      case Event::Kind::role:
        return filter.roles();
      case Event::Kind::status:
      case Event::Kind::fault:
        return filter.faults();
      default:
        return filter.facts() || graph.is(event, Event::Kind::note);
    }
  };
  std::vector<Index> allowed;
  for (Index event = 0; event < graph.events.size(); ++event) {
    if (graph.time(event) < window.from || graph.time(event) > window.to) continue;
    if (graph.is(event, Event::Kind::violation) || (has(graph.events[event].node) && passes(event)))
      allowed.push_back(event);
  }
  return allowed;
}

/// Whether each node is a client with so few operations that a person wrote them, or the shrinker kept them.
std::vector<bool> scripted_clients(const EventGraph& graph) {
  std::vector<std::size_t> counts(graph.story().nodes.size());
  for (const Operation& operation : graph.story().operations) ++counts[operation.node];
  std::vector<bool> scripted;
  std::size_t total = 0;
  for (const std::size_t count : counts) {
    scripted.push_back(count <= scripted_operations_max);
    if (scripted.back()) total += count;
  }
  return total <= 2 * scripted_operations_max ? scripted : std::vector<bool>(counts.size());
}

std::string workload_outcome(const Story& story, TraceTime since) {
  std::size_t ended = 0;
  std::size_t succeeded = 0;
  for (const Operation& operation : story.operations) {
    if (operation.from <= since || operation.outcome == OperationPhase::invoke) continue;
    ++ended;
    if (operation.outcome == OperationPhase::ok) ++succeeded;
  }
  if (ended == 0) return {};
  return fmt::format("from {}: {} of {} succeeded", time_range_text({since, story.end}), succeeded,
                     counted(ended, "operation"));
}

class SubjectFinder {
 public:
  SubjectFinder(const EventGraph& graph, const ViewOptions& options)
      : graph_(graph), allowed_(allowed_events(graph, options)), has_start_(options.from), has_end_(options.to) {}

  Subject find() && {
    if (const std::vector<Index> violations = all({Kind::violation}); !violations.empty()) {
      violation_ = violations.front();
      subject_.evidence = evidence_of(graph_, violation_);
      subject_.evidence.events = only_allowed(std::move(subject_.evidence.events));
    }
    add_key_events();
    if (violation_ == none)
      explain_pass();
    else
      explain_failure(graph_, allowed_, subject_);
    for (EventSet& group : subject_.explanations) group = only_allowed(std::move(group));
    add_background();
    if (violation_ == none && !has_end_ && end_ == none && !subject_.events.empty())
      subject_.outcome = workload_outcome(graph_.story(), graph_.time(*subject_.events.rbegin()));
    return std::move(subject_);
  }

 private:
  using Kind = Event::Kind;

  [[nodiscard]] std::vector<Index> all(std::initializer_list<Kind> kinds) const {
    std::vector<Index> found;
    for (const Index event : allowed_)
      if (std::ranges::count(kinds, graph_.events[event].kind) > 0 && !graph_.events[event].is_repeat)
        found.push_back(event);
    return found;
  }

  [[nodiscard]] EventSet only_allowed(EventSet events) const {
    std::erase_if(events, [&](Index event) { return !std::ranges::binary_search(allowed_, event); });
    return events;
  }

  /// If there are too many, keeps the last ones of a failure, and otherwise ends the diagram after the first ones.
  void add_at_most(std::vector<Index> events, std::size_t count) {
    if (events.size() > count && violation_ == none) end_ = std::min(end_, events[count]);
    if (violation_ != none) std::ranges::reverse(events);
    events.resize(std::min(count, events.size()));
    subject_.events.insert(events.begin(), events.end());
  }

  void add_key_events() {
    EventSet& events = subject_.events;
    const std::vector<bool> scripted = scripted_clients(graph_);
    for (const Index event : all({Kind::invoke, Kind::result, Kind::note}))
      if (graph_.is(event, Kind::note) || scripted[graph_.events[event].node]) events.insert(event);
    const bool is_scripted = !events.empty();
    if (is_scripted && violation_ == none && !has_start_ && all({Kind::note}).empty()) omit_monitors();
    add_at_most(all({Kind::fault, Kind::status}), faults_max);
    // How the cluster started up is not the point of what the author does to it later.
    const Index first = events.empty() || has_start_ ? 0 : *events.begin();
    std::vector<Index> changes = all({Kind::role, Kind::log_loss});
    std::erase_if(changes, [&](Index event) { return event < first || !is_key_change(event); });
    // Nor is the only contest of a failure that is about clients.
    const auto is_win = [](const FaceMark& mark) { return mark.style == RoleStyle::active && !mark.rank.empty(); };
    if (subject_.evidence.is_about_clients && std::ranges::count_if(graph_.story().faces, is_win) == 1)
      std::erase_if(changes,
                    [&](Index event) { return graph_.is(event, Kind::role) && !graph_.role(event).rank.empty(); });
    add_at_most(changes, violation_ == none ? role_changes_max : role_changes_max / 2);
    if (!is_scripted) events.erase(events.lower_bound(end_), events.end());
    events.insert(subject_.evidence.events.begin(), subject_.evidence.events.end());
  }

  /// Where scripted operations are the point, the messages and roles of monitors are not. These are the nodes that
  /// contend for something, but neither lead nor get requests from clients. Their facts remain.
  void omit_monitors() {
    const Story& story = graph_.story();
    std::set<std::string_view> kinds;
    for (const FaceMark& mark : story.faces)
      if (mark.style == RoleStyle::contending) kinds.insert(story.nodes[mark.node].kind);
    for (const FaceMark& mark : story.faces)
      if (mark.style == RoleStyle::active) kinds.erase(story.nodes[mark.node].kind);
    for (const Flight& flight : story.flights)
      if (story.is_client(flight.from)) kinds.erase(story.nodes[flight.to].kind);
    const auto is_monitor = [&](std::size_t node) {
      return kinds.contains(story.nodes[node].kind) && !story.is_client(node);
    };
    std::erase_if(allowed_, [&](Index event) {
      const Event& own = graph_.events[event];
      if (own.kind == Kind::message) return is_monitor(own.request == none ? graph_.flight(event).to : own.node);
      return (own.kind == Kind::role || own.kind == Kind::timer) && is_monitor(own.node);
    });
  }

  /// What the system reports only after a fault or a command, and only a few times, is its reaction: a repair or a
  /// snapshot.
  void explain_reactions() {
    constexpr std::size_t occurrences_max = 3;
    const std::vector<Index> faults = all({Kind::fault});
    if (subject_.events.empty() || (faults.empty() && !graph_.is(*subject_.events.begin(), Kind::invoke))) return;
    const Index start = faults.empty() ? *subject_.events.begin() : faults.front();
    std::map<std::string, std::vector<Index>> by_type;
    for (const Index fact : all({Kind::fact}))
      by_type[std::get<FactObserved>(graph_.record(fact).what).type].push_back(fact);
    EventSet reactions;
    for (const auto& [type, facts] : by_type) {
      const auto first = std::ranges::upper_bound(facts, start);
      if (facts.size() <= occurrences_max && first != facts.end() && *first < end_ &&
          (first == facts.begin() || graph_.time(*std::prev(first)) == 0))
        reactions.insert(*first);
    }
    for (const Index fact : reactions) {
      EventSet group = causes_of(graph_, fact, round_hops);
      group.merge(effects_of(graph_, graph_.events[fact].step, 1));
      const Index invoke = graph_.cause(fact) == none ? none : graph_.events[graph_.cause(fact)].invoke;
      const bool is_of_workload = invoke != none && !subject_.events.contains(invoke);
      if (!is_of_workload) explain(std::move(group));
    }
  }

  [[nodiscard]] bool is_key_change(Index event) const {
    if (!graph_.is(event, Kind::role)) return true;
    const FaceMark& role = graph_.role(event);
    return role.role_changed || role.style == RoleStyle::contending;
  }

  /// The first new thing that happens after a note, which the note describes.
  [[nodiscard]] Index announced_by(Index note) const {
    const auto found = std::find_if(std::ranges::upper_bound(allowed_, note), allowed_.end(), [&](Index event) {
      return subject_.events.contains(event) || !effects_of(graph_, graph_.events[event].handler, 1).empty();
    });
    return found == allowed_.end() ? note : *found;
  }

  void explain(EventSet group) { subject_.explanations.push_back(std::move(group)); }

  /// How a node that was down or partitioned catches up: the first message that extends its log, if one does.
  [[nodiscard]] EventSet recovery_after(Index event) const {
    std::vector<std::size_t> nodes;
    const auto& what = graph_.record(event).what;
    if (const auto* const status = std::get_if<StatusChanged>(&what);
        status != nullptr && status->status == NodeStatus::up)
      nodes = {graph_.events[event].node};
    if (const auto* const fault = std::get_if<FaultPhase>(&what);
        fault != nullptr && !fault->start && !fault->groups.empty())
      nodes = std::ranges::min(fault->groups, {}, std::ranges::size);
    if (nodes.empty()) return {};
    for (auto next = std::ranges::upper_bound(allowed_, event); next != allowed_.end() && *next < end_; ++next) {
      if (replicates(*next) && std::ranges::count(nodes, graph_.flight(*next).to) > 0) return exchange_around(*next);
    }
    return {};
  }

  /// The message, the round before it and its reply, as far as they involve its receiver.
  [[nodiscard]] EventSet exchange_around(Index message) const {
    const std::size_t node = graph_.flight(message).to;
    EventSet round = causes_of(graph_, message, round_hops);
    round.insert(message);
    EventSet found;
    for (const Index each : round) {
      if (!graph_.is(each, Kind::message) || graph_.flight(each).to != node || graph_.events[each].handler == none)
        continue;
      found.insert(each);
      for (const Index effect : graph_.steps[graph_.events[each].handler].effects)
        if (!graph_.is(effect, Kind::state) && !graph_.is(effect, Kind::unlabeled_fact)) found.insert(effect);
    }
    return found;
  }

  /// Whether the event is a message from one server that extends the log of another.
  [[nodiscard]] bool replicates(Index event) const {
    const Event& own = graph_.events[event];
    return own.kind == Kind::message && own.handler != none && graph_.steps[own.handler].appends &&
           own.request == none && !graph_.story().is_client(own.node);
  }

  /// Where scripted writes were copied to, and the first use of each type of request that only a fault brings about.
  void explain_side_effects() {
    const Story& story = graph_.story();
    if (story.fault_spans.empty()) return;
    const bool is_scripted = !story.operations.empty() && story.operations.size() <= scripted_operations_max;
    std::set<std::size_t> types;
    std::size_t copies = 0;
    for (const Index message : all({Kind::message})) {
      const Flight& flight = graph_.flight(message);
      if (message > end_ || story.types[flight.type].reply || story.is_client(flight.from)) continue;
      const bool is_retry = graph_.cause(message) != none && graph_.events[graph_.cause(message)].is_repeat &&
                            graph_.events[graph_.cause(message)].invoke != none;
      if (is_scripted && !is_retry && flight.sent > story.operations.front().from && replicates(message) &&
          copies++ < scripted_operations_max)
        explain(broadcast_of(graph_, message));
      if (types.insert(flight.type).second && !has_start_ && flight.sent > story.fault_spans.front().from)
        explain(effects_of(graph_, graph_.events[message].step, effect_hops));
    }
  }

  /// Where the author wrote notes, only contests and what the notes announce are worth another frame.
  void explain_pass() {
    const std::vector<Index> notes = all({Kind::note});
    for (const Index event : subject_.events)
      if (graph_.is(event, Kind::role) && graph_.role(event).style == RoleStyle::contending)
        explain(brief_explanation(graph_, event));
    for (const Index note : notes) {
      EventSet group = brief_explanation(graph_, announced_by(note));
      group.merge(effects_of(graph_, graph_.events[announced_by(note)].handler, round_hops));
      group.insert(announced_by(note));
      explain(std::move(group));
    }
    const std::size_t announced = subject_.explanations.size();
    for (const Index note : notes) explain(full_explanation(graph_, announced_by(note)));
    for (const Index event : subject_.events)
      if (!graph_.is(event, Kind::fault)) explain(brief_explanation(graph_, event));
    for (const Index event : subject_.events) explain(recovery_after(event));
    if (!has_start_) explain_reactions();
    subject_.essential = notes.empty() ? subject_.explanations.size() : announced;
    for (const Index event : subject_.events) explain(brief_explanation(graph_, event));
    explain_side_effects();
    // What happens before the first fault is routine, so it gets the room that is left.
    const std::vector<Index> faults = all({Kind::fault});
    for (const bool is_routine : {false, true})
      for (const Index event : subject_.events)
        if (is_routine == (!faults.empty() && event < faults.front())) explain(full_explanation(graph_, event));
  }

  [[nodiscard]] bool is_in_flight(Index event) const {
    return graph_.is(event, Kind::message) && graph_.flight(event).fate == Fate::in_flight;
  }

  /// Facts, and then messages if the user chose the window or there is little else. A flood of either is no background.
  void add_background() {
    const EventSet& events = subject_.events;
    const bool is_open = events.empty() || violation_ != none;
    const Index first = is_open || has_start_ ? 0 : *events.begin();
    const bool ends_in_fault =
        !is_open && (graph_.is(*events.rbegin(), Kind::status) || graph_.is(*events.rbegin(), Kind::fault));
    const Index last = is_open || has_end_ || ends_in_fault ? end_ : *events.rbegin();
    const bool is_explained =
        std::ranges::any_of(subject_.explanations, [](const EventSet& group) { return group.size() > 2; });
    const bool has_messages = has_start_ || has_end_ || !is_explained;
    for (std::vector<Index> found : {all({Kind::fact, Kind::role}), has_messages ? all({Kind::message}) : all({})}) {
      std::erase_if(found, [&](Index event) {
        return event < first || event > std::min(last, subject_.evidence.last) || !is_key_change(event) ||
               is_in_flight(event);
      });
      if (found.size() > background_max && !is_open && !has_start_) continue;
      if (violation_ != none) std::ranges::reverse(found);
      found.resize(std::min(found.size(), background_max));
      for (const Index event : found)
        subject_.background.push_back(graph_.is(event, Kind::message) ? only_allowed(broadcast_of(graph_, event))
                                                                      : EventSet{event});
    }
  }

  const EventGraph& graph_;
  std::vector<Index> allowed_;
  bool has_start_;
  bool has_end_;
  Index violation_ = none;
  Index end_ = none;  // the first key event that is one too many
  Subject subject_;
};

}  // namespace

Subject subject_of(const EventGraph& graph, const ViewOptions& options) { return SubjectFinder(graph, options).find(); }

}  // namespace orrery::diagrams::sequence
