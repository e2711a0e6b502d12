// The clocks of a node as its programs read them, and conversions to and from the kernel's time structures.
#pragma once

#include <chrono>
#include <cstdint>
#include <ctime>

#include <sys/time.h>

#include "algorithms/process/types.hpp"

namespace orrery::programs {

/// The time of day when a simulation begins: in November 2023.
inline constexpr Duration first_day = std::chrono::seconds(1'700'000'000);
inline constexpr Duration forever = Duration::max();

struct Deadline {
  Duration at = forever;
  bool is_time_of_day = false;  ///< then it moves when the clock jumps
};

struct Clock {
  Duration now = std::chrono::microseconds(1);  ///< since boot. Never 0, which the Go runtime treats as fatal.
  Duration wall_offset{};

  [[nodiscard]] Duration wall() const { return now + wall_offset; }
  [[nodiscard]] Deadline after(Duration wait) const { return {wait > forever - now ? forever : now + wait}; }
  /// The value of `now` at which the deadline passes, unless the clock jumps.
  [[nodiscard]] Duration due(const Deadline& deadline) const {
    return deadline.is_time_of_day && deadline.at != forever ? deadline.at - wall_offset : deadline.at;
  }
  [[nodiscard]] bool has_passed(const Deadline& deadline) const { return due(deadline) <= now; }
};

inline constexpr std::int64_t nanoseconds_per_second = 1'000'000'000;

[[nodiscard]] constexpr bool is_valid(const timespec& time) {
  return time.tv_sec >= 0 && time.tv_nsec >= 0 && time.tv_nsec < nanoseconds_per_second;
}
/// Saturates at `forever`.
[[nodiscard]] constexpr Duration to_duration(const timespec& time) {
  return time.tv_sec >= forever.count() / nanoseconds_per_second - 1
             ? forever
             : Duration(time.tv_sec * nanoseconds_per_second + time.tv_nsec);
}
[[nodiscard]] constexpr Duration to_duration(const timeval& time) {
  return to_duration(timespec{time.tv_sec + time.tv_usec / 1'000'000, time.tv_usec % 1'000'000 * 1000});
}
[[nodiscard]] constexpr timespec to_timespec(Duration time) {
  return {time.count() / nanoseconds_per_second, time.count() % nanoseconds_per_second};
}
[[nodiscard]] constexpr timeval to_timeval(Duration time) {
  return {time.count() / nanoseconds_per_second, time.count() % nanoseconds_per_second / 1000};
}

}  // namespace orrery::programs
