// Runs a scenario outside the simulator. Every node except the clients is a process with real sockets and files. This
// process is the proxy between them, runs the clients, and replays each node's events in a simulated "twin"
// (sim/world/twins.hpp) whose World follows the machine's clock. The proxy applies the network faults, crashes are
// SIGKILL, pauses are SIGSTOP, and disk and clock faults are sent to the nodes' runtimes.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"

namespace orrery::live {

/// Why the plan cannot run on real nodes, or an empty string if it can.
[[nodiscard]] std::string why_not_live(const sim::Plan& plan);

/// The plan adapted for real nodes: a single run without exercise questions.
[[nodiscard]] sim::Plan live_plan(sim::Plan plan);

struct LiveRun {
  sim::RunResult result;
  std::uint32_t processes = 0;
  std::uint64_t followed = 0;  ///< events of real nodes that the simulated replay reproduced exactly
  std::uint64_t kills = 0;
  std::uint64_t pauses = 0;
  Duration lateness{};  ///< the longest time that the proxy was late with a message or fault
};

/// Runs in real time. The nodes keep their files in `folder`. Throws sim::TwinDiffers and host::Failure.
/// REQUIRES: the plan came from live_plan(), and why_not_live() is empty for it.
[[nodiscard]] LiveRun run_live(const sim::Plan& plan, const std::filesystem::path& folder,
                               const std::vector<sim::Observer*>& observers, bool (*interrupted)());

}  // namespace orrery::live
