// A diagram shows the run of the saved file, which is checked against what the campaign saw.
#include "tools/report/fuzz/failure_diagrams.hpp"

#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/search/futures.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/executor/decisive_event.hpp"
#include "tools/render/diagrams/default_view.hpp"
#include "tools/render/html/placed_figures.hpp"
#include "tools/render/html/web_page.hpp"
#include "tools/report/diagrams/drawing.hpp"
#include "tools/report/diagrams/tracing.hpp"
#include "tools/report/fuzz/campaign_files.hpp"
#include "tools/report/why/decision_words.hpp"
#include "tools/report/why/why_page.hpp"

namespace orrery::tools {
namespace {

class FailureDrawer final : public FailureDiagrams {
 public:
  void draw(const SavedFailure& saved, const std::filesystem::path& path) const override;
  [[nodiscard]] std::string explain(const SavedFailure& saved, const std::filesystem::path& path,
                                    bool links_to_web_page) const override;
};

void FailureDrawer::draw(const SavedFailure& saved, const std::filesystem::path& path) const {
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
  DrawingWords words;
  if (recorded.result.outcome == sim::RunOutcome::violation)
    words.view = diagrams::default_view(subjects.front().recording, {.is_minimized = group.reproduction.shrunk}).name;
  Drawing drawing = drawing_of(&scenario, words);
  drawing.options.show.clear();  // the subject is the failure
  drawing.options.note.clear();
  draw_to(path, drawing, subjects, nullptr);
}

std::string FailureDrawer::explain(const SavedFailure& saved, const std::filesystem::path& path,
                                   bool links_to_web_page) const {
  constexpr std::uint64_t most_events = 1'000'000;
  const scenario::Scenario small = scenario_in_file(saved);
  sim::FutureLimits futures;
  futures.events = most_events;
  const std::optional<sim::Decision> decision = find_decisive_event(small.plan, small.plan.seed, futures);
  if (!decision) return "";
  trace::Json said{{"decided", sentence_of(small.plan, *decision)}, {"page", path.filename().string()}};
  try {
    WhyWords words{label_of(saved.scenario.plan), saved.text, saved.group.reproduction.file};
    if (links_to_web_page)
      words.play = fmt::format("{}{}&event={}", web_page_name, web_address(saved.text),
                               decision->moments[decision->before].event);
    write_output(path, OutputKind::page,
                 why_page(small, small.plan.seed, *decision, words, figures_within(path.string())));
  } catch (const BadInput& error) {  // no Graphviz: the explanation is still reported
    said["page"] = "";
    said["why_not"] = error.what();
  }
  return trace::line_of(said);
}

}  // namespace

const FailureDiagrams& failure_diagrams() {
  static const FailureDrawer drawer;
  return drawer;
}

}  // namespace orrery::tools
