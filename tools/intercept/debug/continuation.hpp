// Keeps the programs of a run going after the run is over, so that a debugging shell can talk to them. It drives their
// machines directly. There are no further faults, checks, jobs or built-in clients, and nothing is recorded.
//
// Partitions, pauses and crashes stay as the run left them. Every other packet arrives after a fixed latency.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "tools/intercept/debug/session.hpp"

namespace orrery::programs {

class Continuation final : private Picker {
 public:
  /// Commands can be started on `node` even if it is paused or has crashed. `heals`: ends partitions and pauses.
  /// `world` must outlive it. REQUIRES: the node has been started at some time. Throws NotAllowed.
  Continuation(const sim::World& world, NodeId node, bool heals);

  [[nodiscard]] Duration now() const { return now_; }
  /// When step() would next have something to do; `forever` if never.
  [[nodiscard]] Duration next_time() const;
  /// Advances the time to next_time() and does what is due. REQUIRES: that is not `forever`.
  void step();
  /// Gives the node a turn now, after something outside the simulation has changed its files.
  void wake(NodeId node);

 private:
  struct RunningNode {
    Program* program = nullptr;
    Duration clock_ahead{};  ///< of its monotonic clock, relative to `now_`
  };
  struct Delivery {
    NodeId from;
    NodeId to;
    Message message;
  };

  std::uint32_t pick(const Site& site, std::uint32_t count) override;
  void take_over(NodeId node, bool runs_commands);
  [[nodiscard]] static Duration next_time_of(const RunningNode& node);
  void deliver(const Delivery& delivery);
  void run(NodeId id, bool has_turn);

  const sim::World& world_;
  bool heals_;
  Duration now_;
  std::map<NodeId, RunningNode> nodes_;
  std::multimap<Duration, Delivery> deliveries_;
  std::uint64_t choices_ = 0;
};

}  // namespace orrery::programs
