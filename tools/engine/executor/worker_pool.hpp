// A pool of supervised processes that work through jobs. A segfault, an endless loop or running out of memory is the
// result of that job alone, and a fresh process takes the worker's place. Results arrive in any order.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/engine/executor/supervision.hpp"

namespace orrery::tools {

/// `time` is for one job. Once `interrupted` returns true, no further job is started.
struct WorkerLimits : ProcessLimits {
  unsigned workers = 1;                     ///< processes; at least 1
  std::chrono::milliseconds patience{100};  ///< how often limits and `interrupted` are checked
  /// Retry a job in a fresh process when its worker dies, so that damage left by earlier jobs is not blamed on it. A
  /// job whose worker gets SIGKILL from outside has five tries.
  bool second_chance = true;
  bool rethrows_bad_input = false;  ///< from next(); otherwise it is the death of that job
  bool fresh = false;               ///< start a new process for each job
  /// How long running jobs may take to finish after an interrupt. A batch system allows only seconds, and the report
  /// needs some of them.
  std::chrono::milliseconds last_wait{2'000};
};

struct JobResult {
  std::uint64_t job = 0;  ///< the number that submit() returned
  std::string text;       ///< what the work returned; empty if it died
  std::optional<Death> death{};
};

class WorkerPool {
 public:
  /// Called in a worker, which has a copy of the parent's memory at the time of the fork. An exception is a death.
  using Work = std::function<std::string(std::string_view job)>;

  /// Workers are forked when there is a job for them. REQUIRES: this process has one thread.
  WorkerPool(WorkerLimits limits, Work work);
  WorkerPool(const WorkerPool&) = delete;
  WorkerPool& operator=(const WorkerPool&) = delete;
  /// Kills the remaining workers.
  ~WorkerPool();

  /// Queues a job of any bytes and returns its number: 0, 1, 2 ... Jobs start in this order.
  std::uint64_t submit(std::string job);
  /// Returns the next result. Returns nothing if no job is left, if `timeout` is over, or if the pool was interrupted
  /// and no job is running. Throws std::system_error if no process can be started.
  [[nodiscard]] std::optional<JobResult> next(std::optional<std::chrono::milliseconds> timeout = std::nullopt);
  /// Drops the jobs that have not started, and returns their number.
  std::size_t forget_waiting();
  /// Drops all jobs, killing the workers of those that are running.
  void abandon();
  /// Jobs whose result has not been returned yet.
  [[nodiscard]] std::size_t open() const;
  /// Jobs that are running.
  [[nodiscard]] std::size_t busy() const;
  /// How often a job was retried.
  [[nodiscard]] std::uint64_t second_chances() const { return second_chances_; }
  /// The PIDs of the workers.
  [[nodiscard]] std::vector<int> processes() const;

 private:
  using Clock = std::chrono::steady_clock;
  struct Job {
    std::uint64_t number;
    std::string bytes;
    unsigned deaths = 0;
  };
  struct Worker;

  void start_jobs();
  void wait_and_update(std::chrono::milliseconds timeout);
  void update(Worker& worker);
  void kill_busy_workers();

  WorkerLimits limits_;
  Work work_;
  std::uint64_t jobs_ = 0;
  std::uint64_t second_chances_ = 0;
  std::optional<Clock::time_point> interrupted_since_;
  Clock::time_point all_updated_{};
  std::deque<Job> waiting_;
  std::vector<std::unique_ptr<Worker>> workers_;
  std::deque<JobResult> results_;
};

}  // namespace orrery::tools
