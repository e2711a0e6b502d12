// Phases follow each other: each ends with the first fact of its type after the one before. A phase whose fact does
// not come before the last phase ends did not come about.
#include "tools/render/diagrams/handovers.hpp"

#include <algorithm>
#include <exception>
#include <map>
#include <utility>
#include <variant>

#include "sim/language/text_values.hpp"
#include "tools/render/diagrams/intervals.hpp"

namespace orrery::diagrams {
namespace {

bool is_down(NodeStatus status) { return status == NodeStatus::crashed || status == NodeStatus::halted; }

// The node that the fact names in this field; nothing if it names none.
std::optional<std::size_t> named_in(const TraceHeader& header, const FactObserved& fact, const std::string& field) {
  const auto name = fact.body.member(field);
  return name ? node_called(header.nodes, *name) : std::nullopt;
}

// When a phase began, if the fact that ends it says how long it took. The run's statistics count that time, without any
// wait before it.
std::optional<TraceTime> start_of(const FactObserved& fact, TraceTime end) {
  const std::optional<std::string> took = fact.body.member("took");
  try {
    return took ? std::optional(end - sim::parse_duration(*took).count()) : std::nullopt;
  } catch (const std::exception&) {  // the field is no duration
    return std::nullopt;
  }
}

class HandoverFinder {
 public:
  explicit HandoverFinder(const Recording& recording)
      : header_(recording.trace.header),
        spec_(*recording.trace.header.handover),
        story_(recording.story),
        spans_(role_spans(recording.story)) {
    for (const TraceRecord& record : recording.trace.records)
      if (const auto* fact = std::get_if<FactObserved>(&record.what); fact != nullptr && record.node)
        for (std::size_t phase = 0; phase < spec_.phases.size(); ++phase)
          if (fact->type == spec_.phases[phase].ends) facts_.push_back({phase, *record.node, record.time, fact});
  }

  std::vector<Handover> find() {
    std::vector<Handover> found;
    TraceTime after = -1;
    for (std::size_t i = 0; i < facts_.size(); ++i) {
      if (facts_[i].phase != 0 || facts_[i].time <= after) continue;
      const auto lost = named_in(header_, *facts_[i].fact, spec_.whom);
      if (!lost || !served_before(*lost, facts_[i].time)) continue;
      // Who is found lost again, before anything came of it, is lost once.
      if (!found.empty() && !found.back().ends && found.back().lost == *lost) continue;
      found.push_back(follow(i, *lost, after));
      after = found.back().ends.value_or(facts_[i].time);
    }
    return found;
  }

 private:
  struct PhaseEnd {
    std::size_t phase = 0, node = 0;
    TraceTime time = 0;
    const FactObserved* fact = nullptr;
  };

  [[nodiscard]] bool is_same_shard(const PhaseEnd& a, const PhaseEnd& b) const {
    const auto serving = std::ranges::find(header_.intervals, spec_.role, &TraceInterval::name);
    if (serving == header_.intervals.end()) return true;
    for (const std::string& field : {serving->of, spec_.whom})
      if (const auto one = a.fact->body.member(field), other = b.fact->body.member(field); one && other)
        return one == other;
    return true;
  }

  [[nodiscard]] bool served_before(std::size_t node, TraceTime time) const {
    return std::any_of(spans_.begin(), spans_.end(), [&](const RoleSpan& span) {
      return span.node == node && span.role == spec_.role && span.from < time;
    });
  }

  // When the node last ceased to serve in this time; nothing: it did not.
  [[nodiscard]] std::optional<TraceTime> loss(std::size_t node, TraceTime after, TraceTime before) const {
    std::optional<TraceTime> last;
    const auto take = [&](TraceTime time) {
      if (time > after && time <= before) last = std::max(last.value_or(time), time);
    };
    for (const RoleSpan& span : spans_)
      if (span.node == node && span.role == spec_.role && span.to < story_.end) take(span.to);
    for (const StatusSpan& span : story_.statuses)
      if (span.node == node && span.status == NodeStatus::paused) take(span.from);
    return last;
  }

  [[nodiscard]] TraceTime last_word(std::size_t from, std::size_t to, TraceTime before) const {
    TraceTime last = 0;
    for (const Flight& flight : story_.flights)
      if (flight.from == from && flight.to == to && flight.fate == Fate::delivered && flight.ended <= before &&
          story_.types[flight.type].type == spec_.sign)
        last = std::max(last, flight.ended);
    return last;
  }

  // A node that cannot reach its watcher resigns only when its lease expires, but the outage began with the fault.
  // Returns the start of the fault since which all its heartbeats were lost, or `resigned` if there is none.
  [[nodiscard]] TraceTime unreachable_since(const Handover& handover, TraceTime after, TraceTime resigned) const {
    const Flight* first_lost = nullptr;
    for (const Flight& flight : story_.flights) {
      if (flight.sent >= resigned) break;
      if (flight.from != handover.lost || flight.to != handover.watcher || story_.types[flight.type].type != spec_.sign)
        continue;
      if (flight.fate == Fate::delivered) {
        after = std::max(after, flight.sent);
        first_lost = nullptr;
      } else if (first_lost == nullptr && flight.fate == Fate::lost && flight.where != LossPlace::receiver) {
        first_lost = &flight;
      }
    }
    if (first_lost == nullptr) return resigned;
    for (const FaultSpan& fault : story_.fault_spans)
      if (after <= fault.from && fault.from <= first_lost->ended && fault.to >= resigned)
        return std::min(fault.from, resigned);
    return resigned;
  }

