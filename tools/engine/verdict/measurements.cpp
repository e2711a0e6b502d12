#include "tools/engine/verdict/measurements.hpp"

#include <algorithm>

#include "sim/measure/statistic_names.hpp"
#include "sim/plan/doubts.hpp"
#include "sim/run/expected_statistics.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::tools {
namespace {

trace::Json figure_json(std::optional<std::int64_t> figure) { return figure ? trace::Json(*figure) : trace::Json(); }

}  // namespace

void Measurements::measure(std::span<const sim::RunResult* const> runs) {
  for (MainMeasurement& each : main) {
    const sim::Pool pool = sim::pool_of(runs, {each.name, std::nullopt, ""});
    each.unit = pool.unit;
    each.samples = Distribution(pool.samples);
    each.unfinished = Distribution(sim::unfinished_of(runs, {each.name, std::nullopt, ""}).samples);
  }
  for (Limit& limit : limits) {
    const std::string id = sim::obligation_id(sim::topics::limit, limit.name);
    for (const sim::RunResult* const run : runs)
      for (const Obligation& each : run->remarks.obligations) limit.has_evidence |= each.id == id && each.met > 0;
  }
}

void Measurements::note(const sim::ExpectationReport& expectation) {
  for (Limit& limit : limits) {
    if (expectation.what != "stat " + limit.name || expectation.expected != limit.test) continue;
    if (!expectation.ok)
      limit.state = Limit::State::missed;
    else if (limit.has_evidence)
      limit.state = Limit::State::met;
    limit.actual = expectation.actual;
  }
}

void Measurements::join(const Measurements& other) {
  for (std::size_t i = 0; i < std::min(main.size(), other.main.size()); ++i) {
    if (!other.main[i].is_empty()) main[i].unit = other.main[i].unit;
    main[i].samples.join(other.main[i].samples);
    main[i].unfinished.join(other.main[i].unfinished);
  }
  for (std::size_t i = 0; i < std::min(limits.size(), other.limits.size()); ++i) {
    if (other.limits[i].state > limits[i].state) limits[i].actual = other.limits[i].actual;
    limits[i].state = std::max(limits[i].state, other.limits[i].state);
    limits[i].has_evidence |= other.limits[i].has_evidence;
  }
}

bool Measurements::has_samples() const { return !std::ranges::all_of(main, &MainMeasurement::is_empty); }

Measurements measurements_for(const sim::Plan& plan) {
  Measurements measurements;
  if (!plan.steps_only)
    for (sim::StatisticSpec& spec : sim::main_statistics(*plan.system))
      measurements.main.push_back({spec.name, spec.title.empty() ? spec.name : std::move(spec.title)});
  for (const sim::Expectation::Statistic& statistic : plan.expect.statistics)
    if (!statistic.published) measurements.limits.push_back({statistic.name, statistic.test});
  return measurements;
}

Measurements measurements_for(const scenario::Scenario& scenario) {
  Measurements measurements = measurements_for(scenario.plan);
  measurements.settings = scenario.document.swept;
  return measurements;
}

void add_measurements_json(const Measurements& measurements, trace::Json& object) {
  object["settings"] = trace::Json::object();
  for (const auto& [path, value] : measurements.settings) object["settings"][path] = value;
  object["measurements"] = trace::Json::array();
  for (const auto& [name, title, unit, samples, unfinished] : measurements.main)
    object["measurements"].push_back({{"name", name},
                                      {"title", title},
                                      {"unit", samples.size() == 0 ? trace::Json() : trace::Json(json_word_of(unit))},
                                      {"samples", samples.size()},
                                      {"p50", figure_json(samples.median())},
                                      {"p99", figure_json(samples.p99())},
                                      {"max", figure_json(samples.max())},
                                      {"unfinished", unfinished.size()},
                                      {"unfinished_max", figure_json(unfinished.max())}});
  object["limits"] = trace::Json::array();
  for (const Limit& limit : measurements.limits)
    object["limits"].push_back({{"name", limit.name}, {"test", limit.test}, {"state", word_of(limit.state)}});
}

Measurements read_measurement_names(const trace::Json& object) {
  Measurements measurements;
  if (!object.contains("measurements")) return measurements;
  for (const auto& [path, value] : object.at("settings").items()) measurements.settings.emplace_back(path, value);
  for (const trace::Json& each : object.at("measurements"))
    measurements.main.push_back({each.at("name"), each.at("title")});
  for (const trace::Json& each : object.at("limits")) measurements.limits.push_back({each.at("name"), each.at("test")});
  return measurements;
}

std::string_view json_word_of(sim::Unit unit) {
  return unit == sim::Unit::time ? "time_ns" : unit == sim::Unit::share ? "share_millionths" : "count";
}

}  // namespace orrery::tools
