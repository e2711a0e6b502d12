// The executor makes the runs; this file only keeps their records.
#include "tools/report/diagrams/tracing.hpp"

#include <ostream>
#include <utility>

#include <fmt/format.h>

#include "sim/trace/trace_reader.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/trace_file.hpp"

namespace orrery::tools {

namespace {

void refuse_overrides(const std::string& trace, const Overrides& overrides, const std::string& until) {
  if (overrides.seed || !overrides.set.empty() || !overrides.sweep.empty() || !overrides.mutants.empty() ||
      !overrides.faults.empty() || !until.empty())
    throw BadInput(fmt::format(
        "{}: a trace is a finished run; --seed, --set, --mutant, --fault and --until need a scenario", trace));
}

}  // namespace

RecordCollector::RecordCollector(const sim::Plan& plan, const Overrides& overrides, const RecordLimits& limits)
    : trace_{header_of(plan, overrides), {}, {}},
      filter_(trace_, limits),
      output_([this](trace::TraceRecord record) { filter_.add(std::move(record)); }, limits.reach) {}

RecordedRun RecordCollector::take(sim::RunResult result) {
  diagrams::Recording recording = diagrams::recording_of(std::move(trace_));
  recording.model.messages_dropped = filter_.routine_messages();
  const std::optional<trace::TraceTime> full_at = filter_.full_at() ? filter_.full_at() : output_.full_at();
  return {std::move(result), full_at, filter_.omitted(), std::move(recording)};
}

RecordedRun recorded_run(const sim::Plan& plan, const RunSpec& spec, const RecordLimits& limits) {
  RecordCollector records(plan, spec.source.overrides, limits);
  return records.take(Executor(silent_process()).run(plan, spec, {&records.output()}).result);
}

RecordedRun recorded_rerun(const sim::Plan& plan, const RunSpec& spec, const Fingerprint& first) {
  RecordCollector records(plan, spec.source.overrides);
  return records.take(Executor(silent_process()).rerun(plan, spec, first, {&records.output()}).result);
}

Taken take(const std::string& word, const Overrides& overrides, const std::string& until, std::string_view who_needs,
           Console& console) {
  if (is_trace(word)) {
    refuse_overrides(word, overrides, until);
    try {
      trace::TraceFile trace = read_trace_file(word);
      if (trace.cut && console.verbosity >= 0)
        console.err << fmt::format("note: {}: the file is truncated after line {}; using it up to there\n", word,
                                   *trace.cut);
      return {{word, diagrams::recording_of(std::move(trace))}, std::nullopt};
    } catch (const trace::TraceError& error) {
      throw BadInput(error.what());
    }
  }
  return taken_of(load_all({{word}, overrides, {}}, console), overrides, until, who_needs);
}

Taken taken_of(const std::vector<scenario::Scenario>& scenarios, const Overrides& overrides, const std::string& until,
               std::string_view who_needs) {
  const scenario::Scenario& scenario = the_one_run(scenarios, who_needs);
  RunSpec spec = spec_of(scenario.plan, overrides);
  spec.limits = limits_until(until);
  return {{label_of(scenario.plan), recorded_run(scenario.plan, spec).recording}, scenario};
}

}  // namespace orrery::tools
