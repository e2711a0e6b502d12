// Keeps only what a frame can show, so a snapshot is small however many messages the run has.
#include "tools/render/diagrams/storyboard/cluster.hpp"

#include <algorithm>
#include <span>
#include <variant>

#include "sim/trace/reading.hpp"

namespace orrery::diagrams::storyboard {

void Cluster::advance_to(std::size_t position) {
  for (; position_ < position; ++position_) replay(trace_->records[position_]);
}

void Cluster::replay(const TraceRecord& record) {
  if (const auto* fault = std::get_if<FaultPhase>(&record.what)) track(*fault);
  if (const auto* lost = std::get_if<Lost>(&record.what)) finish(lost->message, Fate::lost);
  if (!record.node) return;
  const std::size_t index = *record.node;
  NodeState& node = nodes_[index];
  if (const auto* sent = std::get_if<Sent>(&record.what)) {
    in_flight_[sent->message] = {index, sent, Fate::in_flight, position_};
  } else if (const auto* delivered = std::get_if<Delivered>(&record.what)) {
    finish(delivered->message, Fate::delivered);
  } else if (const auto* face = std::get_if<FaceChanged>(&record.what)) {
    node.has_started = true;
    node.role = role_in(trace_->header, *face);
    if (const auto vote = node.role.vote) voters_[{*vote, node.role.rank}].insert(index);
  } else if (const auto* log = std::get_if<LogChanged>(&record.what)) {
    diagrams::apply(*log, node.log);
  } else if (const auto* status = std::get_if<StatusChanged>(&record.what)) {
    node.status = status->status;
  } else if (const auto* step = std::get_if<OperationStep>(&record.what)) {
    node.pending.erase(step->id);
    if (step->phase == OperationPhase::invoke) node.pending[step->id] = step->label;
  }
}

void Cluster::finish(std::uint64_t message, Fate fate) {
  const auto found = in_flight_.find(message);
  if (found == in_flight_.end()) return;
  const Transfer& transfer = found->second;
  finished_[{transfer.from, transfer.sent->to}] = {transfer.from, transfer.sent, fate, position_};
  in_flight_.erase(found);
}

void Cluster::track(const FaultPhase& fault) {
  if (fault.once || !is_fault(fault)) return;
  if (fault.start) {
    faults_.push_back(&fault);
    return;
  }
  const auto started = std::ranges::find_if(faults_, [&](const FaultPhase* other) {
    return other->id == fault.id && other->label == fault.label && other->nodes == fault.nodes;
  });
  if (started != faults_.end()) faults_.erase(started);
}

std::size_t Cluster::votes_for(std::size_t node) const {
  const auto voters = voters_.find({node, nodes_[node].role.rank});
  return voters == voters_.end() ? 0 : voters->second.size();
}

std::optional<TraceTime> Cluster::contest_timeout(std::size_t node) const {
  const Role& before = nodes_[node].role;
  std::optional<std::uint64_t> fired;
  for (const TraceRecord& record : std::span(trace_->records).subspan(position_)) {
    if (record.node != node) continue;
    if (std::holds_alternative<Delivered>(record.what) || std::holds_alternative<StatusChanged>(record.what)) break;
    if (fired && fired != record.event) break;
    if (std::holds_alternative<TimerFired>(record.what)) fired = record.event;
    const auto* face = std::get_if<FaceChanged>(&record.what);
    if (face == nullptr || !fired) continue;
    const Role after = role_in(trace_->header, *face);
    if (after.style == RoleStyle::contending && (after.name != before.name || after.rank != before.rank))
      return record.time;
  }
  return std::nullopt;
}

Role role_in(const TraceHeader& header, const FaceChanged& face) {
  std::string name = face.role;
  std::ranges::replace(name, '_', '-');
  return {name, trace::style_of(header, face), header.rank ? face.face.member(header.rank->field).value_or("") : "",
          node_called(header.nodes, face.face.member("voted_for").value_or(""))};
}

std::string status_name(NodeStatus status) {
  if (status == NodeStatus::crashed) return "crashed";
  if (status == NodeStatus::paused) return "paused";
  return status == NodeStatus::halted ? "halted" : "up";
}

std::string fault_name(const FaultPhase& fault) { return fault.label.empty() ? fault.verb : fault.label; }

bool changes_status(const FaultPhase& fault) {
  return fault.verb == "crash" || fault.verb == "pause" || fault.verb == "restart";
}

std::vector<std::size_t> groups_with(const FaultPhase& fault, std::size_t node) {
  return Cut{{}, 0, kNever, fault.groups}.groups_with(node);
}

const TraceMessageType& type_of(const Story& story, const Sent& sent) {
  return *std::ranges::find(story.types, sent.type, &TraceMessageType::type);
}

}  // namespace orrery::diagrams::storyboard
