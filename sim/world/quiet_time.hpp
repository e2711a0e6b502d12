// Quiet time is the period in which liveness properties must become true. It begins when the last temporary fault has
// ended, and restarts with each permanent fault. The rule defined here applies both to a system's properties and to
// those that a scenario defines.
#pragma once

#include <algorithm>
#include <cstdint>

#include "algorithms/process/types.hpp"

namespace orrery::sim {

struct QuietTime {
  Duration since{};          ///< max(): temporary faults are active
  std::uint32_t number = 0;  ///< how often it has begun or ended
  bool beside = false;       ///< it began with a permanent fault, so what is already true may predate that fault
  Duration late_until{};     ///< when the last message or sync that a fault has delayed is due

  [[nodiscard]] Duration deadlines_start() const { return std::max(since, late_until); }
};

/// Tracks one liveness property during quiet time. Being true once is enough. However, a property that was already true
/// when a permanent fault began must stay true for the whole time limit; if it becomes false, the limit restarts.
class ComingTrue {
 public:
  /// Records whether the property holds now. Returns false if its time limit has expired. REQUIRES: quiet.since <= now.
  bool judge(bool holds, const QuietTime& quiet, Duration now, Duration within) {
    begin(quiet, holds && quiet.beside);
    if (came_) return true;
    if (holds) {
      came_ = !lasts_ || now - since_ > within;
      return true;
    }
    if (lasts_ || was_excused_) since_ = std::max(now, quiet.late_until);
    lasts_ = was_excused_ = false;
    return now - since_ <= within;
  }
  /// The property is excused for now: its time limit starts when it is next checked.
  void put_off(const QuietTime& quiet, Duration now) {
    number_ = quiet.number;
    since_ = std::max(now, quiet.late_until);
    came_ = lasts_ = false;
    was_excused_ = true;
  }
  /// Whether nothing is left to check in this quiet time.
  [[nodiscard]] bool is_settled(const QuietTime& quiet) const { return number_ == quiet.number && came_; }
  /// Whether it has come true, or was true and still is.
  [[nodiscard]] bool holds(const QuietTime& quiet) const { return number_ == quiet.number && (came_ || lasts_); }
  /// When its time limit started.
  [[nodiscard]] Duration since() const { return since_; }

 private:
  void begin(const QuietTime& quiet, bool lasts) {
    if (number_ == quiet.number) return;
    number_ = quiet.number;
    since_ = quiet.deadlines_start();
    came_ = false;
    lasts_ = lasts;
    was_excused_ = false;
  }

  std::uint32_t number_ = ~0U;
  Duration since_{};
  bool came_ = false;
  bool was_excused_ = false;
  bool lasts_ = false;  // true since before the quiet time began
};

}  // namespace orrery::sim
