// What happens to replicated logs, as key events: the logs that a scenario starts with, entries that are lost, and a
// node that catches up after it was down or partitioned.
#include <algorithm>
#include <map>
#include <utility>
#include <variant>

#include "tools/render/events/key_event_list.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {
namespace {

class LogFinder {
 public:
  explicit LogFinder(KeyEventList& list) : list_(list), graph_(list.graph), nodes_(graph_.model().nodes.size()) {}

  void run() && {
    const std::vector<TraceRecord>& records = graph_.recording->trace.records;
    for (const Index message : list_.all(Event::Kind::message)) {
      const Index handler = graph_.events[message].handler;
      const Flight& flight = graph_.flight(message);
      const bool is_from_peer = graph_.events[message].request == none &&
                                graph_.model().nodes[flight.from].kind == graph_.model().nodes[flight.to].kind;
      if (handler != none && graph_.steps[handler].appends && is_from_peer)
        appended_by_[graph_.record(message).event] = message;
    }
    for (Index index = 0; index < records.size(); ++index) {
      const TraceRecord& record = records[index];
      if (const auto* const change = std::get_if<LogChanged>(&record.what)) take(index, record, *change);
      if (const auto* const status = std::get_if<StatusChanged>(&record.what);
          status != nullptr && status->status == NodeStatus::up && record.time > 0)
        for (const NodeLog& other : nodes_) fall_behind(nodes_[record.node.value()], other);
      if (const auto* const fault = std::get_if<FaultPhase>(&record.what); fault != nullptr && !fault->start)
        heal(*fault);
    }
  }

 private:
  /// The term and the index of the last entry. The greater log is the more up to date (Raft §5.4.1).
  using Position = std::pair<std::uint64_t, std::uint64_t>;

  struct NodeLog {
    Position last{};
    Position target{};  // what it missed while it was away
    std::uint64_t first_kept = 1;
  };

  static void fall_behind(NodeLog& node, const NodeLog& other) {
    if (other.last > node.last) node.target = std::max(node.target, other.last);
  }

  /// A one-way cut keeps nothing from its first side.
  void heal(const FaultPhase& fault) {
    for (const std::vector<std::size_t>& side : fault.groups)
      for (const std::vector<std::size_t>& other_side : fault.groups)
        for (const std::size_t node : side)
          for (const std::size_t other : other_side)
            if (&side != &other_side && !(fault.one_way && &side == &fault.groups.front()))
              fall_behind(nodes_[node], nodes_[other]);
  }

  void take(Index index, const TraceRecord& record, const LogChanged& change) {
    NodeLog& node = nodes_[record.node.value()];
    // After a compaction, the whole log is recorded again.
    const bool is_compacted = std::exchange(node.first_kept, change.first) != change.first;
    const std::uint64_t first_new = std::max(change.from, is_compacted ? node.last.second + 1 : 0);
    if (change.cells.empty()) return;
    node.last = {change.cells.back().rank, change.from + change.cells.size() - 1};
    // A system may write a first entry of its own when it boots.
    if (record.time == 0 && change.cells.size() > 1 && list_.window.contains(0)) add_setup(index, record, change);
    if (node.target == Position() || node.last < node.target) return;
    const Position target = std::exchange(node.target, {});
    const auto message = appended_by_.find(record.event);
    if (message == appended_by_.end() || first_new > node.last.second) return;
    // If all that it gets is newer than what it missed, then that was lost, and the node was not behind.
    if (Position(change.cells[first_new - change.from].rank, first_new) > target) return;
    KeyEvent& key = list_.add(KeyEvent::Kind::decision, message->second);
    key.node = static_cast<Index>(record.node.value());
    say_catch_up(graph_, key, first_new, node.last.second);
  }

  void add_setup(Index index, const TraceRecord& record, const LogChanged& change) {
    KeyEvent& key = list_.events.emplace_back(
        KeyEvent{.kind = KeyEvent::Kind::setup, .at = {0, index}, .node = static_cast<Index>(record.node.value())});
    say_initial_log(graph_, key, change);
  }

  KeyEventList& list_;
  const EventGraph& graph_;
  std::vector<NodeLog> nodes_;
  std::map<std::uint64_t, Index> appended_by_;  // messages, by the number of the event in which they arrived
};

}  // namespace

void add_log_events(KeyEventList& list) {
  if (!list.graph.recording->trace.header.log) return;
  LogFinder(list).run();
  for (const Index loss : list.all(Event::Kind::log_loss)) list.add(KeyEvent::Kind::harm, loss);
}

}  // namespace orrery::diagrams
