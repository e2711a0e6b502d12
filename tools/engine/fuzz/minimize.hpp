// Minimizes a failing run of a scenario, and saves the result with its origin.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "tools/engine/shrink/shrink.hpp"

namespace orrery::tools {

struct MinimizeRequest {
  const scenario::Scenario& scenario;
  Overrides overrides{};  ///< with which it was loaded
  sim::Strategy strategy{};
  std::optional<sim::FaultPicks> picks{};  ///< the run to minimize; nothing: the scenario's first that fails
  std::string picks_file{};
  unsigned jobs = 1;
  std::chrono::nanoseconds time = std::chrono::seconds(60);
  std::string file{};  ///< to write; empty: one in the current directory, named after the scenario and the failure
  std::function<void(ShrinkRequest&)> watch{};  ///< may set the callbacks for progress
};

struct Minimized {
  Shrunk shrunk;
  std::uint64_t seed = 0;
  std::string file{};  ///< empty: none was written
  bool was_interrupted = false;
  std::uint64_t wall_ns = 0;
};

/// Throws BadInput. REQUIRES: this process has one thread.
[[nodiscard]] Minimized minimize(const MinimizeRequest& request);

}  // namespace orrery::tools
