// The hardware and kernel that every node appears to have, whatever the host is.
#pragma once

#include <chrono>
#include <cstdint>
#include <string_view>

namespace orrery::programs::machine_model {

inline constexpr std::string_view kernel_release = "6.1.0";
inline constexpr std::string_view kernel_version = "#1 SMP";
inline constexpr std::uint64_t memory_bytes = std::uint64_t{4} << 30U;
inline constexpr std::uint64_t free_memory_bytes = std::uint64_t{2} << 30U;
/// Of every process.
inline constexpr std::uint64_t virtual_bytes = std::uint64_t{64} << 20U;
inline constexpr std::uint64_t resident_bytes = std::uint64_t{16} << 20U;
inline constexpr std::int64_t clock_ticks_per_second = 100;
inline constexpr std::chrono::nanoseconds timer_tick = std::chrono::milliseconds(4);
inline constexpr std::uint64_t page_bytes = 4096;

[[nodiscard]] constexpr std::int64_t clock_ticks(std::chrono::nanoseconds time) {
  return time / (std::chrono::nanoseconds(std::chrono::seconds(1)) / clock_ticks_per_second);
}

}  // namespace orrery::programs::machine_model
