// One table; the names are made from it by putting names in the place of capitals.
#include "sim/measure/statistic_names.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/measure/statistics.hpp"
#include "sim/world/network.hpp"

namespace orrery::sim {
namespace {

constexpr std::string_view fact_place = "FACT";
constexpr std::string_view workload_place = "WORKLOAD";

/// The spec with `name` in the place of the capitals, if it has them.
void add_for(std::vector<StatisticSpec>& specs, const StatisticSpec& spec, std::string_view place,
             std::string_view name) {
  const std::size_t at = spec.name.find(place);
  if (at == std::string::npos) return;
  specs.push_back(spec);
  specs.back().name.replace(at, place.size(), name);
  if (const std::size_t in_title = spec.title.find(place); in_title != std::string::npos)
    specs.back().title.replace(in_title, place.size(), name);
}

bool is_form(const StatisticSpec& spec) { return spec.name.contains(fact_place) || spec.name.contains(workload_place); }

StatisticSpec spec_of(const MeasureSpec& measure) {
  const bool counted = measure.kind == MeasureSpec::Kind::count || measure.kind == MeasureSpec::Kind::total;
  return {measure.name, measure.about, counted ? StatisticKind::counter : StatisticKind::samples, measure.title};
}

[[gnu::cold]] std::vector<StatisticSpec> make_statistic_specs() {
  using enum StatisticKind;
  std::vector<StatisticSpec> specs{
      {"messages.sent", "messages that were sent", counter, "sent messages"},
      {"messages.delivered", "messages that were delivered", counter, "delivered messages"}};
  for (const std::string_view loss : enum_names<Loss>)
    specs.push_back({fmt::format("messages.lost.{}", loss), fmt::format("messages that were lost: {}", loss), counter,
                     fmt::format("lost messages: {}", loss)});
  specs.insert(
      specs.end(),
      {{"service.outage",
        "for each start of a fault, the longest period until the next fault in which clients were asking and no "
        "operation succeeded: from a request (or the last success, if one was in progress) to the next success. A "
        "period that spans several faults counts once, and the longest of the run always counts. The wait for the "
        "run's first success does not, unless a fault has started by its end",
        samples, "outage"},
       {"service.failed",
        "for each run, the fraction of operations that did not succeed: errors, timeouts and refusals. One that has no "
        "result when the run ends has failed if it has outlasted its timeout",
        told, "failed operations"},
       {"service.latency",
        "for each successful operation of any client, the time from when it was due to its response. That includes "
        "the time that it was queued at a busy client. One that has no result when the run ends is a lower bound",
        samples, "latency"},
       {"facts.FACT", "how many times a process emitted this fact (a marker that reports an event)", counter, "FACT"},
       {"WORKLOAD.ops.invoked", "operations that were invoked", counter, "operations of WORKLOAD"},
       {"WORKLOAD.ops.ok", "operations that took effect and were acknowledged", counter,
        "successful operations of WORKLOAD"},
       {"WORKLOAD.ops.fail", "operations that definitely did not take effect", counter,
        "failed operations of WORKLOAD"},
       {"WORKLOAD.ops.unknown", "operations whose outcome is unknown", counter,
        "operations of WORKLOAD with unknown outcome"},
       {"WORKLOAD.ops.retries", "how many times clients retried an operation that got no response", counter,
        "retries of WORKLOAD"},
       {"WORKLOAD.ops.waiting",
        "operations that are due but not yet invoked, because their client has another in progress; with a `rate`, "
        "this is the backlog that overload causes",
        counter, "waiting operations of WORKLOAD"},
       {"WORKLOAD.ops.lost", "acknowledged writes that a later read did not see", told, "lost writes of WORKLOAD"},
       {"WORKLOAD.latency.mean_ns", "mean time from invocation to an ok response; can be compared with a duration",
        time, "mean latency of WORKLOAD"},
       {"WORKLOAD.latency.max_ns", "longest time from invocation to an ok response", time,
        "maximum latency of WORKLOAD"},
       {"WORKLOAD.latency", "time from invocation to response, for each successful operation", samples,
        "latency of WORKLOAD"},
       {"WORKLOAD.response",
        "for each successful operation, the time from when it was scheduled to its response: its latency plus the time "
        "that it was queued at its client",
        samples, "response time of WORKLOAD"},
       {"WORKLOAD.unavailable",
        "as service.outage, for the operations of one workload. The wait for its first success counts too", samples,
        "unavailability of WORKLOAD"},
       {"WORKLOAD.goodput",
        "the fraction of operations that succeeded; in a condition, of those that completed in the last second", share,
        "success rate of WORKLOAD"},
       {"WORKLOAD.retries_per_request", "retries per invoked operation", share, "retries per request of WORKLOAD"}});
  return specs;
}

}  // namespace

std::span<const StatisticSpec> statistic_specs() {
  static const std::vector<StatisticSpec> specs = make_statistic_specs();
  return specs;
}

std::vector<StatisticSpec> known_statistics(const System& system, std::span<const MeasuredWorkload> workloads) {
  std::vector<StatisticSpec> known;
  for (const StatisticSpec& spec : statistic_specs()) {
    for (const FactSpec& fact : system.facts) add_for(known, spec, fact_place, fact.type->name);
    for (const MeasuredWorkload& workload : workloads)
      if (spec.kind != StatisticKind::told || workload.tells_lost) add_for(known, spec, workload_place, workload.id);
    if (!is_form(spec)) known.push_back(spec);
  }
  for (const MeasureSpec& measure : system.measures) known.push_back(spec_of(measure));
  return known;
}

std::vector<StatisticSpec> main_statistics(const System& system) {
  const std::vector<StatisticSpec> known = known_statistics(system, {});
  std::vector<StatisticSpec> main;
  for (const std::string& name : system.main_measures.empty() ? service_measures() : system.main_measures)
    if (const StatisticSpec* const spec = find_statistic(known, name)) main.push_back(*spec);
  return main;
}

const StatisticSpec* find_statistic(std::span<const StatisticSpec> known, std::string_view name) {
  const auto found =
      std::find_if(known.begin(), known.end(), [&](const StatisticSpec& spec) { return spec.name == name; });
  return found == known.end() ? nullptr : &*found;
}

std::string statistic_title(std::span<const StatisticSpec> known, std::string_view name) {
  const auto title_of = [&](std::string_view of) {
    const StatisticSpec* spec = find_statistic(known, of);
    return spec == nullptr || spec->title.empty() ? std::string(of) : spec->title;
  };
  if (find_statistic(known, name) != nullptr) return title_of(name);
  const StatisticName parsed = parse_statistic(name);
  std::string title = title_of(parsed.base);
  if (!parsed.after.empty()) title += fmt::format(" after {}", parsed.after);
  if (!parsed.summary) return title;
  switch (*parsed.summary) {
    case Summary::mean:
      return title + ", mean";
    case Summary::p50:
      return title + ", median";
    case Summary::p90:
    case Summary::p99:
      return title + fmt::format(", {}th percentile", percent_of(*parsed.summary));
    case Summary::max:
      return title + ", maximum";
    case Summary::min:
      return title + ", minimum";
    case Summary::count:
      return title + ", count";
    case Summary::p99_over_p50:
      return title + ", 99th percentile over median";
  }
  return title;
}

std::vector<std::string> statistic_names(const System& system, std::span<const std::string> workloads) {
  std::vector<StatisticSpec> specs;
  for (const StatisticSpec& spec : statistic_specs()) {
    if (spec.kind != StatisticKind::counter && spec.kind != StatisticKind::time) continue;
    for (const FactSpec& fact : system.facts) add_for(specs, spec, fact_place, fact.type->name);
    for (const std::string& workload : workloads) add_for(specs, spec, workload_place, workload);
    if (!is_form(spec)) specs.push_back(spec);
  }
  std::vector<std::string> names;
  names.reserve(specs.size());
  for (StatisticSpec& spec : specs) names.push_back(std::move(spec.name));
  return names;
}

std::size_t measure_called(const System& system, std::string_view name) {
  const auto found = std::find_if(system.measures.begin(), system.measures.end(),
                                  [&](const MeasureSpec& measure) { return measure.name == name; });
  return static_cast<std::size_t>(found - system.measures.begin());
}

bool is_time_statistic(std::string_view statistic) { return statistic.ends_with("_ns"); }
bool counts_from_zero(std::string_view statistic) { return !is_time_statistic(statistic); }

}  // namespace orrery::sim
