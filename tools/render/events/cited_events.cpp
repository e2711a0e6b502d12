// A violation and what it cites, as key events. Citations of events, times and log entries all lead to events of the
// simulator, each of which is shown by its most telling part. A key leads to the last operations and facts about it.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include <nlohmann/json.hpp>

#include "tools/render/events/key_event_list.hpp"
#include "tools/render/events/reported_logs.hpp"
#include "tools/render/events/state_records.hpp"
#include "tools/render/events/wording.hpp"
#include "tools/render/traffic/packets.hpp"

namespace orrery::diagrams {
namespace {

/// How well an event of the graph stands for the event of the simulator that it is part of.
enum class CitedPart : std::uint8_t { nothing, state, observation, trigger, outcome };

/// What a client does is in its operations, and its state is only their bookkeeping.
bool is_telling_state(const EventGraph& graph, Index event) {
  return graph.is(event, Event::Kind::state) && !text_of(graph, event).empty() &&
         (graph.model().operations.empty() || !graph.model().is_client(graph.events[event].node));
}

CitedPart weight_as_citation(const EventGraph& graph, Index event) {
  using enum Event::Kind;
  const Event::Kind kind = graph.events[event].kind;
  if (kind == violation || kind == note) return CitedPart::nothing;
  if (kind == state) return is_telling_state(graph, event) ? CitedPart::state : CitedPart::nothing;
  if (kind == message) return graph.flight(event).fate == Fate::delivered ? CitedPart::trigger : CitedPart::nothing;
  if (kind == role && graph.role(event).role.empty()) return CitedPart::nothing;
  if (kind == role && (graph.events[event].is_repeat || graph.model().is_client(graph.events[event].node)))
    return CitedPart::state;
  if (kind == unlabeled_fact) return CitedPart::observation;
  return kind == timer ? CitedPart::trigger : CitedPart::outcome;
}

class CitationFinder {
 public:
  CitationFinder(KeyEventList& list, Index violation)
      : list_(list),
        graph_(list.graph),
        violation_(violation),
        cites_(std::get<ClaimViolated>(graph_.record(violation).what)),
        nodes_(cites_.nodes.begin(), cites_.nodes.end()),
        numbers_(cites_.events.begin(), cites_.events.end()) {
    if (graph_.events[violation].node != none) nodes_.insert(graph_.events[violation].node);
    for (KeyEvent& key : list.events) {
      if (key.kind != KeyEvent::Kind::workload) key_of_.emplace(key.event, &key);
      if (!graph_.is(key.event, Event::Kind::log_loss)) continue;
      for (const Index report : key.repeats) key_of_.emplace(report, &key);
    }
  }

  void run() && {
    if (graph_.events[violation_].node != none) numbers_.insert(shown_number());
    find_times();
    if (cites_.index) find_entry(*cites_.index);
    cite_numbers();
    for (const std::string& key : cites_.keys) {
      if (!cites_.events.empty()) break;  // they are more exact
      cite_operations_on(key);
      cite_facts_about(key);
    }
    const bool has_only_nodes = cites_.events.empty() && cites_.times.empty() && cites_.keys.empty() && !cites_.index;
    const bool has_packets = traffic::has_packets(graph_.recording->trace.header);
    for (const std::size_t node : cites_.nodes) {
      cite_last_role(node);
      if (has_only_nodes && !has_packets) cite_last_change(node);
    }
    if (cites_.events.empty() && has_packets) cite_last_report();
    cite_unsynced_records();
    add_forgotten_state();
    list_.add(KeyEvent::Kind::violation, violation_);
  }

 private:
  [[nodiscard]] std::uint64_t shown_number() const {
    return std::ranges::find(graph_.model().violations, graph_.events[violation_].record, &ViolationMark::record)
        ->shown;
  }

  [[nodiscard]] bool is_key(Index event) const {
    return key_of_.contains(graph_.is(event, Event::Kind::result) ? graph_.events[event].invoke : event);
  }

  [[nodiscard]] bool has_both_ends_cited(Index event) const {
    const Event& own = graph_.events[event];
    const Index other_end = own.kind == Event::Kind::result ? own.invoke : own.result;
    return other_end != none && numbers_.contains(graph_.record(other_end).event);
  }

  /// Whether another event that the violation cites has a fact of the same type, which suggests that the two conflict.
  [[nodiscard]] bool has_cited_peer(Index fact) const {
    const TraceRecord& own = graph_.record(fact);
    return std::ranges::any_of(graph_.recording->trace.records, [&](const TraceRecord& record) {
      const auto* const other = std::get_if<FactObserved>(&record.what);
      return other != nullptr && record.event != own.event && other->type == std::get<FactObserved>(own.what).type &&
             std::ranges::count(cites_.events, record.event) > 0;
    });
  }

