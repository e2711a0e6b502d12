// The records of a trace, joined into things that have a beginning and an end. A send and its arrival become one
// flight, two changes of status a span, and the two phases of a partition a cut.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/render/events/records.hpp"

namespace orrery::diagrams {

enum class Fate { delivered, lost, in_flight };

struct Flight {
  std::uint64_t message = 0, event = 0;
  std::size_t from = 0, to = 0;
  std::size_t type = 0;  // an index into RunModel::types
  std::string label;
  TraceTime sent = 0;
  TraceTime ended = kNever;  // delivered or lost
  Fate fate = Fate::in_flight;
  LossPlace where = LossPlace::sender;  // if lost
  std::string why;                      // if lost
  bool copy = false;                    // a duplicate made by the network
  bool refusal = false;
  Index record = none, end_record = none;
};

// A face that differs from the one before in its role or its rank, or the first after a start.
struct FaceMark {
  std::size_t node = 0;
  TraceTime time = 0;
  std::uint64_t event = 0;
  std::string role;
  RoleStyle style = RoleStyle::other;
  std::string rank;  // "T2"; empty if the system has none
  bool role_changed = false;
  Index record = none;

  [[nodiscard]] std::string words() const { return role + (role.empty() || rank.empty() ? "" : " ") + rank; }
};

struct StatusSpan {
  std::size_t node = 0;
  NodeStatus status = NodeStatus::crashed;  // never up
  TraceTime from = 0, to = kNever;
  std::string why;
  Index record = none, end_record = none;
};

struct Cut {
  std::string label;
  TraceTime from = 0, to = kNever;
  std::vector<std::vector<std::size_t>> groups;
  bool one_way = false;  // what the first group sends does not reach the second; the second reaches the first

  // In their order: nodes with the same are on the same side.
  [[nodiscard]] std::vector<std::size_t> groups_with(std::size_t node) const;
};

// A fault from its beginning to its end. A crash ends when its last node is up again.
struct FaultSpan {
  TraceTime from = 0, to = kNever;
  std::string text;
  std::vector<std::size_t> nodes;
  bool moment = false;          // it has no duration: `to` is `from`
  bool seen_otherwise = false;  // as a cut, or as a change of status
  std::string id;               // those of a fault that comes again are the same
  Index record = none, end_record = none;
};

// The scenario says what comes next.
struct NoteMark {
  TraceTime time = 0;
  std::string text;
};

struct Operation {
  std::size_t node = 0;
  std::string label;
  TraceTime from = 0, to = kNever;
  OperationPhase outcome = OperationPhase::invoke;  // invoke: not ended
  std::string result;                               // what it got, in words; empty: nothing to tell
  bool scripted = false;
  Index record = none, end_record = none;
  std::string key{};  // the key or lock that it is about, if known
};

struct ViolationMark {
  std::optional<std::size_t> node;
  TraceTime time = 0;
  std::uint64_t event = 0;
  std::string claim, evidence;
  std::uint64_t shown = 0;  // the event of the node that the evidence is of: `event`, or an earlier one
  std::string title{};      // the claim in plain English, or its name
  Index record = none;
};

struct RunModel {
  std::vector<TraceNode> nodes;
  std::vector<TraceMessageType> types;  // those of the header, then any that only the events name
  std::vector<Flight> flights;          // in the order of sending
  std::vector<FaceMark> faces;
  std::vector<StatusSpan> statuses;
  std::vector<Cut> cuts;
  std::vector<FaultSpan> fault_spans;  // of every fault, in the order of their beginnings
  std::set<std::size_t> reporters;     // the nodes that have a fact with a label
  std::vector<Operation> operations;
  std::vector<ViolationMark> violations;
  TraceTime end = 0;  // the last moment of the run
  std::vector<NoteMark> notes;
  bool goes_on = false;     // the records continue past the violation that ended the run
  bool is_excerpt = false;  // the run continues after `end`
  // Set if routine traffic was dropped from the records of a long run, to save memory.
  std::optional<std::size_t> messages_dropped;

  [[nodiscard]] bool is_client(std::size_t node) const { return nodes[node].kind == "client"; }
};

// Walks through a trace beside its model, which has compared each face with the one before it. The model must outlive
// it.
class FaceCursor {
 public:
  explicit FaceCursor(const RunModel& model) : model_(&model) {}

  // The mark of this record; null: it has none. REQUIRES: is called for every record, in the order of the trace.
  [[nodiscard]] const FaceMark* at(const TraceRecord& record);

 private:
  const RunModel* model_;
  std::size_t next_ = 0;
};

// O(records * log records).
[[nodiscard]] RunModel model_of(const TraceFile& trace);

// A trace and the model derived from it, computed once for any number of views.
struct Recording {
  TraceFile trace;
  RunModel model;
};

[[nodiscard]] Recording recording_of(TraceFile trace);

}  // namespace orrery::diagrams
