// Every member is listed here, so that adding one is a compile error until it is serialized too.
#include "tools/engine/executor/run_bytes.hpp"

#include <tuple>

#include "sim/trace/own_bytes.hpp"

namespace orrery::tools {
namespace {

struct ResultParts {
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
  static auto of(Remarks::Output& x) {
    auto& [node, lines] = x;
    return std::tie(node, lines);
  }
  static auto of(Remarks::FailedTest& x) {
    auto& [job, name, message] = x;
    return std::tie(job, name, message);
  }
  static auto of(Doubt& x) {
    auto& [name, kind, reason, remedy] = x;
    return std::tie(name, kind, reason, remedy);
  }
  static auto of(Obligation& x) {
    auto& [id, met, level, doubt, can_dismiss, cause, needs_batch] = x;
    return std::tie(id, met, level, doubt, can_dismiss, cause, needs_batch);
  }
  static auto of(Remarks& x) {
    auto& [warnings, last_lines, signature, doubts, evidence, obligations, clues, failed_tests] = x;
    return std::tie(warnings, last_lines, signature, doubts, evidence, obligations, clues, failed_tests);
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

std::string bytes_of(sim::Attempted made) {
  std::string bytes;
  trace::ByteWriter<ResultParts>(bytes).put(made);
  return bytes;
}

sim::Attempted made_from(std::string_view bytes) {
  sim::Attempted made;
  trace::ByteReader<ResultParts>(bytes).take(made);
  return made;
}

}  // namespace orrery::tools
