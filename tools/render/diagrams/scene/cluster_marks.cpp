// Replays the trace once, and keeps only what a snapshot can show. Nodes are grouped by the partitions that the
// snapshots contain, so that a wall can appear between them without moving any.
#include "tools/render/diagrams/scene/cluster_marks.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/scene/lane_marks.hpp"
#include "tools/render/diagrams/scene/wait_graph.hpp"
#include "tools/render/events/intervals.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

using NodeList = std::vector<std::size_t>;

class ClusterReplay {
 public:
  explicit ClusterReplay(const ViewInput& input)
      : input_(input),
        records_(input.run.trace.records),
        roles_(input.model),
        nodes_(input.model.nodes.size()),
        intervals_(input.header.intervals, input.header.nodes,
                   input.header.rank ? Truth::outlives_crash : Truth::ends_with_crash) {
    if (input.header.waits) waits_.emplace(input.run.trace);
  }

  void advance_to(const ClusterMoment& moment) {
    round_begin_ = moment.messages.empty() ? none : input_.graph.events[*moment.messages.begin()].origin;
    for (time_ = moment.at.time; next_ <= moment.at.record; ++next_) apply(records_[next_]);
  }

  /// Its timer is in nanoseconds.
  [[nodiscard]] ClusterPanel::Node node(std::size_t index) const {
    const NodeState& state = nodes_[index];
    ClusterPanel::Node node{input_.name_mark(index), input_.model.is_client(index)};
    if (state.status == NodeStatus::crashed || state.status == NodeStatus::halted) {
      node.name.style = {Tone::down};
      node.captions = {{state.status == NodeStatus::crashed ? "crashed" : "halted", {Tone::strong}}};
      return node;
    }
    std::string role;
    if (state.role != nullptr && !state.role->role.empty()) {
      node.name.style = style_of(state.role->style);
      role = state.role->words();
    }
    if (state.status == NodeStatus::paused) {
      node.name.style = {Tone::paused};
      role = joined({role, "paused"});
    }
    if (!role.empty()) node.captions.push_back({role, {Tone::strong}});
    add_vote(index, node.captions);
    add_beliefs(index, node.captions);
    if (state.pending.size() == 1) node.captions.push_back({"pending: " + std::string(state.pending.begin()->second)});
    if (state.pending.size() > 1) node.captions.push_back({fmt::format("{} pending", state.pending.size())});
    if (const TraceTime left = time_to_candidacy(index); left > 0) {
      node.captions.push_back({"timeout in " + rounded_time_text(left)});
      node.timer = static_cast<double>(left);
    }
    return node;
  }

  [[nodiscard]] GridPanel locks() const {
    std::map<std::string, LockState> locks;
    for (const Interval& interval : intervals_.so_far()) {
      const TraceInterval& kind = input_.header.intervals[interval.kind];
      if (!is_lock(kind)) continue;
      LockState& lock = locks[interval.of];
      if (!waits_ && !interval.ended) ++lock.holders[interval.node];
    }
    for (const WaitGraph::Edge& edge : waits_ ? waits_->edges() : std::vector<WaitGraph::Edge>{}) {
      if (edge.holds)
        locks[edge.lock].holders[edge.node] = 1;
      else
        locks[edge.lock].queue.push_back(edge.node);
    }
    if (locks.empty()) return {};
    GridPanel panel{.columns = {{"holder"}}};
    if (waits_) panel.columns.push_back({"queue"});
    constexpr std::size_t rows_enough = 4;  // one more lock still fits on a slide
    std::size_t left = locks.size();
    for (auto lock = locks.begin(); left > 0 && panel.rows.size() < rows_enough; ++lock, --left)
      add_lock_rows(panel, lock->first, lock->second);
    if (left > 0) panel.rows.push_back({{fmt::format("{} more", left), {Tone::muted}}});
    return panel;
  }

 private:
  struct NodeState {
    NodeStatus status = NodeStatus::up;
    const FaceMark* role = nullptr;
    const FaceChanged* face = nullptr;
    std::map<std::string_view, std::string_view> pending{};  ///< the labels of unfinished operations, by ID
  };

  struct LockState {
    std::map<std::size_t, std::size_t> holders;  ///< with the number of servers that granted it
    NodeList queue;
  };

  static bool is_lock(const TraceInterval& kind) {
    return kind.truth && !kind.ends.empty() && !kind.whom.empty() && !kind.of.empty();
  }

