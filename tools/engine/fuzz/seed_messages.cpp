// Every member is listed here, so that adding one is a compile error until it is serialized too.
#include "tools/engine/fuzz/seed_messages.hpp"

#include <tuple>
#include <utility>

#include "sim/trace/own_bytes.hpp"
#include "tools/engine/executor/remarks_members.hpp"

namespace orrery::campaign {
namespace {

struct SeedMembers : tools::RemarksMembers {
  using RemarksMembers::of;

  static auto of(SeedJob& x) {
    auto& [seed, mutations] = x.attempt;
    return std::tie(x.scenario, seed, mutations);
  }
  static auto of(sim::Distribution& x) { return x.members(); }
  static auto of(sim::Pool& x) {
    auto& [unit, runs, samples, unfinished, upper_bounds, open, not_begun, sum, weight, longest_ended, most_open,
           highest, lowest, is_rounded] = x;
    return std::tie(unit, runs, samples, unfinished, upper_bounds, open, not_begun, sum, weight, longest_ended,
                    most_open, highest, lowest, is_rounded);
  }
  // Measurements are matched by position, so their names and settings are left out.
  static auto of(tools::MainMeasurement& x) {
    auto& [name, title, unit, samples, unfinished, open, not_begun] = x;
    return std::tie(unit, samples, unfinished, open, not_begun);
  }
  static auto of(tools::Limit& x) { return std::tie(x.state, x.pool); }
  static auto of(tools::Measurements& x) {
    auto& [settings, main, limits] = x;
    return std::tie(main, limits);
  }
  static auto of(Failure& x) {
    auto& [claim, signature, events, at_ns, node, evidence, last_lines, failed_tests] = x;
    return std::tie(claim, signature, events, at_ns, node, evidence, last_lines, failed_tests);
  }
  static auto of(SeedRecord::Claim& x) {
    auto& [name, kind, checks, reached, ignored, violated] = x;
    return std::tie(name, kind, checks, reached, ignored, violated);
  }
  static auto of(SeedRecord::Fault& x) {
    auto& [id, fired, skipped, owed] = x;
    return std::tie(id, fired, skipped, owed);
  }
  static auto of(SeedAnswer& x) {
    auto& [scenario, seed, outcome, failure, claims, faults, obligations, warnings, evidence, measurements, events,
           simulated_ns, digest, shown, coverage_points, choices, mutations, features, explored, found] = x.record;
    return std::tie(scenario, seed, outcome, failure, claims, faults, obligations, warnings, evidence, measurements,
                    events, simulated_ns, digest, shown, coverage_points, choices, mutations, features, explored, found,
                    x.wall_time);
  }
};

}  // namespace

std::string bytes_of(SeedJob job) { return trace::to_bytes<SeedMembers>(std::move(job)); }
std::string bytes_of(SeedAnswer answer) { return trace::to_bytes<SeedMembers>(std::move(answer)); }
SeedJob seed_job_in(std::string_view bytes) { return trace::from_bytes<SeedMembers, SeedJob>(bytes); }
SeedAnswer seed_answer_in(std::string_view bytes) { return trace::from_bytes<SeedMembers, SeedAnswer>(bytes); }

}  // namespace orrery::campaign