  [[nodiscard]] Handover follow(std::size_t first, std::size_t lost, TraceTime after) const {
    Handover handover;
    handover.lost = lost;
    handover.watcher = facts_[first].node;
    const auto begins = loss(lost, after, facts_[first].time);
    handover.begins = unreachable_since(handover, after, begins.value_or(facts_[first].time));
    handover.heard = !begins && handover.begins == facts_[first].time;
    if (handover.heard) handover.begins = last_word(lost, handover.watcher, facts_[first].time);
    const std::size_t last = spec_.phases.size() - 1;
    // The last phase can't end before the one ahead of it: what looks like its end belongs to the node that is lost.
    const auto ended = [&](auto from, std::size_t phase) {
      return std::find_if(from, facts_.end(), [&](const PhaseEnd& each) {
        return each.phase == phase && is_same_shard(each, facts_[first]);
      });
    };
    auto end = facts_.begin() + static_cast<std::ptrdiff_t>(first);
    if (last > 0) end = ended(end, last - 1);
    end = ended(end, last);
    if (end != facts_.end()) handover.ends = end->time;
    std::size_t next = 0;
    TraceTime from = handover.begins;
    for (auto each = facts_.begin() + static_cast<std::ptrdiff_t>(first); each != facts_.end(); ++each) {
      if (!is_same_shard(*each, facts_[first])) continue;
      if (each->phase == 1 && next > 1 && next < last) {  // the failover starts again
        from = std::max(from, start_of(*each->fact, each->time).value_or(from));
        std::erase_if(handover.parts,
                      [&](const Handover::Part& part) { return part.name != spec_.phases.front().name; });
        handover.parts.push_back({"failed attempts", {facts_[first].time, from}});
        next = 1;
      }
      if (each->phase >= next && (each->phase != last || each == end)) {
        if (each->phase == 1) handover.watcher = each->node;
        if (const TraceTime start = start_of(*each->fact, each->time).value_or(from); start > from)
          handover.parts.push_back({"wait", {std::exchange(from, start), start}});
        handover.parts.push_back({spec_.phases[each->phase].name, {from, each->time}});
        from = each->time;
        next = each->phase + 1;
      }
      if (each == end) break;
    }
    return handover;
  }

  const TraceHeader& header_;
  const TraceHandover& spec_;
  const Story& story_;
  std::vector<RoleSpan> spans_;
  std::vector<PhaseEnd> facts_;
};

}  // namespace

std::vector<Handover> handovers_of(const Recording& recording) { return HandoverFinder(recording).find(); }

std::vector<TimeSpan> split_brains(const Recording& recording) {
  const TraceHeader& header = recording.trace.header;
  std::map<std::size_t, std::string> shards;  // by node
  for (const Interval& interval : intervals_of(recording.trace))
    if (header.intervals[interval.kind].name == header.handover->role) shards[interval.node] = interval.of;
  std::vector<RoleSpan> spans = role_spans(recording.story);
  std::erase_if(spans, [&](const RoleSpan& span) { return span.role != header.handover->role; });
  std::vector<TimeSpan> overlaps;
  for (const RoleSpan& later : spans)
    for (const RoleSpan& earlier : spans) {
      TimeSpan both{later.from, std::min(earlier.to, later.to)};
      if (earlier.from >= later.from || shards[earlier.node] != shards[later.node]) continue;
      for (const StatusSpan& pause : recording.story.statuses)
        if (pause.node == earlier.node && pause.from <= both.from) both.from = std::max(both.from, pause.to);
      if (both.from < both.to) overlaps.push_back(both);
    }
  std::ranges::sort(overlaps, {}, &TimeSpan::from);
  return overlaps;
}

std::vector<RoleSpan> role_spans(const Story& story) {
  std::vector<RoleSpan> out;
  for (std::size_t node = 0; node < story.nodes.size(); ++node) {
    std::vector<RoleSpan> spans;  // from face to face
    for (const FaceMark& mark : story.faces) {
      if (mark.node != node) continue;
      if (!spans.empty()) spans.back().to = mark.time;
      spans.push_back({node, mark.role, mark.rank, mark.style, mark.time, story.end});
    }
    for (RoleSpan span : spans) {
      for (const StatusSpan& status : story.statuses) {
        if (status.node != node || !is_down(status.status) || status.to <= span.from || status.from >= span.to)
          continue;
        if (status.from > span.from) {
          out.push_back(span);
          out.back().to = status.from;
        }
        span.from = std::min(status.to, span.to);
      }
      if (span.to > span.from) out.push_back(std::move(span));
    }
  }
  return out;
}

std::vector<MissedSign> missed_signs(const TraceFile& trace) {
  std::vector<MissedSign> missed;
  for (const TraceRecord& record : trace.records)
    if (const auto* fact = std::get_if<FactObserved>(&record.what);
        fact != nullptr && record.node && fact->type == trace.header.handover->missed)
      if (const auto of = named_in(trace.header, *fact, trace.header.handover->whom))
        missed.push_back({*record.node, *of, record.time});
  return missed;
}

}  // namespace orrery::diagrams
