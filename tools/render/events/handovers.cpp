// Phases follow each other: each ends with the first fact of its type after the end of the previous one. A phase whose
// fact does not come before the end of the last phase was skipped.
#include "tools/render/events/handovers.hpp"

#include <algorithm>
#include <exception>
#include <map>
#include <span>
#include <utility>
#include <variant>

#include "algorithms/process/sorting.hpp"
#include "sim/language/text_values.hpp"
#include "tools/render/events/intervals.hpp"

namespace orrery::diagrams {
namespace {

struct PhaseEnd {
  std::size_t phase = 0, node = 0;
  TraceTime time = 0;
  Index record = none;
  const FactObserved* fact = nullptr;

  /// When the phase began, if the fact says how long it took. The run's statistics count that time, without any wait.
  [[nodiscard]] TraceTime start_or(TraceTime fallback) const {
    const std::optional<std::string> took = fact->body.member("took");
    try {
      return took ? std::max(fallback, time - sim::parse_duration(*took).count()) : fallback;
    } catch (const std::exception&) {  // the field is no duration
      return fallback;
    }
  }
};

std::vector<RoleSpan> serving_spans(const Recording& run) {
  std::vector<RoleSpan> spans = role_spans(run.model);
  std::erase_if(spans, [&](const RoleSpan& span) { return span.face->role != run.trace.header.handover.value().role; });
  return spans;
}

class HandoverFinder {
 public:
  explicit HandoverFinder(const Recording& run)
      : header_(run.trace.header), spec_(header_.handover.value()), model_(run.model), serving_(serving_spans(run)) {
    for (Index index = 0; index < run.trace.records.size(); ++index) {
      const TraceRecord& record = run.trace.records[index];
      const auto* const fact = std::get_if<FactObserved>(&record.what);
      for (std::size_t phase = 0; fact != nullptr && record.node && phase < spec_.phases.size(); ++phase)
        if (fact->type == spec_.phases[phase].ends) ends_.push_back({phase, *record.node, record.time, index, fact});
    }
    for (const Flight& flight : model_.flights)
      if (model_.types[flight.type].type == spec_.sign) heartbeats_[{flight.from, flight.to}].push_back(&flight);
  }

  std::vector<Handover> find() {
    std::vector<Handover> found;
    std::map<std::string, std::size_t> latest;  // by shard
    for (std::size_t i = 0; i < ends_.size(); ++i) {
      const PhaseEnd& detection = ends_[i];
      if (detection.phase != 0) continue;
      const auto lost = node_called(header_.nodes, detection.fact->body.member(spec_.whom).value_or(""));
      if (!lost || !served_before(*lost, detection.time)) continue;
      const auto [entry, is_first] = latest.try_emplace(shard_of(detection).value_or(""));
      TraceTime after = -1;
      if (!is_first) {
        const Handover& previous = found[entry->second];
        after = previous.ends.value_or(previous.parts.front().time.to);
        if (detection.time <= after || (!previous.ends && previous.lost == *lost)) continue;
      }
      entry->second = found.size();
      Handover& handover = found.emplace_back(Handover{.lost = *lost, .watcher = detection.node, .ends = {}});
      find_beginning(handover, {after, detection.time});
      add_parts(handover, std::span(ends_).subspan(i));
    }
    return found;
  }

 private:
  [[nodiscard]] std::optional<std::string> shard_of(const PhaseEnd& end) const {
    const auto serving = std::ranges::find(header_.intervals, spec_.role, &TraceInterval::name);
    return serving == header_.intervals.end() ? std::nullopt : end.fact->body.member(serving->of);
  }

  /// A fact that names no shard is compared by the node that it names.
  [[nodiscard]] bool is_same_shard(const PhaseEnd& a, const PhaseEnd& b) const {
    if (std::ranges::count(header_.intervals, spec_.role, &TraceInterval::name) == 0) return true;
    if (const auto one = shard_of(a), other = shard_of(b); one && other) return one == other;
    const auto one = a.fact->body.member(spec_.whom);
    const auto other = b.fact->body.member(spec_.whom);
    return !one || !other || one == other;
  }

  [[nodiscard]] bool served_before(std::size_t node, TraceTime time) const {
    return std::ranges::any_of(serving_,
                               [&](const RoleSpan& span) { return span.face->node == node && span.from < time; });
  }

  /// When the node last stopped serving within this time, if it did.
  [[nodiscard]] std::optional<TraceTime> last_stop(std::size_t node, TimeSpan within) const {
    std::optional<TraceTime> last;
    const auto consider = [&](TraceTime time) {
      if (within.from < time && time <= within.to) last = std::max(last.value_or(time), time);
    };
    for (const RoleSpan& span : serving_)
      if (span.face->node == node && span.to < model_.end) consider(span.to);
    for (const StatusSpan& span : model_.statuses)
      if (span.node == node && span.status == NodeStatus::paused) consider(span.from);
    return last;
  }

