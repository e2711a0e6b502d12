// The pool does not watch for interrupts here, so that the job gets its time.
#include "tools/engine/fuzz/in_worker.hpp"

#include "tools/base/console/interrupt.hpp"

namespace orrery::tools {

std::optional<JobResult> run_in_worker(const WorkerLimits& limits, std::chrono::milliseconds patience,
                                       const std::function<std::string()>& work) {
  WorkerLimits own = limits;
  own.workers = 1;
  own.second_chance = false;
  own.interrupted = nullptr;
  WorkerPool pool(own, [&](std::string_view) { return work(); });
  pool.submit("");
  std::optional<std::chrono::steady_clock::time_point> end;
  while (true) {
    if (std::optional<JobResult> answer = pool.next(own.patience)) return answer;
    if (!InterruptWatch::interrupted()) continue;
    const auto now = std::chrono::steady_clock::now();
    if (!end) end = now + patience;
    if (now >= *end) return std::nullopt;
  }
}

}  // namespace orrery::tools
