// The true figure lies in an interval, and so do the figures that pass.
#include "sim/measure/limits.hpp"

#include <limits>
#include <vector>

#include <fmt/format.h>

#include "sim/language/number_test.hpp"
#include "sim/language/text_values.hpp"
#include "sim/measure/intervals.hpp"

namespace orrery::sim {
namespace {

constexpr std::int64_t no_lower_limit = std::numeric_limits<std::int64_t>::min();
constexpr std::uint32_t usual_level = 950'000'000;  ///< of the interval that is shown where none is asked for

/// Nothing if the test means nothing in this unit.
std::optional<NumberTest> passing_figures(const Expectation::Statistic& limit, Unit unit) {
  const std::optional<NumberTest> test = read_number_test(limit.test, scale_of(unit));
  if (!test || !limit.published || !limit.published->within) return test;
  const std::uint32_t within = *limit.published->within;
  const std::int64_t allowed = test->first / billion * within + test->first % billion * within / billion;
  return NumberTest{test->first - allowed, test->first + allowed};
}

LimitState state_within(const NumberTest& test, Interval figure) {
  const bool is_inside = test.first <= figure.lo && figure.hi <= test.last;
  const bool is_outside = figure.hi < test.first || figure.lo > test.last || test.first > test.last;
  if (!is_inside && !is_outside) return LimitState::unchecked;
  return is_inside != test.but_those ? LimitState::met : LimitState::missed;
}

/// Nothing if the summary has none, or there are too few samples.
std::optional<Interval> confidence_interval(const Pool& pool, Summary summary, std::uint32_t level) {
  const std::int64_t factor = factor_of(pool.unit);
  if (summary == Summary::mean) return mean_interval(pool.samples.values(), level, factor);
  if (percent_of(summary) == 0) return std::nullopt;
  const auto interval = quantile_interval(pool.samples.values(), percent_of(summary), level);
  return interval ? std::optional(Interval{interval->lo * factor, interval->hi * factor}) : std::nullopt;
}

/// A fraction is a percentage if the limit is written as one.
std::string figure_text(const Expectation::Statistic& limit, std::int64_t figure, Unit unit) {
  if (unit == Unit::share && limit.test.contains('%')) return text_of_figure(figure * 100, unit) + "%";
  return text_of_figure(figure, unit);
}

/// Adds the confidence interval to the figure. Returns whether it contains the published value.
bool add_confidence(const Expectation::Statistic& limit, const Pool& pool, Summary summary, std::string& actual) {
  const std::optional<std::uint32_t> level = limit.published ? limit.published->ci : std::nullopt;
  const Unit unit = unit_of(summary, pool.unit);
  const std::optional<Interval> interval = confidence_interval(pool, summary, level.value_or(usual_level));
  if (interval)
    actual += fmt::format(", between {} and {} ({} samples)", figure_text(limit, interval->lo, unit),
                          figure_text(limit, interval->hi, unit), pool.samples.size());
  else if (pool.samples.size() > 1 || level)
    actual += fmt::format(" of {} samples{}", pool.samples.size(), level ? ", too few for a confidence interval" : "");
  const std::optional<NumberTest> theirs = read_number_test(limit.test, scale_of(unit));
  return interval && theirs && interval->lo <= theirs->first && theirs->first <= interval->hi;
}

std::string bounds_text(const Expectation::Statistic& limit, Interval figure, Unit unit, bool is_lower_bound) {
  const std::string low = figure_text(limit, figure.lo, unit);
  if (unit == Unit::share && figure.hi > figure.lo) return low + ".." + figure_text(limit, figure.hi, unit);
  return is_lower_bound || figure.hi > figure.lo ? ">" + low : low;
}

}  // namespace

LimitCheck check_limit(const Expectation::Statistic& limit, const Pool& pool) {
  const std::optional<Summary> asked = parse_statistic(limit.name).summary;
  Summary summary = asked.value_or(Summary::min);
  const Unit unit = unit_of(summary, pool.unit);
  const std::optional<NumberTest> test = passing_figures(limit, unit);
  if (!asked && test && test->passes(pool.figure(summary).value_or(0)) && !pool.may_grow()) summary = Summary::max;
  const std::optional<std::int64_t> low = pool.figure(summary);
  if (!low) return {pool.runs == 0 ? LimitState::unchecked : LimitState::missed, "not measured"};

  Interval figure{*low, pool.may_grow() ? pool.upper_bound(asked.value_or(Summary::max)) : *low};
  const bool ends_open = summary == Summary::max && unit != Unit::share && pool.unfinished.max() == pool.samples.max();
  LimitCheck check{LimitState::missed, bounds_text(limit, figure, unit, ends_open)};
  if (!test) {
    if (limit.published) check.actual += unit == Unit::time ? ", which is a duration" : ", which is not a duration";
    return check;
  }
  const bool needs_confidence = limit.published && limit.published->ci;
  if (pool.is_rounded && needs_confidence)
    return {LimitState::unchecked, check.actual,
            fmt::format("the confidence interval of {} needs exact samples, and a campaign rounds them", limit.name),
            R"(check it with `run`, or replace "ci" with "within")"};

  const bool is_exact = figure.lo == figure.hi;
  if (summary == Summary::p99_over_p50 && !is_exact) figure.lo = 0;  // the median may grow too
  // Rounding moves each of the two percentiles by up to 5%.
  const bool is_rough_ratio = summary == Summary::p99_over_p50 && is_exact && pool.is_rounded;
  if (is_rough_ratio) figure = {figure.lo - figure.lo / 10, figure.hi + figure.hi / 9};
  const bool has_range = !limit.published || limit.published->within || !needs_confidence;
  check.state = has_range ? state_within(*test, figure) : LimitState::met;
  const bool is_confirmed = limit.published && !pool.is_rounded && add_confidence(limit, pool, summary, check.actual);
  if (needs_confidence && check.state == LimitState::met && !is_exact) check.state = LimitState::unchecked;
  if (needs_confidence && check.state == LimitState::met && !is_confirmed) check.state = LimitState::missed;

  if (check.state == LimitState::missed) check.seed = (figure.lo < test->first ? pool.lowest : pool.highest).seed;
  if (check.state != LimitState::unchecked) return check;
  if (is_rough_ratio)
    return {LimitState::unchecked, check.actual,
            fmt::format("{} is too close to its limit for the rounded samples of a campaign: expected {}, got about {}",
                        limit.name, expected_text(limit), check.actual),
            "check it with `run`, or leave the limit a margin of 12%"};
  check.doubt = fmt::format("the limit on {} depends on what had not ended when the run did: expected {}, got {}",
                            limit.name, expected_text(limit), check.actual);
  check.remedy = R"(use a longer "duration", or give the workload a shorter "timeout")";
  check.seed = pool.most_open.seed;
  return check;
}

void round_for_limit(const Expectation::Statistic& limit, Pool& pool) {
  std::vector<std::int64_t> thresholds;  // the lowest sample that passes, and the lowest that is too high
  if (const std::optional<NumberTest> test = passing_figures(limit, pool.unit)) {
    const std::int64_t factor = factor_of(pool.unit);
    if (test->first != no_lower_limit) thresholds.push_back(test->first / factor + (test->first % factor > 0 ? 1 : 0));
    if (test->last != unbounded) thresholds.push_back(test->last / factor + (test->last % factor < 0 ? 0 : 1));
  }
  pool.is_rounded = pool.samples.round(thresholds);
  pool.unfinished.round(thresholds);
  pool.upper_bounds.round(thresholds);
}

bool needs_all_runs(const Expectation::Statistic& limit) {
  const std::optional<Summary> summary = parse_statistic(limit.name).summary;
  if (!summary) return false;
  std::optional<NumberTest> test = read_number_test(limit.test);
  if (!test) test = read_number_test(limit.test, count_unit);  // a fraction
  if (!test || test->but_those || limit.published) return true;
  return !(summary == Summary::max && test->first == no_lower_limit) &&
         !(summary == Summary::min && test->last == unbounded);
}

bool depends_on_run_count(const Expectation::Statistic& limit) {
  return parse_statistic(limit.name).summary == Summary::count;
}

std::string expected_text(const Expectation::Statistic& limit) {
  if (!limit.published) return limit.test;
  std::string text = "published " + limit.test;
  if (limit.published->within) text += " within " + print_ratio({*limit.published->within});
  if (limit.published->ci) text += fmt::format(" in the {} confidence interval", print_ratio({*limit.published->ci}));
  return fmt::format("{} ({})", text, limit.published->source);
}

}  // namespace orrery::sim
