// Limits are not shortened because they also cover what does not scale, such as a restart or a TCP retransmission.
#include "sim/scenario/time_scale.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>

#include "sim/language/decimal.hpp"
#include "sim/language/text_values.hpp"

namespace orrery::scenario {
namespace {

constexpr std::int64_t unit_scale = 1'000;

/// A time that would exceed a century stays there, so that sums of times cannot overflow.
Duration scaled_time(Duration time, std::int64_t thousandths) {
  const Duration most = Duration(std::chrono::years(100)) / std::max(thousandths, unit_scale) * unit_scale;
  time = std::clamp(time, -most, most);
  return time / unit_scale * thousandths + time % unit_scale * thousandths / unit_scale;
}

/// Replaces the distributions under these keys. Other values, such as conditions, stay.
template <class Change>
void change_times(JsonValue& object, std::initializer_list<std::string_view> keys, const Change& change) {
  for (const std::string_view key : keys) try {
      JsonValue* const value = object.members.value_of(key);
      if (value == nullptr || !value->is(JsonValue::Kind::string)) continue;
      const Spread time = sim::parse_spread(value->text, sim::Sign::allowed);
      const Duration first = change(time.first());
      value->text = sim::text_of(time.kind() == Spread::Kind::exponential ? Spread::exponential(first)
                                 : time.kind() == Spread::Kind::tail      ? Spread::tail(first, change(time.second()))
                                                                     : Spread::uniform(first, change(time.second())));
    } catch (const sim::ValueError&) {
      continue;
    }
}

struct TimeScale {
  std::int64_t thousandths;
  Duration recovery_start;  ///< as written

  [[nodiscard]] Duration interval(Duration time) const { return scaled_time(time, thousandths); }
  [[nodiscard]] Duration limit(Duration time) const { return std::max(time, interval(time)); }
  /// The recovery period is a limit.
  [[nodiscard]] Duration point(Duration time) const {
    return time <= recovery_start ? interval(time) : interval(recovery_start) + limit(time - recovery_start);
  }

  void apply_to_rate(JsonValue& rate) const try {
    constexpr std::uint32_t decimals = 4;
    constexpr std::int64_t ten_thousand_seconds_ns = 10'000'000'000'000;
    const sim::Rate written = sim::parse_rate(rate.text);
    if (written.is_zero()) return;
    const Duration between = std::max(interval(written.per / written.events), Duration(1));
    sim::Decimal per_second{std::max<std::int64_t>(ten_thousand_seconds_ns / between.count(), 1), decimals};
    for (; per_second.decimals > 0 && per_second.mantissa % 10 == 0; --per_second.decimals) per_second.mantissa /= 10;
    rate.text = sim::text_of(per_second) + "/s";
  } catch (const sim::ValueError&) {
    return;
  }

  void apply_within(JsonValue& value) const {
    change_times(value, {"at", "from", "until", "max"}, [this](Duration time) { return point(time); });
    change_times(value, {"every", "after", "for", "stagger", "by", "latency", "think", "faults", "after_recovery"},
                 [this](Duration time) { return interval(time); });
    change_times(value, {"timeout", "within", "grace"}, [this](Duration time) { return limit(time); });
    if (JsonValue* const rate = value.members.value_of("rate")) apply_to_rate(*rate);
    for (JsonValue& item : value.items) apply_within(item);
    for (JsonMember& member : value.members) apply_within(member.value);
  }
};

std::int64_t take_scale(JsonValue& duration, const Reader& read) {
  if (const JsonValue* const election = given(duration, "election"))
    if (read.duration(*election) == Duration(0)) read.fail(*election, "the election time must be above 0s");
  std::optional<std::int64_t> scale = unit_scale;
  if (const JsonValue* const value = given(duration, "scale")) {
    scale = value->is(JsonValue::Kind::number) ? sim::number_times(value->text, unit_scale) : std::nullopt;
    if (scale < 1 || scale > 1'000 * unit_scale) {
      read.fail_expected(*value, "a factor from 0.001 to 1000, with at most three decimals");
      scale = unit_scale;
    }
  }
  for (const std::string_view key : {"election", "scale"}) duration.members.erase(key);
  return scale.value_or(unit_scale);
}

}  // namespace

void scale_times(JsonValue& root, const Reader& read) {
  JsonValue* const duration = root.members.value_of("duration");
  if (duration == nullptr) return;
  const std::int64_t thousandths = take_scale(*duration, read);
  if (thousandths == unit_scale) return;
  ErrorList reported_later;
  const auto written = [&](const JsonValue& object, std::string_view key) {
    const JsonValue* const value = given(object, key);
    return value == nullptr ? Duration(0) : Reader(reported_later).duration(*value).value_or(Duration(0));
  };
  const TimeScale scale{thousandths, std::max(written(*duration, "max") - written(root, "recovery"), Duration(0))};
  change_times(root, {"recovery"}, [&](Duration time) { return scale.limit(time); });
  for (const std::string_view key : {"duration", "faults", "workload", "steps", "check"})
    if (JsonValue* const part = root.members.value_of(key)) scale.apply_within(*part);
}

}  // namespace orrery::scenario
