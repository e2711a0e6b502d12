// Everything here is a sum or a maximum, so that the order of the runs cannot be seen in the result.
#include "sim/measure/pool.hpp"

#include <algorithm>
#include <array>

namespace orrery::sim {
namespace {

/// In 1 / `factor`, by long division.
std::int64_t rounded_mean(SampleSum sum, std::uint64_t weight, std::int64_t factor) {
  const auto divisor = static_cast<std::int64_t>(weight);
  const std::int64_t rest = sum.millions % divisor * count_unit + sum.rest;
  const std::int64_t whole = sum.millions / divisor * count_unit + rest / divisor;
  return whole * factor + (rest % divisor * factor + divisor / 2) / divisor;
}

/// REQUIRES: there is a sample, and the summary is a minimum, a maximum or a percentile.
std::int64_t ranked_figure(const Distribution& samples, Summary summary, Unit unit) {
  const std::int64_t sample = samples.percentile(summary == Summary::max ? 100 : percent_of(summary)).value_or(0);
  return sample == unbounded ? sample : sample * factor_of(unit);
}

/// Adds a sample that may grow up to `most`.
void add_to_pool(Pool& pool, std::int64_t sample, std::int64_t most, bool has_ended) {
  pool.runs = 1;
  pool.samples.add(sample);
  pool.upper_bounds.add(most);
  pool.sum.millions += sample / count_unit;
  pool.sum.rest += sample % count_unit;
  ++pool.weight;
  if (has_ended) pool.longest_ended = std::max(pool.longest_ended, sample);
  if (!has_ended) pool.unfinished.add(sample);
  if (most > sample) pool.most_open.join({most == unbounded ? sample : most - sample});
}

}  // namespace

void RankedRun::join(const RankedRun& other) {
  if (other.rank > rank || (other.rank == rank && other.seed && (!seed || *other.seed < *seed))) *this = other;
}

void Pool::join(const Pool& other) {
  if (other.unit != Unit::count) unit = other.unit;
  runs += other.runs;
  samples.join(other.samples);
  unfinished.join(other.unfinished);
  upper_bounds.join(other.upper_bounds);
  open += other.open;
  not_begun += other.not_begun;
  sum.millions += other.sum.millions;
  sum.rest += other.sum.rest;
  weight += other.weight;
  longest_ended = std::max(longest_ended, other.longest_ended);
  most_open.join(other.most_open);
  highest.join(other.highest);
  lowest.join(other.lowest);
  is_rounded = is_rounded || other.is_rounded;
}

std::optional<std::int64_t> Pool::figure(Summary summary) const {
  if (summary == Summary::count) return static_cast<std::int64_t>(samples.size()) * count_unit;
  if (weight == 0) return std::nullopt;
  if (summary == Summary::mean) return rounded_mean(sum, weight, factor_of(unit));
  if (summary != Summary::p99_over_p50) return ranked_figure(samples, summary, unit);
  return summarize(std::array{samples.percentile(50).value_or(0), samples.percentile(99).value_or(0)}, summary, unit);
}

bool Pool::may_grow() const {
  if (unfinished.size() == 0) return false;
  return unit == Unit::share || longest_ended == 0 || is_overdue(most_open.rank, longest_ended);
}

std::int64_t Pool::upper_bound(Summary summary) const {
  if (summary == Summary::count) return figure(summary).value_or(0);
  if (summary == Summary::p99_over_p50 || (unit != Unit::share && unfinished.size() == samples.size()))
    return unbounded;
  if (summary != Summary::mean) return ranked_figure(upper_bounds, summary, unit);
  if (unit != Unit::share) return unbounded;
  return rounded_mean({sum.millions + static_cast<std::int64_t>(open + not_begun), sum.rest}, weight, 1);
}

Pool pool_of(const Measurement& measurement, Duration after) {
  Pool pool{.unit = measurement.unit};
  std::int64_t occurrences = 0;
  for (const Measurement::Occurrence& each : measurement.occurrences) {
    if (each.at < after && measurement.kind != Measurement::Kind::stretches) continue;
    ++occurrences;
    pool.open += each.state == SampleState::open ? 1U : 0U;
    pool.not_begun += each.state == SampleState::not_begun ? 1U : 0U;
  }
  if (measurement.kind == Measurement::Kind::counts) {
    for (const std::int64_t count : measurement.samples(after)) add_to_pool(pool, count, count, true);
  } else if (measurement.kind != Measurement::Kind::shares) {
    for (const Measurement::Occurrence& each : measurement.counted(after))
      add_to_pool(pool, each.value, each.state >= SampleState::open ? unbounded : each.value,
                  each.state == SampleState::ended);
    pool.longest_ended = measurement.comparable.value_or(pool.longest_ended);
  } else if (const std::optional<std::int64_t> fraction = measurement.single(after)) {
    const auto unknown = static_cast<std::int64_t>(pool.open + pool.not_begun);
    const std::int64_t total = measurement.total(after);
    add_to_pool(pool, *fraction, (total + unknown) * count_unit / occurrences, unknown == 0);
    pool.sum = {total, 0};
    pool.weight = static_cast<std::uint64_t>(occurrences);
  }
  return pool;
}

Pool pool_of(std::int64_t sample, Unit unit) {
  Pool pool{.unit = unit};
  add_to_pool(pool, sample, sample, true);
  return pool;
}

}  // namespace orrery::sim
