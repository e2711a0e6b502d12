// Stories of failover: a scenario's text, run to its end.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "algorithms/failover/system.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"

namespace orrery::failover::test {

/// A scenario with a writer and a reader on four keys; `system` and `more` are further members of the system and the
/// file.
inline std::string story_text(const std::string& system, const std::string& more) {
  return fmt::format(
      R"({{"name": "story", "duration": "12s", "network": {{"latency": "1ms..3ms"}}, "disk": {{"sync": "0.5ms..1ms"}},)"
      R"( "calm": "6s", "budget": {{"nodes": 3}}, "system": {{"kind": "failover"{}}}, "check": ["failover", "!linearizable"],)"
      R"( "workload": [{{"id": "load", "kind": "kv", "clients": 3, "rate": "90/s", "keys": 4}}]{}}})",
      system.empty() ? "" : ", " + system, more.empty() ? "" : ", " + more);
}
inline sim::RunResult story(const std::string& system, const std::string& more, std::uint64_t seed = 1) {
  const System* const the_system = &failover::system();
  const auto plans = scenario::load("story.json", story_text(system, more), std::span(&the_system, 1));
  return sim::run(plans.front(), seed);
}

/// What the run found for a statistic that it was asked for.
inline std::string actual(const sim::RunResult& result, const std::string& what) {
  for (const sim::ExpectationReport& report : result.expectations)
    if (report.what == what) return report.actual;
  return "not asked for";
}
/// Whether the claim, a sometimes one, was reached.
inline bool reached(const sim::RunResult& result, std::string_view claim) {
  for (const sim::ClaimReport& report : result.claims)
    if (report.info.name == claim) return report.holds;
  return false;
}

}  // namespace orrery::failover::test