  /// A node that cannot reach its watcher resigns only when its lease expires, but the outage began with the fault
  /// since which all its heartbeats were lost.
  void find_beginning(Handover& handover, TimeSpan within) {
    const std::optional<TraceTime> stop = last_stop(handover.lost, within);
    handover.begins = stop.value_or(within.to);
    const std::vector<const Flight*>& all = heartbeats_[{handover.lost, handover.watcher}];
    const Flight* first_lost = nullptr;
    const Flight* last_delivered = nullptr;
    auto next = std::ranges::lower_bound(all, handover.begins, {}, &Flight::sent);
    while (next != all.begin() && last_delivered == nullptr) {
      const Flight* const flight = *--next;
      if (flight->fate == Fate::delivered && flight->ended <= within.to) last_delivered = flight;
      if (flight->fate == Fate::lost && flight->where != LossPlace::receiver) first_lost = flight;
    }
    if (last_delivered != nullptr) within.from = std::max(within.from, last_delivered->sent);
    const auto cause = std::ranges::find_if(model_.fault_spans, [&](const FaultSpan& fault) {
      return first_lost != nullptr && within.from <= fault.from && fault.from <= first_lost->ended &&
             fault.to >= handover.begins;
    });
    if (cause != model_.fault_spans.end()) handover.begins = std::min(cause->from, handover.begins);
    handover.is_last_seen = !stop && handover.begins == within.to;
    if (handover.is_last_seen) handover.begins = last_delivered == nullptr ? 0 : last_delivered->ended;
  }

  /// `ends` begins with the detection.
  void add_parts(Handover& handover, std::span<const PhaseEnd> ends) const {
    const std::size_t last = spec_.phases.size() - 1;
    std::size_t& next = handover.next_phase;
    TraceTime from = handover.begins;
    for (const PhaseEnd& end : ends) {
      // Until the phase before it has ended, what looks like the end of the last phase comes from the lost node.
      if ((end.phase == last && next < last) || !is_same_shard(end, ends.front())) continue;
      if (end.phase == 1 && next > 1 && next < last) {
        from = end.start_or(from);
        fold_failed_attempts(handover, from);
      }
      if (end.phase == 0 && next > 0) handover.parts.front().records.push_back(end.record);
      if (end.phase < next) continue;
      if (end.phase == 1) handover.watcher = end.node;
      if (const TraceTime start = end.start_or(from); start > from && next > 0)
        handover.parts.push_back({"wait", {std::exchange(from, start), start}});
      handover.parts.push_back({spec_.phases[end.phase].name, {std::exchange(from, end.time), end.time}, {end.record}});
      next = end.phase + 1;
      if (end.phase != last) continue;
      handover.ends = end.time;
      return;
    }
  }

  /// The failover starts again with its second phase.
  static void fold_failed_attempts(Handover& handover, TraceTime until) {
    Handover::Part failed{"failed attempts", {handover.parts.front().time.to, until}};
    for (const Handover::Part& part : std::span(handover.parts).subspan(1))
      failed.records.insert(failed.records.end(), part.records.begin(), part.records.end());
    handover.parts.resize(1);
    handover.parts.push_back(std::move(failed));
    handover.next_phase = 1;
  }

  const TraceHeader& header_;
  const TraceHandover& spec_;
  const RunModel& model_;
  std::vector<RoleSpan> serving_;
  std::vector<PhaseEnd> ends_;
  std::map<std::pair<std::size_t, std::size_t>, std::vector<const Flight*>> heartbeats_;  // by sender and receiver
};

}  // namespace

std::vector<Handover> handovers_of(const Recording& recording) { return HandoverFinder(recording).find(); }

std::vector<TimeSpan> split_brains(const Recording& recording) {
  const TraceHeader& header = recording.trace.header;
  std::map<std::size_t, std::string> shards;  // by node
  for (const Interval& interval : intervals_of(recording.trace))
    if (header.intervals[interval.kind].name == header.handover.value().role) shards[interval.node] = interval.of;
  std::vector<TimeSpan> overlaps;
  std::vector<RoleSpan> open;
  for (const RoleSpan& later : serving_spans(recording)) {
    std::erase_if(open, [&](const RoleSpan& span) { return span.to <= later.from; });
    for (const RoleSpan& earlier : open) {
      if (earlier.from == later.from || shards[earlier.face->node] != shards[later.face->node]) continue;
      TimeSpan both{later.from, std::min(earlier.to, later.to)};
      for (const StatusSpan& pause : recording.model.statuses)
        if (pause.node == earlier.face->node && pause.from <= both.from) both.from = std::max(both.from, pause.to);
      if (both.from < both.to) overlaps.push_back(both);
    }
    open.push_back(later);
  }
  sort_stably(overlaps, {}, &TimeSpan::from);
  return overlaps;
}

std::vector<RoleSpan> role_spans(const RunModel& model) {
  std::vector<std::map<Instant, const FaceMark*>> changes(model.nodes.size());  // null: the node is down
  for (const FaceMark& face : model.faces) changes[face.node][{face.time, face.record}] = &face;
  for (const StatusSpan& status : model.statuses) {
    if (status.status == NodeStatus::paused) continue;
    auto& own = changes[status.node];
    const auto crash = own.emplace(Instant{status.from, status.record}, nullptr).first;
    // After a restart, a trace repeats the node's state only if it differs.
    if (crash != own.begin() && status.to != kNever)
      own.emplace(Instant{status.to, status.end_record}, std::prev(crash)->second);
  }
  std::vector<RoleSpan> spans;
  for (const auto& own : changes)
    for (auto change = own.begin(); change != own.end(); ++change) {
      const TraceTime to = std::next(change) == own.end() ? model.end : std::next(change)->first.time;
      if (change->second != nullptr && change->first.time < to)
        spans.push_back({change->second, change->first.time, to});
    }
  sort_stably(spans, {}, &RoleSpan::from);
  return spans;
}

}  // namespace orrery::diagrams
