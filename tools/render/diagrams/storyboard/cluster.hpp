// The state of a cluster at one point of a run, rebuilt by replaying its trace.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/render/diagrams/log_moments.hpp"

namespace orrery::diagrams::storyboard {

struct Role {
  std::string name;
  RoleStyle style = RoleStyle::other;
  std::string rank;                 // the term or epoch; empty if there is none
  std::optional<std::size_t> vote;  // the node that the state summary's `voted_for` field names
};

struct NodeState {
  bool has_started = false;
  NodeStatus status = NodeStatus::up;
  Role role;
  LogState log;
  std::map<std::string, std::string> pending;  // the labels of unfinished operations, by ID
};

// A message and what has become of it so far.
struct Transfer {
  std::size_t from = 0;
  const Sent* sent = nullptr;
  Fate fate = Fate::in_flight;
  std::size_t record = 0;  // the one that sent, delivered or lost it
};

// A sender and a receiver.
using Route = std::pair<std::size_t, std::size_t>;

// Copy it to take a snapshot. The trace must outlive it.
class Cluster {
 public:
  explicit Cluster(const TraceFile& trace) : trace_(&trace), nodes_(trace.header.nodes.size()) {}

  // Applies all records before `position`. REQUIRES: position <= the number of records.
  void advance_to(std::size_t position);

  [[nodiscard]] std::size_t position() const { return position_; }
  [[nodiscard]] const NodeState& node(std::size_t index) const { return nodes_[index]; }
  // The faults that have started and not ended.
  [[nodiscard]] const std::vector<const FaultPhase*>& faults() const { return faults_; }
  // By message ID.
  [[nodiscard]] const std::map<std::uint64_t, Transfer>& in_flight() const { return in_flight_; }
  // The message that was last delivered or lost on each route.
  [[nodiscard]] const std::map<Route, Transfer>& finished() const { return finished_; }
  // The votes cast for a node in its current term, whether or not it has received them.
  [[nodiscard]] std::size_t votes_for(std::size_t node) const;
  // When the node will time out and become a candidate. A trace does not record when timers are set, so this is known
  // only if no message, which might reset the timer, reaches the node before then. O(records until its next message).
  [[nodiscard]] std::optional<TraceTime> contest_timeout(std::size_t node) const;

 private:
  void replay(const TraceRecord& record);
  void finish(std::uint64_t message, Fate fate);
  void track(const FaultPhase& fault);

  const TraceFile* trace_;
  std::size_t position_ = 0;
  std::vector<NodeState> nodes_;
  std::vector<const FaultPhase*> faults_;
  std::map<std::uint64_t, Transfer> in_flight_;
  std::map<Route, Transfer> finished_;
  std::map<std::pair<std::size_t, std::string>, std::set<std::size_t>> voters_;  // by candidate and term
};

// REQUIRES: the record is of a kind that belongs to a node.
[[nodiscard]] inline std::size_t node_of(const TraceRecord& record) { return record.node.value_or(0); }

// Whether the interval is a service's record of which node holds which resource.
[[nodiscard]] inline bool is_lock(const TraceInterval& kind) {
  return kind.truth && !kind.ends.empty() && !kind.whom.empty() && !kind.of.empty();
}

[[nodiscard]] Role role_in(const TraceHeader& header, const FaceChanged& face);
[[nodiscard]] std::string status_name(NodeStatus status);
[[nodiscard]] std::string fault_name(const FaultPhase& fault);
// Whether the fault shows as the status of its nodes.
[[nodiscard]] bool changes_status(const FaultPhase& fault);
// The positions of the fault's groups that contain the node.
[[nodiscard]] std::vector<std::size_t> groups_with(const FaultPhase& fault, std::size_t node);
// REQUIRES: the message is part of the story.
[[nodiscard]] const TraceMessageType& type_of(const Story& story, const Sent& sent);

}  // namespace orrery::diagrams::storyboard
