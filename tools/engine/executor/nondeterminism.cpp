// Nondeterminism as small as a coin flip gives two equal recordings half of the time, so one pair is not enough.
#include "tools/engine/executor/nondeterminism.hpp"

#include <chrono>
#include <optional>

#include <fmt/format.h>

#include "sim/trace/recorder.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/engine/executor/lost_run.hpp"
#include "tools/engine/executor/outputs.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::tools {
namespace {

std::optional<diagrams::Difference> search_for_difference(const sim::Plan& plan, const RunSpec& spec) {
  constexpr int most_recordings = 32;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(10);
  const trace::TraceFile first = record_here(plan, spec);
  for (int i = 0; i < most_recordings; ++i) {
    const trace::TraceFile next = record_here(plan, spec);
    if (spec.limits.interrupted != nullptr && spec.limits.interrupted()) break;
    if (auto difference = diagrams::first_difference(first, next)) return difference;
    if (std::chrono::steady_clock::now() >= deadline) break;
  }
  return std::nullopt;
}

std::string describe_values(const diagrams::Difference& difference) {
  return fmt::format("{}: {}, then {}", describe_place(difference), difference.a.value, difference.b.value);
}

/// What follows the first difference in a report.
std::string likely_causes(const sim::Plan& plan, const RunSpec& spec) {
  if (!plan.system->runs_programs) return std::string(causes_of_nondeterminism);
  const std::string call = first_differing_syscall(plan, spec);
  return call + (call.empty() ? "" : "\n") + std::string(causes_in_binaries);
}

}  // namespace

std::string describe_place(const diagrams::Difference& difference) {
  const diagrams::Difference::Side& side = difference.a.present ? difference.a : difference.b;
  return fmt::format("first difference: {} of {} in event {} at {} ({})", difference.field, difference.node, side.event,
                     diagrams::time_text(side.time), side.what);
}

trace::TraceFile record_here(const sim::Plan& plan, const RunSpec& spec) {
  trace::TraceFile trace{header_of(plan, {}), {}, {}};
  const auto keep = [&trace](const trace::TraceRecord& record) { trace.records.push_back(record); };
  trace::Recorder recorder(plan, showing_of(*plan.system), keep, {.events = 1'000'000});
  recorder.finish(run_here(plan, spec, &recorder).result);
  return trace;
}

void throw_nondeterminism(const sim::Plan& plan, const RunSpec& spec, const Fingerprint& first,
                          const Fingerprint& again) {
  const std::optional<diagrams::Difference> difference = search_for_difference(plan, spec);
  throw Nondeterminism(
      fmt::format("{}, seed {}: two runs differ: {} after {} events, then {} after {}\n{}\n{}", label_of(plan),
                  spec.seed, to_string(first.digest), first.events, to_string(again.digest), again.events,
                  difference ? describe_values(*difference)
                             : "further runs were all identical, so the first difference could not be located",
                  likely_causes(plan, spec)));
}

void throw_nondeterminism(const sim::Plan& plan, const RunSpec& spec, const Fingerprint& first, const Death& again) {
  throw Nondeterminism(fmt::format(
      "{}, seed {}: two runs differ: the first took {} events, the second ended with {}\n{}", label_of(plan), spec.seed,
      first.events, lost_run(plan, spec.seed, again).failure, causes_of_nondeterminism));
}

void throw_nondeterminism(const sim::Plan& plan, const RunSpec& spec, const diagrams::Difference& difference) {
  throw Nondeterminism(fmt::format("{}, seed {}: two runs differ\n{}\n{}", label_of(plan), spec.seed,
                                   describe_values(difference), likely_causes(plan, spec)));
}

}  // namespace orrery::tools
