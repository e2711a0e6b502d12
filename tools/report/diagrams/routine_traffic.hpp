// Bounds the memory for drawing a long run. Nearly all of its records are heartbeats and replication between peers,
// which the default views draw only near a fault, a change of role, a scripted operation or the end of the run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "sim/trace/record.hpp"

namespace orrery::tools {

/// The message that the record sends, delivers or loses.
[[nodiscard]] std::optional<std::uint64_t> message_in(const trace::TraceRecord& record);

/// The parts of a run that are far from any such event.
struct QuietPeriods {
  trace::TraceTime until = 0;  ///< none is later
  /// They also lose the messages between other nodes, and the routine facts that no interval needs. Successive appends
  /// to a log become one record.
  bool keep_only_state = false;
};

/// Drops messages between nodes of one kind, timers, syncs and changes of state in quiet periods. By default it keeps
/// all other records, so the statistics of operations and facts stay exact.
class RoutineTrafficFilter {
 public:
  explicit RoutineTrafficFilter(QuietPeriods quiet) : quiet_(quiet) {}

  /// Appends the record. REQUIRES: the same trace in each call, and nothing else changes its records.
  void add(trace::TraceFile& trace, trace::TraceRecord record);
  /// nullopt if the trace was too short to be filtered.
  [[nodiscard]] std::optional<std::size_t> messages_dropped() const { return messages_dropped_; }

 private:
  [[nodiscard]] bool is_key_event(const trace::TraceHeader& header, const trace::TraceRecord& record);
  [[nodiscard]] bool is_quiet(const trace::TraceRecord& record) const;
  /// Whether the record is one of a message that is not needed if it lies in a quiet period.
  [[nodiscard]] bool is_routine_traffic(const trace::TraceHeader& header, const trace::TraceRecord& record) const;
  /// Returns the records whose entries it has moved to later ones.
  [[nodiscard]] std::set<const trace::TraceRecord*> join_appends(std::span<trace::TraceRecord> records) const;
  void filter(trace::TraceFile& trace);

  QuietPeriods quiet_;
  std::set<std::uint64_t> key_events_;
  std::map<std::size_t, std::string> roles_;       // by node, with the term
  std::map<std::size_t, std::size_t> operations_;  // by client: invocations and results
  std::map<std::size_t, std::uint64_t> log_ends_;  // by node: the index after its last entry
  std::uint64_t log_end_at_fault_ = 0;             // the highest of those at the last fault or change of status
  std::size_t filtered_ = 0;                       // records at the start of the trace
  std::optional<std::size_t> messages_dropped_;
};

}  // namespace orrery::tools
