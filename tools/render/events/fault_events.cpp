// Faults as key events: each with its end, with the crashes and pauses that it consists of, and with the messages that
// it cost or duplicated. A node that goes down without a fault is harm.
#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <variant>

#include "tools/render/events/key_event_list.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {
namespace {

/// Whether the fault explains the loss, provided that it was active then.
bool explains_loss(const FaultPhase& fault, const Flight& flight) {
  const auto has = [](const std::vector<std::size_t>& nodes, std::size_t node) {
    return std::ranges::count(nodes, node) > 0;
  };
  if (flight.where == LossPlace::cut) {
    const auto side_of = [&](std::size_t node) {
      return std::ranges::find_if(fault.groups, [&](const auto& group) { return has(group, node); });
    };
    return std::max(side_of(flight.from), side_of(flight.to)) != fault.groups.end() &&
           side_of(flight.from) != side_of(flight.to);
  }
  if (flight.why == "dropped") return fault.verb == "drop";
  if (flight.why == "crashed") return fault.verb != "restart" && has(fault.nodes, flight.to);
  return fault.verb == "degrade" ||
         (fault.verb == flight.why && (has(fault.nodes, flight.from) || has(fault.nodes, flight.to)));
}

/// Whether each node of the fault had this status when it began.
bool finds_all(const RunModel& model, const FaultSpan& fault, NodeStatus status) {
  const auto had_status = [&](std::size_t node) {
    return std::ranges::any_of(model.statuses, [&](const StatusSpan& span) {
      return span.node == node && span.status == status && span.record < fault.record && fault.record < span.end_record;
    });
  };
  return !fault.nodes.empty() && std::ranges::all_of(fault.nodes, had_status);
}

class FaultFinder {
 public:
  explicit FaultFinder(KeyEventList& list) : list_(list), graph_(list.graph) {}

  void run() && {
    add_spans();
    add_statuses();
    add_lost_messages();
    add_duplicates();
  }

 private:
  struct Occurrence {
    const FaultSpan* span = nullptr;
    const FaultPhase* phase = nullptr;
    KeyEvent* key = nullptr;
  };

  /// A fault that keeps coming back is one key event, and starts no further phases.
  void add_spans() {
    constexpr std::size_t separate_max = 2;
    std::map<Index, Index> by_record;
    for (const Index event : list_.all(Event::Kind::fault)) by_record[graph_.events[event].record] = event;
    std::map<std::pair<std::string, std::string>, std::vector<const FaultSpan*>> recurrences;
    for (const FaultSpan& span : graph_.model().fault_spans)
      if (by_record.contains(span.record)) recurrences[{span.id, span.text}].push_back(&span);
    for (const auto& [name, spans] : recurrences) {
      const bool is_folded = spans.size() > separate_max;
      KeyEvent* key = nullptr;
      for (const FaultSpan* const span : spans) {
        const Index start = by_record.at(span->record);
        const Index end = by_record.contains(span->end_record) ? by_record.at(span->end_record) : none;
        if (is_folded && key != nullptr) {
          key->repeats.push_back(start);
        } else {
          key = &list_.add(KeyEvent::Kind::fault, start);
          key->end = end;
          list_.phase_starts.insert({start, is_folded ? start : end});
          if (is_folded)
            say_repeated(*key, spans.size(), spans.back()->from);
          else
            complete_single(*key, *span);
        }
        occurrences_[span->record] = {span, &std::get<FaultPhase>(graph_.record(start).what), key};
      }
    }
  }

  /// A crash or pause of nodes that are already stopped at most prolongs that, so its times alone would mislead.
  void complete_single(KeyEvent& key, const FaultSpan& span) const {
    if (span.end_record != none) say_until(key, span.to);
    const std::string& verb = std::get<FaultPhase>(graph_.record(key.event).what).verb;
    if (verb == "crash" && finds_all(graph_.model(), span, NodeStatus::crashed)) say_already(key, "down");
    if (verb == "pause" && finds_all(graph_.model(), span, NodeStatus::paused)) say_already(key, "paused");
  }

  /// The key event of the fault that starts in the same event of the simulator, and names the node; null if none does.
  [[nodiscard]] KeyEvent* fault_behind(Index status) const {
    const auto& records = graph_.recording->trace.records;
    for (auto each = std::make_reverse_iterator(occurrences_.lower_bound(graph_.events[status].record));
         each != occurrences_.rend() && records[each->first].event == graph_.record(status).event; ++each)
      if (std::ranges::count(each->second.span->nodes, graph_.events[status].node) > 0) return each->second.key;
    return nullptr;
  }

