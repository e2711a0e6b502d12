// Timestamps in history files: numbers in any unit, strings of digits, or ISO 8601 dates. Only their order matters, and
// their format is known only after the whole file has been read.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/history/history.hpp"

namespace orrery::tools {

/// One time, before its unit is known.
struct Timestamp {
  enum class Kind : std::uint8_t { none, whole, fraction, date };
  Kind kind = Kind::none;
  std::int64_t whole = 0;  ///< of a date: nanoseconds since 1970
  double fraction = 0;
};
/// Parses a timestamp. `kind` is none if the value is not a time.
[[nodiscard]] Timestamp moment_of(const history::Values& values, history::ValueId value);

/// The times of one file.
class Clock {
 public:
  /// `unit`: the unit of numeric timestamps in nanoseconds, if the member names give it. If it is 0, integers are
  /// nanoseconds, unless some timestamps have a fraction; then they are seconds, or a smaller unit if they are too
  /// large for that.
  explicit Clock(std::int64_t unit) : unit_(unit) {}

  /// Call this for every timestamp before converting any.
  void see(const Timestamp& moment);
  /// Whether it has seen dates and numbers, which can't be compared.
  [[nodiscard]] bool is_mixed() const { return has_dates_ && has_numbers_; }
  /// history::no_time for none; Duration::max() for the largest number, which stands for "never".
  [[nodiscard]] Duration at(const Timestamp& moment) const;

 private:
  [[nodiscard]] double factor() const;

  std::int64_t unit_;
  bool has_dates_ = false;
  bool has_numbers_ = false;
  bool has_fractions_ = false;
  double largest_ = 0;
};

}  // namespace orrery::tools
