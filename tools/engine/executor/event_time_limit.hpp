// A limit on every process that is started in a scope, for callers that repeat a run through other components: to
// minimize, record, explain or draw it. Code that hangs is then stopped as early in each of them as in the first run.
#pragma once

#include <chrono>
#include <utility>

namespace orrery::tools {

/// While this exists, the code under test gets at most `time` for one event, counted as ProcessLimits::time is. That is
/// in addition to the limits of each process, and also applies to the processes that those start.
class EventTimeLimit {
 public:
  explicit EventTimeLimit(std::chrono::nanoseconds time) : outer_(std::exchange(current_, time)) {}
  EventTimeLimit(const EventTimeLimit&) = delete;
  EventTimeLimit& operator=(const EventTimeLimit&) = delete;
  ~EventTimeLimit() { current_ = outer_; }

  /// 0: no limit.
  [[nodiscard]] static std::chrono::nanoseconds current() { return current_; }

 private:
  static inline std::chrono::nanoseconds current_{0};

  std::chrono::nanoseconds outer_;
};

}  // namespace orrery::tools
