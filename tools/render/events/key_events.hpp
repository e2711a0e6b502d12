// The key events of a run: the one list from which summaries, storyboards, builds and diagrams take what matters. It
// depends on what the trace declares, and never on the wording of labels or on the size of a page.
#pragma once

#include <string>
#include <vector>

#include "tools/render/events/event_graph.hpp"

namespace orrery::diagrams {

struct KeyEvent {
  enum class Kind : std::uint8_t {
    note,
    setup,         ///< state that the scenario starts with, such as a node's log
    operation,     ///< a scripted operation, at its invocation; `end` is its result
    workload,      ///< all generated operations as one event, at the first of them
    fault,         ///< `end` is when it ends
    fault_effect,  ///< a message or request that a fault hit
    decision,      ///< a change of role, or a fact that is declared so
    harm,
    cited,  ///< any other event that a violation cites
    shown,  ///< named by the author; `end` is set if it is the time until that event
    violation,
    unresolved  ///< what still waits or is missing when the run ends; it may have no `event`
  };

  Kind kind = Kind::note;
  Instant at{};  ///< a diagram shows the key event if one of its marks has this record, or that of a repeat
  Index node = none;
  Index event = none;  ///< this and the next three are indices into EventGraph::events; `setup` has none
  Index end = none;
  Index cause = none;            ///< the direct one: a message, a timer, an operation or a restart
  std::vector<Index> repeats{};  ///< later events that are folded into this one
  bool is_cited = false;
  std::string label{};     ///< for the lane of its node: "6 elections, terms 2 to 7"
  std::string sentence{};  ///< names its nodes; has neither its time nor a final period
  /// Another key event implies it, as a win implies the candidacy before it. Summaries leave it out.
  bool is_implied = false;
  bool is_incidental = false;  ///< it has no bearing on any fault, so leading_events() drops it early
  bool is_takeover = false;    ///< a new leader or primary; leading_events() prefers it
  std::string end_sentence{};  ///< for `end`; empty if that follows at once, or is a key event itself
  /// From 1, if the diagram is about it: an entry of `show`, or a cause of the violation.
  std::size_t number = 0;
  std::vector<Index> occurrences{};  ///< of a `shown` one: all its events, `event` first
  std::string caption{};             ///< the author's, which is then also its label and its sentence
  std::set<std::string> fields{};    ///< those that the entry tests, as JSON pointers

  [[nodiscard]] bool is_interval() const { return kind == Kind::shown && end != none; }
};

/// With the event's own node, cause, label and sentence.
[[nodiscard]] KeyEvent key_event_of(const EventGraph& graph, KeyEvent::Kind kind, Index event);

/// In the order of the run, with repeats folded. Only events in the window are considered.
[[nodiscard]] std::vector<KeyEvent> key_events_of(const EventGraph& graph, TimeSpan window = {0, kNever});

/// Of a failure that cites events, only those remain, with what the author scripted, the takeovers, and the faults
/// and losses of data on the nodes involved.
void keep_causes(std::vector<KeyEvent>& keys, const EventGraph& graph);

/// A long run with random faults has more key events than anyone reads. This keeps the most important, in their order,
/// and always a violation with what it cites, even if those are more than `count`.
[[nodiscard]] std::vector<KeyEvent> leading_events(std::vector<KeyEvent> events, std::size_t count = 24);

}  // namespace orrery::diagrams
