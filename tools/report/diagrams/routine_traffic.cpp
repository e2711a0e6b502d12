// Records are filtered in batches, once they have left the tail, because a later event can make them matter.
#include "tools/report/diagrams/routine_traffic.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>
#include <variant>

#include "sim/trace/reading.hpp"
#include "tools/render/events/state_records.hpp"

namespace orrery::tools {
namespace {

/// This many of the last records are always complete.
constexpr std::size_t tail_records = 60'000;
/// So are this many events before and after a key event.
constexpr std::uint64_t context_events = 1'500;

template <class... Kinds>
bool is_record_of(const trace::TraceRecord& record) {
  return (std::holds_alternative<Kinds>(record.what) || ...);
}

std::uint64_t end_of(const trace::LogChanged& change) { return change.from + change.cells.size(); }

/// Whether the record is a fact that is neither a key event nor a part of any node's state.
bool is_routine_fact(const trace::TraceHeader& header, const trace::TraceRecord& record) {
  const auto* const fact = std::get_if<trace::FactObserved>(&record.what);
  return fact != nullptr && fact->significance == trace::Significance::routine &&
         !diagrams::is_state_record(fact->type) &&
         std::ranges::none_of(header.intervals, [&](const trace::TraceInterval& kind) {
           return kind.begins == fact->type || std::ranges::contains(kind.ends, fact->type);
         });
}

}  // namespace

std::optional<std::uint64_t> message_in(const trace::TraceRecord& record) {
  if (const auto* const sent = std::get_if<trace::Sent>(&record.what)) return sent->message;
  if (const auto* const delivered = std::get_if<trace::Delivered>(&record.what)) return delivered->message;
  if (const auto* const lost = std::get_if<trace::Lost>(&record.what)) return lost->message;
  return std::nullopt;
}

void RoutineTrafficFilter::add(trace::TraceFile& trace, trace::TraceRecord record) {
  if (is_key_event(trace.header, record)) key_events_.insert(record.event);
  trace.records.push_back(std::move(record));
  if (trace.records.size() - filtered_ > tail_records + tail_records / 2) filter(trace);
}

bool RoutineTrafficFilter::is_key_event(const trace::TraceHeader& header, const trace::TraceRecord& record) {
  constexpr std::size_t scripted_steps_max = 24;
  if (const auto* const face = std::get_if<trace::FaceChanged>(&record.what)) {
    const std::string role = face->role + trace::rank_of(header, *face);
    return std::exchange(roles_[record.node.value()], role) != role;
  }
  if (is_record_of<trace::OperationStep>(record)) return ++operations_[record.node.value()] <= scripted_steps_max;
  if (const auto* const change = std::get_if<trace::LogChanged>(&record.what))  // the node is catching up
    return std::exchange(log_ends_[record.node.value()], end_of(*change)) <
           std::min(log_end_at_fault_, end_of(*change));
  if (!is_record_of<trace::StatusChanged, trace::FaultPhase>(record)) return is_record_of<trace::NoteSaid>(record);
  for (const auto& [node, end] : log_ends_) log_end_at_fault_ = std::max(log_end_at_fault_, end);
  return true;
}

bool RoutineTrafficFilter::is_quiet(const trace::TraceRecord& record) const {
  const auto next = key_events_.lower_bound(record.event - std::min(record.event, context_events));
  return record.time < quiet_.until && (next == key_events_.end() || *next > record.event + context_events);
}

bool RoutineTrafficFilter::is_routine_traffic(const trace::TraceHeader& header,
                                              const trace::TraceRecord& record) const {
  // Duplicates and losses are counted as the effects of faults.
  if (const auto* const sent = std::get_if<trace::Sent>(&record.what))
    return quiet_.keep_only_state ? !sent->copy_of
                                  : header.nodes[sent->to].kind == header.nodes[record.node.value()].kind;
  if (const auto* const lost = std::get_if<trace::Lost>(&record.what))
    return !quiet_.keep_only_state && lost->where == trace::LossPlace::receiver;
  return is_record_of<trace::Delivered>(record);
}

std::set<const trace::TraceRecord*> RoutineTrafficFilter::join_appends(std::span<trace::TraceRecord> records) const {
  struct LastChange {
    trace::TraceRecord* record = nullptr;
    bool is_quiet_append = false;
  };
  std::map<std::size_t, LastChange> last_changes;  // by node
  std::set<const trace::TraceRecord*> emptied;
  for (trace::TraceRecord& record : records) {
    auto* const change = std::get_if<trace::LogChanged>(&record.what);
    if (change == nullptr) continue;
    LastChange& last = last_changes[record.node.value()];
    auto* const before = last.record == nullptr ? nullptr : &std::get<trace::LogChanged>(last.record->what);
    const bool is_quiet_append =
        before != nullptr && before->first == change->first && end_of(*before) == change->from && is_quiet(record);
    if (is_quiet_append && last.is_quiet_append) {
      before->cells.append_range(change->cells);
      change->cells = std::move(before->cells);
      change->from = before->from;
      emptied.insert(last.record);
    }
    last = {&record, is_quiet_append};
  }
  return emptied;
}

void RoutineTrafficFilter::filter(trace::TraceFile& trace) {
  const auto begin = trace.records.begin() + static_cast<std::ptrdiff_t>(filtered_);
  const auto end = trace.records.end() - static_cast<std::ptrdiff_t>(tail_records);
  std::map<std::uint64_t, int> quiet_ends;  // by message, which is dropped with both of its records or not at all
  for (const trace::TraceRecord& record : std::span(begin, end))
    if (is_routine_traffic(trace.header, record) && is_quiet(record)) ++quiet_ends[message_in(record).value()];
  std::set<const trace::TraceRecord*> outdated;
  if (quiet_.keep_only_state) outdated = join_appends({begin, end});
  // The last state of a quiet period stays, as the next one's old value.
  std::map<std::size_t, const trace::TraceRecord*> states;  // by node
  for (const trace::TraceRecord& record : std::span(begin, end)) {
    if (!is_record_of<trace::FaceChanged>(record)) continue;
    const trace::TraceRecord* const previous = std::exchange(states[record.node.value()], &record);
    if (is_quiet(record)) outdated.insert(previous);
  }
  const auto is_routine = [&](const trace::TraceRecord& record) {
    if (const auto message = message_in(record)) return quiet_ends[*message] == 2;
    return is_quiet(record) && (is_record_of<trace::TimerFired, trace::Durable>(record) || outdated.contains(&record) ||
                                (quiet_.keep_only_state && is_routine_fact(trace.header, record)));
  };
  const auto messages = std::ranges::count_if(quiet_ends, [](const auto& entry) { return entry.second == 2; });
  messages_dropped_ = messages_dropped_.value_or(0) + static_cast<std::size_t>(messages);
  trace.records.erase(std::remove_if(begin, end, is_routine), end);
  filtered_ = trace.records.size() - tail_records;
}

}  // namespace orrery::tools
