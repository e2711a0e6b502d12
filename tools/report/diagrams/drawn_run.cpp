// The consequences of a violation come from a second run of the same plan with the checkers turned off. Both runs are
// identical up to the violation.
#include "tools/report/diagrams/drawn_run.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/check_system.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/engine/executor/nondeterminism.hpp"
#include "tools/render/diagrams/views/all_views.hpp"

namespace orrery::tools {
namespace {

using diagrams::TraceRecord;
using diagrams::TraceTime;

bool is_property_check(const TraceRecord& record) { return std::holds_alternative<diagrams::ClaimJudged>(record.what); }

/// Whether a difference between a run that ends at a violation (a) and its continuation (b) precedes the violation.
bool is_before(const diagrams::Difference& difference, std::uint64_t violating_event) {
  const auto is_earlier = [&](const diagrams::Difference::Side& side) {
    return side.present && side.event < violating_event;
  };
  if (is_earlier(difference.a) || is_earlier(difference.b)) return true;
  // A violation ends the run in the middle of its event, for example before a client invokes its next operation.
  const bool ends_early = difference.a.value == diagrams::missing_field;
  return difference.a.present && difference.b.present && difference.a.event == difference.b.event && !ends_early;
}

TraceTime followed_to(const sim::Plan& plan, TraceTime fall, const diagrams::ViewOptions& options) {
  constexpr TraceTime share = 12;
  const TraceTime seen = options.to.value_or(fall + std::max<TraceTime>((fall - options.from.value_or(0)) / share, 1));
  TraceTime answered = 0;
  for (const sim::Question& question : plan.questions)
    answered = std::max(answered, (question.judge_at.value_or(question.at) + question.after).count());
  return std::max(seen, answered);
}

std::optional<RunSpec> continuation(const sim::Plan& plan, RunSpec spec, const sim::RunResult& result,
                                    const Drawing& drawing) {
  const bool has_end = spec.limits.until_event || spec.limits.until_time;
  if (!result.violation || has_end || !drawing.view->shows_consequences) return std::nullopt;
  spec.limits.until_time = Duration(followed_to(plan, result.violation->at.count(), drawing.options));
  if (spec.limits.until_time <= result.violation->at) return std::nullopt;
  return spec;
}

}  // namespace

diagrams::Recording with_fall(const sim::Plan& plan, const RunSpec& spec, diagrams::TraceFile longer,
                              const diagrams::TraceFile& fallen) {
  const auto is_fall = [](const TraceRecord& record) {
    return std::holds_alternative<diagrams::ClaimViolated>(record.what);
  };
  const auto fall = std::find_if(fallen.records.begin(), fallen.records.end(), is_fall);
  std::vector<TraceRecord>& records = longer.records;
  std::erase_if(records, is_property_check);
  // The digests of a run and of a longer one cannot be compared, so their records are.
  if (const auto difference = diagrams::first_difference(fallen, longer, {.violations = false});
      difference && fall != fallen.records.end() && is_before(*difference, fall->event))
    throw_nondeterminism(plan, spec, *difference);
  const auto is_end = [](const TraceRecord& record) { return std::holds_alternative<diagrams::RunEnded>(record.what); };
  if (fall != fallen.records.end())
    records.insert(
        std::find_if(records.begin(), records.end(),
                     [&](const TraceRecord& record) { return record.event > fall->event || is_end(record); }),
        *fall);
  const auto end = std::find_if(records.begin(), records.end(), is_end);
  std::vector<TraceRecord> judged;
  for (const TraceRecord& record : fallen.records)
    if (is_property_check(record)) judged.push_back(record);
  records.insert(end, judged.begin(), judged.end());
  diagrams::Recording recording = diagrams::recording_of(std::move(longer));
  recording.model.goes_on = true;
  return recording;
}

sim::Plan unjudged(sim::Plan plan) {
  plan.claims.clear();
  for (const ClaimInfo& claim : claims_of(*plan.system))
    plan.claims.push_back({std::string(claim.name), true, std::nullopt});
  plan.written_claims.clear();
  plan.linearizable = false;
  // With no liveness property to wait for, the system would count as recovered at once, and the run would end early.
  plan.after_recovery.reset();
  plan.grace = {};
  return plan;
}

trace::Reach reach_of(const Drawing& drawing, std::uint64_t events_most) {
  return {drawing.options.to ? *drawing.options.to + beyond_window : diagrams::kNever, events_most};
}

RecordedRun with_consequences(const sim::Plan& plan, const RunSpec& spec, const Drawing& drawing, RecordLimits limits,
                              RecordedRun run) {
  const std::optional<RunSpec> further = continuation(plan, spec, run.result, drawing);
  const bool fits =
      !run.full_at && (run.omitted.is_of_quiet_periods() || run.omitted.messages == Omission::Messages::none);
  // A violation may cite any fact, and only complete recordings can be compared.
  const bool lacks_facts = run.result.violation && run.omitted.messages == Omission::Messages::all_but_state;
  limits.omit.messages = Omission::Messages::none;
  if (fits && (further ? run.omitted.is_of_quiet_periods() : lacks_facts)) run = recorded_run(plan, spec, limits);
  if (!further || !fits) return run;
  RecordedRun longer = recorded_run(unjudged(plan), *further, limits);
  if (!longer.full_at) run.recording = with_fall(plan, spec, std::move(longer.recording.trace), run.recording.trace);
  return run;
}

RecordedRun drawn_run(const sim::Plan& plan, const RunSpec& spec, const Drawing& drawing, std::uint64_t events_most) {
  const RecordLimits limits{reach_of(drawing, events_most)};
  return with_consequences(plan, spec, drawing, limits, recorded_run(plan, spec, limits));
}

namespace {

const scenario::Scenario* variant_called(const std::vector<const scenario::Scenario*>& variants,
                                         const std::string& name) {
  std::vector<std::string> names;
  for (const scenario::Scenario* each : variants) {
    if (each->plan.variant == name) return each;
    names.push_back(each->plan.variant);
  }
  throw BadInput(fmt::format("{}: expected a variant among {}, found \"{}\"{}", variants.front()->file,
                             fmt::join(names, ", "), name, did_you_mean(name, names)));
}

/// Two scenarios form a pair only if they are drawn from the same time and in the same view.
bool are_shown_alike(const scenario::Scenario& a, const scenario::Scenario& b) {
  const Drawing one = drawing_of(&a, {});
  const Drawing other = drawing_of(&b, {});
  return one.view == other.view && one.options.from == other.options.from;
}

}  // namespace

ChosenRuns choose_runs(const std::vector<scenario::Scenario>& scenarios, const Drawing& drawing) {
  std::vector<const scenario::Scenario*> variants;  // the first sweep point of each variant
  for (const scenario::Scenario& each : scenarios)
    if (variants.empty() || variants.back()->plan.variant != each.plan.variant) variants.push_back(&each);
  ChosenRuns chosen;
  if (!drawing.variants.empty())
    for (const std::string& name : drawing.variants) chosen.runs.push_back(variant_called(variants, name));
  else if (variants.size() == 2 && are_shown_alike(*variants.front(), *variants.back()))
    chosen.runs = variants;
  else if (variants.size() == 1 && scenarios.size() > 1)
    chosen.runs = {&scenarios.front(), &scenarios.back()};
  else
    chosen.runs = {variants.front()};
  std::vector<std::string> others;
  for (const scenario::Scenario* each : variants)
    if (std::find(chosen.runs.begin(), chosen.runs.end(), each) == chosen.runs.end() && variants.size() > 1)
      others.push_back("#" + each->plan.variant);
  if (variants.size() == 1 && scenarios.size() > 2)
    others.push_back(fmt::format("{} between them", counted(scenarios.size() - 2, "point")));
  const sim::Plan& first = chosen.runs.front()->plan;
  if (first.runs > 1) others.push_back(fmt::format("seeds {} to {}", first.seed + 1, first.seed + first.runs - 1));
  chosen.others = fmt::format("{}", fmt::join(others, ", "));
  return chosen;
}

}  // namespace orrery::tools
