// The events of a run that a diagram can show, linked by direct cause. Vector clocks say what a node could have known,
// which after a few heartbeats is everything. This graph says what each handler reacted to.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <set>
#include <string>
#include <vector>

#include "tools/render/events/run_model.hpp"

namespace orrery::diagrams {

/// Indices into EventGraph::events, which are in the order of the run.
using EventSet = std::set<Index>;

struct Event {
  enum class Kind : std::uint8_t {
    message,  ///< `detail` is an index into RunModel::flights
    timer,
    invoke,    ///< `detail` is an index into RunModel::operations
    result,    ///< likewise
    role,      ///< `detail` is an index into RunModel::faces
    state,     ///< any other change of observable state; `detail` is the record of the state before it
    log_loss,  ///< entries are removed, or a successor lacks some; `detail` is an index into `log_losses`
    fact,
    unlabeled_fact,  ///< a routine one; only if asked for, or in a run with a violation, where it may be evidence
    status,
    fault,  ///< its start or its end
    note,
    violation
  };

  Kind kind = Kind::note;
  bool is_repeat = false;     ///< no news: a repeated message or fact, a first role, or the lack of one
  bool follows_sync = false;  ///< its node waited for the disk first
  Index origin = none;        ///< the record with its content
  Index record = none;        ///< for a message, that of its arrival or loss, if there is one
  Index detail = none;
  Index node = none;     ///< for a message, the sender
  Index step = none;     ///< the handler that produced it; none for faults and notes
  Index handler = none;  ///< the handler that it triggered
  Index request = none;  ///< for a reply: the request of its family that it most likely answers
  Index invoke = none;   ///< for a result, or a message to or from a client: the operation's invocation
  Index result = none;   ///< for an invocation
};

/// One run of a handler, together with what it sent once its writes were durable.
struct Step {
  Index trigger = none;  ///< a message, a timer, an operation or a restart
  bool appends = false;  ///< to the node's log
  std::vector<Index> effects{};
};

struct EventGraph {
  const Recording* recording = nullptr;
  std::vector<Event> events{};
  std::vector<Step> steps{};
  std::vector<std::string> log_losses{};  ///< their labels

  [[nodiscard]] const RunModel& model() const { return recording->model; }
  [[nodiscard]] const TraceRecord& record(Index event) const { return recording->trace.records[events[event].record]; }
  [[nodiscard]] TraceTime time(Index event) const { return record(event).time; }
  [[nodiscard]] bool is(Index event, Event::Kind kind) const { return event != none && events[event].kind == kind; }
  /// REQUIRES: the event is a message.
  [[nodiscard]] const Flight& flight(Index event) const { return model().flights[events[event].detail]; }
  /// REQUIRES: the event is a change of role.
  [[nodiscard]] const FaceMark& role(Index event) const { return model().faces[events[event].detail]; }
  /// REQUIRES: the event is an invocation or a result.
  [[nodiscard]] const Operation& operation(Index event) const { return model().operations[events[event].detail]; }
  /// Whether the event is a fact that the system declares to be a decision or harm. `event` may be none.
  [[nodiscard]] bool is_declared_fact(Index event) const;
  /// Whether the handler that produced the event also reported such a fact.
  [[nodiscard]] bool declares_fact(Index event) const;
  /// What triggered the handler that produced the event; may be none.
  [[nodiscard]] Index cause(Index event) const {
    return events[event].step == none ? none : steps[events[event].step].trigger;
  }
};

/// The messages that ask for an operation, and have its verb.
[[nodiscard]] EventSet requests_of(const EventGraph& graph, Index invoke);

/// The reply to an operation's only request, which says the same as its result. None for any other event.
[[nodiscard]] Index reply_with(const EventGraph& graph, Index result);

/// O(records * log records). REQUIRES: the recording outlives the graph.
[[nodiscard]] EventGraph graph_of(const Recording& recording, bool with_unlabeled_facts = false);

}  // namespace orrery::diagrams
