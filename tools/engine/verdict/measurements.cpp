#include "tools/engine/verdict/measurements.hpp"

#include <algorithm>
#include <array>

#include "sim/measure/statistic_names.hpp"
#include "sim/plan/doubts.hpp"
#include "sim/run/expected_statistics.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::tools {
namespace {

template <class Number>
trace::Json number_or_null(std::optional<Number> number) {
  return number ? trace::Json(*number) : trace::Json();
}

trace::Json limit_json(const Limit& limit, bool is_partial) {
  const sim::LimitCheck check = limit.check(is_partial);
  trace::Json json{{"name", limit.name},
                   {"test", limit.test},
                   {"state", word_of(check.state)},
                   {"actual", check.actual},
                   {"seed", number_or_null(check.seed)}};
  if (limit.is_dismissed) json["dismissed"] = true;
  if (const auto& published = limit.published)
    json["published"] = {{"within_ppb", number_or_null(published->within)},
                         {"ci_ppb", number_or_null(published->ci)},
                         {"source", published->source}};
  return json;
}

Limit read_limit(const trace::Json& json) {
  Limit limit{{json.at("name"), json.at("test")}, json.value("dismissed", false)};
  if (!json.contains("published")) return limit;
  const trace::Json& published = json.at("published");
  const auto fraction = [&](const char* key) {
    return published.at(key).is_null() ? std::nullopt : std::optional(published.at(key).get<std::uint32_t>());
  };
  limit.published = {fraction("within_ppb"), fraction("ci_ppb"), published.at("source").get<std::string>()};
  return limit;
}

}  // namespace

std::vector<std::string> MainMeasurement::lower_bounds() const {
  std::vector<std::string> names;
  if (samples.median() && is_lower_bound(50)) names.emplace_back("p50");
  if (samples.p99() && is_lower_bound(99)) names.emplace_back("p99");
  if (is_open_ended()) names.emplace_back("max");
  return names;
}

sim::LimitCheck Limit::check(bool is_partial) const {
  if (pool.runs == 0) return {state};
  sim::LimitCheck result = sim::check_limit(*this, pool);
  if (state == State::missed)
    result.state = state;
  else if (is_partial && (sim::needs_all_runs(*this) || result.state != State::met))
    return {State::unchecked, result.actual};
  return result;
}

void Measurements::measure(const sim::Plan& plan, const sim::RunResult& run) {
  for (MainMeasurement& each : main) {
    sim::Pool pool = sim::pool_of(std::array{&run}, {each.name, std::nullopt, ""});
    each = {each.name, each.title,    pool.unit, std::move(pool.samples), std::move(pool.unfinished),
            pool.open, pool.not_begun};
  }
  for (Limit& limit : limits) {
    const bool is_pooled = !plan.is_fuzzed() || !sim::depends_on_run_count(limit);
    if (is_pooled && !run.cut_short && sim::can_check_limit(plan, limit)) limit.pool = sim::pool_for_limit(run, limit);
    for (const sim::ExpectationReport& each : run.expectations)
      if ((!each.ok || !is_pooled) && each.what == "stat " + limit.name && each.expected == sim::expected_text(limit))
        limit.state = each.ok ? Limit::State::met : Limit::State::missed;
  }
}

void Measurements::round() {
  for (MainMeasurement& each : main) {
    each.samples.round();
    each.unfinished.round();
  }
  for (Limit& limit : limits) sim::round_for_limit(limit, limit.pool);
}

void Measurements::join(const Measurements& other) {
  for (std::size_t i = 0; i < std::min(main.size(), other.main.size()); ++i) {
    if (!other.main[i].is_empty()) main[i].unit = other.main[i].unit;
    main[i].samples.join(other.main[i].samples);
    main[i].unfinished.join(other.main[i].unfinished);
    main[i].open += other.main[i].open;
    main[i].not_begun += other.main[i].not_begun;
  }
  for (std::size_t i = 0; i < std::min(limits.size(), other.limits.size()); ++i) {
    limits[i].state = std::max(limits[i].state, other.limits[i].state);
    limits[i].pool.join(other.limits[i].pool);
  }
}

bool Measurements::has_samples() const { return !std::ranges::all_of(main, &MainMeasurement::is_empty); }

Measurements measurements_for(const sim::Plan& plan) {
  Measurements measurements;
  if (!plan.steps_only)
    for (sim::StatisticSpec& spec : sim::main_statistics(*plan.system))
      measurements.main.push_back({spec.name, spec.title.empty() ? spec.name : std::move(spec.title)});
  const bool is_dismissed = stance_on(sim::doubts::limit, plan.system_setup.stances) != Stance::open;
  for (const bool is_published : {false, true})
    for (const sim::Expectation::Statistic& statistic : plan.expect.statistics)
      if (statistic.published.has_value() == is_published) measurements.limits.push_back({statistic, is_dismissed});
  return measurements;
}

Measurements measurements_for(const scenario::Scenario& scenario) {
  Measurements measurements = measurements_for(scenario.plan);
  measurements.settings = scenario.document.swept;
  return measurements;
}

void add_measurements_json(const Measurements& measurements, bool is_partial, trace::Json& object) {
  object["settings"] = trace::Json::object();
  for (const auto& [path, value] : measurements.settings) object["settings"][path] = value;
  object["measurements"] = trace::Json::array();
  for (const MainMeasurement& each : measurements.main)
    object["measurements"].push_back(
        {{"name", each.name},
         {"title", each.title},
         {"unit", each.samples.size() == 0 ? trace::Json() : trace::Json(json_word_of(each.unit))},
         {"samples", each.samples.size()},
         {"p50", number_or_null(each.samples.median())},
         {"p99", number_or_null(each.samples.p99())},
         {"max", number_or_null(each.samples.max())},
         {"unfinished", each.unfinished.size()},
         {"unfinished_max", number_or_null(each.unfinished.max())},
         {"open", each.open},
         {"never_began", each.not_begun},
         {"lower_bounds", each.lower_bounds()}});
  object["limits"] = trace::Json::array();
  for (const Limit& limit : measurements.limits) object["limits"].push_back(limit_json(limit, is_partial));
}

Measurements read_measurement_names(const trace::Json& object) {
  Measurements measurements;
  if (!object.contains("measurements")) return measurements;
  for (const auto& [path, value] : object.at("settings").items()) measurements.settings.emplace_back(path, value);
  for (const trace::Json& each : object.at("measurements"))
    measurements.main.push_back({each.at("name"), each.at("title")});
  for (const trace::Json& each : object.at("limits")) measurements.limits.push_back(read_limit(each));
  return measurements;
}

std::string_view json_word_of(sim::Unit unit) {
  return unit == sim::Unit::time ? "time_ns" : unit == sim::Unit::share ? "share_millionths" : "count";
}

}  // namespace orrery::tools
