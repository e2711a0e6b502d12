// Generated values are round, so that a saved failure reads like a scenario that a person wrote.
#include "sim/scenario/generate_parts.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "sim/scenario/picks.hpp"

namespace orrery::scenario {
namespace {

/// The value of the last of a number's first two digits.
std::int64_t second_digit_unit(std::int64_t number) {
  std::int64_t unit = 1;
  while (number / unit >= 100) unit *= 10;
  return unit;
}

}  // namespace

Sampler Sampler::operator[](std::string_view what) const { return Sampler(mix(seed_, name_hash(what))); }

std::uint32_t Sampler::below(std::size_t count) const {
  return Luck::seeded(seed_).pick("", static_cast<std::uint32_t>(count));
}

std::int64_t Sampler::between(std::int64_t low, std::int64_t high) const {
  std::set<std::int64_t> candidates;
  const auto offer = [&](std::int64_t value) {
    value -= value % second_digit_unit(value);
    if (low <= value && value <= high) candidates.insert(value);
  };
  offer(low + second_digit_unit(low) - 1);
  offer(low + (high - low) / 2);
  offer(high);
  const std::int64_t smallest = low > 0 ? low : high / 100;
  for (std::int64_t half = 5; half / 5 <= high && half < Spread::kLongest.count(); half *= 10)
    for (const std::int64_t halves : {2, 3, 4, 6, 8, 10, 14})
      if (const std::int64_t value = half * halves / 10; value >= smallest) offer(value);
  return candidates.empty() ? low : *std::next(candidates.begin(), below(candidates.size()));
}

Duration Sampler::between(Duration low, Duration high) const { return Duration(between(low.count(), high.count())); }

Spread Sampler::spread(Duration upper) const {
  if (upper < Duration(10)) return Spread::fixed(upper);
  return one_of<Spread>({Spread::fixed(upper), Spread::uniform(upper / 2, upper), Spread::uniform(upper / 10, upper),
                         Spread::tail(upper / 5, upper)});
}

void supply(JsonValue& root, std::string_view path, const std::string& json) {
  if (!root.is(JsonValue::Kind::object)) return;  // the loader reports that
  const std::size_t dot = path.find('.');
  const std::string key(path.substr(0, dot));
  if (root.find(key) == nullptr) {
    JsonValue value = read_json("generated", dot == std::string_view::npos ? json : "{}");
    value.path = root.path + "/" + key;
    value.place = {};
    root.members.push_back({key, {}, std::move(value)});
  }
  if (dot != std::string_view::npos) supply(*root.members.value_of(key), path.substr(dot + 1), json);
}

std::string json_string(std::string_view text) { return fmt::format("{:?}", text); }

}  // namespace orrery::scenario
