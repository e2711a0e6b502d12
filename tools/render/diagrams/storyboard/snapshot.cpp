// Chooses the key events in the window, replays the trace up to each of them, and describes the state there.
#include "tools/render/diagrams/storyboard/snapshot.hpp"

#include <algorithm>
#include <limits>
#include <stdexcept>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/intervals.hpp"
#include "tools/render/diagrams/wait_states.hpp"

namespace orrery::diagrams::storyboard {
namespace {

constexpr std::size_t kFramesByDefault = 12;

// The number of records before the first one that matches.
std::size_t records_before(const TraceFile& trace, const auto& matches) {
  return static_cast<std::size_t>(std::ranges::find_if(trace.records, matches) - trace.records.begin());
}

KeyEvent boundary_at(std::size_t position, TraceTime time) {
  const std::string text = time == 0 ? "the cluster started" : "this is the cluster at " + rounded_time(time);
  return {position, position, Topic::boundary, {{{}, text}}, {}, time};
}

KeyEvent numbered_event(const Recording& recording, std::uint64_t number) {
  const TraceFile& trace = recording.trace;
  if (number > trace.records.back().event)
    throw std::invalid_argument(
        fmt::format("--event {}: expected a number from 0 to {}", number, trace.records.back().event));
  const std::size_t end = records_before(trace, [&](const TraceRecord& record) { return record.event > number; });
  for (const KeyEvent& event : key_events(recording))
    if (event.begin < end && end <= event.end) return event;
  return boundary_at(end, end == 0 ? 0 : trace.records[end - 1].time);
}

// The key events in the window, between its first and its last state.
std::vector<KeyEvent> events_within(const Recording& recording, TimeSpan window) {
  const TraceFile& trace = recording.trace;
  const std::size_t end = records_before(trace, [&](const TraceRecord& record) { return record.time > window.to; });
  const std::size_t begin = records_before(trace, [&](const TraceRecord& record) { return record.time > window.from; });
  std::vector<KeyEvent> events = key_events(recording);
  std::erase_if(events, [&](const KeyEvent& event) { return event.time > window.to || event.time < window.from; });
  if (window.from == window.to) return {boundary_at(end, window.to)};
  const bool has_conclusion =
      !events.empty() && (events.back().topic == Topic::violation || !events.back().note.empty());
  if (!has_conclusion) events.push_back(boundary_at(end, window.to));
  if (events.front().time > window.from && begin <= events.front().begin)
    events.insert(events.begin(), boundary_at(begin, window.from));
  return events;
}

std::vector<RingChange> all_ring_changes(const TraceFile& trace) {
  const bool has_ring = std::ranges::any_of(trace.records, [&](const TraceRecord& record) {
    const auto* fact = std::get_if<FactObserved>(&record.what);
    return fact != nullptr && trace.header.ring && fact->type == trace.header.ring->shown;
  });
  if (!has_ring) return {};
  std::vector<RingChange> changes = ring_changes(trace, {.pages = trace.records.size()});
  if (const std::optional<RingState> initial = changes.front().before)
    changes.insert(changes.begin(), {std::nullopt, *initial});
  return changes;
}

class SnapshotTaker {
 public:
  explicit SnapshotTaker(const Recording& recording)
      : trace_(recording.trace),
        header_(trace_.header),
        cluster_(trace_),
        intervals_(intervals_of(trace_, header_.rank ? Truth::outlives_crash : Truth::ends_with_crash)),
        rings_(all_ring_changes(trace_)) {}

  // REQUIRES: called in the order of the events.
  Snapshot take(const KeyEvent& event) {
    const std::size_t previous = cluster_.position();
    cluster_.advance_to(event.end);
    for (std::size_t at = previous; at < event.end; ++at) event_ = std::max(event_, trace_.records[at].event);
    Snapshot frame{event, cluster_};
    for (std::size_t node = 0; node < header_.nodes.size(); ++node) {
      if (const auto timeout = cluster_.contest_timeout(node)) frame.timers[node] = *timeout - event.time;
      frame.captions.push_back(captions_of(node, frame));
    }
    add_messages(frame, previous);
    add_locks(frame);
    add_ring(frame);
    return frame;
  }

 private:
  [[nodiscard]] std::vector<std::string> captions_of(std::size_t node, const Snapshot& frame) const {
    const NodeState& state = cluster_.node(node);
    if (state.status == NodeStatus::crashed || state.status == NodeStatus::halted) return {status_name(state.status)};
    std::string role = state.role.name;
    if (header_.rank && !role.empty() && !state.role.rank.empty()) role += " " + header_.rank->letter + state.role.rank;
    std::vector<std::string> captions{state.status == NodeStatus::paused ? joined({role, "paused"}) : role};
    if (const auto candidate = state.role.vote) {
      const Role& chosen = cluster_.node(*candidate).role;
      const bool has_just_won = frame.event.topic == Topic::promotion && frame.event.involves(*candidate);
      if (chosen.rank == state.role.rank && (chosen.style == RoleStyle::contending || has_just_won))
        captions.push_back(candidate == node ? counted(cluster_.votes_for(node), "vote")
                                             : "voted for " + header_.nodes[*candidate].name);
    }
    if (frame.timers.contains(node)) captions.push_back("timeout in " + rounded_time(frame.timers.at(node)));
    if (state.pending.size() == 1) captions.push_back("pending: " + state.pending.begin()->second);
    if (state.pending.size() > 1) captions.push_back(fmt::format("{} pending", state.pending.size()));
    add_beliefs(node, captions);
    return captions;
  }

