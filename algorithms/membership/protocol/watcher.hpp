// A node that sends heartbeats to all others and judges them by theirs. Each judges for itself, by what it hears: two
// nodes may disagree, and nothing here makes them agree (that is what membership is for).
#pragma once

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "algorithms/membership/protocol/heartbeat_messages.hpp"
#include "algorithms/membership/protocol/heartbeat_options.hpp"
#include "algorithms/process/process.hpp"

namespace orrery::membership {

struct WatcherFace {
  std::uint32_t trusted = 0;   ///< others that it takes for alive
  std::uint32_t suspects = 0;  ///< others that it takes for dead
  ORRERY_DESCRIBE_AS("Watcher", WatcherFace, trusted, suspects);
};

/// Another node, as it is heard.
struct Peer {
  NodeId node = no_node;
  std::uint64_t generation = 0;  ///< of the life that is heard
  Arrivals arrivals;
  Monotonic suspect_from{};
  bool suspected = false;
  Monotonic since{};  ///< suspected: from when on
  ORRERY_DESCRIBE(Peer, node, generation, arrivals, suspect_from, suspected, since);
};

struct WatcherState {
  std::uint64_t generation = 0;  ///< of this life
  Monotonic first{};             ///< heartbeat 1 is due
  std::uint64_t sequence = 0;
  std::uint32_t suspects = 0;
  std::vector<Peer> peers;  ///< in rank order, without the node itself
  ORRERY_DESCRIBE(WatcherState, generation, first, sequence, suspects, peers);
};

class Watcher final : public ProcessOf<Watcher, WatcherWire> {
 public:
  explicit Watcher(std::shared_ptr<const HeartbeatConfig> config) : config_(std::move(config)) {}
  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  void on(Context& context, NodeId from, const Heartbeat& heartbeat);
  [[nodiscard]] WatcherFace face() const {
    return {static_cast<std::uint32_t>(state.peers.size()) - state.suspects, state.suspects};
  }
  [[nodiscard]] bool suspects(NodeId node) const;

  WatcherState state;

 private:
  void beat(Context& context);
  void judge_peers(Context& context);
  void set_judge_timer(Context& context);

  std::shared_ptr<const HeartbeatConfig> config_;
};

}  // namespace orrery::membership
