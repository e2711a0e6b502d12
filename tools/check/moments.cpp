// Dates are converted with the ISO 8601 calendar, independently of the machine's time zone.
#include "tools/check/moments.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <limits>
#include <optional>

#include "sim/language/words.hpp"

namespace orrery::tools {
namespace {

using history::ValueKind;

constexpr std::int64_t never_returned = std::numeric_limits<std::int64_t>::max();
constexpr double most_nanoseconds = 9.2e18;

/// Parses the fields of a date from left to right.
class DateReader {
 public:
  explicit DateReader(std::string_view text) : rest_(text) {}

  [[nodiscard]] bool take(char c) {
    if (!rest_.starts_with(c)) return false;
    rest_.remove_prefix(1);
    return true;
  }
  /// Reads exactly `count` digits.
  [[nodiscard]] std::optional<int> digits(std::size_t count) {
    const auto number = sim::number_in<int>(rest_.substr(0, count));
    if (rest_.size() < count || !number || *number < 0) return std::nullopt;
    rest_.remove_prefix(count);
    return number;
  }
  /// The digits after the decimal point; those below a nanosecond are ignored.
  [[nodiscard]] std::int64_t nanoseconds() {
    std::int64_t all = 0;
    for (std::int64_t one = 100'000'000; !rest_.empty() && rest_[0] >= '0' && rest_[0] <= '9'; one /= 10) {
      all += (rest_[0] - '0') * one;
      rest_.remove_prefix(1);
    }
    return all;
  }
  /// Reads a UTC offset (`Z`, `+02:00`, `-0530` or none) and returns it in seconds.
  [[nodiscard]] std::optional<std::int64_t> offset() {
    while (take(' ')) {
    }
    if (rest_.empty() || rest_ == "Z" || rest_ == "z" || rest_ == "UTC") return 0;
    const bool is_west = rest_[0] == '-';
    if (!is_west && rest_[0] != '+') return std::nullopt;
    rest_.remove_prefix(1);
    const std::optional<int> hours = digits(2);
    static_cast<void>(take(':'));
    const std::optional<int> minutes = rest_.empty() ? 0 : digits(2);
    if (!hours || !minutes) return std::nullopt;
    const std::int64_t seconds = *hours * 3600 + *minutes * 60;
    return is_west ? -seconds : seconds;
  }

 private:
  std::string_view rest_;
};

/// Parses a date such as `2026-01-01T10:00:01.5Z`. A space may replace the T, and a comma the decimal point.
std::optional<std::int64_t> date_of(std::string_view text) {
  DateReader reader(text);
  std::array<int, 6> parts{};
  constexpr std::array<std::string_view, 6> before{"", "-", "-", "T ", ":", ":"};
  for (std::size_t i = 0; i < parts.size(); ++i) {
    bool is_parted = before[i].empty();
    for (const char c : before[i]) is_parted = is_parted || reader.take(c);
    const std::optional<int> part = is_parted ? reader.digits(i == 0 ? 4 : 2) : std::nullopt;
    if (!part) return std::nullopt;
    parts[i] = *part;
  }
  const std::int64_t below = reader.take('.') || reader.take(',') ? reader.nanoseconds() : 0;
  const std::optional<std::int64_t> offset = reader.offset();
  const std::chrono::year_month_day day{std::chrono::year(parts[0]),
                                        std::chrono::month(static_cast<unsigned>(parts[1])),
                                        std::chrono::day(static_cast<unsigned>(parts[2]))};
  if (!offset || !day.ok() || parts[0] < 1700 || parts[0] > 2200) return std::nullopt;
  const std::int64_t days = std::chrono::sys_days(day).time_since_epoch().count();
  const std::int64_t seconds =
      days * 86'400 + std::int64_t{parts[3]} * 3600 + std::int64_t{parts[4]} * 60 + parts[5] - *offset;
  return seconds * 1'000'000'000 + below;
}

Timestamp moment_in(std::string_view text) {
  if (const auto whole = sim::number_in<std::int64_t>(text)) return {Timestamp::Kind::whole, *whole, 0};
  if (const auto fraction = sim::number_in<double>(text); fraction && std::isfinite(*fraction))
    return {Timestamp::Kind::fraction, 0, *fraction};
  if (const auto date = date_of(text)) return {Timestamp::Kind::date, *date, 0};
  return {};
}

}  // namespace

Timestamp moment_of(const history::Values& values, history::ValueId value) {
  const ValueKind kind = values.kind(value);
  if (kind == ValueKind::integer) return {Timestamp::Kind::whole, values.number(value), 0};
  if (kind != ValueKind::text && kind != ValueKind::word) return {};
  return moment_in(values.text_of(value));
}

void Clock::see(const Timestamp& moment) {
  has_dates_ = has_dates_ || moment.kind == Timestamp::Kind::date;
  if (moment.kind != Timestamp::Kind::whole && moment.kind != Timestamp::Kind::fraction) return;
  if (moment.kind == Timestamp::Kind::whole && moment.whole == never_returned) return;
  has_numbers_ = true;
  has_fractions_ = has_fractions_ || moment.kind == Timestamp::Kind::fraction;
  const double size =
      std::abs(moment.kind == Timestamp::Kind::whole ? static_cast<double>(moment.whole) : moment.fraction);
  if (size > largest_) largest_ = size;
}

double Clock::factor() const {
  double factor = unit_ != 0 ? static_cast<double>(unit_) : has_fractions_ ? 1e9 : 1;
  while (factor > 1 && largest_ * factor > most_nanoseconds) factor /= 1000;
  return factor;
}

Duration Clock::at(const Timestamp& moment) const {
  if (moment.kind == Timestamp::Kind::none) return history::no_time;
  if (moment.kind == Timestamp::Kind::date) return Duration(moment.whole);
  if (moment.kind == Timestamp::Kind::whole && moment.whole == never_returned) return Duration::max();
  const double own = factor();
  if (moment.kind == Timestamp::Kind::whole && !has_fractions_)
    return Duration(moment.whole * static_cast<std::int64_t>(own));
  const double number = moment.kind == Timestamp::Kind::whole ? static_cast<double>(moment.whole) : moment.fraction;
  return Duration(static_cast<std::int64_t>(std::clamp(number * own, -most_nanoseconds, most_nanoseconds)));
}

}  // namespace orrery::tools
