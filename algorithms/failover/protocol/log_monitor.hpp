// A monitor that decides with the others through their own Raft: a Monitor, which watches and coordinates, beside a
// raft::Server, whose log holds a Registry. Who leads the log coordinates all failovers, so there is no vote to be won
// when a primary dies.
//
// What is in a monitor's log binds it from then on, committed or not: it renews no lease of a primary whose role an
// entry takes away. It acts, by fencing and promoting, only on what is committed. Between the two lies the safety of
// leases: an entry is committed once a majority has it, so from then on no majority renews the old lease, and what is
// left of it can be waited out.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "algorithms/failover/protocol/monitor.hpp"
#include "algorithms/failover/protocol/registry.hpp"
#include "algorithms/process/system.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::failover {

/// How far the log was when the monitor last looked at it.
struct LogSeen {
  std::uint64_t hash = 0;  ///< of all entries
  raft::LogIndex applied{};
  bool leads = false;
  ORRERY_DESCRIBE_AS("MonitorsLogSeen", LogSeen, hash, applied, leads);
};

class LogMonitor final : public Process {
 public:
  /// Raft's timers come after the monitor's own.
  static constexpr std::uint32_t log_timers = 2;

  /// REQUIRES: config is not null, has a `log`, and `self` is one of its monitors.
  LogMonitor(const std::shared_ptr<const Config>& config, NodeId self);

  void on_start(Context& context, const Durable& durable) override;
  void on_message(Context& context, NodeId from, const Message& message) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context& context, Lsn upto) override;
  bool show(FaceBox& face) const override { return monitor_.show(face); }
  [[nodiscard]] std::unique_ptr<Process> clone() const override { return std::make_unique<LogMonitor>(*this); }
  bool digest(DigestSink& sink) const override;
  bool visit_with(Visitor& visitor) const override { return monitor_.visit_with(visitor); }
  [[nodiscard]] const void* tag() const override { return &Process::tag_of<LogMonitor>; }
  [[nodiscard]] const Process* core() const override { return &monitor_; }

 private:
  /// After every event: the monitor hears what is new in the log, and the log gets what the monitor wants.
  void settle(Context& context);
  void read_log(Context& context);
  void write_log(Context& context, Message command);

  Monitor monitor_;
  raft::Server log_;
  Registry logged_;  ///< as if all that is in the log were committed
  LogSeen seen_;
  std::uint64_t boot_ = 0;
  std::uint64_t commands_ = 0;  ///< that it has put into the log in this boot
};

/// Both kinds of monitor, and what their timers are called.
[[nodiscard]] std::vector<ProcessSpec> monitor_specs();
[[nodiscard]] std::vector<std::string> monitor_timers();
/// A fresh monitor of the kind that the options ask for. REQUIRES: `self` is one of config's monitors.
[[nodiscard]] std::unique_ptr<Process> make_monitor(const std::shared_ptr<const Config>& config, NodeId self);

}  // namespace orrery::failover