  // What the node believes about itself and about others, and the values that it stores.
  void add_beliefs(std::size_t node, std::vector<std::string>& captions) const {
    std::map<std::string, std::vector<std::size_t>> others;  // by belief
    for (const Interval& interval : intervals_) {
      if (interval.by != node || interval.words.empty() || !interval.holds_after(event_)) continue;
      const TraceInterval& kind = header_.intervals[interval.kind];
      const std::size_t about = kind.doubt ? node_called(header_.nodes, interval.of).value_or(node) : interval.node;
      if (kind.truth && kind.ends.empty()) captions.push_back(joined({interval.of, interval.words}, ": "));
      if (kind.truth) continue;
      if (about == node || has_word(interval.words, header_.nodes[about].name))
        captions.push_back((about == node ? "believes: " : "") + interval.words);
      else
        others[interval.words].push_back(about);
    }
    for (const auto& [belief, nodes] : others) captions.push_back(node_list(header_, nodes) + ": " + belief);
  }

  // The messages that led to the event, those in flight, and those lost since the record `previous`.
  void add_messages(Snapshot& frame, std::size_t previous) const {
    const KeyEvent& event = frame.event;
    const bool counts_votes = event.topic == Topic::stalemate;
    for (const auto& [route, transfer] : cluster_.finished()) {
      const bool is_cause = event.involves(route.second) || event.topic == Topic::violation || event.clauses.empty();
      if (transfer.fate == Fate::delivered && is_cause && transfer.record >= (counts_votes ? previous : event.begin))
        frame.messages[route].push_back(transfer);
    }
    for (const auto& [id, transfer] : cluster_.in_flight())
      frame.messages[{transfer.from, transfer.sent->to}].push_back(transfer);
    for (const auto& [route, transfer] : cluster_.finished())
      if (transfer.fate == Fate::lost && transfer.record >= (event.involves(route.first) ? previous : event.begin))
        frame.messages.try_emplace(route, 1, transfer);
  }

  void add_locks(Snapshot& frame) const {
    for (const Interval& interval : intervals_) {
      if (!is_lock(header_.intervals[interval.kind])) continue;
      LockState& lock = frame.locks[interval.of];
      if (!header_.waits && interval.holds_after(event_)) lock.holders[interval.node].push_back(interval.by);
    }
    if (!header_.waits) return;
    const std::uint64_t no_event = std::numeric_limits<std::uint64_t>::max();  // do not stop at a deadlock
    for (const WaitEdge& edge : wait_graph_of(trace_, frame.event.time, no_event).edges) {
      if (edge.has)
        frame.locks[edge.of].holders.try_emplace(edge.node);
      else
        frame.locks[edge.of].queue.push_back(edge.node);
    }
  }

  void add_ring(Snapshot& frame) {
    const std::size_t shown = next_ring_;
    while (next_ring_ < rings_.size() && rings_[next_ring_].after.event <= event_) ++next_ring_;
    if (next_ring_ == 0) return;
    RingChange& ring = frame.ring.emplace(rings_[next_ring_ - 1]);
    if (next_ring_ == shown) ring.before.reset();
  }

  const TraceFile& trace_;
  const TraceHeader& header_;
  Cluster cluster_;
  std::vector<Interval> intervals_;
  std::vector<RingChange> rings_;
  std::size_t next_ring_ = 0;
  std::uint64_t event_ = 0;  // the number of the last event replayed
};

}  // namespace

std::string rounded_time(TraceTime time) {
  constexpr TraceTime millisecond = 1'000'000;
  return time_text(time < millisecond ? time : (time + millisecond / 2) / millisecond * millisecond);
}

Storyboard storyboard_of(const Recording& recording, const ViewOptions& options) {
  if (recording.trace.records.empty())
    throw std::invalid_argument("expected a run with at least one event, found none");
  TimeSpan window = asked_window(options, recording.story.end);
  if (options.reveal) window.to = std::clamp(*options.reveal, window.from, window.to);
  std::vector<KeyEvent> events =
      options.event ? std::vector{numbered_event(recording, *options.event)} : events_within(recording, window);
  if (options.after_only) events.erase(events.begin(), events.end() - 1);

  std::size_t count = std::max(options.pages, options.build);
  if (count == 1) count = std::max(kFramesByDefault, recording.story.notes.size() + recording.story.violations.size());
  Storyboard board;
  SnapshotTaker taker(recording);
  for (const KeyEvent& event : most_important(events, count)) board.frames.push_back(taker.take(event));
  board.events_omitted = events.size() - board.frames.size();
  return board;
}

}  // namespace orrery::diagrams::storyboard
