// A controller, the device that fences (STONITH, of the fabric kind): a node's answers leave through a port of the
// controller, so that shutting the port needs nothing of the node, which may be paused, cut off or mad. The port lets
// answers pass that are of the epoch it was told, or a newer one; what the node still sends in an older one ends there.
// That is on the controller's disk before it is reported. A controller that can't be reached fences nobody, and then
// nobody is promoted.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/process.hpp"

namespace orrery::failover {

struct ControllerFace {
  Epoch epoch{};  ///< the greatest that a port was shut for
  ORRERY_DESCRIBE_AS("FenceController", ControllerFace, epoch);
};
struct Port {
  NodeId node = no_node;
  Epoch least{};  ///< lets pass
  ORRERY_DESCRIBE_AS("FencePort", Port, node, least);
};
/// An order that the device works on.
struct Work {
  NodeId coordinator = no_node;
  FenceOrder order;
  ORRERY_DESCRIBE_AS("FenceWork", Work, coordinator, order);
};
struct ControllerState {
  std::vector<Port> ports;
  std::vector<Work> works;
  ORRERY_DESCRIBE_AS("FenceControllerState", ControllerState, ports, works);
};

class Controller final : public ProcessOf<Controller, ControllerWire> {
 public:
  static constexpr TimerId work_timer{0};

  explicit Controller(std::shared_ptr<const Config> config) : config_(std::move(config)) {}
  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  void on(Context& context, NodeId from, const FenceOrder& order);
  void on(Context& context, NodeId from, const Outgoing& outgoing);
  [[nodiscard]] ControllerFace face() const;

  ControllerState state;

 private:
  [[nodiscard]] Port& port_of(NodeId node);
  static void report(Context& context, const Work& work);

  std::shared_ptr<const Config> config_;
};

}  // namespace orrery::failover
