// Runs one job in a worker process. Every rerun of the code under test happens there, because it may crash.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>

#include "tools/engine/executor/worker_pool.hpp"

namespace orrery::tools {

/// Anything that repeats a failure's run and takes longer counts as a hang.
inline constexpr std::chrono::milliseconds rerun_time_limit{300'000};

/// Returns nothing if the job is still running `patience` after an interrupt.
[[nodiscard]] std::optional<JobResult> run_in_worker(const WorkerLimits& limits, std::chrono::milliseconds patience,
                                                     const std::function<std::string()>& work);

}  // namespace orrery::tools
