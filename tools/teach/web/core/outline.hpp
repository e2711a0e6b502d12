// The outline of a run: its role changes, crashes, faults, notes, scripted operations, decisions and violations. It is
// a trace without the routine records, so the model and the key events of tools/render/events apply to it, and the page
// stops at the same events that a summary lists.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/render/events/event_graph.hpp"

namespace orrery::web {

class Outline {
 public:
  explicit Outline(trace::TraceHeader header);
  Outline(const Outline&) = delete;
  Outline& operator=(const Outline&) = delete;

  /// The next record of the run. It is kept unless it is routine.
  void add(const trace::TraceRecord& record);

  /// Its records only ever grow at the end.
  [[nodiscard]] const trace::TraceFile& trace() const { return trace_; }
  /// Valid until the next add(). The first call after that takes O(records * log records).
  [[nodiscard]] const diagrams::EventGraph& graph() const;
  [[nodiscard]] const diagrams::RunModel& model() const { return graph().model(); }
  /// The numbers of the simulator's events that have a key event, its end or one of its repeats.
  [[nodiscard]] std::set<std::uint64_t> key_event_numbers() const;

 private:
  [[nodiscard]] bool is_news(const trace::TraceRecord& record);

  trace::TraceFile trace_;
  std::vector<std::pair<std::string, std::string>> roles_;  // by node: its last role, and the term unless it is idle
  std::set<std::string> operations_;                        // the scripted ones that have not ended
  mutable diagrams::Recording recording_;
  mutable std::optional<diagrams::EventGraph> graph_;  // of `recording_`; nullopt if that is out of date
};

}  // namespace orrery::web
