// Every member is listed here, so that adding one is a compile error until it is serialized too.
#include "tools/engine/executor/run_bytes.hpp"

#include <tuple>
#include <utility>

#include "sim/trace/own_bytes.hpp"
#include "tools/engine/executor/remarks_members.hpp"

namespace orrery::tools {
namespace {

struct ResultParts : RemarksMembers {
  using RemarksMembers::of;

  static auto of(ClaimInfo& x) {
    auto& [name, kind, about, within, needs, early, reached_by, title] = x;
    return std::tie(name, kind, about, within, needs, early, reached_by, title);
  }
  static auto of(sim::ClaimReport& x) {
    auto& [info, checks, ignored, holds, broken, excused, came_true] = x;
    return std::tie(info, checks, ignored, holds, broken, excused, came_true);
  }
  static auto of(sim::Violation& x) {
    auto& [claim, node, at, event, evidence, shown, cites] = x;
    return std::tie(claim, node, at, event, evidence, shown, cites);
  }
  static auto of(ViolationCitations& x) {
    auto& [events, nodes, times, keys, index, reason] = x;
    return std::tie(events, nodes, times, keys, index, reason);
  }
  static auto of(sim::FaultReport& x) {
    auto& [id, fired, skipped, is_owed, started, counted_before, is_idle] = x;
    return std::tie(id, fired, skipped, is_owed, started, counted_before, is_idle);
  }
  static auto of(sim::ExpectationReport& x) {
    auto& [what, expected, actual, ok, published, source, advice] = x;
    return std::tie(what, expected, actual, ok, published, source, advice);
  }
  static auto of(sim::Measurement& x) {
    auto& [kind, unit, by_node, occurrences, comparable] = x;
    return std::tie(kind, unit, by_node, occurrences, comparable);
  }
  static auto of(sim::QuestionReport& x) {
    auto& [question, options, right, explain, asked, judged] = x;
    return std::tie(question, options, right, explain, asked, judged);
  }
  static auto of(sim::RunResult& x) {
    auto& [seed, outcome, as_expected, violation, failure, claims, faults, expectations, statistics, measurements,
           operations, questions, events, simulated, digest, cut_short, interrupted, delivered, observed, remarks] = x;
    return std::tie(seed, outcome, as_expected, violation, failure, claims, faults, expectations, statistics,
                    measurements, operations, questions, events, simulated, digest, cut_short, interrupted, delivered,
                    observed, remarks);
  }
  static auto of(sim::Attempted& x) {
    auto& [result, pct, features] = x;
    return std::tie(result, pct, features);
  }
};

}  // namespace

std::string bytes_of(sim::Attempted made) { return trace::to_bytes<ResultParts>(std::move(made)); }

sim::Attempted made_from(std::string_view bytes) { return trace::from_bytes<ResultParts, sim::Attempted>(bytes); }

}  // namespace orrery::tools
