// Who holds each lock and who waits for it, from the facts that a trace's header declares for this.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/render/events/records.hpp"

namespace orrery::diagrams {

class WaitGraph {
 public:
  struct Edge {
    std::size_t node = 0;
    std::string lock{};
    bool holds = false;            ///< otherwise it waits
    std::vector<Index> records{};  ///< the facts that reported it
    bool is_in_cycle = false;
  };

  /// REQUIRES: the trace's header declares `waits`, and the trace outlives this object.
  explicit WaitGraph(const TraceFile& trace) : trace_(&trace), declared_(&trace.header.waits.value()) {}

  /// Applies the next record of the run. Replicas report the same change under one number, and it counts only once.
  /// Returns whether the record reports a new deadlock. O(edges).
  bool apply(Index record);
  /// Adds the rejected request of that deadlock as the last edge, and marks the edges of its cycle.
  void add_deadlock(Index record);

  /// In the order of their creation, which is also the order of each lock's queue.
  [[nodiscard]] const std::vector<Edge>& edges() const { return edges_; }

 private:
  [[nodiscard]] std::vector<Edge>::iterator find(std::size_t node, const std::string& lock, bool holds);
  void update(const FactObserved& fact, Index record, bool holds, bool is_new);
  void mark_wait(std::size_t waiter, std::size_t blocker);

  const TraceFile* trace_;
  const TraceWaits* declared_;
  std::vector<Edge> edges_;
  std::uint64_t last_number_ = 0;
  std::optional<std::size_t> last_reporter_;
};

}  // namespace orrery::diagrams
