// Applies the limits on time and states to one search, and reports its progress.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "tools/engine/explore/exploration.hpp"

namespace orrery::tools {

class SearchTimer {
 public:
  /// `limits` must outlive it.
  explicit SearchTimer(const SearchLimits& limits) : limits_(limits) {}

  [[nodiscard]] std::optional<Exploration::End> limit_reached(std::uint64_t states) const {
    if (limits_.interrupted != nullptr && limits_.interrupted()) return Exploration::End::interrupted;
    if (states >= limits_.states) return Exploration::End::states;
    if (limits_.time.count() > 0 && Clock::now() - begin_ >= limits_.time) return Exploration::End::time;
    return std::nullopt;
  }
  /// True once per second, if progress is wanted.
  [[nodiscard]] bool is_report_due() {
    if (!limits_.progress || Clock::now() - reported_ < std::chrono::seconds(1)) return false;
    reported_ = Clock::now();
    return true;
  }

 private:
  using Clock = std::chrono::steady_clock;
  const SearchLimits& limits_;
  Clock::time_point begin_ = Clock::now();
  Clock::time_point reported_ = begin_;
};

}  // namespace orrery::tools
