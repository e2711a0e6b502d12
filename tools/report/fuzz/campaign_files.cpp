// After an interrupt only a few seconds remain, so these files are made only while time is left.
#include "tools/report/fuzz/campaign_files.hpp"

#include <chrono>
#include <functional>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "sim/plan/backend.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/shipped.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/fuzz/in_worker.hpp"
#include "tools/render/html/web_page.hpp"
#include "tools/report/results/junit.hpp"
#include "tools/report/results/program_log.hpp"

namespace orrery::tools {
namespace {

std::optional<JobResult> rerun_in_worker(const SavedFailure& saved, const std::function<std::string()>& work) {
  constexpr std::chrono::milliseconds grace_period{2'000};  // after an interrupt
  WorkerLimits workers = saved.limits.workers;
  workers.set_total_time(rerun_time_limit);
  return run_in_worker(workers, grace_period, work);
}

}  // namespace

scenario::Scenario scenario_in_file(const SavedFailure& saved) {
  return scenario::load_scenarios(saved.group.reproduction.file, saved.text, std::span(&saved.scenario.system, 1),
                                  extended_file)
      .at(0);
}

RunSpec original_spec(const SavedFailure& saved, const sim::Plan& plan) {
  return spec_of(plan, saved.limits.strategy, {saved.group.seed, saved.group.mutations});
}

CampaignFiles::CampaignFiles(std::filesystem::path directory)
    : directory_(std::move(directory)), diagrams_(directory_.empty() ? nullptr : &failure_diagrams()) {}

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
  if (saved.group.reproduction.shrunk && is_quick) explain(saved);
  draw(saved);
}

void CampaignFiles::on_end(const campaign::Report& report) {
  if (!directory_.empty())
    write_output(directory_ / "junit.xml", OutputKind::junit,
                 campaign::junit_of("fuzz", {&report, 1}, campaign::time_text(begin_)));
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

void CampaignFiles::draw(const SavedFailure& saved) {
  const std::string name = saved.group.id + ".svg";
  const auto answer = rerun_in_worker(saved, [&]() -> std::string {
    try {
      diagrams_->draw(saved, directory_ / name);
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
void CampaignFiles::explain(const SavedFailure& saved) {
  campaign::Reproduction& files = saved.group.reproduction;
  const std::string page = saved.group.id + ".html";
  const auto answer = rerun_in_worker(saved, [&]() -> std::string {
    return diagrams_->explain(saved, directory_ / page, has_web_page_.value_or(false));
  });
  if (answer && answer->death) warn_of(page, answer->death->how);
  if (!answer || answer->text.empty()) return;
  const trace::Json said = scenario::parse_json(answer->text);
  files.decided = said.at("decided").get<std::string>();
  files.page = said.at("page").get<std::string>();
  warn_of(page, said.value("why_not", std::string()));
}

}  // namespace orrery::tools
