// What the runs of one scenario, variant or sweep point have measured: one row of the table that reports lead with, and
// the samples of each limit. Like the tally, it adds up in any order, so `run`, `fuzz` and `merge` agree.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/measure/limits.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "sim/trace/json_value.hpp"

namespace orrery::tools {

using sim::Distribution;

/// One of the system's main statistics. The members are those of sim::Pool.
struct MainMeasurement {
  std::string name;
  std::string title;
  sim::Unit unit = sim::Unit::count;
  Distribution samples{};
  Distribution unfinished{};
  std::uint64_t open = 0;
  std::uint64_t not_begun = 0;

  /// Whether the maximum is only a lower bound.
  [[nodiscard]] bool is_open_ended() const { return unfinished.max() && unfinished.max() >= samples.max(); }
  /// Whether so many samples are unfinished that they decide this percentile.
  [[nodiscard]] bool is_lower_bound(std::uint64_t percent) const {
    return unfinished.size() * 100 > samples.size() * (100 - percent);
  }
  /// Those of `p50`, `p99` and `max` that are lower bounds.
  [[nodiscard]] std::vector<std::string> lower_bounds() const;
  [[nodiscard]] bool is_empty() const { return samples.size() == 0 && unfinished.size() == 0; }
};

/// An entry of `expect.stats`.
struct Limit : sim::Expectation::Statistic {
  using State = sim::LimitState;

  bool is_dismissed = false;       ///< the scenario accepts that it stays unchecked
  State state = State::unchecked;  ///< the worst that a run had by itself
  sim::Pool pool{};

  /// The result for all runs together. `is_partial`: there are further runs, as in other shards.
  [[nodiscard]] sim::LimitCheck check(bool is_partial) const;
};

struct Measurements {
  std::vector<std::pair<std::string, std::string>> settings{};  ///< each swept path, and its value here
  std::vector<MainMeasurement> main{};
  std::vector<Limit> limits{};  ///< the published values come last

  /// Replaces the samples with those of this run.
  void measure(const sim::Plan& plan, const sim::RunResult& run);
  /// Rounds the samples of one run, so that a campaign's memory does not grow with its seeds.
  void round();
  /// Adds the samples and limits of other runs of the same scenario. They are matched by position, and need no names.
  void join(const Measurements& other);

  [[nodiscard]] bool has_samples() const;
};

/// Without any run. If only steps move a scenario's time, its durations mean nothing, and nothing is measured.
[[nodiscard]] Measurements measurements_for(const sim::Plan& plan);
/// The same with the settings of its sweep point.
[[nodiscard]] Measurements measurements_for(const scenario::Scenario& scenario);

[[nodiscard]] std::string_view json_word_of(sim::Unit unit);
/// Adds the keys `settings`, `measurements` and `limits`.
void add_measurements_json(const Measurements& measurements, bool is_partial, trace::Json& object);
/// Reads the names and tests from those keys, if it has them. Throws nlohmann::json::exception.
[[nodiscard]] Measurements read_measurement_names(const trace::Json& object);

}  // namespace orrery::tools
