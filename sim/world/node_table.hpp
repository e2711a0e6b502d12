// All nodes of a world, each shared with its forks until it is written. The event queue also holds entries that will
// never happen, such as canceled timers and the syncs of a crashed node. Only the nodes can tell which, so the queries
// about pending events are here too.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "algorithms/process/digest.hpp"
#include "algorithms/process/shared.hpp"
#include "sim/world/event_queue.hpp"
#include "sim/world/node.hpp"
#include "sim/world/world_setup.hpp"

namespace orrery::sim {

class NodeTable {
 public:
  /// The nodes have their initial records and clocks, but have not booted.
  explicit NodeTable(const WorldSetup& setup);

  [[nodiscard]] std::uint32_t size() const { return static_cast<std::uint32_t>(nodes_.size()); }
  [[nodiscard]] const Node& operator[](NodeId id) const { return *nodes_[id.value]; }
  /// The reference is valid until the table is copied.
  [[nodiscard]] Node& write(NodeId id) { return nodes_[id.value].write(); }
  /// How many more nodes may crash, if at most `max_crashed` may be crashed at once.
  [[nodiscard]] std::uint32_t room_for_crashes(std::optional<std::uint32_t> max_crashed) const;
  /// Of the statuses, processes and disks. Complexity: linear in their size.
  [[nodiscard]] Digest state_digest() const;

  /// Drops or moves timer entries until the first event of the queue is not a timer, or one that is due. Returns false
  /// if that empties the queue.
  bool skip_stale_timers(EventQueue& queue) {
    while (!queue.empty() && queue.top().kind == EventKind::timer && skip_if_stale(queue)) {
    }
    return !queue.empty();
  }
  /// Nothing if the queued event will never happen.
  [[nodiscard]] std::optional<PendingEvent> as_pending(Duration at, EventId id, const Event& event) const;
  /// The events that will happen, in order. Complexity: n log n.
  [[nodiscard]] std::vector<PendingEvent> pending(const EventQueue& queue) const;
  /// Complexity: n.
  [[nodiscard]] std::optional<PendingEvent> first_pending(const EventQueue& queue) const;
  /// Whether the node has a timer that was due at `time` or before, and has not fired.
  [[nodiscard]] bool has_timer_due(const EventQueue& queue, NodeId id, Duration time) const;
  /// When the last message or sync is due that takes longer than one that began now could. 0 if there is none.
  [[nodiscard]] Duration last_late_event(const EventQueue& queue, const Network& network, Duration now) const;

 private:
  /// Returns false if the timer is due. REQUIRES: the first event of the queue is a timer entry.
  bool skip_if_stale(EventQueue& queue);

  std::vector<Cow<Node>> nodes_;
};

}  // namespace orrery::sim
