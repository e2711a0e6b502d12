// Checks during the run that the clients' operations are linearizable. It translates invocations and responses into the
// system's model, and passes them to the monitor of sim/history/. Where the system's checkers report the order in which
// operations commit, the monitor verifies that order before it searches for one.
#pragma once

#include <cstdint>
#include <optional>

#include "algorithms/process/shared.hpp"
#include "sim/history/monitor.hpp"
#include "sim/world/checkers.hpp"
#include "sim/world/node.hpp"
#include "sim/world/part_context.hpp"
#include "sim/world/world_setup.hpp"

namespace orrery::sim {

/// Does nothing without WorldSetup::linearizable.
class HistoryChecker {
 public:
  /// `setup` must outlive this and its copies. Makes `checkers` collect commits if the monitor can use them.
  HistoryChecker(const WorldSetup& setup, Checkers& checkers);

  void on_invoke(Checkers& checkers, NodeId client, const Outstanding& operation, const Message& command);
  /// Reports a violation if the response cannot be linearized.
  void on_finish(const PartContext& context, Checkers& checkers, NodeId client, const Outstanding& operation,
                 const Finish& finish);
  /// The run is over, and operations in progress stay so. May report a violation.
  void settle(const PartContext& context);

  /// Null if linearizability is not checked.
  [[nodiscard]] const history::Monitor* monitor() const { return *monitor_ ? &**monitor_ : nullptr; }
  /// Nothing if linearizability is not checked.
  [[nodiscard]] std::optional<ClaimReport> report() const;

 private:
  [[nodiscard]] std::uint32_t process_of(NodeId client, const Outstanding& operation) const;
  void read_commits(Checkers& checkers);
  void report_violation(const PartContext& context) const;

  const WorldSetup* setup_;
  Cow<std::optional<history::Monitor>> monitor_;
};

}  // namespace orrery::sim
