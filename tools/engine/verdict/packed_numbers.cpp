#include "tools/engine/verdict/packed_numbers.hpp"

#include <algorithm>
#include <array>
#include <stdexcept>
#include <utility>
#include <vector>

#include "tools/engine/verdict/record_json.hpp"

namespace orrery::campaign {
namespace {

constexpr std::string_view packed_letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+-";
constexpr unsigned letter_bits = 5;
constexpr unsigned goes_on = 1U << letter_bits;
constexpr std::uint8_t no_letter = 0xff;
constexpr char second_part = '.';  // of packed measurements, which may end before it

constexpr std::array<std::uint8_t, 256> values_of_letters = [] {
  std::array<std::uint8_t, 256> values{};
  values.fill(no_letter);
  for (std::size_t i = 0; i < packed_letters.size(); ++i)
    values[static_cast<unsigned char>(packed_letters[i])] = static_cast<std::uint8_t>(i);
  return values;
}();

/// The gaps between rounded samples end in many zeros, which are packed as their number.
void pack_gap(std::string& text, std::uint64_t gap) {
  std::uint64_t zeros = 0;
  for (; gap > 0 && gap % 10 == 0; gap /= 10) ++zeros;
  pack(text, gap);
  pack(text, zeros);
}

std::uint64_t unpack_gap(Unpacker& numbers) {
  constexpr std::uint64_t zeros_max = 19;
  std::uint64_t gap = numbers.next();
  for (std::uint64_t zeros = std::min(numbers.next(), zeros_max); zeros > 0; --zeros) gap *= 10;
  return gap;
}

void pack_distribution(std::string& text, const tools::Distribution& samples) {
  pack(text, static_cast<std::uint64_t>(samples.max().value_or(0)));
  pack(text, samples.bins().size());
  std::uint64_t previous = 0;
  for (const tools::Distribution::Bin& bin : samples.bins()) {
    const auto value = static_cast<std::uint64_t>(bin.value);
    pack_gap(text, value - std::exchange(previous, value));
    pack(text, bin.count);
  }
}

tools::Distribution unpack_distribution(Unpacker& numbers) {
  const auto max = static_cast<std::int64_t>(numbers.next());
  std::vector<tools::Distribution::Bin> bins;
  for (std::uint64_t left = numbers.next(), value = 0; left > 0; --left) {
    value += unpack_gap(numbers);
    bins.push_back({static_cast<std::int64_t>(value), numbers.next()});
  }
  return {std::move(bins), max};
}

void pack_pool(std::string& text, const sim::Pool& pool) {
  for (const std::uint64_t number :
       {static_cast<std::uint64_t>(pool.unit), pool.runs, pool.open, pool.not_begun, pool.weight,
        static_cast<std::uint64_t>(pool.sum.millions), static_cast<std::uint64_t>(pool.sum.rest),
        static_cast<std::uint64_t>(pool.longest_ended), static_cast<std::uint64_t>(pool.is_rounded)})
    pack(text, number);
  for (const auto* each : {&pool.samples, &pool.unfinished, &pool.upper_bounds}) pack_distribution(text, *each);
  for (const sim::RankedRun& run : {pool.most_open, pool.highest, pool.lowest}) {
    pack(text, static_cast<std::uint64_t>(run.rank));
    pack(text, run.seed ? 1U : 0U);
    if (run.seed) pack(text, *run.seed);
  }
}

sim::Pool unpack_pool(Unpacker& numbers) {
  sim::Pool pool{.unit = enum_numbered<sim::Unit>(numbers.next())};
  for (std::uint64_t* each : {&pool.runs, &pool.open, &pool.not_begun, &pool.weight}) *each = numbers.next();
  for (std::int64_t* each : {&pool.sum.millions, &pool.sum.rest, &pool.longest_ended})
    *each = static_cast<std::int64_t>(numbers.next());
  pool.is_rounded = numbers.next() != 0;
  for (auto* each : {&pool.samples, &pool.unfinished, &pool.upper_bounds}) *each = unpack_distribution(numbers);
  for (sim::RankedRun* run : {&pool.most_open, &pool.highest, &pool.lowest}) {
    run->rank = static_cast<std::int64_t>(numbers.next());
    if (numbers.next() != 0) run->seed = numbers.next();
  }
  return pool;
}

}  // namespace

void pack(std::string& text, std::uint64_t number) {
  while (number >= goes_on) {
    text += packed_letters[goes_on | (number & (goes_on - 1))];
    number >>= letter_bits;
  }
  text += packed_letters[number];
}

std::uint64_t Unpacker::next() {
  std::uint64_t number = 0;
  for (unsigned shift = 0; shift < 64 && !rest_.empty(); shift += letter_bits) {
    const std::uint8_t value = values_of_letters[static_cast<unsigned char>(rest_.front())];
    if (value == no_letter) break;
    rest_.remove_prefix(1);
    number |= std::uint64_t{value & (goes_on - 1)} << shift;
    if (value < goes_on) return number;
  }
  throw std::out_of_range("a seed's record in the campaign journal contains an invalid number");
}

std::string packed(const tools::Measurements& measurements) {
  std::string text;
  pack(text, measurements.main.size());
  for (const tools::MainMeasurement& each : measurements.main) {
    pack(text, static_cast<std::uint64_t>(each.unit));
    pack_distribution(text, each.samples);
    pack_distribution(text, each.unfinished);
  }
  for (const tools::Limit& limit : measurements.limits) pack(text, static_cast<std::uint64_t>(limit.state));
  text += second_part;
  for (const tools::MainMeasurement& each : measurements.main)
    for (const std::uint64_t count : {each.open, each.not_begun}) pack(text, count);
  for (const tools::Limit& limit : measurements.limits) pack_pool(text, limit.pool);
  return text;
}

tools::Measurements unpacked_measurements(std::string_view text) {
  tools::Measurements measurements;
  const std::size_t end = text.find(second_part);
  Unpacker numbers(text.substr(0, end));
  for (std::uint64_t count = numbers.next(); count > 0; --count) {
    tools::MainMeasurement& each = measurements.main.emplace_back();
    each.unit = enum_numbered<sim::Unit>(numbers.next());
    each.samples = unpack_distribution(numbers);
    each.unfinished = unpack_distribution(numbers);
  }
  while (!numbers.at_end())
    measurements.limits.emplace_back().state = enum_numbered<tools::Limit::State>(numbers.next());
  if (end == std::string_view::npos) return measurements;
  numbers = Unpacker(text.substr(end + 1));
  for (tools::MainMeasurement& each : measurements.main)
    for (std::uint64_t* count : {&each.open, &each.not_begun}) *count = numbers.next();
  for (tools::Limit& limit : measurements.limits) limit.pool = unpack_pool(numbers);
  return measurements;
}

}  // namespace orrery::campaign
