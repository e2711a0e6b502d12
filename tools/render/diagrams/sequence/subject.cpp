// Every key event gets a brief explanation before any gets a full one, except that a violation and whatever a note
// announces come first.
#include "tools/render/diagrams/sequence/subject.hpp"

#include <algorithm>
#include <ranges>
#include <sstream>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/filter.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/sequence/causes.hpp"
#include "tools/render/diagrams/sequence/event_text.hpp"
#include "tools/render/diagrams/time_axis.hpp"

namespace orrery::diagrams::sequence {
namespace {

constexpr std::size_t faults_max = 16;
constexpr std::size_t role_changes_max = 14;
constexpr std::size_t background_max = 60;
constexpr int round_hops = 2;  // a request and its reply
constexpr int effect_hops = 4;
constexpr int cause_hops = 10;

/// The events that the options allow, in the order of the run.
std::vector<Index> allowed_events(const EventGraph& graph, const ViewOptions& options) {
  const Filter filter(graph.story(), options.only);
  const TimeSpan window = asked_window(options, graph.story().end);
  const std::vector<std::size_t> nodes = nodes_asked_for(graph.story(), options);
  const auto has = [&](std::size_t node) { return node == none || std::ranges::binary_search(nodes, node); };
  const auto passes = [&](Index event) {
    switch (graph.events[event].kind) {
      case Event::Kind::message:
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
      explain_failure();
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
    add_at_most(all({Kind::fault, Kind::status}), faults_max);
    // How the cluster started up is not the point of what the author does to it later.
    const Index first = events.empty() || has_start_ ? 0 : *events.begin();
    std::vector<Index> changes = all({Kind::role, Kind::truncation});
    std::erase_if(changes, [&](Index event) { return event < first || !is_key_change(event); });
    add_at_most(changes, violation_ == none ? role_changes_max : role_changes_max / 2);
    if (!is_scripted) events.erase(events.lower_bound(end_), events.end());
    events.insert(subject_.evidence.events.begin(), subject_.evidence.events.end());
  }

  [[nodiscard]] bool is_key_change(Index event) const {
    if (!graph_.is(event, Kind::role)) return true;
    const FaceMark& role = graph_.role(event);
    return role.role_changed || role.style == RoleStyle::contending;
  }

  /// The first broadcast that was lost after a fault.
  [[nodiscard]] EventSet first_loss_after(Index fault) const {
    for (auto next = std::ranges::upper_bound(allowed_, fault); next != allowed_.end(); ++next) {
      if (graph_.is(*next, Kind::fault)) break;
      if (graph_.is(*next, Kind::message) && graph_.flight(*next).fate == Fate::lost)
        return broadcast_of(graph_, *next);
    }
    return {};
  }

  /// A client may first open a session, which says nothing about its operation. The request has the verb or the key.
  [[nodiscard]] bool is_sent_at_once(Index invoke) const {
    std::istringstream label(text_of(graph_, invoke));
    for (std::string word; label >> word;)
      for (const Index effect : graph_.steps[graph_.events[invoke].handler].effects)
        if (graph_.is(effect, Kind::message) && has_word(graph_.flight(effect).label, word)) return true;
    return false;
  }

  [[nodiscard]] EventSet brief_explanation(Index event) const {
    const Event& own = graph_.events[event];
    if (own.kind == Kind::fault) return first_loss_after(event);
    if (own.kind == Kind::invoke)
      return is_sent_at_once(event) ? effects_of(graph_, own.handler, round_hops) : EventSet();
    if (own.kind == Kind::status) return effects_of(graph_, own.handler, 0);
    const RoleStyle style = own.kind == Kind::role ? graph_.role(event).style : RoleStyle::other;
    EventSet found =
        causes_of(graph_, event, style == RoleStyle::active || own.kind == Kind::violation ? round_hops : 1);
    if (style == RoleStyle::contending) found.merge(effects_of(graph_, own.step, round_hops));
    return found;
  }

  [[nodiscard]] EventSet full_explanation(Index event) const {
    EventSet found = causes_of(graph_, event, cause_hops);
    found.merge(effects_of(graph_, graph_.events[event].handler, effect_hops));
    return found;
  }

  /// The first new thing that happens after a note, which the note describes.
  [[nodiscard]] Index announced_by(Index note) const {
    const auto found = std::find_if(std::ranges::upper_bound(allowed_, note), allowed_.end(), [&](Index event) {
      return subject_.events.contains(event) || !effects_of(graph_, graph_.events[event].handler, 1).empty();
    });
    return found == allowed_.end() ? note : *found;
  }

  /// The last messages that a node received and sent, and the last that did not reach it.
  void explain_node(Index node) {
    constexpr int messages_max = 2;
    int received = 0;
    int missed = 0;
    int sent = 0;
    for (auto each = allowed_.rbegin(); each != allowed_.rend(); ++each) {
      if (!graph_.is(*each, Kind::message) || graph_.events[*each].is_repeat || subject_.events.contains(*each))
        continue;
      const Flight& flight = graph_.flight(*each);
      if (flight.from != node && flight.to != node) continue;
      if (flight.from == node && flight.fate == Fate::in_flight) continue;
      int& arrivals = flight.fate == Fate::delivered ? received : missed;
      if ((flight.from == node ? sent : arrivals)++ < messages_max) explain(broadcast_of(graph_, *each));
    }
  }

  void explain(EventSet group) { subject_.explanations.push_back(only_allowed(std::move(group))); }

  /// The contests that came before the subject, the last first.
  void explain_earlier_contests() {
    std::vector<Index> wins = all({Kind::role});
    std::erase_if(wins,
                  [&](Index event) { return graph_.role(event).style != RoleStyle::active || !is_key_change(event); });
    std::ranges::reverse(wins);
    wins.resize(std::min(wins.size(), role_changes_max));
    for (const Index win : wins) {
      EventSet group = brief_explanation(win);
      const bool is_contest = std::ranges::any_of(group, [&](Index each) {
        return graph_.is(each, Kind::role) && graph_.role(each).style == RoleStyle::contending;
      });
      group.insert(win);
      if (is_contest) explain(std::move(group));
    }
  }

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
      if (is_scripted && flight.sent > story.operations.front().from && replicates(message) &&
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
        explain(brief_explanation(event));
    for (const Index note : notes) {
      EventSet group = brief_explanation(announced_by(note));
      group.merge(effects_of(graph_, graph_.events[announced_by(note)].handler, round_hops));
      group.insert(announced_by(note));
      explain(std::move(group));
    }
    const std::size_t announced = subject_.explanations.size();
    for (const Index note : notes) explain(full_explanation(announced_by(note)));
    for (const Index event : subject_.events)
      if (!graph_.is(event, Kind::fault)) explain(brief_explanation(event));
    for (const Index event : subject_.events) explain(recovery_after(event));
    subject_.essential = notes.empty() ? subject_.explanations.size() : announced;
    for (const Index event : subject_.events) explain(brief_explanation(event));
    explain_side_effects();
    for (const Index event : subject_.events) explain(full_explanation(event));
  }

  void explain_failure() {
    const std::vector<Index> evidence(subject_.evidence.events.rbegin(), subject_.evidence.events.rend());
    const std::vector<Index> rest(subject_.events.rbegin(), subject_.events.rend());
    explain(causes_of(graph_, violation_, effect_hops));
    for (const Index event : subject_.evidence.history)
      if (graph_.is(event, Kind::message)) explain({event});
    for (const Index event : evidence) explain(brief_explanation(event));
    for (const Index event : subject_.evidence.history) {
      const Index cause = graph_.cause(event);
      const bool is_requested = graph_.is(cause, Kind::message) && graph_.events[cause].request == none;
      if (graph_.time(event) > 0) explain(is_requested ? EventSet{event, cause} : EventSet{event});
    }
    for (const Index event : evidence) explain(causes_of(graph_, event, effect_hops));
    subject_.essential = subject_.explanations.size();
    for (const Index node : subject_.evidence.nodes) explain_node(node);
    for (const Index event : rest) explain(brief_explanation(event));
    for (const Index event : evidence) explain(full_explanation(event));
    explain_earlier_contests();
    for (const Index event : rest) explain(full_explanation(event));
  }

  [[nodiscard]] bool is_in_flight(Index event) const {
    return graph_.is(event, Kind::message) && graph_.flight(event).fate == Fate::in_flight;
  }

  /// Facts come before messages. A flood of either is no background for key events.
  void add_background() {
    const EventSet& events = subject_.events;
    const bool is_open = events.empty() || violation_ != none;
    const Index first = is_open || has_start_ ? 0 : *events.begin();
    const bool ends_in_fault =
        !is_open && (graph_.is(*events.rbegin(), Kind::status) || graph_.is(*events.rbegin(), Kind::fault));
    const Index last = is_open || has_end_ || ends_in_fault ? end_ : *events.rbegin();
    for (std::vector<Index> found : {all({Kind::fact, Kind::role}), all({Kind::message})}) {
      std::erase_if(found, [&](Index event) {
        return event < first || event > last || !is_key_change(event) || is_in_flight(event);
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
