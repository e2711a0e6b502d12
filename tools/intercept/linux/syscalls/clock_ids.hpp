// Which of the simulated clocks a clockid_t names.
#pragma once

#include <cstdint>
#include <ctime>
#include <optional>

namespace orrery::programs {

enum class ClockKind : std::uint8_t { monotonic, time_of_day, process_cpu, thread_cpu };

/// Nothing if there is no such clock.
[[nodiscard]] constexpr std::optional<ClockKind> kind_of_clock(clockid_t id) {
  constexpr clockid_t per_thread = 4;  // in the negative IDs of clock_getcpuclockid() and pthread_getcpuclockid()
  if (id < 0) return (id & per_thread) != 0 ? ClockKind::thread_cpu : ClockKind::process_cpu;
  switch (id) {
    case CLOCK_REALTIME:
    case CLOCK_REALTIME_COARSE:
    case CLOCK_REALTIME_ALARM:
    case CLOCK_TAI:
      return ClockKind::time_of_day;
    case CLOCK_MONOTONIC:
    case CLOCK_MONOTONIC_RAW:
    case CLOCK_MONOTONIC_COARSE:
    case CLOCK_BOOTTIME:
    case CLOCK_BOOTTIME_ALARM:
      return ClockKind::monotonic;
    case CLOCK_PROCESS_CPUTIME_ID:
      return ClockKind::process_cpu;
    case CLOCK_THREAD_CPUTIME_ID:
      return ClockKind::thread_cpu;
    default:
      return std::nullopt;
  }
}

}  // namespace orrery::programs