  void apply(const TraceRecord& record) {
    intervals_.add(record);
    if (waits_) waits_->apply(next_);
    const FaceMark* const role = roles_.at(record);
    if (!record.node) return;
    NodeState& node = nodes_[*record.node];
    if (role != nullptr) node.role = role;
    if (const auto* const face = std::get_if<FaceChanged>(&record.what)) node.face = face;
    if (const auto* const changed = std::get_if<StatusChanged>(&record.what)) node.status = changed->status;
    if (const auto* const step = std::get_if<OperationStep>(&record.what)) {
      node.pending.erase(step->id);
      if (step->phase == OperationPhase::invoke) node.pending[step->id] = step->label;
    }
  }

  /// The candidate that the node voted for, if that is still in the same term.
  [[nodiscard]] std::optional<std::size_t> vote_of(std::size_t voter) const {
    const NodeState& state = nodes_[voter];
    if (state.face == nullptr || state.role == nullptr) return std::nullopt;
    const auto candidate = node_called(input_.header.nodes, state.face->face.member("voted_for").value_or(""));
    const FaceMark* const role = candidate ? nodes_[*candidate].role : nullptr;
    return role != nullptr && role->rank == state.role->rank ? candidate : std::nullopt;
  }

  /// Votes are shown during a contest, and with the messages that won it.
  void add_vote(std::size_t node, std::vector<Mark>& captions) const {
    const std::optional<std::size_t> candidate = vote_of(node);
    if (!candidate) return;
    const FaceMark& role = *nodes_[*candidate].role;
    if (role.style != RoleStyle::contending && (role.style != RoleStyle::active || role.record < round_begin_)) return;
    if (candidate != node) return captions.push_back({"voted for " + input_.name(*candidate)});
    std::size_t votes = 0;
    for (std::size_t voter = 0; voter < nodes_.size(); ++voter) votes += vote_of(voter) == node ? 1U : 0U;
    captions.push_back({counted(votes, "vote")});
  }

  /// What the node believes about itself and about others, and the values that it stores.
  void add_beliefs(std::size_t node, std::vector<Mark>& captions) const {
    std::map<std::string, NodeList> others;  // by belief
    for (const Interval& interval : intervals_.so_far()) {
      if (interval.by != node || interval.ended || interval.words.empty()) continue;
      const TraceInterval& kind = input_.header.intervals[interval.kind];
      const std::size_t about =
          kind.doubt ? node_called(input_.header.nodes, interval.of).value_or(node) : interval.node;
      if (kind.truth && kind.ends.empty()) captions.push_back({joined({interval.of, interval.words}, ": ")});
      if (kind.truth) continue;
      if (about == node || kind.single)
        captions.push_back({(kind.wants || kind.single ? "" : "believes: ") + interval.words});
      else
        others[interval.words].push_back(about);
    }
    for (const auto& [belief, nodes] : others) captions.push_back({node_names(input_, nodes) + ": " + belief});
  }

  /// A trace does not record when timers are set, so this is known only if no message, which might reset the timer,
  /// reaches the node before it fires. Otherwise it is 0.
  [[nodiscard]] TraceTime time_to_candidacy(std::size_t node) const {
    const std::vector<FaceMark>& faces = input_.model.faces;
    const auto next = std::find_if(std::ranges::lower_bound(faces, next_, {}, &FaceMark::record), faces.end(),
                                   [&](const FaceMark& face) { return face.node == node; });
    if (next == faces.end() || next->style != RoleStyle::contending) return 0;
    const bool is_disturbed = std::any_of(&records_[next_], &records_[next->record], [&](const TraceRecord& record) {
      return record.node == node &&
             (std::holds_alternative<Delivered>(record.what) || std::holds_alternative<StatusChanged>(record.what));
    });
    return is_disturbed ? 0 : next->time - time_;
  }

  /// Holders and waiters are listed downward. Independent servers have no terms, and each grants the lock itself.
  void add_lock_rows(GridPanel& panel, const std::string& name, const LockState& lock) const {
    constexpr std::size_t queue_max = 4;
    const std::size_t first = panel.rows.size();
    panel.rows.push_back({{name}});
    const auto add_cell = [&](std::size_t row, std::size_t column, Mark mark) {
      if (first + row == panel.rows.size()) panel.rows.emplace_back();
      mark.style = style_of(column == 0 ? RoleStyle::active : RoleStyle::contending);
      panel.rows[first + row].cells.push_back({column, std::move(mark)});
    };
    std::size_t row = 0;
    for (const auto& [node, servers] : lock.holders) {
      Mark holder = input_.name_mark(node);
      if (!waits_ && !input_.header.rank) holder.text += fmt::format(" ({})", counted(servers, "server"));
      add_cell(row++, 0, holder);
    }
    if (row == 0) panel.rows.back().cells.push_back({0, {"free", {Tone::muted}}});
    for (row = 0; row < std::min(lock.queue.size(), queue_max); ++row)
      add_cell(row, 1, input_.name_mark(lock.queue[row]));
    if (row < lock.queue.size()) add_cell(row, 1, {fmt::format("{} more", lock.queue.size() - row)});
  }

