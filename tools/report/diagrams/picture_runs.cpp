// drawn_run.hpp chooses the runs. This file prints notes about that choice, and cuts off runs too long to record.
#include "tools/report/diagrams/picture_runs.hpp"

#include <algorithm>
#include <optional>
#include <ostream>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/plan/backend.hpp"
#include "sim/plan/doubts.hpp"
#include "tools/base/console/version.hpp"
#include "tools/render/diagrams/default_view.hpp"
#include "tools/render/events/text.hpp"
#include "tools/report/runs/show_entries.hpp"

namespace orrery::tools {
namespace {

/// The first run of a scenario that has many.
sim::Plan first_of(const scenario::Scenario& scenario) {
  sim::Plan plan = scenario.plan;
  plan.limit_runs(1);
  return plan;
}

/// Events are matched by name in the whole run, and the packets of binaries are decoded as a stream. A view or a window
/// that the user chose may show any message from the start of the window on.
Omission omission_for(const Drawing& drawing, const scenario::Scenario& scenario) {
  using enum Omission::Messages;
  const diagrams::ViewOptions& options = drawing.options;
  if (drawing.view->needs_clocks) return {};
  const bool names_events = !options.show.empty() || !options.highlight.empty() || !drawing.presentation.hide.empty() ||
                            !entries_of(scenario).empty();
  if (names_events || sim::backend_of(*scenario.system).runs_binaries) return {.clocks = true};
  if (drawing.view->draws_only_state) return {.clocks = true, .messages = all_but_state};
  if (!drawing.is_view_named && !diagrams::selects_messages(options)) return {.clocks = true, .messages = routine};
  if (!options.from) return {.clocks = true};
  return {.clocks = true, .messages = routine, .until = *options.from - beyond_window};
}

/// Prints what the diagram omits, and which `draw` keys have no effect.
void print_omission_notes(Console& console, const ChosenRuns& chosen, const std::vector<std::string>& unused,
                          const diagrams::View& view) {
  if (console.verbosity < 0) return;
  for (const std::string& key : unused)
    console.err << fmt::format("note: {}: draw.{} does not apply to the view {}\n", chosen.runs.front()->file, key,
                               view.name);
  if (chosen.others.empty()) return;
  std::vector<std::string> drawn;
  drawn.reserve(chosen.runs.size());
  for (const scenario::Scenario* each : chosen.runs)
    drawn.push_back(fmt::format("{} with seed {}", label_of(each->plan), each->plan.seed));
  console.err << fmt::format("note: drawing {}; not drawn: {}\n", fmt::join(drawn, " and "), chosen.others);
}

}  // namespace

PictureRecorder::PictureRecorder(const std::vector<scenario::Scenario>& scenarios, const DrawingWords& words,
                                 const Overrides& overrides, std::uint64_t events_most)
    : words_(words), drawing_(drawing_of(&scenarios.front(), words)) {
  if (words.variants.empty() && scenarios.front().plan.variant == scenarios.back().plan.variant)
    drawing_.variants.clear();  // only one variant was selected
  chosen_ = choose_runs(scenarios, drawing_);
  const diagrams::ViewOptions first = drawing_of(chosen_.runs.front(), words).options;
  drawing_.options.show = first.show;
  drawing_.options.note = first.note;
  drawing_.second = drawing_of(chosen_.runs.back(), words).options;
  std::optional<diagrams::TraceTime>& to = drawing_.options.to;
  if (words.to.empty() && to)  // extend both to the end of the longer one
    for (const scenario::Scenario* each : chosen_.runs)
      to = std::max(*to, drawing_of(each, words).options.to.value_or(*to));
  for (const scenario::Scenario* each : chosen_.runs) {
    const RecordLimits limits{reach_of(drawing_, events_most), omission_for(drawing_, *each)};
    shown_.emplace(each, Shown{limits, std::make_unique<RecordCollector>(first_of(*each), overrides, limits)});
  }
}

Output* PictureRecorder::output_for(const scenario::Scenario& scenario) {
  const auto shown = shown_.find(&scenario);
  return shown == shown_.end() ? nullptr : &shown->second.records->output();
}

void PictureRecorder::add(const scenario::Scenario& scenario, RunSpec spec, const sim::RunResult& result) {
  const auto shown = shown_.find(&scenario);
  if (shown == shown_.end()) return;
  shown->second.spec = std::move(spec);
  shown->second.result = result;
}

PictureRuns PictureRecorder::finish(Console& console) {
  print_omission_notes(console, chosen_, unused_keys(*chosen_.runs.front(), words_), *drawing_.view);
  PictureRuns out{drawing_, {}, chosen_.runs};
  std::optional<diagrams::TraceTime> recorded_to;
  for (const scenario::Scenario* each : chosen_.runs) {
    if (!out.subjects.empty() && each == chosen_.runs.front()) {  // one variant was named twice
      out.subjects.push_back(out.subjects.front());
      continue;
    }
    Shown& shown = shown_.at(each);
    RecordedRun recorded = shown.records->take(shown.result);
    out.drawing.view = &view_for(out.drawing, recorded.recording);
    RecordedRun drawn = with_consequences(first_of(*each), shown.spec, out.drawing, shown.limits, std::move(recorded));
    if (!each->plan.sweep.empty()) drawn.recording.trace.header.overrides.push_back(each->plan.sweep);
    if (drawn.full_at) recorded_to = std::min(*drawn.full_at, recorded_to.value_or(diagrams::kNever));
    out.subjects.push_back({label_of(each->plan), std::move(drawn.recording)});
  }
  out.drawing.is_view_chosen = true;
  if (recorded_to && (!out.drawing.options.to || *out.drawing.options.to > *recorded_to)) {
    out.drawing.options.to = recorded_to;
    if (console.verbosity >= 0)
      console.err << fmt::format("note: {}: too many events for one diagram; drawn up to {}\n",
                                 out.subjects.front().name, diagrams::time_text(*recorded_to));
  }
  return out;
}

PictureRuns picture_runs(const std::vector<scenario::Scenario>& scenarios, const DrawingWords& words,
                         const Overrides& overrides, const std::string& until, Console& console,
                         std::uint64_t events_most) {
  PictureRecorder recorder(scenarios, words, overrides, events_most);
  for (const scenario::Scenario& each : scenarios) {
    Output* const output = recorder.output_for(each);
    if (output == nullptr) continue;
    RunSpec spec = spec_of(each.plan, overrides);
    spec.limits = limits_until(until);
    const sim::RunResult result = Executor(silent_process()).run(first_of(each), spec, {output}).result;
    // A diagram shows a violation, but not the other ways in which a run can go wrong.
    const bool lacks_a_fault = std::ranges::any_of(result.remarks.obligations, [](const Obligation& own) {
      return own.doubt.name == sim::doubts::fault.name && own.met == 0 && own.level != ObligationLevel::waived;
    });
    if ((!result.as_expected || lacks_a_fault) && !result.violation && until.empty() && console.verbosity >= 0)
      console.err << fmt::format("warning: {}: the run did not end as expected; `{} run` gives the reason\n",
                                 label_of(each.plan), program_name());
    recorder.add(each, spec, result);
  }
  return recorder.finish(console);
}

void draw_default(const std::string& path, const std::vector<scenario::Scenario>& scenarios, const Overrides& overrides,
                  Console& console) {
  const PictureRuns runs = picture_runs(scenarios, {}, overrides, "", console);
  draw_to(path, runs.drawing, runs.subjects, &console);
}

scenario::Scenario first_run(const std::vector<scenario::Scenario>& scenarios, Console& console) {
  scenario::Scenario first = scenarios.front();
  if (scenarios.size() > 1 && console.verbosity >= 0)
    console.err << fmt::format("note: using {}, the first of {}\n", label_of(first.plan), scenarios.size());
  first.plan = first_of(first);
  return first;
}

std::vector<scenario::Scenario> one_chart(const std::vector<scenario::Scenario>& scenarios, const Drawing& drawing,
                                          Console& console) {
  if (scenarios.front().plan.variant == scenarios.back().plan.variant) return scenarios;
  std::vector<scenario::Scenario> chart;
  std::vector<std::string> others;
  for (const scenario::Scenario& each : scenarios) {
    const std::string& name = each.plan.variant;
    const bool named = std::find(drawing.variants.begin(), drawing.variants.end(), name) != drawing.variants.end();
    const bool breaks = each.plan.expect.kind == sim::Expectation::Kind::violates;
    if (named || (drawing.variants.empty() && !breaks))
      chart.push_back(each);
    else if (others.empty() || others.back() != "#" + name)
      others.push_back("#" + name);
  }
  if (chart.empty()) return scenarios;
  if (!others.empty() && console.verbosity >= 0)
    console.err << fmt::format("note: {}: not drawn: {}\n", scenarios.front().file, fmt::join(others, ", "));
  return chart;
}

}  // namespace orrery::tools
