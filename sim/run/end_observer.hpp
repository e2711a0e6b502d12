// An observer that also sees the world once more when its run is over.
#pragma once

#include "sim/world/observer.hpp"

namespace orrery::sim {

class EndObserver : public Observer {
 public:
  /// Called by run() after the result is complete, however the run ended, just before the world is destroyed.
  virtual void on_end(const World& world) = 0;
};

/// Calls on_end() if `observer`, which may be null, has it.
inline void report_end(Observer* observer, const World& world) {
  if (auto* const interested = dynamic_cast<EndObserver*>(observer)) interested->on_end(world);
}

}  // namespace orrery::sim