  void cite(Index event) {
    if (graph_.is(event, Event::Kind::result)) event = graph_.events[event].invoke;
    const Index result = graph_.events[event].result;
    if (!list_.window.meets(TimeSpan{graph_.time(event), graph_.time(result == none ? event : result)})) return;
    KeyEvent*& key = key_of_[event];
    if (key == nullptr) {
      key = &list_.add(KeyEvent::Kind::cited, event);
      key->end = result;
      if (result != none) key->sentence = cited_operation_sentence(graph_, event);
    }
    key->is_cited = true;
    key->is_implied = false;
  }

  void find_times() {
    const std::set<std::uint64_t> times(cites_.times.begin(), cites_.times.end());
    for (const TraceRecord& record : graph_.recording->trace.records)
      if (times.contains(static_cast<std::uint64_t>(record.time)) && record.node &&
          (nodes_.empty() || nodes_.contains(*record.node)))
        numbers_.insert(record.event);
  }

  /// Where the entry was first written and first committed, and where each cited node last wrote it.
  void find_entry(std::uint64_t index) {
    std::map<std::size_t, std::uint64_t> last_write;
    bool is_written = false;
    bool is_settled = false;
    for (const TraceRecord& record : graph_.recording->trace.records) {
      const auto* const change = std::get_if<LogChanged>(&record.what);
      if (change == nullptr || record.time == 0 || record.event > graph_.record(violation_).event) continue;
      if (change->settled >= index && !std::exchange(is_settled, true)) numbers_.insert(record.event);
      if (index < change->from || index - change->from >= change->cells.size()) continue;
      if (!std::exchange(is_written, true)) numbers_.insert(record.event);
      if (nodes_.contains(record.node.value())) last_write[record.node.value()] = record.event;
    }
    for (const auto& [node, number] : last_write) numbers_.insert(number);
  }

  [[nodiscard]] bool has_summary(Index event) const {
    const auto* const fact = std::get_if<FactObserved>(&graph_.record(event).what);
    return fact != nullptr && !fact->summary.empty();
  }

  /// A fact's summary stands for the rest of its event: the trigger, other facts and a role. But a role that is a key
  /// event stands for the decision behind it, and the summary of a Raft record leaves out the role.
  void keep_only_summarized(std::vector<Index>& events) const {
    if (std::ranges::none_of(events, [&](Index event) { return has_summary(event); })) return;
    const auto fact_of = [&](Index event) { return std::get_if<FactObserved>(&graph_.record(event).what); };
    const bool keeps_role = std::ranges::any_of(events, [&](Index event) {
      if (graph_.is(event, Event::Kind::role)) return is_key(event);
      return fact_of(event) != nullptr && fact_of(event)->type == ReportedLogs::progress_fact;
    });
    std::erase_if(events, [&](Index event) {
      if (graph_.is(event, Event::Kind::role)) return !keeps_role;
      if (fact_of(event) == nullptr) return weight_as_citation(graph_, event) == CitedPart::trigger;
      if (keeps_role && is_only_of_its_kind(graph_, event, Significance::decision)) return true;
      return !has_summary(event) && !is_key(event);
    });
  }

  /// If the violation itself gives the number, any of the event's facts may be the one that it means.
  void cite_numbers() {
    std::map<std::uint64_t, std::vector<Index>> parts;
    for (Index event = 0; event < graph_.events.size(); ++event)
      if (numbers_.contains(graph_.record(event).event)) parts[graph_.record(event).event].push_back(event);
    const auto weight = [&](Index event) { return weight_as_citation(graph_, event); };
    for (auto& [number, events] : parts) {
      const TraceFile& trace = graph_.recording->trace;
      // A lock record says what a client believes, and the message before it says why.
      if (const Index cause = graph_.cause(events.back());
          has_lock_records(trace.header) && has_labeled_messages(trace) && graph_.is(cause, Event::Kind::message))
        cite(cause);
      keep_only_summarized(events);
      // One event often has the result of an operation and the invocation of the next.
      if (std::ranges::any_of(events, [&](Index event) { return has_both_ends_cited(event); })) {
        for (const Index event : events)
          if (has_both_ends_cited(event)) cite(event);
        continue;
      }
      const Index best = std::ranges::max(events, {}, [&](Index event) {
        return std::pair(is_key(event) && weight(event) > CitedPart::state, weight(event));
      });
      if (weight(best) != CitedPart::nothing) cite(best);
      const bool is_given = std::ranges::count(cites_.events, number) > 0;
      for (const Index event : events)
        if (has_summary(event) && (is_given || weight(best) == CitedPart::observation)) cite(event);
      if (!is_given) continue;
      // The record of an invocation has the number of the event before the one that handles it.
      if (const Index cause = graph_.cause(events.front()); graph_.is(cause, Event::Kind::invoke)) cite(cause);
      for (const Index event : events)
        if (graph_.is_declared_fact(event) ||
            (weight(event) == CitedPart::observation && (weight(best) != CitedPart::outcome || has_cited_peer(event))))
          cite(event);
    }
  }