  const ViewInput& input_;
  const std::vector<TraceRecord>& records_;
  FaceCursor roles_;
  std::vector<NodeState> nodes_;
  trace::Intervals intervals_;
  std::optional<WaitGraph> waits_;
  Index next_ = 0;            // the first record after the snapshot
  Index round_begin_ = none;  // the record that sent the snapshot's first message
  TraceTime time_ = 0;
};

bool is_active_at(const FaultSpan& fault, Instant at) {
  return !fault.moment && fault.record <= at.record && Instant{fault.to, fault.end_record} > at;
}

const FaultPhase& fault_phase_of(const ViewInput& input, const FaultSpan& fault) {
  return std::get<FaultPhase>(input.run.trace.records[fault.record].what);
}

/// The side of each node. Empty if a wall would misrepresent the fault: it is one-way, or some node reaches both sides.
NodeList wall_sides(const FaultPhase& fault, const NodeList& nodes) {
  const Cut cut{.label = {}, .groups = fault.groups};
  NodeList sides;
  for (const std::size_t node : nodes) {
    const NodeList groups = cut.groups_with(node);
    if (fault.one_way || groups.size() != 1) return {};
    sides.push_back(groups.front());
  }
  return std::set(sides.begin(), sides.end()).size() > 1 ? sides : NodeList{};
}

/// Sorts the nodes by their side in the first partition that is shown, clients last. Returns the block of each.
NodeList group_into_blocks(const ViewInput& input, NodeList& nodes, const std::vector<ClusterMoment>& moments) {
  std::map<std::size_t, std::size_t> side;
  for (const FaultSpan& fault : input.model.fault_spans) {
    if (std::ranges::none_of(moments, [&](const ClusterMoment& each) { return is_active_at(fault, each.at); }))
      continue;
    const NodeList sides = wall_sides(fault_phase_of(input, fault), nodes);
    for (std::size_t i = 0; i < sides.size(); ++i) side[nodes[i]] = sides[i];
    if (!side.empty()) break;
  }
  sort_stably(nodes, {}, [&](std::size_t node) { return std::tuple(side[node], input.model.is_client(node), node); });
  NodeList blocks(nodes.size());
  for (std::size_t i = 1; i < nodes.size(); ++i)
    blocks[i] = blocks[i - 1] + (side[nodes[i]] != side[nodes[i - 1]] ? 1 : 0);
  return blocks;
}

/// Returns false, and adds nothing, unless the sides of the fault are exactly the blocks.
bool add_walls(ClusterPanel& panel, const NodeList& sides, Index record) {
  std::vector<ClusterPanel::Wall> walls;
  for (std::size_t i = 1; i < sides.size(); ++i) {
    const bool is_border = panel.nodes[i].block != panel.nodes[i - 1].block;
    if (is_border != (sides[i] != sides[i - 1])) return false;
    if (is_border) walls.push_back({{.style = {Tone::fault}, .records = {record}}, panel.nodes[i].block});
  }
  if (walls.empty() || std::set(sides.begin(), sides.end()).size() != walls.size() + 1) return false;
  panel.walls = std::move(walls);
  return true;
}

/// For a cut without a wall: the nodes on its smaller side say whom they cannot reach. Returns whether any does.
bool add_cut_captions(ClusterPanel& panel, const ViewInput& input, const FaultPhase& fault, Index record) {
  if (fault.groups.size() != 2) return false;
  const bool is_first = fault.groups[0].size() <= fault.groups[1].size();
  const NodeList& own = fault.groups[is_first ? 0 : 1];
  NodeList others = fault.groups[is_first ? 1 : 0];
  std::erase_if(others, [&](std::size_t node) { return std::ranges::count(own, node) > 0; });
  const char* const verb = !fault.one_way ? "cut off from " : is_first ? "cannot send to " : "gets nothing from ";
  bool is_shown = false;
  for (ClusterPanel::Node& node : panel.nodes) {
    if (others.empty() || std::ranges::count(own, node.name.node) == 0) continue;
    const bool has_role = !node.captions.empty() && node.captions.front().style.tone == Tone::strong;
    node.captions.insert(node.captions.begin() + (has_role ? 1 : 0),
                         {verb + node_names(input, others), {Tone::fault}, {record}});
    is_shown = true;
  }
  return is_shown;
}

