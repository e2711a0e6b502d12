// After an interrupt only a few seconds remain, so these files are made only while time is left.
#include "tools/report/fuzz/campaign_files.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <span>
#include <vector>

#include <fmt/format.h>

#include "sim/plan/backend.hpp"
#include "sim/search/futures.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/shipped.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/fuzz/in_worker.hpp"
#include "tools/render/diagrams/default_view.hpp"
#include "tools/render/html/placed_figures.hpp"
#include "tools/render/html/web_page.hpp"
#include "tools/report/results/junit.hpp"
#include "tools/report/results/program_log.hpp"
#include "tools/report/runs/drawing.hpp"
#include "tools/report/runs/tracing.hpp"
#include "tools/report/why/decision_words.hpp"
#include "tools/report/why/why_page.hpp"

namespace orrery::tools {
namespace {

std::optional<JobResult> rerun_in_worker(const SavedFailure& saved, const std::function<std::string()>& work) {
  constexpr std::chrono::milliseconds grace_period{2'000};  // after an interrupt
  WorkerLimits workers = saved.limits.workers;
  workers.set_total_time(rerun_time_limit);
  return run_in_worker(workers, grace_period, work);
}

scenario::Scenario scenario_in_file(const SavedFailure& saved) {
  return scenario::load_scenarios(saved.group.reproduction.file, saved.text, std::span(&saved.scenario.system, 1),
                                  extended_file)
      .at(0);
}

/// The run as the campaign made it, for a failure that is not minimized.
RunSpec original_spec(const SavedFailure& saved, const sim::Plan& plan) {
  return spec_of(plan, saved.limits.strategy, {saved.group.seed, saved.group.mutations});
}

void note_decisive_event(diagrams::Recording& recording, std::uint64_t event) {
  std::vector<trace::TraceRecord>& records = recording.trace.records;
  const auto first = std::ranges::find(records, event, &trace::TraceRecord::event);
  if (first == records.end()) return;
  records.insert(first, {event, first->time, {}, {}, trace::NoteSaid{"The next event is the decisive one"}});
  recording = diagrams::recording_of(std::move(recording.trace));
}

void draw_saved_run(const SavedFailure& saved, std::uint64_t decisive_event, const std::string& path) {
  const campaign::Group& group = saved.group;
  const scenario::Scenario scenario = scenario_in_file(saved);
  RecordedRun recorded = group.reproduction.shrunk ? recorded_run(scenario.plan, spec_of(scenario.plan))
                                                   : recorded_rerun(scenario.plan, original_spec(saved, scenario.plan),
                                                                    {group.digest, group.failure.events});
  if (recorded.result.outcome != group.outcome)
    throw Defect(fmt::format("{}: the run of seed {} differs from the scenario that was saved for it",
                             label_of(scenario.plan), group.seed));
  std::vector<Subject> subjects;
  subjects.push_back({group.reproduction.file, std::move(recorded.recording)});
  if (decisive_event > 0 && decisive_event < recorded.result.events)
    note_decisive_event(subjects.front().recording, decisive_event);
  DrawingWords words;
  if (recorded.result.outcome == sim::RunOutcome::violation)
    words.view = diagrams::default_view(subjects.front().recording, {}).name;
  Drawing drawing = drawing_of(&scenario, words);
  drawing.options.show.clear();  // the subject is the failure
  drawing.options.note.clear();
  draw_to(path, drawing, subjects, nullptr);
}

}  // namespace

void CampaignFiles::on_saved_at_once(const campaign::Report&, const SavedFailure& saved) { keep_log(saved); }

void CampaignFiles::on_saved(const SavedFailure& saved) {
  if (!has_web_page_) {
    const std::optional<std::string> page = web_page();
    if (page) write_output(directory_ / web_page_name, OutputKind::page, *page);
    has_web_page_ = page.has_value();
  }
  if (!campaign::can_be_repeated(saved.group)) return;
  keep_log(saved);
  const bool is_quick = sim::backend_of(*saved.scenario.system).can_fork;  // otherwise `orrery why` takes minutes
  draw(saved, saved.group.reproduction.shrunk && is_quick ? explain(saved) : 0);
}

void CampaignFiles::on_end(const campaign::Report& report) {
  if (!directory_.empty())
    write_output(directory_ / "junit.xml", OutputKind::junit, campaign::junit_of(report, campaign::time_text(begin_)));
}

void CampaignFiles::warn_of(const std::string& file, const std::string& why_not) {
  if (!why_not.empty()) on_warning(fmt::format("{}: {}: {}", program_name(), file, why_not));
}

/// Writes the log of the saved scenario's run, which is the run that the diagram shows.
void CampaignFiles::keep_log(const SavedFailure& saved) {
  campaign::Group& group = saved.group;
  if (!sim::backend_of(*saved.scenario.system).runs_binaries) return;
  const std::string name = group.id + ".log";
  const auto answer = rerun_in_worker(saved, [&]() -> std::string {
    const sim::Plan plan = scenario_in_file(saved).plan;
    std::string lines;
    ProgramLog log(plan, [&](std::string_view line) { lines += line; });
    if (group.reproduction.shrunk)
      static_cast<void>(run_here(plan, spec_of(plan), &log));
    else
      rerun_here(plan, original_spec(saved, plan), {group.digest, group.failure.events}, &log);
    write_output(directory_ / name, OutputKind::log, lines);
    return {};
  });
  if (answer && answer->death) warn_of(name, answer->death->how);
  if (answer && !answer->death) group.reproduction.log = name;
}

void CampaignFiles::draw(const SavedFailure& saved, std::uint64_t decisive_event) {
  const std::string name = saved.group.id + ".svg";
  const auto answer = rerun_in_worker(saved, [&]() -> std::string {
    try {
      draw_saved_run(saved, decisive_event, directory_ / name);
      return {};
    } catch (const BadInput& error) {  // no Graphviz: the scenario is still written
      return std::string("not drawn: ") + error.what();
    }
  });
  if (!answer) return;
  const std::string why_not = answer->death ? answer->death->how : answer->text;
  warn_of(name, why_not);
  if (why_not.empty()) saved.group.reproduction.diagram = name;
}

/// Writes the `orrery why` page for a minimized scenario, with a link to the interactive page if there is one.
/// Returns the number of the decisive event, or 0 if no event makes the failure more likely.
std::uint64_t CampaignFiles::explain(const SavedFailure& saved) {
  constexpr std::uint64_t most_events = 1'000'000;
  campaign::Reproduction& files = saved.group.reproduction;
  const std::string page = saved.group.id + ".html";
  const auto answer = rerun_in_worker(saved, [&]() -> std::string {
    const scenario::Scenario small = scenario_in_file(saved);
    sim::FutureLimits futures;
    futures.events = most_events;
    const std::optional<sim::Decision> decision = find_decisive_event(small.plan, small.plan.seed, futures);
    if (!decision) return "";
    trace::Json said{{"decided", sentence_of(small.plan, *decision)}, {"page", page}};
    if (const sim::DecidedMoment& after = decision->moments[decision->turning];
        !after.follows_gap && after.failed > decision->moments[decision->before].failed)
      said["event"] = after.event;
    try {
      WhyWords words{label_of(saved.scenario.plan), saved.text, files.file};
      if (has_web_page_.value_or(false))
        words.play = fmt::format("{}{}&event={}", web_page_name, web_address(saved.text),
                                 decision->moments[decision->before].event);
      const std::filesystem::path path = directory_ / page;
      write_output(path, OutputKind::page,
                   why_page(small, small.plan.seed, *decision, words, figures_within(path.string())));
    } catch (const BadInput& error) {  // no Graphviz: the explanation is still reported
      said["page"] = "";
      said["why_not"] = error.what();
    }
    return trace::line_of(said);
  });
  if (answer && answer->death) warn_of(page, answer->death->how);
  if (!answer || answer->text.empty()) return 0;
  const trace::Json said = trace::Json::parse(answer->text);
  files.decided = said.at("decided").get<std::string>();
  files.page = said.at("page").get<std::string>();
  warn_of(page, said.value("why_not", std::string()));
  return said.value("event", std::uint64_t{0});
}

}  // namespace orrery::tools