  /// The last operation with each label, since equal reads say nothing new. Operations on other keys do not count.
  void cite_operations_on(const std::string& key) {
    constexpr std::size_t labels_max = 5;
    const TraceTime until = cites_.shown.value_or(graph_.time(violation_));
    std::set<std::pair<std::string, std::string>> seen;
    for (Index event = violation_; event-- > 0;) {
      if (seen.size() == labels_max) return;
      if (!graph_.is(event, Event::Kind::invoke) || graph_.time(event) > until) continue;
      const Operation& operation = graph_.operation(event);
      const bool has_effect = operation.outcome != OperationPhase::fail;
      if (operation.key == key && has_effect && seen.emplace(operation.label, operation.result).second) cite(event);
    }
  }

  void cite_facts_about(const std::string& key) {
    constexpr std::size_t facts_max = 4;
    std::map<std::string, Index> first_report;  // by sentence
    for (Index event = violation_; event-- > 0;) {
      if (!graph_.is_declared_fact(event)) continue;
      const nlohmann::ordered_json body = std::get<FactObserved>(graph_.record(event).what).body.parse();
      if (std::find(body.begin(), body.end(), key) == body.end()) continue;
      const std::string sentence = sentence_of(graph_, event);
      if (first_report.size() == facts_max && !first_report.contains(sentence)) break;
      first_report[sentence] = event;
    }
    for (const auto& [sentence, event] : first_report) cite(event);
  }

  /// How a cited server came to have its role, if that is a key event or the end of a contest.
  void cite_last_role(std::size_t node) {
    std::vector<Index> roles;  // the last two, newest first
    for (Index event = violation_; roles.size() < 2 && event-- > 0;)
      if (graph_.is(event, Event::Kind::role) && graph_.events[event].node == node) roles.push_back(event);
    const bool has_won = roles.size() == 2 && graph_.role(roles[0]).style == RoleStyle::active &&
                         graph_.role(roles[1]).style == RoleStyle::contending && !graph_.model().is_client(node);
    if (has_won || (!roles.empty() && key_of_.contains(roles[0]))) cite(roles[0]);
  }

  /// A violation of liveness is about a change that never came, so it cites the first message after the last one.
  void cite_last_change(std::size_t node) {
    Index change = violation_;
    while (change-- > 0)
      if (graph_.events[change].node == node && is_telling_state(graph_, change)) break;
    if (change == none) return;
    for (Index step = graph_.events[change].step + 1;
         graph_.events[violation_].node == none && step < graph_.steps.size(); ++step)
      if (const Index message = graph_.steps[step].trigger;
          graph_.is(message, Event::Kind::message) && graph_.flight(message).to == node)
        return cite(message);
    const bool is_of_role = graph_.is(change - 1, Event::Kind::role) && is_key(change - 1);
    if (!is_of_role) cite(change);
  }

  /// What a program last reported before it failed.
  void cite_last_report() {
    for (Index event = violation_; event-- > 0;)
      if (graph_.events[event].node == graph_.events[violation_].node &&
          graph_.is(event, Event::Kind::unlabeled_fact) && has_summary(event))
        return cite(event);
  }

  /// The last crash that lost or kept named records, and its node's last sync before it.
  void cite_unsynced_records() {
    Index crash = none;
    for (Index event = violation_; event-- > 0;) {
      const auto* const status = std::get_if<StatusChanged>(&graph_.record(event).what);
      const auto* const fact = std::get_if<FactObserved>(&graph_.record(event).what);
      if (crash == none && status != nullptr && !(status->lost.empty() && status->kept.empty())) cite(crash = event);
      if (crash != none && fact != nullptr && fact->type == sync_fact &&
          graph_.events[event].node == graph_.events[crash].node)
        return cite(event);
    }
  }

  /// Without a log, only a node's state shows what it lost in a restart. Raw fields would be out of place in the
  /// summary of a system that describes its facts in sentences.
  void add_forgotten_state() {
    if (graph_.recording->trace.header.log) return;
    const bool has_sentences = std::ranges::any_of(graph_.recording->trace.records, [](const TraceRecord& record) {
      const auto* const fact = std::get_if<FactObserved>(&record.what);
      return fact != nullptr && !fact->summary.empty();
    });
    for (const Index event : list_.all(Event::Kind::state))
      if (graph_.is(graph_.cause(event), Event::Kind::status) && !key_of_.contains(event) &&
          !text_of(graph_, event).empty())
        list_.add(KeyEvent::Kind::harm, event).is_implied = has_sentences;
  }

  KeyEventList& list_;
  const EventGraph& graph_;
  Index violation_;
  const ClaimViolated& cites_;
  std::set<std::size_t> nodes_;
  std::set<std::uint64_t> numbers_;  // of the cited events of the simulator
  std::map<Index, KeyEvent*> key_of_;
};

}  // namespace

void add_violations(KeyEventList& list) {
  for (const Index violation : list.all(Event::Kind::violation)) CitationFinder(list, violation).run();
}

}  // namespace orrery::diagrams