void add_active_faults(ClusterSnapshot& snapshot, const ViewInput& input, const NodeList& nodes, Instant at) {
  for (const FaultSpan& fault : input.model.fault_spans) {
    if (!is_active_at(fault, at)) continue;
    const FaultPhase& phase = fault_phase_of(input, fault);
    const bool is_shown = phase.groups.size() < 2
                              ? fault.seen_otherwise
                              : add_walls(snapshot.cluster, wall_sides(phase, nodes), fault.record) ||
                                    add_cut_captions(snapshot.cluster, input, phase, fault.record);
    if (!is_shown) snapshot.faults.push_back(fault.text);
  }
}

/// Of several messages on one route, the last one is drawn. If there are many, a reply also stands for its request.
void add_cluster_messages(ClusterPanel& panel, const ViewInput& input, const NodeList& nodes,
                          const ClusterMoment& moment) {
  const auto place = [&](std::size_t node) {
    return static_cast<Index>(std::ranges::find(nodes, node) - nodes.begin());
  };
  constexpr std::size_t messages_max = 6;
  EventSet messages = moment.messages;
  std::erase_if(messages, [&](Index event) { return input.graph.events[event].origin > moment.at.record; });
  if (messages.size() > messages_max)
    for (const Index event : EventSet(messages)) messages.erase(input.graph.events[event].request);
  std::map<std::pair<Index, Index>, ClusterPanel::Message> by_route;
  for (const Index event : messages) {
    const Flight& flight = input.graph.flight(event);
    const Index from = place(flight.from);
    const Index to = place(flight.to);
    if (from == to || std::max(from, to) == nodes.size()) continue;
    const bool has_ended = flight.end_record <= moment.at.record;
    Mark mark = arrow_of(input.model, flight, from, to).mark;
    if (!has_ended) mark.records = {flight.record};
    by_route[{from, to}] = {std::move(mark), from, to, has_ended ? flight.fate : Fate::in_flight};
  }
  for (auto& [route, message] : by_route) panel.messages.push_back(std::move(message));
}

/// Scales the timers to the longest of all, and makes every snapshot keep space for each node's longest captions.
void align_snapshots(std::vector<ClusterSnapshot>& snapshots) {
  const auto length = [](const std::vector<std::string>& texts) {
    constexpr std::size_t line_break = 12;  // counts like so many characters
    return joined(texts).size() + line_break * texts.size();
  };
  double timer_max = 1;
  std::map<Index, std::vector<std::string>> longest;
  for (const ClusterSnapshot& snapshot : snapshots)
    for (const ClusterPanel::Node& node : snapshot.cluster.nodes) {
      timer_max = std::max(timer_max, node.timer);
      std::vector<std::string> texts(node.captions.size());
      std::ranges::transform(node.captions, texts.begin(), &Mark::text);
      if (length(texts) > length(longest[node.name.node])) longest[node.name.node] = std::move(texts);
    }
  for (ClusterSnapshot& snapshot : snapshots)
    for (ClusterPanel::Node& node : snapshot.cluster.nodes) {
      node.timer /= timer_max;
      node.longest_captions = longest[node.name.node];
    }
}

}  // namespace

std::vector<ClusterSnapshot> cluster_snapshots(const ViewInput& input, std::vector<std::size_t> nodes,
                                               const std::vector<ClusterMoment>& moments) {
  const NodeList blocks = group_into_blocks(input, nodes, moments);
  ClusterReplay replay(input);
  std::vector<ClusterSnapshot> snapshots;
  for (const ClusterMoment& moment : moments) {
    replay.advance_to(moment);
    ClusterSnapshot& snapshot = snapshots.emplace_back(ClusterSnapshot{.locks = replay.locks()});
    for (std::size_t i = 0; i < nodes.size(); ++i)
      snapshot.cluster.nodes.emplace_back(replay.node(nodes[i])).block = blocks[i];
    add_active_faults(snapshot, input, nodes, moment.at);
    add_cluster_messages(snapshot.cluster, input, nodes, moment);
  }
  align_snapshots(snapshots);
  return snapshots;
}

std::string node_names(const ViewInput& input, const std::vector<std::size_t>& nodes) {
  constexpr std::size_t listed_max = 3;
  const std::size_t listed = nodes.size() <= listed_max ? nodes.size() : listed_max - 1;
  std::vector<std::string> names(listed);
  for (std::size_t i = 0; i < listed; ++i) names[i] = input.name(nodes[i]);
  return joined(names) + (listed < nodes.size() ? fmt::format(" and {} others", nodes.size() - listed) : "");
}

std::string rounded_time_text(TraceTime time) {
  constexpr TraceTime millisecond = 1'000'000;
  return time_text(time < millisecond ? time : (time + millisecond / 2) / millisecond * millisecond);
}

}  // namespace orrery::diagrams