  void add_statuses() {
    std::map<Index, std::pair<Index, KeyEvent*>> down;  // by node: since when, and the key event that says so
    std::map<std::pair<Index, std::string>, KeyEvent*> unprovoked;
    for (const Index event : list_.all(Event::Kind::status)) {
      const auto& changed = std::get<StatusChanged>(graph_.record(event).what);
      const Index node = graph_.events[event].node;
      KeyEvent* key = fault_behind(event);
      if (key != nullptr) key->repeats.push_back(event);
      if (changed.status == NodeStatus::up) {
        const auto was_down = down.extract(node);
        if (was_down && was_down.mapped().second->end == none && key == nullptr) was_down.mapped().second->end = event;
      } else if (key != nullptr) {
        down[node] = {event, key};
        if (std::string loss = disk_loss_sentence(graph_, event); !loss.empty())
          list_.add(KeyEvent::Kind::harm, event).sentence = std::move(loss);
      } else if (changed.status != NodeStatus::paused) {
        KeyEvent*& first = unprovoked[{list_.phase_of(event), sentence_of(graph_, event)}];
        if (first != nullptr) first->repeats.push_back(event);
        if (first == nullptr) first = &list_.add(KeyEvent::Kind::harm, event);
        down[node] = {event, first};
      }
    }
    for (const auto& [name, key] : unprovoked)
      if (!key->repeats.empty()) say_repeated(*key, key->repeats.size() + 1, graph_.time(key->repeats.back()));
    for (const auto& [node, since] : down)
      list_.add_unresolved(since.first, still_down_sentence(graph_, since.first), true);
  }

  /// The first message that is not routine stands for them all. Even a heartbeat is new when it is lost for the first
  /// time, so this looks at what caused it.
  void add_lost_repeat(KeyEvent& key, Index message) const {
    const auto is_news = [&](Index event) {
      const Index cause = graph_.cause(event);
      return graph_.is(cause, Event::Kind::message) && graph_.events[cause].invoke != none &&
             graph_.operation(graph_.events[cause].invoke).scripted;
    };
    if (is_news(message) && !is_news(key.event)) {
      std::swap(key.event, message);
      key.at = {graph_.time(key.event), graph_.events[key.event].record};
      key.node = graph_.events[key.event].node;
      key.cause = graph_.cause(key.event);
    }
    key.repeats.push_back(message);
  }

  /// For each fault, one key event for each scripted operation that it hit, and one for all other messages.
  void add_lost_messages() {
    std::map<Index, Index> lost;  // by the record of the loss
    for (const Index event : list_.all(Event::Kind::message))
      if (graph_.flight(event).fate == Fate::lost) lost[graph_.events[event].record] = event;
    std::vector<Occurrence> active;
    auto next = occurrences_.begin();
    std::map<std::pair<Index, Index>, KeyEvent*> effects;  // by fault and operation
    for (const auto& [record, message] : lost) {
      const Flight& flight = graph_.flight(message);
      for (; next != occurrences_.end() && next->first < record; ++next) active.push_back(next->second);
      std::erase_if(active, [&](const Occurrence& each) { return each.span->to < flight.sent; });
      const auto fault = std::find_if(active.rbegin(), active.rend(),
                                      [&](const Occurrence& each) { return explains_loss(*each.phase, flight); });
      if (fault == active.rend()) continue;
      Index invoke = graph_.events[message].invoke;
      if (invoke != none && !graph_.operation(invoke).scripted) invoke = none;
      KeyEvent*& key = effects[{fault->key->event, invoke}];
      if (key == nullptr)
        key = &list_.add(KeyEvent::Kind::fault_effect, message);
      else
        add_lost_repeat(*key, message);
      key->is_implied = invoke == none;
    }
    for (const auto& [name, key] : effects) say_lost(graph_, *key);
  }

  /// For each fault that duplicates messages, one key event for all copies that arrive.
  void add_duplicates() {
    std::vector<Occurrence> faults;
    for (const auto& [record, each] : occurrences_)
      if (each.phase->verb == "duplicate") faults.push_back(each);
    std::map<Index, KeyEvent*> effects;  // by fault
    for (const Index message : list_.all(Event::Kind::message)) {
      const Flight& flight = graph_.flight(message);
      if (!flight.copy || flight.fate != Fate::delivered) continue;
      const auto fault = std::ranges::find_if(faults, [&](const Occurrence& each) {
        return TimeSpan{each.span->from, each.span->to}.contains(flight.sent);
      });
      if (fault == faults.end()) continue;
      KeyEvent*& key = effects[fault->key->event];
      if (key == nullptr)
        key = &list_.add(KeyEvent::Kind::fault_effect, message);
      else
        key->repeats.push_back(message);
    }
    for (const auto& [fault, key] : effects)
      if (!key->repeats.empty()) say_more_like_it(*key, key->repeats.size(), graph_.time(key->repeats.back()));
  }

  KeyEventList& list_;
  const EventGraph& graph_;
  std::map<Index, Occurrence> occurrences_;  // by the record of their start
};

}  // namespace

void add_faults(KeyEventList& list) { FaultFinder(list).run(); }

}  // namespace orrery::diagrams
