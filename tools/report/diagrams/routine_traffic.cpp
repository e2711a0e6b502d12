// Records are filtered in batches, once they have left the tail, because a later event can make them matter.
#include "tools/report/diagrams/routine_traffic.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>
#include <variant>

#include "sim/trace/reading.hpp"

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
  return is_record_of<trace::StatusChanged, trace::FaultPhase, trace::NoteSaid>(record);
}

bool RoutineTrafficFilter::is_quiet(const trace::TraceRecord& record) const {
  const auto next = key_events_.lower_bound(record.event - std::min(record.event, context_events));
  return next == key_events_.end() || *next > record.event + context_events;
}

void RoutineTrafficFilter::filter(trace::TraceFile& trace) {
  const auto begin = trace.records.begin() + static_cast<std::ptrdiff_t>(filtered_);
  const auto end = trace.records.end() - static_cast<std::ptrdiff_t>(tail_records);
  const auto kind_of = [&](std::size_t node) -> const std::string& { return trace.header.nodes[node].kind; };
  std::map<std::uint64_t, int> quiet_ends;  // by message, which is dropped with both of its records or not at all
  for (const trace::TraceRecord& record : std::span(begin, end)) {
    const auto* const sent = std::get_if<trace::Sent>(&record.what);
    if (sent != nullptr && kind_of(sent->to) != kind_of(record.node.value())) continue;
    const auto* const lost = std::get_if<trace::Lost>(&record.what);
    if (lost != nullptr && lost->where != trace::LossPlace::receiver) continue;
    if (const auto message = message_in(record); message && is_quiet(record)) ++quiet_ends[*message];
  }
  std::set<const trace::TraceRecord*>
      outdated;  // states; the last of a quiet period stays, as the next one's old value
  std::map<std::size_t, const trace::TraceRecord*> states;  // by node
  for (const trace::TraceRecord& record : std::span(begin, end)) {
    if (!is_record_of<trace::FaceChanged>(record)) continue;
    const trace::TraceRecord* const previous = std::exchange(states[record.node.value()], &record);
    if (is_quiet(record)) outdated.insert(previous);
  }
  const auto is_routine = [&](const trace::TraceRecord& record) {
    if (const auto message = message_in(record)) return quiet_ends[*message] == 2;
    return (is_record_of<trace::TimerFired, trace::Durable>(record) || outdated.contains(&record)) && is_quiet(record);
  };
  const auto messages = std::ranges::count_if(quiet_ends, [](const auto& entry) { return entry.second == 2; });
  messages_dropped_ = messages_dropped_.value_or(0) + static_cast<std::size_t>(messages);
  trace.records.erase(std::remove_if(begin, end, is_routine), end);
  filtered_ = trace.records.size() - tail_records;
}

}  // namespace orrery::tools
