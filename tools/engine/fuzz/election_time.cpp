// The scale is a power of two, so that a small change to the program seldom changes what a seed does.
#include "tools/engine/fuzz/election_time.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sim/language/text_values.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/scenario/reader.hpp"
#include "tools/base/console/text.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/fuzz/in_worker.hpp"
#include "tools/engine/replay/origin.hpp"

namespace orrery::tools {
namespace {

constexpr std::int64_t slowest_scale = 128;
constexpr std::int64_t fastest_divisor = 4;

/// Starting the programs is no part of an election, so it counts from when the first server has a role.
class ElectionTimer final : public sim::Observer {
 public:
  explicit ElectionTimer(const System& system) : system_(system) {}

  void on_face(const sim::World& world, NodeId node) override {
    for (const RoleSpec& role : system_.roles) {
      if (!role.held(world.node(node).face)) continue;
      start_ = start_.value_or(world.now());
      if (role.name == "leader" && !time_) time_ = world.now() - *start_;
    }
  }
  [[nodiscard]] std::optional<Duration> time() const { return time_; }

 private:
  const System& system_;
  std::optional<Duration> start_;
  std::optional<Duration> time_;
};

/// Nothing if the scenario does not ask to be scaled.
std::optional<Duration> written_election_time(const scenario::Scenario& scenario) {
  const scenario::JsonValue* const duration = scenario.document.root.find("duration");
  if (duration == nullptr || scenario::given(*duration, "scale") != nullptr) return std::nullopt;
  const scenario::JsonValue* const election = scenario::given(*duration, "election");
  if (election == nullptr || !election->is(scenario::JsonValue::Kind::string)) return std::nullopt;
  return sim::parse_duration(election->text);
}

scenario::Scenario until_first_leader(const scenario::Scenario& scenario, Duration limit) {
  trace::Json file = scenario_json(scenario);
  for (const char* const key : {"faults", "workload", "steps", "check", "expect", "recovery"}) file.erase(key);
  for (const char* const key : {"count_from_setup", "final", "probes", "suites"}) file["system"].erase(key);
  file["duration"] = sim::text_of(limit);
  file["stop"] = "count(leader) > 0";
  return scenario_from(file, scenario);
}

/// The median of three runs, because one may have a split vote. Nothing if a run has no leader, or fails.
std::optional<Duration> measure_election(const scenario::Scenario& scenario, Duration limit,
                                         const WorkerLimits& workers) {
  const auto answer = run_in_worker(workers, std::chrono::milliseconds(0), [&]() -> std::string {
    const scenario::Scenario quiet = until_first_leader(scenario, limit);
    std::array<Duration, 3> times{};
    for (std::uint64_t seed = 1; seed <= times.size(); ++seed) {
      ElectionTimer timer(*scenario.system);
      static_cast<void>(run_here(scenario::plan_of(quiet, seed), {.seed = seed}, &timer));
      const std::optional<Duration> time = timer.time();
      if (!time) return {};
      times.at(seed - 1) = *time;
    }
    std::ranges::sort(times);
    return sim::text_of(times[1]);
  });
  if (!answer || answer->death || answer->text.empty()) return std::nullopt;
  return sim::parse_duration(answer->text);
}

/// The least power of two by which `written` reaches `measured`. A server that campaigns as soon as it starts shows
/// nothing of its timeout, so a time far below the fastest scale gives 1.
double scale_between(Duration written, Duration measured) {
  if (measured < written / (2 * fastest_divisor)) return 1;
  std::int64_t parts = 1;
  while (written / fastest_divisor * parts < measured && parts < slowest_scale * fastest_divisor) parts *= 2;
  return static_cast<double>(parts) / fastest_divisor;
}

}  // namespace

void scale_to_election_time(FuzzRequest& request, FuzzListener& listener) {
  const auto asks = [](const scenario::Scenario& each) { return written_election_time(each).has_value(); };
  const auto first = std::ranges::find_if(request.scenarios, asks);
  if (first == request.scenarios.end()) return;
  // An override applies to every scenario, so they have to run the same system.
  const trace::Json system = scenario_json(*first).at("system");
  if (!std::ranges::all_of(request.scenarios,
                           [&](const auto& each) { return asks(each) && scenario_json(each).at("system") == system; }))
    return listener.on_note(
        fmt::format("note: the times of {} are scaled to its election time only if it is fuzzed alone",
                    visible(label_of(first->plan))));
  const Duration written = written_election_time(*first).value_or(Duration(0));
  const std::optional<Duration> measured = measure_election(*first, written * slowest_scale, request.limits.workers);
  const std::string scale = fmt::format("{}", measured ? scale_between(written, *measured) : 1);
  if (!measured || scale == "1") return;
  const std::string setting = "duration.scale=" + scale;
  listener.on_note(fmt::format("note: an election without faults takes {}, so the campaign runs with --set {}",
                               rough_time(static_cast<std::uint64_t>(measured->count())), setting));
  request.selection.overrides.set.push_back(setting);
  for (scenario::Scenario& each : request.scenarios) {
    trace::Json file = scenario_json(each);
    file["duration"]["scale"] = scenario::parse_json(scale);
    scenario::Scenario scaled = scenario_from(file, each);
    scaled.plan.variant = scaled.document.variant = each.plan.variant;
    scaled.plan.sweep = scaled.document.sweep = each.plan.sweep;
    scaled.plan.campaign_role = each.plan.campaign_role;
    each = std::move(scaled);
  }
}

}  // namespace orrery::tools
