// Actual state passes from each node that keeps it to the next, with a gap if the first one stopped earlier.
#include "tools/render/events/intervals.hpp"

#include <algorithm>

#include "tools/render/events/state_records.hpp"

namespace orrery::diagrams {
namespace {

struct Lead {
  TraceTime from = 0;
  std::size_t node = 0;
};

std::vector<Lead> leads_of(const RunModel& model) {
  std::vector<Lead> leads;
  for (const FaceMark& mark : model.faces)
    if (mark.style == RoleStyle::active && !model.is_client(mark.node)) leads.push_back({mark.time, mark.node});
  return leads;
}

// When the node next stops running after this time; kNever if it does not.
TraceTime stops_after(const RunModel& model, std::size_t node, TraceTime time) {
  TraceTime first = kNever;
  for (const StatusSpan& span : model.statuses)
    if (span.node == node && span.status != NodeStatus::paused && span.from > time) first = std::min(first, span.from);
  return first;
}

// Without a log, a state that nobody ever ends may have been lost with the node that kept it. It was if no other node
// ever serves, or if the same thing is given to someone else.
bool was_lost(const Interval& truth, const std::vector<Interval>& all, const std::vector<Lead>& leads) {
  const auto is_own = [&](const Lead& lead) { return lead.node == truth.by; };
  const auto replaces = [&](const Interval& other) {
    return other.kind == truth.kind && other.of == truth.of && other.node != truth.node && other.from > truth.from;
  };
  return !truth.ended && (std::ranges::all_of(leads, is_own) || std::ranges::any_of(all, replaces));
}

void follow(const RunModel& model, const std::vector<Lead>& leads, const Interval& truth, bool is_lost,
            std::vector<Interval>& into) {
  Interval piece = truth;
  while (true) {
    const TraceTime stops = stops_after(model, piece.by, piece.from);
    const auto next = std::find_if(leads.begin(), leads.end(), [&](const Lead& lead) {
      return lead.from > piece.from && (lead.node != piece.by || lead.from > stops);
    });
    const TraceTime passed_on = next == leads.end() ? kNever : next->from;
    const TraceTime end = std::min(stops, passed_on);
    if (end >= truth.to) {
      into.push_back(piece);
      return;
    }
    piece.to = end;
    piece.last_words.clear();
    into.push_back(piece);
    if (passed_on >= truth.to || is_lost) return;
    piece.from = passed_on;
    piece.by = next->node;
    piece.to = truth.to;
    piece.last_words = truth.last_words;
  }
}

}  // namespace

std::vector<Interval> intervals_of(const TraceFile& trace, Truth truth) {
  trace::Intervals intervals(trace.header.intervals, trace.header.nodes, truth);
  for (const TraceRecord& record : trace.records) intervals.add(record);
  return intervals.take();
}

std::vector<Interval> kept_intervals(const Recording& recording) {
  const TraceHeader& header = recording.trace.header;
  if (has_lock_records(header)) return intervals_of(recording.trace);  // they say when a grant ends
  if (!header.rank) return intervals_of(recording.trace, Truth::ends_with_crash);
  const std::vector<Lead> leads = leads_of(recording.model);
  std::vector<Interval> kept;
  const std::vector<Interval> all = intervals_of(recording.trace);
  for (const Interval& interval : all) {
    const TraceInterval& spec = header.intervals[interval.kind];
    if (spec.truth && !spec.ends.empty())
      follow(recording.model, leads, interval, !header.log && was_lost(interval, all, leads), kept);
    else
      kept.push_back(interval);
  }
  return kept;
}

}  // namespace orrery::diagrams
