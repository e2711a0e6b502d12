// Aliases for the trace record types (sim/trace/record.hpp), and positions in a trace.
#pragma once

#include <compare>
#include <cstdint>
#include <limits>

#include "sim/trace/record.hpp"

namespace orrery::diagrams {

using trace::Asked;
using trace::ClaimJudged;
using trace::ClaimStatus;
using trace::ClaimViolated;
using trace::Delivered;
using trace::Durable;
using trace::FaceChanged;
using trace::FactObserved;
using trace::FaultPhase;
using trace::JsonText;
using trace::LogChanged;
using trace::LossPlace;
using trace::Lost;
using trace::node_called;
using trace::NodeStatus;
using trace::NoteSaid;
using trace::OperationPhase;
using trace::OperationStep;
using trace::RoleStyle;
using trace::RunEnded;
using trace::Sent;
using trace::Significance;
using trace::StatusChanged;
using trace::TimerFired;
using trace::TraceFile;
using trace::TraceGauges;
using trace::TraceHandover;
using trace::TraceHeader;
using trace::TraceInterval;
using trace::TraceLog;
using trace::TraceLogCell;
using trace::TraceMessageType;
using trace::TraceNode;
using trace::TraceRank;
using trace::TraceRecord;
using trace::TraceRing;
using trace::TraceRole;
using trace::TraceTime;
using trace::TraceWaits;

using Index = std::uint32_t;
inline constexpr Index none = std::numeric_limits<Index>::max();
inline constexpr TraceTime kNever = std::numeric_limits<TraceTime>::max();

/// A point in a run. The record orders what happens at the same time; without one, it comes last.
struct Instant {
  TraceTime time = 0;
  Index record = none;  ///< an index into TraceFile::records

  auto operator<=>(const Instant&) const = default;  // NOLINT(modernize-use-nullptr)
};

struct TimeSpan {
  TraceTime from = 0, to = 0;

  [[nodiscard]] bool contains(TraceTime time) const { return from <= time && time <= to; }
  [[nodiscard]] bool meets(const auto& span) const { return span.from <= to && from <= span.to; }
};

}  // namespace orrery::diagrams
