// Bounds the memory of a recorded run, by leaving out what its diagrams do not need.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>

#include "sim/trace/record.hpp"
#include "sim/trace/recorder.hpp"
#include "tools/report/diagrams/load_sieve.hpp"
#include "tools/report/diagrams/routine_traffic.hpp"

namespace orrery::tools {

/// A part of a run's records.
struct Omission {
  enum class Messages : std::uint8_t {
    none,
    routine,        ///< see routine_traffic.hpp
    all_but_state,  ///< likewise, with QuietPeriods::keep_only_state
    all_but_load,   ///< see load_sieve.hpp
    all
  };

  bool clocks = false;  ///< the vector clocks, which take most of the memory in a large cluster
  Messages messages = Messages::none;
  trace::TraceTime until = std::numeric_limits<trace::TraceTime>::max();  ///< routine traffic is kept from then on

  [[nodiscard]] bool is_of_quiet_periods() const {
    return messages == Messages::routine || messages == Messages::all_but_state;
  }
};

/// How much of a run is recorded.
struct RecordLimits {
  trace::Reach reach{};
  /// Omitted once the records take `memory` bytes, also from the earlier ones. All messages are omitted only once their
  /// contents alone take that much.
  Omission omit{};
  std::size_t memory = 0;
  /// The recording ends when it has this many records.
  std::size_t records = std::numeric_limits<std::size_t>::max();
};

class RecordFilter {
 public:
  /// Appends to `trace`, which must outlive the filter.
  RecordFilter(trace::TraceFile& trace, const RecordLimits& limits)
      : trace_(trace),
        limits_(limits),
        routine_({limits.omit.until, limits.omit.messages == Omission::Messages::all_but_state}) {}

  void add(trace::TraceRecord record);
  [[nodiscard]] Omission omitted() const;
  /// The last time up to which the run was recorded, if it had too many records.
  [[nodiscard]] std::optional<trace::TraceTime> full_at() const { return full_at_; }
  /// nullopt if no routine traffic was dropped.
  [[nodiscard]] std::optional<std::size_t> routine_messages() const { return routine_.messages_dropped(); }

 private:
  /// What to omit, given the size of the records so far.
  [[nodiscard]] Omission needed() const;
  void keep(trace::TraceRecord record);

  trace::TraceFile& trace_;
  RecordLimits limits_;
  std::size_t bytes_ = 0;          // of all records so far, kept or not
  std::size_t content_bytes_ = 0;  // the part of that in the contents of messages
  Omission omitting_;
  std::optional<trace::TraceTime> full_at_;
  RoutineTrafficFilter routine_;
  std::optional<LoadSieve> sieve_;
};

}  // namespace orrery::tools
