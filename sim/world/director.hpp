// A director injects the faults of a run. The world tells it of every event, and runs the fault events that it has
// scheduled. The director of a scenario is ScenarioDriver, in sim/driver/.
#pragma once

#include <cstdint>
#include <memory>
#include <span>

#include "algorithms/process/effect.hpp"
#include "sim/world/event.hpp"
#include "sim/world/network.hpp"

namespace orrery::sim {

class World;

/// A message on its way between two nodes.
struct Passage {
  Link link;
  Message message;
};

/// Part of the world's value: a fork gets a clone.
class Director {
 public:
  virtual ~Director() = default;
  /// Called once, before the first node boots, to schedule the first actions.
  virtual void begin(World& world) = 0;
  /// A fault event that the director scheduled with `code` is due.
  virtual void act(World& world, std::uint64_t code) = 0;
  struct Happening {
    const Event* event = nullptr;  ///< null: a message was lost on arrival, or nothing happened
    NodeId node = no_node;
    bool face_changed = false;
    std::span<const Effect> effects{};  ///< of the event; empty for faults and losses
    std::span<const Passage> sent{};    ///< only after World::report_messages()
    std::span<const Passage> lost{};    ///< likewise
  };
  /// Called after every event and every loss on arrival. It must change nothing at once, but may schedule fault events.
  virtual void after(World& world, const Happening& happening) = 0;
  /// The run has ended: checks what is still open.
  virtual void settle(World&) {}
  [[nodiscard]] virtual std::unique_ptr<Director> clone() const = 0;
};

}  // namespace orrery::sim
