#include "sim/world/node_table.hpp"

#include <algorithm>

namespace orrery::sim {

NodeTable::NodeTable(const WorldSetup& setup) {
  const Parts& system = setup.parts;
  nodes_.reserve(setup.nodes.size());
  for (const NodeSetup& each : setup.nodes) {
    const NodeId id{size()};
    Node& node = nodes_.emplace_back().write();
    node.id = id;
    node.sync = each.sync;
    node.disk.size = each.disk_size;
    node.disk.blocks = each.disk_blocks;
    node.machine = system.machine ? system.machine(id) : nullptr;
    if (node.machine != nullptr) node.machine->equip(each.sync, each.disk_size.value_or(0));
    const bool uses_default_records = each.initial.empty() && system.founding;
    for (const Message& record : uses_default_records ? system.founding(id) : each.initial) node.disk.append(record);
    node.disk.complete(node.disk.appended(), true);
    node.clock.set_drift(each.drift_ppm, Duration(0));
    node.clock.jump_wall(each.wall_offset);
  }
}

std::uint32_t NodeTable::room_for_crashes(std::optional<std::uint32_t> max_crashed) const {
  if (!max_crashed) return size();
  const auto crashed = std::ranges::count(nodes_, Status::crashed, [](const Cow<Node>& node) { return node->status; });
  return *max_crashed - std::min(*max_crashed, static_cast<std::uint32_t>(crashed));
}

Digest NodeTable::state_digest() const {
  DigestSink sink;
  for (const Cow<Node>& node : nodes_) {
    encode(sink, node->status);
    if (node->process) node->process->digest(sink);
    encode(sink, node->disk.appended());
    encode(sink, node->disk.truly_durable());
  }
  return sink.digest();
}

bool NodeTable::skip_if_stale(EventQueue& queue) {
  const Event& entry = queue.top();
  const Timers& timers = (*this)[entry.node].timers;
  if (!timers.is_current(entry)) {
    queue.pop();
    return true;
  }
  if (const TimerSlot& slot = timers.slot_of(entry); slot.armed && slot.due <= queue.top_at()) return false;
  write(entry.node).timers.skip_first_entry(queue);
  return true;
}

std::optional<PendingEvent> NodeTable::as_pending(Duration at, EventId id, const Event& event) const {
  std::uint64_t argument = event.argument;
  if (event.kind == EventKind::timer || event.kind == EventKind::durable) {
    const Node& node = (*this)[event.node];
    const std::optional<Duration> due = node.due_time(event, at);
    if (!due) return std::nullopt;
    at = *due;
    if (event.kind == EventKind::timer) argument = node.timers.slot_of(event).timer.value;
  }
  const Message* const message = event.kind == EventKind::deliver ? &event.message : nullptr;
  return PendingEvent{id, at, event.kind, event.node, event.from, argument, message};
}

std::vector<PendingEvent> NodeTable::pending(const EventQueue& queue) const {
  std::vector<PendingEvent> events;
  events.reserve(queue.size());
  queue.for_each([&](Duration at, EventId id, const Event& event) {
    if (const std::optional<PendingEvent> pending = as_pending(at, id, event)) events.push_back(*pending);
  });
  std::sort(events.begin(), events.end(), comes_before);
  return events;
}

std::optional<PendingEvent> NodeTable::first_pending(const EventQueue& queue) const {
  std::optional<PendingEvent> first;
  queue.for_each([&](Duration at, EventId id, const Event& event) {
    if (first && at > first->at) return;
    const std::optional<PendingEvent> pending = as_pending(at, id, event);
    if (pending && (!first || comes_before(*pending, *first))) first = pending;
  });
  return first;
}

bool NodeTable::has_timer_due(const EventQueue& queue, NodeId id, Duration time) const {
  // The slots decide, since the queue does not keep the timers of a real node's replay until they fire.
  if (id.value < size() && (*this)[id].status == Status::up)
    return std::ranges::any_of((*this)[id].timers,
                               [&](const TimerSlot& slot) { return slot.armed && slot.due <= time; });
  bool found = false;
  queue.for_each([&](Duration at, EventId, const Event& event) {
    if (event.kind != EventKind::timer || event.node != id) return;
    const std::optional<Duration> due = (*this)[id].due_time(event, at);
    found = found || (due && *due <= time);
  });
  return found;
}

Duration NodeTable::last_late_event(const EventQueue& queue, const Network& network, Duration now) const {
  Duration last{};
  queue.for_each([&](Duration at, EventId, const Event& event) {
    const bool is_sync = event.kind == EventKind::durable && !(*this)[event.node].is_of_earlier_boot(event);
    if (!is_sync && event.kind != EventKind::deliver) return;
    const Spread& latency = is_sync ? (*this)[event.node].sync : network.link(event.from, event.node).latency;
    if (at > now + latency.upper()) last = std::max(last, at);
  });
  return last;
}

}  // namespace orrery::sim
