// Recording takes time away from the proxy, so a long run gets no summary and a diagram is limited in size.
#include "tools/real/live/live_files.hpp"

#include <ostream>
#include <utility>

#include <fmt/format.h>

#include "algorithms/catalog.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/render/diagrams/output/render.hpp"
#include "tools/report/diagrams/drawn_run.hpp"
#include "tools/report/diagrams/tracing.hpp"

namespace orrery::live {

LiveFiles::LiveFiles(const sim::Plan& plan, tools::Overrides overrides, Paths paths)
    : plan_(plan), overrides_(std::move(overrides)), paths_(std::move(paths)) {
  tools::check_output(paths_.trace, tools::OutputKind::trace);
  tools::check_output(paths_.history, tools::OutputKind::history);
  const Showing showing = showing_of(*plan_.system);
  if (plan_.duration <= std::chrono::minutes(1)) observers_.push_back(&summary_.emplace(plan_));
  if (!paths_.trace.empty()) {
    trace_file_.emplace(paths_.trace, tools::OutputKind::trace);
    const trace::TraceOrigin origin{tools::build_name(), plan_.seed, tools::settings_of(overrides_), showing, true};
    observers_.push_back(&trace_.emplace(plan_, origin, [this](std::string_view line) { trace_file_->write(line); }));
  }
  if (!paths_.history.empty()) {
    if (plan_.system->history.model.empty())
      throw tools::BadInput(
          fmt::format("--history: the system {} defines no history model for its operations", plan_.system->name));
    history_file_.emplace(paths_.history, tools::OutputKind::history);
    observers_.push_back(&history_.emplace(plan_, [this](std::string_view line) { history_file_->write(line); }));
  }
  if (paths_.diagram.empty()) return;
  diagrams::check_ending(paths_.diagram);
  tools::check_output(paths_.diagram, tools::OutputKind::diagram);
  const auto keep = [this](const trace::TraceRecord& record) { records_.push_back(record); };
  observers_.push_back(&recorder_.emplace(plan_, showing, keep, trace::Reach{.events = tools::drawn_events_most}));
}

std::vector<tools::RunSummary::Line> LiveFiles::summary(const sim::RunResult& result) {
  if (!summary_) return {};
  summary_->finish(result);
  return summary_->lines();
}

void LiveFiles::finish(const sim::RunResult& result, tools::Console& console) {
  const auto commit = [&](tools::OutputFile& file, const std::string& path) {
    file.commit();
    if (console.verbosity >= 0) console.err << "wrote " << path << '\n';
  };
  if (trace_) {
    trace_->finish(result);
    commit(*trace_file_, paths_.trace);
  }
  if (history_) {
    history_->finish();
    commit(*history_file_, paths_.history);
  }
  if (recorder_ && !result.interrupted) draw(result, console);
}

/// Ignores the scenario's own drawing settings, because their time window was chosen for one seed's run.
void LiveFiles::draw(const sim::RunResult& result, tools::Console& console) {
  recorder_->finish(result);
  const tools::Drawing drawing{tools::view_called("--diagram", "timeline"), {}};
  trace::TraceFile real{tools::header_of(plan_, overrides_), std::move(records_), {}};
  real.header.real = true;
  std::vector<tools::Subject> subjects;
  subjects.push_back({"the real run", diagrams::recording_of(std::move(real))});
  subjects.push_back(
      {tools::label_of(plan_), tools::drawn_run(plan_, tools::spec_of(plan_, overrides_), drawing).recording});
  tools::draw_to(paths_.diagram, drawing, subjects, &console);
}

}  // namespace orrery::live
